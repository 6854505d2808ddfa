/**
 * Reads the monthly report of Austria's EDA portal, which has one total for each metering point.
 *
 * @source docs/reference/operator-files.md
 */

import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import type { SheetRow } from "../../../input/workbook.ts";
import type { PointSeries } from "../operatorFile.ts";
import { energyOf, marksMissing, PROVISIONAL, pointOf, qualityOf, timeReader } from "./cells.ts";
import { EDA_DIRECTIONS, EDA_TIME_ZONE } from "./eda.ts";
import { quoted, type Reading, type TableLayout } from "./reading.ts";
import { SeriesRows } from "./seriesRows.ts";

/** A part of the heading of each column, without its spaces and accents. */
const HEADINGS = {
  point: "zahlpunktnummer",
  direction: "energierichtung",
  period: "zeitraum",
  consumption: "verbrauchabrechnungsrelevante",
  generation: "erzeugungabrechnungsrelevante",
  status: "statusdatenubermittlung",
  quality: "datenqualitat",
} as const;

export const EDA_REPORT: TableLayout = {
  layout: "eda",
  isHeader: (cells) =>
    Object.values(HEADINGS).every((part) => cells.some((cell) => plainHeading(cell).includes(part))),
  read: readReport,
};

async function readReport(
  header: SheetRow,
  rows: AsyncIterable<SheetRow>,
  reading: Reading,
): Promise<readonly PointSeries[]> {
  const headings = header.values.map(plainHeading);
  const timeOf = timeReader(EDA_TIME_ZONE, reading);
  const points = new Map<string, SeriesRows>();
  for await (const { line, values } of rows) {
    const cell = (column: keyof typeof HEADINGS) =>
      values[headings.findIndex((heading) => heading.includes(HEADINGS[column]))] ?? "";
    if (!/^AT\s*\d/i.test(cell("point"))) {
      // The portal explains its columns in the row below their headings.
      if (line > header.line + 1) reading.warn(msg`A row without a metering point was not read`, line);
      continue;
    }
    const point = pointOf(cell("point"), line, reading);
    const direction = EDA_DIRECTIONS.get(plainHeading(cell("direction")));
    if (direction === undefined)
      throw reading.invalid(line, msg`${quoted(cell("direction"))} is not a direction`);
    const [first = "", last = ""] = cell("period").split(/\p{Pd}/u);
    const from = timeOf(first, line);
    const to = timeOf(laterDate(timeOf(last, line).date, 1), line);
    if (to.atMs <= from.atMs) throw reading.invalid(line, msg`the row does not end after it begins`);
    const isMissing = marksMissing(cell("quality"));
    const quality = (isMissing ? "" : cell("quality"))
      .split(",")
      .reduce(
        (worst, code) => Math.max(worst, qualityOf(code.trim(), line, reading)),
        plainHeading(cell("status")) === "vollstandig" ? 0 : PROVISIONAL,
      );
    const series =
      points.get(point + direction) ?? new SeriesRows([{ point, direction, holder: null }], reading);
    reading.checkSize(points.set(point + direction, series).size, 0);
    const shared = isMissing ? Number.NaN : energyOf(cell(direction), line, reading);
    series.add(line, from, () => to.instantsMs[0] as number, [
      { metered: Number.NaN, eligible: Number.NaN, shared, quality },
    ]);
  }
  return [...points.values()].flatMap((series) => series.finish()).map((one) => ({ ...one, metered: null }));
}
