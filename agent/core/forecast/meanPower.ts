/** Converts energies that were measured in intervals of one length to mean powers in steps of another length. */
import { HOUR_MS } from "../units.ts";
import type { Series } from "./dayAhead.ts";

/** Consecutive periods of equal length, of which the first begins at `startMs`. */
export type TimeGrid = { readonly startMs: number; readonly lengthMs: number };

/**
 * Returns the mean power in whole W of each of `count` steps. A step is null unless at least half of it was
 * measured, and otherwise the measured part stands for all of it.
 *
 * @param energiesWh the energy of each period of `intervals`
 */
export function meanPowers(energiesWh: Series, intervals: TimeGrid, steps: TimeGrid, count: number): Series {
  return Array.from({ length: count }, (_, step) => {
    const fromMs = steps.startMs + step * steps.lengthMs - intervals.startMs;
    const toMs = fromMs + steps.lengthMs;
    let measuredMs = 0;
    let sumWh = 0;
    for (let at = Math.floor(fromMs / intervals.lengthMs); at * intervals.lengthMs < toMs; at++) {
      const wh = energiesWh[at] ?? null;
      if (wh === null) continue;
      const sharedMs =
        Math.min(toMs, (at + 1) * intervals.lengthMs) - Math.max(fromMs, at * intervals.lengthMs);
      measuredMs += sharedMs;
      sumWh += (wh * sharedMs) / intervals.lengthMs;
    }
    return 2 * measuredMs < steps.lengthMs ? null : Math.round((sumWh * HOUR_MS) / measuredMs);
  });
}
