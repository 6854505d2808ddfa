/** Plans changes to the billing details in `bill.yaml`, and takes them back. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import {
  type BillingDetails,
  billingDetailsOf,
  datedValues,
  withBillingDetails,
} from "../../config/policy/billingDetails.ts";
import { parseBillSettings } from "../../config/policy/billSettings.ts";
import { TARIFF_NAME } from "../../config/policy/communitySettings.ts";
import {
  type Action,
  changedValuesOf,
  entriesAfter,
  type HistoryEntry,
} from "../../config/stored/accountsHistory.ts";
import type { AccountsChange } from "../../config/stored/accountsJsonFile.ts";
import { addBankChanges, ISSUER } from "../../config/stored/bankChangesFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { isDate } from "../../input/calendar.ts";
import { ConfigError } from "../../input/configError.ts";
import { msg } from "../../input/message.ts";
import type { LocalPlan } from "../plan.ts";
import { type Accounting, firstUnbilledDay, todayOf } from "./accounting.ts";
import { valuesToDateBack, withValuesDatedBack, withValuesForBills } from "./datedBack.ts";
import { EntryError } from "./entryError.ts";
import { notUndone } from "./history/historyError.ts";
import { settingChangeTexts } from "./history/valueTexts.ts";

type SettingsAction = Extract<Action, { kind: "settings" }>;

const NESTED_FIELDS = {
  tariffBuyerPrice: /\btariffs\b.*buyerPrice$/,
  tariffSellerPrice: /\btariffs\b.*sellerPrice$/,
  soldTaxPercent: /\btaxPercent\.sold$/,
  flatRateTaxPercent: /\btaxPercent\W+flat-rate/,
};

const BANK_DETAILS = ["iban", "bic", "accountHolder", "creditorId"] as const;

/** The preview has a sentence for each changed detail. @throws EntryError `ENTRY_INVALID` */
export async function planDetails(
  accounting: Accounting,
  typed: Partial<BillingDetails>,
): Promise<LocalPlan<readonly string[]>> {
  const { settings } = accounting;
  const today = todayOf(accounting);
  const old = billingDetailsOf(settings, today);
  const details = {
    ...old,
    ...Object.fromEntries(Object.entries(typed).map(([name, text]) => [name, text.trim().normalize()])),
  };

  // A first day without a new value dates the newest values back.
  const hasNewValue = datedValues(details, old).length > 0;
  const datedBack =
    !hasNewValue && isDay(details.changeFrom) ? await valuesToDateBack(accounting, details.changeFrom) : [];
  assertDays(details, hasNewValue || datedBack.length > 0);

  const firstUnbilled = await firstUnbilledDay(accounting);
  try {
    const before = settingsText(accounting);
    const typedIn = withBillingDetails(before, settings, details, { today, firstUnbilled });
    const after =
      datedBack.length === 0
        ? typedIn
        : await withValuesDatedBack(accounting, typedIn, details.changeFrom, datedBack);
    const values = changedValuesOf(ISSUER, old, details);
    return await planText(accounting, { kind: "settings", values, texts: { before, after } });
  } catch (error) {
    const [fault] = error instanceof ConfigError ? error.faults : [];
    if (fault === undefined) throw error;

    const field = fieldOf(fault.key, details);
    throw new EntryError("ENTRY_INVALID", {
      field,
      why: msg`the setting ${field} ${fault.message}`,
    });
  }
}

/** The key of a nested setting, such as `address.town`, usually contains the name of its field. */
function fieldOf(key: string, details: BillingDetails): string {
  const [nested] = Object.entries(NESTED_FIELDS).find(([, pattern]) => pattern.test(key)) ?? [];
  const names = key.split(/\W+/);
  return nested ?? names.findLast((name) => name in details) ?? names[0] ?? "";
}

/**
 * Plans to give `bill.yaml` the text that it had before an entry, and its values to the bills that were issued since.
 *
 * @throws HistoryError `HISTORY_NOT_UNDONE`
 */
