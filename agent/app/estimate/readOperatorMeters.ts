/** Takes the import and export of each metering point from a grid operator's file, for an estimate. */
import { readInputFile } from "../../files/inputFile.ts";
import { isTimeZone, LocalTime } from "../../input/localTime.ts";
import { SeriesFile } from "../../input/series/seriesFile.ts";
import { usageError } from "../failures/appError.ts";
import type { OperatorFile } from "../operator/operatorFile.ts";
import { SCHEMES } from "../operator/schemes/schemes.ts";
import { type VirtualPoint, virtualPoints } from "../operator/virtualPoints.ts";
import { counted, EstimateError } from "./estimateError.ts";
import {
  type Channel,
  checkSize,
  METER_DATA,
  type MeterFile,
  type ReadOptions,
} from "./meterData/meterFile.ts";
import { MAX_FILE_BYTES } from "./meterData/readMeterFile.ts";
import { listed } from "./meterData/readTable.ts";
import { resample } from "./meterData/series.ts";
import { provisionalReadings, slotsOf } from "./operatorReadings.ts";

/** SDAT messages give their times in UTC. */
const LAYOUT_ZONES = { eda: SCHEMES.at.timeZone, edc: SCHEMES.cz.timeZone, sdat: null } as const;

/**
 * Reads an operator's file. Returns null for any other file, and if the user has named the columns.
 *
 * @throws FileError; OperatorFileError; EstimateError; AppError `CLI_USAGE`
 */
export async function readOperatorMeters(path: string, options: ReadOptions): Promise<MeterFile | null> {
  if (options.named !== null) return null;
  const { isOperatorFile, readOperatorFile } = await import("../operator/read/readOperatorFile.ts");
  const input = { name: path, bytes: await readInputFile(path, MAX_FILE_BYTES) };
  if (!(await isOperatorFile(input))) return null;
  const timeZone = options.zoneOf(undefined).name;
  if (!isTimeZone(timeZone))
    throw usageError(
      `the offset ${timeZone} cannot be used for ${path}`,
      "give --file-time-zone a name, such as Europe/Vienna",
    );
  const file = await readOperatorFile(input, { timeZone });
  const ofLayout = file.layout === "plain" ? timeZone : LAYOUT_ZONES[file.layout];
  const time = new LocalTime(ofLayout ?? SCHEMES.ch.timeZone);
  return { ...meterFileOf(path, file, options.intervalMs, time), timeZone: ofLayout };
}

function meterFileOf(
  path: string,
  file: OperatorFile,
  intervalMs: number,
  time: LocalTime,
): Omit<MeterFile, "timeZone"> {
  checkSize(
    new SeriesFile(path, METER_DATA),
    file.series.map(({ edgesMs }) => (edgesMs.at(-1) ?? 0) - (edgesMs[0] ?? 0)),
    intervalMs,
  );
  const lengthsMs = new Set<number>();
  const pairs = virtualPoints(file.series);
  const meters = file.series.filter((one) => !pairs.some(({ virtual }) => virtual === one));
  const provisional = provisionalReadings(time);
  const read = (file.isCancellation ? [] : meters).flatMap((one) => {
    const slots = provisional.withoutPlaceholders(slotsOf(one));
    for (const { lengthMs } of slots) lengthsMs.add(lengthMs);
    const series = resample(slots, (at) => slots[at]?.milliWh ?? Number.NaN, intervalMs);
    const flow = one.direction === "consumption" ? "used" : "made";
    const channel: Channel = {
      owner: one.holder ?? one.point,
      flow,
      series,
      isPartTime: false,
      isGridMeter: true,
    };
    return series.to > series.from ? [{ channel, point: one.point, rows: slots.length }] : [];
  });
  if (read.length === 0)
    throw new EstimateError("ESTIMATE_DATA_INVALID", {
      path,
      why: `${path} has no import or export by the hour or shorter`,
      fix: "ask the grid operator for the readings of each interval",
    });
  return {
    path,
    format: "operator",
    channels: read.map(({ channel }) => channel),
    columns: [...new Set(read.map(({ point }) => point))],
    rows: Math.max(...read.map(({ rows }) => rows)),
    lengthsMs: [...lengthsMs],
    units: ["kWh"],
    marks: "start",
    notes: [...provisional.notes(), ...notesOn(file, pairs, meters.length - read.length), ...file.warnings],
  };
}

function notesOn(
  { series }: OperatorFile,
  pairs: readonly VirtualPoint[],
  unread: number,
): readonly string[] {
  return [
    pairs.length > 0 &&
      `Virtual metering points repeat the export of a meter, and are left out: ${listed(pairs.map(({ virtual }) => virtual.point))}.`,
    series.some(({ holder }) => holder !== null) && "Metering points with the same holder are one home.",
    unread > 0 && `The estimate leaves out ${counted(unread, "metering point")} without readings.`,
    series.some(({ eligible }) => eligible !== null) &&
      "The participation factors in the file are not applied. Give them with --shares.",
  ].filter((note) => note !== false);
}
