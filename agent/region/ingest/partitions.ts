/** Creates and drops the partitions of `street_interval`. There is one for each month in UTC. */
import { DAY_MS } from "../../core/units.ts";
import type { Database, Queries } from "../database/database.ts";
import type { Region } from "../region.ts";

/** A report can compare a month with the same month of the year before. */
const KEPT_MONTHS = 13;
/** A partition outlasts the retention period by this, so that every local day within that period is whole. */
const DROP_DELAY_MS = 2 * DAY_MS;
/** Intervals that begin later than this from now come from a wrong clock, and must not create partitions. */
const AHEAD_MS = 31 * DAY_MS;
/** Uploads queue behind a drop that waits for its lock, for example during a backup, so the drop gives up soon. */
const LOCK_TIMEOUT = "set local lock_timeout = '2s'";
const NAME = /^street_interval_(\d{4})_(\d{2})$/;

/** @source PostgreSQL manual, "PostgreSQL Error Codes": check_violation, internal_error and lock_not_available */
const NO_PARTITION = "23514";
const INTERNAL = "XX000";
const LOCK_NOT_AVAILABLE = "55P03";

/** The times from `fromMs` up to, but not including, `untilMs`. */
export type TimeRange = { readonly fromMs: number; readonly untilMs: number };

/** Returns the times at which an interval must begin to be stored. Every interval that was stored in it still exists. */
export function retainedRange(nowMs: number): TimeRange {
  const from = new Date(nowMs);
  from.setUTCMonth(from.getUTCMonth() - KEPT_MONTHS);
  return { fromMs: Math.max(0, from.getTime()), untilMs: nowMs + AHEAD_MS };
}

/** Returns true if a row's month may have no partition. Citus reports a worker's failed insert as an internal error. */
export function mayLackPartition(error: unknown): boolean {
  const code = (error as { code?: unknown } | null)?.code;
  return code === NO_PARTITION || code === INTERNAL;
}

/** Creates the partitions that a range lacks. It must not run within another transaction. */
export async function createPartitions(database: Database, { fromMs, untilMs }: TimeRange): Promise<void> {
  for (let month = monthOf(fromMs); startOf(month) < untilMs; month++)
    await database.transaction(async (queries) => {
      if ((await lockedMonths(queries)).includes(month)) return;
      const name = partitionName(month);
      const [from, to] = [month, month + 1].map(literalOf);
      // Unlike `create table … partition of`, attaching waits neither for uploads nor for reports or a backup.
      await queries.query(`create table ${name} (like street_interval)`);
      await queries.query(
        `alter table street_interval attach partition ${name} for values from (${from}) to (${to})`,
      );
    });
}

/** Creates the partitions of the coming days, and drops those that have passed the retention period. */
export async function maintainPartitions({ database, now, log }: Region): Promise<void> {
  await createPartitions(database, { fromMs: now(), untilMs: now() + DROP_DELAY_MS });
  const [newest] = await database.query<{ at: Date | null }>("select max(settled_until) as at from street");
  // The streets must confirm the time, so that a server whose clock jumps ahead deletes nothing.
  const keptFromMs = retainedRange(Math.min(now(), newest?.at?.getTime() ?? 0)).fromMs - DROP_DELAY_MS;
  for (const month of (await storedMonths(database)).filter((one) => startOf(one + 1) <= keptFromMs)) {
    const partition = partitionName(month);
    try {
      await database.transaction(async (queries) => {
        await queries.query(LOCK_TIMEOUT);
        if ((await lockedMonths(queries)).includes(month)) await queries.query(`drop table ${partition}`);
      });
      log.info("region.partition.dropped", { partition });
    } catch (error) {
      if ((error as { code?: unknown }).code !== LOCK_NOT_AVAILABLE) throw error;
      log.info("region.partition.busy", { partition });
    }
  }
}

/** Takes the lock under which the schema changes. */
async function lockedMonths(queries: Queries): Promise<readonly number[]> {
  await queries.query("lock table migration in exclusive mode");
  return storedMonths(queries);
}

async function storedMonths(queries: Queries): Promise<readonly number[]> {
  const rows = await queries.query<{ name: string }>(
    `select relname::text as name from pg_inherits join pg_class on pg_class.oid = inhrelid
     where inhparent = 'street_interval'::regclass`,
  );
  return rows.flatMap(({ name }) => {
    const [, year, month] = NAME.exec(name) ?? [];
    return year === undefined ? [] : [Number(year) * 12 + Number(month) - 1];
  });
}

/** Counts the months since the year 0. */
function monthOf(ms: number): number {
  return new Date(ms).getUTCFullYear() * 12 + new Date(ms).getUTCMonth();
}

function startOf(month: number): number {
  return Date.UTC(Math.floor(month / 12), month % 12);
}

function literalOf(month: number): string {
  return `'${new Date(startOf(month)).toISOString()}'`;
}

function partitionName(month: number): string {
  return `street_interval_${Math.floor(month / 12)}_${`${(month % 12) + 1}`.padStart(2, "0")}`;
}
