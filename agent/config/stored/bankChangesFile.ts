/**
 * Stores when the bank details of a recipient or of the issuer were changed. It holds none of the details.
 *
 * @source docs/reference/accounts.md, "Orders"
 */

import { join } from "node:path";
import * as z from "zod";
import { type AccountsChange, readAccountsJson, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/bank-changes.json`;
/** This many fit the limit of a file. */
const MAX_CHANGES = 10_000;

/** Stands for the issuer of the bills, in place of an account number. */
export const ISSUER = "issuer";

const change = z.object({ account: z.string(), atMs: z.int(), isNewIban: z.boolean() });
export type BankChange = Readonly<z.infer<typeof change>>;

const schema = z.object({ changes: z.array(change).default([]) });

/** Returns the changes, oldest first. @throws FileError `CLI_FILE_UNREADABLE` */
export async function readBankChanges(dataDirectory: string): Promise<readonly BankChange[]> {
  return (await readAccountsJson(join(dataDirectory, FILE), schema, "and check all IBANs")).changes;
}

export async function addBankChanges(to: AccountsChange, added: readonly BankChange[]): Promise<void> {
  const changes = [...(await readBankChanges(to.dataDirectory)), ...added].slice(-MAX_CHANGES);
  stageJson(to, FILE, schema, { changes }, "move it aside");
}