export async function planFormerDetails(
  accounting: Accounting,
  action: SettingsAction,
  undoes: number,
): Promise<LocalPlan<readonly string[]>> {
  const { dataDirectory } = accounting;
  const entries = (await entriesAfter(dataDirectory, undoes)).toReversed();
  const later = entries.map((entry) => entry.action);
  const present = settingsText(accounting);
  if (![present, withoutUndoneValues(present, entries)].includes(action.texts.after))
    throw notUndone(
      msg`the billing details have changed since`,
      msg`undo the later change first, or change the billing details again`,
    );

  const bills = later.find((one) => one.kind === "bills");
  const hasAmounts = bills || later.some((one) => one.kind === "adjustment" || "bookings" in one);
  if (hasAmounts && changesCurrency(action, todayOf(accounting)))
    throw notUndone(msg`amounts were recorded in the new currency since`);

  const tariff = await accounting.tariff();
  const { currency, digits, timeZone } = accounting.settings;
  const parse = (text: string) => ({
    ...parseBillSettings(text, join(dataDirectory, BILL_FILE_NAME), tariff),
    currency,
    digits,
    timeZone,
  });
  const { before: former } = action.texts;
  const after = bills ? await withValuesForBills(accounting, former, bills.first, parse) : former;
  const values = action.values.map((one) => ({ ...one, before: one.after, after: one.before ?? {} }));
  const texts = { before: present, after };
  const { preview, commit } = await planText(accounting, { kind: "settings", values, texts, undoes });

  const note = msg`bills were issued since, so the former values get the first day of those bills`;
  return { preview: after === former ? preview : [...preview, note], commit };
}

/** Returns the text that the last undo has restored, without the dated changes that it added for issued bills. */
function withoutUndoneValues(text: string, entries: readonly HistoryEntry[]): string {
  const last = entries.findLast(({ action }) => action.kind === "settings")?.action;
  const undone = entries.find(({ number }) => number === last?.undoes)?.action;
  if (last?.kind !== "settings" || undone?.kind !== "settings" || last.texts.after !== text) return text;

  // The restored text can itself be the result of an earlier undo.
  const earlier = entries.filter(({ number }) => number < (last.undoes ?? 0));
  return withoutUndoneValues(undone.texts.before, earlier);
}

/** A change of currency on a later day has had no effect yet. */
function changesCurrency({ values }: SettingsAction, today: string): boolean {
  return values.some(({ before, after }) => {
    const day = after.currencyFrom || before?.currencyFrom;
    return day ? `${day}` <= today : "currency" in after;
  });
}

/** @throws ConfigError if the new text is not valid */
async function planText(
  accounting: Accounting,
  action: SettingsAction,
): Promise<LocalPlan<readonly string[]>> {
  const { before, after } = action.texts;
  if (action.values.length === 0 || before === after) return { preview: [], commit: async () => {} };
  parseBillSettings(after, join(accounting.dataDirectory, BILL_FILE_NAME), await accounting.tariff());
  const stage = async (change: AccountsChange) => {
    if (action.values.some((one) => BANK_DETAILS.some((name) => name in one.after)))
      await addBankChanges(change, [{ account: ISSUER, atMs: accounting.nowMs(), isNewIban: false }]);
    change.files.set(BILL_FILE_NAME, after);
  };
  return {
    preview: action.values.flatMap((one) => settingChangeTexts(one, accounting.settings)),
    commit: () => accounting.change(action, stage),
  };
}

function settingsText({ dataDirectory }: Accounting): string {
  const path = join(dataDirectory, BILL_FILE_NAME);
  return existsSync(path) ? readBounded(path, "CONFIG") : "";
}

function isDay(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && isDate(text);
}

/** Refuses a day that is not valid or would change nothing, and a tariff or a change of currency that is incomplete. */
function assertDays(details: BillingDetails, hasNewValue: boolean): void {
  const { changeFrom, currencyFrom, formerCurrency, exchangeRate } = details;
  const keepsCurrency = currencyFrom + formerCurrency + exchangeRate === "";
  const hasTariffPrice = details.tariffBuyerPrice + details.tariffSellerPrice !== "";
  const checks = [
    [
      "tariff",
      details.tariff === "" ? !hasTariffPrice : hasTariffPrice && TARIFF_NAME.test(details.tariff),
      msg`a tariff needs a name and a price`,
    ],
    [
      "changeFrom",
      changeFrom === "" || (isDay(changeFrom) && hasNewValue),
      msg`the first day must be a date, and needs a changed tax rate, fee or price that the bills from that day do not have`,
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
