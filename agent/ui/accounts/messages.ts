/** Loads the texts of the accounts screens in the user's language, and formats values for the user's locale. */

import type { Days } from "../../app/accounts/accounting.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { printedNumber } from "../../input/billNumbers.ts";
import type { AccountState } from "../../web/accounts/accountsViews.ts";
import { dateText, money as moneyIn } from "../shared/format.ts";
import { translated } from "../shared/translated.ts";
import { isWholeMonth } from "./screens/billPeriods.ts";
import { gatewayStatus, latestAccounts } from "./session.ts";
import type { Texts } from "./texts/en.ts";

const DAY_MS = 86_400_000;
const days = dateText({ dateStyle: "medium", timeZone: "UTC" });
const months = dateText({ month: "long", year: "numeric", timeZone: "UTC" });
const instants = dateText({ dateStyle: "medium", timeStyle: "short" });

export let t: Texts;

export async function loadTexts(): Promise<void> {
  t = await translated({
    en: async () => (await import("./texts/en.ts")).en,
    de: async () => (await import("./texts/de.ts")).de,
  })();
}

/** Formats an amount that is given in the currency's smallest unit. */
export function money(cents: number): string {
  const { currency = null, digits = 2 } = latestAccounts.value ?? {};
  return moneyIn(cents / 10 ** digits, digits, currency);
}

/** Formats what a bill asks for. A credit is named as one, and not shown as a negative payment. */
export function dueText(cents: number): string {
  return cents < 0 ? t.bills.credit(money(-cents)) : money(cents);
}

/** Formats the stored number of an issued bill as the bill shows it. */
export function billNumber(number: number | string): string {
  return printedNumber(latestAccounts.value?.numbering ?? {}, number);
}

/** Formats a local time such as `2027-01-31` or `2027-01-31 14:15`. */
export function dayText(local: string): string {
  const [day = "", time] = local.split(" ");
  return `${days(Date.parse(day))}${time === undefined ? "" : `, ${time}`}`;
}

/** Formats the end of a period. One that ends at midnight is shown with its last day. */
export function lastDayText(local: string): string {
  return dayText(local.includes(" ") ? local : dayAfter(local, -1));
}

export function monthText(firstDay: string): string {
  return months(Date.parse(firstDay));
}

/** Names a whole month, and gives the first and the last day of any other period. */
export function periodText(days: Days): string {
  if (isWholeMonth(days)) return monthText(days.from);
  return [...new Set([dayText(days.from), lastDayText(days.to)])].join(" – ");
}

export function instantText(rfc3339: string): string {
  return instants(Date.parse(rfc3339));
}

/** Formats an instant in the time zone of the accounts. */
export function timeText(atMs: number): string {
  const timeZone = latestAccounts.value?.timeZone ?? "UTC";
  return dateText({ dateStyle: "medium", timeStyle: "short", timeZone })(atMs);
}

export function dayAfter(day: string, count = 1): string {
  return new Date(Date.parse(day) + count * DAY_MS).toISOString().slice(0, day.length);
}

/** Names an account by its number and its recipient, or else by its flat or home. */
export function accountText(account: string): string {
  if (account === "house") return t.houseAccount;
  const own = latestAccounts.value?.accounts.find((one) => one.account === account);
  return [account, own && recipientName(own)].filter(Boolean).join(" · ");
}

/** Names a home as its household has typed it. */
export function homeText(name: string): string {
  return shownName(name, gatewayStatus.value?.displayNames);
}

export function recipientName({ recipient, stays }: AccountState): string {
  return recipient.name || (stays.at(-1)?.point ?? "");
}

/** Describes where an account lives, or has lived. */
export function staysText({ stays }: AccountState): string {
  return stays
    .map(({ point, from, to }) =>
      to === null ? t.since(point, dayText(from)) : t.until(point, lastDayText(to)),
    )
    .join(", ");
}
