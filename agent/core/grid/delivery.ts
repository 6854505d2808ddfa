/**
 * Checks dispatches against the meter readings once their interval is settled, and bars members that
 * repeatedly fail to deliver.
 *
 * @source docs/reference/protocol/dispatch.md, "Delivery"
 */
import { least } from "../integers.ts";
import { toleratedWh } from "../market/compliance.ts";
import type { MemberPosition } from "../market/position.ts";
import { amountOf, type FuelAmounts } from "../market/provenance.ts";
import { byMemberId } from "../market/tieOrder.ts";
import type { MemberId } from "../membership/address.ts";
import { type IntervalIndex, type Wh, wh } from "../units.ts";
import { type Dispatch, suppliesEnergy } from "./deviceOffer.ts";
import type { Misses } from "./gridState.ts";

/**
 * The possible results of a dispatch. A meter cannot distinguish charging from other consumption, so a charge
 * is never `kept`.
 */
export const DELIVERY_RESULTS = ["kept", "short", "unknown"] as const;

/**
 * The number of consecutive misses that bars a member. Two dispatches are already planned when a device
 * fails, so only the third shows that its offer was not withdrawn.
 */
export const MAX_MISSES = 3;
/** How long a miss is remembered: one day of 15-minute intervals. */
export const MISS_INTERVALS = 96;
/** A delivery may fall short by a tenth of the dispatch, because an engine needs time to start. */
const SHORTFALL_DIVISOR = 10n;

/** A dispatch and its result. `delivered` is at most the dispatched energy. */
export type Delivery = Dispatch & {
  readonly delivered: Wh;
  readonly result: (typeof DELIVERY_RESULTS)[number];
};

/** The figures from a measured member's reading. */
export type Metered = MemberPosition & { readonly fuels: FuelAmounts; readonly resolutionMilliWh: number };

/**
 * Checks a dispatch against its member's meter readings.
 *
 * @param metered undefined if the member is missing
 * @param physicalFlows true from protocol version 5 on, where a charge above the member's whole consumption
 *   is `short`
 */
export function deliveryOf(
  dispatch: Dispatch,
  metered: Metered | undefined,
  physicalFlows = false,
): Delivery {
  if (metered === undefined) return { ...dispatch, delivered: wh(0n), result: "unknown" };
  const measured = suppliesEnergy(dispatch) ? amountOf(metered.fuels, dispatch.fuel) : metered.consumed;
  const delivered = wh(least(dispatch.wh, measured));
  const mayLack = dispatch.wh / SHORTFALL_DIVISOR + toleratedWh(wh(0n), metered.resolutionMilliWh);
  const isShort = dispatch.wh - delivered > mayLack;
  if (suppliesEnergy(dispatch)) return { ...dispatch, delivered, result: isShort ? "short" : "kept" };
  return { ...dispatch, delivered, result: isShort && physicalFlows ? "short" : "unknown" };
}

/**
 * Updates the misses with the deliveries of interval `at`. A shortfall adds a miss. Otherwise a kept dispatch
 * clears the member's misses, and so does the passing of {@link MISS_INTERVALS}.
 */
export function missesAfter(
  before: readonly Misses[],
  deliveries: readonly Delivery[],
  at: IntervalIndex,
): readonly Misses[] {
  const who = (wanted: Delivery["result"]) =>
    new Set(deliveries.filter(({ result }) => result === wanted).map(({ member }) => member));
  const short = who("short");
  const kept = who("kept");
  const countOf = (member: MemberId) => before.find((misses) => misses.member === member)?.count ?? 0;
  return [
    ...before.filter(
      ({ member, last }) => !short.has(member) && !kept.has(member) && at < last + MISS_INTERVALS,
    ),
    ...[...short].map((member) => ({ member, count: countOf(member) + 1, last: at })),
  ].sort(byMemberId);
}

/** Returns true while a member is barred: its new offers are refused, and its devices are not dispatched. */
export function isBarred(misses: readonly Misses[], member: MemberId): boolean {
  return misses.some((one) => one.member === member && one.count >= MAX_MISSES);
}
