/** What a DSO proposes: every ended interval, every reading that may be settled, within bounds. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import type { HeldReading } from "../../../../../agent/core/ledger/blocks/completeness.ts";
import { validateBlock } from "../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { intervalEndMs } from "../../../../../agent/core/metering/interval.ts";
import { intervalIndex, round, unixMs } from "../../../../../agent/core/units.ts";
import { arrivingReadingsWaitMs } from "../../../../../agent/services/consensus/arrivingReadings.ts";
import { buildProposal, cutOffMs } from "../../../../../agent/services/consensus/buildProposal.ts";
import { readingPool } from "../../../../../agent/services/pools/readingPool.ts";
import { transactionPool } from "../../../../../agent/services/pools/transactionPool.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  measured,
  testContext,
  testReading,
} from "../../../../support/ledger/chainBuilder.ts";
import { recallOf } from "../../../../support/ledger/testCertificates.ts";

const INTERVAL_MS = 900_000;
const GRACE_MS = 30_000;

/** A chain of one block, a pool with readings of the next intervals, and a DSO at some instant. */
function world(gateways = 4, filled = 0) {
  const context = testContext(gateways);
  const chain = new ChainBuilder(context);
  chain.settle([{ dep1: [500, 100] }]);
  const pool = readingPool(() => 0);
  const did = Object.fromEntries(
    context.roster.members.map(({ name }, index) => [name, [index * 10, 30]] as const),
  );
  for (let steps = 1; steps <= filled; steps += 1)
    for (const one of chain.readings(intervalIndex(FIRST_INTERVAL + steps), did)) pool.add(one);
  const propose = (nowMs: number, atRound = 0) =>
    buildProposal({
      context,
      state: chain.state,
      headCertificate: chain.headCertificate,
      readingPool: pool,
      transactionPool: transactionPool(context, () => 0),
      round: round(atRound),
      justification:
        atRound === 0 ? null : { roundChanges: recallOf(context, chain.state, atRound), prepared: null },
      nowMs: unixMs(nowMs),
    });
  return { context, chain, pool, propose };
}

const cutOffOf = (steps: number) =>
  intervalEndMs(intervalIndex(FIRST_INTERVAL + steps), INTERVAL_MS) + GRACE_MS;
const intervalsOf = ({ block }: ReturnType<ReturnType<typeof world>["propose"]>) =>
  block.body.intervals.map(({ interval }) => interval - FIRST_INTERVAL);

const office = suite("office of the DSO");

office("waits for the end of the interval and a tenth of it, at most 30 s", () => {
  const { context, chain } = world();
  assert.is(cutOffMs(context, chain.state), cutOffOf(1));
});

office("proposes one valid interval at its cut-off, even without readings", () => {
  const { context, chain, propose } = world();
  const proposal = propose(cutOffOf(1));
  assert.equal(intervalsOf(proposal), [1]);
  assert.is(validateBlock(context, chain.state, encodeBlock(proposal.block), round(0)).kind, "accept");
});

office("proposes every interval whose cut-off has passed", () => {
  const { propose } = world();
  assert.equal(intervalsOf(propose(cutOffOf(3) - 1)), [1, 2]);
  assert.equal(intervalsOf(propose(cutOffOf(3))), [1, 2, 3]);
});

office("proposes at most a day of quarters of an hour", () => {
  const { propose } = world();
  assert.is(intervalsOf(propose(cutOffOf(500))).length, 96);
});

office("takes every pooled reading that may be settled, over several intervals", () => {
  const { context, chain, propose } = world(4, 3);
  const proposal = propose(cutOffOf(3));
  assert.equal(
    proposal.block.body.intervals.map(({ readings }) => readings.length),
    [4, 4, 4],
  );
  assert.is(validateBlock(context, chain.state, encodeBlock(proposal.block), null).kind, "accept");
});

office("leaves out what may not be settled: replayed, forged, not going on from the registers before", () => {
  const { context, chain, pool, propose } = world();
  const interval = intervalIndex(FIRST_INTERVAL + 1);
  pool.add(testReading(context, "dep1", measured([1, 1]), { interval, sequence: 2 }));
  pool.add({
    ...testReading(context, "dep2", measured([1, 1]), { interval }),
    signature: new Uint8Array(64).fill(1),
  });
  const good = testReading(context, "dep3", measured([1, 1]), { interval });
  pool.add(good);
  const proposal = propose(cutOffOf(1));
  assert.equal(proposal.block.body.intervals[0]?.readings, [good]);
  assert.is(validateBlock(context, chain.state, encodeBlock(proposal.block), null).kind, "accept");
});

office("is held under the recall of its round", () => {
  const { context, chain, propose } = world();
  const { block } = propose(cutOffOf(1), 2);
  assert.is(block.header.mandate, "recall");
  assert.is(validateBlock(context, chain.state, encodeBlock(block), round(2)).kind, "accept");
});

office("proposes fewer intervals rather than a block too long to be sent", () => {
  const { context, chain, propose } = world(30, 60);
  const proposal = propose(cutOffOf(60));
  const count = proposal.block.body.intervals.length;
  assert.ok(count > 1 && count < 60, `${count} intervals`);
  assert.ok(encodeBlock(proposal.block).length <= 163_840);
  assert.is(validateBlock(context, chain.state, encodeBlock(proposal.block), null).kind, "accept");
});

office.run();

const arriving = suite("readings that are still arriving");

/** The readings of 14 gateways are allowed 2,100 ms, which is 600 ms more than the grace. */
const SHORT = testContext(14, { intervalMs: 15_000 });
const NOW_MS = 10_000;

function waitMs(readings: number, newestAgeMs: number, sinceCutOffMs: number): number {
  const held = Array.from({ length: readings }, (_, older) => ({ sinceMs: NOW_MS - newestAgeMs - older }));
  const modules = {
    context: SHORT,
    ledger: { state: genesisState(SHORT) },
    readingPool: { since: () => held as unknown as readonly HeldReading[] },
    clock: { monotonicMs: () => NOW_MS },
  };
  return arrivingReadingsWaitMs(modules, sinceCutOffMs);
}

arriving("are awaited until none has come for 300 ms", () => {
  assert.equal([waitMs(5, 100, 0), waitMs(5, 300, 0), waitMs(0, 0, 0)], [200, 0, 0]);
});

arriving("are not awaited once every member's is here", () => {
  assert.equal([waitMs(13, 0, 0), waitMs(14, 0, 0)], [300, 0]);
});

arriving("cannot delay the proposal beyond the allowance, however members time them", () => {
  assert.equal([waitMs(5, 0, 550), waitMs(5, 0, 600), waitMs(5, 0, 5_000)], [50, 0, 0]);
});

arriving.run();
