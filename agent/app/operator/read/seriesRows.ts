/** Collects the rows of a table in the file's order, and turns them into series in the order of time. */

import { DAY_MS, HOUR_MS } from "../../../core/units.ts";
import { msg } from "../../../input/message.ts";
import type { PointSeries } from "../operatorFile.ts";
import { type FileTime, QUARTER_HOUR_MS } from "./cells.ts";
import { MAX_VALUES, type Reading } from "./reading.ts";

/** The quarter hours of the longest month. With room for these, a table of many points is seldom copied. */
const MONTH_ROWS = 31 * 96 + 4;
/** Operators round meter readings to whole Wh, so a difference of two values can be this far below zero. */
const ROUNDING_MILLI_WH = 1_000;

export type PointName = Pick<PointSeries, "point" | "direction" | "holder">;
/** The values of one point in one row, in mWh. */
export type RowValues = {
  readonly metered: number;
  readonly eligible: number;
  readonly shared: number;
  readonly quality: number;
};
type Row = { readonly line: number; readonly startMs: number; readonly endMs: number };
/** `eligible` is allocated only when it first differs from `metered`. */
type Columns = {
  metered: Float64Array;
  eligible: Float64Array | null;
  shared: Float64Array;
  quality: Uint8Array;
};

/** The rows of points that have the same intervals. */
export class SeriesRows {
  readonly #points: readonly PointName[];
  readonly #reading: Reading;
  readonly #rows: Row[] = [];
  /** The instants of a repeated hour that a row has taken, each with that row. */
  readonly #taken = new Map<number, number>();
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

