/**
 * Reads Australia's NEM12 format. A 200 record starts a channel, a 300 record holds one day of it, and 400
 * records give the quality of parts of that day.
 *
 * @source AEMO, Meter Data File Format Specification NEM12 & NEM13
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../core/units.ts";
import { isDate } from "../../../input/calendar.ts";
import { NumberReader } from "../../../input/series/numbers.ts";
import { quoted, type SeriesFile } from "../../../input/series/seriesFile.ts";
import type { Row, View } from "../../../input/series/sheets.ts";
import { counted } from "../estimateError.ts";
import { type Unit, unitNamed } from "./energyValues.ts";
import { type Channel, checkedMilliWh, checkSize, type MeterFile } from "./meterFile.ts";
import { resample } from "./series.ts";
import { MAX_REGISTERS } from "./tableRows.ts";

/** The market's time is UTC+10 all year. */
const MARKET_TIME = { name: "+10:00", offsetMs: 10 * HOUR_MS } as const;
/** The first letter of a channel's suffix: E is delivered to the customer, and B is received from it. */
const FLOW_OF: Readonly<Record<string, Channel["flow"]>> = { E: "used", B: "made" };
const QUALITY = /^[AEFNSV]\d{0,2}$/i;
const AGAIN = "download the file again, and do not edit it";

type Day = {
  readonly line: number;
  readonly lengthMs: number;
  readonly milliWh: number[];
  isEstimated: boolean;
};
type Stream = { readonly nmi: string; readonly suffix: string; readonly days: Map<number, Day> };
/** The 200 record that the following records belong to. */
type Header = { readonly stream: Stream; readonly unit: Unit; readonly lengthMs: number };
type Parsed = {
  readonly file: SeriesFile;
  readonly numbers: NumberReader;
  readonly streams: Map<string, Stream>;
  readonly units: Set<Unit>;
  readonly ignored: Set<string>;
  duplicates: number;
};

/** Returns true for the 200 record of a NEM12 file. */
export function isNem12Channel(cells: readonly string[]): boolean {
  return cells[0] === "200" && /^[A-Z][A-Z\d]$/i.test(cells[4] ?? "") && /^\d+$/.test(cells[8] ?? "");
}

/**
 * Reads the records from the first 200 record on, which is in `firstLine`.
 *
 * @throws EstimateError `ESTIMATE_DATA_INVALID`, `ESTIMATE_TOO_LARGE`
 */
export async function readNem12(
  { file, rowsFrom }: View,
  firstLine: number,
  intervalMs: number,
): Promise<MeterFile> {
  const parsed: Parsed = {
    file,
    numbers: new NumberReader(file),
    streams: new Map(),
    units: new Set(),
    ignored: new Set(),
    duplicates: 0,
  };
  let header: Header | null = null;
  let day: Day | null = null;
  for await (const row of rowsFrom(firstLine)) {
    const { cells, line } = row;
    const [record = ""] = cells;
    if (record === "200") [header, day] = [headerOf(row, parsed), null];
    else if (record === "300") day = header && addDay(header, row, parsed);
    else if (record === "400" && day !== null) applyQuality(day, row, file);
    else if (!/^(100|400|500|900)$/.test(record) && cells.filter((cell) => cell !== "").length > 1)
      throw file.invalid(line, `${quoted(record)} is not a NEM12 record`, AGAIN);
  }
  if (parsed.streams.size > 0) return fileOf(parsed, intervalMs);
  throw file.invalid(
    firstLine,
    `the file has no import or export, only the channels ${[...parsed.ignored].join(", ")}`,
    "ask for the channels whose suffix begins with E or B",
  );
}

function headerOf({ cells, line }: Row, { file, streams, units, ignored }: Parsed): Header | null {
  const [, nmi = "", , , suffixText = "", , , unitText = "", minutes = ""] = cells;
  const suffix = suffixText.toUpperCase();
  const unit = unitNamed(unitText);
  const lengthMs = Number(minutes) * MINUTE_MS;
  if (!isNem12Channel(cells) || HOUR_MS % lengthMs !== 0)
    throw file.invalid(line, "the 200 record has no channel suffix or no valid interval length", AGAIN);
  if (FLOW_OF[suffix.charAt(0)] === undefined) {
    ignored.add(suffix);
    return null;
  }
  if (unit === undefined)
    throw file.invalid(line, `channel ${suffix} has the unknown unit ${quoted(unitText)}`, AGAIN);
  const stream = streams.get(`${nmi} ${suffix}`) ?? { nmi, suffix, days: new Map() };
  streams.set(`${nmi} ${suffix}`, stream);
  if (streams.size > MAX_REGISTERS) throw file.refused("size", `has more than ${MAX_REGISTERS} channels`);
  units.add(unit);
  return { stream, unit, lengthMs };
}

