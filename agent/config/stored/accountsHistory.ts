/**
 * The history of the accounts, which has one numbered entry for each change. Only the erasure of a recipient's
 * personal data ever rewrites an entry.
 *
 * @source docs/reference/accounts.md, "History"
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
import { bankRow } from "./bankRowsFiles.ts";
import { streetMove } from "./streetMovesFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

export const HISTORY_DIRECTORY = `${ACCOUNTS_DIRECTORY}/history`;

const values = z.record(z.string(), z.unknown());
export type Values = Readonly<z.infer<typeof values>>;

/** The values that a change has replaced. `before` is null for a member that it has added. */
const changedValues = z.object({
  account: z.string(),
  before: values.nullable(),
  after: values,
});
export type ChangedValues = z.infer<typeof changedValues>;

/** `microCoins` is positive for money that came in. */
const booking = z.object({
  kind: z.enum(["payment", "bounced", "refund"]),
  account: z.string(),
  date: z.iso.date(),
  microCoins: z.string().regex(/^-?\d+$/),
});
export type RecordedBooking = z.infer<typeof booking>;

/** `register` is a meter reading in Wh. */
const holder = z.object({ account: z.string(), register: z.string().regex(/^\d+$/).nullable() });

const place = z.object({ point: z.string(), from: z.int() });

/** The moves in a site that were signed after the block `height`. A holder is null if nobody moves at that time. */
const moved = z.object({
  height: z.int(),
  moves: z.array(place.extend({ before: holder.nullable(), after: holder.nullable() })),
  /** The last tenancy that was sent to the ledger, if the moves needed any. */
  lastSent: place.extend({ after: holder }).nullable(),
});
export type RecordedMoves = z.infer<typeof moved>;

const action = z
  .discriminatedUnion("kind", [
    z.object({ kind: z.literal("recipients"), values: z.array(changedValues), moved: moved.optional() }),
    z.object({
      kind: z.literal("settings"),
      values: z.array(changedValues),
      /** The whole of `bill.yaml`. */
      texts: z.object({ before: z.string(), after: z.string() }),
    }),
    z.object({ kind: z.literal("erasure"), accounts: z.array(z.string()), values: z.array(changedValues) }),
    z.object({ kind: z.literal("flats") }),
    z.object({ kind: z.literal("street-move"), before: streetMove.nullable(), after: streetMove.nullable() }),
    /** A site's supplier has invoiced the intervals `[from, to)`. */
    z.object({ kind: z.literal("invoice"), from: z.int(), to: z.int() }),
    z.object({ kind: z.enum(["year-closed", "year-opened"]), year: z.int() }),
    z.object({ kind: z.enum(["adjustment", "decision"]), number: z.int() }),
    z.object({ kind: z.literal("bills"), first: z.int(), last: z.int(), cancels: z.int().optional() }),
    z.object({ kind: z.enum(["sepa", "sepa-cancel"]), number: z.int(), accounts: z.array(z.string()) }),
    z.object({ kind: z.enum(["operator-files", "withdrawal"]), imports: z.array(z.int()) }),
    z.object({ kind: z.literal("payments"), bookings: z.array(booking) }),
    z.object({
      kind: z.literal("bank-file"),
      bookings: z.array(booking),
      /** The ids of the rows that the user has answered. */
      rows: z.array(z.string()),
      /** The earlier entries whose rows this file has too. */
      overlaps: z.array(z.int()),
      /** The stored rows that it has removed, because they repeated others. */
      removed: z.array(bankRow).optional(),
    }),
    z.object({
      kind: z.literal("reversal"),
      reversed: z.array(booking),
      bookings: z.array(booking),
      /** The bank rows that an assignment has replaced, and those that took their place. */
      assigned: z.object({ before: z.array(bankRow), after: z.array(bankRow) }).optional(),
    }),
  ])
  .and(z.object({ file: z.string().optional(), undoes: z.int().optional() }));
/** What a change does. `file` names what was imported, and `undoes` is the number of an earlier entry. */
export type Action = z.infer<typeof action>;

export const historyEntry = z.object({
  number: z.int(),
  atMs: z.int(),
  action,
  /** The folder in which the new contents of `files` waited for this entry. */
  attempt: z.string(),
  /** `replaces` is the hash of what the file held before, or null if it was missing. */
  files: z.array(z.object({ path: z.string(), replaces: z.string().nullable() })),
});
export type HistoryEntry = z.infer<typeof historyEntry>;

export function entryPath(number: number): string {
  return `${HISTORY_DIRECTORY}/${number}.json`;
}

/** Returns the numbers of all entries, newest first. @throws FileError `CLI_FILE_UNREADABLE` */
export async function entryNumbers(dataDirectory: string): Promise<readonly number[]> {
  const names = await namesIn(join(dataDirectory, HISTORY_DIRECTORY));
  return names
    .flatMap((name) => Number(/^(\d+)\.json$/.exec(name)?.[1]) || [])
    .sort((one, other) => other - one);
}

/** @throws FileError `CLI_FILE_UNREADABLE` */
export function readEntry(dataDirectory: string, number: number): Promise<HistoryEntry> {
  return readAccountsJson(join(dataDirectory, entryPath(number)), historyEntry, "and do without this entry");
}

/** Returns the entries after one, newest first. @throws FileError `CLI_FILE_UNREADABLE` */
export async function entriesAfter(dataDirectory: string, number: number): Promise<readonly HistoryEntry[]> {
  const entries: HistoryEntry[] = [];
  for (const later of await entryNumbers(dataDirectory))
    if (later > number) entries.push(await readEntry(dataDirectory, later));
  return entries;
}

/** Returns the values that differ, or nothing if none does. A missing text equals an empty one. */
export function changedValuesOf(account: string, before: Values | null, after: Values): ChangedValues[] {
  const fields = Object.keys({ ...before, ...after }).filter(
    (field) => JSON.stringify(before?.[field] ?? "") !== JSON.stringify(after[field] ?? ""),
  );
  const picked = (values: Values) => Object.fromEntries(fields.map((field) => [field, values[field] ?? ""]));
  return fields.length === 0 ? [] : [{ account, before: before && picked(before), after: picked(after) }];
}

/**
 * Removes values from all entries.
 *
 * @param redact is applied to the names of imported files
 * @throws FileError
 */
export async function eraseFromHistory(
  change: AccountsChange,
  isErased: (account: string, field: string) => boolean,
  redact: Redact = (text) => text,
): Promise<void> {
  const without = (account: string, values: Values) =>
    Object.fromEntries(Object.entries(values).filter(([field]) => !isErased(account, field)));

  for (const number of await entryNumbers(change.dataDirectory)) {
    const entry = await readEntry(change.dataDirectory, number);
    const action = { ...entry.action };
    if (action.file !== undefined) action.file = redact(action.file, []);
    if (action.kind === "recipients" || action.kind === "erasure")
      action.values = action.values.map(({ account, before, after }) => ({
        account,
        before: before && without(account, before),
        after: without(account, after),
      }));

    if (JSON.stringify(action) !== JSON.stringify(entry.action))
      stageJson(change, entryPath(number), historyEntry, { ...entry, action }, "");
  }
}
