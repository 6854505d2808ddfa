/** Builds the weekly prices of a tariff from a request and from the prices that apply now. */

import { floorDivided } from "../../core/integers.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import { minuteOfWeek } from "../../core/market/tariffSteps.ts";
import { isWeekly, type Policy } from "../../core/membership/policy.ts";
import {
  MAX_WEEKLY_PRICES,
  MINUTES_PER_DAY,
  MINUTES_PER_WEEK,
  type PolicyTariff,
  PRICE_NAMES,
  type PriceName,
  type Prices,
  type WeeklyPrices,
} from "../../core/membership/tariff.ts";
import { type IntervalIndex, intervalIndex, pricePerKwh } from "../../core/units.ts";
import { minutesOf } from "./localTime.ts";
import {
  TariffRefused,
  type TariffRequest,
  type TariffStreet,
  type TypedPrices,
  typedPrice,
} from "./tariffRequest.ts";

type KnownPrices = { readonly [Name in PriceName]?: bigint };
type PeriodsField = "periods" | "weekendPeriods";
type Terms = Pick<TariffStreet, "mode"> & { readonly currency: string };

const TIME_OF_DAY = /^([01]?\d|2[0-3]):[0-5]\d$/;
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
  { deployed, intervalMs }: TariffStreet,
  from: IntervalIndex,
  clock: Pick<PolicyTariff, "offsets">,
): readonly WeeklyPrices[] {
  if (isWeekly(policy)) return policy.tariff.week;
  const first = intervalIndex(Math.max(from, policy.from));
  const last = intervalIndex(first + Math.ceil((MINUTES_PER_WEEK * 60_000) / intervalMs) - 1);
  const signed = deployed.map((one) => ({ policy: one }));
  const byMinute = new Map<number, WeeklyPrices>();
  for (const { prices } of policiesOver(signed, first, last, intervalMs))
    for (const { from: start, ...step } of prices.filter((one) => one.from <= last)) {
      const minute = minuteOfWeek(clock, Math.max(start, first), intervalMs);
      byMinute.set(minute, { ...step, minute });
    }
  const week = [...byMinute.values()].sort((one, other) => one.minute - other.minute);
  const sunday = week.at(-1);
  return withoutRepeats(sunday === undefined || byMinute.has(0) ? week : [{ ...sunday, minute: 0 }, ...week]);
}

/**
 * Applies a request to the current weekly prices, which are empty for a street without prices.
 *
 * @throws TariffRefused if a price is missing or unreadable, or the periods do not form a day
 */
export function requestedWeek(
  request: TariffRequest,
  current: readonly WeeklyPrices[],
  terms: Terms,
): readonly WeeklyPrices[] {
  const atAllHours = knownPrices(request, terms, (name) => name);
  if (request.periods === undefined && request.weekendPeriods !== undefined)
    throw new TariffRefused("periods", "missing", "weekend prices also need prices for working days");
  const week =
    request.periods === undefined
      ? (current.length === 0 ? [{ minute: 0 }] : current).map((entry) => ({
          minute: entry.minute,
          ...completed({ ...entry, ...atAllHours }, terms),
        }))
      : weekOfPeriods(request, { ...constantPrices(current), ...atAllHours }, terms);
  const kept = withoutRepeats(week);
  if (kept.length > MAX_WEEKLY_PRICES)
    throw new TariffRefused(
      "periods",
      "too-many",
      `prices can change at most ${MAX_WEEKLY_PRICES} times a week`,
    );
  return kept;
}

/** Returns the prices that are the same throughout a week. */
export function constantPrices(week: readonly WeeklyPrices[]): KnownPrices {
  const [first] = week;
  if (first === undefined) return {};
  const names = PRICE_NAMES.filter((name) => week.every((entry) => entry[name] === first[name]));
  return Object.fromEntries(names.map((name) => [name, first[name]]));
}

/** Removes each entry that has the same prices as the one before it. */
export function withoutRepeats(week: readonly WeeklyPrices[]): readonly WeeklyPrices[] {
  return week.filter((entry, index) => PRICE_NAMES.some((name) => entry[name] !== week[index - 1]?.[name]));
}

function weekOfPeriods(request: TariffRequest, usual: KnownPrices, terms: Terms): readonly WeeklyPrices[] {
  const working = dayOf(request, "periods", usual, terms);
  const weekend = request.weekendPeriods ? dayOf(request, "weekendPeriods", usual, terms) : working;
  return Array.from({ length: DAYS }, (_, day) =>
    (day < WORKING_DAYS ? working : weekend).map((entry) => ({
      ...entry,
      minute: day * MINUTES_PER_DAY + entry.minute,
    })),
  ).flat();
}

/** Reads the periods of one day. If none starts at midnight, the last one also covers the early hours. */
function dayOf(
  request: TariffRequest,
  field: PeriodsField,
  usual: KnownPrices,
  terms: Terms,
): readonly WeeklyPrices[] {
  const day = (request[field] ?? []).map((period) => {
    if (!TIME_OF_DAY.test(period.from))
      throw new TariffRefused(field, "unknown", `"${period.from}" is not a time of day such as 06:00`);
    const prices = completed({ ...usual, ...knownPrices(period, terms, () => field) }, terms);
    return { minute: minutesOf(period.from), ...prices };
  });
  const last = day.at(-1);
  if (last === undefined) throw new TariffRefused(field, "missing", "the list of periods is empty");
  if (day.some(({ minute }, index) => minute <= (day[index - 1]?.minute ?? -1)))
    throw new TariffRefused(field, "out-of-order", "each period must start later than the one before it");
  return day[0]?.minute === 0 ? day : [{ ...last, minute: 0 }, ...day];
}

function knownPrices(
  typed: TypedPrices,
  { currency }: Terms,
  fieldOf: (name: PriceName) => keyof TariffRequest,
): KnownPrices {
  const read = PRICE_NAMES.map((name) => [name, typedPrice(fieldOf(name), typed[name], currency)] as const);
  return Object.fromEntries(read.filter(([, price]) => price !== undefined));
}

/**
 * Fills in the defaults. Neighbours trade halfway between the supplier's prices, which gives the buyer and the
 * seller the same gain. An islanded street has no supplier, so it needs only the price between neighbours.
 */
function completed(known: KnownPrices, { mode }: Terms): Prices {
  const required = (name: PriceName): bigint => {
    const price = known[name];
    if (price === undefined) throw new TariffRefused(name, "missing", `${PRICE_TEXTS[name]} is missing`);
    return price;
  };
  const isIslanded = mode === "islanded";
  const sells = isIslanded ? (known.supplierSells ?? required("trade")) : required("supplierSells");
  const buys = isIslanded ? (known.supplierBuys ?? 0n) : required("supplierBuys");
  return {
    trade: pricePerKwh(isIslanded ? required("trade") : (known.trade ?? floorDivided(sells + buys, 2n))),
    supplierSells: pricePerKwh(sells),
    supplierBuys: pricePerKwh(buys),
  };
}
