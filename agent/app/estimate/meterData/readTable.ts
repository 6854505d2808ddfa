/** Reads a table of meter data: a plain file, a utility's download, or columns that the user named. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../core/units.ts";
import { type Marks, marksIn } from "../../../input/series/labels.ts";
import { DAY_MINUTES, type RowTime } from "../../../input/series/rowTimes.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Timeline } from "../../../input/series/timeline.ts";
import { counted } from "../estimateError.ts";
import { countersAmong, differencesOf } from "./counters.ts";
import { type Channel, checkedMilliWh, checkSize, type MeterFile, type ReadOptions } from "./meterFile.ts";
import { withStatedQuantities } from "./quantities.ts";
import { FLOWS, resample } from "./series.ts";
import { type Column, type MeterTable, type TableRows, tableRows } from "./tableRows.ts";

/** A refrigerator alone needs more. Values that stay below this average are in kWh and not in Wh. */
const LEAST_AVERAGE_W = 10;
const MAX_LISTED = 5;

/** The columns of one meter register, or of a table that has a column for each, with the time of each row. */
type Timed = {
  readonly meter: string;
  readonly timestamps: readonly RowTime[];
  readonly timeline: Timeline;
  /** They hold the energy or the power of each row. */
  readonly columns: readonly Column[];
  /** The headings of the columns in which the file has a counter. */
  readonly counters: readonly string[];
};

/**
 * Reads the rows of a table, and converts them to settlement intervals.
 *
 * @throws EstimateError `ESTIMATE_DATA_INVALID`, `ESTIMATE_TOO_LARGE`
 */
export async function readTable(found: MeterTable, options: ReadOptions): Promise<MeterFile> {
  const isOpen = isOwnTable(found) && found.layout.registers === undefined;
  const layout = isOpen
    ? withStatedQuantities(found.layout, found, options.unit !== undefined)
    : found.layout;
  const table = { ...found, layout };

  const read = await tableRows(table, options);
  const timed = timedColumns(table, read);
  if (options.unit === undefined) for (const one of timed) checkAssumedUnit(table, one);
  checkSize(table.file, timed.flatMap(spansMs), options.intervalMs);

  const columns = timed.flatMap((one) => one.columns);
  const lengthsMs = timed.flatMap(({ timeline }) => [
    ...new Set(timeline.slots.map(({ lengthMs }) => lengthMs)),
  ]);
  const isLocal = timed.some(({ timestamps }) =>
    timestamps.some(({ offsetMinutes, number }) => offsetMinutes === null || number !== undefined),
  );
  const allNotes = [...timeNotes(table, read, timed[0]), ...rowNotes(read, timed), ...columnNotes(table)];
  return {
    path: table.file.name,
    format: layout.format,
    channels: timed.flatMap((one) => channelsOf(table, one, options)),
    columns: [...new Set(columns.map(({ heading }) => heading))],
    rows: read.rowCount,
    lengthsMs: [...new Set(lengthsMs)],
    units: [...new Set(columns.map(({ unit }) => unit))],
    marks: read.marks,
    timeZone: isLocal ? read.seriesLayout.zone.name : null,
    notes: allNotes,
  };
}