function addDay({ stream, unit, lengthMs }: Header, { cells, line }: Row, parsed: Parsed): Day {
  const { file, numbers } = parsed;
  const date = (cells[1] ?? "").replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3");
  if (!/^(199|20\d)\d-\d\d-/.test(date) || !isDate(date))
    throw file.invalid(line, `${quoted(cells[1] ?? "")} is not a date such as 20260131`, AGAIN);
  const count = DAY_MS / lengthMs;
  const qualityAt = cells.findIndex((cell) => QUALITY.test(cell));
  if (qualityAt !== count + 2)
    throw file.invalid(
      line,
      `the 300 record does not have ${count} values and a quality flag, as its 200 record requires`,
      AGAIN,
    );
  const milliWh = cells
    .slice(2, qualityAt)
    .map((text) => checkedMilliWh(numbers.read(text, unit, line, false), unit, lengthMs, file, line));
  const day: Day = { line, lengthMs, milliWh, isEstimated: false };
  applyQuality(day, { line, cells: ["400", "1", String(count), cells[qualityAt] ?? ""] }, file);
  const startMs = Date.parse(date) - MARKET_TIME.offsetMs;
  const earlier = stream.days.get(startMs);
  if (earlier !== undefined && earlier.milliWh.join() !== milliWh.join())
    throw file.invalid(
      line,
      `${date} of channel ${stream.suffix} is also in line ${earlier.line}, with different values`,
      "remove the outdated record",
    );
  if (earlier !== undefined) parsed.duplicates += 1;
  stream.days.set(startMs, day);
  return day;
}

/** Applies a 400 record. N marks values that do not exist, and E, F and S mark estimated values. */
function applyQuality(day: Day, { cells, line }: Row, file: SeriesFile): void {
  const [, first = "", last = "", quality = ""] = cells;
  if (!(1 <= Number(first) && Number(first) <= Number(last) && Number(last) <= day.milliWh.length))
    throw file.invalid(
      line,
      `the 400 record names intervals outside the ${day.milliWh.length} of its day`,
      AGAIN,
    );
  if (/^N/i.test(quality)) day.milliWh.fill(Number.NaN, Number(first) - 1, Number(last));
  day.isEstimated ||= /^[EFS]/i.test(quality);
}

function fileOf({ file, streams, units, ignored, duplicates }: Parsed, intervalMs: number): MeterFile {
  const days = [...streams.values()].flatMap((stream) => [...stream.days.values()]);
  const spanMs = (stream: Stream) => Math.max(...stream.days.keys()) - Math.min(...stream.days.keys());
  checkSize(file, [...streams.values()].filter((stream) => stream.days.size > 0).map(spanMs), intervalMs);
  const estimated = days.filter(({ isEstimated }) => isEstimated).length;
  return {
    path: file.name,
    format: "nem12",
    channels: [...streams.values()].map((stream) => channelOf(stream, intervalMs)),
    columns: [...new Set([...streams.values()].map(({ suffix }) => suffix))],
    rows: days.length + duplicates,
    lengthsMs: [...new Set(days.map(({ lengthMs }) => lengthMs))],
    units: [...units],
    marks: "start",
    timeZone: MARKET_TIME.name,
    notes: [
      ignored.size > 0 &&
        `Channels that are neither import nor export were not read: ${[...ignored].join(", ")}.`,
      duplicates > 0 && `Repeated rows count once (${counted(duplicates, "row")}).`,
      estimated > 0 && `The utility estimated values in ${counted(estimated, "row")}.`,
    ].filter((note) => note !== false),
  };
}

function channelOf({ nmi, suffix, days }: Stream, intervalMs: number): Channel {
  const slots = [...days]
    .sort(([one], [other]) => one - other)
    .flatMap(([dayMs, { lengthMs, milliWh }]) =>
      milliWh.map((value, at) => ({ startMs: dayMs + at * lengthMs, lengthMs, value })),
    );
  const series = resample(slots, (index) => slots[index]?.value ?? Number.NaN, intervalMs);
  return {
    owner: nmi,
    flow: FLOW_OF[suffix.charAt(0)] ?? "used",
    series,
    isPartTime: false,
    isGridMeter: true,
  };
}
