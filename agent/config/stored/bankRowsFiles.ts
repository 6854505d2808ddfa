/**
 * Stores what the ledger does not know about the rows of imported statements: the SEPA order that a row names, the
 * bank's fee, and the rows that belong to no account. There is one file for each year, without names or texts.
 *
 * @source docs/reference/accounts.md
 */

import { join } from "node:path";
import * as z from "zod";
import {
  type AccountsChange,
  namesIn,
  readAccountsJson,
  stageJson,
  versionOfPath,
} from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/bank-rows`;
const NAME = /^\d{4}\.json$/;

export const bankRow = z.object({
  date: z.iso.date(),
  /** What the bank booked, including its fee. It is positive for money that came in. */
  cents: z.int(),
  feeCents: z.int(),
  account: z.string().nullable(),
  /** The end-to-end id of the order that the row executes or returns. */
  order: z.string().nullable(),
  /** An end-to-end id in the row that has a reference of these accounts, but is in none of their SEPA files. */
  unknownOrder: z.string().optional(),
  /** The accounts that the row was recorded for before it was corrected, in their order. */
  formerAccounts: z.array(z.string()).optional(),
  /** For a row of a file that may have only part of a day: the file's format, a space, and a hash of the row's texts. */
  fingerprint: z.string().optional(),
  /** The entry of the history that added the row. */
  entry: z.int().optional(),
  /** Set if no statement has the row: it is a line of a list of payments, or stands for a payment in cash. */
  source: z.enum(["list", "cash"]).optional(),
  /** Set if this is one part of a statement's row. `number` tells the split rows of a day apart. */
  splitOf: z.object({ cents: z.int(), number: z.int() }).optional(),
  /** Set if the treasurer has assigned the row after its import. */
  isAssigned: z.literal(true).optional(),
  /** Set if the treasurer has said that it belongs to no account, as a supplier's debit does. */
  isOther: z.literal(true).optional(),
});

export type BankRow = Readonly<z.infer<typeof bankRow>>;

type RowTest = (stored: BankRow, added: BankRow) => boolean;

const schema = z.object({ rows: z.array(bankRow).default([]) });

/** Returns true for a row that a bank has stated. */
export function isOfBank({ source }: BankRow): boolean {
  return source === undefined;
}

/** Returns true if two rows of the same day and amount are known to differ. Each format has its own texts for a row. */
export function areDistinct(
  { fingerprint: one }: Pick<BankRow, "fingerprint">,
  { fingerprint: other }: Pick<BankRow, "fingerprint">,
): boolean {
  return one !== other && one?.split(" ")[0] === other?.split(" ")[0];
}

/**
 * Reads the rows from the year of a day on, oldest year first.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if a file is damaged
 */
export async function readBankRows(dataDirectory: string, fromDay = ""): Promise<readonly BankRow[]> {
  const years = Object.keys(await bankRowsVersions(dataDirectory)).filter((year) => year >= yearOf(fromDay));
  return (await Promise.all(years.map((year) => readBankYear(dataDirectory, year)))).flat();
}

/** Returns a text for each year, which changes with its file. @throws FileError `CLI_FILE_UNREADABLE` */
export async function bankRowsVersions(dataDirectory: string): Promise<Readonly<Record<string, string>>> {
  const directory = join(dataDirectory, DIRECTORY);
  const names = (await namesIn(directory)).filter((name) => NAME.test(name));
  return Object.fromEntries(names.sort().map((name) => [yearOf(name), versionOfPath(join(directory, name))]));
}

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readBankYear(dataDirectory: string, year: string): Promise<readonly BankRow[]> {
  const path = join(dataDirectory, DIRECTORY, `${year}.json`);
  return (await readAccountsJson(path, schema, "and import that year's statements again")).rows;
}

/** Replaces stored rows by `after`. Both lists have all rows of their years. */
export function changeBankRows(
  change: AccountsChange,
  before: readonly BankRow[],
  after: readonly BankRow[],
): void {
  for (const year of new Set([...before, ...after].map(({ date }) => yearOf(date)))) {
    const ofYear = (rows: readonly BankRow[]) => rows.filter(({ date }) => date.startsWith(year));
    if (JSON.stringify(ofYear(before)) !== JSON.stringify(ofYear(after)))
      stageJson(change, `${DIRECTORY}/${year}.json`, schema, { rows: ofYear(after) }, "move it aside");
  }
}

function yearOf(day: string): string {
  return day.slice(0, "2027".length);
}

/**
 * Adds the rows of a statement. Each completes a stored one of its day and amount that does not contradict it, so a row
 * that an overlapping statement also had is stored once. The others follow the stored ones.
 */
export function withBankRows(before: readonly BankRow[], added: readonly BankRow[]): readonly BankRow[] {
  const all = [...before];
  const unused = new Map<string, number[]>();
  const keyOf = ({ date, cents }: BankRow) => `${date} ${cents}`;
  for (const [at, row] of before.entries())
    if (row.source !== "cash") unused.set(keyOf(row), [...(unused.get(keyOf(row)) ?? []), at]);

  const fits = (one: string | null, other: string | null) => one === null || other === null || one === other;
  const ofAccount: readonly RowTest[] = [
    (old, row) => old.account === row.account && old.order === row.order,
    (old, row) => old.account === row.account && fits(old.order, row.order),
  ];
  // An equal amount alone does not prove that a list's line is a row of the bank, so only its own kind completes it.
  const mayBeSame: RowTest = (old, row) => fits(old.account, row.account) && fits(old.order, row.order);
  // A row of the bank that is stored already must not also take the place of a list's line.
  const withinSource = [...ofAccount, mayBeSame].map(
    (test): RowTest =>
      (old, row) =>
        old.source === row.source && test(old, row),
  );

  let left = added;
  for (const isSame of [...withinSource, ...ofAccount]) {
    const unpaired: BankRow[] = [];
    for (const row of left) {
      const places = unused.get(keyOf(row)) ?? [];
      const found = places.findIndex(
        (at) => isSame(all[at] as BankRow, row) && !areDistinct(all[at] as BankRow, row),
      );
      const [at] = found < 0 ? [] : places.splice(found, 1);
      if (at === undefined) unpaired.push(row);
      else all[at] = completedRow(all[at] as BankRow, row);
    }
    left = unpaired;
  }
  return [...all, ...left];
}

function completedRow(
  { source, ...stored }: BankRow,
  { source: addedSource, fingerprint, ...added }: BankRow,
): BankRow {
  return {
    ...added,
    ...stored,
    feeCents: stored.feeCents || added.feeCents,
    account: stored.account ?? added.account,
    order: stored.order ?? added.order,
    // A line of a list becomes the bank's row once a statement has it.
    ...(source && addedSource && { source }),
    ...(source && fingerprint && { fingerprint }),
  };
}
