/** Reads and writes the JSON files of the accounts. edso writes none that it could not read back. */

import { existsSync, statSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import type * as z from "zod";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";

/** The most that a backup takes of each file in its first record. It holds a few thousand tenants. */
export const MAX_ACCOUNTS_JSON_BYTES = 1_048_576;
/** Large enough for the monthly payments of the largest street in 40 years. */
export const MAX_ARCHIVE_BYTES = 16_777_216;

/** A change that is being prepared. `files` has the new contents by their paths in the data directory. */
export type AccountsChange = {
  readonly dataDirectory: string;
  /** The number of its entry in the history. */
  readonly number: number;
  readonly files: Map<string, string>;
};
/** Prepares the files of a change. What it reads is not changed yet. */
export type Staging = (change: AccountsChange) => unknown;
/** Returns a free text without a recipient's personal data. `accounts` are those that the text belongs to. */
export type Redact = (text: string, accounts: readonly string[]) => string;

/**
 * Reads a file. A missing file reads as an empty object.
 *
 * @param without completes the advice "restore it from a backup, or move it aside"
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged, so that it is never overwritten as empty
 */
export async function readAccountsJson<Value>(
  path: string,
  schema: z.ZodType<Value>,
  without: string,
): Promise<Value> {
  const saved = existsSync(path) ? decodeText(await readInputFile(path, MAX_ARCHIVE_BYTES)) : "{}";
  try {
    return schema.parse(JSON.parse(saved));
  } catch {
    const fix = `restore it from a backup, or move it aside ${without}`;
    throw new FileError("CLI_FILE_UNREADABLE", { path, why: `${path} is damaged`, fix });
  }
}

/**
 * Returns the text of a file, after reading it back.
 *
 * @param schema null for a file that its reader checks by a checksum
 * @param fix says how to make the file smaller
 * @throws FileError `CLI_FILE_UNWRITABLE` if the text is too large or breaks the schema
 */
export function readableJson(
  path: string,
  schema: z.ZodType | null,
  value: object,
  fix: string,
  maxBytes = MAX_ARCHIVE_BYTES,
): string {
  const text = `${JSON.stringify(value)}\n`;
  if (Buffer.byteLength(text) > maxBytes)
    throw new FileError("CLI_FILE_UNWRITABLE", { path, why: `${path} has reached its maximum size`, fix });
  const [issue] = schema?.safeParse(JSON.parse(text)).error?.issues ?? [];
  if (issue === undefined) return text;
  const why = `${path} cannot hold the value of ${issue.path.join(".")}`;
  throw new FileError("CLI_FILE_UNWRITABLE", { path, why, fix: "correct that value; nothing was changed" });
}

/** Adds a file to a change. @throws as {@link readableJson} */
export function stageJson(
  change: AccountsChange,
  path: string,
  schema: z.ZodType | null,
  value: object,
  fix: string,
  maxBytes?: number,
): void {
  change.files.set(path, readableJson(join(change.dataDirectory, path), schema, value, fix, maxBytes));
}

/** Returns the limit of the files that a gateway's backup keeps in its first record. A community's are not among them. */
export function settingsFileLimit({ dataDirectory }: AccountsChange): number {
  return existsSync(join(dataDirectory, "accounts/community.json"))
    ? MAX_ARCHIVE_BYTES
    : MAX_ACCOUNTS_JSON_BYTES;
}

/** Replaces a file that belongs to no change, such as a cache. @throws as {@link readableJson} */
export async function writeAccountsJson(path: string, schema: z.ZodType, value: object): Promise<void> {
  const text = readableJson(path, schema, value, "move it aside");
  await makeDirectoryDurably(dirname(path));
  await replaceDurably(path, text);
}

/** Returns a text that changes when a file is replaced, or a name in a folder. */
export function versionOfPath(path: string): string {
  try {
    const { ino, size, mtimeMs } = statSync(path);
    return `${ino} ${size} ${mtimeMs}`;
  } catch {
    return "missing";
  }
}

/** Lists a folder of the accounts, which is empty if it is missing. @throws FileError `CLI_FILE_UNREADABLE` */
export function namesIn(path: string): Promise<readonly string[]> {
  return readdir(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT") return [];
    throw new FileError("CLI_FILE_UNREADABLE", { path, errno: cause.code ?? "" }, cause);
  });
}
