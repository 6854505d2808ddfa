/** Describes a street and its standstill, and draws both from a seed. */
import { quorum } from "../../../agent/core/consensus/quorum.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import { type Draw, drawFor } from "../sim/draw.ts";
import type { Misbehaviour } from "./misbehaviour.ts";

/**
 * How long the voters wait for absent homes. The figure comes from the manual, and not from the code under test.
 *
 * @source docs/reference/protocol/standstill.md
 */
export const WAIT_MS = 600_000;
export const INTERVALS_PER_DAY = 96;
/** The intervals before the standstill, in which the bids reach a block. */
export const INTERVALS_BEFORE = 4;
/** The longest standstill in intervals. The outbox holds 4,096 readings. */
export const LONGEST_STANDSTILL = 4_090;
export const MARKETS = ["fixed", "time-of-use", "auction"] as const;

/** A home must have reconnected this long before the wait ends. */
const RECONNECT_MS = 20_000;
/** The longest time for which the DSO is away during the catch-up. */
const LONGEST_DSO_OUTAGE_MS = 60_000;
/** The time that a catch-up may need before the DSO's outage begins. */
const CATCH_UP_MS = 60_000;

/** Everything that the runs with and without the standstill have in common. */
export type StreetPlan = {
  /** Determines the power flows, the prices and the bids. */
  readonly seed: number;
  readonly homes: number;
  readonly market: (typeof MARKETS)[number];
  /** True if buyers reach their credit limit, so that each interval's trades depend on all earlier ones. */
  readonly hasLowCredit: boolean;
  readonly termMax: number;
  /** The number of intervals in which power flows. */
  readonly intervals: number;
  /** A home that uses exactly what it generates, so that its absence changes no trade of the others. */
  readonly balancedHome: string | null;
};

/** A standstill. Its times count from the start of the street's first interval. */
export type Standstill = {
  readonly fromMs: number;
  /** The time at which a quorum is connected again. */
  readonly untilMs: number;
  /** The homes that stay connected to each other. No group is a quorum. */
  readonly groups: readonly (readonly string[])[];
  /** The homes in the order in which they return. */
  readonly returns: readonly { readonly home: string; readonly atMs: number }[];
  /** If set, the homes that have returned are linked only to this one, as homes behind their own routers are. */
  readonly onlyReachable: string | null;
  /** Power cuts that end before the next interval boundary. The run without a standstill has them too. */
  readonly restarts: readonly { readonly home: string; readonly atMs: number }[];
  /** The DSO fails just as it proposes a block, once all homes are back and this many more blocks are decided. */
  readonly dsoOutage: {
    readonly kind: "cut-off" | "restart";
    readonly afterBlocks: number;
    readonly forMs: number;
  } | null;
  readonly misbehaving: { readonly home: string; readonly kind: Misbehaviour } | null;
};

export type Plan = { readonly street: StreetPlan; readonly standstill: Standstill };

/** What a named case fixes. The seed determines the rest. */
export type Fixed = {
  readonly homes?: number;
  /** The length of the standstill in intervals. */
  readonly length?: number;
  readonly dsoOutage?: "cut-off" | "restart" | null;
};

/** Returns the names of a street's homes. */
export function homeNames(homes: number): readonly string[] {
  return Array.from({ length: homes }, (_, index) => `dep${index + 1}`);
}

/** Draws a street and a standstill after which every home returns within the wait. */
export function drawPlan(seed: number, fixed: Fixed = {}): Plan {
  const draw = drawFor(seed, "street");
  const drawnHomes = draw.one([2, 3, 4, 4, 4, 5, 6, 7, 10]);
  // A block and the pool of readings each hold about a day, so the lengths lie on both sides of one and two days.
  const [shortest, longest] = draw.one([
    [2, 8],
    [2, 40],
    [90, 104],
    [100, 220],
  ] as const);
  const drawnLength = draw.integer(shortest, longest);
  const homes = fixed.homes ?? drawnHomes;
  const length = fixed.length ?? drawnLength;

  // The energy of a restart is settled late, and later after a standstill. At the credit limit, that changes trades.
  const standstill = drawStandstill(drawFor(seed, "standstill"), homes, length, fixed);
  const hasPowerCut = standstill.restarts.length > 0 || standstill.dsoOutage?.kind === "restart";

  const street = {
    seed,
    homes,
    market: draw.one(MARKETS),
    hasLowCredit: draw.chance(0.6) && !hasPowerCut,
    termMax: draw.one([96, 96, 1, 3]),
    intervals: INTERVALS_BEFORE + length + 3,
    balancedHome: null,
  };
  return { street, standstill };
}