/** Lists a few items in a message. */
export function listed(items: readonly string[]): string {
  const more = items.length - MAX_LISTED;
  return `${items.slice(0, MAX_LISTED).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

function isOwnTable({ layout: { format } }: MeterTable): boolean {
  return format === "plain" || format === "named";
}

function timedColumns({ layout }: MeterTable, { groups, marks, timelineOf }: TableRows): readonly Timed[] {
  const timed: Timed[] = [];
  // The register with the most rows comes first, because it shows the reading length for the others.
  for (const [group, timestamps] of [...groups].sort(([one], [other]) => other.rowCount - one.rowCount)) {
    const valuesAt = (row: number) => group.columns.map(({ values }) => values[row] ?? Number.NaN);
    const timeline = timelineOf(group, valuesAt, timed[0]?.timeline.slots[0]?.lengthMs);

    const counters = countersAmong(group.columns, timeline.slots, layout.format === "plain");
    const usual = timestamps.some(({ lengthMinutes }) => lengthMinutes) ? "end" : marks;
    const energyOf = (column: Column) =>
      counters.includes(column)
        ? differencesOf(column, timeline.slots, (marksIn(column.heading) ?? usual) === "end")
        : column;
    const headings = counters.map(({ heading }) => heading);
    timed.push({
      meter: group.meter,
      timestamps,
      timeline,
      columns: group.columns.map(energyOf),
      counters: headings,
    });
  }
  return timed;
}

function spansMs({ columns, timeline: { slots } }: Timed): readonly number[] {
  return columns.map(() => (slots.at(-1)?.startMs ?? 0) - (slots[0]?.startMs ?? 0));
}

/** Refuses a plain file whose values are taken as Wh but are small fractions, as values in kWh are. */
function checkAssumedUnit({ file, headerLine }: MeterTable, { columns, timeline }: Timed): void {
  if (columns.some(({ hasStatedUnit }) => hasStatedUnit)) return;
  const hours = timeline.slots.reduce((sum, { lengthMs }) => sum + lengthMs, 0) / HOUR_MS;
  const isSmall = ({ values }: Column) => {
    let sum = 0;
    for (let row = 0; row < values.length; row += 1) sum += values[row] || 0;
    return sum < LEAST_AVERAGE_W * hours;
  };
  const hasFractions = ({ values }: Column) => values.some((value) => value % 1 > 0);
  if (columns.filter(isSmall).length * 2 <= columns.length || !columns.some(hasFractions)) return;
  throw file.invalid(
    headerLine,
    `read as Wh, most columns average less than ${LEAST_AVERAGE_W} W, so the values are probably in kWh or kW`,
    "add --unit kWh or --unit kW, or --unit Wh if the values really are in Wh",
  );
}

/**
 * Returns a channel for each home and direction. Several columns for the same one are added. The channels take
 * over the memory of the columns, whose values must not be read afterwards.
 */
function channelsOf(table: MeterTable, timed: Timed, { intervalMs }: ReadOptions): readonly Channel[] {
  const { meter, timestamps, timeline, columns } = timed;
  const firsts = columns.filter((column) => columns.find(isAddedTo(column)) === column);
  const copy = new Float64Array(timestamps.length);
  return firsts.flatMap((first) => {
    copy.set(first.values);
    const added = columns
      .filter(isAddedTo(first))
      .filter((column) => !isEmpty(column))
      .map(({ values, unit }) => ({ values: values === first.values ? copy : values, unit }));
    const filledIn = (at: number) => added.filter(({ values }) => !Number.isNaN(values[at]));
    // The columns of two tariffs take turns. Among the columns of three phases, an empty cell is a gap.
    const takeTurns = added.length > 1 && timeline.slots.every((slot) => filledIn(slot.row).length <= 1);
    const isNet = first.flow === "net";
    return (first.flow === "net" ? FLOWS : [first.flow]).map((flow, flowAt) => {
      const milliWhAt = (index: number) => {
        const { row = 0, lengthMs = 0 } = timeline.slots[index] ?? {};
        const line = timestamps[row]?.line ?? 1;
        const parts = takeTurns ? filledIn(row) : added;
        let sum = parts.length === 0 ? Number.NaN : 0;
        for (const { values, unit } of parts) {
          const value = values[row] ?? Number.NaN;
          const sign = isNet && value < 0 ? -1 : 1;
          sum += sign * checkedMilliWh(sign * value, unit, lengthMs, table.file, line);
        }
        return isNet ? Math.max(0, flow === "used" ? sum : -sum) : sum;
      };
      return {
        owner: first.home ?? meter,
        flow,
        series: resample(timeline.slots, milliWhAt, intervalMs, flowAt === 0 ? first.values : undefined),
        isPartTime: table.layout.format === "fluvius",
        isGridMeter: !first.isBehindMeter,
      };
    });
  });
}

function isAddedTo({ home, flow }: Column): (other: Column) => boolean {
  return (other) => other.home === home && other.flow === flow;
}

function isEmpty({ values }: Column): boolean {
  return values.every(Number.isNaN);
}

function timeNotes(
  table: MeterTable,
  { marks, seriesLayout }: TableRows,
  timed: Timed | undefined,
): readonly string[] {
  const stated = seriesLayout.columns.zone?.name ?? seriesLayout.zone.name;
  return [
    stated !== seriesLayout.zone.name &&
      `The file names the time zone ${stated}, but --file-time-zone takes precedence.`,
    ...marksNotes(table, marks, timed),
  ].filter((note) => note !== false);
}

function marksNotes(table: MeterTable, marks: Marks, timed: Timed | undefined): readonly (string | false)[] {
  if (timed === undefined || timed.counters.length > 0 || !isOwnTable(table)) return [];
  const { timestamps, timeline } = timed;
  const first = timeline.slots[0];
  const last = timeline.slots.at(-1);
  const [fromMs, toMs] = [first, last].map(
    (slot) => ((timestamps[slot?.row ?? -1]?.minuteOfDay ?? 1) * MINUTE_MS) % DAY_MS,
  );
  const hasRanges = timestamps.some(({ lengthMinutes }) => lengthMinutes);
  return [
    marks !== table.layout.marks && `The file shows that its times mark the ${marks} of each reading.`,
    marks === "start" &&
      !hasRanges &&
      fromMs === first?.lengthMs &&
      toMs === 0 &&
      "The times begin just after midnight and finish at midnight, so they may mark the end of each reading. If so, use --end-column.",
  ];
}

function rowNotes({ estimated, shared, skipped }: TableRows, timed: readonly Timed[]): readonly string[] {
  const timelines = timed.map(({ timeline }) => timeline);
  const counters = [...new Set(timed.flatMap((one) => one.counters))].map(quoted);
  const empty = timed.flatMap(({ columns }) =>
    columns.filter(
      (column) => isEmpty(column) && columns.some((other) => isAddedTo(column)(other) && !isEmpty(other)),
    ),
  );
  const totals = timed.flatMap(({ timestamps }) =>
    timestamps.filter(({ lengthMinutes }) => lengthMinutes === DAY_MINUTES),
  );
  const duplicates = timelines.reduce((sum, timeline) => sum + timeline.duplicates, 0);
  const doubled = [...new Set(timelines.flatMap(({ doubledHours }) => doubledHours))].sort();
  return [
    timelines[0]?.isNewestFirst === true && "The rows run from newest to oldest.",
    doubled.length > 0 &&
      `The clocks went back on ${listed(doubled)}, and both readings of the doubled hour count.`,
    counters.length > 0 && `These columns are counters, so their differences count: ${listed(counters)}.`,
    totals.length > 0 && `Totals of whole days were skipped (${counted(totals.length, "row")}).`,
    empty.length > 0 &&
      `These columns have no values, and add nothing: ${listed(empty.map(({ heading }) => quoted(heading)))}.`,
    duplicates > 0 && `Repeated rows count once (${counted(duplicates, "row")}).`,
    estimated > 0 && `The utility estimated the values in ${counted(estimated, "row")}.`,
    shared > 0 &&
      `An energy community has already shared energy in ${counted(shared, "row")}, so only the rest counts. To count all of it, name the file's columns with --end-column, and --import-column or --export-column.`,
    skipped.length > 0 &&
      `Rows that are not readings of electricity were skipped (line ${listed(skipped.map(String))}).`,
  ].filter((note) => note !== false);
}

function columnNotes(table: MeterTable): readonly string[] {
  const { headings, layout } = table;
  const used = new Set([
    ...layout.timeAt,
    ...layout.columns.map(({ at }) => at),
    ...(layout.registers?.at ?? []),
  ]);
  const unused = headings.filter((heading, at) => heading !== "" && !used.has(at)).map(quoted);
  return [
    layout.note !== undefined && layout.note,
    isOwnTable(table) && unused.length > 0 && `These columns were not read: ${listed(unused)}.`,
  ].filter((note) => note !== false);
}
