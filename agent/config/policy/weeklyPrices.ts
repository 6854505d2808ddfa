/** Builds the weekly prices of a tariff from a request and from the prices that apply now. */

import { floorDivided } from "../../core/integers.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import { stepsIn } from "../../core/market/settleLate.ts";
import { minuteOfWeek } from "../../core/market/tariffSteps.ts";
import { isWeekly, type Policy } from "../../core/membership/policy.ts";
import {
  MAX_WEEKLY_PRICES,
  MINUTES_PER_DAY,
  MINUTES_PER_WEEK,
  PRICE_NAMES,
  type PriceName,
  type Prices,
  type WeeklyPrices,
} from "../../core/membership/tariff.ts";
import { type IntervalIndex, intervalIndex, pricePerKwh } from "../../core/units.ts";
import { type LocalTime, minutesOf } from "../../input/localTime.ts";
import { TIME_OF_DAY } from "../../input/typedTime.ts";
import {
  TariffRefused,
  type TariffRequest,
  type TariffStreet,
  type TypedPrices,
  type TypedWindow,
  typedPrice,
} from "./tariffRequest.ts";
import { utcOffsets } from "./utcOffsets.ts";

/** A price of null takes its default, which is derived from the other prices. */
type KnownPrices = { readonly [Name in PriceName]?: bigint | null };
type KnownPeriod = KnownPrices & { readonly minute: number };
type KnownWindow = Pick<TypedWindow, "days"> &
  Readonly<Record<"from" | "to", number>> & { readonly prices: KnownPrices };
type PeriodsField = "periods" | "weekendPeriods";
type Terms = Pick<TariffStreet, "mode"> & { readonly currency: string };

const HALFWAY = "halfway";
/** A week and an hour, which covers every local time even when the clocks go back. */
const READ_MS = (MINUTES_PER_WEEK + 60) * 60_000;
const WORKING_DAYS = 5;
const DAYS = 7;
const PRICE_TEXTS: Readonly<Record<PriceName, string>> = {
  trade: "the price between neighbours",
  supplierSells: "the price that homes pay the supplier",
  supplierBuys: "the price that the supplier pays for exported energy",
};

/**
 * Returns the weekly prices that a policy gives from an interval on. The steps of a policy without weekly
 * prices are read for one week and placed by their local time.
 */
export function currentWeek(
  policy: Policy,
  from: IntervalIndex,
  time: LocalTime,
  intervalMs: number,
): readonly WeeklyPrices[] {
  const stopsRepeating = from >= policy.to && (policy.afterEnd ?? "repeat") !== "repeat";
  if (isWeekly(policy) && !stopsRepeating) return policy.tariff.week;
  const length = Math.ceil(READ_MS / intervalMs);
  // The week is read inside the policy's period, because repeated steps do not follow clock changes.
  const first = intervalIndex(
    stopsRepeating ? from : Math.max(policy.from, Math.min(from, policy.to - length)),
  );
  const last = intervalIndex(first + length - 1);
  const read = stopsRepeating ? policy : ({ ...policy, afterEnd: "repeat" } as const);
  const clock = { offsets: utcOffsets(time, { from: first, to: intervalIndex(last + 1) }, intervalMs) };
  const byMinute = new Map<number, WeeklyPrices>();
  const day = Math.ceil((MINUTES_PER_DAY * 60_000) / intervalMs);
  // A policy that repeats daily lists its steps for little more than one day at a time.
  for (let at = first; at <= last; at = intervalIndex(at + day)) {
    const end = intervalIndex(Math.min(last, at + day - 1));
    for (const part of policiesOver([{ policy: read }], at, end, intervalMs))
      for (const { from: start, ...step } of stepsIn(part, at, end)) {
        const minute = minuteOfWeek(clock, Math.max(start, part.from, at), intervalMs);
        byMinute.set(minute, { ...step, minute });
      }
  }
  const week = [...byMinute.values()].sort((one, other) => one.minute - other.minute);
  const sunday = week.at(-1);
  return withoutRepeats(sunday === undefined || byMinute.has(0) ? week : [{ ...sunday, minute: 0 }, ...week]);
}

