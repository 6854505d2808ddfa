/** Reads what the streets of an area fed in and drew on one day. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { daysBetween, monthStartMs, quarterHoursOfDay } from "../../config/policy/months.ts";
import { flowOf } from "../../core/exchange/figures.ts";
import {
  addInterval,
  closeFlows,
  type Flow,
  type FlowInterval,
  openFlows,
  type QuarterHourRange,
} from "../../core/exchange/flows.ts";
import { firstQuarterHourOf, flowsUnder } from "../../core/exchange/prices.ts";
import { fuelAmountsOf, PROVENANCES } from "../../core/market/provenance.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { pricePerKwh, wh } from "../../core/units.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import { type Member, oldestCorrectedMonth, type Period, timeOf } from "./exchangeArea.ts";
import { deficitsOf, type PriceSources, policiesOf, signedPricesAt } from "./signedPrices.ts";
import { type AreaDay, storedQuarterHours } from "./storedDays.ts";
import { firstSignedMonth } from "./terms.ts";

/** A query returns about this many rows, so that an upload never waits long behind it. */
const BATCH_ROWS = 5_000;

type Row = {
  readonly street_id: number;
  readonly start_ms: number;
  readonly height: number;
  readonly policy_version: number | null;
  readonly is_public: boolean | null;
  readonly supplier_sells: number | null;
  readonly supplier_buys: number | null;
  readonly delivered: number | null;
  readonly traded: number | null;
  readonly base_load: number | null;
  readonly fed_in: number | null;
  readonly fuels: readonly (number | null)[] | null;
};

/** Returns the flows of each member, in the order of the members. */
export async function dayFlows(
  region: Region,
  queries: Queries,
  { area, day }: AreaDay,
  range: QuarterHourRange,
  members: readonly Member[],
): Promise<readonly (readonly Flow[])[]> {
  const flows = new Map<number, readonly Flow[]>();
  for (const intervalMs of new Set(members.map(({ interval_ms }) => interval_ms))) {
    const ids = members
      .filter(({ interval_ms }) => interval_ms === intervalMs)
      .map(({ street_id }) => street_id);
    const size = Math.ceil((BATCH_ROWS * intervalMs) / (range.count * QUARTER_HOUR_MS));
    for (let start = 0; start < ids.length; start += size) {
      for (const [id, read] of await readFlows(
        region,
        queries,
        ids.slice(start, start + size),
        intervalMs,
        range,
      ))
        flows.set(id, read);
      await nextTurn();
    }
  }
  const lacking = members.filter(({ street_id }) =>
    flows.get(street_id)?.some(({ kind }) => kind === "missing"),
  );
  for (const id of await removedSince(queries, range, lacking)) {
    const stored = await storedFlows(queries, id, { area, day }, range);
    flows.set(
      id,
      (flows.get(id) ?? []).map((flow, place) => (flow.kind === "missing" && stored[place]) || flow),
    );
  }
  const rules = { usesSignedPrices: day.slice(0, 7) >= (await firstSignedMonth(queries, area)) };
  return members.map(({ street_id, started_ms }) =>
    flowsUnder(rules, flows.get(street_id) ?? [], firstQuarterHourOf(started_ms) - range.first),
  );
}

/**
 * Returns the start of the first day on which a street's rows may differ from what was matched, or else the end of
 * the period. Reading one street saves matching a year of its whole area. The caller must have locked the area.
 */
export async function firstChangedMs(
  region: Region,
  queries: Queries,
  { area, fromMs, toMs }: Period & { readonly area: string },
  member: Member,
): Promise<number> {
  const time = timeOf(region);
  const [first] = await queries.query<Record<"month" | "stale_day", string | null>>(
    `select (select min(from_month) from exchange_terms where area = $1) as month,
       (select min(day) from exchange_stale_day where area = $1) as stale_day`,
    [area],
  );
  if (!first?.month) return toMs;
  const starts = [first.month, oldestCorrectedMonth(region)].map((month) => monthStartMs(time, month));
  for (const day of daysBetween(time, Math.max(fromMs, ...starts), toMs)) {
    // Another process may be matching a marked day with the former rows.
    if (first.stale_day !== null && first.stale_day <= day) return time.instantOf(day);
    const range = quarterHoursOfDay(time, day);
    const [flows] = await dayFlows(region, queries, { area, day }, range, [member]);
    if (!isDeepStrictEqual(flows, await storedFlows(queries, member.street_id, { area, day }, range)))
      return time.instantOf(day);
  }
  return toMs;
}

