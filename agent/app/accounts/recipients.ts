/** Changes what only this gateway stores about the recipients of bills. */

import { randomBytes } from "node:crypto";
import {
  type Action,
  type ChangedValues,
  changedValuesOf,
  eraseFromHistory,
  type Values,
} from "../../config/stored/accountsHistory.ts";
import type { AccountsChange } from "../../config/stored/accountsJsonFile.ts";
import { addBankChanges } from "../../config/stored/bankChangesFile.ts";
import {
  type BankDetails,
  changeBankDetails,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../config/stored/bankDetailsFile.ts";
import { changeMembers, type Member } from "../../config/stored/communityFile.ts";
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
  /** Only for a community. Null takes back a member that was added by mistake. */
  readonly member?: Member | null;
};

const PAYMENT_FIELDS = ["holder", "iban", "bic", "mandateId", "mandateDate"] as const;

const MEMBER_FIELDS: readonly string[] = ["holdings", "gateway", "openingBalance"];

export type RecipientsPreview = {
  readonly redirectsMoney: boolean;
  readonly values: readonly ChangedValues[];
};

/** @param origin the list or the moves that the changes come from, or the entry that they undo */
export async function planRecipients(
  accounting: Accounting,
  changes: Iterable<readonly [string, RecipientChange]>,
  origin: Pick<Extract<Action, { kind: "recipients" }>, "file" | "undoes" | "moved"> = {},
): Promise<LocalPlan<RecipientsPreview>> {
  const all = [...changes];
  const tenants = partOf(all, "tenant") as ReadonlyMap<SiteAccount, Partial<Tenant> | null>;
  const banks = partOf(all, "bank");
  const members = partOf(all, "member");

  // The history gets only the values that really change, which is what an undo puts back.
  const stored = banks.size === 0 ? {} : await readBankDetails(accounting.dataDirectory);
  const values = all.flatMap(([account, change]) =>
    valuesChangedBy(accounting, account, change, stored[account]),
  );

  // A change of bank details is noted, because it decides where the next SEPA file sends money.
  const redirections = values
    .filter(({ after }) => PAYMENT_FIELDS.some((field) => field in after))
    .map(({ account, after }) => ({ account, atMs: accounting.nowMs(), isNewIban: "iban" in after }));

  // Deleted details must leave the history too, or it would keep a copy of them.
  const erased = all.filter(([, { tenant, bank }]) => tenant === null || bank === null).map(([one]) => one);
  const isErased = (account: string, field: string) => {
    if (field === "name" || field === "address") return tenants.get(account as SiteAccount) === null;
    return (MEMBER_FIELDS.includes(field) ? members : banks).get(account) === null;
  };

  const stage = async (change: AccountsChange) => {
    if (tenants.size > 0) await changeTenants(change, tenants, randomBytes);
    if (redirections.length > 0) await addBankChanges(change, redirections);
    if (banks.size > 0) await changeBankDetails(change, banks);
    if (members.size > 0 && accounting.kind === "community")
      changeMembers(change, accounting.community, members);
    if (erased.length > 0) await eraseFromHistory(change, isErased);
  };

  // A list that changes nothing makes no entry in the history.
  const action = { ...actionOf(values, erased), ...origin };
  const hasNewCode = [...tenants].some(
    ([account, one]) => one?.code !== undefined || !accounting.tenants[account],
  );
  const isChange = values.length > 0 || erased.length > 0 || hasNewCode || origin.moved !== undefined;
  return {
    preview: { redirectsMoney: redirections.length > 0, values },
    commit: async () => (isChange ? accounting.change(action, stage) : undefined),
  };
}

/** Returns what is stored about a recipient, as the history records it. */
export function recipientValues(
  accounting: Accounting,
  account: string,
  bank: BankDetails | undefined,
): Values {
  const { name = "", address = "" } = accounting.tenants[account as SiteAccount] ?? {};
  return {
    name,
    address,
    ...bank,
    ...(accounting.kind === "community" && accounting.community.members[account]),
  };
}

function actionOf(values: ChangedValues[], erased: string[]): Action {
  if (erased.length === 0) return { kind: "recipients", values };
  return {
    kind: "erasure",
    accounts: erased,
    values: values.filter(({ account }) => !erased.includes(account)),
  };
}

function valuesChangedBy(
  accounting: Accounting,
  account: string,
  { tenant, bank, member }: RecipientChange,
  stored: BankDetails | undefined,
): ChangedValues[] {
  const before = recipientValues(accounting, account, stored);
  const { code: _, ...named } = tenant ?? {};
  const after = {
    ...recipientValues(accounting, account, bank === undefined ? stored : (bank ?? NO_BANK_DETAILS)),
    ...(tenant === null ? { name: "", address: "" } : named),
    ...(member && { openingBalance: "", ...member }),
  };
  const isNew = accounting.kind === "community" && accounting.community.members[account] === undefined;
  return changedValuesOf(account, isNew ? null : before, after);
}

function partOf<Part extends keyof RecipientChange>(
  changes: readonly (readonly [string, RecipientChange])[],
  part: Part,
): ReadonlyMap<string, Exclude<RecipientChange[Part], undefined>> {
  const given = changes.filter(([, change]) => change[part] !== undefined);
  return new Map(
    given.map(([account, change]) => [account, change[part] as Exclude<RecipientChange[Part], undefined>]),
  );
}

export function newTenantCode(): Tenant["code"] {
  return shortCodeOf(randomBytes(SHORT_CODE_BYTES));
}

/** Gives a tenant a new code, which ends the sessions of the old one. A community's server has no `audit`. */
export async function replaceTenantCode(
  accounting: Accounting,
  account: SiteAccount,
  audit: Audit | undefined,
  details: Partial<Tenant> = {},
): Promise<void> {
  const code = newTenantCode();
  await (await planRecipients(accounting, [[account, { tenant: { ...details, code } }]])).commit();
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
