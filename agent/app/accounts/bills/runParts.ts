/**
 * Divides a period into the parts that get one bill each, and gives each part the settings of its own time.
 *
 * @source docs/reference/bills.md, "Periods" and "Settings with dates"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { formerCurrencyOn, settingsOn } from "../../../config/policy/datedSettings.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { coinsText } from "../../../core/market/coins.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { GenesisBody } from "../../../core/membership/genesis.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { DAY_MS, type IntervalIndex, intervalIndex } from "../../../core/units.ts";
import { dateAt, firstOfDate } from "../../../input/calendar.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { minorDigits } from "../../../input/writtenAmount.ts";
import { BillingError } from "../billingError.ts";
import { dayOf, timeOf } from "../books/movement.ts";
import { localText } from "../site/siteAccounts.ts";
import { timeInZone } from "../timeInZone.ts";
import type { IssuedSeries } from "./issuedSeries.ts";

/** The time for which one account gets one bill. `kept` is the bill that `issued` names, unless it is lost. */
export type Part = Period & {
  readonly account: SiteAccount;
  readonly issued: BillEntry | null;
  readonly kept: Bill | null;
  readonly settings: BillSettings;
};

export type Calendar = {
  readonly genesis: Pick<GenesisBody, "intervalMs">;
  readonly time: LocalTime;
  readonly settings: BillSettings;
  readonly issued: IssuedSeries;
  readonly currencies: Currencies;
};

/** The prices that name a currency, in the order in which they replace each other. */
export type Currencies = readonly {
  readonly from: IntervalIndex;
  readonly currency: string;
  readonly timeZone: string;
  readonly hasBegun: boolean;
}[];

/** Moves each end of a period that is a midnight to where issued bills, or else the prices, began that day. */
export async function alignedPeriod(calendar: Calendar, { from, to }: Period): Promise<Period> {
  const aligned = { from: await alignedBoundary(calendar, from), to: await alignedBoundary(calendar, to) };
  return aligned.from < aligned.to ? aligned : { from, to };
}

/**
 * Returns an account's issued bills in a period and the times between them, which also end at each dated change.
 *
 * @throws BillingError `BILL_OVERLAPS`, `BILL_CURRENCY`
 */
export async function partsOf(
  calendar: Calendar,
  account: SiteAccount,
  period: Period,
): Promise<readonly Part[]> {
  const parts: Part[] = [];
  let { from } = period;
  for (const issued of calendar.issued.current(account)) {
    if (issued.to <= period.from || issued.from >= period.to) continue;
    if (issued.from < from || issued.to > period.to) {
      const why = msg`bill ${issued.number} of account ${account} covers --from ${localText(calendar, issued.from)} --to ${localText(calendar, issued.to)}`;
      throw new BillingError("BILL_OVERLAPS", { why });
    }
    parts.push(...(await newParts(calendar, account, { from, to: issued.from })));
    parts.push(await issuedPart(calendar, issued));
    from = issued.to;
  }
  return [...parts, ...(await newParts(calendar, account, { from, to: period.to }))];
}

export async function issuedPart(
  { issued: series, settings, time, genesis }: Omit<Calendar, "currencies">,
  issued: BillEntry,
): Promise<Part> {
  const { account, from, to } = issued;
  const kept = await series.load(issued);
  const own = kept
    ? periodSettings(settings, kept)
    : settingsOn(settings, dateAt(time, from * genesis.intervalMs));
  return { account, from, to, issued, kept, settings: own };
}

/** Divides a time that an account has no bill for, so that each earlier run can still be repeated and corrected. */
export function dividedAtBills({ boundaries }: IssuedSeries, { from, to }: Period): readonly Period[] {
  const starts = from < to ? [from, ...boundaries.filter((end) => from < end && end < to)] : [];
  return starts.map((start, at) => ({ from: start, to: starts[at + 1] ?? to }));
}

/** Returns true if the account has an issued bill for a later time. */
export function isFollowed({ account, to }: Part, { issued }: Calendar): boolean {
  return issued.current(account).some(({ from }) => from >= to);
}

/** Returns what remains of a period without some others. */
export function without(period: Period, others: readonly Period[]): readonly Period[] {
  const pieces = others.reduce(
    (left: readonly Period[], other) =>
      left.flatMap(({ from, to }) =>
        [
          { from, to: intervalIndex(Math.min(other.from, to)) },
          { from: intervalIndex(Math.max(other.to, from)), to },
        ].filter((piece) => piece.from < piece.to),
      ),
    [period],
  );
  return pieces.filter(({ from, to }) => from < to);
}

/** An issued bill keeps its rates, price, fee, currency and time zone, unless a dated change covers its period. */
export function periodSettings(settings: BillSettings, kept: Bill): BillSettings {
  const { language: _, ...style } = kept.style;
  const own = {
    ...settingsOn({ ...settings, ...ratesOf(kept, settings) }, firstDayOf(kept)),
    ...(style.currency !== null && style),
  };
  return inCurrency(own, formerCurrencyOn(settings, dayOf(kept, { settings })));
}

/** A period that follows a change of the time zone can begin some hours before its first whole day. */
export function firstDayOf(bill: Bill): string {
  const { fromMs, toMs } = bill.figures;
  return dateAt(timeOf(bill), Math.min(fromMs + DAY_MS / 2, Math.floor((fromMs + toMs) / 2)));
}

/** Returns the settings that a bill records for its corrections. */
export function ratesFor(settings: BillSettings): NonNullable<Bill["rates"]> {
  const { taxPercent, price, memberFee, buyerPrice, sellerPrice, tariffs } = settings;
  const netPrices = settings.netPrices || undefined;
  return JSON.parse(
    JSON.stringify({ taxPercent, price, memberFee, buyerPrice, sellerPrice, netPrices, tariffs }),
  );
}