  /**
   * Adds a row with the values of each point. Of two rows with the same local time, the one that comes first in
   * the file's direction is summer time.
   */
  add(line: number, from: FileTime, endOf: (startMs: number) => number, values: readonly RowValues[]): void {
    const startMs = this.#startOf(from);
    if (startMs === undefined) {
      if (values.some(({ metered, shared }) => metered > 0 || shared > 0))
        throw this.#reading.invalid(
          line,
          msg`the row has energy at a time that the change to summer time skips`,
        );
      this.#reading.warn(msg`A row without energy was left out, because summer time skips its time`, line);
      return;
    }
    if (from.instantsMs.length > 1) this.#taken.set(startMs, this.#rows.length);
    this.#push({ line, startMs, endMs: endOf(startMs) }, values);
  }

  /** Adds the quarter hour that begins at `from`. The first one checks the size that the file states. */
  addQuarterHour(line: number, from: FileTime, values: readonly RowValues[]): void {
    if (this.#rows.length === 0)
      this.#reading.checkSize(0, values.length * ((this.#reading.lastLine ?? line) - line + 1));
    if (from.atMs % QUARTER_HOUR_MS !== 0)
      throw this.#reading.invalid(line, msg`the row does not begin at a quarter hour`);
    this.add(line, from, (startMs) => startMs + QUARTER_HOUR_MS, values);
  }

  /** Returns the series. Intervals between the rows have missing values. */
  finish(): readonly PointSeries[] {
    if (this.#rows.length === 0) return [];
    this.#completeRepeatedHours();
    const { edgesMs, places } = this.#intervals();
    const count = edgesMs.length - 1;
    const isInOrder = places.every((place, row) => place === row);
    return this.#columns.map((read, at) => {
      const columns = isInOrder ? read : moved(read, places, count);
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

  #startOf({ instantsMs }: FileTime): number | undefined {
    if (instantsMs.length < 2) return instantsMs[0];
    const inOrder = this.#isDescendingAt(Math.max(...instantsMs)) ? instantsMs.toReversed() : instantsMs;
    return inOrder.find((instantMs) => !this.#taken.has(instantMs)) ?? inOrder[0];
  }

  #push({ line, startMs, endMs }: Row, values: readonly RowValues[]): void {
    const row = this.#rows.push({ line, startMs, endMs }) - 1;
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

  /**
   * A file may have the hour that the clocks repeat only once. Its rows then hold the energy of both hours, so the
   * other hour adds nothing. A value that is missing in the written hour is missing in both.
   */
  #completeRepeatedHours(): void {
    const rowAt = (row: number) => this.#rows[row] as Row;
    const dayOf = (row: number) => Math.round(rowAt(row).startMs / DAY_MS);
    const taken = [...this.#taken.values()];
    for (const day of new Set(taken.map(dayOf))) {
      const written = taken.filter((row) => dayOf(row) === day);
      const fromMs = Math.min(...written.map((row) => rowAt(row).startMs));
      const toMs = Math.max(...written.map((row) => rowAt(row).endMs));
      const isOnlyGap = (gapMs: number) =>
        this.#rows.some(({ endMs }) => endMs === gapMs) &&
        this.#rows.some(({ startMs }) => startMs === gapMs + HOUR_MS) &&
        !this.#rows.some(({ startMs, endMs }) => startMs < gapMs + HOUR_MS && gapMs < endMs);
      const shiftMs = this.#isDescendingAt(toMs - 1) ? -HOUR_MS : HOUR_MS;
      if (toMs - fromMs !== HOUR_MS || !isOnlyGap(fromMs + shiftMs)) continue;
      for (const row of written) {
        const { line, startMs, endMs } = rowAt(row);
        const zeros = this.#columns.map(({ metered, eligible, shared, quality }) => ({
          metered: 0 * (metered[row] as number),
          eligible: 0 * ((eligible ?? metered)[row] as number),
          shared: 0 * (shared[row] as number),
          quality: quality[row] as number,
        }));
        this.#push({ line, startMs: startMs + shiftMs, endMs: endMs + shiftMs }, zeros);
      }
      this.#reading.warn(
        msg`The hour that the clocks repeat appears only once, so its values count as the energy of both hours`,
        rowAt(written[0] as number).line,
      );
    }
  }

  #isDescendingAt(atMs: number): boolean {
    return (this.#rows[0]?.startMs ?? 0) > atMs;
  }

  #checked(milliWh: number, line: number): number {
    if (milliWh >= -ROUNDING_MILLI_WH) return Math.max(0, milliWh);
    if (milliWh < 0) this.#reading.warn(msg`Values that give negative energy count as missing`, line);
    return Number.NaN;
  }

  #grow(): void {
    const places = Array.from({ length: this.#capacity }, (_, row) => row);
    this.#capacity *= 2;
    this.#columns = this.#columns.map((columns) => moved(columns, places, this.#capacity));
  }

  /** Returns the edges of all intervals, and the interval of each row. */
  #intervals(): { readonly edgesMs: Float64Array; readonly places: readonly number[] } {
    const sorted = [...this.#rows.entries()].sort(([, one], [, other]) => one.startMs - other.startMs);
    const edges: number[] = [];
    const places: number[] = this.#rows.map(() => 0);
    for (const [at, [row, { line, startMs, endMs }]] of sorted.entries()) {
      places[row] = edges.push(startMs) - 1;
      const next = sorted[at + 1]?.[1];
      if (next === undefined) edges.push(endMs);
      const gapMs = (next?.startMs ?? endMs) - endMs;
      if (next !== undefined && gapMs < 0) {
        const fix = msg`remove the repeated row, or download the file again`;
        throw this.#reading.invalid(next.line, msg`the row's time overlaps that of line ${line}`, fix);
      }
      // A gap between short intervals is divided like them, so that a later file can fill a part of it.
      const stepMs = endMs - startMs <= HOUR_MS && gapMs % (endMs - startMs) === 0 ? endMs - startMs : gapMs;
      if (gapMs > 0) this.#reading.reserve((gapMs / stepMs) * this.#points.length);
      for (let edgeMs = endMs; edgeMs < endMs + gapMs; edgeMs += stepMs) edges.push(edgeMs);
    }
    return { edgesMs: Float64Array.from(edges), places };
  }
}

function missing(length: number): Float64Array {
  return new Float64Array(length).fill(Number.NaN);
}

/** Copies each row to its place in new columns. */
function moved(
  { metered, eligible, shared, quality }: Columns,
  places: readonly number[],
  length: number,
): Columns {
  const copy = <Column extends Float64Array | Uint8Array>(from: Column, to: Column) => {
    for (const [row, place] of places.entries()) to[place] = from[row] as number;
    return to;
  };
  return {
    metered: copy(metered, missing(length)),
    eligible: eligible && copy(eligible, missing(length)),
    shared: copy(shared, missing(length)),
    quality: copy(quality, new Uint8Array(length)),
  };
}
