/**
 * Reads Australia's NEM12 format. A 200 record starts a channel, a 300 record holds one day of it, and 400
 * records give the quality of parts of that day.
 *
 * @source AEMO, Meter Data File Format Specification NEM12 & NEM13
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../core/units.ts";
import { isDate } from "../../../input/calendar.ts";
import { cellsOf } from "../../../input/tableFile.ts";
import { counted, invalidData, type Place, quoted, tooMany } from "../estimateError.ts";
import { type NumberReader, numberReader, type Unit, unitNamed } from "./energyValues.ts";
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
 * Reads the records from the first 200 record on, which is at `firstAt` in `lines`.
 *
 * @throws EstimateError `ESTIMATE_DATA_INVALID`, `ESTIMATE_TOO_LARGE`
 */
export function readNem12(
  source: { readonly path: string; readonly lines: readonly string[]; readonly separator: string },
  firstAt: number,
  intervalMs: number,
): MeterFile {
  const { path, lines, separator } = source;
  const parsed: Parsed = { streams: new Map(), units: new Set(), ignored: new Set(), duplicates: 0 };
  const numbers = numberReader(path);
  let header: Header | null = null;
  let day: Day | null = null;
  for (let at = firstAt; at < lines.length; at += 1) {
    const place = { path, line: at + 1 };
    const cells = cellsOf(lines, at, separator)?.cells ?? [lines[at] ?? ""];
    const [record = ""] = cells;
    if (record === "200") [header, day] = [headerOf(cells, place, parsed), null];
    else if (record === "300") day = header && addDay(header, cells, place, numbers, parsed);
    else if (record === "400" && day !== null) applyQuality(day, cells, place);
    else if (!/^(100|400|500|900)$/.test(record) && cells.filter((cell) => cell !== "").length > 1)
      throw invalidData(place, `${quoted(record)} is not a NEM12 record`, AGAIN);
  }
  if (parsed.streams.size > 0) return fileOf(path, parsed, intervalMs);
  throw invalidData(
    { path, line: firstAt + 1 },
    `the file has no import or export, only the channels ${[...parsed.ignored].join(", ")}`,
    "ask for the channels whose suffix begins with E or B",
  );
}

function headerOf(
  cells: readonly string[],
  place: Place,
  { streams, units, ignored }: Parsed,
): Header | null {
  const [, nmi = "", , , suffixText = "", , , unitText = "", minutes = ""] = cells;
  const suffix = suffixText.toUpperCase();
  const unit = unitNamed(unitText);
  const lengthMs = Number(minutes) * MINUTE_MS;
  if (!isNem12Channel(cells) || HOUR_MS % lengthMs !== 0)
    throw invalidData(place, "the 200 record has no channel suffix or no valid interval length", AGAIN);
  if (FLOW_OF[suffix.charAt(0)] === undefined) {
    ignored.add(suffix);
    return null;
  }
  if (unit === undefined)
    throw invalidData(place, `channel ${suffix} has the unknown unit ${quoted(unitText)}`, AGAIN);
  const stream = streams.get(`${nmi} ${suffix}`) ?? { nmi, suffix, days: new Map() };
  streams.set(`${nmi} ${suffix}`, stream);
  if (streams.size > MAX_REGISTERS) throw tooMany(place.path, `${MAX_REGISTERS} channels`);
  units.add(unit);
  return { stream, unit, lengthMs };
}

function addDay(
  { stream, unit, lengthMs }: Header,
  cells: readonly string[],
  place: Place,
  numbers: NumberReader,
  parsed: Parsed,
): Day {
  const date = (cells[1] ?? "").replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3");
  if (!/^(199|20\d)\d-\d\d-/.test(date) || !isDate(date))
    throw invalidData(place, `${quoted(cells[1] ?? "")} is not a date such as 20260131`, AGAIN);
  const count = DAY_MS / lengthMs;
  const qualityAt = cells.findIndex((cell) => QUALITY.test(cell));
  if (qualityAt !== count + 2)
    throw invalidData(
      place,
      `the 300 record does not have ${count} values and a quality flag, as its 200 record requires`,
      AGAIN,
    );
  const milliWh = cells
    .slice(2, qualityAt)
    .map((text) => checkedMilliWh(numbers.read(text, unit, place.line), unit, lengthMs, () => place));
  const day: Day = { line: place.line, lengthMs, milliWh, isEstimated: false };
  applyQuality(day, ["400", "1", String(count), cells[qualityAt] ?? ""], place);
  const startMs = Date.parse(date) - MARKET_TIME.offsetMs;
  const earlier = stream.days.get(startMs);
  if (earlier !== undefined && earlier.milliWh.join() !== milliWh.join())
    throw invalidData(
      place,
      `${date} of channel ${stream.suffix} is also in line ${earlier.line}, with different values`,
      "remove the outdated record",
    );
  if (earlier !== undefined) parsed.duplicates += 1;
  stream.days.set(startMs, day);
  return day;
}

/** Applies a 400 record. N marks values that do not exist, and E, F and S mark estimated values. */
function applyQuality(
  day: Day,
  [, first = "", last = "", quality = ""]: readonly string[],
  place: Place,
): void {
  if (!(1 <= Number(first) && Number(first) <= Number(last) && Number(last) <= day.milliWh.length))
    throw invalidData(
      place,
      `the 400 record names intervals outside the ${day.milliWh.length} of its day`,
      AGAIN,
    );
  if (/^N/i.test(quality)) day.milliWh.fill(Number.NaN, Number(first) - 1, Number(last));
  day.isEstimated ||= /^[EFS]/i.test(quality);
}

function fileOf(
  path: string,
  { streams, units, ignored, duplicates }: Parsed,
  intervalMs: number,
): MeterFile {
  const days = [...streams.values()].flatMap((stream) => [...stream.days.values()]);
  const spanMs = (stream: Stream) => Math.max(...stream.days.keys()) - Math.min(...stream.days.keys());
  checkSize(path, [...streams.values()].filter((stream) => stream.days.size > 0).map(spanMs), intervalMs);
  const estimated = days.filter(({ isEstimated }) => isEstimated).length;
  return {
    path,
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
