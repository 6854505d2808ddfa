/** How one gateway counts the wait after a standstill. The test supplies its pool, its links and the voters' rounds. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { longestRoundMs, standstillWaitMs } from "../../../../../agent/core/consensus/timing.ts";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { timerSlots } from "../../../../../agent/services/base/timerSlots.ts";
import { cutOffMs } from "../../../../../agent/services/consensus/buildProposal.ts";
import { nextInstance } from "../../../../../agent/services/consensus/nextInstance.ts";
import { Standstill } from "../../../../../agent/services/consensus/standstill.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("the wait after a standstill");

const INTERVAL_MS = 900_000;
const WAIT_MS = 600_000;
const ROUND_MS = 60_000;

/** A voter that is not the DSO of round 0 or 1. It holds every reading but those of `last`, and all are online. */
function gateway({ homes = 4, overdueMs = 200 * INTERVAL_MS } = {}) {
  const plain = testContext(homes);
  const context = { ...plain, genesis: { ...plain.genesis, intervalMs: INTERVAL_MS } };
  const ledger = { state: genesisState(plain) };
  const first = nextInstance(
    { context, ledger, ownVotes: { at: () => [] } },
    plain.roster.members[0].id,
    true,
  );
  const { candidates } = first.config;
  const [self, last] = candidates.slice(-2);

  const clock = new FakeClock(cutOffMs(context, ledger.state) + overdueMs);
  const links = new Map(candidates.map((id) => [id, "connected"]));
  const world = { instance: { ...first, config: { ...first.config, self } }, heldOfLast: 0 };
  const others = plain.roster.members.filter(({ id }) => id !== self);
  const held = () =>
    Array.from({ length: 98 }, (_, index) => ({
      interval: ledger.state.nextInterval + index,
      members: new Set(candidates.filter((id) => id !== last || index < world.heldOfLast)),
    }));
  const standstill = new Standstill({
    context,
    ledger,
    clock,
    readingPool: { held },
    peerPresence: { peers: () => others.map((member) => ({ member, state: links.get(member.id) })) },
    logger: eventLog(),
    timers: timerSlots(clock),
    instance: () => world.instance,
    onBacklog: () => {},
  });

  const enterRound = (round: number, voters = candidates) => {
    const voted = new Map(voters.map((id) => [id, { rounds: new Map([[round, {}]]) }]));
    const roundOfVoter = new Map(voters.map((id) => [id, round]));
    world.instance = { ...world.instance, round, roundOfVoter, keeper: { voters: voted } };
    standstill.wake();
  };
  const { nextInterval } = ledger.state;
  return { standstill, clock, links, world, candidates, self, last, enterRound, nextInterval };
}

test("lasts ten minutes, or two intervals if those are shorter", () => {
  assert.equal([INTERVAL_MS, 300_000, 5_000].map(standstillWaitMs), [WAIT_MS, WAIT_MS, 10_000]);
  assert.is(longestRoundMs(INTERVAL_MS, 4), ROUND_MS);
});

test("does not apply to a DSO that has merely used up the longest round", () => {
  const { standstill } = gateway({ overdueMs: ROUND_MS + 5_000 });
  assert.is(standstill.postponeRound(0, ROUND_MS), null);
  assert.is(standstill.closableIntervals(false), Number.POSITIVE_INFINITY);
  assert.is(gateway({ overdueMs: 2 * ROUND_MS }).standstill.closableIntervals(false), 0);
});

test("does not run in round 0 while too few voters are online", async () => {
  const { standstill, clock, links, candidates, last } = gateway();
  for (const id of [candidates[1], last]) links.set(id, "away");
  standstill.startHeight();
  await clock.advance(ROUND_MS / 2);
  assert.is(standstill.wait(), null);

  links.set(candidates[1], "connected");
  await clock.advance(1_000);
  assert.is(standstill.wait()?.leftMs, WAIT_MS);
});

test("stops when the voters of a later round have gone offline again, so that a lone DSO proposes nothing", async () => {
  const { standstill, clock, links, candidates, enterRound } = gateway();
  enterRound(1);
  for (const id of candidates) links.set(id, "away");
  await clock.advance(2 * WAIT_MS);

  assert.is(standstill.wait(), null);
  assert.is(standstill.closableIntervals(false), 0);
});

