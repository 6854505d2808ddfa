/** Resolves the areas and the period of a report, and finds the streets that it should cover. */

import type { GridMode } from "../../core/membership/genesis.ts";
import { DAY_MS } from "../../core/units.ts";
import { laterDate } from "../../input/calendar.ts";
import { requireArea } from "../logins/areas.ts";
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { dayAt, type TimeRange } from "./days.ts";
import type { Extent } from "./figures.ts";
import type { ReportHead, ReportPeriod } from "./reportsApi.ts";

/** The longest period by day. A year of 100 areas is 36,600 rows. */
const MAX_DAYS = 366;

/** The period that a request names. Each end is a day or the first day of a month. */
export type WantedPeriod = { readonly from?: string | undefined; readonly to?: string | undefined };

/** The areas and the period that a request names. Without areas, it asks for all of the login's. */
export type Wanted = WantedPeriod & { readonly area?: readonly string[] | undefined };

/** Streets that are expected to have the same intervals. */
export type StreetGroup = {
  readonly area: string;
  readonly mode: GridMode;
  readonly interval_ms: number;
  readonly started_at: Date;
  readonly streets: number;
};

/** The areas of a report, with their streets. */
export type Selection = {
  /** The value for a statement, in which null means all areas. */
  readonly filter: readonly string[] | null;
  readonly areas: readonly string[];
  readonly groups: readonly StreetGroup[];
};

/**
 * Completes the period of a report by day. It ends with today, and starts with the month of its last day.
 *
 * @throws RegionError `REGION_BAD_REQUEST`
 */
export function periodByDay(region: Region, wanted: WantedPeriod): ReportPeriod {
  const to = wanted.to ?? laterDate(dayAt(region, region.now()), 1);
  return checkedPeriod({ from: wanted.from ?? `${laterDate(to, -1).slice(0, -2)}01`, to }, MAX_DAYS);
}

/**
 * Refuses a period that is empty or too long.
 *
 * @throws RegionError `REGION_BAD_REQUEST`
 */
export function checkedPeriod({ from, to }: ReportPeriod, maxDays: number): ReportPeriod {
  const days = (Date.parse(to) - Date.parse(from)) / DAY_MS;
  if (days >= 1 && days <= maxDays) return { from, to };
  throw new RegionError(
    "REGION_BAD_REQUEST",
    days < 1
      ? {
          why: `the period from ${from} to ${to} is empty`,
          fix: "end it at the day after the last one that you want",
        }
      : {
          why: `the period from ${from} to ${to} has ${days} days`,
          fix: `ask for at most ${maxDays} days at once`,
        },
  );
}

/**
 * Finds the streets of the wanted areas. Those that started before `sinceMs` are given that time.
 *
 * @throws RegionError `REGION_AREA_FORBIDDEN`, `REGION_AREA_UNKNOWN`
 */
export async function selectionOf(
  { database }: Region,
  login: Login,
  wanted: Wanted["area"],
  sinceMs: number,
): Promise<Selection> {
  for (const area of wanted ?? []) requireArea(login, area);
  const filter = wanted ?? login.areas;
  const groups = await database.query<StreetGroup>(
    `select area, mode, interval_ms, greatest(started_at, $2::timestamptz) as started_at, count(*) as streets
     from street where $1::text[] is null or area = any($1) group by 1, 2, 3, 4`,
    [filter, new Date(sinceMs)],
  );
  const inhabited = new Set(groups.map(({ area }) => area));
  // An area that a login has by name exists even before its first street.
  const unknown = login.areas === null ? wanted?.find((area) => !inhabited.has(area)) : undefined;
  if (unknown !== undefined) throw new RegionError("REGION_AREA_UNKNOWN", { area: unknown });
  return { filter, areas: [...new Set(filter ?? inhabited)].sort(), groups };
}

/** Returns the streets that should have intervals which start within a range and have ended by now. */
export function expectedIn(
  groups: readonly Pick<StreetGroup, "interval_ms" | "started_at" | "streets">[],
  { fromMs, untilMs }: TimeRange,
  nowMs: number,
): Extent {
  const expected = { streets: 0, ms: 0 };
  for (const { interval_ms: intervalMs, started_at, streets } of groups) {
    const first = Math.ceil(Math.max(fromMs, started_at.getTime()) / intervalMs);
    const end = Math.min(Math.ceil(untilMs / intervalMs), Math.floor(nowMs / intervalMs));
    if (end <= first) continue;
    expected.streets += streets;
    expected.ms += streets * (end - first) * intervalMs;
  }
  return expected;
}

/** Returns the fields with which every report begins. */
export function headOf(
  { settings: { timeZone, currency }, now }: Region,
  period: ReportPeriod,
  pendingDays: readonly string[],
): ReportHead {
  return { ...period, timeZone, currency, madeAt: new Date(now()).toISOString(), pendingDays };
}
