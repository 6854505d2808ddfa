/** When the timer of a round runs out: soon without a proposal, later with one, and never beyond the cap. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { InstanceState } from "../../../../../agent/core/consensus/instanceState.ts";
import { NO_HOLDING } from "../../../../../agent/core/consensus/item.ts";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { round } from "../../../../../agent/core/units.ts";
import { timerSlots } from "../../../../../agent/services/base/timerSlots.ts";
import { cutOffMs } from "../../../../../agent/services/consensus/buildProposal.ts";
import { nextInstance } from "../../../../../agent/services/consensus/nextInstance.ts";
import { roundTimer } from "../../../../../agent/services/consensus/roundTimer.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("round timer");

const context = testContext(4);
const ledger = { state: genesisState(context) };
const self = context.roster.members[0]!.id;
const SILENT = nextInstance({ context, ledger, ownVotes: { at: () => [] } }, self, true);

function proposed(bytes: number): InstanceState {
  const body = new Uint8Array(bytes);
  const blockHash = hashOf(body);
  const facts = { proposer: self, isFresh: true, justification: null, holding: NO_HOLDING };
  return {
    ...SILENT,
    proposal: { ...facts, blockHash, judgement: "valid" },
    bodies: new Map([[blockHash, body]]),
  };
}

/** A gateway whose round 0 begins that long after the cut-off. */
function gateway(overdueMs = 0) {
  const clock = new FakeClock(cutOffMs(context, ledger.state) + overdueMs);
  const timers = timerSlots<"round">(clock);
  const timeoutsMs: number[] = [];
  let instance = SILENT;
  let startedMs = 0;
  const timer = roundTimer({
    context,
    ledger,
    clock,
    timers,
    readingPool: { late: () => [] },
    transactionPool: { next: () => [] },
    roundClock: { delaysMs: () => [], heightAgeMs: () => 900_000 },
    standstill: { postponeRound: () => null, waitedUntilMs: null },
    instance: () => instance,
    answer: () => timeoutsMs.push(clock.monotonicMs() - startedMs),
  });
  const run = async (afterwards: InstanceState, forMs: number) => {
    [instance, startedMs] = [SILENT, clock.monotonicMs()];
    timer.start(round(0));
    instance = afterwards;
    await clock.advance(forMs);
  };
  return {
    timeoutsOf: (afterwards: InstanceState) => run(afterwards, 100_000).then(() => timeoutsMs.splice(0)),
    decideAfter: async (tookMs: number) => {
      await run(proposed(1_000), tookMs);
      timers.cancel("round");
      timer.noteDecision();
      timeoutsMs.length = 0;
    },
  };
}

test("runs out after three seconds in a small street, with or without a proposal", async () => {
  assert.equal(await gateway().timeoutsOf(SILENT), [3_000]);
  assert.equal(await gateway().timeoutsOf(proposed(1_000)), [3_000]);
});

test("is extended once by the time to validate a large block and to vote", async () => {
  // 480 ms to propose, 5,000 ms to validate, 1,200 ms to vote.
  assert.equal(await gateway().timeoutsOf(proposed(100_000)), [6_680]);
});

test("gives the DSO the time to assemble every overdue interval", async () => {
  // 25 intervals of 4 readings at 45 ms, and 300 ms to send.
  assert.equal(await gateway(24 * 900_000).timeoutsOf(SILENT), [4_800]);
});

test("learns from slow rounds, but still recalls a silent DSO after three seconds", async () => {
  const one = gateway();
  await one.decideAfter(2_500);
  assert.equal(await one.timeoutsOf(proposed(1_000)), [5_000]);
  assert.equal(await one.timeoutsOf(SILENT), [3_000]);
});

test("is not stretched beyond a minute by a DSO that delays every round, and recovers", async () => {
  const one = gateway();
  for (let block = 0; block < 8; block += 1) await one.decideAfter(59_000);
  assert.equal(await one.timeoutsOf(proposed(1_000)), [60_000]);
  for (let block = 0; block < 4; block += 1) await one.decideAfter(100);
  assert.equal(await one.timeoutsOf(proposed(1_000)), [3_000]);
});

test.run();
