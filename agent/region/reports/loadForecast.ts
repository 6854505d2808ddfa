/**
 * Forecasts whole days of a region's load with the method that a gateway uses for its street, and measures the
 * error. A forecast reads only the quarter hours before the midnight at which it counts as made.
 *
 * @source docs/reference/region/reports.md, "Forecast"
 */
import { forecastDayAhead, type Series } from "../../core/forecast/dayAhead.ts";
import type { MeasuredError } from "./reportsApi.ts";

const PER_DAY = 96;
/** The method rounds to whole numbers, so it works on the mWh of one street. */
const MILLI = 1_000;
/** The method reads seven days, and an eighth for the latest deviation. One more allows for days of 23 hours. */
export const HISTORY_DAYS = 9;

/** Consecutive quarter hours, with their energy and the number of streets for which it stands. */
export type LoadHistory = { readonly wh: Series; readonly streets: readonly number[] };

/** The quarter hours `[from, until)` of a history, as they were expected at the start of quarter hour `madeAt`. */
export type ForecastWindow = { readonly madeAt: number; readonly from: number; readonly until: number };

/** Returns the forecast of a window. It follows the number of streets, so a new street raises it from its start. */
export function forecastOf(history: LoadHistory, window: ForecastWindow): Series {
  const known = knownAt(history, window.madeAt);
  const series = [...known];
  while (series.length < known.length + window.until - window.madeAt)
    series.push(...forecastDayAhead(series, PER_DAY));
  return forWindow(history, window, (ahead) => series[known.length + ahead] ?? null);
}

/** Compares the forecasts of some windows with what came. Returns null if less than half a day can be compared. */
export function measuredError(
  history: LoadHistory,
  windows: readonly ForecastWindow[],
): MeasuredError | null {
  let count = 0;
  let sum = 0;
  let missed = 0;
  let missedNaively = 0;
  for (const window of windows) {
    const known = knownAt(history, window.madeAt);
    const repeated = forWindow(history, window, (ahead) => known.at((ahead % PER_DAY) - PER_DAY) ?? null);
    for (const [place, forecast] of forecastOf(history, window).entries()) {
      const came = history.wh[window.from + place] ?? null;
      const naive = repeated[place] ?? null;
      if (forecast === null || came === null || naive === null) continue;
      count += 1;
      sum += came;
      missed += Math.abs(forecast - came);
      missedNaively += Math.abs(naive - came);
    }
  }
  if (2 * count < PER_DAY) return null;
  return {
    quarterHours: count,
    meanWh: Math.round(sum / count),
    meanAbsoluteErrorWh: Math.round(missed / count),
    naiveMeanAbsoluteErrorWh: Math.round(missedNaively / count),
  };
}

/** Returns the mWh per street of the days before a quarter hour. */
function knownAt({ wh, streets }: LoadHistory, madeAt: number): Series {
  const first = Math.max(0, madeAt - (HISTORY_DAYS - 1) * PER_DAY);
  return wh.slice(first, madeAt).map((value, place) => {
    const count = streets[first + place] ?? 0;
    return value === null || count === 0 ? null : (value * MILLI) / count;
  });
}

function forWindow(
  { streets }: LoadHistory,
  { madeAt, from, until }: ForecastWindow,
  perStreetAt: (ahead: number) => number | null,
): Series {
  return streets.slice(from, until).map((count, place) => {
    const perStreet = perStreetAt(from + place - madeAt);
    return perStreet === null ? null : Math.max(0, Math.round((perStreet * count) / MILLI));
  });
}
