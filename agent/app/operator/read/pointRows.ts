/** Keeps the values of metering points in the order of a table's rows, and turns them into series. */

import { HOUR_MS } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import type { Slot } from "../../../input/series/slotLengths.ts";
import type { Timeline } from "../../../input/series/timeline.ts";
import type { PointSeries } from "../operatorFile.ts";
import { MAX_VALUES, type Reading } from "./reading.ts";

/** The quarter hours of the longest month. With room for these, a table of many points is seldom copied. */
const MONTH_ROWS = 31 * 96 + 4;
/** Operators round meter readings to whole Wh, so a difference of two values can be this far below zero. */
const ROUNDING_MILLI_WH = 1_000;
/** Stands for the row of an interval that the table lacks. */
const NO_ROW = -1;

export type PointName = Pick<PointSeries, "point" | "direction" | "holder">;
/** The values of one point in one row, in mWh. */
export type RowValues = {
  readonly metered: number;
  readonly eligible: number;
  readonly shared: number;
  readonly quality: number;
};
/** `eligible` is allocated only when it first differs from `metered`. */
type Columns = {
  metered: Float64Array;
  eligible: Float64Array | null;
  shared: Float64Array;
  quality: Uint8Array;
};

/** The rows of points that have the same intervals. */
export class PointRows {
  readonly #points: readonly PointName[];
  readonly #reading: Reading;
  readonly #lines: number[] = [];
  #columns: Columns[];
  #capacity: number;

  constructor(points: readonly PointName[], reading: Reading) {
    reading.checkSize(points.length, 0);
    this.#points = points;
    this.#reading = reading;
    const rows = points.length > 2 ? Math.min(MONTH_ROWS, Math.ceil(MAX_VALUES / points.length)) : 1;
    this.#capacity = rows;
    this.#columns = points.map(() => ({
      metered: missing(rows),
      eligible: null,
      shared: missing(rows),
      quality: new Uint8Array(rows),
    }));
  }

  /** Adds a row with the values of each point. */
  add(line: number, values: readonly RowValues[]): void {
    const row = this.#lines.push(line) - 1;
    this.#reading.reserve(values.length);
    if (row === this.#capacity) this.#grow();
    for (const [at, columns] of this.#columns.entries()) {
      const { metered, eligible, shared, quality } = values[at] as RowValues;
      columns.metered[row] = this.#checked(metered, line);
      if (!Object.is(eligible, metered)) columns.eligible ??= columns.metered.slice();
      if (columns.eligible !== null) columns.eligible[row] = this.#checked(eligible, line);
      columns.shared[row] = this.#checked(shared, line);
      columns.quality[row] = quality;
    }
  }

  /** Returns the energies of all points in a row. */
  energiesAt(row: number): readonly number[] {
    return this.#columns.flatMap(({ metered, shared }) => [metered[row] as number, shared[row] as number]);
  }

  /** Returns the series in the order of time. Intervals between the rows have missing values. */
  seriesOn(timeline: Timeline): readonly PointSeries[] {
    if (timeline.slots.length === 0) return [];
    const { edgesMs, rows } = this.#intervals(this.#withRepeatedHours(timeline));
    const count = rows.length;
    const isInOrder = rows.every((row, interval) => row === interval);
    return this.#columns.map((read, at) => {
      const columns = isInOrder ? read : picked(read, rows, count);
      return {
        ...(this.#points[at] as PointName),
        edgesMs,
        metered: columns.metered.subarray(0, count),
        eligible: columns.eligible?.subarray(0, count) ?? null,
        shared: columns.shared.subarray(0, count),
        quality: columns.quality.subarray(0, count),
      };
    });
  }

  /**
   * A file may have the hour that the clocks repeat only once. Its rows then hold the energy of both hours, so the
   * other hour adds nothing.
   */
  #withRepeatedHours({ slots, beforeClocksWentBack }: Timeline): readonly Slot[] {
    const inSummerTime = slots.filter(({ row }) => beforeClocksWentBack.has(row));
    return slots.flatMap((slot, at) => {
      const endMs = slot.startMs + slot.lengthMs;
      if (!beforeClocksWentBack.has(slot.row) || slots[at + 1]?.startMs !== endMs + HOUR_MS) return slot;

      const written = inSummerTime.filter(({ startMs }) => endMs - HOUR_MS <= startMs && startMs < endMs);
      if (written[0]?.startMs !== endMs - HOUR_MS) return slot;
      this.#reading.warn(
        msg`The hour that the clocks repeat appears only once, so its values count as the energy of both hours`,
        this.#lines[written[0].row],
      );
      return [slot, ...written.map((one) => this.#addZerosAfter(one))];
    });
  }

  /** Adds a row without energy one hour after a slot. A value that is missing in the slot is missing in both. */
  #addZerosAfter({ row, startMs, lengthMs }: Slot): Slot {
    const zeros = this.#columns.map(({ metered, eligible, shared, quality }) => ({
      metered: 0 * (metered[row] as number),
      eligible: 0 * ((eligible ?? metered)[row] as number),
      shared: 0 * (shared[row] as number),
      quality: quality[row] as number,
    }));
    this.add(this.#lines[row] as number, zeros);
    return { row: this.#lines.length - 1, startMs: startMs + HOUR_MS, lengthMs };
  }

  #checked(milliWh: number, line: number): number {
    if (milliWh >= -ROUNDING_MILLI_WH) return Math.max(0, milliWh);
    if (milliWh < 0) this.#reading.warn(msg`Values that give negative energy count as missing`, line);
    return Number.NaN;
  }

  #grow(): void {
    const rows = Array.from({ length: this.#capacity }, (_, row) => row);
    this.#capacity *= 2;
    this.#columns = this.#columns.map((columns) => picked(columns, rows, this.#capacity));
  }

  /** Returns the edges of all intervals, and the row of each interval. */
  #intervals(slots: readonly Slot[]): { readonly edgesMs: Float64Array; readonly rows: readonly number[] } {
    const edges: number[] = [];
    const rows: number[] = [];
    for (const [at, { row, startMs, lengthMs }] of slots.entries()) {
      edges.push(startMs);
      rows.push(row);

      const endMs = startMs + lengthMs;
      const gapMs = (slots[at + 1]?.startMs ?? endMs) - endMs;
      if (at === slots.length - 1) edges.push(endMs);

      // A gap between short intervals is divided like them, so that a later file can fill a part of it.
      const stepMs = lengthMs <= HOUR_MS && gapMs % lengthMs === 0 ? lengthMs : gapMs;
      if (gapMs > 0) this.#reading.reserve((gapMs / stepMs) * this.#points.length);
      for (let edgeMs = endMs; edgeMs < endMs + gapMs; edgeMs += stepMs) {
        edges.push(edgeMs);
        rows.push(NO_ROW);
      }
    }
    return { edgesMs: Float64Array.from(edges), rows };
  }
}

function missing(length: number): Float64Array {
  return new Float64Array(length).fill(Number.NaN);
}

/** Copies these rows, in their order, to the beginning of new columns. */
function picked(
  { metered, eligible, shared, quality }: Columns,
  rows: readonly number[],
  length: number,
): Columns {
  const copy = <Column extends Float64Array | Uint8Array>(from: Column, to: Column) => {
    for (const [place, row] of rows.entries()) if (row !== NO_ROW) to[place] = from[row] as number;
    return to;
  };
  return {
    metered: copy(metered, missing(length)),
    eligible: eligible && copy(eligible, missing(length)),
    shared: copy(shared, missing(length)),
    quality: copy(quality, new Uint8Array(length)),
  };
}
