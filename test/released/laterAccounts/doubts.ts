/**
 * A street with outages, a move and doubtful bills. Its events take days, so the sources write it on a fake clock, and
 * the built program only gives the answers.
 */
import { cp, mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import type { HistoryView } from "../../../agent/api/printed/booksHistory.ts";
import { openChain } from "../../../agent/services/ledger/ledgerOpening.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { type BilledStreet, hourAt } from "../../support/accounts/billedStreet.ts";
import { SETTINGS, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { writeLedger } from "../../support/storage/gatewayFiles.ts";
import { type Answers, answersOf, HISTORY_QUESTION } from "./answers.ts";

type Treasurer = Parameters<Parameters<typeof withTreasurer>[0]>[0];

/** This home loses its network, and later prunes its blocks. */
const LATE_HOME = "dep3";
const PLAN = {
  from: "2026-01-19",
  until: "2026-01-25 02:00",
  move: "2026-01-23 12:00",
  vacantWh: 12_000,
  outages: [
    { name: LATE_HOME, from: "2026-01-20 09:00", to: "2026-01-20 15:00" },
    { name: "dep4", from: "2026-01-20 20:00", to: "2026-01-21 02:00", isOff: true },
  ],
  // Each of these hours is above the connection's rating.
  planted: {
    [`dep2 ${hourAt("2026-01-19 20:00")}`]: [0, 46_000],
    [`dep4 ${hourAt("2026-01-19 21:00")}`]: [0, 40_000],
    [`dep2 ${hourAt("2026-01-24 20:00")}`]: [0, 35_000],
  },
} as const;
const FIRST = "--from 2026-01-19 --to 2026-01-22";
const SECOND = "--from 2026-01-22 --to 2026-01-25";
const AT = "2026-01-25T12:00:00Z";

/** Writes the data directories `treasurer` and `pruned`, and returns the answers for them. */
export async function writeDoubts(program: string, directory: string): Promise<Record<string, Answers>> {
  const data = join(directory, "treasurer");
  const pruned = join(directory, "pruned");
  await withTreasurer(async (treasurer) => {
    await billAndDecide(treasurer);

    await cp(treasurer.directory, data, { recursive: true, filter: (path) => !path.endsWith(".sock") });
    await rm(join(data, "bills"), { recursive: true });
    await writeLedger(treasurer.billed.street.gateway("dep1").storeDisk, data);
    await writePrunedHome(treasurer.billed, pruned);
  }, PLAN);

  const questions = [
    ...["books items", "books items 2", "books review", "books journal", HISTORY_QUESTION],
    "bill --all --from 2026-01-19 --to 2026-01-25 --draft --correct",
  ];
  return {
    treasurer: await answersOf(data, AT, questions, program),
    pruned: await answersOf(pruned, AT, ["statement"], program),
  };
}

/** Decides doubts in each way, undoes one decision, and gives the move its day before the second bills. */
async function billAndDecide({ ok, bills, configure }: Treasurer): Promise<void> {
  await configure(`${SETTINGS}taxPercent: { usual: 20 }\n`);
  const doubtsOf = async (days: string) =>
    (JSON.parse(await ok(`bill --all ${days} --draft --json`)) as BillsView).doubts ?? [];
  const acceptAndBill = async (days: string) => {
    if ((await doubtsOf(days)).length > 0) await ok(`books decide --all ${days} --accept --yes`);
    await bills(`--all ${days}`);
  };

  const doubts = await doubtsOf(FIRST);
  const idOf = (account: string) =>
    doubts.find((doubt) => doubt.account === account)?.id ?? assert.unreachable(`${account} has no doubt`);

  await ok(`books decide ${idOf("0004")} ${FIRST} --keep --yes`);
  const { entries }: HistoryView = JSON.parse(await ok("books history --json"));
  await ok(`books undo ${entries[0]?.number} --yes`);
  await ok(`books decide ${idOf("0004")} ${FIRST} --credit 3.00 --yes`);
  await ok(`books decide ${idOf("0002")} ${FIRST} --accept --always --yes`);
  await ok("books adjust 2 --charge 7.00 --yes --text", "A lost key");
  await acceptAndBill(FIRST);

  await ok("street move dep6 --on 2026-01-23 --yes");
  await acceptAndBill(SECOND);
}

/** Leaves the home's statement archive in place of all blocks but the newest. */
async function writePrunedHome(billed: BilledStreet, data: string): Promise<void> {
  const { context } = billed.street;
  await mkdir(data);
  await billed.serve(data, LATE_HOME);
  await writeLedger(billed.street.gateway(LATE_HOME).storeDisk, data);

  const store = await openStore(join(data, "ledger"));
  const { state } = await openChain({ context, store });
  const enrolled = context.roster.members.find(({ name }) => name === LATE_HOME);
  const modules = { context, store, enrolled, statements: statementFiles(join(data, "statements")) };
  assert.is(await pruneOldest(modules, state, Number.MAX_SAFE_INTEGER), state.height);
  await store.close();
}
