/** Commands read the blocks of their period and no others, and still know what happened before and after it. */

import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StatementView, SummaryView } from "../../../agent/api/printed/statement.ts";
import { isStreet } from "../../../agent/app/accounts/street/streetAccounts.ts";
import type { LedgerReader } from "../../../agent/app/dependencies.ts";
import { adminTransactionsBetween } from "../../../agent/app/ledger/adminTransactions.ts";
import { withLaterHouseholds } from "../../../agent/app/ledger/laterHouseholds.ts";
import { headAndBase, headState } from "../../../agent/app/ledger/reader/states.ts";
import { type LedgerSource, sourceOfStore } from "../../../agent/app/ledger/source.ts";
import { keysOf, openStreetHistory } from "../../../agent/core/ledger/reports/streetHistory.ts";
import { genesisState } from "../../../agent/core/ledger/state/context.ts";
import { encodeState, readState } from "../../../agent/core/ledger/state/state.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { stopped, writeStreet } from "../../support/commands/cliStreet.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { memberNamed, verify } from "../../support/ledger/chainBuilder.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
  type Wish,
} from "../../support/ledger/paperLedger.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { agedStreet } from "../../support/streets/agedStreet.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";

const test = suite("commands read only their period");

/** Each block settles one hour. The readings of block 5 arrive in block 270, and dep2 becomes dep3 in block 520. */
const BLOCKS = { all: 530, missed: 5, late: 270, rekey: 520 } as const;
const street = agedStreet({
  gateways: 3,
  newcomers: ["dep3"],
  policiesFrom: (from) => [signPolicy(testPolicy(from, { to: laterInterval(from, 200) }))],
});
const { context } = street;
const intervalOf = (block: number) => laterInterval(context.genesis.firstInterval, block - 1);
const period = (first: number, end: number) => [
  "--from",
  `${intervalOf(first)}`,
  "--to",
  `${intervalOf(end)}`,
];
const disk = await writtenLedger();

async function writtenLedger() {
  const written = emptyStoreDisk();
  const ledger = await paperLedger(context, memoryStore(written));
  const households = new PaperHouseholds();
  const second = testPolicy(intervalOf(201), { version: 2, to: intervalOf(600), supplierFuel: "wind" });
  const change = {
    kind: "rekey",
    member: memberNamed(context, "dep2").id,
    enrolment: enrolmentOf("dep3"),
  } as const;
  const wishes: Readonly<Record<number, Wish>> = {
    100: { content: { kind: "policy", signed: signPolicy(second) } },
    [BLOCKS.rekey]: { content: { kind: "roster", change } },
  };
  let missed: readonly SignedReading[] = [];
  for (let at = 1; at <= BLOCKS.all; at++) {
    const readings = at <= 8 || (at >= 258 && at <= 266) ? paperReadings(ledger, households) : [];
    if (at === BLOCKS.missed) missed = readings;
    const late = at === BLOCKS.late ? missed : [];
    await commitPaper(ledger, { intervals: [at === BLOCKS.missed ? [] : readings], late, wish: wishes[at] });
  }
  return written;
}

/** Makes a command read from the first block, because it finds no snapshot and cannot read the membership history. */
function withoutHistory(reader: LedgerReader): LedgerReader {
  const { history } = reader;
  const stateAfter = async (at) => (at === BLOCKS.all ? history.stateAfter(at) : null);
  const changeAbove = async (...asked) => {
    const stored = await history.changeAbove(...asked);
    return stored && { ...stored, entry: Uint8Array.of(0) };
  };
  return { ...reader, history: { ...history, stateAfter, changeAbove } };
}

