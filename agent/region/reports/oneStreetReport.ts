/** Builds the Regulator's report of one street, and records the request in the access log. */
import { type Login, type Region, streetIdText } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { permitted } from "../streets/listStreets.ts";
import { logAccess } from "./accessLog.ts";
import { rangeOfPeriod, type TimeRange } from "./days.ts";
import { coveredFigures, emissionsOf, totalsOf } from "./figures.ts";
import { shownInterval } from "./olderTotals.ts";
import { figuresByDay } from "./regulatorReport.ts";
import type { IntervalFigures, OneStreetReport, StreetInterval } from "./reportsApi.ts";
import { expectedIn, headOf, periodByDay, type WantedPeriod } from "./selection.ts";
import { type StoredInterval, storedIntervals } from "./storedIntervals.ts";
import { type Sums, type SumsRow, sumsOf } from "./sums/daySums.ts";
import { SHOWN_SUMS } from "./sums/shownSums.ts";
import { addEmissions } from "./sums/streetDay.ts";

/** The longest day of a street with the shortest interval has this many. */
const MAX_INTERVALS = 90_000;

export type WantedStreet = WantedPeriod & {
  readonly street: number;
  readonly reason: string;
  readonly by: "day" | "interval";
};

type Street = {
  readonly name: string;
  readonly area: string;
  readonly interval_ms: number;
  readonly started_at: Date;
};

const DAYS = `select day, ${SHOWN_SUMS} from street_day where street_id = $1 and day >= $2 and day < $3`;
const PENDING =
  "select distinct day from street_change where street_id = $1 and day >= $2 and day < $3 order by day";

/**
 * Returns the figures of one street, after it has logged the request.
 *
 * @throws RegionError `REGION_BAD_REQUEST`, `REGION_AREA_FORBIDDEN`, `REGION_STREET_UNKNOWN`
 */
export async function oneStreetReport(
  region: Region,
  login: Login,
  wanted: WantedStreet,
): Promise<OneStreetReport> {
  const { database } = region;
  const { street: streetId, reason, by } = wanted;
  const period = periodByDay(region, wanted);
  const id = streetIdText(streetId);
  const range = rangeOfPeriod(region, period);
  const [found] = await database.query<Street>(
    "select name, area, interval_ms, started_at from street where street_id = $1",
    [streetId],
  );
  const street = permitted(login, streetId, found ?? null);
  const pending = await database.query<{ day: string }>(PENDING, [streetId, period.from, period.to]);
  const rows = await database.query<SumsRow & { day: string }>(DAYS, [streetId, period.from, period.to]);
  const intervals = by === "interval" ? await intervalsOf(region, streetId, street, range) : null;
  await logAccess(region, login, { report: `street-${by}s`, ...period, streetIds: [streetId], reason });
  const sums = sumsOf(...rows);
  const groups = [{ ...street, streets: 1 }];
  const counts = { streets: sums.streets ? 1n : 0n, withheld_streets: sums.withheld_streets ? 1n : 0n };
  return {
    ...headOf(
      region,
      period,
      pending.map(({ day }) => day),
    ),
    street: { id, name: street.name, area: street.area },
    intervalMs: street.interval_ms,
    total: coveredFigures({ ...sums, ...counts }, expectedIn(groups, range, region.now())),
    days: figuresByDay(region, period, rows, groups),
    intervals,
  };
}

async function intervalsOf(
  { database }: Region,
  streetId: number,
  street: Street,
  range: TimeRange,
): Promise<readonly StreetInterval[]> {
  const stored = await storedIntervals(database, [streetId], range, MAX_INTERVALS + 1);
  if (stored.length > MAX_INTERVALS)
    throw new RegionError("REGION_BAD_REQUEST", {
      why: `the period has more than ${MAX_INTERVALS} intervals`,
      fix: "ask for fewer days, or for the report by day",
    });
  return stored.map((interval) => ({
    interval: interval.startMs / street.interval_ms,
    start: new Date(interval.startMs).toISOString(),
    height: interval.height,
    figures: figuresOf(shownInterval(interval)),
  }));
}

function figuresOf({ totals, fuels, policy }: StoredInterval): IntervalFigures | null {
  if (totals === null) return null;
  const emitted: Sums = {};
  addEmissions(emitted, { fuels, policy });
  return {
    ...totalsOf((column) => totals[column]),
    baseLoadWh: totals.base_load,
    fedInWh: totals.fed_in,
    policyVersion: totals.policy_version,
    measured: totals.measured,
    missing: totals.missing,
    currency: policy?.tariff?.currency ?? null,
    priceMicroPerKwh: totals.price?.toString() ?? null,
    floorMicroPerKwh: policy?.floor.toString() ?? null,
    capMicroPerKwh: policy?.cap.toString() ?? null,
    fuelsWh: Object.fromEntries(fuels.map(([fuel, energy]) => [fuel, Number(energy)])),
    co2Grams: emissionsOf(emitted).grams,
  };
}
