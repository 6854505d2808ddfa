/** Runs one seed to its end and reports the result. */

import { graceMs, longestRoundMs, standstillWaitMs } from "../../../agent/core/consensus/timing.ts";
import type { Counts } from "./counts.ts";
import type { Gateway } from "./gateway.ts";
import { startGridWishes } from "./grid/simGrid.ts";
import { NEWEST } from "./rules/rulesPlan.ts";
import { SimRules } from "./rules/simRules.ts";
import { type Scenario, type SeedSpec, scenarioOf } from "./scenario.ts";
import { forgetSharedWork } from "./shared/sharedWork.ts";
import type { SimRecovery } from "./simRecovery.ts";
import { startTariffWishes } from "./tariffs/simTariffs.ts";
import { startVotes } from "./votes/simVotes.ts";
import { SYNCS_PER_INTERVAL, World } from "./world.ts";

/** The result of a seed. */
export type SeedResult = {
  readonly spec: SeedSpec;
  /** Empty if no rule was violated. */
  readonly faults: readonly string[];
  readonly heights: number;
  readonly terms: number;
  readonly settledReadings: number;
  readonly counts: Counts;
};

/**
 * A late reading is pooled after one block and settled by the next. A gap that a Byzantine member caused takes one more
 * block.
 */
const INTERVALS_TO_CATCH_UP = 4;
/** One block may have been in progress when the faults ended, so one more is required. */
const MIXED_BLOCKS = 2;
const FAULTS_SAID = 4;
/** The time to fetch the blocks of a suspension, at one block per exchange. */
const INTERVALS_TO_FETCH = 40;
/** The time to fetch the dozen blocks that a gateway could not read before its update. */
const INTERVALS_TO_FETCH_UPDATED = 4;
/** The street must commit within this many maximum-length rounds after the faults end. */
const ROUNDS_TO_COMMIT = 3;

/** Runs a seed. The same specification always gives the same result. */
export function runSeed(spec: SeedSpec): SeedResult {
  return playSeed(spec).result;
}

