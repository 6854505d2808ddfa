/** Parses the metering points, amounts of energy and qualities in operators' files. */

import { msg } from "../../../input/message.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import { normalisedCell } from "../../../input/tableFile.ts";
import { QUALITIES } from "../operatorFile.ts";
import type { Reading } from "./reading.ts";

export const MILLI_WH_PER_KWH = 1_000_000;
export const MEASURED = 0;
export const ESTIMATED = 1;
export const PROVISIONAL = 2;

/** One GWh. The bound keeps sums exact, and refuses a metering point's number in a column of energy. */
const MAX_MILLI_WH = 1e12;
/** The quality that stands beside a zero where the operator has no value. `NO_VALUE` is the EDA portal's word. */
const MISSING_QUALITY = /^(no[_ ]value|missing)$/i;
const QUALITY_NAMES = new Map<string, number>([
  ["", MEASURED],
  ...QUALITIES.flatMap((name, at) => [[name, at] as const, [`L${at + 1}`, at] as const]),
]);

/** Returns a metering point's number in capitals and without spaces. */
export function pointOf(text: string, line: number, reading: Reading): string {
  const point = normalisedCell(text).replace(/\s|^'/g, "").toUpperCase();
  if (/^\d[.,]\d+E\+?\d+$/.test(point))
    throw reading.invalid(
      line,
      msg`a spreadsheet has rounded the metering point's number to ${quoted(text)}`,
    );
  if (/^[\p{L}\d][\p{L}\d._/-]{0,63}$/u.test(point)) return point;
  throw reading.invalid(line, msg`${quoted(text)} is not the number of a metering point`);
}

/** Converts kWh with a decimal point or comma to mWh. A cell without a value gives NaN. */
export function signedEnergyOf(text: string | undefined = "", line: number, reading: Reading): number {
  const kWh = reading.numbers.read(text, "kWh", line, true);
  // Adding zero turns -0 into 0.
  const milliWh = Math.round(kWh * MILLI_WH_PER_KWH) + 0;
  if (Math.abs(milliWh) > MAX_MILLI_WH) throw reading.invalid(line, msg`${quoted(text)} kWh is too much`);
  return milliWh;
}

/** Like {@link signedEnergyOf}, but refuses a negative value. */
export function energyOf(text: string | undefined, line: number, reading: Reading): number {
  const milliWh = signedEnergyOf(text, line, reading);
  if (milliWh < 0) throw reading.invalid(line, msg`${quoted(text ?? "")} kWh is negative`);
  return milliWh;
}

/** Returns true for a quality which says that the number beside it is not a value. */
export function marksMissing(quality = ""): boolean {
  return quality.length > 2 && MISSING_QUALITY.test(quality);
}

/** Reads a quality by its name or its Austrian code. An unknown one is provisional, so it is not billed unseen. */
export function qualityOf(text: string | undefined = "", line: number, reading: Reading): number {
  const quality =
    QUALITY_NAMES.get(text) ?? QUALITY_NAMES.get(text.toLowerCase()) ?? QUALITY_NAMES.get(text.toUpperCase());
  if (quality === undefined)
    reading.warn(msg`The unknown quality ${quoted(text)} counts as provisional`, line);
  return quality ?? PROVISIONAL;
}
