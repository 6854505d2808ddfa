/**
 * Stores the account and the balances of each imported statement that states them.
 *
 * @source docs/reference/accounts.md, "The bank's balance"
 */

import { join } from "node:path";
import * as z from "zod";
import { type AccountsChange, readAccountsJson, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/bank-balances.json`;

const statedBalances = z.object({
  /** The IBAN, or else the account as the statement writes it. It is null if the statement does not show whose it is. */
  iban: z.string().nullable(),
  currency: z.string().nullable(),
  /** The days of the first and the last row. A statement without rows has the day of its closing balance. */
  first: z.iso.date(),
  last: z.iso.date(),
  openingCents: z.int(),
  closingCents: z.int(),
  /** The entry of the history that added them. */
  entry: z.int().optional(),
});
export type StatedBalances = Readonly<z.infer<typeof statedBalances>>;
const schema = z.object({ statements: z.array(statedBalances).default([]) });

/** @throws FileError `CLI_FILE_UNREADABLE` */
export async function readBankBalances(dataDirectory: string): Promise<readonly StatedBalances[]> {
  return (await readAccountsJson(join(dataDirectory, FILE), schema, "and import the statements again"))
    .statements;
}

export function changeBankBalances(change: AccountsChange, statements: readonly StatedBalances[]): void {
  stageJson(change, FILE, schema, { statements }, "move it aside");
}