/** Runs a command, and returns its result and the number of blocks that it requested. */
function counted(args: readonly string[], changed = (reader: LedgerReader) => reader) {
  return withTemporaryDirectory(async (data) => {
    await writeStreet({ street, disk, release: null }, data);
    const reader = changed(await stopped(disk, null).openLedger!(data));
    let reads = 0;
    const block: LedgerReader["block"] = (at) => {
      reads += 1;
      return reader.block(at);
    };
    const out = args[0] === "proof" ? ["--out", join(data, "proof")] : [];
    const run = await edso([...args, ...out, "--data", data], {
      verify,
      openLedger: async () => ({ ...reader, block }),
    });
    return { ...run, reads };
  });
}

/** Searches by time and proofs of states read a few blocks beside those of the period. */
const SPARE_READS = 14;

/**
 * Checks that a command reads only `blocks` blocks and prints the same as when it reads from the first block. Returns
 * its output.
 */
async function readingOnly(blocks: number, args: readonly string[]) {
  const run = await counted(args);
  const slow = await counted(args, withoutHistory);
  assert.ok(run.reads <= blocks + SPARE_READS, `${args.join(" ")} read ${run.reads} blocks`);
  assert.equal([run.exit, run.out, run.error], [slow.exit, slow.out, slow.error]);
  return run;
}

test("a statement reads from the snapshot before its period to its end, and knows a later name", async () => {
  const run = await readingOnly(8, ["statement", "--json", "--member", "dep3", ...period(260, 265)]);
  const { lines } = run.json() as StatementView;
  assert.equal(
    [...new Set(lines.map(({ interval }) => interval))],
    [260, 261, 262, 263, 264].map(intervalOf),
  );
  assert.ok(
    lines.some(({ fuels }) => fuels[0]?.fuel === "wind"),
    "the fuel of a policy from before the snapshot",
  );
});

test("a late reading appears in the period that booked it, and each period opens with the previous balance", async () => {
  const early = (await readingOnly(8, ["statement", "--json", ...period(1, 9)])).json() as StatementView;
  // No agent has stored the final settlement, so the command replays the blocks since the late reading's interval.
  const lateArgs = ["statement", "--json", ...period(267, 272)];
  const late = (await readingOnly(BLOCKS.late + 15, lateArgs)).json() as StatementView;
  const between = (
    await counted(["statement", "--summary", "--json", ...period(9, 267)])
  ).json() as SummaryView;
  assert.equal([early.missingIntervals, early.lines.filter(({ kind }) => kind === "correction")], [1, []]);
  assert.equal(
    late.lines.map(({ kind, interval }) => [kind, interval]),
    ["correction", "correction", "supplier-bought"].map((kind) => [kind, intervalOf(BLOCKS.missed)]),
    "the ledger's correction, its reversal, and the purchase that replaces it",
  );
  assert.equal(
    [between.openingMicroCoins, between.closingMicroCoins],
    [early.closingMicroCoins, late.openingMicroCoins],
  );
});

test("explain reads from the snapshot before its line", async () => {
  const { lines } = (await counted(["statement", "--json", ...period(262, 263)])).json() as StatementView;
  const run = await readingOnly(6, ["explain", lines[0]?.reference ?? ""]);
  assert.match(run.out, "policy 2, prices in effect from");
});

test("the Regulator's report reads its period, and its warnings use today's policies", async () => {
  const run = await readingOnly(8, ["regulator", "report", ...period(2, 9)]);
  assert.match(run.out, "7 intervals");
  assert.match(run.error, "Policy 2 ends in 2 days");
});

test("a proof and the trades of an interval read no further than the block that they need", async () => {
  assert.is((await readingOnly(1, ["trades", "--interval", `${intervalOf(7)}`])).exit, 0);
  const proven = await counted(["proof", "statement", ...period(260, 263)]);
  const absent = await counted(["proof", "trade", `260-${intervalOf(260)}-t9`]);
  assert.equal([proven.exit, absent.error.includes("PROOF_NO_FACT")], [0, true]);
  assert.ok(
    Math.max(proven.reads, absent.reads) <= 4 + SPARE_READS,
    `${proven.reads} and ${absent.reads} blocks`,
  );
});

