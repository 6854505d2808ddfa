/**
 * Plans changes to the details that stay on the gateway. A session can be copied on the network, so a change that
 * can redirect money also needs the owner's password.
 *
 * @source docs/reference/web-ui.md, "Accounts"
 */

import * as z from "zod";
import { type Accounting, firstUnbilledDay, todayOf } from "../../app/accounts/accounting.ts";
import { EntryError, entered } from "../../app/accounts/entryError.ts";
import { planRecipients } from "../../app/accounts/recipients.ts";
import { parseTenantText } from "../../app/accounts/site/typedValues.ts";
import type { LocalPlan } from "../../app/plan.ts";
import {
  type BillingDetails,
  billingDetailsOf,
  DATED_DETAILS,
  planBillingDetails,
} from "../../config/policy/billingDetails.ts";
import { type Action, changedValuesOf } from "../../config/stored/accountsHistory.ts";
import type { AccountsChange } from "../../config/stored/accountsJsonFile.ts";
import { addBankChanges, ISSUER } from "../../config/stored/bankChangesFile.ts";
import { checkBankDetails, readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { ConfigError } from "../../input/configError.ts";
import { msg } from "../../input/message.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { existingAccount } from "./accountsState.ts";
import type { Review } from "./accountsViews.ts";

const BANK_DETAILS = ["iban", "bic", "accountHolder", "creditorId"] as const;

type DetailsPlan = LocalPlan<null> & Pick<Review, "needsPassword">;

/**
 * Plans a change to a recipient's name, address and bank details.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export async function planRecipient(
  accounting: Accounting,
  { account: typed, recipient: { name, address, ...bank } }: Extract<ChangeRequest, { kind: "recipient" }>,
): Promise<DetailsPlan> {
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

/**
 * Plans a change to the billing details. It always needs the password, because their texts can name a bank account.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export async function planDetails(
  accounting: Accounting,
  typed: Partial<BillingDetails>,
): Promise<DetailsPlan> {
  const { settings, dataDirectory } = accounting;
  const today = todayOf(accounting);
  const old = billingDetailsOf(settings, today);
  const details = {
    ...old,
    ...Object.fromEntries(Object.entries(typed).map(([name, text]) => [name, text.trim()])),
  };
  assertDays(details, old);
  const tariff = await accounting.tariff();
  const firstUnbilled = await firstUnbilledDay(accounting);
  try {
    const write = planBillingDetails(dataDirectory, settings, details, { today, firstUnbilled, tariff });
    const isRedirected = BANK_DETAILS.some((name) => details[name] !== old[name]);
    const stage = async (change: AccountsChange) => {
      if (isRedirected)
        await addBankChanges(change, [{ account: ISSUER, atMs: accounting.nowMs(), isNewIban: false }]);
      write(change);
    };
    const action: Action = { kind: "settings", values: [...changedValuesOf(ISSUER, old, details)] };
    return { preview: null, needsPassword: true, commit: () => accounting.change(action, stage) };
  } catch (error) {
    const [fault] = error instanceof ConfigError ? error.faults : [];
    if (fault === undefined) throw error;
    // The key of a nested setting, such as `address.town`, contains the name of its field.
    const names = fault.key.split(/\W+/);
    const field = names.findLast((name) => name in details) ?? names[0] ?? "";
    throw new EntryError("ENTRY_INVALID", { field, why: msg`the setting ${fault.key} ${fault.message}` });
  }
}

/** Refuses a day that is not valid or would change nothing, and a change of currency that is incomplete. */
function assertDays(details: BillingDetails, old: BillingDetails): void {
  const { changeFrom, currencyFrom, formerCurrency, exchangeRate } = details;
  const isDay = (text: string) => z.iso.date().safeParse(text).success;
  const hasNewValue = DATED_DETAILS.some((name) => details[name] !== old[name]);
  const keepsCurrency = currencyFrom + formerCurrency + exchangeRate === "";
  const checks = [
    [
      "changeFrom",
      changeFrom === "" || (isDay(changeFrom) && hasNewValue),
      msg`the first day must be a date, and needs a changed tax rate, fee or price`,
    ],
    [
      "formerCurrency",
      keepsCurrency || formerCurrency !== "",
      msg`a change of currency needs the former currency`,
    ],
    ["currencyFrom", keepsCurrency || isDay(currencyFrom), msg`a change of currency needs its first day`],
  ] as const;
  const failed = checks.find(([, holds]) => !holds);
  if (failed) throw new EntryError("ENTRY_INVALID", { field: failed[0], why: failed[2] });
}
