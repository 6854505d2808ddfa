/**
 * Simulates a building's meters on terminal devices: flats, a solar roof, and a main meter that counts them all plus 40
 * W.
 */

import { stringify } from "yaml";
import type { UnixMs } from "../../../agent/core/units.ts";
import { eastronSdm120 } from "../../../drivers/definitions/eastronSdm120.ts";
import { householdLoad, solarGeneration } from "../../../drivers/simulator/curve.ts";
import { initialEnergies } from "../../../drivers/simulator/energyCounter.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";

const UNMETERED_W = 40;
const FIRST_SERIAL = 21_040_000;

/** Meters are assigned to the buses in turn: the main meter, the roof, and then the flats. */
export type HousePlan = {
  readonly flats: number;
  readonly lines: number;
  readonly timeLapse?: number;
  readonly isInstant?: boolean;
  readonly nowMs?: () => UnixMs;
};

export type House = Awaited<ReturnType<typeof startHouse>>;

export async function startHouse({
  flats,
  lines: count,
  timeLapse = 1,
  isInstant = false,
  nowMs = systemNowMs,
}: HousePlan) {
  const behind = [
    { name: "Solar", curve: solarGeneration({ seed: 1, peakW: 400 * flats }) },
    ...Array.from({ length: flats }, (_, at) => ({
      name: `Flat ${at + 1}`,
      curve: householdLoad({ seed: at }),
    })),
  ];
  const wattsInMinute = (minute: number) =>
    behind.reduce((sum, { curve }) => sum + curve.wattsInMinute(minute), UNMETERED_W);
  const meters = [{ name: "Main", curve: { wattsInMinute } }, ...behind].map((one, at) => ({
    ...one,
    line: at % count,
    unitId: 1 + Math.floor(at / count),
    serial: FIRST_SERIAL + 37 * at,
    definition: eastronSdm120,
    initial: initialEnergies(at, at === 1 ? "generation" : "consumption"),
  }));
  const time = { nowMs, startedAtMs: nowMs(), startMinute: 600, timeLapse };
  const wire = {
    settings: SETTINGS,
    thinkTimeMs: isInstant ? 0 : eastronSdm120.timing.thinkTimeMs,
    hasWireTime: !isInstant,
  };
  const lines = await Promise.all(
    Array.from({ length: count }, (_, at) =>
      startSimulatedLine({ ...time, ...wire, meters: meters.filter(({ line }) => line === at) }),
    ),
  );
  const rows = meters.map(
    ({ name, line, unitId, serial }) => `${name};SDM120;${"ABCDEFGH"[line]};${unitId};${serial}\r\n`,
  );
  return {
    meters,
    lines,
    /** The list has the format in which a spreadsheet saves it. */
    list: `\ufeffName;Meter;Line;Unit;Serial number\r\n${rows.join("")}`,
    stop: () => Promise.all(lines.map((line) => line.stop())),
  };
}

/** Returns a site's policy file in ledger units. It covers one day, and its prices continue after that. */
export function sitePolicyText(intervalSeconds: number): string {
  return stringify({
    microgrid: "elm-house",
    version: 1,
    timeZone: "Europe/Vienna",
    from: "2026-01-01",
    to: "2026-01-02",
    intervalSeconds,
    tariff: [{ from: "00:00", trade: 0.22, supplierSells: 0.32, supplierBuys: 0.08 }],
    floor: 0,
    cap: 1,
    creditLimit: 0,
    fee: 0,
    carbonRate: 0,
    keepDays: 800,
  });
}
