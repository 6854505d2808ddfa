/** Opens PGlite, which is PostgreSQL compiled to WebAssembly and runs within the service's process. */
import { PGlite } from "@electric-sql/pglite";
import { type Database, parseBigint, type Queries, type SqlValue, TYPE_IDS } from "./database.ts";
import { called } from "./databaseFailure.ts";

/**
 * Opens the database in a directory, and creates it if necessary.
 *
 * @param directory null for a database that exists only in memory
 * @throws RegionError `REGION_DATABASE_DOWN`, `REGION_DATABASE_FULL`
 */
export async function openPglite(directory: string | null): Promise<Database> {
  const parsers = { [TYPE_IDS.bigint]: parseBigint, [TYPE_IDS.date]: (text: string) => text };
  const pglite = await called(PGlite.create({ ...(directory !== null && { dataDir: directory }), parsers }));
  return {
    engine: "pglite",
    ...queriesOf(pglite),
    transaction: (work) => pglite.transaction((within) => work(queriesOf(within))),
    close: () => pglite.close(),
  };
}

function queriesOf(connection: Pick<PGlite, "query">): Queries {
  return {
    query: async <Row>(text: string, values: readonly SqlValue[] = []) =>
      (await called(connection.query<Row>(text, [...values]))).rows,
  };
}
