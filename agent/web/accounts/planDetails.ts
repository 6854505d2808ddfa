/**
 * Plans changes to the details that stay on the gateway. A session can be copied on the network, so a change that
 * can redirect money also needs the owner's password.
 *
 * @source docs/reference/web-ui.md, "Accounts"
 */
import { randomBytes } from "node:crypto";
import type { Accounting, Plan } from "../../app/billing/accounting.ts";
import { siteTariff } from "../../app/billing/accounts/bookkeeper.ts";
import { parseTenantText } from "../../app/billing/accounts/typedValues.ts";
import { EntryError, entered } from "../../app/billing/entryError.ts";
import { type BillingDetails, planBillingDetails } from "../../config/policy/billingDetails.ts";
import {
  changeBankDetails,
  checkBankDetails,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../config/stored/bankDetailsFile.ts";
import { changeTenants } from "../../config/stored/tenantsFile.ts";
import { ConfigError } from "../../input/configError.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { existingAccount, todayOf } from "./accountsState.ts";
import type { Review } from "./accountsViews.ts";
import type { ChangeSources } from "./plannedChange.ts";

type DetailsPlan = Plan<null> & Pick<Review, "needsPassword">;

const BANK_FIELDS = ["holder", "iban", "bic", "mandateId", "mandateDate"] as const;

/**
 * Plans a change to a recipient's name, address and bank details.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export async function planRecipient(
  accounting: Accounting,
  { account: typed, recipient: { name, address, ...bank } }: Extract<ChangeRequest, { kind: "recipient" }>,
  { dataDirectory }: ChangeSources,
): Promise<DetailsPlan> {
  const account = await existingAccount(accounting, typed);
  const tenant = {
    name: entered("name", parseTenantText(name)),
    address: entered("address", parseTenantText(address)),
  };
  const checked = checkBankDetails(undefined, bank, todayOf(accounting));
  if (checked.kind === "reject")
    throw new EntryError("ENTRY_INVALID", { field: checked.field, why: checked.why });
  const before = (await readBankDetails(dataDirectory))[account] ?? NO_BANK_DETAILS;
  const commit = async () => {
    await changeTenants(dataDirectory, new Map([[account, tenant]]), randomBytes);
    await changeBankDetails(dataDirectory, new Map([[account, checked.value]]));
  };
  const needsPassword = BANK_FIELDS.some((field) => checked.value[field] !== before[field]);
  return { preview: null, needsPassword, commit };
}

/**
 * Plans a change to the billing details. It always needs the password, because their texts can name a bank account.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export async function planDetails(
  { settings }: Accounting,
  details: BillingDetails,
  { dataDirectory, site }: ChangeSources,
): Promise<DetailsPlan> {
  const tariff = await siteTariff(site.ledger, await site.street());
  try {
    const commit = planBillingDetails(dataDirectory, settings, details, tariff);
    return { preview: null, needsPassword: true, commit };
  } catch (error) {
    const [fault] = error instanceof ConfigError ? error.faults : [];
    if (fault === undefined) throw error;
    const [field = ""] = fault.key.split(".");
    throw new EntryError("ENTRY_INVALID", { field, why: `${fault.key} ${fault.message}` });
  }
}
