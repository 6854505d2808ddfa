/** Brings a database to the schema of this release. */
import { RegionError } from "../regionError.ts";
import type { Database, Queries } from "./database.ts";
import { MIGRATIONS, type Migration } from "./migrations.ts";

/**
 * Applies the migrations that the database lacks, each in one transaction, and returns their names. Several
 * processes may do this at the same time.
 *
 * @throws RegionError `REGION_SCHEMA_NEWER`, and the errors of a query
 */
export async function migrate(
  database: Database,
  migrations: readonly Migration[] = MIGRATIONS,
): Promise<readonly string[]> {
  await database.query(
    "create table if not exists migration (name text primary key, applied_at timestamptz not null default now())",
  );
  if (database.engine === "citus") await distributeLocalTables(database, migrations);
  const applied: string[] = [];
  for (const { name } of await pendingMigrations(database, migrations))
    await database.transaction(async (queries) => {
      await queries.query("lock table migration in exclusive mode");
      const migration = (await pendingMigrations(queries, migrations)).find((one) => one.name === name);
      if (migration === undefined) return;
      await apply(queries, migration, database.engine === "citus");
      applied.push(name);
    });
  return applied;
}

/**
 * Returns the migrations that a database lacks.
 *
 * @throws RegionError `REGION_SCHEMA_NEWER`, and the errors of a query
 */
export async function pendingMigrations(
  queries: Queries,
  migrations: readonly Migration[] = MIGRATIONS,
): Promise<readonly Migration[]> {
  const names = (await queries.query<{ name: string }>("select name from migration")).map(({ name }) => name);
  const unknown = names.find((name) => !migrations.some((migration) => migration.name === name));
  if (unknown !== undefined) throw new RegionError("REGION_SCHEMA_NEWER", { migration: unknown });
  return migrations.filter(({ name }) => !names.includes(name));
}

/** Distributes the tables of a database that has got the Citus extension after they were created. */
async function distributeLocalTables(database: Database, migrations: readonly Migration[]): Promise<void> {
  const localTables = (queries: Queries) =>
    queries.query<{ name: string }>(
      `select name from unnest($1::text[]) as name where to_regclass(name) is not null
         and not exists (select from pg_dist_partition where logicalrelid = to_regclass(name))`,
      [migrations.flatMap(({ byStreet }) => byStreet)],
    );
  if ((await localTables(database)).length === 0) return;
  await database.transaction(async (queries) => {
    await queries.query("lock table migration in exclusive mode");
    for (const { name } of await localTables(queries)) {
      await queries.query("select create_distributed_table($1, 'street_id')", [name]);
      await queries.query("select truncate_local_data_after_distributing_table($1)", [name]);
    }
  });
}

async function apply(
  queries: Queries,
  { name, statements, byStreet }: Migration,
  isCitus: boolean,
): Promise<void> {
  for (const statement of statements) await queries.query(statement);
  for (const table of isCitus ? byStreet : [])
    await queries.query("select create_distributed_table($1, 'street_id')", [table]);
  await queries.query("insert into migration (name) values ($1)", [name]);
}
