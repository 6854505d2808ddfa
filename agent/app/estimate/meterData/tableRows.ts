/** Reads the rows of a table of meter data, and keeps their numbers by meter and register. */

import type { Table } from "../../../input/series/findTable.ts";
import { NumberReader } from "../../../input/series/numbers.ts";
import { readSeries, type Series, type SeriesLayout } from "../../../input/series/readSeries.ts";
import { timeColumnsOf, timeText } from "../../../input/series/rowTimes.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { checkSeparators, mayBeThousands, type Unit } from "./energyValues.ts";
import type { Layout, ValueColumn } from "./layouts.ts";
import type { ReadOptions } from "./meterFile.ts";

/** A street has at most 200 homes, and a meter has at most four registers that count. */
export const MAX_REGISTERS = 800;
/** A leap year of quarter hours fits. A column with more rows grows as they are read. */
const MAX_RESERVED_ROWS = 36_000;
const ESTIMATED = /geschat|estimated/i;
const OTHER_SERVICE = /gas|water/i;
const NO_CONSUMPTION = /geen verbruik|no consumption/i;
const TOTAL = /^\W*((sub|grand )?tota+le?|(zwischen|tages)?summe|sum|gesamt)\b/i;

/** A table whose layout was recognised. */
export type MeterTable = Table & { readonly layout: Layout };

export type Column = ValueColumn & {
  readonly unit: Unit;
  /** False if the unit is the default, or the one that the user gave. */
  readonly hasStatedUnit: boolean;
  /** One value for each row of the group. {@link tableRows} replaces the array when it is full. */
  values: Float64Array;
};

/** Columns that share their times. */
export type Group = {
  readonly meter: string;
  readonly columns: readonly Column[];
  rowCount: number;
};

export type TableRows = Series<Group> & {
  readonly seriesLayout: SeriesLayout;
  /** The number of rows in which the utility estimated the value. */
  readonly estimated: number;
  /** The number of rows of which an energy community has shared a part. */
  readonly shared: number;
};

/**
 * Reads every row of a table.
 *
 * @throws EstimateError `ESTIMATE_DATA_INVALID`, `ESTIMATE_TOO_LARGE`
 */
export async function tableRows(table: MeterTable, options: ReadOptions): Promise<TableRows> {
  const numbers = new NumberReader(table.file);
  const groupOf = groupFinder(table, options.unit);
  const seriesLayout = seriesLayoutOf(table, options);
  const uncounted: number[] = [];
  let estimated = 0;
  let shared = 0;

  const series = await readSeries(table, seriesLayout, (row) => {
    const group = groupOf(row);
    const status = row.cells[table.layout.statusAt ?? -1] ?? "";
    if (group === null) uncounted.push(row.line);
    const hasSubstitute = group ? addValues(group, row, status, numbers) : false;
    if (hasSubstitute || ESTIMATED.test(status)) estimated += 1;
    if (group?.columns.some((column) => isShared(row.cells, column))) shared += 1;
    return group ?? null;
  });
  checkSeparators(table.file, numbers);

  for (const { columns, rowCount } of series.groups.keys())
    for (const column of columns) column.values = column.values.subarray(0, rowCount);
  const skipped = [...new Set([...series.skipped, ...uncounted])].sort((one, other) => one - other);
  return { ...series, skipped, seriesLayout, estimated, shared };
}

/** An estimate bills nobody, so it accepts repeated rows, and takes consecutive days as evidence. */
function seriesLayoutOf(table: MeterTable, options: ReadOptions): SeriesLayout {
  const { layout, headings } = table;
  const columns = timeColumnsOf(table, layout.timeAt, options.hasGivenZone);
  return {
    columns,
    zone: (options.hasGivenZone ? null : columns.zone) ?? options.zoneOf(layout.timeZone),
    marks: layout.marks,
    dates: { given: options.dateOrder, areConsecutive: true, usual: layout.dateOrder },
    lengths: "steady",
    repeats: "countOnce",
    skippedHour: "zerosOrNextHour",
    extraCells: layout.columns.some(({ at }) => at === headings.length - 1)
      ? "remarksAfterNumber"
      : "remarks",
    isSkipped: (cells) => OTHER_SERVICE.test(cells[layout.serviceAt ?? -1] ?? ""),
    withoutTime: (cells) => {
      if (!hasValue(cells, layout) || cells.some((cell) => TOTAL.test(cell))) return "remark";
      return /^\d/.test(timeText(cells, layout.timeAt)) ? "invalid" : "footer";
    },
  };
}

function hasValue(cells: readonly string[], { columns }: Layout): boolean {
  return columns.some(
    ({ at }) => /^-?[\d.,]+( ?[km]?wh?)?$/i.test(cells[at] ?? "") && !/\.\d\d?\./.test(cells[at] ?? ""),
  );
}

