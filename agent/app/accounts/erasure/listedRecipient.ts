/**
 * Keeps an erased person out of the lists that are made from issued bills. Only the bills themselves must stay as they are.
 *
 * @source docs/reference/accounts.md, "Erasing a former member"
 */

import type { Accounting } from "../accounting.ts";

type Addressed = { readonly account: string; readonly letter: Readonly<Record<"name" | "address", string>> };

/** Returns the name and address on a bill, or empty ones if the accounts no longer have its recipient. */
export function listedRecipient(
  { account, letter }: Addressed,
  tenants: Accounting["tenants"],
): Addressed["letter"] {
  return account in tenants ? letter : { name: "", address: "" };
}
