/** Searches a data directory as `grep -ril` does. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

/** Returns the sorted paths of the files whose bytes match. */
export function filesWith(directory: string, pattern: RegExp): string[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => pattern.test(readFileSync(path, "latin1")))
    .map((path) => relative(directory, path))
    .sort();
}
