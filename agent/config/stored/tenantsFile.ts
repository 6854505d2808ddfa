/**
 * Stores the tenant of each account in a site. Names exist only in this file; the ledger has only account
 * numbers.
 */

import { join } from "node:path";
import * as z from "zod";
import { isTenant, type SiteAccount } from "../../core/market/siteAccount.ts";
import {
  readShortCode,
  SHORT_CODE_BYTES,
  type ShortCode,
  shortCodeOf,
} from "../../core/membership/shortCode.ts";
import { type AccountsChange, readAccountsJson, settingsFileLimit, stageJson } from "./accountsJsonFile.ts";

/**
 * The subdirectory of the data directory that holds this file, issued bills and the daily summaries of the
 * ledger.
 */
export const ACCOUNTS_DIRECTORY = "accounts";
export const TENANTS_FILE = `${ACCOUNTS_DIRECTORY}/tenants.json`;

/**
 * Matches a name or an address: a single line that fits an envelope window when it is split at its commas.
 */
export const TENANT_TEXT = /^[^\p{Cc}\p{Bidi_Control}]{0,160}$/u;

const tenant = z.object({
  name: z.string(),
  address: z.string(),
  code: z.string().refine((code) => readShortCode(code) === code),
});

const schema = z.record(z.string().refine(isTenant), tenant);

/** A tenant's name, address and tenant code. The code gives access to the account in the site's web UI. */
export type Tenant = Readonly<z.infer<typeof tenant>> & { readonly code: ShortCode };
export type Tenants = Readonly<Partial<Record<SiteAccount, Tenant>>>;

/**
 * Reads all tenants. A missing file means that there are none.
 *
 * @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged, so that it is never treated as empty and
 *   overwritten
 */
export async function readTenants(dataDirectory: string): Promise<Tenants> {
  return (await readAccountsJson(
    join(dataDirectory, TENANTS_FILE),
    schema,
    "and enter the names again",
  )) as Tenants;
}

/**
 * Applies changes to the tenants file.
 *
 * @param changes the changes by account; null removes a tenant
 * @param draw returns random bytes for the tenant codes of new tenants
 * @throws FileError `CLI_FILE_UNWRITABLE` if the file would become too large to read back
 */
export async function changeTenants(
  to: AccountsChange,
  changes: ReadonlyMap<SiteAccount, Partial<Tenant> | null>,
  draw: (count: number) => Uint8Array,
): Promise<void> {
  const tenants = { ...(await readTenants(to.dataDirectory)) };
  for (const [account, change] of changes) {
    if (change === null) delete tenants[account];
    else
      tenants[account] = {
        name: "",
        address: "",
        code: shortCodeOf(draw(SHORT_CODE_BYTES)),
        ...tenants[account],
        ...change,
      };
  }
  const fix = "remove former tenants with `edso site tenant ACCOUNT --forget`";
  stageJson(to, TENANTS_FILE, schema, tenants, fix, settingsFileLimit(to));
}
