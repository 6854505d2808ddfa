/**
 * What a battery can spare, and at which power. These are no facts: only its meter is settled.
 *
 * @source docs/batteries.md, "The reserve"
 */

import type { BatteryCommand, BatteryState, OwnBattery } from "../../ports/dispatchable.ts";

/** Kept above the reserve: many batteries tell their charge in whole percent. */
const MARGIN_PERCENT = 1;
/** Of what leaves the cells, so much is counted on behind the inverter. */
const EFFICIENCY = 0.9;

type Action = BatteryCommand["action"];

/** @returns whole Wh that it can give above both the owner's reserve and its own, or take until it is full */
export function spareWh(
  { capacityWh, reservePercent }: OwnBattery,
  shown: BatteryState,
  action: Action,
): number {
  const above = shown.chargePercent - Math.max(reservePercent, shown.reservePercent) - MARGIN_PERCENT;
  const percent = action === "charge" ? 100 - MARGIN_PERCENT - shown.chargePercent : above * EFFICIENCY;
  return Math.max(0, Math.floor((capacityWh * percent) / 100));
}

/**
 * @param wantedW that would keep the dispatch
 * @param holdHours metered, for which the command goes on if this gateway dies
 * @returns whole W, so few that even then the reserve is left
 */
export function safePowerW(
  battery: OwnBattery,
  shown: BatteryState,
  action: Action,
  wantedW: number,
  holdHours: number,
): number {
  const lastingW = spareWh(battery, shown, action) / holdHours;
  return Math.max(0, Math.floor(Math.min(wantedW, battery.ratedW, shown.mostW[action], lastingW)));
}
