/** Restores a backup into an empty database of any engine. */
import { isAgentError } from "../../core/errors.ts";
import type { Database, Queries } from "../database/database.ts";
import { migrate } from "../database/migrate.ts";
import { MIGRATIONS } from "../database/migrations.ts";
import { RegionError } from "../regionError.ts";
import { requireEmpty } from "../service/storedSettings.ts";
import { type BackupSummary, type OpenBackup, openBackup } from "./backupFormat.ts";
import { savedTables } from "./writeBackup.ts";

/**
 * Builds the schema that the backup has, inserts all of its rows in one transaction, and then applies the later
 * migrations.
 *
 * @throws RegionError `REGION_EXISTS`, `REGION_BACKUP_DAMAGED`, `REGION_SCHEMA_NEWER`, and the errors of a query
 */
export async function restoreBackup(
  database: Database,
  path: string,
  migrations = MIGRATIONS,
): Promise<BackupSummary> {
  await requireEmpty(database);
  const backup = await openBackup(path);
  const saved = backup.header.migrations;
  const unknown = saved.find((name) => !migrations.some((migration) => migration.name === name));
  if (unknown !== undefined)
    throw new RegionError("REGION_SCHEMA_NEWER", {
      why: `the backup has the migration "${unknown}"`,
      fix: "restore it with the release that wrote it, or with a later one",
    });
  await migrate(
    database,
    migrations.filter(({ name }) => saved.includes(name)),
  );
  const summary = await database
    .transaction((queries) => insertAll(queries, backup))
    .catch((cause) => {
      throw isAgentError(cause) ? cause : new RegionError("REGION_BACKUP_DAMAGED", {}, cause);
    });
  await migrate(database, migrations);
  for (const table of await savedTables(database)) await database.query(`analyze "${table}"`);
  return summary;
}

async function insertAll(queries: Queries, { header, forEach }: OpenBackup): Promise<BackupSummary> {
  const tables = await savedTables(queries);
  for (const { name, parent, bound } of header.partitions)
    await queries.query(`create table "${name}" partition of "${parent}" ${bound}`);
  const summary = await forEach(({ table, rows }) => {
    if (!tables.includes(table))
      throw new RegionError("REGION_BACKUP_DAMAGED", { why: `its schema has no table ${table}` });
    return queries.query(
      `insert into "${table}" overriding system value select * from unnest($1::text[]::"${table}"[])`,
      [rows],
    );
  });
  await continueSequences(queries);
  return summary;
}

/** Makes each identity column continue above its restored values. */
async function continueSequences(queries: Queries): Promise<void> {
  const statements = await queries.query<{ text: string }>(
    `select format('select setval(pg_get_serial_sequence(%L, %L), max(%I)) from %I',
       table_name, column_name, column_name, table_name) as text
     from information_schema.columns
     where table_schema = current_schema() and (is_identity = 'YES' or column_default like 'nextval%')`,
  );
  for (const { text } of statements) await queries.query(text);
}
