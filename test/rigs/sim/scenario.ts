/**
 * Everything that a seed decides: the street, its network, disks, clocks and Byzantine members, and the time of each
 * fault.
 */

import { steadyNetwork } from "./censorship.ts";
import { type Draw, drawFor } from "./draw.ts";
import { withGrid } from "./grid/gridPlan.ts";
import { USUAL_MANNERS } from "./household.ts";
import { type Liar, liarsOf } from "./lies.ts";
import { type RecoveryPlan, withRecovery } from "./recoveryPlan.ts";
import { withRestarts } from "./restartPlan.ts";
import { type RosterPlan, withRosterChanges } from "./rosterPlan.ts";
import { type RulesPlan, withRules } from "./rules/rulesPlan.ts";
import { hasReturns, homesOf, withRareFaults } from "./scenarioApart.ts";
import { clockStepsOf, crashesOf, cutsOf } from "./scenarioFaults.ts";
import { type SuspensionPlan, withSuspension } from "./suspensionPlan.ts";
import { withTariffs } from "./tariffs/tariffPlan.ts";
import { type VotesPlan, withVotes } from "./votes/votesPlan.ts";

/**
 * The simulation modes.
 * - safety: faults continue to the end.
 * - liveness: faults occur and then end, which this code calls the heal.
 * - `liar`: a Byzantine DSO acts on a reliable network.
 * - straggler: rounds pass without one gateway and one kind of message. That gateway is then needed, because another is
 *   permanently lost.
 * - censor: on a reliable network, members keep items out of blocks, or cause recalls through the content and timing of
 *   their messages.
 * - recovery: after some faults, the street permanently loses its quorum, and the survivors continue in a new epoch.
 * - suspension: voters are offline for a hundred blocks, are suspended, and return.
 * - rules: a liveness or recovery seed with mixed releases, in which the protocol version and the keys change.
 * - votes: a liveness or recovery seed with member voting.
 * - grid: a liveness seed with grid instructions, offers and source restrictions.
 * - restart: one gateway loses its votes twice, and another restarts with its clock set back.
 * - tariffs: a liveness seed with weekly and dated prices, and policies that replace each other.
 */
export const MODES = [
  "safety",
  "liveness",
  "liar",
  "straggler",
  "censor",
  "recovery",
  "grid",
  "suspension",
  "rules",
  "votes",
  "restart",
  "tariffs",
] as const;
export type Mode = (typeof MODES)[number];

/** The specification of a run. The same specification always gives the same run. */
export type SeedSpec = {
  readonly mode: Mode;
  readonly seed: number;
  readonly members: number;
  /** The number of Byzantine members. If null, the seed chooses up to f. */
  readonly byzantine: number | null;
  /** False plants a bug in the simulated disk, never in the production code. */
  readonly hasFsync?: boolean;
};

/** A temporary one-way partition from each member of `from` to each member of `to`. */
export type Cut = {
  readonly fromMs: number;
  readonly toMs: number;
  readonly from: ReadonlySet<number>;
  readonly to: ReadonlySet<number>;
};

/** What a power cut does to a disk in addition to losing its cache. */
export type DiskFault = "cache-only" | "rot" | "wipe";
export type Crash = {
  readonly atMs: number;
  readonly downMs: number;
  readonly members: readonly number[];
  readonly disk: DiskFault;
};

/** A step of a wall clock. The monotonic clock never steps. */
export type ClockStep = { readonly atMs: number; readonly member: number; readonly offsetMs: number };

