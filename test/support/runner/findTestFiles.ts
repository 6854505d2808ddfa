/** Finds the test files that `npm test` runs. */
import { readdirSync } from "node:fs";
import { join } from "node:path";

/** Returns the sorted paths of the `*.test.ts` files below `testDir`. Each path begins with `testDir`. */
export function findTestFiles(testDir: string): readonly string[] {
  return readdirSync(testDir, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".test.ts"))
    .map((path) => join(testDir, path))
    .sort();
}
