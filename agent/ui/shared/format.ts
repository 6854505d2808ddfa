/** Formats numbers, money and times for the user's locale. */

import { signal } from "@preact/signals";
import { locale } from "./locale.ts";

/** A no-break space, which keeps a unit on the same line as its number. */
export const SPACE = "\u00a0";

const MICRO = 1e6;
const AGE_UNITS = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
] as const;
const ages = new Intl.RelativeTimeFormat(locale);
const numberFormats = new Map<string, Intl.NumberFormat>();

/** The ISO 4217 code in which all amounts are shown, or null for ledger units. */
export const currency = signal<string | null>(null);

/** Formats a number with a typographic minus sign, which is left out if the number rounds to zero. */
export function number(value: number, digits = 0, options: Intl.NumberFormatOptions = {}): string {
  const format = numberFormat({ minimumFractionDigits: digits, maximumFractionDigits: digits, ...options });
  const text = format.format(value);
  return text === format.format(-0) ? format.format(0) : text.replace("-", "−");
}

export function percent(share: number, digits = 0): string {
  return number(share, digits, { style: "percent" });
}

export function kwh(wh: number, digits = 3): string {
  return `${number(wh / 1_000, digits)}${SPACE}kWh`;
}

/** Formats an energy in the unit and with the precision that suit its size. */
export function energy(wh: number): string {
  const size = Math.abs(wh);
  return size < 1_000 ? `${number(wh)}${SPACE}Wh` : kwh(wh, size < 100_000 ? 1 : 0);
}

/** Formats a sum that is given in whole units of a currency, or as a plain number if there is no currency. */
export function money(value: number, digits: number, code = currency.value): string {
  return number(value, digits, code === null ? {} : { style: "currency", currency: code });
}

/** Returns the smallest amount that a total shows, in micro-coins. */
export function minorUnit(): number {
  return 10 ** (6 - minorDigits());
}

/**
 * Formats micro-coins.
 *
 * @param digits 4 for statement lines, 6 for exact amounts; totals are shown to the currency's minor unit
 */
export function amount(micro: string | number, digits = minorDigits()): string {
  return money(Number(micro) / MICRO, digits);
}

export function signedAmount(micro: string | number, digits?: number): string {
  return `${Number(micro) > 0 ? "+" : ""}${amount(micro, digits)}`;
}

/** Formats a price with as many decimal places as it needs, from two up to `most`. */
export function price(micro: string | number, most = 6): string {
  const rounded = Math.round(Number(micro) / 10 ** (6 - most)) * 10 ** (6 - most);
  return amount(rounded, [2, 3, 4, 5].find((digits) => rounded % 10 ** (6 - digits) === 0) ?? 6);
}

/** Returns a function that formats a time in Unix milliseconds. */
export function dateText(options: Intl.DateTimeFormatOptions): (ms: number) => string {
  return new Intl.DateTimeFormat(locale, options).format;
}

export const clock = dateText({ timeStyle: "short" });

/** Says how long ago something happened, such as "3 minutes ago". */
export function ago(seconds: number): string {
  const [unit, size] = AGE_UNITS.find(([, length]) => seconds >= 2 * length) ?? ["second", 1];
  return ages.format(-Math.floor(seconds / size), unit);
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

/** Returns the number of decimal places that a total shows. */
export function minorDigits(): number {
  if (currency.value === null) return 2;
  const format = numberFormat({ style: "currency", currency: currency.value });
  return format.resolvedOptions().maximumFractionDigits ?? 2;
}

/** Creating a format is slow, and a table formats thousands of numbers. */
function numberFormat(options: Intl.NumberFormatOptions): Intl.NumberFormat {
  const key = JSON.stringify(options);
  const format = numberFormats.get(key) ?? new Intl.NumberFormat(locale, options);
  numberFormats.set(key, format);
  return format;
}
