/**
 * The terms that the Regulator states for an area.
 *
 * @source docs/reference/region/exchange.md, "Terms"
 */

import { monthAt, monthStartMs } from "../../config/policy/months.ts";
import { shortCoins } from "../../core/market/coins.ts";
import { laterDate } from "../../input/calendar.ts";
import type { Queries } from "../database/database.ts";
import { requireArea } from "../logins/areas.ts";
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type { ExchangeTerms, TermsList, TermsRequest } from "./exchangeApi.ts";
import { lockArea, markStale, timeOf } from "./exchangeArea.ts";

/** Every month has this day. */
export const LAST_CLOSING_DAY = 28;
/** Terms that begin later than this are most likely a typing error. */
const MAX_MONTHS_AHEAD = 24;

/**
 * States the terms from a month onwards, and replaces any that begin in the same month.
 *
 * @throws RegionError `EXCHANGE_TERMS_INVALID`, `EXCHANGE_MONTH_CLOSED`, `REGION_AREA_FORBIDDEN`
 */
export async function stateTerms(
  region: Region,
  login: Login,
  area: string,
  request: TermsRequest,
): Promise<TermsList> {
  requireArea(login, area);
  const { fromMonth } = request;
  await validateRequest(region, area, request);
  return region.database.transaction(async (queries) => {
    await queries.query(
      "insert into exchange_area (area, open_month) values ($1, $2) on conflict do nothing",
      [area, fromMonth],
    );
    await lockArea(queries, area);
    const before = await termsOf(queries, area);
    await refuseClosed(region, queries, area, request, termsIn(before, fromMonth));
    await insertTerms(queries, area, { ...request, statedBy: login.name, statedAt: isoOf(region.now()) });
    if (termsIn(before, fromMonth) === null) {
      await queries.query("update exchange_area set open_month = $2 where area = $1", [area, fromMonth]);
      const fromMs = monthStartMs(timeOf(region), fromMonth);
      await markStale(region, queries, area, { fromMs, toMs: region.now() });
    }
    region.log.info("region.exchange.terms", { area, login: login.name, ...request });
    return { area, terms: await termsOf(queries, area) };
  });
}

/** Returns all terms of an area, oldest first. */
export async function termsOf(queries: Queries, area: string): Promise<readonly ExchangeTerms[]> {
  const rows = await queries.query<Omit<ExchangeTerms, "statedAt"> & { statedAt: Date }>(
    `select from_month as "fromMonth", exchange_price::text as "exchangeMicroCoinsPerKwh",
       supplier_sells::text as "supplierSellsMicroCoinsPerKwh", supplier_buys::text as "supplierBuysMicroCoinsPerKwh",
       closing_day as "closingDay", stated_by as "statedBy", stated_at as "statedAt"
     from exchange_terms where area = $1 order by from_month`,
    [area],
  );
  return rows.map((row) => ({ ...row, statedAt: row.statedAt.toISOString() }));
}

/** Returns the terms that apply to a month, or null if it lies before all of them. */
export function termsIn(all: readonly ExchangeTerms[], month: string): ExchangeTerms | null {
  return all.findLast(({ fromMonth }) => fromMonth <= month) ?? null;
}

/** Returns the Unix time at which a month closes. */
export function closingMs(
  region: Region,
  month: string,
  { closingDay }: Pick<TermsRequest, "closingDay">,
): number {
  return timeOf(region).instantOf(`${laterDate(month, 1)}-${String(closingDay).padStart(2, "0")}`);
}

/** Formats a Unix time as the API does. */
export function isoOf(instantMs: number): string {
  return new Date(instantMs).toISOString();
}

async function validateRequest(region: Region, area: string, request: TermsRequest): Promise<void> {
  const invalid = (why: string, fix: string) => new RegionError("EXCHANGE_TERMS_INVALID", { why, fix });
  const price = BigInt(request.exchangeMicroCoinsPerKwh);
  const [buys, sells] = [
    BigInt(request.supplierBuysMicroCoinsPerKwh),
    BigInt(request.supplierSellsMicroCoinsPerKwh),
  ];
  if (price < buys || price > sells)
    throw invalid(
      `at ${shortCoins(price)}, some streets would be worse off than with the supplier, who buys at ${shortCoins(buys)} and sells at ${shortCoins(sells)}`,
      "choose an exchange price between the price at which the supplier buys and that at which it sells",
    );
  const latest = laterDate(monthAt(timeOf(region), region.now()), MAX_MONTHS_AHEAD);
  if (request.fromMonth > latest)
    throw invalid(`${request.fromMonth} is too far ahead`, `choose a month up to ${latest}`);
  const streets = await region.database.query("select 1 from street where area = $1 limit 1", [area]);
  if (streets.length === 0)
    throw invalid(
      `the area ${area} has no street`,
      "check its name, or have the GridAdmin add its streets first",
    );
}

/**
 * Refuses terms for a closed month, and terms that would make a month overdue. A month that is overdue already still
 * takes terms, so that the Regulator can repeat those that a restore has lost.
 */
async function refuseClosed(
  region: Region,
  queries: Queries,
  area: string,
  request: TermsRequest,
  before: ExchangeTerms | null,
): Promise<void> {
  const month = request.fromMonth;
  const isOverdue = (terms: TermsRequest | null) =>
    terms !== null && closingMs(region, month, terms) <= region.now();
  const closed = await queries.query(
    "select 1 from exchange_statement where area = $1 and month >= $2 limit 1",
    [area, month],
  );
  if (closed.length > 0 || (isOverdue(request) && !isOverdue(before)))
    throw new RegionError("EXCHANGE_MONTH_CLOSED", { why: `the closing day of ${month} has passed`, month });
}

async function insertTerms(queries: Queries, area: string, terms: ExchangeTerms): Promise<void> {
  await queries.query("delete from exchange_terms where area = $1 and from_month = $2", [
    area,
    terms.fromMonth,
  ]);
  await queries.query(
    `insert into exchange_terms (area, from_month, exchange_price, supplier_sells, supplier_buys, closing_day,
       stated_by, stated_at) values ($1, $2, $3, $4, $5, $6, $7, $8)`,
    [
      area,
      terms.fromMonth,
      BigInt(terms.exchangeMicroCoinsPerKwh),
      BigInt(terms.supplierSellsMicroCoinsPerKwh),
      BigInt(terms.supplierBuysMicroCoinsPerKwh),
      terms.closingDay,
      terms.statedBy,
      new Date(terms.statedAt),
    ],
  );
}