/** What an energy community has shared was neither bought from the supplier nor sold to it, so it cannot be saved again. */
function isShared(cells: readonly string[], { at, unsharedAt = -1 }: ValueColumn): boolean {
  return unsharedAt >= 0 && /^\d/.test(cells[unsharedAt] ?? "") && cells[unsharedAt] !== cells[at];
}

/** Adds a row's numbers to its columns, and returns true if one of them is a substitute value. */
function addValues(group: Group, { cells, line }: Row, status: string, numbers: NumberReader): boolean {
  let isSubstitute = false;
  for (const column of group.columns) {
    const { substituteAt = -1, unsharedAt = -1, unit } = column;
    const at = isShared(cells, column) ? unsharedAt : column.at;
    const hasSubstitute = !cells[at] && /^\d/.test(cells[substituteAt] ?? "");
    const text = cells[hasSubstitute ? substituteAt : at] || (NO_CONSUMPTION.test(status) ? "0" : "");
    isSubstitute ||= hasSubstitute;
    if (column.values.length === group.rowCount) column.values = enlarged(column.values);
    column.values[group.rowCount] = numbers.read(text, unit, line, mayBeThousands(unit));
  }
  group.rowCount += 1;
  return isSubstitute;
}

function enlarged(values: Float64Array): Float64Array {
  const larger = new Float64Array(2 * values.length + 1);
  larger.set(values);
  return larger;
}

/** Returns a function that finds a row's group by its meter and register, or null for a row that does not count. */
function groupFinder(table: MeterTable, givenUnit: Unit | undefined) {
  const { file, layout } = table;
  const registerAt = layout.registers?.at ?? [];
  const byCells = new Map<string, Group | null>();
  const byQuantity = new Map<string, Group>();
  return (row: Row): Group | null | undefined => {
    const meter = row.cells[layout.meterAt ?? -1] ?? "";
    const written = `${meter}\n${registerAt.map((at) => row.cells[at])}`.toLowerCase();
    if (byCells.has(written)) return byCells.get(written);
    if (byCells.size >= MAX_REGISTERS)
      throw file.refused("size", `has more than ${MAX_REGISTERS} meter registers`);
    const columns = columnsOf(table, row, givenUnit);
    if (columns === undefined) return undefined;
    const key = `${meter}\n${columns.map(({ heading, flow }) => [heading, flow])}`.toLowerCase();
    const changed = columns.find(({ unit }, at) => unit !== (byQuantity.get(key)?.columns[at]?.unit ?? unit));
    if (changed !== undefined)
      throw file.invalid(row.line, `the unit changes to ${changed.unit}`, "keep only the rows with one unit");
    if (columns.length > 0 && !byQuantity.has(key)) {
      // Most tables have one group. The system provides the memory of an array only when it is written.
      const capacity = byQuantity.size === 0 ? Math.min(table.lastLine ?? 0, MAX_RESERVED_ROWS) : 0;
      const values = new Float64Array(capacity * columns.length);
      for (const [at, column] of columns.entries())
        column.values = values.subarray(at * capacity, (at + 1) * capacity);
      byQuantity.set(key, { meter: meter.replace(/^[=']|"/g, ""), columns, rowCount: 0 });
    }
    byCells.set(written, byQuantity.get(key) ?? null);
    return byCells.get(written);
  };
}

/** Returns the columns that count in a row, or undefined if the row has neither a unit nor a value. */
function columnsOf(
  table: MeterTable,
  { cells, line }: Row,
  givenUnit: Unit | undefined,
): Column[] | undefined {
  const { file, layout } = table;
  const columns: Column[] = [];
  for (const column of layout.columns) {
    const quantity = layout.registers === undefined ? column : layout.registers.quantityOf(cells, column);
    if (quantity === null) continue;
    if (quantity === undefined)
      throw file.invalid(
        line,
        `${quoted((layout.registers?.at ?? []).map((at) => cells[at]).join(" "))} is not the electricity of an interval`,
        "download the quarter-hourly or half-hourly readings of the electricity meter",
      );
    const unit = quantity.unit ?? givenUnit ?? (layout.format === "plain" ? "Wh" : undefined);
    if (unit === undefined && !layout.columns.some(({ at }) => /\d/.test(cells[at] ?? ""))) return undefined;
    if (unit === undefined)
      throw file.invalid(
        table.headerLine,
        `the column ${quoted(column.heading)} names no unit`,
        "add --unit with Wh, kWh, W or kW",
      );
    const { at, substituteAt, unsharedAt, heading, flow, home, isBehindMeter } = { ...column, ...quantity };
    const hasStatedUnit = quantity.unit !== undefined;
    // Columns that are built by one literal share their shape, which keeps the loops over them fast.
    columns.push({
      at,
      substituteAt,
      unsharedAt,
      heading,
      flow,
      home,
      isBehindMeter,
      unit,
      hasStatedUnit,
      values: new Float64Array(),
    });
  }
  return columns;
}
