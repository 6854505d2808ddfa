/**
 * Loads the dashboard's texts in the user's language only, and formats numbers and times for the user's
 * locale.
 */
import { language, locale, powerText } from "../shared/locale.ts";
import type { Texts } from "./texts/en.ts";

const MICRO = 1e6;
/** A no-break space, which keeps a unit on the same line as its number. */
const SPACE = "\u00a0";
const AGE_UNITS = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
] as const;
const numberFormats: Intl.NumberFormat[] = [];
const ages = new Intl.RelativeTimeFormat(locale);
const percents = new Intl.NumberFormat(locale, { style: "percent" });
/** Formats by their number of decimal places. Index 7 has the currency's own number. */
let moneyFormats: Intl.NumberFormat[] = [];

export let t: Texts;
/** The street's ISO 4217 code, or null if it counts in ledger units. */
export let currency: string | null = null;
/** The smallest amount that a total shows, in micro-coins. */
export let minorUnit = 10_000;

export async function loadTexts(): Promise<void> {
  t = language === "de" ? (await import("./texts/de.ts")).de : (await import("./texts/en.ts")).en;
}

export function number(value: number, digits = 0): string {
  numberFormats[digits] ??= new Intl.NumberFormat(locale, {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  });
  return formatted(numberFormats[digits], value, digits);
}

export function power(watts: number | null): string {
  return watts === null ? t.unknown : Object.values(powerText(watts)).join(SPACE);
}

export function energy(wh: number): string {
  const size = Math.abs(wh);
  return size < 1_000 ? `${number(wh)}${SPACE}Wh` : kwh(wh, size < 100_000 ? 1 : 0);
}

export function kwh(wh: number, digits = 3): string {
  return `${number(wh / 1_000, digits)}${SPACE}kWh`;
}

/** Sets the currency in which all amounts are formatted. */
export function setCurrency(code: string | null): void {
  if (code !== currency) [currency, moneyFormats] = [code, []];
  const { maximumFractionDigits = 2 } = code === null ? {} : moneyFormat(code).resolvedOptions();
  minorUnit = 10 ** (6 - maximumFractionDigits);
}

/**
 * Formats micro-coins in the street's currency, or as a plain number if it has none.
 *
 * @param digits 4 for statement lines, 6 for exact amounts; totals are shown to the currency's minor unit
 */
export function amount(micro: string | number, digits = 6 - Math.log10(minorUnit)): string {
  const value = Number(micro) / MICRO;
  return currency === null ? number(value, digits) : formatted(moneyFormat(currency, digits), value, digits);
}

export function signedAmount(micro: string | number, digits?: number): string {
  return `${Number(micro) > 0 ? "+" : ""}${amount(micro, digits)}`;
}

/** Formats a price with as many decimal places as it needs, from two up to `most`. */
export function price(micro: string | number, most = 6): string {
  const rounded = Math.round(Number(micro) / 10 ** (6 - most)) * 10 ** (6 - most);
  return amount(rounded, [2, 3, 4, 5].find((digits) => rounded % 10 ** (6 - digits) === 0) ?? 6);
}

/** Returns the word that follows an amount, which is empty if the amount has a currency symbol. */
export function unitWord(): string {
  return currency === null ? t.coins : "";
}

export function percent(share: number): string {
  return percents.format(share);
}

export function age(seconds: number): string {
  const [unit, size] = AGE_UNITS.find(([, length]) => seconds >= 2 * length) ?? ["second", 1];
  return seconds < 1 ? t.justNow : ages.format(-Math.floor(seconds / size), unit);
}

export function dateText(options: Intl.DateTimeFormatOptions): (ms: number) => string {
  return new Intl.DateTimeFormat(locale, options).format;
}

export const clock = dateText({ timeStyle: "short" });
export const day = dateText({ weekday: "long", day: "numeric", month: "long" });
export const shortDay = dateText({ weekday: "short", day: "numeric", month: "short" });
export const month = dateText({ month: "long", year: "numeric" });
const zonedClock = dateText({ hour: "numeric", minute: "2-digit", timeZoneName: "short" });

/** Names an hour of the day. The time zone is added around a clock change, where a time can occur twice. */
export function hourText(fromMs: number, toMs: number): string {
  const offsetAt = (ms: number) => new Date(ms).getTimezoneOffset();
  const text = offsetAt(2 * fromMs - toMs) === offsetAt(toMs) ? clock : zonedClock;
  return `${text(fromMs)}–${text(toMs)}`;
}

/**
 * Wraps a non-ASCII name in bidirectional isolates, so that its text direction does not affect the text
 * around it.
 *
 * @source Unicode Standard Annex 9, 2.4
 */
export function isolateName(name: string): string {
  return /^[ -~]*$/.test(name) ? name : `\u2068${name.replace(/[\p{Bidi_Control}\p{Zp}]/gu, "")}\u2069`;
}

function moneyFormat(code: string, digits?: number): Intl.NumberFormat {
  const options = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  const format =
    moneyFormats[digits ?? 7] ??
    new Intl.NumberFormat(locale, { style: "currency", currency: code, ...options });
  moneyFormats[digits ?? 7] = format;
  return format;
}

/** Formats a number with a typographic minus sign, which is left out if the number rounds to zero. */
function formatted(format: Intl.NumberFormat, value: number, digits: number): string {
  return format.format(Number(value.toFixed(digits)) === 0 ? 0 : value).replace("-", "−");
}
