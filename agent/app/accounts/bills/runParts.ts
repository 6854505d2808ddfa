/**
 * Divides a period into the parts that get one bill each, and gives each part the settings of its own time.
 *
 * @source docs/reference/bills.md, "Periods" and "Settings with dates"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill, TaxDetails } from "../../../api/printed/bills.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { formerCurrencyOn, settingsOn } from "../../../config/policy/datedSettings.ts";
import type { Adjustment } from "../../../config/stored/adjustmentsFile.ts";
import type { BankDetails, BankDetailsByAccount } from "../../../config/stored/bankDetailsFile.ts";
import { taxStatusOn } from "../../../config/stored/taxStatus.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { GenesisBody } from "../../../core/membership/genesis.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { DAY_MS, type IntervalIndex, intervalIndex } from "../../../core/units.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt, firstOfDate, laterDate } from "../../../input/calendar.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { minorDigits } from "../../../input/writtenAmount.ts";
import { BillingError } from "../billingError.ts";
import { dayOf, timeOf } from "../books/movement.ts";
import { billTerms } from "../legacy/billTerms.ts";
import { localText } from "../site/siteAccounts.ts";
import { timeInZone } from "../timeInZone.ts";
import { saleTaxPercentOf } from "./figures.ts";
import type { IssuedSeries } from "./issuedSeries.ts";
import { isLedgerLine } from "./lineOrigin.ts";
import { statusChangeDays } from "./taxDetails.ts";

/** The time for which one account gets one bill. `kept` is the bill that `issued` names, unless it is lost. */
export type Part = Period & {
  readonly account: SiteAccount;
  readonly issued: BillEntry | null;
  readonly kept: Bill | null;
  /** The settings of its first day. */
  readonly settings: BillSettings;
  /** True if the issued bill does not state its prices and tax rates, so that only its amounts can be compared. */
  readonly hasInferredTerms?: boolean;
  /** Present if dated changes lie within an issued bill's time. Each piece has the settings of its own days. */
  readonly pieces?: readonly Part[];
  /** The tax status of a piece. It is present if a change of status alters the VAT on the issued bill's sales. */
  readonly seller?: Pick<TaxDetails, "status" | "recipientNumber">;
};

export type Calendar = {
  readonly genesis: Pick<GenesisBody, "intervalMs">;
  readonly time: LocalTime;
  readonly settings: BillSettings;
  readonly issued: IssuedSeries;
  readonly currencies: Currencies;
  readonly adjustments?: readonly Adjustment[];
  readonly bankDetails?: BankDetailsByAccount;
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
      const number = printedNumber((await calendar.issued.load(issued))?.style ?? {}, issued.number);
      const why = msg`bill ${number} of account ${account} covers --from ${localText(calendar, issued.from)} --to ${localText(calendar, issued.to)}`;
      throw new BillingError("BILL_OVERLAPS", { why });
    }
    parts.push(...(await newParts(calendar, account, { from, to: issued.from })));
    parts.push(await issuedPart(calendar, issued));
    from = issued.to;
  }
  return [...parts, ...(await newParts(calendar, account, { from, to: period.to }))];
}

/**
 * Divides a new part where its seller's tax status changes, because a bill states only one. It takes the part's draft,
 * so that an account without sales, or whose status begins with its supply, keeps a single bill.
 */
export async function dividedAtStatus(
  calendar: Calendar,
  part: Part,
  draft: Bill | null,
): Promise<readonly Part[]> {
  const starts = [part.from];
  for (const day of draft && part.issued === null ? statusChangeDays(draft, calendar.bankDetails) : []) {
    const at = await alignedBoundary(calendar, firstOfDate(calendar.time, day, calendar.genesis.intervalMs));
    if (part.from < at && at < part.to) starts.push(at);
  }
  return starts.length === 1
    ? [part]
    : starts.map((from, at) => ({ ...part, from, to: starts[at + 1] ?? part.to }));
}

