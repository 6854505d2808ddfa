/** Does for PGlite what PostgreSQL's background processes do, which PGlite does not have. */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Job } from "./job.ts";
import { requireSpace } from "./requireSpace.ts";

/**
 * Selects the tables that autovacuum would, by its default thresholds.
 *
 * @source PostgreSQL manual, "The Autovacuum Daemon"
 */
const CHANGED_TABLES = `
  select format('%I', used.relname) as name
  from pg_stat_user_tables used join pg_class on pg_class.oid = relid
  where relkind = 'r' and (n_dead_tup > 50 + 0.2 * reltuples or n_mod_since_analyze > 50 + 0.1 * reltuples)`;

/** Without it, the write-ahead log and the dead rows grow until the disk is full, and the planner has no statistics. */
export const EMBEDDED_MAINTENANCE: Job = {
  name: "embedded-maintenance",
  everyMs: 300_000,
  run: async ({ database }, stopping) => {
    if (database.engine !== "pglite") return;
    await database.query("select pg_stat_force_next_flush()");
    for (const { name } of await database.query<{ name: string }>(CHANGED_TABLES)) {
      if (stopping.aborted) return;
      await database.query(`vacuum (analyze) ${name}`);
      await nextTurn();
    }
    // PostgreSQL stops if a checkpoint finds the disk full. Without the checkpoint, reports and backups still work.
    await requireSpace(database);
    await database.query("checkpoint");
  },
};
