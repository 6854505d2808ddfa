/**
 * Each year has months of blocks computed without agents, and then hours in which all agents run. One year includes a
 * recovery, and the accounts are checked at the end.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { StatementView } from "../../../agent/api/printed/statement.ts";
import { NEW_MEMBER } from "../../../agent/core/ledger/state/memberState.ts";
import { protocolVersionInForce } from "../../../agent/core/ledger/state/protocolVersion.ts";
import { balanceOf } from "../../../agent/core/market/accounts.ts";
import { protocolVersionOf } from "../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { intervalIndex, microCoins } from "../../../agent/core/units.ts";
import { readerOf } from "../../support/commands/cliStreet.ts";
import type { CliRun } from "../../support/commands/cliWorld.ts";
import { edso, writeConfig } from "../../support/commands/cliWorld.ts";
import { memberNamed, verify } from "../../support/ledger/chainBuilder.ts";
import { FIRST_REGISTER_WH } from "../../support/ledger/paperLedger.ts";
import { testPolicy } from "../../support/ledger/testPolicy.ts";
import { adminRecover, adoptGenesis, reportsOf } from "../../support/streets/recovery.ts";
import type { Totals } from "../rig.ts";
import { AgingStreet, KEEPER } from "./agingStreet.ts";
import { handOutLedger, LIVE_HOURS, liveHours, yearsChanges } from "./liveHours.ts";
import { timed } from "./standIns.ts";

export type YearsOptions = {
  readonly members: number;
  readonly years: number;
  readonly daysAYear: number;
  /**
   * All agents run in the last year, and in every nth year before it. In other years the changes are computed without
   * agents. With 0, that applies to every year.
   */
  readonly liveEvery: number;
  readonly keepDays: number;
};

const MIB = 1_048_576;
/** The gateway whose catch-up is timed. */
const FOLLOWER = "dep3";
/** A catch-up fails after this much simulated time. */
const MAX_CATCH_UP_MS = 86_400_000;

/** Runs the scenario with its files in `directory`, and returns the counts of its checks. */
export async function runYears(
  options: YearsOptions,
  directory: string,
  signal: AbortSignal,
): Promise<Totals> {
  const { members, years, daysAYear, keepDays } = options;
  const policy = (from: number) =>
    testPolicy(from, {
      to: intervalIndex(from + (years + 1) * daysAYear * 24),
      keepDays,
      creditLimit: microCoins(10n ** 12n),
    });
  const aging = new AgingStreet(directory, members, 2 * years, policy);
  await writeConfig(join(directory, KEEPER));
  await writeFile(join(directory, KEEPER, "genesis.cbor"), encodeGenesis(aging.street.genesis));
  const totals = { passed: 0, failed: 0, what: "checks" };
  const check = (what: string, faults: readonly string[]) => {
    totals[faults.length === 0 ? "passed" : "failed"] += 1;
    for (const fault of faults) console.log(`FAILED ${what}: ${fault}`);
  };
  for (let year = 1; year <= years; year += 1)
    check(`year ${year}`, await passYear(aging, options, year, signal));
  console.log(
    `largest: ledger ${mib(aging.largest.ledgerBytes)}, with statements ${mib(aging.largest.totalBytes)}`,
  );
  check("statement", await lostLines(aging));
  await timeCatchUp(aging);
  const verified = (await command(aging, ["ledger", "verify", "--json"])).json();
  console.log(
    `verified: blocks above ${verified.base}, and own statements of ${verified.statementBlocks} blocks`,
  );
  check("proofs", verified.base === verified.statementBlocks ? [] : ["a dropped block has no statement"]);
  await aging.closeStore();
  return totals;
}

/** Runs one year and returns its faults. */
async function passYear(
  aging: AgingStreet,
  { years, daysAYear, liveEvery }: YearsOptions,
  year: number,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { body: genesis } = aging.street.genesis;
  const end = genesis.firstInterval + year * daysAYear * 24;
  await aging.onPaper(end - LIVE_HOURS, signal);
  await handOutLedger(aging);
  await tellYear(aging, year, year === 2 || year === years);
  if (year === Math.ceil(years / 3)) await recover(aging);
  const faults: string[] = [];
  if (liveEvery > 0 && (years - year) % liveEvery === 0) faults.push(...(await liveHours(aging)));
  else await aging.onPaper(end, signal, (await yearsChanges(aging)).contents);
  const { edition } = protocolVersionInForce(genesis, (await aging.head()).state);
  if (edition !== protocolVersionOf(genesis.contracts) + year) faults.push(`edition ${edition} is in force`);
  return [...faults, ...(await lostEnergy(aging))];
}

