/**
 * Plans a change to a recipient's name, address and bank details. A session can be copied on the network, so a change
 * that can redirect money also needs the owner's password.
 *
 * @source docs/reference/web-ui.md, "Accounts"
 */

import { type Accounting, todayOf } from "../../app/accounts/accounting.ts";
import { EntryError, entered } from "../../app/accounts/entryError.ts";
import { planRecipients } from "../../app/accounts/recipients.ts";
import { parseTenantText } from "../../app/accounts/site/typedValues.ts";
import type { LocalPlan } from "../../app/plan.ts";
import { checkBankDetails, readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { existingAccount } from "./accountsState.ts";
import type { Review } from "./accountsViews.ts";

/** @throws EntryError `ENTRY_INVALID` */
export async function planRecipient(
  accounting: Accounting,
  { account: typed, recipient: { name, address, ...bank } }: Extract<ChangeRequest, { kind: "recipient" }>,
): Promise<LocalPlan<null> & Pick<Review, "needsPassword">> {
  const account = existingAccount(accounting, typed);
  const tenant = {
    ...(name !== undefined && { name: entered("name", parseTenantText(name)) }),
    ...(address !== undefined && { address: entered("address", parseTenantText(address)) }),
  };
  const before = (await readBankDetails(accounting.dataDirectory))[account];
  const checked = checkBankDetails(before, bank, todayOf(accounting));
  if (checked.kind === "reject")
    throw new EntryError("ENTRY_INVALID", { field: checked.field, why: checked.why });
  const { preview, commit } = await planRecipients(accounting, [[account, { tenant, bank: checked.value }]]);
  return { preview: null, needsPassword: preview.redirectsMoney, commit };
}
