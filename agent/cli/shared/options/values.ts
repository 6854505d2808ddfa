/** Parses option values: numbers, amounts of money, ratings, ports and repeated options. */

import { usageError } from "../../../app/failures/appError.ts";
import { parseRating } from "../../../app/meters/rating.ts";
import { portTypo } from "../../../config/settings/pathRules.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { numberTypo } from "../../../input/numberTypo.ts";
import { readBareAmount } from "../../../input/writtenAmount.ts";

const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

const WH_DIGITS = 3;

/**
 * Parses a whole number from `min` to `max`, inclusive. `option` names the value in the error message.
 *
 * @throws AppError `CLI_USAGE`
 */
export function wholeNumber(option: string, text: string, min: number, max: number): number {
  const value = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  const typo = numberTypo(text, true, "the unit shown in --help");
  if (typo !== undefined) throw usageError(`${option} ${typo.message}`, typo.fix);
  throw usageError(
    `invalid value ${JSON.stringify(text)} for ${option}`,
    `use a whole number from ${min} to ${max}`,
  );
}

/**
 * Parses an amount with a decimal point or comma. The result and the bounds are in millionths of a unit. `option` names the
 * value in the error message.
 *
 * @throws AppError `CLI_USAGE`
 */
export function coinsOption(
  option: string,
  text: string,
  { least, most }: { readonly least: bigint; readonly most?: bigint },
): bigint {
  const amount = readBareAmount(text);
  if (amount !== null && amount >= least && amount <= (most ?? amount)) return amount;
  const typo = amount === null ? numberTypo(text, false) : undefined;
  if (typo !== undefined) throw usageError(`${option} ${typo.message}`, typo.fix);
  const range = `from ${shortCoins(least)} ${most === undefined ? "upwards" : `to ${shortCoins(most)}`}`;
  throw usageError(
    `invalid ${option} ${JSON.stringify(text)}`,
    `use an amount ${range}, with at most six decimal places, such as 25 or 0.25`,
  );
}

/** @throws AppError `CLI_USAGE` */
export function ratingOption(option: string, text: string): number {
  const rating = parseRating(text);
  if ("value" in rating) return rating.value;
  throw usageError(`${option} ${rating.message}`, rating.fix);
}

/**
 * Checks the port of a bus for common mistakes, and returns it unchanged.
 *
 * @throws AppError `CLI_USAGE`
 */
export function portOption(option: string, text: string): string {
  const typo = portTypo(text, ".");
  if (typo === undefined) return text;
  throw usageError(`${option} ${typo.message}`, typo.fix);
}

/** Parses a duration such as `36h` or `7d` into seconds. Returns NaN for anything else. */
export function durationSeconds(text: string): number {
  const [, count, unit = ""] = /^(\d{1,7})([smhd])$/.exec(text) ?? [];
  return Number(count) * (UNIT_SECONDS[unit] ?? 0);
}

/** Collects the values of a repeatable option. */
export function collect(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value];
}

/**
 * Parses one or two meter readings in kWh into Wh. Fractions of a Wh are truncated, as they are for every
 * register.
 */
export function registersOption(option: string, text: string): readonly number[] {
  const values = text.split(",").map((part) => {
    const [, whole, fraction = ""] = /^(\d{1,12})(?:\.(\d{1,9}))?$/.exec(part.trim()) ?? [];
    return whole === undefined
      ? Number.NaN
      : Number(whole + fraction.slice(0, WH_DIGITS).padEnd(WH_DIGITS, "0"));
  });
  if (values.length > 2 || values.some(Number.isNaN))
    throw usageError(
      `invalid ${option} ${JSON.stringify(text)}`,
      "use kWh as shown on the meter's display, such as 12345.67",
    );
  return values;
}
