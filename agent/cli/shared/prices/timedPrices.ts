/**
 * Reads price options with days and times, such as `22:00-06:00=0.24` or `weekend=0.24`, into the periods of
 * a request.
 *
 * @source docs/reference/tariff-settings.md, "Time of use"
 */

import { AppError } from "../../../app/failures/appError.ts";
import type { TariffRequest, TypedPeriod, TypedPrices } from "../../../config/policy/tariffRequest.ts";
import { MINUTES_PER_DAY, PRICE_NAMES, type PriceName } from "../../../core/membership/tariff.ts";
import { clockText, minutesOf } from "../../../input/localTime.ts";

/** The values of the three price options, in the order in which they were given. */
export type PriceLists = { readonly [Name in PriceName]?: readonly string[] | undefined };

type Days = "weekdays" | "weekend";

/** A price for the minutes `[from, to)` of a day. If `to` is not later than `from`, they include midnight. */
type TimedPrice = {
  readonly name: PriceName;
  readonly days: Days | null;
  readonly from: number;
  readonly to: number;
  readonly price: string;
};

const CLOCK = "((?:[01]?\\d|2[0-3])(?::[0-5]\\d)?|24(?::00)?)";
const WHEN = new RegExp(`^(?:(weekday|weekend)s?[ ,]*)?(?:${CLOCK} *[-\u2013] *${CLOCK})?$`);

/** Returns the option for a field of a request, such as `--credit-limit` for `creditLimit`. */
export function optionOf(field: string): string {
  return `--${field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/**
 * Returns the prices of a request. Where the times of one option overlap, the later value applies.
 *
 * @throws AppError `TARIFF_REFUSED`
 */
export function requestedPrices(
  lists: PriceLists,
): TypedPrices & Pick<TariffRequest, "periods" | "weekendPeriods"> {
  const atAllHours = Object.fromEntries(PRICE_NAMES.map((name) => [name, untimedPrice(name, lists)]));
  const timed = PRICE_NAMES.flatMap((name) =>
    (lists[name] ?? []).filter(isTimed).map((typed) => timedPrice(name, typed)),
  );
  if (timed.length === 0) return atAllHours;
  return {
    ...atAllHours,
    periods: periodsOn("weekdays", timed),
    weekendPeriods: periodsOn("weekend", timed),
  };
}

function isTimed(typed: string): boolean {
  return /[=:]/.test(typed);
}

function untimedPrice(name: PriceName, lists: PriceLists): string | undefined {
  const [price, second] = (lists[name] ?? []).filter((typed) => !isTimed(typed));
  if (second === undefined) return price;
  throw timesError(name, `both "${price}" and "${second}" are given for all hours`);
}

function timedPrice(name: PriceName, typed: string): TimedPrice {
  const [, when = "", price = ""] = /^([^=]*)=(.*)$/s.exec(typed) ?? [];
  const [found, days, start = "0", end = "24"] = WHEN.exec(when.trim().toLowerCase()) ?? [];
  if (!found) throw timesError(name, `"${typed}" does not have the form TIMES=PRICE`);
  if (minutesOf(start) === minutesOf(end)) throw timesError(name, `"${typed}" ends when it starts`);
  return {
    name,
    days: days === undefined ? null : days === "weekend" ? "weekend" : "weekdays",
    from: minutesOf(start) % MINUTES_PER_DAY,
    to: minutesOf(end) % MINUTES_PER_DAY,
    price,
  };
}

function periodsOn(days: Days, timed: readonly TimedPrice[]): readonly TypedPeriod[] {
  const applying = timed.filter((one) => (one.days ?? days) === days);
  const starts = [...new Set([0, ...applying.flatMap(({ from, to }) => [from, to])])];
  return starts
    .sort((one, other) => one - other)
    .map((minute) => {
      const covering = applying.filter(({ from, to }) =>
        from < to ? from <= minute && minute < to : from <= minute || minute < to,
      );
      return {
        ...Object.fromEntries(covering.map(({ name, price }) => [name, price])),
        from: clockText(minute),
      };
    });
}

function timesError(name: PriceName, why: string): AppError {
  const option = optionOf(name);
  return new AppError("TARIFF_REFUSED", {
    why: `${option}: ${why}`,
    fix: `give one price for all hours, and others with their times, such as ${option} 22:00-06:00=0.24 or ${option} weekend=0.24`,
  });
}
