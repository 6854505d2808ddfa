/**
 * Checks, previews and stores a change of an area's terms.
 *
 * @source docs/reference/region/exchange.md, "Terms"
 */
import { monthAt, monthStartMs } from "../../config/policy/months.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { HOUR_MS } from "../../core/units.ts";
import { laterDate } from "../../input/calendar.ts";
import type { Queries } from "../database/database.ts";
import { requireArea } from "../logins/areas.ts";
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type { ExchangeTerms, StatedTerms, TermsChange, TermsPreview, TermsRequest } from "./exchangeApi.ts";
import { lockArea, markStale, timeOf } from "./exchangeArea.ts";
import { refreshDays } from "./matchDay.ts";
import { noteChanges } from "./members.ts";
import { closingMs, isoOf, pricesOf, storedTerms, termsIn, termsList, termsOf } from "./terms.ts";
import { termsEffect, termsWarnings } from "./termsEffect.ts";

/** Terms that begin later than this are most likely a typing error. */
const MAX_MONTHS_AHEAD = 24;

/**
 * Returns what some terms would change, and stores nothing of them.
 *
 * @throws the errors of {@link stateTerms}
 */
export async function previewTerms(
  region: Region,
  login: Login,
  area: string,
  request: TermsRequest,
): Promise<TermsPreview> {
  const { database } = region;
  const terms = await validTerms(region, login, area, request);
  const before = await storedTerms(database, area);
  await refuseClosed(region, database, area, terms, termsIn(before.terms, terms.fromMonth));
  await noteChanges(region);
  const after = { ...before, terms: withTerms(before.terms, terms) };
  return {
    area,
    change: changeOf(before.terms, terms),
    months: await termsEffect(region, area, before, after),
    warnings: await termsWarnings(region, area, terms),
  };
}

/**
 * States terms, and logs the change. With `fromMonth` they replace all terms that begin in that month. Without it,
 * they begin with the next quarter hour.
 *
 * @throws RegionError `EXCHANGE_TERMS_INVALID`, `EXCHANGE_MONTH_CLOSED`, `REGION_AREA_FORBIDDEN`
 */
export async function stateTerms(
  region: Region,
  login: Login,
  area: string,
  request: TermsRequest,
): Promise<StatedTerms> {
  const terms = await validTerms(region, login, area, request);
  const { fromMonth } = terms;
  const fromMs = startMsOf(region, terms);
  const { before } = await region.database.transaction(async (queries) => {
    await queries.query(
      "insert into exchange_area (area, open_month) values ($1, $2) on conflict do nothing",
      [area, fromMonth],
    );
    await lockArea(queries, area);
    const stored = await termsOf(queries, area);
    const former = termsIn(stored, fromMonth);
    await refuseClosed(region, queries, area, terms, former);
    const change = changeOf(stored, terms);
    await insertChange(queries, area, change);
    if (former === null)
      await queries.query("update exchange_area set open_month = $2 where area = $1", [area, fromMonth]);
    // A gateway whose clock is ahead may have uploaded a quarter hour that has not passed here.
    await markStale(region, queries, area, { fromMs, toMs: region.now() + HOUR_MS });
    return change;
  });
  region.log.info("region.exchange.terms", { area, login: login.name, ...request, fromMonth });
  // Otherwise the statements would show the new terms with the former amounts until the job runs.
  if (before.length > 0) await refreshDays(region, area);
  return { ...(await termsList(region.database, area)), warnings: await termsWarnings(region, area, terms) };
}

async function validTerms(
  region: Region,
  login: Login,
  area: string,
  request: TermsRequest,
): Promise<ExchangeTerms> {
  requireArea(login, area);
  validatePrices(request);
  const time = timeOf(region);
  const next = Math.floor(region.now() / QUARTER_HOUR_MS) + 1;
  const fromMonth = request.fromMonth ?? monthAt(time, next * QUARTER_HOUR_MS);
  const latest = laterDate(monthAt(time, region.now()), MAX_MONTHS_AHEAD);
  if (fromMonth > latest) throw invalid(`${fromMonth} is too far ahead`, `choose a month up to ${latest}`);
  const streets = await region.database.query("select 1 from street where area = $1 limit 1", [area]);
  if (streets.length === 0)
    throw invalid(
      `the area ${area} has no street`,
      "check its name, or have the GridAdmin add its streets first",
    );
  const isWithinMonth =
    request.fromMonth === undefined && next * QUARTER_HOUR_MS > monthStartMs(time, fromMonth);
  return {
    fromMonth,
    ...(isWithinMonth && { fromQuarterHour: next }),
    ...pricesOf(request),
    closingDay: request.closingDay,
    statedBy: login.name,
    statedAt: isoOf(region.now()),
  };
}