/** Runs a seed, and also returns the final simulation state for a timeline. */
export function playSeed(spec: SeedSpec): { readonly result: SeedResult; readonly world: World } {
  const scenario = scenarioOf(spec);
  forgetSharedWork(!scenario.hasRealSignatures);
  const world = new World(scenario);
  const unexpected: string[] = [];
  try {
    if (spec.mode === "grid") startGridWishes(world);
    if (spec.mode === "tariffs") startTariffWishes(world);
    play(world);
  } catch (error) {
    unexpected.push(`thrown: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
  }
  const result: SeedResult = {
    spec,
    faults: [...world.checkers.faults, ...unexpected],
    heights: world.checkers.chain.height,
    terms: world.checkers.chain.terms,
    settledReadings: world.checkers.chain.settledReadings,
    counts: world.counts,
  };
  return { result, world };
}

function play(world: World): void {
  const { scenario } = world;
  const rules = scenario.rules === null ? null : new SimRules(world, scenario.rules);
  rules?.start();
  if (scenario.votes !== null) startVotes(world, scenario.votes);
  world.begin();
  world.runUntil(scenario.faultsEndMs, () => world.recovery?.isOver === true);
  if (scenario.mode === "safety") return;
  if (world.recovery !== null && !outlivesLoss(world, world.recovery)) return;
  world.heal();
  if (rules !== null) {
    rules.calm();
    checkMixedGoesOn(world);
    rules.updateAll();
    world.checkers.healed();
  }
  checkLiveness(world);
  if (rules !== null) checkNewestRules(world);
  checkNothingLost(world);
  if (scenario.suspension !== null) checkVotesAreBack(world);
}

/** Returns true if the street continues in a new epoch. It cannot if it lacks a report or a quorum of that epoch. */
function outlivesLoss(world: World, recovery: SimRecovery): boolean {
  const { afterwardsMs, isQuorumLeft } = world.scenario.recovery!;
  world.runUntil(world.nowMs + afterwardsMs);
  if (world.checkers.hasFault) return false;
  if (recovery.isSigned && !recovery.isOver) world.checkers.fault("RECOVERY: not everybody has heard of it");
  return recovery.isOver && isQuorumLeft;
}

/**
 * Checks that every honest gateway commits within three maximum-length rounds after the faults end, plus one round for
 * each voter that fails as DSO. A DSO that is online but cannot vote also costs its wait after a standstill.
 *
 * @source docs/reference/protocol/standstill.md, "Round timers"
 */
function checkLiveness(world: World): void {
  const { scenario } = world;
  const wanted = Math.max(...world.gateways.map(heightOf)) + 1;
  const present = world.gateways.filter((gateway) => gateway.options.isSound && !world.isGone(gateway));
  const gone = goneIn(scenario);
  const sound = () => present.filter((gateway) => world.isMember(gateway));
  const observers = present.filter((gateway) => gateway.isObserver).length;
  const failing = gone + world.street.outsiders.length + scenario.liars.length + observers;
  // A simulated gateway fetches one block in each exchange, and a new member starts at the genesis.
  const behind = Math.max(0, ...present.map((gateway) => wanted - 1 - heightOf(gateway)));
  const catchUpMs = Math.max(fetchingMs(scenario), (behind * scenario.intervalMs) / SYNCS_PER_INTERVAL);
  const awaitedMs = observers * standstillWaitMs(scenario.intervalMs);
  const untilMs = world.nowMs + patienceMs(scenario, failing) + catchUpMs + awaitedMs;
  const isThere = () => sound().every((gateway) => heightOf(gateway) >= wanted);
  if (world.runUntil(untilMs, isThere) || world.checkers.faults.length > 0) return;
  for (const gateway of sound()) {
    if (heightOf(gateway) >= wanted) continue;
    const { round: at, hasBegun } = gateway.life.consensus.instance;
    world.checkers.fault(
      `STALL: ${gateway.options.name} at height ${heightOf(gateway)} of ${wanted}, round ${at}${hasBegun ? "" : ", not begun"}`,
    );
  }
}

/**
 * Checks that, a few blocks after the faults end, every interval that an honest member measured is settled, as is every
 * gap between them. A member that lost its outbox is exempt.
 */
function checkNothingLost(world: World): void {
  if (world.checkers.hasFault) return;
  const asked = new Set(
    world.gateways
      .filter((gateway) => gateway.options.isSound && !gateway.disk.wasWiped && !world.isGone(gateway))
      .map(({ options }) => options.member.id),
  );
  const unsettled = () => world.checkers.chain.unsettled((member) => asked.has(member));
  const untilMs =
    world.nowMs +
    INTERVALS_TO_CATCH_UP * patienceMs(world.scenario, world.scenario.liars.length + goneIn(world.scenario));
  if (world.runUntil(untilMs, () => unsettled().length === 0) || world.checkers.hasFault) return;
  for (const what of unsettled().slice(0, FAULTS_SAID)) world.checkers.fault(`LOST: ${what}`);
}

/** Checks that, before the updates, the chain grows as long as a quorum of honest voters can read it. */
function checkMixedGoesOn(world: World): void {
  const { scenario, checkers, gateways, counts } = world;
  const { chain, releases } = checkers;
  if (gateways.every(({ release }) => release === NEWEST)) return;
  const wanted = chain.height + MIXED_BLOCKS;
  const areTooFew = () => {
    const { members, quorum } = checkers.roster.at(chain.height + 1);
    const needed = Math.max(chain.rules.needed, releases.releaseForPrepared(chain.height + 1));
    const isAble = ({ isUp, isObserver, release, options }: Gateway) =>
      isUp && !isObserver && release >= needed && options.isSound && members.get(options.member.id)?.isVoter;
    return gateways.filter(isAble).length < quorum;
  };
  const untilMs = world.nowMs + MIXED_BLOCKS * patienceMs(scenario, gateways.length);
  if (world.runUntil(untilMs, () => chain.height >= wanted || areTooFew()))
    counts[chain.height >= wanted ? "mixed streets that go on" : "mixed streets that wait for updates"] += 1;
  else if (!checkers.hasFault)
    checkers.fault(`STALL: releases ${gateways.map(({ release }) => release)} at height ${chain.height}`);
}

/** Checks that the street reaches the newest protocol version once all gateways are updated. */
function checkNewestRules(world: World): void {
  const { scenario, checkers, gateways } = world;
  const untilMs = world.nowMs + INTERVALS_TO_CATCH_UP * patienceMs(scenario, gateways.length);
  if (world.runUntil(untilMs, () => checkers.chain.rules.edition === NEWEST) || checkers.hasFault) return;
  checkers.fault("RULES: all are updated, and the newest edition does not come");
}

/** Checks that every suspended voter asks to vote again as soon as it has caught up. */
function checkVotesAreBack(world: World): void {
  const { members } = world.street;
  const areBack = () => world.checkers.roster.newest.voters.length === members.length;
  const untilMs = world.nowMs + INTERVALS_TO_CATCH_UP * patienceMs(world.scenario, 0);
  if (world.runUntil(untilMs, areBack) || world.checkers.hasFault) return;
  world.checkers.fault("SUSPENDED: not everybody that came back has its vote");
}

function patienceMs({ intervalMs, members }: Scenario, failing: number): number {
  const cappedMs = longestRoundMs(intervalMs, members);
  return intervalMs + graceMs(intervalMs) + (ROUNDS_TO_COMMIT + failing) * cappedMs + intervalMs / 3;
}

/**
 * Returns the time that an offline or outdated gateway needs to fetch its blocks one by one while the street continues.
 */
function fetchingMs({ suspension, rules, intervalMs }: Scenario): number {
  if (rules !== null) return INTERVALS_TO_FETCH_UPDATED * intervalMs;
  return suspension === null ? 0 : INTERVALS_TO_FETCH * intervalMs;
}

/** Counts the voters that are gone but still take their turn as DSO. */
function goneIn({ straggle, recovery }: Scenario): number {
  return (straggle === null ? 0 : 1) + (recovery?.gone.length ?? 0);
}

function heightOf(gateway: Gateway): number {
  return gateway.isUp ? gateway.life.ledger.state.height : 0;
}
