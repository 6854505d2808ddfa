/** What the readers of meter data take and return, and the checks that they share. */

import { type FileKind, faultDetail, type SeriesFile } from "../../../input/series/seriesFile.ts";
import type { Zone } from "../../../input/timestamps.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";
import { EstimateError } from "../estimateError.ts";
import { isImplausible, milliWhOf, type Unit } from "./energyValues.ts";
import type { Layout, NamedColumns } from "./layouts.ts";
import type { Flow, Series } from "./series.ts";

/** Each value takes 8 bytes. Three years of quarter hours in both directions for 200 homes fit. */
export const MAX_VALUES = 50_000_000;

/** Five years of one-minute readings fit. */
export const MAX_ROWS = 3_000_000;

const INVISIBLE = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060\ufeff]/g;
const OTHER_SPACE = /[\u00a0\u2009\u202f]/g;

export const METER_DATA: FileKind = {
  maxLines: MAX_ROWS,
  // A header with the times of a year's hours fits.
  maxLineCharacters: 262_144,
  // PG&E leaves out the empty cells at the end of a row.
  refusesCutRow: false,
  // Headings and the names of registers are matched as text, so invisible characters must not count.
  cleaned: (text) => text.replace(INVISIBLE, "").replace(OTHER_SPACE, " "),
  errorOf: (path, fault) => {
    const fix =
      fault.cause === "archive"
        ? "unpack the archive, or save the workbook as CSV"
        : (fault.optionFix ?? fault.fix);
    return new EstimateError(ERROR_CODES[fault.cause], faultDetail(path, { ...fault, fix }));
  },
};

const ERROR_CODES = {
  invalid: "ESTIMATE_DATA_INVALID",
  format: "ESTIMATE_FORMAT_UNKNOWN",
  archive: "ESTIMATE_FORMAT_UNKNOWN",
  size: "ESTIMATE_TOO_LARGE",
} as const;

/** What the user said about the files. */
export type ReadOptions = {
  /** The length of the settlement interval. */
  readonly intervalMs: number;
  readonly named: NamedColumns | null;
  /** The unit of the columns whose heading names none. */
  readonly unit: Unit | undefined;
  readonly dateOrder: DateOrder | undefined;
  /** True if the user named the zone of the files. */
  readonly hasGivenZone: boolean;
  /** Returns the zone of a file's local times, given the zone that its format normally has. */
  readonly zoneOf: (usual: string | undefined) => Zone;
};

/** One direction of one meter, or one register of it. */
export type Channel = {
  /** The name of the home in a plain file, the id of the meter in a download, or an empty string. */
  readonly owner: string;
  readonly flow: Flow;
  readonly series: Series;
  /** True for a day or night register, which has no rows while the other one counts. */
  readonly isPartTime: boolean;
  /** True for the import or export of a grid meter, and false for consumption or generation. */
  readonly isGridMeter: boolean;
};

/** A file of meter data, converted to settlement intervals. */
export type MeterFile = {
  readonly path: string;
  readonly format: Layout["format"] | "nem12" | "operator";
  readonly channels: readonly Channel[];
  /** The headings of the columns or the names of the registers that were read. */
  readonly columns: readonly string[];
  /** The headings and positions of energy that the user gave, and that this file has. */
  readonly named?: readonly string[];
  readonly rows: number;
  readonly lengthsMs: readonly number[];
  readonly units: readonly Unit[];
  readonly marks: "start" | "end";
  /** The zone of the local times, or null if every time has its own offset. */
  readonly timeZone: string | null;
  /** Sentences about what the reader found and how it handled that. */
  readonly notes: readonly string[];
};

/**
 * Checks the memory that a file's columns need before it is allocated. A few rows can span years.
 *
 * @param spansMs the time from the first to the last reading of each column
 * @throws EstimateError `ESTIMATE_TOO_LARGE`
 */
export function checkSize(file: SeriesFile, spansMs: readonly number[], intervalMs: number): void {
  if (spansMs.reduce((sum, spanMs) => sum + spanMs / intervalMs, 0) > MAX_VALUES)
    throw file.refused("size", `has more than ${MAX_VALUES} values, including its gaps`);
}

/**
 * Converts the value of a reading to mWh.
 *
 * @throws EstimateError `ESTIMATE_DATA_INVALID` if the value is negative or too large
 */
export function checkedMilliWh(
  value: number,
  unit: Unit,
  lengthMs: number,
  file: SeriesFile,
  line: number,
): number {
  const milliWh = milliWhOf(value, unit, lengthMs);
  if (milliWh < 0)
    throw file.invalid(
      line,
      `${value} ${unit} is negative`,
      "correct the value; if the column has export as negative import, name it with --net-column",
    );
  if (isImplausible(milliWh, lengthMs))
    throw file.invalid(
      line,
      `${value} ${unit} is too much for one reading`,
      "check the unit, and that the column holds the energy of each interval or a counter that keeps rising",
    );
  return milliWh;
}
