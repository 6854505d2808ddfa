/**
 * What a ledger's state keeps of supplier, calls, offers, conditions and mix.
 *
 * @source docs/dispatch.md, "Layout"
 */
import { bytes, type Cbor, count, energy, interval, list, nullable, oneOf, tuple } from "../../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { PUBLIC_KEY_BYTES } from "../../signature.ts";
import { type Height, height, type IntervalIndex, type Wh } from "../../units.ts";
import { PROVENANCES } from "../provenance.ts";
import { byMemberId } from "../tieOrder.ts";
import { cborCondition, conditionDecoder, type StandingCondition } from "./condition.ts";
import {
  cborDispatch,
  cborOffer,
  type Dispatch,
  dispatchDecoder,
  offerDecoder,
  type StandingOffer,
} from "./deviceOffer.ts";
import type { MixTally } from "./mix.ts";
import {
  type CallSpan,
  callSpanDecoder,
  cborCallSpan,
  cborSupplySpan,
  gridEnergy,
  type SupplySpan,
  supplySpanDecoder,
} from "./spans.ts";
import type { Party } from "./word.ts";

/** Spans of calls that stand, and of the supplier: a week of quarters of an hour. */
export const MAX_STANDING_SPANS = 672;
/** Of any list by member or device: 200 members have four meters each, and a battery two offers. */
export const MAX_GRID_ENTRIES = 1_000;
/** One for the interval that runs, one for the next. */
const MAX_PLANS = 2;

/** What the street means to do in an interval. */
export type Plan = {
  /** What it says it can feed in; null without a call. */
  readonly promised: Wh | null;
  /** By device. */
  readonly dispatches: readonly Dispatch[];
};

/** A plan until its interval is settled, with the block that made it. */
export type StandingPlan = Plan & { readonly interval: IntervalIndex; readonly givenAt: Height };

/** How often in a row a member fell short of a dispatch, and when last. */
export type Misses = { readonly member: MemberId; readonly count: number; readonly last: IntervalIndex };

/** Spans and plans ascend by time, the other lists by member or device. */
export type GridState = {
  /** Null until the Regulator names one. */
  readonly supplierKey: Uint8Array | null;
  /** Number of each party's last word. */
  readonly words: Readonly<Record<Party, number>>;
  readonly supply: readonly SupplySpan[];
  readonly calls: readonly CallSpan[];
  readonly offers: readonly StandingOffer[];
  readonly conditions: readonly StandingCondition[];
  readonly plans: readonly StandingPlan[];
  readonly misses: readonly Misses[];
  /** Null unless the policy has its mix reached. */
  readonly mix: MixTally | null;
};

/** A state, as far as the grid is concerned. */
export type GridFacts = {
  /** Null until the street uses any of it. */
  readonly grid: GridState | null;
};

/** Of a street that has used none of it. */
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

/** @param state any @returns its grid, also before the first use */
export function gridOf({ grid }: GridFacts): GridState {
  return grid ?? NO_GRID;
}

/** @param state after a block @param member any @param at an interval that is not settled @returns what its devices are to do then */
export function dispatchesFor(state: GridFacts, member: MemberId, at: IntervalIndex): readonly Dispatch[] {
  const plan = gridOf(state).plans.find((one) => one.interval === at);
  return plan?.dispatches.filter((dispatch) => dispatch.member === member) ?? [];
}

/** @param grid before @param former key of a household @param next its new one @returns the grid with its condition and misses under that; offers end, as its meters may be others */
export function gridRekeyed(grid: GridState | null, former: MemberId, next: MemberId): GridState | null {
  const moved = <Entry extends { readonly member: MemberId }>(entries: readonly Entry[]) =>
    entries.map((entry) => (entry.member === former ? { ...entry, member: next } : entry)).sort(byMemberId);
  return grid && { ...grid, conditions: moved(grid.conditions), misses: moved(grid.misses) };
}

/** @param grid any @returns its place in a state */
export function cborGridState(grid: GridState): Cbor {
  return [
    grid.supplierKey,
    [grid.words.regulator, grid.words.supplier],
    grid.supply.map(cborSupplySpan),
    grid.calls.map(cborCallSpan),
    grid.offers.map((offer) => [memberIdBytes(offer.member), cborOffer(offer)]),
    grid.conditions.map((condition) => [memberIdBytes(condition.member), cborCondition(condition)]),
    grid.plans.map((plan) => [plan.interval, plan.givenAt, plan.promised, plan.dispatches.map(cborDispatch)]),
    grid.misses.map((misses) => [memberIdBytes(misses.member), misses.count, misses.last]),
    grid.mix && [grid.mix.policyVersion, grid.mix.fuels],
  ];
}

/** Decoder of {@link cborGridState}. */
export function gridStateDecoder(value: unknown): GridState {
  const [supplierKey, [regulator, supplier], supply, calls, offers, conditions, plans, misses, mix] = tuple(
    nullable(bytes(PUBLIC_KEY_BYTES)),
    tuple(count(), count()),
    list(supplySpanDecoder, MAX_STANDING_SPANS),
    list(callSpanDecoder, MAX_STANDING_SPANS),
    list(tuple(memberDecoder, offerDecoder), MAX_GRID_ENTRIES),
    list(tuple(memberDecoder, conditionDecoder), MAX_GRID_ENTRIES),
    list(planDecoder, MAX_PLANS),
    list(tuple(memberDecoder, count(), interval), MAX_GRID_ENTRIES),
    nullable(tuple(count(), list(tuple(oneOf(PROVENANCES), energy), PROVENANCES.length))),
  )(value);
  return {
    supplierKey,
    words: { regulator, supplier },
    supply,
    calls,
    offers: offers.map(([member, offer]) => ({ member, ...offer })),
    conditions: conditions.map(([member, condition]) => ({ member, ...condition })),
    plans,
    misses: misses.map(([member, times, last]) => ({ member, count: times, last })),
    mix: mix && { policyVersion: mix[0], fuels: mix[1] },
  };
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
