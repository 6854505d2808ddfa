/** Parses the metering points, amounts of energy, qualities and times in operators' files. */

import { DAY_MS, MINUTE_MS } from "../../../core/units.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { normalisedCell } from "../../../input/tableFile.ts";
import { readTime, type TypedTime } from "../../../input/typedTime.ts";
import { amountReader, dateReader } from "../../../input/valueParsers.ts";
import { QUALITIES } from "../operatorFile.ts";
import { quoted, type Reading } from "./reading.ts";

export const QUARTER_HOUR_MS = 15 * MINUTE_MS;
export const MILLI_WH_PER_KWH = 1_000_000;
export const MEASURED = 0;
export const ESTIMATED = 1;
export const PROVISIONAL = 2;

/** One GWh. The bound keeps sums exact, and refuses a metering point's number in a column of energy. */
const MAX_MILLI_WH = 1e12;
/** Communities did not exist before, and a time outside these years is a misread cell. */
const YEARS = { from: Date.UTC(2000, 0), to: Date.UTC(2100, 0) } as const;
/** The number of parsed times that are remembered, which covers a year of quarter hours. */
const MAX_CACHED_TIMES = 40_000;
const MAX_CELL_CHARACTERS = 60;

const DECIMAL = /^[-+]?(\d+([.,]\d*)?|[.,]\d+)(e[-+]?\d+)?$/i;
const NO_VALUE = /^(\p{Pd}*|#?n[/.]?[av]\.?|nan|null|none|no_value)$/iu;
/** The quality that stands beside a zero where the operator has no value. `NO_VALUE` is the EDA portal's word. */
const MISSING_QUALITY = /^(no[_ ]value|missing)$/i;
const QUALITY_NAMES = new Map<string, number>([
  ["", MEASURED],
  ...QUALITIES.flatMap((name, at) => [[name, at] as const, [`L${at + 1}`, at] as const]),
]);
const readGrouped = amountReader([], null);

/** A time in a file. `atMs` counts a local time as if it were UTC. */
export type FileTime = TypedTime & {
  /** The instants that it can mean: none if the clocks skip it, and two if they repeat it. */
  readonly instantsMs: readonly number[];
};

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
export function signedEnergyOf(text: string | undefined, line: number, reading: Reading): number {
  if (text === undefined || text === "") return Number.NaN;
  const kWh = text.length > MAX_CELL_CHARACTERS ? null : numberOf(text);
  if (kWh === null) throw reading.invalid(line, msg`${quoted(text)} is not an amount of kWh`);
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

/** Returns a parser for months, days and times. A time without an offset is local to `timeZone`. */
export function timeReader(timeZone: string, reading: Reading): (text: string, line: number) => FileTime {
  const local = new LocalTime(timeZone);
  const known = new Map<string, FileTime>();
  const readDayFirst = dateReader([], "dmy");
  const readInFileOrder = dateReader(reading.dateExamples);
  const offsetMs = (atMs: number) => local.offsetMinutesAt(atMs) * MINUTE_MS;
  const parse = (text: string, line: number): FileTime => {
    const plain = normalisedCell(text)
      .replace(/\s+/g, " ")
      .replace(
        /(:\d\d) ?([+-]\d\d):?(\d\d)?$/,
        (_, end, hours, minutes = "00") => `${end}${hours}:${minutes}`,
      );
    const usual = plain.replace(/([T ])24:00(:00)?/, "$123:00");
    // A date with dots always begins with its day, so its year may have two digits.
    const readDate = /^\d\d?\./.test(usual) ? readDayFirst : /\d{4}/.test(usual) && readInFileOrder;
    const read = readTime(usual, readDate ? { readDate } : {});
    if (!("value" in read) || read.value.atMs < YEARS.from || read.value.atMs >= YEARS.to) {
      const isAmbiguous = !("value" in read) && "value" in readTime(usual, { readDate: readDayFirst });
      reading.needsDateOrder = isAmbiguous;
      throw reading.invalid(
        line,
        isAmbiguous ? msg`${quoted(text)} is an ambiguous time` : msg`${quoted(text)} is not a valid time`,
        msg`use a form such as 2027-01-31 14:15`,
      );
    }
    const atMs = read.value.atMs + (usual === plain ? 0 : 60 * MINUTE_MS);
    if (read.value.form === "offset") return { ...read.value, atMs, instantsMs: [atMs] };
    const near = new Set([atMs - offsetMs(atMs - DAY_MS), atMs - offsetMs(atMs + DAY_MS)]);
    const instantsMs = [...near].filter((instantMs) => instantMs + offsetMs(instantMs) === atMs);
    // Where the clocks skip midnight, the day still begins.
    const isDate = read.value.form !== "local" && instantsMs.length !== 1;
    return { ...read.value, atMs, instantsMs: isDate ? [...near].slice(0, 1) : instantsMs };
  };
  return (text, line) => {
    const time = known.get(text) ?? parse(text, line);
    if (known.size < MAX_CACHED_TIMES) known.set(text, time);
    return time;
  };
}

/** Returns NaN for a mark that stands for no value, and null for any other text that is not a number. */
function numberOf(text: string): number | null {
  if (DECIMAL.test(text)) return Number(text.replace(",", "."));
  const plain = normalisedCell(text)
    .replace(/\s*kWh$/i, "")
    .replace("\u2212", "-");
  if (NO_VALUE.test(plain)) return Number.NaN;
  if (DECIMAL.test(plain)) return Number(plain.replace(",", "."));
  const grouped = /^-?\d[\d\s.,'’]*$/.test(plain) ? readGrouped(plain) : null;
  return grouped !== null && "value" in grouped ? Number(grouped.value) / 1e6 : null;
}
