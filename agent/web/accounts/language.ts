/**
 * Words the messages of a request, and of the job that it starts, for the screen that has sent it: in its language, with
 * its formats of days and money, and with the name of each account.
 *
 * @source docs/contributing/translations.md, "Messages from the server"
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Accounting } from "../../app/accounts/accounting.ts";
import { isDate } from "../../input/calendar.ts";
import { setWording, type Wording } from "../../input/message.ts";
import type { de } from "./texts/de.ts";
import { en } from "./texts/en.ts";

type Translation = typeof de;
type Format = keyof Translation["formats"];

type Screen = {
  readonly locale: string;
  /** Undefined for English. */
  readonly translation: Translation | undefined;
  /** The name of each account that has one. */
  readonly names: ReadonlyMap<string, string>;
};

/** Matches the locales of the languages that have texts. Further subtags do not change these formats. */
const LOCALE = /^(en|de)(-[a-z]{2})?\b/i;
const LOCAL_TIME = /^(\d{4}-\d\d-\d\d)( \d\d:\d\d)?$/;
/** In a message, the value after this word is the number of an account, or a list of such numbers. */
const BEFORE_ACCOUNT = /\baccounts? $/i;
/** A message quotes what the user is to type after this word. */
const BEFORE_INPUT = /\buse $/;

const current = new AsyncLocalStorage<Screen>();

/** Runs `work` with its messages worded for a locale. Without a known locale, they stay as commands print them. */
export async function inLanguage<Result>(
  asked: string | undefined,
  work: () => Result | Promise<Result>,
): Promise<Result> {
  const [locale, language] = LOCALE.exec(asked ?? "") ?? [];
  if (locale === undefined) return work();

  setWording(currentWording);
  const translation = language?.toLowerCase() === "de" ? (await import("./texts/de.ts")).de : undefined;
  return current.run({ locale, translation, names: new Map() }, work);
}

/** Runs `work` with the names of these accounts in its messages. A street's home stands in for a missing name. */
export function withAccountNames<Result>(accounting: Accounting, work: () => Result): Result {
  const screen = current.getStore();
  if (screen === undefined) return work();

  const homes = accounting.kind === "street" ? accounting.street.households : [];
  const names = new Map<string, string>(homes.map(({ account, name }) => [account, name]));
  for (const [account, tenant] of Object.entries(accounting.tenants))
    if (tenant?.name) names.set(account, tenant.name);
  return current.run({ ...screen, names }, work);
}

/** Returns undefined while messages are in English. */
export function currentTranslation(): Translation | undefined {
  return current.getStore()?.translation;
}

function currentWording(): Wording | undefined {
  const screen = current.getStore();
  return (
    screen && {
      message: (parts, values) => messageFor(screen, parts, values.map(String)),
      value: (format, text) => formatted(screen, format, text),
      money: (decimal, currency) => moneyFor(screen, decimal, currency),
    }
  );
}

function messageFor(screen: Screen, parts: readonly string[], values: readonly string[]): string {
  const template = parts.reduce((joined, part, at) => `${joined}{${at - 1}}${part}`);
  const text = (screen.translation ?? en).messages.get(template) ?? template;

  return text.replace(/\{(\d)(?::(\w+))?\}/g, (_, at: string, format?: Format) => {
    const value = values[Number(at)] ?? "";
    const before = String.raw({ raw: parts.slice(0, Number(at) + 1) }, ...values);
    if (format !== undefined) return formatted(screen, format, value);
    if (BEFORE_ACCOUNT.test(before)) return accountsText(screen, value, values);

    // Most English messages have no text of their own that could name a format.
    return screen.translation || BEFORE_INPUT.test(before) ? value : formatted(screen, "day", value);
  });
}

/** @param values all values of the message, which may already have the name */
function accountsText({ names }: Screen, accounts: string, values: readonly string[]): string {
  const named = (account: string) => {
    const name = names.get(account);
    return name === undefined || values.includes(name) ? account : `${account} (${name})`;
  };
  return accounts.split(", ").map(named).join(", ");
}

function formatted({ locale, translation }: Screen, format: Format, text: string): string {
  if (translation !== undefined) return translation.formats[format](text);
  if (format === "label") return en.labels.get(text) ?? text;

  const [, day, time = ""] = (format === "day" && LOCAL_TIME.exec(text)) || [];
  if (day === undefined || !isDate(day)) return text;
  return `${new Date(day).toLocaleDateString(locale, { dateStyle: "medium", timeZone: "UTC" })}${time}`;
}

function moneyFor({ locale }: Screen, decimal: string, currency: string | null): string {
  const digits = decimal.split(".")[1]?.length ?? 0;
  return Number(decimal)
    .toLocaleString(locale, {
      minimumFractionDigits: digits,
      maximumFractionDigits: digits,
      ...(currency !== null && { style: "currency", currency }),
    })
    .replace("-", "−");
}
