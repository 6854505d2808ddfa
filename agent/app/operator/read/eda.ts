/**
 * Reads the quarter hours of Austria's EDA portal. The first column labels the heading rows and then holds the
 * local start times. Each metering point has several columns, and a column `MM` with the quality can follow each.
 *
 * @source docs/reference/operator-files.md
 */

import { msg } from "../../../input/message.ts";
import type { Table } from "../../../input/series/findTable.ts";
import type { RowTime } from "../../../input/series/rowTimes.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import { DATE_ORDERS, dateReader } from "../../../input/valueParsers.ts";
import type { PointDirection } from "../operatorFile.ts";
import { energyOf, MEASURED, marksMissing, pointOf, qualityOf, signedEnergyOf } from "./cells.ts";
import type { PointName, RowValues } from "./pointRows.ts";
import type { PointTable, TableLayout } from "./pointTable.ts";
import type { Reading } from "./reading.ts";

export const EDA_TIME_ZONE = "Europe/Vienna";
export const EDA_DIRECTIONS: ReadonlyMap<string, PointDirection> = new Map([
  ["consumption", "consumption"],
  ["verbrauch", "consumption"],
  ["generation", "generation"],
  ["erzeugung", "generation"],
]);

/** Participation factors apply from this local day. Before it, all energy took part. */
const FACTORS_FROM = "2024-04-08";
const DATE_READERS = DATE_ORDERS.map((order) => dateReader([], order));
/** How far a column's stated sum may be from the sum of its rounded values. */
const SUM_TOLERANCE_MILLI_WH = 10_000;

type Quantity = "metered" | "eligible" | "bought" | "unsold" | "eligibleUnsold";

/** The beginning of each `Metercode`, without its spaces and accents. Null is a column that bills do not need. */
const METER_CODES: readonly (readonly [RegExp, Quantity | null, PointDirection | null])[] = [
  [/^gesamtverbrauchltmessung/, "metered", "consumption"],
  [/^verbrauchltmessungentsprechend/, "eligible", "consumption"],
  [/^eigendeckunggemeinschaftliche/, "bought", "consumption"],
  [/^(anteilgemeinschaftliche|eigendeckungauserneuerbarer)/, null, "consumption"],
  [/^gesamtegemeinschaftliche/, "metered", "generation"],
  [/^erzeugungltmessungentsprechend/, "eligible", "generation"],
  [/^gesamt\w{0,2}berschusserzeugung/, "unsold", "generation"],
  [/^rest\w{0,2}berschuss/, "eligibleUnsold", "generation"],
  [/^keinedaten/, null, null],
];

type Column = { readonly at: number; readonly hasQuality: boolean; sum: number };
type Point = PointName & { readonly columns: Partial<Record<Quantity, Column>> };
/** Finds a heading row by the beginning of its label. */
type Headings = (label: string) => Row | undefined;

export const EDA: TableLayout = {
  layout: "eda",
  isHeader: ([label = ""]) => plainHeading(label) === "meteringpointid",
  describe,
};

function describe(table: Table, reading: Reading): PointTable {
  const isTimed = ([label = ""]: readonly string[]) => /^\d/.test(label);
  const header = { line: table.headerLine, cells: table.header };
  const firstLine =
    table.below.find(({ cells }) => isTimed(cells))?.line ?? (table.below.at(-1) ?? header).line + 1;
  const above = table.below.filter(({ line }) => line < firstLine);
  const headings: Headings = (label) =>
    above.find(({ cells }) => plainHeading(cells[0] ?? "").startsWith(label));
  const points = pointsOf(header, headings, reading);

  // A sheet's stated size includes rows that have only a format, so the portal's own count limits it.
  const count = Number(headings("numberofmetering")?.cells[1]);
  const lastLine = count > 0 ? Math.min(table.lastLine ?? Infinity, firstLine + count - 1) : table.lastLine;

  return {
    rows: { ...table, firstLine, lastLine },
    timeZone: EDA_TIME_ZONE,
    startAt: [0],
    lengths: "quarterHours",
    hasTallHeader: true,
    extraCells: "ignored",
    withoutTime: (cells) => (isTimed(cells) ? "invalid" : "remark"),
    points: points.map(({ columns: _, ...name }) => name),
    valuesOf: (row, time) => {
      const hasFactors = factorsApplyAt(time);
      return points.map((point) => valuesOf(point, row, hasFactors, reading));
    },
    finish: (series) => {
      checkSums(points, headings("spaltensumme"), reading);
      return series;
    },
  };
}