/**
 * Applies a request to the current weekly prices, which are empty for a street without prices. At each time, a
 * price comes from the request's window, or else from its period, or else from its price for all hours, or else
 * from the current week.
 *
 * @throws TariffRefused if a price is missing or unreadable, or the periods do not form a day
 */
export function requestedWeek(
  request: TariffRequest,
  current: readonly WeeklyPrices[],
  terms: Terms,
): readonly WeeklyPrices[] {
  const atAllHours = knownPrices(request, terms, (name) => name);
  const periods = periodsOfWeek(request, terms);
  const windows = PRICE_NAMES.flatMap((name) =>
    (request.windows?.[name] ?? []).map((typed, at) => knownWindow(name, typed, at, terms)),
  );
  const derived = derivedPrices(current, terms);
  const starts = [...current, ...periods].map(({ minute }) => minute);
  const minutes = [...new Set([0, ...starts, ...windows.flatMap(edgesOf)])];
  const week = minutes
    .sort((one, other) => one - other)
    .map((minute) => {
      const [kept, period] = [current, periods].map((all) => all.findLast((one) => one.minute <= minute));
      const timed = windows.filter((window) => covers(window, minute)).map(({ prices }) => prices);
      const known = Object.assign({ ...kept, ...derived, ...atAllHours, ...period }, ...timed);
      return { minute, ...completed(known, terms) };
    });
  const kept = withoutRepeats(week);
  if (kept.length <= MAX_WEEKLY_PRICES) return kept;
  const limit = `at most ${MAX_WEEKLY_PRICES} times a week`;
  const constant = constantPrices(kept);
  const varying = PRICE_NAMES.find((name) => constant[name] === undefined);
  if (current.length <= MAX_WEEKLY_PRICES || varying === undefined)
    throw new TariffRefused("periods", "too-many", `prices can change ${limit}`);
  throw new TariffRefused(
    varying,
    "missing",
    `the current prices cannot be kept, because prices with a currency can change ${limit}; give new prices`,
  );
}

/** Returns the prices that are the same throughout a week. */
export function constantPrices(week: readonly WeeklyPrices[]): KnownPrices {
  const [first] = week;
  if (first === undefined) return {};
  const names = PRICE_NAMES.filter((name) => week.every((entry) => entry[name] === first[name]));
  return Object.fromEntries(names.map((name) => [name, first[name]]));
}

/** Repeats the entries of a working day and of a weekend day over a week. */
export function overWeek<Entry extends { readonly minute: number }>(
  working: readonly Entry[],
  weekend: readonly Entry[],
): readonly Entry[] {
  return Array.from({ length: DAYS }, (_, day) =>
    (day < WORKING_DAYS ? working : weekend).map((entry) => ({
      ...entry,
      minute: day * MINUTES_PER_DAY + entry.minute,
    })),
  ).flat();
}

/** Removes each entry that has the same prices as the one before it. */
export function withoutRepeats(week: readonly WeeklyPrices[]): readonly WeeklyPrices[] {
  return week.filter((entry, index) => PRICE_NAMES.some((name) => entry[name] !== week[index - 1]?.[name]));
}

/**
 * Marks the current prices that were derived from others, so that they keep following them. A constant trade
 * price stays as it is even if it is halfway, because the neighbours may have agreed on that number.
 */
function derivedPrices(current: readonly WeeklyPrices[], { mode }: Terms): KnownPrices {
  if (mode === "islanded" && current.length > MAX_WEEKLY_PRICES)
    return { supplierSells: null, supplierBuys: null };
  if (mode === "islanded")
    return current.every(({ trade, supplierSells }) => trade === supplierSells)
      ? { supplierSells: null }
      : {};
  const isHalfway = current.every(
    (entry) => entry.trade === halfway(entry.supplierSells, entry.supplierBuys),
  );
  return isHalfway && constantPrices(current).trade === undefined ? { trade: null } : {};
}

function periodsOfWeek(request: TariffRequest, terms: Terms): readonly KnownPeriod[] {
  if (request.periods === undefined && request.weekendPeriods !== undefined)
    throw new TariffRefused("periods", "missing", "weekend prices also need prices for working days");
  if (request.periods === undefined) return [];
  const working = dayOf(request, "periods", terms);
  const weekend = request.weekendPeriods ? dayOf(request, "weekendPeriods", terms) : working;
  return overWeek(working, weekend);
}

