/**
 * Reads Swiss SDAT-CH messages of the type E66. Each block of a message has one product of one metering point.
 *
 * @source docs/reference/operator-files.md
 */

import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import { MINUTE_MS } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import { readTime } from "../../../input/typedTime.ts";
import { elementsAt, readXml, textAt, type XmlElement } from "../../../input/xmlElements.ts";
import type { OperatorFile, PointSeries } from "../operatorFile.ts";
import { virtualPoints } from "../virtualPoints.ts";
import { ESTIMATED, energyOf, MEASURED, PROVISIONAL, pointOf } from "./cells.ts";
import type { Reading } from "./reading.ts";

/** Null is the energy that was not shared, which follows from the other two. */
const PRODUCTS = new Map<string, "metered" | "shared" | null>([
  ["8716867000030", "metered"],
  ["2404050010123", "shared"],
  ["2404050010124", null],
]);
const CONDITIONS = new Map([
  ["", MEASURED],
  ["56", ESTIMATED],
  ["21", PROVISIONAL],
]);
/** Communities did not exist earlier, so a time in another century is a fault. */
const YEARS = /^20/;
const CANCELLATION = "1";
const REPLACEMENT = "5";
const ORIGINAL = "9";
/** In all messages together. Blocks of a day's quarter hours reach the limit on bytes before this one. */
const MAX_BLOCKS = 50_000;

export type SdatDocument = { readonly name: string; readonly bytes: Uint8Array };
type Message = {
  readonly createdMs: number;
  readonly isCancellation: boolean;
  readonly blocks: readonly Block[];
};
type Block = Pick<PointSeries, "point" | "direction"> & {
  readonly product: "metered" | "shared" | null;
  readonly startMs: number;
  readonly endMs: number;
  readonly stepMs: number;
  /** The observations: their intervals counted from 0, their energy and their quality. */
  readonly places: readonly number[];
  readonly values: readonly number[];
  readonly qualities: readonly number[];
};
type DatedBlock = Block & Pick<Message, "createdMs">;

/** Reads one message or several. Where several have a value, the newest counts. */
export function* readSdat(
  documents: Iterable<SdatDocument>,
  reading: Reading,
): Pausable<Omit<OperatorFile, "warnings">> {
  const messages: Message[] = [];
  let blockCount = 0;
  const countBlock = () => {
    if (++blockCount > MAX_BLOCKS) throw reading.refused("size", msg`has more than ${MAX_BLOCKS} blocks`);
  };
  for (const document of documents) {
    messages.push(yield* messageOf(document, reading, countBlock));
    yield;
  }
  messages.sort((one, other) => one.createdMs - other.createdMs);
  const isCancellation = messages.some((message) => message.isCancellation);
  if (isCancellation && !messages.every((message) => message.isCancellation))
    throw reading.refused(
      "invalid",
      msg`has both values and cancellations, which must be imported separately`,
    );
  const points = new Map<string, DatedBlock[]>();
  for (const block of messages.flatMap(({ blocks, createdMs }) =>
    blocks.map((one) => ({ ...one, createdMs })),
  )) {
    const key = `${block.point} ${block.direction}`;
    if (points.get(key)?.push(block) === undefined) reading.checkSize(points.set(key, [block]).size, 0);
  }
  // A series has one period, which would also withdraw the time between two cancelled periods.
  if (isCancellation && [...points.values()].some((blocks) => new Set(blocks.map(periodOf)).size > 1))
    throw reading.refused(
      "invalid",
      msg`cancels several periods of one metering point, which must be imported separately`,
    );
  const series = yield* mapPausably([...points.values()], (blocks) => seriesOf(blocks, reading), {
    every: 1,
  });
  const meters = virtualPoints(series).map(({ meter }) => meter);
  for (const one of series)
    if (!isCancellation && one.shared.every(Number.isNaN) && !meters.includes(one))
      reading.warn(msg`The file has no shared energy for a point`, msg`point ${one.point}`);
  return { layout: "sdat", createdMs: messages.at(-1)?.createdMs ?? null, isCancellation, series };
}

function* messageOf(
  { name, bytes }: SdatDocument,
  whole: Reading,
  countBlock: () => void,
): Pausable<Message> {
  const reading = whole.within(name);
  const blocks: Block[] = [];
  let header: Omit<Message, "blocks"> | undefined;
  let seen = noObservations();
  const InstanceDocument = (element: XmlElement) => {
    const status = textAt(element, "Status");
    if (![CANCELLATION, REPLACEMENT, ORIGINAL].includes(status))
      throw reading.invalid(element.line, msg`the message has the unknown status ${quoted(status)}`);
    header = { createdMs: instantAt(element, "Creation", reading), isCancellation: status === CANCELLATION };
  };
  const Observation = (element: XmlElement) => {
    reading.checkSize(0, seen.places.length + 1);
    const condition = textAt(element, "Condition");
    if (!CONDITIONS.has(condition))
      reading.warn(msg`The unknown condition ${quoted(condition)} counts as provisional`, element.line);
    seen.places.push(Number(textAt(element, "Position/Sequence")) - 1);
    seen.values.push(energyOf(textAt(element, "Volume"), element.line, reading));
    seen.qualities.push(CONDITIONS.get(condition) ?? PROVISIONAL);
  };
  const MeteringData = (element: XmlElement) => {
    countBlock();
    const startMs = instantAt(element, "Interval/StartDateTime", reading);
    const endMs = instantAt(element, "Interval/EndDateTime", reading);
    blocks.push(blockOf(element, { startMs, endMs, ...seen }, reading));
    seen = noObservations();
  };
  yield* readXml(bytes, { InstanceDocument, Observation, MeteringData }, reading.refuseArchive);
  if (header === undefined) throw reading.refused("invalid", msg`has no element InstanceDocument`);
  const keys = blocks.flatMap((block) =>
    block.product ? `${block.point} ${block.direction} ${block.product} ${periodOf(block)}` : [],
  );
  if (new Set(keys).size < keys.length)
    throw reading.refused("invalid", msg`has two blocks for one point, product and period`);
  return { ...header, blocks };
}