async function tellYear(aging: AgingStreet, year: number, isCutTimed: boolean): Promise<void> {
  const start = async () => {
    await aging.closeStore();
    const seconds = await timed(() => aging.store().then(() => aging.start(KEEPER)));
    await aging.stop();
    return `${seconds.toFixed(1)} s`;
  };
  const cut = isCutTimed ? `, after a power cut ${await start()}` : "";
  await (await aging.store()).markVerified();
  const clean = await start();
  const store = await aging.store();
  const { state } = await aging.head();
  const sizes = `ledger ${mib(await store.sizeBytes())}, statements ${mib(await aging.statements.sizeBytes())}`;
  console.log(
    `year ${year}: blocks ${store.base} to ${state.height}, trail of ${state.rosterChanges}, ${sizes}, start ${clean}${cut}`,
  );
}

/** Recovers the street. All members renounce the old epoch, and the GridAdmin signs the recovery from dep1's export. */
async function recover(aging: AgingStreet): Promise<void> {
  const { street, directory } = aging;
  const reports = await reportsOf(
    street,
    (await aging.head()).next.roster.members.map(({ name }) => name),
  );
  const exported = Buffer.from(
    (await command(aging, ["ledger", "export", "--format", "cbor", "--short"])).out,
    "latin1",
  );
  const run = await adminRecover(street, directory, { reports, blocks: exported });
  if (run.exit !== 0) throw new Error(run.error);
  adoptGenesis(street, await run.genesis());
  await writeFile(join(directory, KEEPER, "genesis.cbor"), await run.genesis());
  console.log(`recovered from an export of ${mib(exported.length)}`);
}

/** Compares the energy that the ledger has settled for each member with its meters. */
async function lostEnergy(aging: AgingStreet): Promise<readonly string[]> {
  const { state, next } = await aging.head();
  return next.roster.members.flatMap(({ id, name }) => {
    const { generated, consumed, corrected } = (state.members.get(id) ?? NEW_MEMBER).totals;
    return differences(
      name,
      [generated + corrected.generated, consumed + corrected.consumed],
      metered(aging, name),
    );
  });
}

/**
 * Compares dep1's statement of all years with its meters and its account, and runs `edso explain` on the first line.
 */
async function lostLines(aging: AgingStreet): Promise<readonly string[]> {
  const { state, next } = await aging.head();
  const { energyWh, openingMicroCoins, closingMicroCoins, lines } = (
    await command(aging, ["statement", "--json"])
  ).json() as StatementView;
  await command(aging, ["explain", lines[0]?.reference ?? ""]);
  console.log(`statement: ${lines.length} lines`);
  const stated = [
    energyWh.generated + energyWh.lateGenerated,
    energyWh.consumed + energyWh.lateConsumed,
    openingMicroCoins,
    closingMicroCoins,
  ];
  return differences(KEEPER, stated, [
    ...metered(aging, KEEPER),
    0,
    balanceOf(state.money, memberNamed(next, KEEPER).id),
  ]);
}

/** Times the catch-up of a gateway with an empty SD card from dep1 alone. The time includes the work of both. */
async function timeCatchUp(aging: AgingStreet): Promise<void> {
  const { clock } = aging.street;
  const { state } = await aging.head();
  const until = async (isDone: () => Promise<boolean>) => {
    for (const fromMs = clock.nowMs(); !(await isDone()); await clock.advance(1_000))
      if (clock.nowMs() - fromMs > MAX_CATCH_UP_MS) throw new Error(`${FOLLOWER} does not catch up`);
  };
  aging.replaceCard(FOLLOWER);
  aging.street.gateway(FOLLOWER).space.freeBytes = 8_192 * MIB;
  const store = await aging.store(FOLLOWER);
  for (const name of [KEEPER, FOLLOWER]) await aging.start(name);
  const level = await timed(() => until(async () => (await store.head())?.blockHash === state.head));
  console.log(`empty card: at the head after ${level.toFixed(1)} s`);
  const { base } = store;
  // A short chain is fetched block by block from the genesis, so no old blocks remain to fetch.
  const past = base === 0 ? 0 : await timed(() => until(async () => store.base < base));
  console.log(`empty card: ${base - store.base} blocks of the past in ${past.toFixed(1)} s`);
  await aging.stop();
  await aging.closeStore(FOLLOWER);
}

async function command(aging: AgingStreet, args: readonly string[]): Promise<CliRun> {
  const store = await aging.store();
  const openLedger = async () => ({ ...readerOf(store, aging.statements), close: async () => {} });
  const run = await edso([...args, "--data", join(aging.directory, KEEPER)], { verify, openLedger });
  if (run.exit !== 0) throw new Error(run.error);
  return run;
}

function metered({ households }: AgingStreet, name: string): readonly bigint[] {
  return households.of(name).map((register) => register - FIRST_REGISTER_WH);
}

function differences(
  name: string,
  found: readonly unknown[],
  expected: readonly unknown[],
): readonly string[] {
  return String(found) === String(expected) ? [] : [`${name} has ${found}, not ${expected}`];
}

function mib(bytes: number): string {
  return `${(bytes / MIB).toFixed(1)} MiB`;
}
