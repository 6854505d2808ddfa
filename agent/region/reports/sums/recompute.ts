/**
 * Brings the sums up to date. Each batch is one transaction that deletes its marks and writes their sums, so a crash
 * loses nothing. Several processes take turns.
 *
 * @source docs/reference/region/reports.md, "Sums"
 */
import { setImmediate } from "node:timers/promises";
import type { Region } from "../../region.ts";
import type { Job } from "../../service/job.ts";
import type { ReportPeriod } from "../reportsApi.ts";
import { withSumsLocked } from "./changes.ts";
import { recomputeAreas } from "./recomputeAreas.ts";
import { BEFORE_ALL, type Position, recomputeStreets } from "./recomputeStreets.ts";

/** A pass ends after this many batches of each kind, so that a backlog of old days does not delay today's sums. */
const PASS_BATCHES = 100;

/** Each pass sums every area in which a street has uploaded, so a shorter pause costs more. */
export const SUMS_JOB: Job = { name: "sums", everyMs: 30_000, largeEveryMs: 180_000, run: recomputePass };

/** Recomputes marked days, the newest first, and returns true if it has left some for the next pass. */
export async function recomputePass(region: Region, stopping?: AbortSignal): Promise<boolean> {
  const { database } = region;
  let position = BEFORE_ALL;
  const hasStreets = await repeated(stopping, async () => {
    const next: Position | null = await withSumsLocked(database, (queries) =>
      recomputeStreets(queries, region, position),
    );
    position = next ?? position;
    return next !== null;
  });
  const hasAreas = await repeated(stopping, () =>
    withSumsLocked(database, (queries) => recomputeAreas(queries, region)),
  );
  return hasStreets || hasAreas;
}

/** Recomputes everything that was marked before the call. */
export async function recomputePending(region: Region): Promise<void> {
  for (let hasMore = true; hasMore;) hasMore = await recomputePass(region);
}

/** Counts the days that wait for their recomputation. */
export async function countPending({ database }: Region): Promise<Record<"streetDays" | "areaDays", number>> {
  const count = async (text: string) => (await database.query<{ count: number }>(text))[0]?.count ?? 0;
  return {
    streetDays: await count(
      "select count(*) from (select distinct street_id, day from street_change) as days",
    ),
    areaDays: await count("select count(*) from area_change"),
  };
}

/** Returns the days for which the sums of some areas lack a change. Call it before reading the sums. */
export async function pendingDaysOf(
  { database }: Region,
  areas: readonly string[] | null,
  { from, to }: ReportPeriod,
): Promise<readonly string[]> {
  const selected = "day >= $1 and day < $2 and ($3::text[] is null or area = any($3))";
  const days = new Set<string>();
  // A mark moves from the first table to the second, so reading them in this order misses none.
  for (const marks of ["street_change join street using (street_id)", "area_change"]) {
    const text = `select distinct day from ${marks} where ${selected}`;
    for (const { day } of await database.query<{ day: string }>(text, [from, to, areas])) days.add(day);
  }
  return [...days].sort();
}

/** Runs batches until one returns false, and returns true if it stopped before that. */
async function repeated(stopping: AbortSignal | undefined, batch: () => Promise<boolean>): Promise<boolean> {
  for (let done = 0; done < PASS_BATCHES && stopping?.aborted !== true; done++) {
    if (!(await batch())) return false;
    // PGlite never waits for I/O, so requests get no turn unless the job gives them one.
    await setImmediate();
  }
  return true;
}
