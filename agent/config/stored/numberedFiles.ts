/** Reads a series of JSON records that only grows. Each record is a file that is named after its number. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type * as z from "zod";
import { FileError } from "../../files/fileError.ts";
import { namesIn, readAccountsJson, versionOfPath } from "./accountsJsonFile.ts";

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function countNumbered(directory: string): Promise<number> {
  return (await namesIn(directory)).filter((name) => /^[1-9]\d*\.json$/.test(name)).length;
}

/** Returns the version of each record from number 1 on. @throws FileError `CLI_FILE_UNREADABLE` */
export async function numberedVersions(directory: string): Promise<readonly string[]> {
  const length = await countNumbered(directory);
  return Array.from({ length }, (_, at) => versionOfPath(join(directory, `${at + 1}.json`)));
}

/** Reads the records from number 1 to the highest. @throws as {@link readNumberedFile} */
export async function readNumbered<Value>(directory: string, schema: z.ZodType<Value>): Promise<Value[]> {
  const count = await countNumbered(directory);
  const records: Value[] = [];
  for (let number = 1; number <= count; number += 1)
    records.push(await readNumberedFile(directory, number, schema));
  return records;
}

/** @throws FileError `CLI_FILE_UNREADABLE` if the record is damaged or missing */
export async function readNumberedFile<Value>(
  directory: string,
  number: number,
  schema: z.ZodType<Value>,
): Promise<Value> {
  const path = join(directory, `${number}.json`);
  const fix = "restore it from a backup";
  if (!existsSync(path)) throw new FileError("CLI_FILE_UNREADABLE", { path, why: `${path} is missing`, fix });
  return readAccountsJson(path, schema, "together with all later ones");
}
