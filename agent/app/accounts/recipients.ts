/** Changes what only this gateway stores about the recipients of bills. */

import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { addBankChanges } from "../../config/stored/bankChangesFile.ts";
import {
  type BankDetails,
  changeBankDetails,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../config/stored/bankDetailsFile.ts";
import { changeTenants, type Tenant } from "../../config/stored/tenantsFile.ts";
import { readSiteAccount, type SiteAccount } from "../../core/market/siteAccount.ts";
import { SHORT_CODE_BYTES, shortCodeOf } from "../../core/membership/shortCode.ts";
import { msg } from "../../input/message.ts";
import type { Audit } from "../access/audit.ts";
import type { LocalPlan } from "../plan.ts";
import type { Accounting } from "./accounting.ts";
import { BillingError } from "./billingError.ts";

/** A part that is null is deleted, and one that is missing stays as it is. */
export type RecipientChange = {
  /** A tenant that is not stored yet gets a tenant code. */
  readonly tenant?: Partial<Tenant> | null;
  /** A result of `checkBankDetails`. */
  readonly bank?: BankDetails | null;
};

const PAYMENT_FIELDS = ["holder", "iban", "bic", "mandateId", "mandateDate"] as const;

export async function planRecipients(
  { dataDirectory, change, nowMs }: Accounting,
  changes: Iterable<readonly [string, RecipientChange]>,
): Promise<LocalPlan<{ readonly redirectsMoney: boolean }>> {
  const tenants = new Map<SiteAccount, Partial<Tenant> | null>();
  const banks = new Map<string, BankDetails | null>();
  for (const [account, { tenant, bank }] of changes) {
    if (tenant !== undefined) tenants.set(account as SiteAccount, tenant);
    if (bank !== undefined) banks.set(account, bank);
  }
  const before = banks.size === 0 ? {} : await readBankDetails(dataDirectory);
  const differs = (account: string, field: keyof BankDetails) =>
    (banks.get(account)?.[field] ?? "") !== (before[account]?.[field] ?? "");
  const redirected = [...banks.keys()].filter((account) =>
    PAYMENT_FIELDS.some((field) => differs(account, field)),
  );
  const isChanged = [...banks].some(
    ([account, bank]) => !isDeepStrictEqual(bank ?? NO_BANK_DETAILS, before[account] ?? NO_BANK_DETAILS),
  );
  const write = async () => {
    if (tenants.size > 0) await changeTenants(dataDirectory, tenants, randomBytes);
    const noted = redirected.map((account) => ({
      account,
      atMs: nowMs(),
      isNewIban: differs(account, "iban"),
    }));
    if (noted.length > 0) await addBankChanges(dataDirectory, noted);
    if (isChanged) await changeBankDetails(dataDirectory, banks);
  };
  const commit = async () => (tenants.size > 0 || isChanged ? change(write) : undefined);
  return { preview: { redirectsMoney: redirected.length > 0 }, commit };
}

/** Gives a tenant a new code, which ends the sessions of the old one. A community's server has no `audit`. */
export async function replaceTenantCode(
  accounting: Accounting,
  account: SiteAccount,
  audit: Audit | undefined,
): Promise<void> {
  const code = shortCodeOf(randomBytes(SHORT_CODE_BYTES));
  await (await planRecipients(accounting, [[account, { tenant: { code } }]])).commit();
  await audit?.({ action: "tenant-code-created", subject: account });
}

/**
 * Parses a recipient's account number.
 *
 * @throws BillingError `ACCOUNT_UNKNOWN`
 */
export function recipientAccount({ recipients }: Accounting, text: string): SiteAccount {
  const account = recipients.find((one) => one === readSiteAccount(text));
  if (account === undefined)
    throw new BillingError("ACCOUNT_UNKNOWN", { why: msg`no recipient has the account ${text}` });
  return account;
}
