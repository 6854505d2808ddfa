/** Builds the Regulator's report of some areas: in total, by day and by area. */
import type { Login, Region } from "../region.ts";
import { logAccess } from "./accessLog.ts";
import { daysOf, rangeOf, rangeOfPeriod } from "./days.ts";
import { coveredFigures } from "./figures.ts";
import type { DayFigures, RegulatorReport, ReportPeriod } from "./reportsApi.ts";
import { expectedIn, headOf, periodByDay, selectionOf, type Wanted } from "./selection.ts";
import { type SumsRow, sumsOf } from "./sums/daySums.ts";
import { pendingDaysOf } from "./sums/recompute.ts";
import { COMBINED_SUMS } from "./sums/shownSums.ts";

/** The sums of one day over all areas, or of one area over all days. */
type Row = SumsRow & {
  readonly day: string | null;
  readonly area: string | null;
  readonly most_streets: number | null;
  readonly most_withheld: number | null;
  readonly only_streets: string | null;
};

// One statement reads both, so that the days and the areas always add up to the same total.
const SUMS = `select day, area, ${COMBINED_SUMS}, max(streets) as most_streets, max(withheld_streets) as most_withheld,
    string_agg(only_street::text, ' ') as only_streets
  from area_day where day >= $1 and day < $2 and ($3::text[] is null or area = any($3))
  group by grouping sets (day, area)`;

/**
 * Returns the report, and logs it if it shows a single street.
 *
 * @throws RegionError `REGION_BAD_REQUEST`, `REGION_AREA_FORBIDDEN`, `REGION_AREA_UNKNOWN`
 */
export async function regulatorReport(
  region: Region,
  login: Login,
  wanted: Wanted,
): Promise<RegulatorReport> {
  const period = periodByDay(region, wanted);
  const range = rangeOfPeriod(region, period);
  const nowMs = region.now();
  const { filter, areas, groups } = await selectionOf(region, login, wanted.area, range.fromMs);
  const pendingDays = await pendingDaysOf(region, filter, period);
  const rows = await region.database.query<Row>(SUMS, [period.from, period.to, filter]);
  const ofAreas = rows.filter((row) => row.area !== null).map(withHighestCounts);
  const single = ofAreas.filter((row) => row.only_streets !== null);
  const streetIds = [...new Set(single.flatMap((row) => row.only_streets?.split(" ") ?? []))].map(Number);
  await logAccess(region, login, { report: "regulator", ...period, streetIds, reason: null });
  return {
    ...headOf(region, period, pendingDays),
    areas,
    loggedAreas: areas.filter((area) => single.some((row) => row.area === area)),
    total: coveredFigures(sumsOf(...ofAreas), expectedIn(groups, range, nowMs)),
    days: figuresByDay(region, period, rows, groups),
    byArea: areas.map((area) => {
      const own = groups.filter((group) => group.area === area);
      const sums = sumsOf(...ofAreas.filter((row) => row.area === area));
      return { area, ...coveredFigures(sums, expectedIn(own, range, nowMs)) };
    }),
  };
}

/** Returns the figures of every day of a period, including those without sums. */
export function figuresByDay(
  region: Region,
  period: ReportPeriod,
  rows: readonly (SumsRow & { readonly day: string | null })[],
  groups: Parameters<typeof expectedIn>[0],
): readonly DayFigures[] {
  return daysOf(period).map((day) => {
    const range = rangeOf(region, day);
    const sums = sumsOf(...rows.filter((row) => row.day === day));
    const start = new Date(range.fromMs).toISOString();
    return { day, start, ...coveredFigures(sums, expectedIn(groups, range, region.now())) };
  });
}

/** The sum over an area's days would count each street once a day. */
function withHighestCounts(row: Row): Row {
  return { ...row, streets: row.most_streets, withheld_streets: row.most_withheld };
}
