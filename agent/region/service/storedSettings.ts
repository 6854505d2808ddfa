/** Creates a region in a database, and reads its settings back. */
import type { Database, Queries } from "../database/database.ts";
import { migrate } from "../database/migrate.ts";
import type { RegionSettings } from "../region.ts";
import { RegionError } from "../regionError.ts";

/** @source PostgreSQL manual, "PostgreSQL Error Codes" */
const INSUFFICIENT_PRIVILEGE = "42501";

/**
 * Builds the schema in an empty database, and stores the settings.
 *
 * @throws RegionError `REGION_EXISTS`, and the errors of a migration
 */
export async function createRegion(database: Database, settings: RegionSettings): Promise<void> {
  await requireEmpty(database);
  await migrate(database);
  await database.query("insert into region (name, time_zone, currency) values ($1, $2, $3)", [
    settings.name,
    settings.timeZone,
    settings.currency,
  ]);
}

/**
 * Reads the settings with which the region was created.
 *
 * @throws RegionError `REGION_NOT_CREATED`, `REGION_DATABASE_UNSUITABLE`, and the errors of a query
 */
export async function storedSettings(queries: Queries): Promise<RegionSettings> {
  const settings = await settingsIn(queries);
  if (settings === null) throw new RegionError("REGION_NOT_CREATED", { why: "the database has no region" });
  return settings;
}

/**
 * Refuses a database that holds a region, or that the service cannot use. A schema without a region is accepted,
 * because an interrupted `init` or `restore` leaves one.
 *
 * @throws RegionError `REGION_EXISTS`, `REGION_DATABASE_UNSUITABLE`
 */
export async function requireEmpty(queries: Queries): Promise<void> {
  const [found] = await queries.query<{ fault: string | null }>(
    `select case
       when current_setting('server_version_num')::integer < 150000 then 'it is older than PostgreSQL 15'
       when current_setting('server_encoding') <> 'UTF8' then 'its encoding is not UTF8'
       when has_schema_privilege(current_schema(), 'create') is not true then 'its user may not create tables'
       when to_regclass('migration') is null and exists (select from pg_tables where schemaname = current_schema())
         then 'it has tables of another program'
     end as fault`,
  );
  if (found?.fault) throw new RegionError("REGION_DATABASE_UNSUITABLE", { why: found.fault });
  const held = await settingsIn(queries);
  if (held !== null)
    throw new RegionError("REGION_EXISTS", {
      why: `the database holds "${held.name}" (${held.timeZone}, ${held.currency})`,
    });
}

async function settingsIn(queries: Queries): Promise<RegionSettings | null> {
  const [tables] = await queries.query<{ exist: boolean }>(
    "select to_regclass('region') is not null and to_regclass('migration') is not null as exist",
  );
  if (!tables?.exist) return null;
  const [settings] = await queries
    .query<RegionSettings>('select name, time_zone as "timeZone", currency from region')
    .catch((cause) => {
      if (cause?.code !== INSUFFICIENT_PRIVILEGE) throw cause;
      throw new RegionError("REGION_DATABASE_UNSUITABLE", {
        why: "its tables belong to another user",
        fix: "make the URL's user the owner of the database and its tables",
      });
    });
  return settings ?? null;
}