/** Returns a plan in which all links fail, and all homes return together. One of them may misbehave. */
export function planWithMisbehaviour(seed: number, fixed: Fixed, kind: Misbehaviour | null): Plan {
  const { street, standstill } = drawPlan(seed, { ...fixed, dsoOutage: null });
  const names = homeNames(street.homes);
  const home = drawFor(seed, "misbehaving").one(names);
  const returning = names.filter((name) => name !== home || kind !== "absent");

  return {
    street: { ...street, balancedHome: home },
    standstill: {
      ...standstill,
      groups: [],
      onlyReachable: null,
      returns: returning.map((name) => ({ home: name, atMs: standstill.untilMs })),
      restarts: [],
      misbehaving: kind === null ? null : { home, kind },
    },
  };
}

function drawStandstill(draw: Draw, homes: number, length: number, fixed: Fixed): Standstill {
  const names = homeNames(homes);
  // Some standstills begin while readings are exchanged, and some in the middle of a round.
  const offsetMs = draw.one([0, 30_000 + draw.integer(0, 4), draw.integer(0, QUARTER_MS - 1)]);
  const fromMs = INTERVALS_BEFORE * QUARTER_MS + offsetMs;
  const untilMs = fromMs + length * QUARTER_MS + draw.integer(0, QUARTER_MS - 1);

  const drawnOutage = draw.one([null, null, "cut-off", "restart"] as const);
  const kind = fixed.dsoOutage === undefined ? drawnOutage : fixed.dsoOutage;
  const afterBlocks = draw.integer(0, Math.floor(length / (INTERVALS_PER_DAY + 1)));
  const forMs = draw.integer(10_000, LONGEST_DSO_OUTAGE_MS);
  const dsoOutage = kind === null ? null : { kind, afterBlocks, forMs };

  // The DSO's outage must also end within the wait.
  const latestMs = WAIT_MS - RECONNECT_MS - (dsoOutage === null ? 0 : CATCH_UP_MS + forMs);
  const returns = drawReturns(draw, names, untilMs, latestMs);

  const restarts = draw.some(names, draw.one([0, 0, 1, 2])).map((home) => {
    const interval = draw.integer(INTERVALS_BEFORE + 1, INTERVALS_BEFORE + length - 1);
    return { home, atMs: interval * QUARTER_MS + draw.integer(5_000, QUARTER_MS - 120_000) };
  });

  // Nobody waits for a home whose readings a neighbour has brought. If it then missed a grace period, it would be late
  // in any street.
  const groups = drawGroups(draw, names);
  const cutOffMs = Math.ceil((untilMs - graceMs(QUARTER_MS)) / QUARTER_MS) * QUARTER_MS + graceMs(QUARTER_MS);
  const lastMsOf = (home: string) =>
    groups.some((group) => group.length > 1 && group.includes(home))
      ? Math.max(untilMs, cutOffMs - RECONNECT_MS)
      : Number.POSITIVE_INFINITY;

  return {
    fromMs,
    untilMs,
    groups,
    returns: returns
      .map(({ home, atMs }) => ({ home, atMs: Math.min(atMs, lastMsOf(home)) }))
      .sort((one, other) => one.atMs - other.atMs),
    restarts,
    dsoOutage,
    onlyReachable: draw.chance(0.3) ? returns[0]!.home : null,
    misbehaving: null,
  };
}

function drawGroups(draw: Draw, names: readonly string[]): readonly (readonly string[])[] {
  if (draw.chance(0.3)) return [];

  const left = [...draw.some(names, names.length)];
  const groups: string[][] = [];
  while (left.length > 0) groups.push(left.splice(0, draw.integer(1, quorum(names.length) - 1)));
  return groups;
}

/** The home that completes the quorum returns at `untilMs`, and the rest at most `latestMs` after it. */
function drawReturns(draw: Draw, names: readonly string[], untilMs: number, latestMs: number) {
  const spreadMs = draw.one([0, 5_000, latestMs, latestMs]);
  const completing = quorum(names.length) - 1;
  return draw
    .some(names, names.length)
    .map((home, place) => ({
      home,
      atMs: untilMs + Math.sign(place - completing) * draw.integer(0, spreadMs),
    }))
    .sort((one, other) => one.atMs - other.atMs);
}
