/**
 * The part of the ledger state that holds the supplier's data, feed-in requests, offers, source restrictions
 * and the mix tally.
 *
 * @source docs/reference/protocol/dispatch.md, "Encoding"
 */
import {
  bytes,
  type Cbor,
  count,
  energy,
  extensibleTuple,
  interval,
  list,
  nullable,
  oneOf,
  tuple,
  withOptionalFields,
} from "../codec.ts";
import { PROVENANCES } from "../market/provenance.ts";
import { byMemberId } from "../market/tieOrder.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { MAX_DAILY_MIXES } from "../membership/tariff.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";
import { type Height, height, type IntervalIndex, type Wh } from "../units.ts";
import {
  cborDispatch,
  cborOffer,
  type Dispatch,
  dispatchDecoder,
  offerDecoder,
  type StandingOffer,
} from "./deviceOffer.ts";
import type { Party } from "./instruction.ts";
import type { MixTally } from "./mix.ts";
import {
  cborFeedInPeriod,
  cborSupplyPeriod,
  type FeedInPeriod,
  feedInPeriodDecoder,
  gridEnergy,
  type SupplyPeriod,
  supplyPeriodDecoder,
} from "./periods.ts";
import { type ActiveRestriction, cborRestriction, restrictionDecoder } from "./restriction.ts";

/**
 * The maximum number of feed-in request periods in the state, and of supplier periods: one week of 15-minute
 * intervals.
 */
export const MAX_ACTIVE_PERIODS = 672;
/**
 * The maximum length of any list by member or device. There are up to 200 members with four meters each, and
 * a battery has two offers.
 */
export const MAX_GRID_ENTRIES = 1_000;
/** There is one plan for the current interval and one for the next. */
const MAX_PLANS = 2;

/** What the street plans to do in an interval. */
export type Plan = {
  /** The energy that the street promises to feed in, or null if there is no feed-in request. */
  readonly promised: Wh | null;
  /** The dispatches, sorted by device. */
  readonly dispatches: readonly Dispatch[];
};

/**
 * A plan as the state stores it until its interval is settled, with the height of the block that created it.
 */
export type StandingPlan = Plan & { readonly interval: IntervalIndex; readonly givenAt: Height };

/** How many times in a row a member fell short of a dispatch, and the last interval in which it did. */
export type Misses = { readonly member: MemberId; readonly count: number; readonly last: IntervalIndex };

/** The grid state. Periods and plans are sorted by time, and the other lists by member or device. */
export type GridState = {
  /** The supplier's public key. Null until the Regulator names one. */
  readonly supplierKey: Uint8Array | null;
  /** The number of each party's last grid instruction. */
  readonly words: Readonly<Record<Party, number>>;
  readonly supply: readonly SupplyPeriod[];
  readonly calls: readonly FeedInPeriod[];
  readonly offers: readonly StandingOffer[];
  readonly conditions: readonly ActiveRestriction[];
  readonly plans: readonly StandingPlan[];
  readonly misses: readonly Misses[];
  /** Null unless the policy sets `reachMix`. */
  readonly mix: MixTally | null;
};

/** The grid part of a ledger state. */
export type GridFacts = {
  /** Null until the street first uses a grid feature. */
  readonly grid: GridState | null;
};

/** The grid state of a street that has not used any grid feature. */
export const NO_GRID: GridState = {
  supplierKey: null,
  words: { regulator: 0, supplier: 0 },
  supply: [],
  calls: [],
  offers: [],
  conditions: [],
  plans: [],
  misses: [],
  mix: null,
};

/** Returns the grid state, or {@link NO_GRID} before its first use. */
export function gridOf({ grid }: GridFacts): GridState {
  return grid ?? NO_GRID;
}

/** Returns a member's dispatches for interval `at`, which is not yet settled. */
export function dispatchesFor(state: GridFacts, member: MemberId, at: IntervalIndex): readonly Dispatch[] {
  const plan = gridOf(state).plans.find((one) => one.interval === at);
  return plan?.dispatches.filter((dispatch) => dispatch.member === member) ?? [];
}

/**
 * Moves a household's source restriction and misses to its new key. Its offers are not moved, because it may
 * now have different meters.
 */
export function gridRekeyed(grid: GridState | null, former: MemberId, next: MemberId): GridState | null {
  const moved = <Entry extends { readonly member: MemberId }>(entries: readonly Entry[]) =>
    entries.map((entry) => (entry.member === former ? { ...entry, member: next } : entry)).sort(byMemberId);
  return grid && { ...grid, conditions: moved(grid.conditions), misses: moved(grid.misses) };
}

/** Converts the grid state to its CBOR value. */
export function cborGridState(grid: GridState): Cbor {
  return [
    grid.supplierKey,
    [grid.words.regulator, grid.words.supplier],
    grid.supply.map(cborSupplyPeriod),
    grid.calls.map(cborFeedInPeriod),
    grid.offers.map((offer) => [memberIdBytes(offer.member), cborOffer(offer)]),
    grid.conditions.map((restriction) => [memberIdBytes(restriction.member), cborRestriction(restriction)]),
    grid.plans.map((plan) => [plan.interval, plan.givenAt, plan.promised, plan.dispatches.map(cborDispatch)]),
    grid.misses.map((misses) => [memberIdBytes(misses.member), misses.count, misses.last]),
    grid.mix && withOptionalFields([grid.mix.policyVersion, grid.mix.fuels], grid.mix.later ?? null),
  ];
}

/** Decoder of {@link cborGridState}. */
export function gridStateDecoder(value: unknown): GridState {
  const [supplierKey, [regulator, supplier], supply, calls, offers, conditions, plans, misses, mix] = tuple(
    nullable(bytes(PUBLIC_KEY_BYTES)),
    tuple(count(), count()),
    list(supplyPeriodDecoder, MAX_ACTIVE_PERIODS),
    list(feedInPeriodDecoder, MAX_ACTIVE_PERIODS),
    list(tuple(memberDecoder, offerDecoder), MAX_GRID_ENTRIES),
    list(tuple(memberDecoder, restrictionDecoder), MAX_GRID_ENTRIES),
    list(planDecoder, MAX_PLANS),
    list(tuple(memberDecoder, count(), interval), MAX_GRID_ENTRIES),
    nullable(tallyDecoder),
  )(value);
  return {
    supplierKey,
    words: { regulator, supplier },
    supply,
    calls,
    offers: offers.map(([member, offer]) => ({ member, ...offer })),
    conditions: conditions.map(([member, restriction]) => ({ member, ...restriction })),
    plans,
    misses: misses.map(([member, times, last]) => ({ member, count: times, last })),
    mix,
  };
}

function tallyDecoder(value: unknown): MixTally {
  const amounts = list(tuple(oneOf(PROVENANCES), energy), PROVENANCES.length);
  const [policyVersion, fuels, later] = extensibleTuple(
    2,
    count(),
    amounts,
    nullable(list(amounts, MAX_DAILY_MIXES - 1)),
  )(value);
  return { policyVersion, fuels, ...(later && { later }) };
}

function planDecoder(value: unknown): StandingPlan {
  const [at, givenAt, promised, dispatches] = tuple(
    interval,
    count(),
    nullable(gridEnergy),
    list(dispatchDecoder, MAX_GRID_ENTRIES),
  )(value);
  return { interval: at, givenAt: height(givenAt), promised, dispatches };
}
