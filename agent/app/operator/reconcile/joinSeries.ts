/**
 * Joins the series of several files interval by interval. The readings and the shared energy are joined separately,
 * because an operator may send each in its own file.
 *
 * @source docs/reference/schemes.md, "The allocation"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import { type PointSeries, QUALITIES, TOTAL_TOLERANCE_MILLI_WH } from "../operatorFile.ts";

const PROVISIONAL = QUALITIES.indexOf("provisional");

/** The readings or the shared energy of one series. */
type Column = Pick<PointSeries, "edgesMs" | "quality"> & {
  readonly values: Float64Array | null;
  readonly createdMs?: Float64Array | undefined;
};

/** Returns one series for each point and direction. `all` has the series of the oldest file first. */
export function joinSeries(all: readonly PointSeries[]): Pausable<readonly PointSeries[]> {
  const groups = groupsOf(all, ({ point, direction }) => `${point} ${direction}`);
  return mapPausably(groups, joined, { every: 16 });
}

function joined(parts: readonly PointSeries[]): PointSeries {
  const first = parts[0] as PointSeries;
  if (parts.length === 1) return first;
  const edgesMs = allEdges(parts);
  const readings = (valuesOf: (one: PointSeries) => Float64Array | null) =>
    merged(
      edgesMs,
      parts.map((one) => ({
        edgesMs: one.edgesMs,
        values: valuesOf(one),
        quality: one.meteredQuality ?? one.quality,
      })),
    );
  const metered = readings((one) => one.metered);
  const shared = merged(
    edgesMs,
    parts.map((one) => ({ ...one, values: one.shared })),
  );
  return {
    point: first.point,
    direction: first.direction,
    holder: first.holder,
    edgesMs,
    metered: parts.some((one) => one.metered) ? metered.values : null,
    eligible: parts.some((one) => one.eligible)
      ? readings((one) => one.eligible ?? one.metered).values
      : null,
    shared: shared.values,
    quality: shared.quality.map((quality, at) => Math.max(quality, metered.quality[at] as number)),
  };
}

function allEdges(parts: readonly PointSeries[]): Float64Array {
  const edges = new Float64Array(parts.reduce((count, { edgesMs }) => count + edgesMs.length, 0));
  let count = 0;
  for (const { edgesMs } of parts) {
    edges.set(edgesMs, count);
    count += edgesMs.length;
  }
  return edges.sort().filter((edgeMs, at) => edgeMs !== edges[at - 1]);
}

/**
 * As in an import, the newest value counts, but a provisional one does not replace a final one. A total leaves the
 * shorter intervals of earlier files in force if they add up to it, and makes them missing otherwise.
 */
function merged(edgesMs: Float64Array, columns: readonly Column[]) {
  const values = new Float64Array(edgesMs.length - 1).fill(Number.NaN);
  const quality = new Uint8Array(values.length);
  const createdMs = new Float64Array(values.length);
  for (const column of columns) {
    let to = edgesMs.indexOf(column.edgesMs[0] as number);
    for (const [at, value] of column.values?.entries() ?? []) {
      const from = to;
      to = edgesMs.indexOf(column.edgesMs[at + 1] as number, from);
      const statedMs = column.createdMs?.[at] ?? (createdMs[from] as number);
      const isWeaker =
        statedMs < (createdMs[from] as number) ||
        (column.quality[at] === PROVISIONAL && quality[from] !== PROVISIONAL);
      if (Number.isNaN(value) || (isWeaker && !Number.isNaN(values[from]))) continue;
      if (to === from + 1) {
        values[from] = value;
        quality[from] = column.quality[at] as number;
        createdMs[from] = statedMs;
      } else {
        const sum = values.subarray(from, to).reduce((all, one) => all + one, 0);
        if (Math.abs(sum - value) > TOTAL_TOLERANCE_MILLI_WH) values.fill(Number.NaN, from, to);
      }
    }
  }
  return { values, quality };
}
