/**
 * Fills a region with streets and their history. Uploading a month for 10,000 streets would take hours, so a few
 * streets upload it, and the others get copies of their intervals and daily sums.
 */

import { stateTerms } from "../../../agent/region/exchange/changeTerms.ts";
import { settleExchange } from "../../../agent/region/exchange/settleExchange.ts";
import { receiveUpload } from "../../../agent/region/ingest/receiveUpload.ts";
import { type Region, streetIdOf } from "../../../agent/region/region.ts";
import { daysOf, rangeOf, startOf } from "../../../agent/region/reports/days.ts";
import type { ReportPeriod } from "../../../agent/region/reports/reportsApi.ts";
import { recomputePending } from "../../../agent/region/reports/sums/recompute.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_HOUR_MS, simulatedPolicy } from "../../../agent/region/simulation/streetGenesis.ts";
import { addStreet } from "../../../agent/region/streets/addStreet.ts";
import { testStreet } from "../../support/region/testRegion.ts";

/** The number of streets that upload their history. */
export const ORIGINALS = 5;
const STREETS_PER_AREA = 100;
const EXCHANGE_TERMS = {
  exchangeMicroCoinsPerKwh: "170000",
  networkChargeMicroCoinsPerKwh: "0",
  supplierSellsMicroCoinsPerKwh: "300000",
  supplierBuysMicroCoinsPerKwh: "80000",
  closingDay: 5,
} as const;

export type Size = { readonly streets: number; readonly members: number };

export type Population = {
  readonly streets: readonly SimulatedStreet[];
  /** What all streets have consumed in the history, according to their blocks. */
  readonly consumedWh: number;
  /** By how much the history has enlarged the database, divided by its streets and days. */
  readonly bytesPerStreetDay: number;
};

/** Adds the streets with their history, which runs from the start of the period to half an hour ago. */
export async function populate(region: Region, size: Size, period: ReportPeriod): Promise<Population> {
  const fromMs = startOf(region, period.from);
  const untilMs = (Math.floor(region.now() / QUARTER_HOUR_MS) - 2) * QUARTER_HOUR_MS;
  const streets = await foundStreets(region, size, fromMs, untilMs);
  const emptyBytes = await databaseBytes(region);
  const consumed: number[] = [];
  for (const street of streets.slice(0, ORIGINALS)) {
    street.settleUntil(untilMs);
    await street.sync((bytes) => receiveUpload(region, bytes));
    consumed.push(consumedIn(street.blocks));
  }
  await recomputePending(region);
  await copyHistory(region, streets, period);
  await recomputePending(region);
  const regulator = { name: "regulator", role: "regulator", areas: null } as const;
  // Terms cannot be stated for a month whose closing day has passed.
  const atStart = { ...region, now: () => fromMs };
  for (const area of new Set(streets.map((_, place) => areaOf(place))))
    await stateTerms(atStart, regulator, area, { ...EXCHANGE_TERMS, fromMonth: period.from.slice(0, 7) });
  await settleExchange(region);
  for (const statement of ["vacuum analyze", "checkpoint"]) await region.database.query(statement);
  const streetDays = (size.streets * (untilMs - fromMs)) / 86_400_000;
  return {
    streets,
    consumedWh: streets.reduce((sum, _, place) => sum + (consumed[place % ORIGINALS] ?? 0), 0),
    bytesPerStreetDay: ((await databaseBytes(region)) - emptyBytes) / streetDays,
  };
}

/** Returns the Wh that a street has consumed in some blocks. */
export function consumedIn(blocks: SimulatedStreet["blocks"]): number {
  return blocks.reduce((sum, { proof }) => sum + Number(proof?.intervals[0]?.totals.consumed), 0);
}

/** Every member has keys of its own and a vote. The chain of a street with a copied history begins after it. */
async function foundStreets(region: Region, { streets, members }: Size, fromMs: number, untilMs: number) {
  const early = simulatedPolicy(region.settings, fromMs);
  const late = simulatedPolicy(region.settings, untilMs);
  const founded: SimulatedStreet[] = [];
  for (let place = 0; place < streets; place++) {
    const kind = place % ORIGINALS;
    const powers = { solarW: kind * members * 1_000, windW: (kind % 2) * members * 2_000 };
    const assets = { households: members, ...powers, hydroW: 0, biogasW: 0, reserveW: 0 };
    const policy = place < ORIGINALS ? early : late;
    const street = await testStreet(`street-${place}`, { gateways: members, assets, policy });
    await addStreet(region, { genesis: street.genesisFile, area: areaOf(place) });
    const wanted = { chainId: street.chainId, next: 1, rosterHeight: 0, epoch: 0, policies: [1] };
    street.receive({ refusal: null, wanted, transactions: [] });
    founded.push(street);
  }
  return founded;
}

/** The rows are inserted by time, as uploads insert them, because the size and speed of the tables depend on that. */
async function copyHistory(region: Region, streets: readonly SimulatedStreet[], period: ReportPeriod) {
  const { query } = region.database;
  const ids = streets.map(({ chainId }) => streetIdOf(chainId));
  const copies = [
    ids,
    ids.map((_, place) => ids[place % ORIGINALS] ?? 0),
    ids.map((_, place) => areaOf(place)),
  ].map((column) => column.slice(ORIGINALS));
  const given =
    "unnest($1::bigint[], $2::bigint[], $3::text[]) as given (new_street_id, street_id, new_area)";
  const copy = async (table: string) => {
    const columns = await query<{ name: string }>(
      "select attname as name from pg_attribute where attrelid = $1::regclass and attnum > 0 order by attnum",
      [table],
    );
    const selected = columns.map(({ name }) => (["street_id", "area"].includes(name) ? `new_${name}` : name));
    return `insert into ${table} select ${selected} from ${table} join ${given} using (street_id)
      where street_id in (${ids.slice(0, ORIGINALS)})`;
  };
  for (const day of daysOf(period)) {
    const { fromMs, untilMs } = rangeOf(region, day);
    const times = [new Date(fromMs), new Date(untilMs)];
    await query(`${await copy("street_interval")} and at >= $4 and at < $5 order by at`, [
      ...copies,
      ...times,
    ]);
    await query(`${await copy("street_day")} and day = $4`, [...copies, day]);
  }
  await query(
    "update street set (started_at, settled_until) = (select min(started_at), max(settled_until) from street)",
  );
  await query("insert into area_change (day, area) select distinct day, area from street_day");
  await query("analyze");
}

function areaOf(place: number): string {
  return `area-${Math.floor(place / STREETS_PER_AREA)}`;
}

async function databaseBytes({ database }: Region): Promise<number> {
  const [row] = await database.query<{ bytes: number }>(
    "select pg_database_size(current_database()) as bytes",
  );
  return row?.bytes ?? 0;
}
