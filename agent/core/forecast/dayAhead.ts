/**
 * Forecasts the next 24 hours of a quantity that follows the sun, such as the power balance of a street, from
 * its own past. It knows nothing about members or calendars. A day is always 24 hours, because the sun does not
 * follow daylight saving time.
 *
 * @source docs/reference/forecast.md
 */

/** The values of consecutive steps of equal length, oldest first. Null means unknown. */
export type Series = readonly (number | null)[];

/** How well past forecasts matched what was then measured. Errors are in the unit of the series. */
export type ForecastError = {
  /** The number of steps that were compared. */
  readonly steps: number;
  readonly meanAbsolute: number;
  /** The mean absolute error of assuming that each of the same steps equals the one 24 hours earlier. */
  readonly meanAbsoluteOfYesterday: number;
};

/** The number of days from which the usual course of a day is taken. A week has each weekday once. */
const USUAL_DAYS = 7;
/** The number of past days on which the error is measured. */
const MEASURED_DAYS = 7;
/** The days of the past that are read. One more is needed for the deviation before the oldest forecast. */
export const NEEDED_DAYS = USUAL_DAYS + MEASURED_DAYS + 1;

/** The weight of yesterday in the usual value. The median of the week has the rest. */
const YESTERDAY_WEIGHT = 0.3;
/** The share of the latest deviation from the usual value that is expected to remain after one hour. */
const REMAINING_PER_HOUR = 0.7;
const HOURS_PER_DAY = 24;

/**
 * Returns one whole number for each step of the 24 hours that follow `past`. A step is null if its time of day
 * is unknown on all of the last seven days.
 */
export function forecastDayAhead(past: Series, stepsPerDay: number): Series {
  const latest = past.findLastIndex((value) => value !== null);
  const usualThen = usualValue(past, latest, stepsPerDay);
  const deviation = usualThen === null ? 0 : (past[latest] ?? 0) - usualThen;
  return Array.from({ length: stepsPerDay }, (_, ahead) => {
    const step = past.length + ahead;
    const usual = usualValue(past, step, stepsPerDay);
    if (usual === null) return null;
    const hours = ((step - latest) * HOURS_PER_DAY) / stepsPerDay;
    // Without this bound, a bright afternoon would promise a surplus after sunset.
    const highest = Math.max(...sameTimeOfDay(past, step, stepsPerDay));
    return Math.round(Math.min(highest, usual + deviation * REMAINING_PER_HOUR ** hours));
  });
}

/**
 * Measures the error of the forecasts that would have been made at this time on each of the last seven days,
 * each from what was known then. Returns null if less than half a day can be compared.
 */
export function measureForecastError(past: Series, stepsPerDay: number): ForecastError | null {
  let steps = 0;
  let missed = 0;
  let missedByYesterday = 0;
  for (let days = 1; days <= MEASURED_DAYS && days * stepsPerDay < past.length; days++) {
    const start = past.length - days * stepsPerDay;
    for (const [ahead, expected] of forecastDayAhead(past.slice(0, start), stepsPerDay).entries()) {
      const measured = past[start + ahead] ?? null;
      const yesterday = past[start + ahead - stepsPerDay] ?? null;
      if (expected === null || measured === null || yesterday === null) continue;
      steps += 1;
      missed += Math.abs(expected - measured);
      missedByYesterday += Math.abs(yesterday - measured);
    }
  }
  if (2 * steps < stepsPerDay) return null;
  return {
    steps,
    meanAbsolute: Math.round(missed / steps),
    meanAbsoluteOfYesterday: Math.round(missedByYesterday / steps),
  };
}

function usualValue(past: Series, step: number, stepsPerDay: number): number | null {
  const values = sameTimeOfDay(past, step, stepsPerDay).sort((one, other) => one - other);
  if (values.length === 0) return null;
  const median = ((values[(values.length - 1) >> 1] ?? 0) + (values[values.length >> 1] ?? 0)) / 2;
  return median + YESTERDAY_WEIGHT * ((past[step - stepsPerDay] ?? median) - median);
}

/** Returns the known values at a step's time of day on the seven days before it. */
function sameTimeOfDay(past: Series, step: number, stepsPerDay: number): number[] {
  const values = Array.from({ length: USUAL_DAYS }, (_, day) => past[step - (day + 1) * stepsPerDay] ?? null);
  return values.filter((value) => value !== null);
}
