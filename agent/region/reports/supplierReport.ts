/** Builds the supplier's report of some areas: residual load and feed-in by quarter hour, with their forecast. */

import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { laterDate } from "../../input/calendar.ts";
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { logAccess } from "./accessLog.ts";
import { areaLoads, type MeasuredLoad } from "./areaLoads.ts";
import { dayAt, daysOf, startOf } from "./days.ts";
import {
  type ForecastWindow,
  forecastOf,
  HISTORY_DAYS,
  type LoadHistory,
  measuredError,
} from "./loadForecast.ts";
import type { ForecastErrors, QuarterHourLoad, ReportPeriod, SupplierReport } from "./reportsApi.ts";
import { checkedPeriod, headOf, selectionOf, type Wanted } from "./selection.ts";
import { pendingDaysOf } from "./sums/recompute.ts";

/** A month has about 3,000 quarter hours, or 1 MB of JSON. */
const MAX_DAYS = 31;
/** The error is measured on each day of the week. */
const ERROR_DAYS = 7;

/** The quarter hours from the start of a day, and the function that finds a later day's place in them. */
type Loads = Readonly<Record<"residualLoad" | "feedIn", LoadHistory>> & {
  readonly measured: readonly MeasuredLoad[];
  readonly placeOf: (day: string) => number;
};

/**
 * Returns the report, and logs it if it shows a single street.
 *
 * @throws RegionError `REGION_BAD_REQUEST`, `REGION_AREA_FORBIDDEN`, `REGION_AREA_UNKNOWN`
 */
export async function supplierReport(region: Region, login: Login, wanted: Wanted): Promise<SupplierReport> {
  const today = dayAt(region, region.now());
  const period = periodOf(wanted, today);
  const errorTo = earlier(period.to, today);
  const errorDays = { from: laterDate(errorTo, -ERROR_DAYS), to: errorTo };
  const read = {
    from: laterDate(earlier(period.from, laterDate(errorDays.from, -1)), -HISTORY_DAYS),
    to: period.to,
  };
  const selection = await selectionOf(region, login, wanted.area, startOf(region, read.from));
  const pendingDays = await pendingDaysOf(region, selection.filter, period);
  const { loads: measured, single } = await areaLoads(region, selection, read);
  // The forecast and its error show the course of the earlier days, so those count as read too.
  const streetIds = [...new Set(single.map((one) => one.only_street))];
  await logAccess(region, login, { report: "supplier", ...period, streetIds, reason: null });
  const loads = loadsOf(region, read.from, measured);
  return {
    ...headOf(region, period, pendingDays),
    areas: selection.areas,
    loggedAreas: selection.areas.filter((area) => single.some((one) => one.area === area)),
    quarterHours: daysOf(period).flatMap((day) => quarterHoursOf(region, loads, day, today)),
    forecastError: {
      ...errorDays,
      sameDay: errorsOf(loads, errorDays, 0),
      nextDay: errorsOf(loads, errorDays, 1),
    },
  };
}

/** Completes the period. It is today and tomorrow, or the one day that the request begins or ends with. */
function periodOf({ from, to }: Wanted, today: string): ReportPeriod {
  const first = from ?? (to === undefined ? today : laterDate(to, -1));
  const period = checkedPeriod(
    { from: first, to: to ?? laterDate(first, from === undefined ? 2 : 1) },
    MAX_DAYS,
  );
  if (period.from > laterDate(today, 1))
    throw new RegionError("REGION_BAD_REQUEST", {
      why: "the period begins after tomorrow, where the forecast ends",
    });
  return period;
}

function loadsOf(region: Region, from: string, measured: readonly MeasuredLoad[]): Loads {
  const streets = measured.map(({ coverage }) => coverage.expectedStreets);
  const fromMs = startOf(region, from);
  return {
    measured,
    residualLoad: { streets, wh: measured.map((load) => load.residualLoad.estimatedWh) },
    feedIn: { streets, wh: measured.map((load) => load.feedIn.estimatedWh) },
    placeOf: (day) => (startOf(region, day) - fromMs) / QUARTER_HOUR_MS,
  };
}

function quarterHoursOf(
  region: Region,
  loads: Loads,
  day: string,
  today: string,
): readonly QuarterHourLoad[] {
  const window = windowOf(loads, day, earlier(day, today));
  const forecast = (history: LoadHistory) => (day > laterDate(today, 1) ? [] : forecastOf(history, window));
  const residualLoad = forecast(loads.residualLoad);
  const feedIn = forecast(loads.feedIn);
  const startMs = startOf(region, day);
  return loads.measured.slice(window.from, window.until).map((load, place) => ({
    start: new Date(startMs + place * QUARTER_HOUR_MS).toISOString(),
    coverage: load.coverage,
    residualLoad: { ...load.residualLoad, forecastWh: residualLoad[place] ?? null },
    feedIn: { ...load.feedIn, forecastWh: feedIn[place] ?? null },
  }));
}

function errorsOf(loads: Loads, period: ReportPeriod, daysAhead: number): ForecastErrors {
  const windows = daysOf(period).map((day) => windowOf(loads, day, laterDate(day, -daysAhead)));
  return {
    residualLoad: measuredError(loads.residualLoad, windows),
    feedIn: measuredError(loads.feedIn, windows),
  };
}

function windowOf({ placeOf }: Loads, day: string, madeOn: string): ForecastWindow {
  return { madeAt: placeOf(madeOn), from: placeOf(day), until: placeOf(laterDate(day, 1)) };
}

function earlier(one: string, other: string): string {
  return one < other ? one : other;
}
