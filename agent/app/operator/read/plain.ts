/**
 * Reads edso's own layout for countries without a reader: one row for each metering point and period.
 *
 * @source docs/reference/operator-files.md
 */

import { HOUR_MS } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import type { Table } from "../../../input/series/findTable.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import type { PointSeries } from "../operatorFile.ts";
import { energyOf, marksMissing, pointOf, qualityOf } from "./cells.ts";
import type { PointTable, TableLayout } from "./pointTable.ts";
import type { Reading } from "./reading.ts";

const COLUMNS = ["point", "from", "to", "bought", "sold", "import", "export", "quality"] as const;
const DIRECTIONS = [
  { direction: "consumption", shared: "bought", metered: "import" },
  { direction: "generation", shared: "sold", metered: "export" },
] as const;

type Column = (typeof COLUMNS)[number];

export const PLAIN: TableLayout = {
  layout: "plain",
  isHeader: (cells) => ["point", "from", "to"].every((name) => cells.some((cell) => columnOf(cell) === name)),
  describe,
};

function describe(table: Table, reading: Reading): PointTable {
  const columns = columnsOf(table, reading);
  const cellOf = (cells: readonly string[], column: Column) => cells[columns.indexOf(column)] ?? "";
  return {
    timeZone: reading.timeZone,
    startAt: [columns.indexOf("from")],
    endAt: columns.indexOf("to"),
    lengths: "periods",
    extraCells: "refused",
    withoutTime: (cells) => (cellOf(cells, "from") + cellOf(cells, "to") === "" ? "remark" : "invalid"),
    points: ({ line, cells }) => {
      const point = pointOf(cellOf(cells, "point"), line, reading);
      return DIRECTIONS.map(({ direction }) => ({ point, direction, holder: null }));
    },
    valuesOf: ({ line, cells }) => {
      const isMissing = marksMissing(cellOf(cells, "quality"));
      const quality = qualityOf(isMissing ? "" : cellOf(cells, "quality"), line, reading);
      const energyIn = (column: Column) => energyOf(isMissing ? "" : cellOf(cells, column), line, reading);
      return DIRECTIONS.map((names) => {
        const metered = energyIn(names.metered);
        return { metered, eligible: metered, shared: energyIn(names.shared), quality };
      });
    },
    finish: (series) => {
      checkSeparators(series, reading);
      return usedDirections(series, columns);
    },
  };
}

function columnOf(heading: string): Column | null {
  const name = plainHeading(heading).replace(/kwh$/, "");
  return COLUMNS.find((column) => column === name) ?? null;
}

function columnsOf({ headerLine: line, header }: Table, reading: Reading): readonly (Column | null)[] {
  const columns = header.map(columnOf);
  for (const [at, heading] of header.entries()) {
    if (/^(bought|sold|import|export)(m?wh|k?w)$/.test(plainHeading(heading)))
      throw reading.invalid(line, msg`the column ${quoted(heading)} is not in kWh`, msg`convert it to kWh`);
    if (columns[at] === null)
      reading.warn(msg`The column ${heading === "" ? at + 1 : quoted(heading)} was not read`);
    else if (columns.indexOf(columns[at] ?? null) !== at)
      throw reading.invalid(line, msg`there are two columns ${quoted(heading)}`, msg`remove one of them`);
  }
  if (DIRECTIONS.some(({ shared, metered }) => columns.includes(shared) || columns.includes(metered)))
    return columns;
  throw reading.invalid(line, msg`there is no column bought or sold`, msg`add these columns, in kWh`);
}

/** Leaves out a direction in which a point has no value, unless it has none in either. */
function usedDirections(
  all: readonly PointSeries[],
  columns: readonly (Column | null)[],
): readonly PointSeries[] {
  const used = new Set(
    all.filter(({ metered, shared }) => [metered, shared].some((values) => values?.some((one) => one >= 0))),
  );
  const usedPoints = new Set([...used].map(({ point }) => point));
  return all
    .filter(
      (series) => used.has(series) || (series.direction === "consumption" && !usedPoints.has(series.point)),
    )
    .map((series) =>
      columns.includes(series.direction === "consumption" ? "import" : "export")
        ? series
        : { ...series, metered: null },
    );
}

/** A number such as `1,250` is read as a fraction. In a row of days or months, it could also be thousands. */
function checkSeparators(series: readonly PointSeries[], reading: Reading): void {
  const hasLongRow = ({ edgesMs, metered, shared }: PointSeries) =>
    shared.some(
      (value, at) =>
        (value >= 0 || (metered?.[at] as number) >= 0) &&
        (edgesMs[at + 1] as number) - (edgesMs[at] as number) > HOUR_MS,
    );
  for (const { text, line, isContradicted } of series.some(hasLongRow) ? reading.numbers.ambiguities() : []) {
    if (isContradicted)
      throw reading.invalid(
        line,
        msg`the separator in ${quoted(text)} could mark decimals or thousands`,
        msg`write the values without thousands separators, or with four decimals`,
      );
    reading.warn(msg`The separator in ${quoted(text)} was read as a decimal separator`, line);
  }
}