test("ends even if the voters seem offline, as long as they keep changing rounds", async () => {
  const { standstill, clock, links, candidates, self, enterRound } = gateway();
  for (const id of candidates) links.set(id, "away");
  for (let round = 1; round <= 11; round += 1) {
    enterRound(round, [self]);
    await clock.advance(1_000);
    enterRound(round);
    await clock.advance(2 * ROUND_MS);
  }

  enterRound(12);
  assert.is(standstill.closableIntervals(false), Number.POSITIVE_INFINITY);
});

test("begins again after a lost quorum, but not after this gateway has left a round before the others", async () => {
  const leftAfter = async (aloneMs: number) => {
    const { standstill, clock, self, enterRound } = gateway();
    enterRound(1);
    await clock.advance(WAIT_MS / 2);
    enterRound(2, [self]);
    await clock.advance(aloneMs);
    enterRound(2);
    return standstill.wait()?.leftMs;
  };

  assert.is(await leftAfter(2 * WAIT_MS), WAIT_MS / 2);
  assert.is(await leftAfter(2 * WAIT_MS + 2 * ROUND_MS), WAIT_MS);
});

test("does not wait again in each new interval for a home that has no readings up to now", async () => {
  const awaitedAfter = async (overdue: number) => {
    const { standstill, clock, last, nextInterval } = gateway({ overdueMs: overdue * INTERVAL_MS });
    standstill.startHeight();
    standstill.noteDelivered(last, nextInterval + 2);
    await clock.advance(INTERVAL_MS / 2);
    return standstill.wait()?.gateways.map(({ id }) => id === last);
  };

  // A fourth interval becomes due in the first case, and was due already in the second.
  assert.is(await awaitedAfter(2.75), undefined);
  assert.equal(await awaitedAfter(3.25), [true]);
});

test("gives a silent DSO its ten minutes and no more, and names it", () => {
  const { standstill, clock, world, candidates } = gateway();
  world.heldOfLast = 98;
  const postpone = () => standstill.postponeRound(clock.monotonicMs(), ROUND_MS) !== null;

  assert.ok(postpone());
  assert.equal(
    standstill.wait()?.gateways.map(({ id }) => id),
    [candidates[0]],
  );
  assert.is(1 + Array.from({ length: 20 }, postpone).filter(Boolean).length, WAIT_MS / ROUND_MS);
});

test("ends the block of a large street before the first reading that is still missing", () => {
  const { standstill, world } = gateway({ homes: 20 });
  world.heldOfLast = 25;
  assert.is(standstill.closableIntervals(false), 0);
  world.heldOfLast = 40;
  assert.is(standstill.closableIntervals(false), 40);
});

test("gives up on a home behind a neighbour after a round only if a vote shows that it has all blocks", async () => {
  for (const hasVoted of [true, false]) {
    const { standstill, clock, links, candidates, last, enterRound } = gateway();
    links.set(last, "heard");
    enterRound(1, hasVoted ? candidates : candidates.slice(0, 3));
    await clock.advance(2 * ROUND_MS);
    assert.is(standstill.wait() === null, hasVoted);
  }
});

test("keeps waiting for a home behind a neighbour whose readings are still arriving", async () => {
  const { standstill, clock, links, world, last, enterRound } = gateway();
  links.set(last, "heard");
  enterRound(1);
  for (; world.heldOfLast < 4; world.heldOfLast += 1) await clock.advance(ROUND_MS / 2);
  assert.is(standstill.closableIntervals(false), 0);
});

test("does not count the time that this gateway needs to validate the readings that arrive", async () => {
  const { standstill, clock, world } = gateway();
  standstill.startHeight();
  world.heldOfLast = 40;
  await clock.advance(1_000);
  assert.is(standstill.wait()?.leftMs, WAIT_MS - 400);
});

test("begins again after this gateway has been fetching blocks", async () => {
  const { standstill, clock } = gateway();
  standstill.startHeight();
  await clock.advance(WAIT_MS / 2);
  standstill.startHeight(true);
  standstill.wake();
  assert.is(standstill.wait()?.leftMs, WAIT_MS);
});

test.run();
