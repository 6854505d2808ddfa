/** Runs the suite of the regional service on the embedded database. */
import { openPglite } from "../../../agent/region/database/pglite.ts";
import { runRegionSuite } from "../../support/region/regionSuite.ts";
import { PARTS } from "./suite/parts.ts";

async function open() {
  const database = await openPglite(null);
  return { database, close: () => database.close() };
}

runRegionSuite("PGlite", open, PARTS);
