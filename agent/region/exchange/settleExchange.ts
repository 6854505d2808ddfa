/**
 * The background job of the exchange. It matches the days that have changed, and closes the months that are due. Each
 * step is one transaction that checks under the area's lock whether it is still needed, so the job may be killed at
 * any point or run in several processes at once.
 *
 * @source docs/reference/region/exchange.md, "Closing and corrections"
 */
import { laterDate } from "../../input/calendar.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import type { Job } from "../service/job.ts";
import { CORRECTED_MONTHS, lockArea } from "./exchangeArea.ts";
import { refreshDays } from "./matchDay.ts";
import { noteChanges } from "./members.ts";
import { storeLines } from "./statementLines.ts";
import { statementRows, totalsOf } from "./statements.ts";
import { deleteDaysBefore } from "./storedDays.ts";
import { closingMs, isoOf, termsIn, termsOf } from "./terms.ts";

/** The quarter hours of this many closed months are kept, so that the last correction of a month can be checked too. */
const KEPT_MONTHS = CORRECTED_MONTHS + 3;

/** After an outage or a restore, a gateway may wait an hour before it tries again, and then has to catch up. */
const GRACE_MS = 2 * 3_600_000;

/** Most streets upload once in a quarter hour. */
export const EXCHANGE_JOB: Job = {
  name: "exchange",
  everyMs: 900_000,
  run: (region, stopping) => settleExchange(region, stopping, GRACE_MS),
};

/**
 * Brings the provisional statements of all areas up to date, and closes every month that is due.
 *
 * @param graceMs how long a month stays open after it was first found due
 */
export async function settleExchange(region: Region, stopping?: AbortSignal, graceMs = 0): Promise<void> {
  const { database } = region;
  // Only the months that were due before the changes were noted may close, so that they lack no timely upload.
  const startMs = region.now();
  await noteChanges(region);
  for (const { area } of await database.query<{ area: string }>(
    "select area from exchange_area order by area",
  )) {
    await refreshDays(region, area, stopping);
    if (stopping?.aborted === true) return;
    for (let isDue = true; isDue;) {
      const closed = await database.transaction((queries) =>
        closeIfDue(region, queries, area, { startMs, graceMs }),
      );
      if (closed !== null) region.log.info("region.exchange.closed", { area, month: closed });
      isDue = closed !== null;
    }
  }
}

/** Returns the oldest month whose quarter hours an area still has. */
export function oldestKeptMonth(openMonth: string): string {
  return laterDate(openMonth, -KEPT_MONTHS);
}

/** Closes the area's first open month and returns it. Returns null if it is not due or has days left to match. */
async function closeIfDue(
  region: Region,
  queries: Queries,
  area: string,
  { startMs, graceMs }: Readonly<Record<"startMs" | "graceMs", number>>,
): Promise<string | null> {
  const month = await lockArea(queries, area);
  const terms = month === null ? null : termsIn(await termsOf(queries, area), month);
  if (month === null || terms === null || closingMs(region, month, terms) > startMs) return null;
  const [due] = await queries.query<{ found_due_ms: number }>(
    `update exchange_area set found_due_ms = case when found_due_ms < $2 then $3 else found_due_ms end
     where area = $1 returning found_due_ms`,
    [area, closingMs(region, month, terms), startMs],
  );
  if (due === undefined || startMs < due.found_due_ms + graceMs) return null;
  const next = laterDate(month, 1);
  const stale = await queries.query("select 1 from exchange_stale_day where area = $1 and day < $2 limit 1", [
    area,
    `${next}-01`,
  ]);
  if (stale.length > 0) return null;
  const selection = { area, month, streetId: null };
  const { heading, rows } = await statementRows(region, queries, selection);
  const summary = {
    heading: { ...heading, state: "closed", closedAt: isoOf(region.now()) },
    totals: totalsOf(rows),
  };
  await storeLines(queries, selection, rows);
  await queries.query(
    "insert into exchange_statement (area, month, summary) values ($1, $2, $3::text::json)",
    [area, month, JSON.stringify(summary)],
  );
  await queries.query("update exchange_area set open_month = $2 where area = $1", [area, next]);
  await deleteDaysBefore(queries, area, oldestKeptMonth(next));
  return month;
}