async function alignedBoundary(calendar: Calendar, at: IntervalIndex): Promise<IntervalIndex> {
  const { issued, time, genesis } = calendar;
  const { intervalMs } = genesis;
  const near = issued.boundaries.filter((end) => Math.abs(end - at) * intervalMs <= DAY_MS);
  if (near.includes(at)) return at;
  const date = dateAt(time, at * intervalMs);
  if (firstOfDate(time, date, intervalMs) !== at) return at;
  for (const end of near)
    for (const entry of issued.entries.filter(({ from, to }) => from === end || to === end)) {
      const bill = await issued.load(entry);
      if (bill !== null && firstOfDate(timeOf(bill), date, intervalMs) === end) return end;
    }
  return firstOfDate(timeInZone(zoneOfDay(calendar, at)), date, intervalMs);
}

async function newParts(
  calendar: Calendar,
  account: SiteAccount,
  { from, to }: Period,
): Promise<readonly Part[]> {
  const { genesis, settings, time, currencies } = calendar;
  const changes: (readonly [IntervalIndex, string])[] = [];
  for (const { from: date, formerCurrency } of from < to ? settings.changes : []) {
    const at = firstOfDate(time, date, genesis.intervalMs);
    // A currency ends exactly where its prices do, which need not be at midnight.
    const end = currencies.find(
      (one) =>
        formerCurrency &&
        one.currency !== formerCurrency &&
        Math.abs(one.from - at) * genesis.intervalMs < DAY_MS,
    );
    changes.push([end?.from ?? (await alignedBoundary(calendar, at)), date]);
  }
  const starts = [from, ...changes.flatMap(([at]) => (at > from && at < to ? at : []))];
  return (from < to ? starts : []).map((start, index) => {
    const period = { from: start, to: starts[index + 1] ?? to };
    const date = changes.findLast(([at]) => at <= start)?.[1] ?? "";
    const currency = currencyOf(calendar, period, formerCurrencyOn(settings, date));
    return {
      account,
      ...period,
      issued: null,
      kept: null,
      settings: { ...inCurrency(settingsOn(settings, date), currency), timeZone: zoneOfDay(calendar, start) },
    };
  });
}

/** If the bills follow the time zone of the prices, a day has the zone that the prices had at its noon. */
function zoneOfDay({ time, genesis, currencies: prices }: Calendar, start: IntervalIndex): string {
  const then = prices.findLast(({ from }) => (from - start) * genesis.intervalMs < DAY_MS / 2);
  const follows = prices.findLast(({ hasBegun }) => hasBegun)?.timeZone === time.zone;
  return follows && then ? then.timeZone : time.zone;
}

/** @throws BillingError `BILL_CURRENCY` if the prices of the period are in another currency, or in two */
function currencyOf(calendar: Calendar, { from, to }: Period, former: string | null): string | null {
  const { currencies } = calendar;
  const priced = [from, to - 1].map((at) => currencies.findLast((one) => one.from <= at)?.currency ?? null);
  const currency = former ?? priced[0] ?? priced[1] ?? calendar.settings.currency;
  const other = priced.find((one) => one !== null && one !== currency);
  if (other === undefined) return currency;
  throw new BillingError("BILL_CURRENCY", {
    why: msg`the bills from ${localText(calendar, from)} to ${localText(calendar, to)} would be in ${currency}, but prices of that time are in ${other}; check \`changes\` in ${BILL_FILE_NAME}`,
  });
}

export function inCurrency(settings: BillSettings, currency: string | null): BillSettings {
  return currency === null ? settings : { ...settings, currency, digits: minorDigits(currency) };
}

/** A bill of an earlier release does not record its settings, so they are read from its lines. */
function ratesOf({ rates, figures: { lines }, prices }: Bill, settings: BillSettings): Partial<BillSettings> {
  const energy = lines.find(({ kind }) => kind === "energy");
  const stated = prices?.find(({ kind }) => kind === "energy")?.priceMicroCoins;
  const inferred =
    energy &&
    (energy.wh === 0
      ? settings.price
      : coinsText(BigInt(stated ?? Math.round((Number(energy.microCoins) * 1_000) / energy.wh))));
  const usual = lines.find(
    ({ kind }) => !(kind in settings.taxPercent) && kind !== "sold" && kind !== "fed-in",
  );
  const own = lines.filter(
    ({ kind, taxPercent }) => kind in settings.taxPercent || taxPercent !== usual?.taxPercent,
  );
  const { taxPercent, price, memberFee, buyerPrice, sellerPrice, netPrices, tariffs } = rates ?? {
    taxPercent: {
      ...settings.taxPercent,
      ...(usual && { usual: usual.taxPercent }),
      ...Object.fromEntries(own.map(({ kind, taxPercent }) => [kind, taxPercent])),
    },
    price: lines.length === 0 ? settings.price : inferred,
  };
  return {
    taxPercent: { usual: 0, ...taxPercent },
    price,
    memberFee,
    // A bill without purchases or sales can be older than the price that its correction needs.
    ...(buyerPrice !== undefined && { buyerPrice }),
    ...(sellerPrice !== undefined && { sellerPrice }),
    ...((buyerPrice ?? sellerPrice ?? tariffs) !== undefined && { netPrices }),
    ...(tariffs !== undefined && { tariffs: { ...settings.tariffs, ...tariffs } }),
    basis: price === undefined ? "intervals" : "registers",
  };
}