/** A time without an offset is in UTC. */
function instantAt(element: XmlElement, path: string, reading: Reading): number {
  const text = textAt(element, path);
  const read = readTime(text.replace(/(?<=:\d\d[+-]\d\d)(?=\d\d$)/, ":"));
  if ("value" in read && YEARS.test(read.value.date)) return read.value.atMs;
  throw reading.invalid(element.line, msg`${quoted(text)} is not a valid time`);
}

function noObservations(): Record<"places" | "values" | "qualities", number[]> {
  return { places: [], values: [], qualities: [] };
}

function periodOf({ startMs, endMs }: Block): string {
  return `${startMs} ${endMs}`;
}

function blockOf(
  element: XmlElement,
  read: Omit<Block, "point" | "direction" | "product" | "stepMs">,
  reading: Reading,
): Block {
  const { line } = element;
  const consumer = textAt(element, "ConsumptionMeteringPoint/VSENationalID");
  const point = pointOf(consumer || textAt(element, "ProductionMeteringPoint/VSENationalID"), line, reading);

  const [id] = elementsAt(element, "Product/ID");
  const code = (id?.children[0] ?? id)?.text.trim() ?? "";
  const unit = textAt(element, "Product/MeasureUnit");
  const product = PRODUCTS.get(code) ?? null;
  if (!PRODUCTS.has(code)) reading.warn(msg`The product ${quoted(code)} was not read`, msg`point ${point}`);
  if (product !== null && unit.toUpperCase() !== "KWH")
    throw reading.invalid(line, msg`the unit ${quoted(unit)} is not kWh`);

  const minutes =
    textAt(element, "Resolution/Unit") === "MIN" ? textAt(element, "Resolution/Resolution") : "";
  if (!/^[1-9]\d{0,3}$/.test(minutes))
    throw reading.invalid(line, msg`the resolution is not a number of minutes`);
  const stepMs = Number(minutes) * MINUTE_MS;

  // The values carry only sequence numbers, so a wrong period or number would put energy into another
  // interval.
  const count = (read.endMs - read.startMs) / stepMs;
  if (!Number.isInteger(count) || count < 1)
    throw reading.invalid(line, msg`the period is not a whole number of intervals`);
  const isInside = (place: number) => Number.isInteger(place) && place >= 0 && place < count;
  if (!read.places.every(isInside) || new Set(read.places).size < read.places.length)
    throw reading.invalid(line, msg`a sequence number is repeated or lies outside the period`);

  return { ...read, point, direction: consumer ? "consumption" : "generation", product, stepMs };
}

/** Combines the blocks of one point and direction, which are in the order of their creation. */
function seriesOf(blocks: readonly DatedBlock[], reading: Reading): PointSeries {
  const { point, direction, stepMs } = blocks[0] as Block;
  const startMs = blocks.reduce((first, block) => Math.min(first, block.startMs), Infinity);
  const length = (blocks.reduce((last, block) => Math.max(last, block.endMs), 0) - startMs) / stepMs;
  if (blocks.some((block) => block.stepMs !== stepMs || (block.startMs - startMs) % stepMs !== 0))
    throw reading.refused("invalid", msg`has intervals of ${point} that do not fit each other`);
  reading.reserve(length);
  const createdMs = new Float64Array(length);
  const valuesOf = (product: Block["product"]) => {
    const energy = new Float64Array(length).fill(Number.NaN);
    const quality = new Uint8Array(length);
    for (const block of blocks.filter((one) => one.product === product))
      for (const [at, place] of block.places.entries()) {
        const index = (block.startMs - startMs) / stepMs + place;
        energy[index] = block.values[at] as number;
        quality[index] = block.qualities[at] as number;
        if (product === "shared") createdMs[index] = block.createdMs;
      }
    return { energy, quality };
  };
  const metered = valuesOf("metered");
  const shared = valuesOf("shared");
  return {
    point,
    direction,
    holder: null,
    edgesMs: Float64Array.from({ length: length + 1 }, (_, index) => startMs + index * stepMs),
    metered: blocks.some(({ product }) => product === "metered") ? metered.energy : null,
    eligible: null,
    shared: shared.energy,
    quality: shared.quality.map((quality, index) => Math.max(quality, metered.quality[index] as number)),
    meteredQuality: metered.quality,
    createdMs,
  };
}
