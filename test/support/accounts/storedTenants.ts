/** Stores tenants without a site's ledger. */
import { randomBytes } from "node:crypto";
import { changeAccounts } from "../../../agent/config/stored/accountsStore.ts";
import { changeTenants, readTenants } from "../../../agent/config/stored/tenantsFile.ts";

export async function storeTenants(directory: string, changes: Parameters<typeof changeTenants>[1]) {
  await changeAccounts(
    directory,
    () => 0,
    { kind: "recipients", values: [] },
    (change) => changeTenants(change, changes, randomBytes),
  );
  return readTenants(directory);
}
