/**
 * Stores and reads matched days. A day has one version for each statement in which it changed, so a closed statement
 * can always be traced to the quarter hours as they were when it closed.
 */
import { createHash } from "node:crypto";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import type { SettledQuarterHour, Tally } from "../../core/exchange/figures.ts";
import { fromWhByFuel, totalWhOf, toWhByFuel, whByFuelOf } from "../../core/exchange/fuels.ts";
import type { AreaMatch } from "../../core/exchange/matching.ts";
import type { ExchangePrices, WhByFuel } from "../../core/exchange/statement.ts";
import { PROVENANCES } from "../../core/market/provenance.ts";
import type { SupplierPayer } from "../../core/membership/tariff.ts";
import type { Queries } from "../database/database.ts";

const FUEL_SUMS = ["given", "taken"]
  .map((side) => `array[${PROVENANCES.map((_, place) => `sum(${side}[${place + 1}])`)}]::text[] as ${side}`)
  .join(", ");

const SUM_COLUMNS = `street_id, included, withheld, unsigned, fed_in, drawn, rewarded, outside_prices, given, taken,
  paid_by, at_exchange_price, at_supplier_prices, network_charge`;
const [GIVEN, TAKEN] = ["given", "taken"].map((side) => `(select sum(wh) from unnest(${side}) as wh)`);

/** A local day of an area. */
export type AreaDay = { readonly area: string; readonly day: string };

/** The days of an area from one day up to and including another. */
export type AreaDays = { readonly area: string; readonly from: string; readonly to: string };

/** A street's matched day, ready to be stored. */
export type StreetDay = {
  readonly street_id: number;
  readonly included: number;
  readonly withheld: number;
  readonly unsigned: number;
  readonly fed_in: number;
  readonly drawn: number;
  readonly rewarded: number;
  readonly outside_prices: number;
  readonly given: readonly number[];
  readonly taken: readonly number[];
  readonly paid_by: SupplierPayer | null;
  /** Billionths of the currency. */
  readonly at_exchange_price: string;
  readonly at_supplier_prices: string;
  readonly network_charge: string;
  /** Base64. */
  readonly quarter_hours: string;
};

/** A matched day of an area. */
export type MatchedDay = AreaDay & {
  readonly matches: readonly AreaMatch[];
  readonly streets: readonly StreetDay[];
};

/** The sums of a street's days. Days that were never matched are not counted. */
export type StoredSums = Tally & { readonly paidBy: SupplierPayer | null };

type StoredMatch = readonly [offeredWh: number, wantedWh: number, fuels: WhByFuel];
type PackedDay = { readonly day: string; readonly quarter_hours: Uint8Array };
type SumsRow = Omit<StreetDay, "given" | "taken" | "quarter_hours"> &
  Record<"given" | "taken", readonly string[]>;

/** Compresses a street's quarter hours of a day, and adds their sums. */
export function streetDayOf(
  streetId: number,
  quarterHours: readonly SettledQuarterHour[],
  tally: Tally,
): StreetDay {
  const { energy } = tally;
  const signed = quarterHours.flatMap((one) => (one.kind === "included" && one.signedPrices) || []);
  return {
    street_id: streetId,
    included: energy.includedQuarterHours,
    withheld: energy.withheldQuarterHours,
    unsigned: energy.unsignedQuarterHours,
    fed_in: energy.fedInWh,
    drawn: energy.drawnWh,
    rewarded: energy.rewardedWh,
    outside_prices: energy.outsidePricesWh,
    given: PROVENANCES.map((fuel) => energy.givenByFuelWh[fuel] ?? 0),
    taken: PROVENANCES.map((fuel) => energy.takenByFuelWh[fuel] ?? 0),
    paid_by: signed.at(-1)?.paidBy ?? null,
    at_exchange_price: String(tally.atExchangePrice),
    at_supplier_prices: String(tally.atSupplierPrices),
    network_charge: String(tally.networkCharge),
    quarter_hours: packed(quarterHours).toString("base64"),
  };
}

/** Stores a day as the version of an open statement, unless it equals the newest version. */
export async function storeDay(queries: Queries, matched: MatchedDay, statementMonth: string): Promise<void> {
  const { area, day, matches } = matched;
  const streets = JSON.stringify(matched.streets);
  const digest = createHash("sha256").update(streets).digest("hex");
  const [newest] = await queries.query<{ digest: string }>(
    "select digest from exchange_day where area = $1 and day = $2 order by statement_month desc limit 1",
    [area, day],
  );
  if (newest?.digest === digest) return;
  const key = [area, day, statementMonth];
  const sums = matches.map(
    ({ offered, wanted, fuels }): StoredMatch => [Number(offered), Number(wanted), toWhByFuel(fuels)],
  );
  await queries.query(
    `insert into exchange_day (area, day, statement_month, digest, quarter_hours) values ($1, $2, $3, $4, $5)
     on conflict (area, day, statement_month) do update set digest = excluded.digest, quarter_hours = excluded.quarter_hours`,
    [...key, digest, packed(sums)],
  );
  await queries.query(
    "delete from exchange_street_day where area = $1 and day = $2 and statement_month = $3",
    key,
  );
  await queries.query(
    `insert into exchange_street_day (area, day, statement_month, ${SUM_COLUMNS}, quarter_hours)
     select $1::text, $2::date, $3::text, ${SUM_COLUMNS}, decode(quarter_hours, 'base64')
     from json_to_recordset($4::text::json) as street (street_id bigint, included smallint, withheld smallint,
       unsigned smallint, fed_in bigint, drawn bigint, rewarded bigint, outside_prices bigint, given bigint[],
       taken bigint[], paid_by text, at_exchange_price numeric, at_supplier_prices numeric, network_charge numeric,
       quarter_hours text)`,
    [...key, streets],
  );
}

