/** Finds out whether the database's disk has space, which no query reports. */
import type { Database } from "../database/database.ts";

/** Writes about 1 MB, and is rolled back. It is unlogged, because PostgreSQL stops when it cannot write its log. */
const SPACE_PROBE = "create unlogged table space_probe as select generate_series(1, 30000)";
const ROLL_BACK = new Error("roll back");

/**
 * Makes a trial write.
 *
 * @throws RegionError `REGION_DATABASE_FULL`, `REGION_DATABASE_DOWN`
 */
export async function requireSpace(database: Database): Promise<void> {
  const probe = database.transaction(async (queries) => {
    await queries.query(SPACE_PROBE);
    throw ROLL_BACK;
  });
  await probe.catch((error) => (error === ROLL_BACK ? null : Promise.reject(error)));
}
