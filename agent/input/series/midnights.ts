/** Finds the order of day and month in the dates of a time series. */

import { DAY_MS } from "../../core/units.ts";
import { msg } from "../message.ts";
import { DATE_ORDERS, type DateOrder, dateReader } from "../valueParsers.ts";
import { OPTION_ADVICE, quoted, type SeriesFile } from "./seriesFile.ts";

/** In a date with points, the day comes first. */
const DOTTED_DATE = /^\d\d?\. ?\d\d?\./;
const UNORDERED_DATE = /\b(\d\d?)[/-](\d\d?)[/-]\d{4}\b/g;
/** Interval meters are younger than the first of these years, so other years are typing errors. */
const YEARS = /^(199\d|20\d\d)-/;

/** What settles a date such as 03/04, if no date of the file is valid in only one order. */
export type DateRules = {
  /** The order that the user gave. It also applies to all other dates. */
  readonly given?: DateOrder | undefined;
  /** True if the order that gives consecutive days applies. Where money depends on the dates, that is too weak. */
  readonly areConsecutive?: boolean;
  /** The order that the layout normally has or that its titles show, which applies last. */
  readonly usual?: DateOrder | undefined;
};

/**
 * Returns the midnight of each date, written as if it were UTC.
 *
 * @param lines the first line of each distinct date
 */
export function midnightsOf(
  file: SeriesFile,
  lines: ReadonlyMap<string, number>,
  { given, areConsecutive = false, usual }: DateRules,
): ReadonlyMap<string, number> {
  // Dates with dots always put the day first.
  const dates = [...lines.keys()];
  const known = given ?? (dates.some((date) => DOTTED_DATE.test(date)) ? "dmy" : undefined);
  const readings = (known === undefined ? DATE_ORDERS : [known]).map((order) => {
    const days = dates.map(dateReader([], order)).map((day) => ("value" in day ? day.value : ""));
    const midnights = days.map((day) => (YEARS.test(day) ? Date.parse(day) : Number.NaN));
    return { order, midnights, invalid: midnights.findIndex(Number.isNaN) };
  });

  const valid = readings.filter(({ invalid }) => invalid < 0);
  const differing = dates.find((_, at) => valid[0]?.midnights[at] !== valid.at(-1)?.midnights[at]);
  const consecutive = valid.filter(({ midnights }) => areConsecutive && hasNoGap(midnights));
  const chosen =
    differing === undefined
      ? valid[0]
      : consecutive.length === 1
        ? consecutive[0]
        : valid.find(({ order }) => order === usual);
  if (chosen !== undefined) return new Map(dates.map((date, at) => [date, chosen.midnights[at] ?? 0]));

  const date = differing ?? dates[Math.max(...readings.map(({ invalid }) => invalid))] ?? "";
  const line = lines.get(date) ?? 1;
  const cell = quoted(date);
  const fix = msg`use a format such as 2027-01-31 or 31.01.2027`;
  throw differing === undefined
    ? file.invalid(line, msg`${cell} is not a valid date`, fix)
    : file.invalid(
        line,
        msg`in ${cell}, the day or the month could come first`,
        fix,
        OPTION_ADVICE.dateOrder,
      );
}

/** Returns the order of day and month that the dates in a text show, if they show one and agree. */
export function orderShownIn(text: string): DateOrder | undefined {
  const orders = new Set<DateOrder>();
  for (const [, first, second] of text.matchAll(UNORDERED_DATE))
    if (Number(first) > 12 !== Number(second) > 12) orders.add(Number(first) > 12 ? "dmy" : "mdy");
  return orders.size === 1 ? [...orders][0] : undefined;
}

function hasNoGap(midnights: readonly number[]): boolean {
  return Math.max(...midnights) - Math.min(...midnights) < new Set(midnights).size * DAY_MS;
}