/**
 * Returns the sums of each street, or of one, over the versions that apply to a statement.
 *
 * @param prices the month's prices, for the days that release 0.2.0 has stored without their money
 */
export async function storedSums(
  queries: Queries,
  streetId: number | null,
  { area, from, to }: AreaDays,
  statementMonth: string,
  prices: ExchangePrices,
): Promise<ReadonlyMap<number, StoredSums>> {
  const rows = await queries.query<SumsRow>(
    `select street_id, sum(included) as included, sum(withheld) as withheld, sum(fed_in)::bigint as fed_in,
       sum(drawn)::bigint as drawn, sum(unsigned) as unsigned, sum(rewarded)::bigint as rewarded,
       sum(outside_prices)::bigint as outside_prices, ${FUEL_SUMS},
       (array_agg(paid_by order by day desc) filter (where paid_by is not null))[1] as paid_by,
       sum(coalesce(at_exchange_price, (${GIVEN} - ${TAKEN}) * $6::numeric))::text as at_exchange_price,
       sum(coalesce(at_supplier_prices, ${GIVEN} * $7::numeric - ${TAKEN} * $8::numeric, 0))::text as at_supplier_prices,
       sum(coalesce(network_charge, 0))::text as network_charge
     from (
       select distinct on (street_id, day) day, ${SUM_COLUMNS}
       from exchange_street_day
       where area = $1 and day between $2 and $3 and statement_month <= $4 and ($5::bigint is null or street_id = $5)
       order by street_id, day, statement_month desc) as newest
     group by street_id`,
    [
      ...[area, from, to, statementMonth, streetId, prices.exchangeMicroCoinsPerKwh],
      ...[prices.supplierBuysMicroCoinsPerKwh, prices.supplierSellsMicroCoinsPerKwh],
    ],
  );
  return new Map(rows.map((row) => [row.street_id, sumsOf(row)]));
}

/**
 * Returns a street's quarter hours by day.
 *
 * @param statementMonth the statement whose versions are wanted, or null for the newest
 */
export async function storedQuarterHours(
  queries: Queries,
  streetId: number,
  { area, from, to }: AreaDays,
  statementMonth: string | null,
): Promise<ReadonlyMap<string, readonly SettledQuarterHour[]>> {
  const rows = await queries.query<PackedDay>(
    `select distinct on (day) day, quarter_hours from exchange_street_day
     where street_id = $1 and area = $2 and day between $3 and $4 and ($5::text is null or statement_month <= $5)
     order by day, statement_month desc`,
    [streetId, area, from, to, statementMonth],
  );
  return new Map(rows.map(({ day, quarter_hours }) => [day, unpacked<SettledQuarterHour>(quarter_hours)]));
}

/** Returns the area's sums of each quarter hour by day, in the versions that apply to a statement. */
export async function storedMatches(
  queries: Queries,
  { area, from, to }: AreaDays,
  statementMonth: string,
): Promise<ReadonlyMap<string, readonly AreaMatch[]>> {
  const rows = await queries.query<PackedDay>(
    `select distinct on (day) day, quarter_hours from exchange_day
     where area = $1 and day between $2 and $3 and statement_month <= $4 order by day, statement_month desc`,
    [area, from, to, statementMonth],
  );
  const matchOf = ([offered, wanted, fuels]: StoredMatch): AreaMatch => ({
    offered: BigInt(offered),
    wanted: BigInt(wanted),
    fuels: fromWhByFuel(fuels),
  });
  return new Map(
    rows.map(({ day, quarter_hours }) => [day, unpacked<StoredMatch>(quarter_hours).map(matchOf)]),
  );
}

/** Returns the earlier months that have changed since they were last settled, oldest first. */
export async function changedMonths(
  queries: Queries,
  area: string,
  statementMonth: string,
): Promise<readonly string[]> {
  const rows = await queries.query<{ month: string }>(
    "select distinct to_char(day, 'YYYY-MM') as month from exchange_day where area = $1 and statement_month = $2 order by 1",
    [area, statementMonth],
  );
  return rows.map(({ month }) => month).filter((month) => month < statementMonth);
}

/** Deletes all versions of an area's days before a month. */
export async function deleteDaysBefore(queries: Queries, area: string, month: string): Promise<void> {
  await queries.query("delete from exchange_day where area = $1 and day < $2", [area, `${month}-01`]);
  await queries.query("delete from exchange_street_day where area = $1 and day < $2", [area, `${month}-01`]);
}

function sumsOf(row: SumsRow): StoredSums {
  const givenByFuelWh = whByFuelOf((_, place) => Number(row.given[place]));
  const takenByFuelWh = whByFuelOf((_, place) => Number(row.taken[place]));
  return {
    energy: {
      includedQuarterHours: row.included,
      withheldQuarterHours: row.withheld,
      missingQuarterHours: 0,
      unsignedQuarterHours: row.unsigned,
      fedInWh: row.fed_in,
      drawnWh: row.drawn,
      rewardedWh: row.rewarded,
      outsidePricesWh: row.outside_prices,
      givenWh: totalWhOf(givenByFuelWh),
      takenWh: totalWhOf(takenByFuelWh),
      givenByFuelWh,
      takenByFuelWh,
    },
    atExchangePrice: BigInt(row.at_exchange_price),
    atSupplierPrices: BigInt(row.at_supplier_prices),
    networkCharge: BigInt(row.network_charge),
    paidBy: row.paid_by,
  };
}

function packed(entries: readonly unknown[]): Buffer {
  return deflateRawSync(JSON.stringify(entries));
}

function unpacked<Entry>(bytes: Uint8Array): readonly Entry[] {
  return JSON.parse(inflateRawSync(bytes).toString("utf8"));
}
