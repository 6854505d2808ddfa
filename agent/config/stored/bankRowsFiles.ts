/**
 * Stores what the ledger does not know about the rows of imported statements: the SEPA order that a row names, the
 * bank's fee, and the rows that belong to no account. There is one file for each year, without names or texts.
 *
 * @source docs/reference/accounts.md, "Files"
 */

import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod";
import { MAX_ARCHIVE_BYTES, readAccountsJson, writeAccountsJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/bank-rows`;
const NAME = /^\d{4}\.json$/;

const bankRow = z.object({
  date: z.iso.date(),
  /** What the bank booked, including its fee. It is positive for money that came in. */
  cents: z.int(),
  feeCents: z.int(),
  account: z.string().nullable(),
  /** The end-to-end id of the order that the row executes or returns. */
  order: z.string().nullable(),
});

export type BankRow = Readonly<z.infer<typeof bankRow>>;

const schema = z.object({ rows: z.array(bankRow).default([]) });

/**
 * Reads all rows, oldest year first.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if a file is damaged
 */
export async function readBankRows(dataDirectory: string): Promise<readonly BankRow[]> {
  const directory = join(dataDirectory, DIRECTORY);
  const names = existsSync(directory) ? (await readdir(directory)).filter((name) => NAME.test(name)) : [];
  const years = await Promise.all(names.sort().map((name) => readYear(join(directory, name))));
  return years.flat();
}

/** Adds the rows of one statement. A row that an overlapping statement also had is stored once. */
export async function keepBankRows(dataDirectory: string, rows: readonly BankRow[]): Promise<void> {
  for (const year of new Set(rows.map(({ date }) => date.slice(0, 4)))) {
    const path = join(dataDirectory, DIRECTORY, `${year}.json`);
    const before = await readYear(path);
    const after = merged(
      before,
      rows.filter(({ date }) => date.startsWith(year)),
    );
    if (JSON.stringify(before) !== JSON.stringify(after))
      await writeAccountsJson(path, { rows: after }, "move it aside", MAX_ARCHIVE_BYTES);
  }
}

async function readYear(path: string): Promise<readonly BankRow[]> {
  return (await readAccountsJson(path, schema, "and import that year's statements again", MAX_ARCHIVE_BYTES))
    .rows;
}

/** Each new row completes a stored one of its day and amount that does not contradict it, and is otherwise added. */
function merged(before: readonly BankRow[], added: readonly BankRow[]): readonly BankRow[] {
  const all = [...before];
  const unused = new Map<string, number[]>();
  const keyOf = ({ date, cents }: BankRow) => `${date} ${cents}`;
  for (const [at, row] of before.entries()) unused.set(keyOf(row), [...(unused.get(keyOf(row)) ?? []), at]);
  const fits = (one: string | null, other: string | null) => one === null || other === null || one === other;
  const tests = [
    (old: BankRow, row: BankRow) => old.account === row.account && old.order === row.order,
    (old: BankRow, row: BankRow) => old.account === row.account && fits(old.order, row.order),
    (old: BankRow, row: BankRow) => fits(old.account, row.account) && fits(old.order, row.order),
  ];
  let left = added;
  for (const isSame of tests)
    left = left.filter((row) => {
      const places = unused.get(keyOf(row)) ?? [];
      const found = places.findIndex((at) => isSame(all[at] as BankRow, row));
      if (found < 0) return true;
      const [at = 0] = places.splice(found, 1);
      const { account, order, feeCents } = all[at] as BankRow;
      all[at] = {
        ...row,
        feeCents: feeCents || row.feeCents,
        account: account ?? row.account,
        order: order ?? row.order,
      };
      return false;
    });
  return [...all, ...left];
}