export type Scenario = SeedSpec & {
  readonly intervalMs: number;
  readonly gridMode: "islanded" | "grid-tied";
  readonly termMax: number;
  readonly hasRealSignatures: boolean;
  /** Counted from the start of the ledger's first interval. */
  readonly faultsEndMs: number;
  readonly liars: readonly Liar[];
  readonly network: {
    readonly delayMs: number;
    readonly slowShare: number;
    readonly dropShare: number;
    readonly duplicateShare: number;
    /** If true, all messages have about the same delay. */
    readonly isSteady?: boolean;
  };
  readonly cuts: readonly Cut[];
  readonly crashes: readonly Crash[];
  readonly clockSteps: readonly ClockStep[];
  readonly fsyncMs: number;
  readonly silentMeterShare: number;
  /** The share of the time in which a household consumes anything. */
  readonly consumesShare: number;
  /** The delay between reading one meter and the next, in intervals. */
  readonly skewShare: number;
  /** If true, inverters sleep, counters dip, and connections are overloaded. */
  readonly hasTroubledHomes: boolean;
  readonly hasSecondInverters: boolean;
  /** Set only in mode "straggler". */
  readonly straggle: Straggle | null;
  /** If true, a gateway that has lost its votes asks to rejoin. Otherwise it remains an observer permanently. */
  readonly hasReturns: boolean;
  /** Null if no member joins or leaves. */
  readonly roster: RosterPlan | null;
  /** Set only in mode "recovery". */
  readonly recovery: RecoveryPlan | null;
  /** Set only in mode "suspension". */
  readonly suspension: SuspensionPlan | null;
  /** Set only for a seed of mode "rules". Its scenario has the mode of its faults. */
  readonly rules: RulesPlan | null;
  /** Set only for a seed of mode "votes". Its scenario has the mode of its faults. */
  readonly votes: VotesPlan | null;
};

/**
 * Until the faults end, one gateway is isolated and one kind of vote is never delivered. After that, another gateway is
 * gone.
 */
export type Straggle = {
  readonly alone: number;
  readonly gone: number;
  readonly lost: "proposal" | "commit";
};

const SHORT_INTERVAL_MS = 5_000;
const REAL_SIGNATURES_EVERY = 100;
/** The number of intervals with faults. Larger streets get fewer, because they send more messages. */
const MOST_INTERVALS = 11;
const LEAST_INTERVALS = 4;
const INTERVALS_TO_HEAL = 5;
/** Enough maximum-length rounds that a straggler which steps through them one by one is measurably late. */
const ROUNDS_TO_STRAGGLE = 20;
const LONGEST_ROUND_MS = 60_000;
/** The time for a version change to be announced and take effect, and for a successor to be named and take over. */
const INTERVALS_FOR_RULES = 6;
/** The time to name a supplier, plan for a feed-in request, and answer it. */
const INTERVALS_FOR_GRID = 8;
/** The time for a tariff to start, and for its publisher's prices to apply. */
const INTERVALS_FOR_TARIFFS = 8;
/** The time for the stop of a key to expire, and then a proposal that waited for it. */
const INTERVALS_FOR_VOTES = 10;
const RULES_RECOVERY_SHARE = 0.2;
const RULES_ROSTER_SHARE = 0.5;

/** Derives the whole scenario from a seed's specification. */
export function scenarioOf(spec: SeedSpec): Scenario {
  if (spec.mode === "grid")
    return withGrid(planOf({ ...spec, mode: "liveness" }, INTERVALS_FOR_GRID, RULES_ROSTER_SHARE));
  if (spec.mode === "tariffs")
    return withTariffs(planOf({ ...spec, mode: "liveness" }, INTERVALS_FOR_TARIFFS, RULES_ROSTER_SHARE));
  if (spec.mode !== "rules" && spec.mode !== "votes") return planOf(spec);
  const isLost = spec.members >= 4 && drawFor(spec.seed, "rules faults").chance(RULES_RECOVERY_SHARE);
  const longer = (intervals: number) =>
    planOf({ ...spec, mode: isLost ? "recovery" : "liveness" }, intervals, RULES_ROSTER_SHARE);
  return spec.mode === "rules"
    ? withRules(longer(INTERVALS_FOR_RULES))
    : withVotes(longer(INTERVALS_FOR_VOTES));
}

