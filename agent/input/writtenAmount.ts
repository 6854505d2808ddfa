/** Reads prices and amounts of money as people type them, with a decimal comma, a currency sign or a unit. */

import { MAX_PRICE } from "../core/codec.ts";
import { shortCoins } from "../core/market/coins.ts";
import { msg } from "./message.ts";
import { amountReader, type Parsed } from "./valueParsers.ts";

/** Why a typed amount was refused. */
export type AmountFault = "not-a-number" | "ambiguous" | "other-currency" | "too-precise" | "too-high";

/** An amount in millionths of the currency, or the reason why there is none. */
export type ReadAmount =
  | { readonly kind: "read"; readonly micro: bigint }
  | { readonly kind: "refused"; readonly fault: AmountFault; readonly says: string };

const WRITTEN =
  /^([-+]?)([^\d.,/+-]*)([-+]?)(\d{0,12})(?:([.,])(\d{1,12}))?([^\d/]*?)(?:(?:\/|per|pro)(kwh|mwh))?$/;
/** The names of a hundredth that are accepted for any currency. */
const CENTS = ["c", "ct", "ct.", "cts", "cent", "cents", "¢"];
/** The names of a hundredth that belong to certain currencies. */
const HUNDREDTHS: Readonly<Record<string, readonly string[]>> = {
  p: ["GBP"],
  pence: ["GBP"],
  rp: ["CHF"],
  "rp.": ["CHF"],
  öre: ["SEK"],
  øre: ["NOK", "DKK"],
  gr: ["PLN"],
};
const SIGNS: Readonly<Record<string, readonly string[]>> = {
  "€": ["EUR"],
  euro: ["EUR"],
  euros: ["EUR"],
  fr: ["CHF"],
  "£": ["GBP"],
  $: ["USD", "CAD", "AUD", "NZD", "SGD", "MXN"],
  kr: ["SEK", "NOK", "DKK", "ISK"],
  zł: ["PLN"],
  r: ["ZAR"],
};
/**
 * The highest price per kWh that is believed without a unit, in whole units of the currency. It is several
 * times any household tariff, and below the same tariff in cents. Other currencies are not checked.
 */
const USUAL_LIMITS: readonly (readonly [limit: bigint, currencies: readonly string[]])[] = [
  [2n, ["EUR", "USD", "GBP", "CHF", "AUD", "CAD", "NZD", "SGD"]],
  [15n, ["SEK", "NOK", "DKK", "PLN", "RON", "BRL", "ZAR"]],
];
const MICRO = 1_000_000n;
const MAX_LENGTH = 40;

/**
 * Reads a price per kWh, such as `0,32`, `€0.32`, `32 ct` or `320 EUR/MWh`. A number that is too high for a
 * kWh is refused unless it names its unit, because it is most likely in cents or per MWh.
 */
export function readPrice(typed: string, currency: string): ReadAmount {
  const read = readWritten(typed, currency, true);
  if (read.kind === "refused") return read;
  const size = read.micro < 0n ? -read.micro : read.micro;
  if (size > MAX_PRICE) return refused("too-high", `"${typed}" is too high for a price per kWh`);
  if (isUsualPrice(size, currency) || /wh\s*$/i.test(typed)) return read;
  const number = shortCoins(read.micro);
  return refused(
    "too-high",
    `${number} ${currency} per kWh is far above any usual price. If it is in cents, write ${number}ct; if it is per MWh, write ${number}/MWh; if it is correct, write ${number}/kWh`,
  );
}

/** Returns false if a price in micro-units is so high that it is most likely in cents or per MWh. */
export function isUsualPrice(price: bigint, currency: string): boolean {
  const limit = USUAL_LIMITS.find(([, currencies]) => currencies.includes(currency))?.[0];
  return limit === undefined || (price <= limit * MICRO && -price <= limit * MICRO);
}

/** Reads an amount of money, such as `250` or `0,30 €`, or one copied from a bank, such as `1.234,50-`. */
export function readAmount(typed: string, currency: string | null): ReadAmount {
  const read = readWritten(typed, currency, false);
  if (read.kind === "read" || typed.length > MAX_LENGTH) return read;
  const copied = amountReader([], currency)(typed);
  return "value" in copied ? { kind: "read", micro: copied.value } : read;
}

