/** A household's bus with a solar meter and a consumption meter, on which a test can turn on a kettle. */

import type { MeterDefinitionInfo } from "../../../agent/ports/commissioning.ts";
import type { MeterReadOut } from "../../../agent/ports/meter.ts";
import type { ScannedMeter } from "../../../agent/web/pollMeters.ts";
import { kindInfo } from "../../../drivers/commissioning/definitionSummary.ts";
import { eastronSdm120 } from "../../../drivers/definitions/eastronSdm120.ts";
import { eastronSdm630 } from "../../../drivers/definitions/eastronSdm630.ts";
import { openLine } from "../../../drivers/line.ts";
import { KNOWN_METERS, knownMeter } from "../../../drivers/registry.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { SETTINGS, systemNowMs } from "./simulatedLine.ts";

const USUAL_POWER: HouseholdPower = { solarW: 1_300, homeW: 430 };
const KETTLE_W = 2_000;
/** A curve may change every virtual minute, which is every second at this speed. */
const TIME_LAPSE = 60;

/** What a home generates and uses. A home whose `solarW` is null has no solar meter. */
export type HouseholdPower = { readonly solarW: number | null; readonly homeW: number };

export type HouseholdLine = {
  readonly path: string;
  readonly definitions: readonly MeterDefinitionInfo[];
  turnKettle(to: "on" | "off"): void;
  stop(): Promise<void>;
};

let lastSerial = 20_239_780;

/** Starts a separate bus whose meters have their own serial numbers. */
export async function startHouseholdLine(
  { solarW, homeW } = USUAL_POWER,
  timeLapse = TIME_LAPSE,
): Promise<HouseholdLine> {
  let kettleW = 0;
  const common = { startedAtMs: systemNowMs(), startMinute: 0, timeLapse };
  const line = await startSimulatedLine({
    ...common,
    settings: SETTINGS,
    nowMs: systemNowMs,
    thinkTimeMs: 0,
    hasWireTime: false,
    meters: [
      ...(solarW === null ? [] : [solarMeter(solarW)]),
      {
        definition: eastronSdm630,
        unitId: 2,
        serial: ++lastSerial,
        curve: { wattsInMinute: () => homeW + kettleW },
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

function solarMeter(watts: number) {
  const initial = { importWh: 0n, exportWh: 5_000_000n };
  return {
    definition: eastronSdm120,
    unitId: 1,
    serial: ++lastSerial,
    curve: constantCurve(-watts),
    initial,
  };
}
