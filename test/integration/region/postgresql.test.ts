/**
 * Runs the suite of the regional service on a PostgreSQL server that it starts. `EDSO_TEST_DATABASE_URL` names
 * another database instead, such as one of Citus. The suite empties every table of that database.
 */
import { openPostgres } from "../../../agent/region/database/postgres.ts";
import { hasPostgres, PostgresCluster } from "../../support/region/postgresCluster.ts";
import { runRegionSuite } from "../../support/region/regionSuite.ts";
import { PARTS } from "./suite/parts.ts";

const given = process.env.EDSO_TEST_DATABASE_URL;
// The driver would connect to its default database, which the suite would then empty.
if (given === "") throw new Error("EDSO_TEST_DATABASE_URL is empty");

async function open() {
  const cluster = given === undefined ? await new PostgresCluster().start() : null;
  const database = await openPostgres(given ?? cluster?.url ?? "");
  return { database, close: () => database.close().finally(() => cluster?.remove()) };
}

if (given !== undefined || hasPostgres("the regional service on PostgreSQL"))
  runRegionSuite("PostgreSQL", open, PARTS);
