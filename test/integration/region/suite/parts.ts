/** Lists the tests that run on every engine. */
import { backupTests } from "./backup.ts";
import { databaseTests } from "./database.ts";
import { loginTests } from "./logins.ts";
import { streetTests } from "./streets.ts";
import { uploadTests } from "./uploads.ts";

export const PARTS = {
  database: databaseTests,
  logins: loginTests,
  backup: backupTests,
  streets: streetTests,
  uploads: uploadTests,
};
