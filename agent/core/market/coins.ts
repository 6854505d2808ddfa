/**
 * Parses and formats amounts of money as ledger units with up to six decimal places, without using floating
 * point.
 */

import { ceilDivided, roundDivided } from "../integers.ts";

/** The street's ISO 4217 code, or null if it counts in ledger units. One unit is one unit of the currency. */
export type Currency = string | null;

/** The number of decimal places of a ledger unit. */
const COIN_DIGITS = 6;
/** Also accepts the minus sign U+2212, which word processors and spreadsheets write. */
const COINS = /^[-\u2212]?\d{1,12}(\.\d{1,6})?$/;
const MINUS = /^[-\u2212]/;
/** Fractions are shown with at least two decimal places, because people read prices in cents. */
const MIN_DECIMALS = 2;

/** Returns true if `text` is an amount of money, such as `12`, `0.25` or `-0.05`. */
export function isCoins(text: string): boolean {
  return COINS.test(text);
}

/** Parses an amount that {@link isCoins} accepts into micro-units. */
export function microCoinsOf(coins: string): bigint {
  const [whole = "0", part = ""] = coins.replace(MINUS, "").split(".");
  const size = BigInt(whole + part.padEnd(COIN_DIGITS, "0"));
  return MINUS.test(coins) ? -size : size;
}

/** Formats micro-units for a table column, with all six decimal places: `-0.250000`. */
export function coinsText(microCoins: string | bigint): string {
  const text = String(microCoins);
  const digits = text.replace(MINUS, "").padStart(COIN_DIGITS + 1, "0");
  return `${MINUS.test(text) ? "-" : ""}${digits.slice(0, -COIN_DIGITS)}.${digits.slice(-COIN_DIGITS)}`;
}

/**
 * Formats micro-units briefly: `1`, `0.30`, `0.003`, `1.2340`. Exactly three decimal places appear only after
 * a zero, so that the decimal point cannot be mistaken for a thousands separator.
 */
export function shortCoins(microCoins: string | bigint): string {
  const [whole = "0", digits = ""] = coinsText(microCoins).split(".");
  const part = digits.replace(/0+$/, "");
  if (part === "") return whole;
  const looksGrouped = part.length === 3 && BigInt(whole) !== 0n;
  return `${whole}.${looksGrouped ? `${part}0` : part.padEnd(MIN_DECIMALS, "0")}`;
}

/** Formats micro-units for use in a sentence: `0.30 EUR`, `1 unit`, `0.30 units`. */
export function coinsWithUnit(microCoins: string | bigint, currency: Currency = null): string {
  const coins = shortCoins(microCoins);
  return `${coins} ${currency ?? (coins === "1" || coins === "-1" ? "unit" : "units")}`;
}

/** Returns the word that follows an amount or heads a column of amounts: `EUR` or `units`. */
export function unitName(currency: Currency | undefined): string {
  return currency ?? "units";
}

/**
 * Rounds a charge, an earning or a saving in micro-units to `digits` decimal places, as the lines of a bill are rounded.
 * The result is in micro-units.
 */
export function roundedCoins(microCoins: bigint, digits: number): bigint {
  const step = 10n ** BigInt(COIN_DIGITS - digits);
  return roundDivided(microCoins, step) * step;
}

/**
 * Rounds a balance in micro-units to `digits` decimal places. The result is in micro-units. Halves are always
 * rounded down. If they were rounded away from zero, paying a debt of half a cent would leave a credit of one
 * cent, and paying that out would bring the debt back.
 */
export function payableCoins(microCoins: bigint, digits: number): bigint {
  const step = 10n ** BigInt(COIN_DIGITS - digits);
  return ceilDivided(2n * microCoins - step, 2n * step) * step;
}