async function storedFlows(
  queries: Queries,
  streetId: number,
  { area, day }: AreaDay,
  { count }: QuarterHourRange,
): Promise<readonly Flow[]> {
  const stored = (await storedQuarterHours(queries, streetId, { area, from: day, to: day }, null)).get(day);
  return Array.from({ length: count }, (_, place) => flowOf(stored?.[place] ?? { kind: "missing" }));
}

async function readFlows(
  { settings: { currency } }: Region,
  queries: Queries,
  ids: readonly number[],
  intervalMs: number,
  range: QuarterHourRange,
): Promise<ReadonlyMap<number, readonly Flow[]>> {
  const period = {
    fromMs: range.first * QUARTER_HOUR_MS,
    toMs: (range.first + range.count) * QUARTER_HOUR_MS,
  };
  const rows = await queries.query<Row>(
    `select street_id, (extract(epoch from at) * 1000)::bigint as start_ms, height, policy_version, is_public,
       supplier_sells, supplier_buys, delivered, traded, base_load, fed_in,
       case when fed_in > 0 then array[fuel_solar, fuel_wind, fuel_hydro, fuel_biogas, fuel_diesel, fuel_battery,
         fuel_grid_mix, fuel_undeclared] end as fuels
     from street_interval where street_id = any($1::bigint[]) and at > $2 and at < $3`,
    [ids, new Date(period.fromMs - intervalMs), new Date(period.toMs)],
  );
  const versions = new Map(ids.map((id) => [id, new Set<number>()]));
  for (const row of rows)
    if (row.policy_version !== null) versions.get(row.street_id)?.add(row.policy_version);
  const policies = await policiesOf(queries, versions);
  const deficits = await deficitsOf(
    queries,
    ids.map((id) => ({ street_id: id, interval_ms: intervalMs })),
    period,
  );
  const sourcesOf = (id: number): PriceSources => ({
    intervalMs,
    currency,
    policies: policies.get(id) ?? new Map(),
    deficits: deficits.get(id) ?? [],
  });
  const open = new Map(ids.map((id) => [id, { sums: openFlows(range), sources: sourcesOf(id) }]));
  for (const row of rows) {
    const own = open.get(row.street_id);
    if (own !== undefined) addInterval(own.sums, row.start_ms, intervalMs, intervalOf(row, own.sources));
  }
  return new Map([...open].map(([id, { sums }]) => [id, closeFlows(sums)]));
}

function intervalOf(row: Row, sources: PriceSources): FlowInterval | null {
  const { traded, base_load, fed_in, fuels, supplier_sells: sells, supplier_buys: buys } = row;
  if (base_load === null || fed_in === null) return null;
  const stated =
    sells === null || buys === null
      ? null
      : { supplierSells: pricePerKwh(BigInt(sells)), supplierBuys: pricePerKwh(BigInt(buys)) };
  return {
    traded: wh(BigInt(traded ?? 0)),
    baseLoad: wh(BigInt(base_load)),
    fedIn: wh(BigInt(fed_in)),
    fuels: fuels === null ? [] : fuelAmountsOf((fuel) => BigInt(fuels[PROVENANCES.indexOf(fuel)] ?? 0)),
    rewarded: wh(BigInt(row.delivered ?? 0)),
    prices: signedPricesAt(sources, {
      interval: row.start_ms / sources.intervalMs,
      height: row.height,
      policyVersion: row.policy_version,
      stated: row.is_public === true ? stated : "unknown",
    }),
  };
}

/**
 * Returns the streets that lack rows and may have lost them by being removed. Their energy did flow, so they keep the
 * flows that were stored for them. This query comes after the rows were read, so that it misses no removal.
 */
async function removedSince(
  queries: Queries,
  { first }: QuarterHourRange,
  lacking: readonly Member[],
): Promise<readonly number[]> {
  if (lacking.length === 0) return [];
  const rows = await queries.query<Pick<Member, "street_id" | "added_ms">>(
    `select street_id, (extract(epoch from added_at) * 1000)::bigint as added_ms from street
     where street_id = any($1::bigint[])`,
    [lacking.map(({ street_id }) => street_id)],
  );
  const added = new Map(rows.map(({ street_id, added_ms }) => [street_id, added_ms]));
  return lacking.flatMap(({ street_id, first_added_ms }) => {
    const addedMs = added.get(street_id) ?? Number.POSITIVE_INFINITY;
    return addedMs > Math.max(first_added_ms, first * QUARTER_HOUR_MS) ? [street_id] : [];
  });
}