function planOf(spec: SeedSpec, moreIntervals = 0, rosterShare?: number): Scenario {
  const draw = drawFor(spec.seed, `${spec.mode}/${spec.members}`);
  const drawnMs = draw.one([5_000, 5_000, 5_000, 5_000, 60_000, 900_000]);
  const intervalMs = spec.mode === "censor" || spec.mode === "suspension" ? SHORT_INTERVAL_MS : drawnMs;
  const faultsEndMs = faultsEnd(spec, intervalMs) + moreIntervals * intervalMs;
  const liars = liarsOf(spec, draw);
  const isPlain = spec.mode === "safety" || spec.mode === "liveness";
  const isRough = isPlain || spec.mode === "recovery";
  const straggle = spec.mode === "straggler" ? straggleOf(spec, draw) : null;
  const plan: Scenario = {
    ...spec,
    intervalMs,
    gridMode: draw.one(["islanded", "grid-tied"]),
    termMax: draw.one([2, 3, 96]),
    hasRealSignatures: spec.seed % REAL_SIGNATURES_EVERY === REAL_SIGNATURES_EVERY - 1,
    faultsEndMs,
    liars,
    network: spec.mode === "censor" ? steadyNetwork(draw) : usualNetwork(isRough, draw),
    cuts: isRough ? cutsOf(spec, draw, faultsEndMs) : aloneUntil(spec, straggle, faultsEndMs),
    crashes: isRough ? crashesOf(spec, draw, faultsEndMs, liars.length) : [],
    clockSteps: isPlain ? clockStepsOf(spec, draw, faultsEndMs, liars.length) : [],
    fsyncMs: draw.one([1, 5, 40]),
    silentMeterShare: draw.one([0, 0.05]),
    ...USUAL_MANNERS,
    ...homesOf(spec),
    straggle,
    hasReturns: isRough && hasReturns(spec),
    roster: null,
    recovery: null,
    suspension: null,
    rules: null,
    votes: null,
  };
  if (spec.mode === "suspension") return withSuspension(plan);
  if (spec.mode === "restart") return withRestarts(plan);
  if (spec.mode === "recovery") return withRecovery(plan);
  return isPlain ? withRosterChanges(withRareFaults(plan), rosterShare) : plan;
}

function straggleOf({ members }: SeedSpec, draw: Draw): Straggle {
  const [alone, gone] = draw.some(
    Array.from({ length: members }, (_, index) => index),
    2,
  ) as [number, number];
  return { alone, gone, lost: draw.one(["proposal", "commit"]) };
}

function aloneUntil({ members }: SeedSpec, straggle: Straggle | null, toMs: number): readonly Cut[] {
  if (straggle === null) return [];
  const all = new Set(Array.from({ length: members }, (_, index) => index));
  const alone = new Set([straggle.alone]);
  return [
    { fromMs: 0, toMs, from: alone, to: all },
    { fromMs: 0, toMs, from: all, to: alone },
  ];
}

function faultsEnd(spec: SeedSpec, intervalMs: number): number {
  if (spec.mode !== "straggler") return intervalMs * faultyIntervals(spec);
  return intervalMs + ROUNDS_TO_STRAGGLE * Math.min(LONGEST_ROUND_MS, intervalMs);
}

function faultyIntervals({ mode, members }: SeedSpec): number {
  const most = mode === "safety" ? MOST_INTERVALS - members : INTERVALS_TO_HEAL;
  return Math.max(LEAST_INTERVALS, most);
}

function usualNetwork(isRough: boolean, draw: Draw): Scenario["network"] {
  return {
    delayMs: draw.one([5, 30, 120]),
    slowShare: isRough ? draw.one([0, 0.02, 0.1]) : 0,
    dropShare: isRough ? draw.one([0, 0, 0.05, 0.2, 0.4]) : 0,
    duplicateShare: draw.one([0, 0.1]),
  };
}
