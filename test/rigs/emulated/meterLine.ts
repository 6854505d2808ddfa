/** Connects the project's simulated bus to a guest's USB adapter. */
import { unixMs } from "../../../agent/core/units.ts";
import type { PlannedLine, PlannedMeter } from "../../../agent/ports/simulatedLine.ts";
import { plannedMeter, startPlannedLine } from "../../../drivers/simulator/plannedLine.ts";
import { type SimulatedLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { startLineOverTcp } from "../../support/devices/lineOverTcp.ts";

const NOON_MINUTE = 720;
const BAUD = 9_600;

/**
 * Meters that answer on a terminal device. Meters that check the baud rate need the device itself, because TCP has no
 * baud rate.
 */
export type Meters = { readonly path: string; readonly heedsSpeed?: boolean; stop(): Promise<void> };
/** A bus that answers on a loopback port or on a device. */
export type MeterLine = { readonly port: number | string; stop(): Promise<void> };

/** Returns a consumption meter at unit 1. The seed determines its load and serial number. */
export function householdMeter(seed: number): PlannedMeter {
  return {
    role: "consumption",
    definition: "eastron-sdm630",
    unitId: 1,
    serial: String(20_239_800 + seed),
    curve: { kind: "household", seed },
    registerSeed: seed,
    limiter: null,
  };
}

/** Starts a bus with these meters, in real time. */
export function startMeters(meters: readonly PlannedMeter[]): Promise<Meters> {
  const startedAtMs = unixMs(Date.now());
  const plan: PlannedLine = { baudRate: BAUD, meters, timeLapse: 1, startedAtMs, startMinute: NOON_MINUTE };
  return startPlannedLine(plan, () => unixMs(Date.now()));
}

/** Starts a bus with one meter that answers only at 9600 baud. */
export function startMeterOfOneSpeed(
  meter: PlannedMeter,
  nowMs = () => unixMs(Date.now()),
): Promise<SimulatedLine> {
  const time = { timeLapse: 1, startedAtMs: nowMs(), startMinute: NOON_MINUTE };
  const settings = { baudRate: BAUD, parity: "none", dataBits: 8, stopBits: 1 } as const;
  const meters = [{ ...plannedMeter(meter, time), requiredBaudRate: BAUD }];
  return startSimulatedLine({ ...time, settings, meters, nowMs, thinkTimeMs: 0, hasWireTime: false });
}

/** Makes a bus available to a guest's adapter. */
export async function leadToGuest(line: Meters): Promise<MeterLine> {
  if (line.heedsSpeed) return { port: line.path, stop: line.stop };
  const server = await startLineOverTcp(line.path);
  return {
    port: Number(server.path.split(":").at(-1)),
    stop: async () => {
      await server.stop();
      await line.stop();
    },
  };
}
