/**
 * Converts a street's intervals of any length to the quarter hours in which a region counts. Quarter hour q is
 * [q · 900,000, (q + 1) · 900,000) in Unix milliseconds.
 *
 * @source docs/reference/region/exchange.md, "Quarter hours"
 */

export const QUARTER_HOUR_MS = 900_000;

/** The part of an interval that lies in one quarter hour. `fromMs` and `toMs` count from the interval's start. */
export type Overlap = { readonly quarterHour: number; readonly fromMs: number; readonly toMs: number };

/** Returns the parts of an interval, in the order of their quarter hours. */
export function overlapsOf(startMs: number, intervalMs: number): readonly Overlap[] {
  const overlaps: Overlap[] = [];
  for (let fromMs = 0; fromMs < intervalMs;) {
    const quarterHour = Math.floor((startMs + fromMs) / QUARTER_HOUR_MS);
    const toMs = Math.min(intervalMs, (quarterHour + 1) * QUARTER_HOUR_MS - startMs);
    overlaps.push({ quarterHour, fromMs, toMs });
    fromMs = toMs;
  }
  return overlaps;
}

/** Returns the share of an interval's energy (≥ 0) that belongs to one of its parts. The shares add up exactly. */
export function energyIn({ fromMs, toMs }: Overlap, intervalMs: number, energyWh: bigint): bigint {
  if (toMs - fromMs === intervalMs) return energyWh;
  const length = BigInt(intervalMs);
  return (energyWh * BigInt(toMs)) / length - (energyWh * BigInt(fromMs)) / length;
}
