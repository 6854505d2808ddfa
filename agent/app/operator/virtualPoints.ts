/**
 * Finds the producers that an operator reports twice. The meter has only the export, and a virtual metering point
 * has the same export and the sales.
 *
 * @source docs/reference/operator-files.md, "Switzerland: SDAT-CH"
 */

import type { PointSeries } from "./operatorFile.ts";

/** The two exports may be rounded differently. */
const ROUNDING_MILLI_WH = 1_000;

export type VirtualPoint = { readonly meter: PointSeries; readonly virtual: PointSeries };

/** Pairs each meter that has no sales with one point that has sales and the same export. */
export function virtualPoints(series: readonly PointSeries[]): readonly VirtualPoint[] {
  const producers = series.filter(({ direction }) => direction === "generation");
  const meters = producers.filter(({ shared }) => shared.every(Number.isNaN));
  const sellers = new Set(producers.filter((one) => !meters.includes(one)));
  return meters.flatMap((meter) => {
    const virtual = [...sellers].find((seller) => hasSameExport(meter, seller));
    if (virtual === undefined) return [];
    sellers.delete(virtual);
    return { meter, virtual };
  });
}

/** Compares the intervals for which both have a reading. At least one of them must have energy. */
function hasSameExport(one: PointSeries, other: PointSeries): boolean {
  let hasEnergy = false;
  let place = 0;
  for (const [at, value] of one.metered?.entries() ?? []) {
    const startMs = one.edgesMs[at] ?? 0;
    while ((other.edgesMs[place] ?? Infinity) < startMs) place += 1;
    const repeated = other.edgesMs[place] === startMs ? (other.metered?.[place] ?? Number.NaN) : Number.NaN;
    if (Math.abs(value - repeated) > ROUNDING_MILLI_WH) return false;
    hasEnergy ||= value > 0 && repeated > 0;
  }
  return hasEnergy;
}
