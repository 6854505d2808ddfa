/** Reshapes a table that has a column for each time into one that has a row for each time. */
import { basename, extname } from "node:path";
import type { Table } from "../../../input/series/findTable.ts";
import { isDated } from "../../../input/series/rowTimes.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import { unitNamed } from "./energyValues.ts";
import type { Layout } from "./layouts.ts";
import { MAX_ROWS } from "./meterFile.ts";
import { flowOfFile } from "./quantities.ts";
import type { Flow } from "./series.ts";
import type { MeterTable } from "./tableRows.ts";

/** A title row can hold a period and the time of the download, but not this many different times. */
const LEAST_TIMES = 4;
const LEAST_HOURS = 23;
/** More columns than this beside the times are not labels of a row. */
const MAX_LABELS = 32;
const TIME_OF_DAY = /^\d\d?:\d\d(:00)?( ?[ap]m)?( ?[-–] ?\d\d?:\d\d(:\d\d)?( ?[ap]m)?)?$/i;
/** The types of Home Assistant's energy dashboard that pass the grid meter. */
const SENSOR_FLOWS = new Map<string, Flow>([
  ["grid_consumption", "used"],
  ["grid_return", "made"],
]);

/** Returns the reshaped table, or undefined if the headings are not times. */
export function unfolded(grid: Table): MeterTable | undefined {
  const { headings, sample } = grid;
  const timeAt = timeColumns(headings);
  const isTime = new Set(timeAt);
  const labelAt = [...headings.keys()].filter((at) => !isTime.has(at));
  if (timeAt.length < LEAST_TIMES || labelAt.length > MAX_LABELS) return undefined;
  const times = timeAt.map((at) => headings[at] ?? "");
  const dateAt = isDated(times[0] ?? "") ? [] : [labelAt.findIndex((at) => isDated(sample[at] ?? ""))];
  if (dateAt.includes(-1)) return undefined;
  // Midnight after 23:45 is the end of the same day.
  if (/^0?0:00(:00)?$/.test(times.at(-1) ?? "")) times.splice(-1, 1, "24:00");
  const labelsOf = (cells: readonly string[]) => labelAt.map((at) => cells[at] ?? "");
  const header = [...labelsOf(headings), /^\D?\d+$/.test(times[0] ?? "") ? "hour" : "time", "value"];
  async function* rowsFrom(firstLine: number): AsyncGenerator<Row> {
    const wide: Row[] = [];
    for await (const row of grid.rowsFrom(firstLine)) {
      if (timeAt.some((at) => row.cells[at] !== headings[at])) wide.push(row);
      if (wide.length * times.length > MAX_ROWS)
        throw grid.file.refused("size", `has more than ${MAX_ROWS} readings`);
    }
    for (const { cells, line } of withoutPadding(wide, timeAt, labelsOf)) {
      const labels = labelsOf(cells);
      // A total or a remark has no date, and stays one row.
      if (dateAt.some((at) => !/\d/.test(labels[at] ?? ""))) yield { line, cells: labels };
      else
        for (const [at, time] of times.entries())
          yield { line, cells: [...labels, time, cells[timeAt[at] ?? -1] ?? ""] };
    }
  }
  return {
    ...grid,
    headings: header,
    header,
    sample: [...labelsOf(sample), times[0] ?? "", sample[timeAt[0] ?? -1] ?? ""],
    rowsFrom,
    layout: layoutOf(grid, header, [...dateAt, labelAt.length]),
  };
}

/** Returns the columns that are headed by different times, or by the numbers of a day's hours. */
function timeColumns(headings: readonly string[]): readonly number[] {
  const where = (test: (heading: string) => boolean) =>
    headings.flatMap((heading, at) => (test(heading) ? at : []));
  const timed = where((heading) => TIME_OF_DAY.test(heading) || (heading.includes(":") && isDated(heading)));
  if (new Set(timed.map((at) => headings[at])).size >= LEAST_TIMES) return timed;
  const numbered = where((heading) => /^H?\d{1,3}$/i.test(heading));
  const numbers = numbered.map((at) => Number(headings[at]?.replace(/^H/i, "")));
  const isCounting = numbers.every((number, at) => number === at + Math.min(1, numbers[0] ?? 0));
  return numbered.length >= LEAST_HOURS && isCounting ? numbered : [];
}

/**
 * E-Distribuzione divides a day of 25 hours into two rows at the clock change, and fills up each with zeros. This
 * empties those cells.
 */
function withoutPadding(
  rows: readonly Row[],
  timeAt: readonly number[],
  labelsOf: (cells: readonly string[]) => readonly string[],
): readonly Row[] {
  // The clocks go back from 3:00 to 2:00, so that hour has real values in both rows.
  const [doubledFrom = 0, doubledTo = 0] = [2, 3].map((hour) => timeAt[(timeAt.length * hour) / 24]);
  const isZero = (cell: string) => /^[0.,]*$/.test(cell);

  const areHalves = (first: Row | undefined, second: Row | undefined) =>
    first !== undefined &&
    second !== undefined &&
    doubledTo > 0 &&
    labelsOf(first.cells).join() === labelsOf(second.cells).join() &&
    timeAt.every((at) => at < doubledTo || isZero(first.cells[at] ?? "")) &&
    timeAt.every((at) => at >= doubledFrom || isZero(second.cells[at] ?? ""));

  const emptied = ({ line, cells }: Row, isPadding: (at: number) => boolean) => ({
    line,
    cells: cells.map((cell, at) => (isPadding(at) && at >= (timeAt[0] ?? 0) ? "" : cell)),
  });

  return rows.map((row, index) => {
    if (areHalves(row, rows[index + 1])) return emptied(row, (at) => at >= doubledTo);
    return areHalves(rows[index - 1], row) ? emptied(row, (at) => at < doubledFrom) : row;
  });
}

function layoutOf({ file, titles }: Table, header: readonly string[], timeAt: readonly number[]): Layout {
  const flow = flowOfFile(basename(file.name, extname(file.name)), titles) ?? "used";
  const column = { at: header.length - 1, heading: "value", flow, unit: undefined };
  const layout = { format: "named", timeAt, marks: "start", columns: [column] } as const;
  const at = ["entityid", "type", "unit"].map((name) => header.map(plainHeading).indexOf(name));
  if (at.includes(-1)) {
    const read = flow === "used" ? "import" : "export";
    const note = `The file has a column for each time. Its values count as ${read}, unless a row gives another direction. A file whose name ends in -export counts as export.`;
    return { ...layout, note };
  }
  const quantityOf = (cells: readonly string[]) => {
    const [heading = "", type = "", unit = ""] = at.map((one) => cells[one]);
    const sensorFlow = SENSOR_FLOWS.get(type);
    return sensorFlow === undefined ? null : { heading, flow: sensorFlow, unit: unitNamed(unit) };
  };
  return { ...layout, registers: { at, quantityOf } };
}