/** Reads an amount as {@link readAmount} does, and adds advice to a refusal. */
export function parseAmount(typed: string, currency: string | null): Parsed<bigint> {
  const read = readAmount(typed, currency);
  if (read.kind === "read") return { value: read.micro };
  return { message: read.says, fix: msg`use a format such as 1234.50 or 1234,50` };
}

/**
 * Reads an amount or a price where the currency is not known, so that a unit cannot be checked and is refused.
 * `1.200` is read as 1.2, as in a price. Returns null if the text is not such a number.
 */
export function readBareAmount(typed: string): bigint | null {
  const read = /^[-\u2212\d.,]+$/.test(typed) ? readWritten(typed, null, true) : null;
  return read?.kind === "read" ? read.micro : null;
}

/** Returns true for a currency code that this system's Unicode data lists. */
export function isCurrency(code: string): boolean {
  return Intl.supportedValuesOf("currency").includes(code);
}

/** Returns the number of decimal places of a currency's smallest unit: 2 for EUR, 0 for JPY. */
export function minorDigits(currency: string): number {
  const format = new Intl.NumberFormat("en", { style: "currency", currency });
  return format.resolvedOptions().maximumFractionDigits ?? 2;
}

function readWritten(typed: string, currency: string | null, isPrice: boolean): ReadAmount {
  const text = typed
    .trim()
    .toLowerCase()
    .replace(/[\u2212\u2013]/, "-");
  // Spaces may surround the number, but "3 2" is not 32.
  const found =
    text.length > MAX_LENGTH || /[\d.,]\s+[\d.,]/.test(text) ? null : WRITTEN.exec(text.replace(/\s/g, ""));
  const [, sign = "", before = "", innerSign = "", whole = "", mark, part = "", after = "", per] =
    found ?? [];
  const notANumber = refused(
    "not-a-number",
    msg`"${typed}" is not a number such as ${isPrice ? "0.32" : "250"}`,
  );
  if (whole + part === "" || (sign !== "" && innerSign !== "") || (per !== undefined && !isPrice))
    return notANumber;
  const isCents = CENTS.includes(after) || isListed(HUNDREDTHS, after, currency);
  // A mark before three digits may separate thousands, except in cents and in a price with a point.
  const mayBeGrouped = !isCents && (mark === "," || !isPrice);
  if (mayBeGrouped && part.length === 3 && /^[1-9]\d{0,2}$/.test(whole))
    return refused(
      "ambiguous",
      msg`"${typed}" is ambiguous: it can mean ${whole}${part} or ${whole}.${part}0; write one of these`,
    );
  const other = [before, isCents ? "" : after].find((unit) => unit !== "" && !namesCurrency(unit, currency));
  if (other !== undefined)
    return currency !== null && isMoneyUnit(other)
      ? refused("other-currency", msg`"${typed}" names "${other}", but the currency is ${currency}`)
      : notANumber;
  const divisor = 10n ** BigInt(part.length) * (isCents ? 100n : 1n) * (per === "mwh" ? 1_000n : 1n);
  const scaled = BigInt(whole + part) * MICRO;
  if (scaled % divisor !== 0n)
    return refused("too-precise", msg`"${typed}" is finer than a millionth of 1 ${currency ?? "unit"}`);
  return { kind: "read", micro: (sign + innerSign === "-" ? -scaled : scaled) / divisor };
}

function namesCurrency(unit: string, currency: string | null): boolean {
  return unit === currency?.toLowerCase() || isListed(SIGNS, unit, currency);
}

function isMoneyUnit(unit: string): boolean {
  return Object.hasOwn(SIGNS, unit) || Object.hasOwn(HUNDREDTHS, unit) || isCurrency(unit.toUpperCase());
}

function isListed(
  table: Readonly<Record<string, readonly string[]>>,
  unit: string,
  currency: string | null,
): boolean {
  return currency !== null && Object.hasOwn(table, unit) && table[unit]?.includes(currency) === true;
}

function refused(fault: AmountFault, says: string): ReadAmount {
  return { kind: "refused", fault, says };
}
