/**
 * Reads and writes the copy of a street's payments.
 *
 * @source docs/reference/accounts.md
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { readAccountsJson, writeAccountsJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/payments.json`;

const archive = z.object({
  chainId: z.string(),
  /** The block up to which the payments are listed, with the next interval and the GridAdmin's last number. */
  head: z.object({ height: z.int(), hash: z.string(), to: z.int(), sequence: z.int() }),
  knownFrom: z.int(),
  payments: z.array(
    z.object({
      kind: z.enum(["payment", "bounced", "refund", "credit"]),
      sequence: z.int(),
      account: z.string().transform((account) => account as SiteAccount),
      interval: z.int(),
      amount: z.string().transform(BigInt),
      reason: z.string(),
      date: z.string().nullable(),
    }),
  ),
});

/** @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged */
export async function readPaymentsFile(dataDirectory: string): Promise<z.output<typeof archive> | null> {
  const path = join(dataDirectory, FILE);
  if (!existsSync(path)) return null;
  return readAccountsJson(path, archive, "to read the payments from the blocks");
}

export function writePaymentsFile(dataDirectory: string, content: z.input<typeof archive>): Promise<void> {
  return writeAccountsJson(join(dataDirectory, FILE), archive, content);
}