/** Reads the periods of one day. If none starts at midnight, the last one also covers the early hours. */
function dayOf(request: TariffRequest, field: PeriodsField, terms: Terms): readonly KnownPeriod[] {
  const day = (request[field] ?? []).map((period) => {
    if (!TIME_OF_DAY.test(period.from))
      throw new TariffRefused(field, "unknown", `"${period.from}" is not a time of day such as 06:00`);
    return { minute: minutesOf(period.from), ...knownPrices(period, terms, () => field) };
  });
  const last = day.at(-1);
  if (last === undefined) throw new TariffRefused(field, "missing", "the list of periods is empty");
  if (day.some(({ minute }, index) => minute <= (day[index - 1]?.minute ?? -1)))
    throw new TariffRefused(field, "out-of-order", "each period must start later than the one before it");
  return day[0]?.minute === 0 ? day : [{ ...last, minute: 0 }, ...day];
}

function knownWindow(name: PriceName, typed: TypedWindow, at: number, terms: Terms): KnownWindow {
  const { days, price } = typed;
  const from = minutesOf(typed.from);
  const to = minutesOf(typed.to);
  if (days.length === 0) throw new TariffRefused(name, "no-days", "a window has no days", at);
  if (![typed.from, typed.to].every((time) => TIME_OF_DAY.test(time)) || (from === to && from !== 0))
    throw new TariffRefused(name, "no-hours", `${typed.from} to ${typed.to} is not a part of a day`, at);
  try {
    return { days, from, to, prices: knownPrices({ [name]: price }, terms, () => name) };
  } catch (error) {
    throw error instanceof TariffRefused
      ? new TariffRefused(name, error.refusal.fault, error.refusal.says, at)
      : error;
  }
}

/** Returns the minutes of the week at which a window may begin or end. */
function edgesOf({ days, from, to }: KnownWindow): readonly number[] {
  return days.flatMap((day) =>
    [0, from, to, MINUTES_PER_DAY].map((minute) => (day * MINUTES_PER_DAY + minute) % MINUTES_PER_WEEK),
  );
}

function covers({ days, from, to }: KnownWindow, weekMinute: number): boolean {
  const minute = weekMinute % MINUTES_PER_DAY;
  const isInHours = from < to ? from <= minute && minute < to : from <= minute || minute < to;
  return isInHours && days.includes(Math.floor(weekMinute / MINUTES_PER_DAY));
}

function knownPrices(
  typed: TypedPrices,
  { currency }: Terms,
  fieldOf: (name: PriceName) => keyof TariffRequest,
): KnownPrices {
  const read = PRICE_NAMES.map((name) =>
    name === "trade" && typed.trade?.trim().toLowerCase() === HALFWAY
      ? [name, null]
      : [name, typedPrice(fieldOf(name), typed[name], currency)],
  );
  return Object.fromEntries(read.filter(([, price]) => price !== undefined));
}

/**
 * Fills in the defaults. Neighbours trade halfway between the supplier's prices, which gives the buyer and the
 * seller the same gain. An islanded street has no supplier, so it needs only the price between neighbours.
 */
function completed(known: KnownPrices, { mode }: Terms): Prices {
  const required = (name: PriceName): bigint => {
    const price = known[name] ?? null;
    if (price === null) throw new TariffRefused(name, "missing", `${PRICE_TEXTS[name]} is missing`);
    return price;
  };
  const isIslanded = mode === "islanded";
  const sells = isIslanded ? (known.supplierSells ?? required("trade")) : required("supplierSells");
  const buys = isIslanded ? (known.supplierBuys ?? 0n) : required("supplierBuys");
  return {
    trade: pricePerKwh(isIslanded ? required("trade") : (known.trade ?? halfway(sells, buys))),
    supplierSells: pricePerKwh(sells),
    supplierBuys: pricePerKwh(buys),
  };
}

function halfway(one: bigint, other: bigint): bigint {
  return floorDivided(one + other, 2n);
}
