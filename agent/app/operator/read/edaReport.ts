/**
 * Reads the monthly report of Austria's EDA portal, which has one total for each metering point.
 *
 * @source docs/reference/operator-files.md
 */

import { msg } from "../../../input/message.ts";
import type { Table } from "../../../input/series/findTable.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import type { PointDirection } from "../operatorFile.ts";
import { energyOf, MEASURED, marksMissing, PROVISIONAL, pointOf, qualityOf } from "./cells.ts";
import { EDA_DIRECTIONS, EDA_TIME_ZONE } from "./eda.ts";
import type { RowValues } from "./pointRows.ts";
import type { PointTable, TableLayout } from "./pointTable.ts";
import type { Reading } from "./reading.ts";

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
  describe,
};

function describe(table: Table, reading: Reading): PointTable {
  const headings = table.header.map(plainHeading);
  const cellOf = (cells: Row["cells"], column: keyof typeof HEADINGS) =>
    cells[headings.findIndex((heading) => heading.includes(HEADINGS[column]))] ?? "";
  const hasPoint = (cells: Row["cells"]) => /^AT\s*\d/i.test(cellOf(cells, "point"));

  const directionOf = ({ line, cells }: Row) => {
    const direction = EDA_DIRECTIONS.get(plainHeading(cellOf(cells, "direction")));
    if (direction !== undefined) return direction;
    throw reading.invalid(line, msg`${quoted(cellOf(cells, "direction"))} is not a direction`);
  };

  /** Adds the first and the last day of each period as two columns. */
  async function* rowsFrom(firstLine: number): AsyncGenerator<Row> {
    // The portal explains its columns in the row below their headings.
    for await (const { line, cells } of table.rowsFrom(firstLine))
      if (hasPoint(cells) || line > table.headerLine + 1)
        yield {
          line,
          cells: [...headings.map((_, at) => cells[at] ?? ""), ...cellOf(cells, "period").split(/\p{Pd}/u)],
        };
  }

  return {
    rows: { ...table, rowsFrom },
    timeZone: EDA_TIME_ZONE,
    startAt: [headings.length],
    endAt: headings.length + 1,
    lengths: "periods",
    endsOnLastDay: true,
    extraCells: "ignored",
    isSkipped: (cells) => !hasPoint(cells),
    withoutTime: () => "invalid",
    points: (row) => [
      {
        point: pointOf(cellOf(row.cells, "point"), row.line, reading),
        direction: directionOf(row),
        holder: null,
      },
    ],
    valuesOf: (row) => [totalOf(row.line, (column) => cellOf(row.cells, column), directionOf(row), reading)],
    finish: (series) => series.map((one) => ({ ...one, metered: null })),
  };
}

function totalOf(
  line: number,
  cell: (column: keyof typeof HEADINGS) => string,
  direction: PointDirection,
  reading: Reading,
): RowValues {
  const isMissing = marksMissing(cell("quality"));
  const quality = (isMissing ? "" : cell("quality"))
    .split(",")
    .reduce(
      (worst, code) => Math.max(worst, qualityOf(code.trim(), line, reading)),
      plainHeading(cell("status")) === "vollstandig" ? MEASURED : PROVISIONAL,
    );
  const shared = isMissing ? Number.NaN : energyOf(cell(direction), line, reading);
  return { metered: Number.NaN, eligible: Number.NaN, shared, quality };
}
