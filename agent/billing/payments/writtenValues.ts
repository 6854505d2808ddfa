/** Sums and dates as banks and people write them. What can be read in two ways is read by the rest of its column, or not at all. */

import { isDate } from "../../config/calendar.ts";
import type { Slip } from "../../config/configError.ts";
import { microCoinsOf } from "../../core/market/coins.ts";

/** A value, or what is wrong with its text and what to do. */
export type Written<Value> = { readonly value: Value } | Slip;

export const DATE_ORDERS = ["dmy", "mdy"] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];

const SIGNED = /^(?:\+?([\d.,]+)(?:\+|H|CR)?|-([\d.,]+)|([\d.,]+)(?:-|S|DR)|\(([\d.,]+)\))$/;
/** With a decimal point; groups of two are India's. */
const GROUPED = /^(\d{0,12}|[1-9]\d{0,2}(?:,\d{2,3}){0,2},\d{3})(?:\.(\d{1,6})0*)?$/;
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

/** @param column every text of its kind in the file @param currency that may stand beside a sum; null for any @returns what reads one, in millionths */
export function amountReader(
  column: readonly string[],
  currency: string | null,
): (text: string) => Written<bigint> {
  const unit = unitPattern(currency);
  const ways = (text: string) => {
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
  return readerOf(column, ways, {
    none: {
      message: `is no sum${currency === null ? "" : ` in ${currency}`}`,
      fix: "write it like 1234.50 or 1234,50",
    },
    both: { message: "may have decimals or thousands", fix: "write it with two or four decimals" },
  });
}

/** @param column every date of the file @param order of day and month, where it was said @returns what reads one as `2027-01-31` */
export function dateReader(column: readonly string[], order?: DateOrder): (text: string) => Written<string> {
  const ways = (text: string) => {
    const day = text
      .replace(TIME_OF_DAY, "")
      .replace(/^(\d{4})(\d\d)(\d\d)$/, "$1-$2-$3")
      .replace(/(?<=\d)(st|nd|rd|th)/, "");
    const [first = "", second = "", third = "", ...more] = day.normalize().split(/[\s./,\p{Pd}]+/u);
    if (more.some((part) => part !== "")) return [];
    if (/^\d{4}$/.test(first)) return [dayOf(first, second, third)];
    const [dmy, mdy] = [dayOf(third, second, first), dayOf(third, first, second)];
    if (/\p{L}/u.test(day)) return [dmy ?? mdy];
    return order === "mdy" ? [mdy] : order === "dmy" || day.includes(".") ? [dmy] : [dmy, mdy];
  };
  return readerOf(column, ways, {
    none: { message: "is no date", fix: "write it like 2027-01-31 or 31.01.2027" },
    both: { message: "may begin with the day or the month", fix: "add --dates dmy or --dates mdy" },
  });
}

/** @param ways a text read by each of two conventions, null where it does not fit; or by one, where none matters */
function readerOf<Value>(
  column: readonly string[],
  ways: (text: string) => readonly (Value | null)[],
  slips: Readonly<Record<"none" | "both", Slip>>,
): (text: string) => Written<Value> {
  const telling = column
    .map(ways)
    .filter((read) => read.length === 2 && (read[0] === null) !== (read[1] === null));
  const used = new Set(telling.map((read) => read.findIndex((value) => value !== null)));
  return (text) => {
    const read = ways(text).filter((value) => value !== null);
    const [value, ...others] = new Set(
      read.length === 2 && used.size === 1 ? read.filter((_, way) => used.has(way)) : read,
    );
    if (value !== undefined && others.length === 0) return { value };
    const { message, fix } = value === undefined ? slips.none : slips.both;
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
