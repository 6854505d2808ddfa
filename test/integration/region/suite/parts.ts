/** Lists the tests that run on every engine. */
import { databaseTests } from "./database.ts";
import { loginTests } from "./logins.ts";

export const PARTS = {
  database: databaseTests,
  logins: loginTests,
};