/** The order of day and month is not known yet. In doubt the factors apply, so that an empty cell is missing. */
function factorsApplyAt({ date }: RowTime): boolean {
  return DATE_READERS.map((read) => read(date)).some((day) => "value" in day && day.value >= FACTORS_FROM);
}

function pointsOf({ line, cells: ids }: Row, headings: Headings, reading: Reading): readonly Point[] {
  const codes = headings("metercode");
  const directions = headings("energydirection");
  const holders = headings("name");
  const lengths = headings("meteringinterval");
  if (codes === undefined || directions === undefined)
    throw reading.invalid(line, msg`the heading row "Metercode" or "Energy direction" is missing`);

  const points = new Map<string, Point>();
  for (let at = 1; at < Math.max(ids.length, codes.cells.length); at += 1) {
    const id = ids[at] ?? "";
    const code = codes.cells[at] ?? "";
    const length = lengths?.cells[at] ?? "";
    if (/^(MM|TOTAL)$/i.test(id) || id + code === "") continue;

    const point = pointOf(id, line, reading);
    const direction = EDA_DIRECTIONS.get(plainHeading(directions.cells[at] ?? ""));
    const [known, quantity, usual] = METER_CODES.find(([start]) => start.test(plainHeading(code))) ?? [];

    // The direction and the meter code say the same thing twice. If they disagree, one of them was misread.
    if (direction === undefined || (usual ?? direction) !== direction)
      throw reading.invalid(
        directions.line,
        msg`the direction of ${point} does not fit its column ${quoted(code)}`,
      );

    const key = `${point} ${direction}`;
    const found = points.get(key) ?? { point, direction, holder: holders?.cells[at] || null, columns: {} };
    points.set(key, found);

    // An unknown column is named in a warning. A known one that is not needed is skipped.
    if (known === undefined) reading.warn(msg`The column ${quoted(code)} was not read`, msg`point ${point}`);
    if (!quantity) continue;

    if (!/^(QH|$)/i.test(length))
      throw reading.invalid(
        lengths?.line ?? line,
        msg`${point} has ${quoted(length)} instead of quarter hours`,
      );
    if (/\[(?!kWh\])\w+\]/i.test(code)) throw reading.invalid(codes.line, msg`${quoted(code)} is not in kWh`);
    if (quantity in found.columns)
      throw reading.invalid(codes.line, msg`${point} has two columns ${quoted(code)}`);
    Object.assign(found.columns, { [quantity]: { at, hasQuality: /^MM$/i.test(ids[at + 1] ?? ""), sum: 0 } });
  }

  return [...points.values()];
}

function valuesOf(
  { direction, columns }: Point,
  { line, cells }: Row,
  hasFactors: boolean,
  reading: Reading,
): RowValues {
  let quality = MEASURED;
  const read = (column: Column | undefined): number => {
    const milliWh = column === undefined ? Number.NaN : energyOf(cells[column.at], line, reading);
    if (column === undefined || Number.isNaN(milliWh)) return milliWh;
    column.sum += milliWh;
    if (!column.hasQuality) return milliWh;
    if (marksMissing(cells[column.at + 1])) return Number.NaN;
    quality = Math.max(quality, qualityOf(cells[column.at + 1], line, reading));
    return milliWh;
  };
  const metered = read(columns.metered);
  const stated = read(columns.eligible);
  const eligible = Number.isNaN(stated) && !(hasFactors && columns.eligible) ? metered : stated;
  let shared = direction === "consumption" ? read(columns.bought) : eligible - read(columns.eligibleUnsold);
  // The older column refers to the whole export, so it says nothing about a point that takes part with less.
  if (Number.isNaN(shared) && !(eligible < metered)) shared = metered - read(columns.unsold);
  return { metered, eligible, shared, quality };
}

/** Warns if rows were removed or changed after the portal had added up its columns. */
function checkSums(points: readonly Point[], sums: Row | undefined, reading: Reading): void {
  if (sums === undefined) return;
  const differs = (column: Column | undefined) =>
    column !== undefined &&
    Math.abs(signedEnergyOf(sums.cells[column.at], sums.line, reading) - column.sum) > SUM_TOLERANCE_MILLI_WH;
  for (const { point, columns } of points)
    if ([columns.metered, columns.bought, columns.eligibleUnsold].some(differs))
      reading.warn(
        msg`The rows do not add up to the sums above them, so the file may have been edited`,
        msg`point ${point}`,
      );
}