function validatePrices(request: TermsRequest): void {
  const { supplierSellsMicroCoinsPerKwh: sells, supplierBuysMicroCoinsPerKwh: buys } = request;
  if (sells === null && buys === null) return;
  if (sells === null || buys === null)
    throw invalid("only one of the supplier's two prices was given", "give both of them, or neither");
  const price = BigInt(request.exchangeMicroCoinsPerKwh);
  if (price < BigInt(buys) || price + BigInt(request.networkChargeMicroCoinsPerKwh) > BigInt(sells))
    throw invalid(
      `at ${shortCoins(price)}, some streets would be worse off than with the supplier, who buys at ${shortCoins(buys)} and sells at ${shortCoins(sells)}`,
      "choose an exchange price between the price at which the supplier buys and that at which it sells, less the network charge",
    );
}

function invalid(why: string, fix: string): RegionError {
  return new RegionError("EXCHANGE_TERMS_INVALID", { why, fix });
}

/**
 * Refuses terms for a closed month, and terms that would make a month overdue. A month that is overdue already still
 * takes terms, so that the Regulator can repeat those that a restore has lost.
 */
async function refuseClosed(
  region: Region,
  queries: Queries,
  area: string,
  terms: ExchangeTerms,
  before: ExchangeTerms | null,
): Promise<void> {
  const month = terms.fromMonth;
  const isOverdue = (one: ExchangeTerms | null) =>
    one !== null && closingMs(region, month, one) <= region.now();
  const closed = await queries.query(
    "select 1 from exchange_statement where area = $1 and month >= $2 limit 1",
    [area, month],
  );
  if (closed.length > 0 || (isOverdue(terms) && !isOverdue(before)))
    throw new RegionError("EXCHANGE_MONTH_CLOSED", { why: `the closing day of ${month} has passed`, month });
}

function startMsOf(region: Region, { fromMonth, fromQuarterHour }: ExchangeTerms): number {
  return fromQuarterHour === undefined
    ? monthStartMs(timeOf(region), fromMonth)
    : fromQuarterHour * QUARTER_HOUR_MS;
}

function beginsBefore(one: ExchangeTerms, other: ExchangeTerms): boolean {
  if (one.fromMonth !== other.fromMonth) return one.fromMonth < other.fromMonth;
  return (one.fromQuarterHour ?? 0) < (other.fromQuarterHour ?? 0);
}

function withTerms(all: readonly ExchangeTerms[], terms: ExchangeTerms): readonly ExchangeTerms[] {
  const later = all.filter(({ fromMonth }) => fromMonth > terms.fromMonth);
  return [...all.filter((one) => beginsBefore(one, terms)), terms, ...later];
}

function changeOf(all: readonly ExchangeTerms[], after: ExchangeTerms): TermsChange {
  const begun = all.filter(({ fromMonth }) => fromMonth <= after.fromMonth);
  const inForce = begun.findLastIndex((one) => !beginsBefore(after, one));
  return { before: begun.slice(Math.max(0, inForce)), after };
}

async function insertChange(queries: Queries, area: string, change: TermsChange): Promise<void> {
  const terms = change.after;
  const key = [area, terms.fromMonth, terms.fromQuarterHour ?? 0];
  await queries.query(
    "delete from exchange_terms where area = $1 and from_month = $2 and from_quarter_hour >= $3",
    key,
  );
  await queries.query(
    `insert into exchange_terms (area, from_month, from_quarter_hour, exchange_price, network_charge, supplier_sells,
       supplier_buys, closing_day, stated_by, stated_at) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`,
    [
      ...[...key, terms.exchangeMicroCoinsPerKwh, terms.networkChargeMicroCoinsPerKwh],
      ...[terms.supplierSellsMicroCoinsPerKwh, terms.supplierBuysMicroCoinsPerKwh],
      ...[terms.closingDay, terms.statedBy, new Date(terms.statedAt)],
    ],
  );
  await queries.query("insert into exchange_terms_change (area, change) values ($1, $2::text::json)", [
    area,
    JSON.stringify(change),
  ]);
}
