/** Reads a series of JSON records that only grows. Each record is a file that is named after its number. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type * as z from "zod";
import { FileError } from "../../files/fileError.ts";
import { namesIn, readAccountsJson } from "./accountsJsonFile.ts";

/**
 * Reads the records from number 1 to the highest.
 *
 * @param schema must refuse an empty object, which stands for a missing file
 * @throws FileError `CLI_FILE_UNREADABLE` if a record is damaged or missing
 */
export async function readNumbered<Value>(directory: string, schema: z.ZodType<Value>): Promise<Value[]> {
  const names = await namesIn(directory);
  const count = names.filter((name) => /^[1-9]\d*\.json$/.test(name)).length;
  const records: Value[] = [];
  for (let number = 1; number <= count; number += 1) {
    const path = join(directory, `${number}.json`);
    const fix = "restore it from a backup";
    if (!existsSync(path))
      throw new FileError("CLI_FILE_UNREADABLE", { path, why: `${path} is missing`, fix });
    records.push(await readAccountsJson(path, schema, "together with all later ones"));
  }
  return records;
}