test("the search for a reading continues only while the reading can still arrive late", async () => {
  const frames = (block: number) => ["ledger", "frames", "--interval", `${intervalOf(block)}`, "--json"];
  const late = await readingOnly(BLOCKS.late - BLOCKS.missed, frames(BLOCKS.missed));
  assert.match(late.error, `"height":${BLOCKS.late}`);
  assert.match((await readingOnly(256, frames(-3))).error, "LEDGER_NO_READING");
  const proven = await counted(["proof", "reading", `${intervalOf(BLOCKS.missed)}`, "--json"]);
  assert.is(proven.json().height, BLOCKS.late);
  const absent = await counted(["proof", "reading", `${intervalOf(-3)}`]);
  assert.ok(absent.exit !== 0 && absent.reads <= 256 + SPARE_READS, `${absent.reads} blocks`);
});

test("a new key is found in the blocks where the first release stopped extending the membership history", async () => {
  const reader = await stopped({ ...disk, changes: [] }, null).openLedger!("");
  const ledger = { source: reader as unknown as LedgerSource, context };
  const after = { ...genesisState(context), rosterChanges: 2_048 };
  const book = await withLaterHouseholds(
    ledger,
    openStreetHistory(context.genesis, after),
    after,
    BLOCKS.all,
  );
  assert.is(keysOf(book, "dep3").size, 2);
});

/** Adds 1 to a counter in the stored state of one height, which then still decodes. */
function withWrongState(wrong: number, reader: LedgerReader): LedgerReader {
  const stateAfter: LedgerReader["history"]["stateAfter"] = async (at) => {
    const encoded = await reader.history.stateAfter(at);
    const read = encoded && readState(encoded);
    if (at !== wrong || read?.kind !== "accept") return encoded;
    return encodeState({ ...read.value, rosterChanges: read.value.rosterChanges + 1 });
  };
  return { ...reader, history: { ...reader.history, stateAfter } };
}

const store = await stopped(disk, null).openLedger!("");

test("a wrong newest state stops the accounts, and a report warns of it", async () => {
  const wrong = withWrongState(BLOCKS.all, store);
  assert.ok(await isStreet(sourceOfStore(store), context));
  await failsWith(() => isStreet(sourceOfStore(wrong), context), "BOOKS_UNREADABLE");
  await failsWith(() => headState({ source: sourceOfStore(wrong), context }), "LEDGER_DAMAGED");
  const run = await counted(["trades"], (reader) => withWrongState(BLOCKS.all, reader));
  assert.is(run.exit, 0);
  assert.match(run.error, /warning: the newest state cannot be verified.*STATE_DIFFERS/s);
});

test("the newest state is requested five times while the head moves, and is verified once", async () => {
  const behind = (times: number) => {
    const head = async () => ({ height: BLOCKS.all - (times-- > 0 ? 1 : 0), base: 0 });
    return headState({ source: { ...sourceOfStore(store), head }, context });
  };
  assert.ok((await behind(4)) === (await behind(0)));
  await failsWith(() => behind(5), "LEDGER_DAMAGED");
});

test("the GridAdmin's transactions are found through the snapshots, or in the blocks if one is wrong", async () => {
  for (const [wrong, lastOfFirstRun] of [
    [0, 100],
    [256, BLOCKS.rekey],
  ] as const) {
    const read = new Set<number>();
    const block: LedgerReader["block"] = (at) => {
      read.add(at);
      return store.block(at);
    };
    const { head, history } = sourceOfStore(withWrongState(wrong, store));
    const ledger = await headAndBase({ source: { head, history, block }, context });
    const posted = await adminTransactionsBetween(ledger, ledger.base, ledger.head);
    assert.equal(
      posted.map(({ interval }) => interval),
      [100, BLOCKS.rekey].map(intervalOf),
    );
    assert.equal(
      [read.has(lastOfFirstRun), read.has(lastOfFirstRun + 1), read.has(300)],
      [true, false, wrong > 0],
    );
  }
});

test.run();
