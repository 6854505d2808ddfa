/** Warns when the power at a site's main meter differs from the sum of its other meters. */

import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import { isLargeDifference } from "../../core/site/largeDifference.ts";
import { sampleOf } from "../meters/lines.ts";
import type { PolledMeter } from "./meteringPointList.ts";

/** Judges the difference by the energy that it would give in an hour. It needs the power of every meter. */
export function differenceWarnings(polled: readonly PolledMeter[]): readonly string[] {
  // A point's grid meter already shows the effect of its other meters.
  const withGrid = new Set(polled.flatMap(({ meter }) => (meter.role === "grid" ? meter.point : [])));
  const counted = polled.filter(({ meter }) => meter.role === "grid" || !withGrid.has(meter.point));

  let mainW: number | null = null;
  let othersW = 0;
  let consumedW = 0;
  for (const { meter, readOut } of counted) {
    const powerW = readOut && sampleOf(readOut).activePowerW;
    if (powerW === null) return [];
    if (meter.point === MAIN_NAME) mainW = Math.round(powerW);
    else {
      othersW += Math.round(powerW);
      consumedW += Math.max(Math.round(powerW), 0);
    }
  }

  if (mainW === null || !isLargeDifference(BigInt(mainW - othersW), BigInt(consumedW))) return [];
  return [
    `warning: the main meter shows ${mainW} W, but the other meters add up to ${othersW} W; unless another gateway reads the rest, a flat or an appliance has no meter on the list, or a meter is wrong; if this metering difference lasts, the tenants' bills will wait`,
  ];
}
