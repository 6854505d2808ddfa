/** Creates a region in a database, and reads its settings back. */
import type { Database, Queries } from "../database/database.ts";
import { migrate } from "../database/migrate.ts";
import type { RegionSettings } from "../region.ts";
import { RegionError } from "../regionError.ts";

/**
 * Builds the schema in an empty database, and stores the settings.
 *
 * @throws RegionError `REGION_EXISTS`, and the errors of a migration
 */
export async function createRegion(database: Database, settings: RegionSettings): Promise<void> {
  await migrate(database);
  const created = await database.query(
    "insert into region (name, time_zone, currency) values ($1, $2, $3) on conflict do nothing returning name",
    [settings.name, settings.timeZone, settings.currency],
  );
  if (created.length > 0) return;
  const { name, timeZone, currency } = await storedSettings(database);
  throw new RegionError("REGION_EXISTS", { why: `the database holds "${name}" (${timeZone}, ${currency})` });
}

/** @throws RegionError `REGION_NOT_CREATED`, and the errors of a query */
export async function storedSettings(queries: Queries): Promise<RegionSettings> {
  const [table] = await queries.query<{ found: boolean }>(
    "select to_regclass('region') is not null as found",
  );
  const [settings] = table?.found
    ? await queries.query<RegionSettings>('select name, time_zone as "timeZone", currency from region')
    : [];
  if (settings === undefined)
    throw new RegionError("REGION_NOT_CREATED", { why: "the database has no region" });
  return settings;
}
