/**
 * Parses amounts and dates in the formats that banks and people use. An ambiguous value is resolved from the
 * other values in its column, and is rejected if they do not settle it.
 */

import { microCoinsOf } from "../core/market/coins.ts";
import { isDate } from "./calendar.ts";
import type { FaultAdvice } from "./configError.ts";
import { msg } from "./message.ts";

/** A parsed value, or an error message with a suggested fix. */
export type Parsed<Value> = { readonly value: Value } | FaultAdvice;

export const DATE_ORDERS = ["dmy", "mdy"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

const SIGNED = /^(?:\+?([\d.,]+)(?:\+|H|CR)?|-([\d.,]+)|([\d.,]+)(?:-|S|DR)|\(([\d.,]+)\))$/;
/**
 * Matches a number with a decimal point and optional digit grouping. Groups of two digits are used in India.
 */
const GROUPED = /^(0*\d{0,12}|[1-9]\d{0,2}(?:,\d{2,3}){0,2},\d{3})(?:\.(\d{1,6})0*)?$/;
/** A space or an apostrophe may separate thousands, but `12 50` is not 1250. */
const MISPLACED_SPACE = /^[^.,]*\d[\s'’]\d{1,2}(?![\s'’]?\d)/;
const MONTHS = [
  "jan|jän",
  "feb",
  "mar|mär|mrz",
  "apr",
  "may|mai",
  "jun",
  "jul",
  "aug",
  "sep",
  "oct|okt",
  "nov",
  "dec|dez",
];
const TIME_OF_DAY = /[T, ]+\d{1,2}:\d\d.*$/;

/**
 * Returns a function that parses an amount into micro-coins.
 *
 * @param column every amount in the file, from which the decimal separator is inferred
 * @param currency the currency that may appear next to an amount, or null to allow any
 */
export function amountReader(
  column: readonly string[],
  currency: string | null,
): (text: string) => Parsed<bigint> {
  const unit = unitPattern(currency);
  const interpretations = (text: string) => {
    if (MISPLACED_SPACE.test(text)) return [];
    const [, plus, ...minus] =
      SIGNED.exec(
        text
          .toUpperCase()
          .replace(unit, "")
          .replace(/[\s'’]/g, "")
          .replace(/[\p{Pd}\u2212]/gu, "-")
          .replace(/[.,]-+$/, ""),
      ) ?? [];
    const digits = plus ?? minus.join("");
    return [digits, digits.replace(/[.,]/g, (mark) => (mark === "." ? "," : "."))].map((form) => {
      const [all, whole = "", part = ""] = GROUPED.exec(form) ?? [];
      return all ? microCoinsOf(`${plus ? "" : "-"}0${whole.replaceAll(",", "")}.${part}`) : null;
    });
  };
  return readerOf(column, interpretations, {
    none: {
      message: msg`is not a valid amount${currency === null ? "" : msg` in ${currency}`}`,
      fix: msg`use a format such as 1234.50 or 1234,50`,
    },
    both: {
      message: msg`is ambiguous: the separator could mark decimals or thousands`,
      fix: msg`write it with two or four decimal places`,
    },
  });
}

/**
 * Returns a function that parses a date into the form `2027-01-31`.
 *
 * @param column every date in the file, from which the order of day and month is inferred
 * @param order the order of day and month, if the user specified it
 */
export function dateReader(column: readonly string[], order?: DateOrder): (text: string) => Parsed<string> {
  const interpretations = (text: string) => {
    const day = text
      .replace(TIME_OF_DAY, "")
      .replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3")
      .replace(/(?<=\d)(st|nd|rd|th)/, "");
    const [first = "", second = "", third = "", ...more] = day.normalize().split(/[\s./,\p{Pd}]+/u);
    if (more.some((part) => part !== "")) return [];
    if (/^\d{4}$/.test(first)) return [dayOf(first, second, third)];
    const dmy = dayOf(third, second, first);
    const mdy = dayOf(third, first, second);
    if (/\p{L}/u.test(day)) return [dmy ?? mdy];
    return order === "mdy" ? [mdy] : order === "dmy" || day.includes(".") ? [dmy] : [dmy, mdy];
  };
  return readerOf(column, interpretations, {
    none: { message: msg`is not a valid date`, fix: msg`use a format such as 2027-01-31 or 31.01.2027` },
    both: {
      message: msg`is ambiguous: the day or the month could come first`,
      fix: msg`add --dates dmy or --dates mdy`,
    },
  });
}

/**
 * Builds a parser that resolves ambiguous texts by the convention that the unambiguous texts in `column` use.
 *
 * @param interpretations parses a text under each of two conventions, with null where one does not apply; it returns a
 *   single result if the convention does not matter
 */
function readerOf<Value>(
  column: readonly string[],
  interpretations: (text: string) => readonly (Value | null)[],
  errors: Readonly<Record<"none" | "both", FaultAdvice>>,
): (text: string) => Parsed<Value> {
  const telling = column
    .map(interpretations)
    .filter((read) => read.length === 2 && (read[0] === null) !== (read[1] === null));
  const used = new Set(telling.map((read) => read.findIndex((value) => value !== null)));
  return (text) => {
    const read = interpretations(text).filter((value) => value !== null);
    const [value, ...others] = new Set(
      read.length === 2 && used.size === 1 ? read.filter((_, convention) => used.has(convention)) : read,
    );
    if (value !== undefined && others.length === 0) return { value };
    const { message, fix } = value === undefined ? errors.none : errors.both;
    return { message: `${JSON.stringify(text.slice(0, 40))} ${message}`, fix };
  };
}

function unitPattern(currency: string | null): RegExp {
  if (currency === null) return /\p{Sc}|[A-Z]{3}/u;
  const parts = new Intl.NumberFormat("en", {
    style: "currency",
    currency,
    currencyDisplay: "narrowSymbol",
  }).formatToParts(0);
  const symbol = parts.find(({ type }) => type === "currency")?.value ?? currency;
  return new RegExp(`${currency}|${symbol.toUpperCase().replace(/[$.]/g, "\\$&")}`);
}

function dayOf(year: string, month: string, day: string): string | null {
  const named = MONTHS.findIndex((names) => new RegExp(`^(${names})`, "i").test(month)) + 1;
  const date = `${year.length === 2 ? "20" : ""}${year}-${String(named || month).padStart(2, "0")}-${day.padStart(2, "0")}`;
  return isDate(date) ? date : null;
}
