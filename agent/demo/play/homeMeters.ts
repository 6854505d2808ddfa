/** The meters of one home. They supply the readings of the history, and then continue on a simulated bus. */

import { createEnergyCounter } from "../../../drivers/simulator/energyCounter.ts";
import { plannedMeter } from "../../../drivers/simulator/plannedLine.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import type { ConfigInput } from "../../config/settings/schema.ts";
import { boundaryToleranceMs, intervalStartMs } from "../../core/metering/interval.ts";
import type { Reading } from "../../core/metering/reading.ts";
import { type IntervalIndex, type UnixMs, unixMs, wh } from "../../core/units.ts";
import { measuredContent } from "../site/historyMeter.ts";
import { type GatewayPlace, gatewayConfig, LINE_BAUD } from "../street/setup.ts";
import type { HouseholdPlan, MeterPlan } from "../street/street.ts";
import { type Calendar, INTERVAL_MS } from "./calendar.ts";

/** The meters send 32-bit floats, which are exact to the Wh only for small counters. */
const INITIAL = { importWh: 10_000n, exportWh: 10_000n } as const;
/**
 * A bus waits in real time, and on a busy computer a simulated meter responds late. Only the meter that the visitor
 * can unplug ever has to time out.
 */
const TIMEOUT_MS = { unplugged: 2_000, others: 30_000 } as const;

/** Returns a function that measures an interval of the history. It is fastest for intervals in order. */
export function pastReadings(
  home: HouseholdPlan,
  calendar: Calendar,
): (interval: IntervalIndex) => Reading["content"] {
  const meters = home.meters.map((meter) => meterOf(meter, calendar));
  return (interval) =>
    measuredContent(
      meters.map(({ role, shownAt }) => {
        const registers = (at: number) => [wh(shownAt(at)[role === "generation" ? "exportWh" : "importWh"])];
        return { role, start: registers(interval), end: registers(interval + 1) };
      }),
    );
}

export function startHomeLine(
  home: HouseholdPlan,
  calendar: Calendar,
  nowMs: () => UnixMs,
): Promise<SimulatedLine> {
  const { billed, live } = calendar;
  const passedMinutes = ((live - billed.from) * INTERVAL_MS) / 60_000;
  return startSimulatedLine({
    settings: { baudRate: LINE_BAUD, parity: "none", dataBits: 8, stopBits: 1 },
    meters: home.meters.map((meter) => {
      const { options, shownAt } = meterOf(meter, calendar);
      const wattsInMinute = (minute: number) => options.curve.wattsInMinute(passedMinutes + minute);
      return { ...options, initial: shownAt(live), curve: { wattsInMinute } };
    }),
    nowMs,
    // The counters wait for the first sample, so that it equals the end of the history.
    startedAtMs: unixMs(live * INTERVAL_MS + boundaryToleranceMs(INTERVAL_MS)),
    startMinute: 0,
    timeLapse: 1,
    thinkTimeMs: 0,
    hasWireTime: false,
  });
}

/** Returns the unit id of the meter that the visitor can unplug. */
export function unpluggedMeter({ meters }: HouseholdPlan): number {
  return meters.find(({ role }) => role === "consumption")?.unitId ?? 0;
}

/** Returns the configuration of a home's gateway. The default load profile keeps the dashboard's power current. */
export function homeConfig(place: GatewayPlace, linePath: string, isVisitors: boolean): ConfigInput {
  const { profile: _, lines = [], ...config } = gatewayConfig(place, linePath);
  const timeoutOf = (unitId: unknown) =>
    isVisitors && unitId === unpluggedMeter(place.household) ? TIMEOUT_MS.unplugged : TIMEOUT_MS.others;
  return {
    ...config,
    lines: lines.map((line) => ({
      ...line,
      meters: line.meters?.map((meter) => ({ ...meter, timeoutMs: timeoutOf(meter.unitId) })),
    })),
  };
}

function meterOf(meter: MeterPlan, { billed }: Calendar) {
  const time = { startedAtMs: intervalStartMs(billed.from, INTERVAL_MS), startMinute: 0, timeLapse: 1 };
  const options = plannedMeter(meter, time);
  const counter = createEnergyCounter({ ...time, curve: options.curve, initial: INITIAL });
  const shownAt = (interval: number) => {
    const { importMilliWh, exportMilliWh } = counter(unixMs(interval * INTERVAL_MS));
    return { importWh: importMilliWh / 1_000n, exportWh: exportMilliWh / 1_000n };
  };
  return { role: meter.role, options, shownAt };
}
