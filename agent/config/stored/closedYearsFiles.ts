/**
 * Stores which years are closed, and the entries that the journal had for them when they were closed.
 *
 * @source docs/reference/accounts.md, "Closing a year"
 */

import { join } from "node:path";
import * as z from "zod";
import {
  type AccountsChange,
  namesIn,
  type Redact,
  readAccountsJson,
  stageJson,
} from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/closed-years.json`;
const DIRECTORY = `${ACCOUNTS_DIRECTORY}/closed-years`;
/** An entry takes about 500 bytes, so a file stays far below the limit of the accounts' files. */
const ENTRIES_PER_FILE = 5_000;

/** A closing also covers the earlier years that were open. `files` counts the files with its entries. */
const closing = z.object({ year: z.int(), files: z.int() });
export type Closing = z.infer<typeof closing>;
const closings = z.object({ closings: z.array(closing).default([]) });

const entry = z.object({
  date: z.iso.date(),
  title: z.string(),
  party: z.string().nullable(),
  note: z.string().optional(),
  tags: z.record(z.string(), z.union([z.string(), z.number()]).nullish()),
  postings: z.array(
    z.object({
      account: z.string(),
      /** In micro-coins. */
      amount: z.string().regex(/^-?\d+$/),
      unit: z.object({ currency: z.string().nullable(), digits: z.int() }),
    }),
  ),
});
export type ClosedEntry = z.infer<typeof entry>;
const entries = z.object({ entries: z.array(entry) });

/** Returns the closings, oldest first. @throws FileError `CLI_FILE_UNREADABLE` */
export async function readClosings(dataDirectory: string): Promise<readonly Closing[]> {
  return (await readAccountsJson(join(dataDirectory, FILE), closings, "to open all years again")).closings;
}

/** @throws FileError `CLI_FILE_UNREADABLE` if a file is damaged or missing */
export async function readClosedEntries(
  dataDirectory: string,
  { year, files }: Closing,
): Promise<ClosedEntry[]> {
  const parts: ClosedEntry[][] = [];
  for (let at = 0; at < files; at += 1) {
    const path = join(dataDirectory, entriesPath(year, at));
    parts.push((await readAccountsJson(path, entries, "and undo the closing of that year")).entries);
  }
  return parts.flat();
}

export function addClosing(
  change: AccountsChange,
  earlier: readonly Closing[],
  year: number,
  closed: readonly ClosedEntry[],
): void {
  const files = Math.ceil(closed.length / ENTRIES_PER_FILE);
  for (let at = 0; at < files; at += 1) {
    const part = closed.slice(at * ENTRIES_PER_FILE, (at + 1) * ENTRIES_PER_FILE);
    stageJson(change, entriesPath(year, at), entries, { entries: part }, "");
  }
  changeClosings(change, [...earlier, { year, files }]);
}

export function changeClosings(change: AccountsChange, all: readonly Closing[]): void {
  stageJson(change, FILE, closings, { closings: all }, "");
}

/** This includes the files of a year that was opened again. @throws FileError */
export async function redactClosedEntries(change: AccountsChange, redact: Redact): Promise<void> {
  const names = await namesIn(join(change.dataDirectory, DIRECTORY));
  for (const path of names.filter((name) => name.endsWith(".json")).map((name) => `${DIRECTORY}/${name}`)) {
    const without = "and undo the closing of that year";
    const before = (await readAccountsJson(join(change.dataDirectory, path), entries, without)).entries;
    const after = before.map((one) => ({ ...one, note: one.note && redact(one.note, [one.party ?? ""]) }));
    if (after.some(({ note }, at) => note !== before[at]?.note))
      stageJson(change, path, entries, { entries: after }, "");
  }
}

function entriesPath(year: number, at: number): string {
  return `${DIRECTORY}/${year}-${at + 1}.json`;
}
