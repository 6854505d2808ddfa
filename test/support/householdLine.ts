/** A household's bus with a solar meter and a consumption meter, on which a test can turn on a kettle. */
import type { ScannedMeter } from "../../agent/page/meterScanner.ts";
import type { MeterDefinitionInfo } from "../../agent/ports/commissioning.ts";
import type { MeterReadOut } from "../../agent/ports/meter.ts";
import { kindInfo } from "../../drivers/commissioning/definitionSummary.ts";
import { eastronSdm120 } from "../../drivers/definitions/eastronSdm120.ts";
import { eastronSdm630 } from "../../drivers/definitions/eastronSdm630.ts";
import { openLine } from "../../drivers/line.ts";
import { KNOWN_METERS, knownMeter } from "../../drivers/registry.ts";
import { constantCurve } from "../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../drivers/simulator/simulatedLine.ts";
import { SETTINGS, systemNowMs } from "./simulatedLine.ts";

const SOLAR_W = -1_300;
const HOME_W = 430;
const KETTLE_W = 2_000;
/** A curve may change every virtual minute, which is every second at this speed. */
const TIME_LAPSE = 60;

export type HouseholdLine = {
  readonly path: string;
  readonly definitions: readonly MeterDefinitionInfo[];
  turnKettle(to: "on" | "off"): void;
  stop(): Promise<void>;
};

let lastSerial = 20_239_780;

/** Starts a separate bus whose meters have their own serial numbers. */
export async function startHouseholdLine(): Promise<HouseholdLine> {
  let kettleW = 0;
  const common = { startedAtMs: systemNowMs(), startMinute: 0, timeLapse: TIME_LAPSE };
  const line = await startSimulatedLine({
    ...common,
    settings: SETTINGS,
    nowMs: systemNowMs,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: [
      {
        definition: eastronSdm120,
        unitId: 1,
        serial: ++lastSerial,
        curve: constantCurve(SOLAR_W),
        initial: { importWh: 0n, exportWh: 5_000_000n },
      },
      {
        definition: eastronSdm630,
        unitId: 2,
        serial: ++lastSerial,
        curve: { wattsInMinute: () => HOME_W + kettleW },
        initial: { importWh: 7_000_000n, exportWh: 0n },
      },
    ],
  });
  return {
    path: line.path,
    definitions: KNOWN_METERS.map(kindInfo),
    turnKettle: (to) => {
      kettleW = to === "on" ? KETTLE_W : 0;
    },
    stop: () => line.stop(),
  };
}

/** Reads each meter of one bus. */
export async function readMeters(meters: readonly ScannedMeter[]): Promise<readonly MeterReadOut[]> {
  const line = await openLine({
    ...SETTINGS,
    path: meters[0]?.port ?? "",
    rs485: "adapter",
    nowMs: systemNowMs,
    onEvent: () => {},
  });
  const readOuts: MeterReadOut[] = [];
  try {
    for (const { definition, unitId } of meters)
      readOuts.push(
        await line.meter({ definition: knownMeter(definition), unitId, invert: false }).readOut(),
      );
  } finally {
    await line.close();
  }
  return readOuts;
}
