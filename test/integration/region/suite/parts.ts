/** Lists the tests that run on every engine. */
import { databaseTests } from "./database.ts";

export const PARTS = {
  database: databaseTests,
};