export async function issuedPart(calendar: Omit<Calendar, "currencies">, issued: BillEntry): Promise<Part> {
  const { settings, time, genesis } = calendar;
  const { account, from, to } = issued;
  const kept = await calendar.issued.load(issued);
  const own = kept
    ? periodSettings(settings, kept)
    : settingsOn(settings, dateAt(time, from * genesis.intervalMs));
  const hasInferredTerms = kept !== null && billTerms(kept, settings).areInferred;
  const part = { account, from, to, issued, kept, settings: own, hasInferredTerms };

  const pieces = kept === null ? [] : piecesOf(part, kept, calendar);
  return pieces.length > 1 ? { ...part, pieces } : part;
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
  const overlapping = others.filter(({ from, to }) => from < period.to && period.from < to);
  const pieces = overlapping.reduce(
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

/** Returns the settings without the dated changes. An issued bill keeps those that it was issued with. */
export function undatedSettings(settings: BillSettings, kept: Bill | null): BillSettings {
  return kept === null ? settings : { ...settings, ...issuedSettings(kept, settings) };
}

/** Applies today's dated changes to the first day of an issued bill, which keeps its currency and its time zone. */
export function periodSettings(settings: BillSettings, kept: Bill): BillSettings {
  const { language: _, ...style } = kept.style;
  const own = {
    ...settingsOn(undatedSettings(settings, kept), firstDayOf(kept)),
    ...(style.currency !== null && style),
  };
  return inCurrency(own, formerCurrencyOn(settings, dayOf(kept, { settings })));
}

/** A period that follows a change of the time zone can begin some hours before its first whole day. */
export function firstDayOf(bill: Bill): string {
  const { fromMs, toMs } = bill.figures;
  return dateAt(timeOf(bill), Math.min(fromMs + DAY_MS / 2, Math.floor((fromMs + toMs) / 2)));
}

/** Returns what a bill records of its settings. With the undated ones, it follows a dated change that is removed. */
export function recordedRates(part: Part, settings: BillSettings): Pick<Bill, "rates" | "undatedRates"> {
  const rates = ratesFor(part.settings);
  const undatedRates = ratesFor(undatedSettings(settings, part.kept));
  return isDeepStrictEqual(rates, undatedRates) ? { rates } : { rates, undatedRates };
}

/** Returns the settings that decide a bill's amounts. */
export function ratesFor(settings: BillSettings): NonNullable<Bill["rates"]> {
  const { taxPercent, price, memberFee, buyerPrice, sellerPrice, tariffs } = settings;
  const netPrices = settings.netPrices || undefined;
  return JSON.parse(
    JSON.stringify({ taxPercent, price, memberFee, buyerPrice, sellerPrice, netPrices, tariffs }),
  );
}

/** Divides an issued bill's time at each dated change or tax status that alters a price, a tax rate or the fee. */
function piecesOf(part: Part, kept: Bill, calendar: Omit<Calendar, "currencies">): readonly Part[] {
  const first = firstDayOf(kept);
  const last = dateAt(timeOf(kept), kept.figures.toMs - DAY_MS / 2);
  const adjusted = adjustmentsFor(part, calendar, { first, last });
  const recipient = calendar.bankDetails?.[part.account];

  // Earlier releases advised an adjustment for a change within a bill's period, which must not count twice.
  const settingDays = adjusted.some(({ isAdditional }) => !isAdditional)
    ? []
    : part.settings.changes.map(({ from }) => from).filter((day) => first < day && day <= last);
  const statusDays = adjusted.some(({ isSale, decidesNoDoubt }) => isSale && !decidesNoDoubt)
    ? []
    : statusChangeDays(kept, calendar.bankDetails).filter((day) =>
        altersSales(kept, settingsOn(part.settings, day), recipient, day),
      );
  const stated = (day: string) => {
    if (statusDays[0] === undefined) return {};
    // The supply, and with it the first status, can begin after the bill's first day.
    const { status, number } = taxStatusOn(
      recipient,
      day < statusDays[0] ? laterDate(statusDays[0], -1) : day,
    );
    return { seller: { status, recipientNumber: number } };
  };

  const starts: Part[] = [{ ...part, ...stated(first) }];
  for (const day of [...new Set([...settingDays, ...statusDays])].sort()) {
    const settings = settingsOn(part.settings, day);
    const from = firstOfDate(timeOf(kept), day, calendar.genesis.intervalMs);
    const before = starts.at(-1) ?? part;
    if (statusDays.includes(day) || !isDeepStrictEqual(ratesFor(settings), ratesFor(before.settings)))
      starts.push({ ...part, from, settings, ...stated(day) });
  }
  return starts.map((piece, at) => ({ ...piece, to: starts[at + 1]?.from ?? part.to }));
}

/** Returns true if the tax status that begins on a day gives one of a bill's sales another rate. */
function altersSales(
  { figures }: Bill,
  settings: BillSettings,
  seller: BankDetails | undefined,
  day: string,
): boolean {
  const rateOf = (kind: string, on: string) =>
    saleTaxPercentOf(settings, kind, taxStatusOn(seller, on).status);
  return figures.lines.some(
    (line) =>
      line.isSale && isLedgerLine(line) && rateOf(line.kind, day) !== rateOf(line.kind, laterDate(day, -1)),
  );
}

/** Returns the adjustments that correct an issued bill or some of its days. */
function adjustmentsFor(
  { account, from }: Part,
  { adjustments = [], issued }: Omit<Calendar, "currencies">,
  { first, last }: Readonly<Record<"first" | "last", string>>,
): readonly Adjustment[] {
  return adjustments
    .filter((one) => one.account === account && one.outages === undefined)
    .filter(
      ({ forBill, days }) =>
        issued.numbered(forBill)?.from === from || (days && days.from <= last && first < days.to),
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
  const { genesis, settings, time } = calendar;
  const changes: (readonly [IntervalIndex, string])[] = [];
  for (const { from: date, formerCurrency } of from < to ? settings.changes : []) {
    const at = firstOfDate(time, date, genesis.intervalMs);
    const end = formerCurrency === undefined ? undefined : currencyEnd(calendar, formerCurrency, at);
    changes.push([end ?? (await alignedBoundary(calendar, at)), date]);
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

/** A currency ends exactly where its prices do, which need not be at the midnight that the settings name. */
export function currencyEnd(
  { currencies, genesis }: Pick<Calendar, "currencies" | "genesis">,
  former: string,
  midnight: IntervalIndex,
): IntervalIndex | undefined {
  return currencies.find(
    ({ currency, from }) => currency !== former && Math.abs(from - midnight) * genesis.intervalMs < DAY_MS,
  )?.from;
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

/** Returns the settings that a bill was issued with, before the dated changes. */
function issuedSettings(bill: Bill, settings: BillSettings): Partial<BillSettings> {
  const { taxPercent, price, memberFee, buyerPrice, sellerPrice, netPrices, tariffs } = billTerms(
    bill,
    settings,
  ).rates;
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
