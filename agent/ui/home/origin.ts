/**
 * Decides what the Now screen may say about the origin of the home's import, or the destination of its export.
 * A meter shows only the power, so this comes from the last settled interval or from the surplus signal.
 *
 * @source docs/reference/dashboard.md, "The power flow"
 */
import type { PeriodSums } from "../../api/household/accounts.ts";
import type { PowerView } from "../../api/household/now.ts";
import { ENOUGH_W, isRecent } from "../bestTime/outlook.ts";
import type { Live } from "./live.ts";
import { creditLeft, dueOrder, isPowerCurrent } from "./situation.ts";
import { sharesOf, total } from "./sums.ts";

/** The home's own totals in one settled interval. */
export type SettledInterval = { readonly interval: number; readonly sums: PeriodSums };

/** `percent` is the neighbours' share. It is 0 or 100 only if that is exact. */
export type Origin =
  | { readonly kind: "settled"; readonly percent: number; readonly interval: number }
  | { readonly kind: "estimate"; readonly percent: 100 }
  /** `idle` means that no power crosses the meter, and `old` that the power is out of date. */
  | { readonly kind: "unknown" | "idle" | "old" };

/** Rounds to 10 W before computing the surplus, so that the three displayed figures add up. */
export function roundedPower(power: PowerView): PowerView {
  const tens = (watts: number) => Math.round(watts / 10) * 10;
  if (power.generatedW === null || power.consumedW === null)
    return { ...power, spareW: power.spareW && tens(power.spareW) };
  const generatedW = tens(power.generatedW);
  const consumedW = tens(power.consumedW);
  return { ...power, generatedW, consumedW, spareW: generatedW - consumedW };
}

/** Returns the neighbours' share of the present power. `isLost` is true while the gateway cannot be reached. */
export function originOf(live: Live, last: SettledInterval | null, isLost: boolean): Origin {
  const spareW = live.power && roundedPower(live.power).spareW;
  if (isLost || !isPowerCurrent(live) || spareW === null) return { kind: "old" };
  if (spareW === 0) return { kind: "idle" };
  const mayTrade = spareW > 0 || creditLeft(live) !== 0;
  // The signal is not shown during a fault or under an order, so no figure may depend on it then.
  const isUsable = dueOrder(live) === undefined && live.health[0]?.state !== "bad";
  const signalW = isUsable ? (live.home.surplus?.unclaimedW ?? null) : null;
  // This is positive if the street has more than the home imports, or needs more than the home exports.
  const marginW = signalW === null ? 0 : -Math.sign(spareW) * signalW;
  const isCovered = mayTrade && marginW >= ENOUGH_W;
  const isCurrent = last !== null && isRecent(live.street, last.interval, live.todayMs);
  const percent = isCurrent ? neighboursPercent(last.sums, spareW) : null;
  if (last === null || percent === null)
    return isCovered ? { kind: "estimate", percent: 100 } : { kind: "unknown" };
  const hasChanged = percent === 100 ? marginW < 0 : isCovered;
  if (hasChanged || (!mayTrade && percent > 0)) return { kind: "unknown" };
  return { kind: "settled", percent, interval: last.interval };
}

/** Returns null if no energy crossed the meter in the present direction. Late energy has no recorded origin. */
function neighboursPercent(sums: PeriodSums, spareW: number): number | null {
  const shares = sharesOf(sums, spareW > 0 ? "given" : "used");
  const sumOf = (...sources: readonly string[]) =>
    total(shares.map(([source, wh]) => (sources.includes(source) ? wh : 0)));
  const tradedWh = sumOf("neighbours");
  const otherWh = sumOf("grid", "street");
  if (otherWh === 0) return tradedWh === 0 ? null : 100;
  return tradedWh === 0 ? 0 : Math.min(99, Math.max(1, Math.round((100 * tradedWh) / (tradedWh + otherWh))));
}
