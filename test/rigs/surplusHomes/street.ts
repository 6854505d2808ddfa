/**
 * The homes of the simulation, in steps of 10 s. Their hourly energies are measured or made up. The clouds, the
 * kettles and the needs of cars and heaters are always invented. Import is positive, and a day begins at 06:00.
 */
import { readFileSync } from "node:fs";
import { between, type Random, seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { UsageError } from "../rig.ts";

export const STEP_MS = 10_000;
/** Durations in steps. */
export const MINUTE = 6;
export const QUARTER = 90;
export const HOUR = 360;
export const DAY = 8_640;
export const FIRST_HOUR = 6;

/** A flexible device. A car changes its power in steps of one ampere. */
export type DeviceKind = {
  readonly isCar: boolean;
  readonly minW: number;
  readonly maxW: number;
  readonly stepW: number;
};

/** The energy that a device needs by the end of a day, and the step of that day from which it is available. */
export type Need = { readonly from: number; readonly wh: number };

export type Street = {
  readonly homes: number;
  readonly days: number;
  readonly seed: number;
  /** Each home's power without its device, at `step * homes + home`. */
  readonly baseW: Float32Array;
  /** The devices of the first homes, each with its need of every day. */
  readonly devices: readonly (DeviceKind & { readonly needs: readonly Need[] })[];
};

/** One row for each hour from midnight, with the used and the generated Wh of each home. */
export type Hours = readonly (readonly number[])[];

const CAR = { isCar: true, minW: 1_380, maxW: 3_680, stepW: 230 };
const FAST_CAR = { isCar: true, minW: 4_140, maxW: 11_040, stepW: 690 };
const HEATER = { isCar: false, minW: 2_000, maxW: 2_000, stepW: 2_000 };
const DEVICES = [CAR, CAR, HEATER, HEATER, CAR, CAR, HEATER, HEATER, FAST_CAR, FAST_CAR, HEATER, HEATER];
/** The last homes have no device, so that one of them can send false notes. */
const HOMES_WITHOUT_DEVICE = 2;
const KETTLE_W = 2_000;

/** Reads a CSV file with the column `start` and, for each home, the columns `NAME_used` and `NAME_made`. */
export function readHours(path: string): Hours {
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${(error as Error).message}`);
  }
  const [[first, ...names] = [], ...rows] = text
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(","));
  const isPaired =
    names.length % 2 === 0 && names.every((name, at) => name.endsWith(at % 2 ? "_made" : "_used"));
  if (first !== "start" || !isPaired || names.length < 8)
    throw new UsageError(
      `${path} needs the column "start", then NAME_used and NAME_made for four or more homes`,
    );
  if (rows.length < 48 || !rows[0]![0]!.includes("T00:00"))
    throw new UsageError(`${path} needs two or more days of hours, beginning at midnight`);
  return rows.map(([, ...cells], hour) => {
    const wh = cells.map((cell) => Number(cell || "-"));
    if (wh.length !== names.length || !wh.every((one) => one >= 0))
      throw new UsageError(`line ${hour + 2} of ${path} lacks a number`);
    return wh;
  });
}

/** Makes up sunny days for homes with roofs of 2 to 6 kW. */
export function madeUpHours(homes: number, days: number, seed: number): Hours {
  const random = seededRandom(seed, 1);
  const roofsW = Array.from({ length: homes }, () => between(random, 2_000, 6_000));
  return Array.from({ length: 24 * (days + 1) }, (_, hour) => {
    const sun = Math.max(0, Math.sin((Math.PI * ((hour % 24) - 5.5)) / 13)) ** 2;
    return roofsW.flatMap((roofW) => [between(random, 200, 1_600), 0.7 * roofW * sun]);
  });
}

/** Builds the street for the first `days` days. */
export function streetOf(hours: Hours, days: number, seed: number): Street {
  const homes = hours[0]!.length / 2;
  const random = seededRandom(seed);
  const sky = skyOf(days, random);
  const baseW = new Float32Array(days * DAY * homes);
  for (let home = 0; home < homes; home += 1) {
    let boilsUntil = 0;
    const madeW = curve(hours, 2 * home + 1, days, (watts, step) => watts * sky[step + (home % MINUTE)]!);
    const usedW = curve(hours, 2 * home, days, (watts, step) => {
      // A busy home boils a kettle about once an hour.
      if (random() < Math.min(1, watts / 1_000) / HOUR) boilsUntil = step + 3 * MINUTE;
      return watts + (step < boilsUntil ? KETTLE_W : 0);
    });
    for (let step = 0; step < days * DAY; step += 1) baseW[step * homes + home] = usedW[step]! - madeW[step]!;
  }
  const devices = DEVICES.slice(0, homes - HOMES_WITHOUT_DEVICE).map((kind) => ({
    ...kind,
    needs: Array.from({ length: days }, () => needOf(kind, random)),
  }));
  return { homes, days, seed, baseW, devices };
}

/** A car is at home by day three times in five. */
function needOf({ isCar }: DeviceKind, random: Random): Need {
  if (!isCar) return { from: MINUTE, wh: between(random, 4_000, 8_000) };
  const hours = random() < 0.6 ? between(random, 0, 7) : between(random, 11, 13);
  return { from: MINUTE + Math.floor(hours * HOUR), wh: between(random, 6_000, 14_000) };
}

/** Returns the light of each step. On two days in five, shade of 2 to 20 minutes alternates with twice as much sun. */
function skyOf(days: number, random: Random): Float32Array {
  const sky = new Float32Array(days * DAY + MINUTE);
  let isBroken = false;
  let isShaded = false;
  let shadeSteps = 0;
  let light = 1;
  for (let step = 0; step < sky.length; step += 1) {
    if (step % DAY === 0) [isBroken, shadeSteps] = [random() < 0.4, 2 * 10 ** random() * MINUTE];
    if (random() < 1 / (isShaded ? shadeSteps : 2 * shadeSteps)) isShaded = !isShaded;
    light += ((isBroken && isShaded ? 0.35 : 1) - light) / 2;
    sky[step] = light;
  }
  return sky;
}

/** Interpolates one column and disturbs it. Each day keeps its energy. */
function curve(
  hours: Hours,
  column: number,
  days: number,
  disturb: (watts: number, step: number) => number,
): Float32Array {
  const powers = new Float32Array(days * DAY);
  for (let day = 0; day < days; day += 1) {
    let smooth = 0;
    let rough = 0;
    for (let step = day * DAY; step < (day + 1) * DAY; step += 1) {
      const at = step / HOUR + FIRST_HOUR - 0.5;
      const before = hours[Math.floor(at)]![column]!;
      const after = hours[Math.floor(at) + 1]![column]!;
      const watts = before + (at % 1) * (after - before);
      powers[step] = disturb(watts, step);
      smooth += watts;
      rough += powers[step]!;
    }
    for (let step = day * DAY; step < (day + 1) * DAY; step += 1) powers[step]! *= smooth / (rough || 1);
  }
  return powers;
}
