/**
 * Stores what the user decided in earlier imports of bank files: the column mappings, and the answers to
 * questions. The file holds no names, references or bank details, because rows are identified by a hash.
 *
 * @source docs/reference/bank-files.md
 */

import { join } from "node:path";
import * as z from "zod";
import { type AccountsChange, readAccountsJson, settingsFileLimit, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

export const BANK_IMPORTS_FILE = `${ACCOUNTS_DIRECTORY}/bank-imports.json`;

/** What a column of a bank's table can hold. */
export const COLUMN_FIELDS = [
  "date",
  "amount",
  "credit",
  "debit",
  "direction",
  "currency",
  "status",
  "payer",
  "payee",
  "reference",
  "details",
  "account",
  "own-account",
  "original-amount",
] as const;
export type ColumnField = (typeof COLUMN_FIELDS)[number];

/** The answer that leaves a row out. Every other answer is the id of an account. */
export const SKIP = "skip";

/** The oldest entries are dropped beyond these numbers, which cover several years of monthly imports. */
const MAX_KEPT = { mappings: 32, answers: 10_000 } as const;
const MAX_MAPPED_COLUMNS = 64;
const MAX_LISTED_VALUES = 16;

const label = z.string().max(60);

/** The schema of a {@link ColumnMapping}, for input from outside. */
export const columnMapping = z.strictObject({
  columns: z
    .record(label, z.enum([...COLUMN_FIELDS, "ignore"]))
    .refine((columns) => Object.keys(columns).length <= MAX_MAPPED_COLUMNS),
  dateOrder: z.enum(["dmy", "mdy"]).optional(),
  debitValues: z.array(label).max(MAX_LISTED_VALUES).optional(),
  finalValues: z.array(label).max(MAX_LISTED_VALUES).optional(),
});

/**
 * What the user says about a table. `columns` is keyed by a heading, or by a position such as `#3`.
 * `debitValues` are the values of the direction column that mean money going out, and `finalValues` are the
 * values of the status column that mean a completed payment.
 */
export type ColumnMapping = z.infer<typeof columnMapping>;

/** Maps the id of a row to the id of an account, or to {@link SKIP}. */
export type Answers = Readonly<Record<string, string>>;

const schema = z.object({
  mappings: z.record(z.string(), columnMapping).default({}),
  answers: z.record(z.string(), z.string()).default({}),
});

export type BankImports = {
  readonly mappings: Readonly<Record<string, ColumnMapping>>;
  readonly answers: Answers;
};

/**
 * Reads the kept mappings and answers. A missing file means that there are none.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged
 */
export function readBankImports(dataDirectory: string): Promise<BankImports> {
  return readAccountsJson(join(dataDirectory, BANK_IMPORTS_FILE), schema, "and map the columns again");
}

/**
 * Keeps a statement's mapping and the user's answers. Call it before the payments are signed, so that a later
 * import always knows to which account a row went.
 */
export async function keepBankImport(
  change: AccountsChange,
  { layout, mapping }: { readonly layout: string | null; readonly mapping: ColumnMapping | null },
  answers: Answers,
): Promise<void> {
  const mappings = layout === null || mapping === null ? {} : { [layout]: mapping };
  if (Object.keys({ ...mappings, ...answers }).length === 0) return;
  const kept = await readBankImports(change.dataDirectory);
  const changed: BankImports = {
    mappings: newest({ ...kept.mappings, ...mappings }, MAX_KEPT.mappings),
    answers: newest({ ...kept.answers, ...answers }, MAX_KEPT.answers),
  };
  stageJson(
    change,
    BANK_IMPORTS_FILE,
    schema,
    changed,
    "move it aside and map the columns again",
    settingsFileLimit(change),
  );
}

function newest<Value>(entries: Readonly<Record<string, Value>>, count: number): Record<string, Value> {
  return Object.fromEntries(Object.entries(entries).slice(-count));
}

/** Forgets the answers for some rows, so that a later import asks again. */
export async function forgetAnswers(change: AccountsChange, rows: readonly string[]): Promise<void> {
  const kept = await readBankImports(change.dataDirectory);
  const forgotten = new Set(rows);
  const answers = Object.fromEntries(Object.entries(kept.answers).filter(([row]) => !forgotten.has(row)));
  if (rows.length > 0) stageJson(change, BANK_IMPORTS_FILE, schema, { ...kept, answers }, "");
}
