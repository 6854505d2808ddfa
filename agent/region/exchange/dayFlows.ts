/** Reads what the streets of an area fed in and drew on one day. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { daysBetween, monthStartMs, quarterHoursOfDay } from "../../config/policy/months.ts";
import type { SettledQuarterHour } from "../../core/exchange/figures.ts";
import {
  addInterval,
  closeFlows,
  type Flow,
  type FlowTotals,
  openFlows,
  type QuarterHourRange,
} from "../../core/exchange/flows.ts";
import { fromWhByFuel } from "../../core/exchange/fuels.ts";
import { fuelAmountsOf, PROVENANCES } from "../../core/market/provenance.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { wh } from "../../core/units.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import { type Member, oldestCorrectedMonth, type Period, timeOf } from "./exchangeArea.ts";
import { type AreaDay, storedQuarterHours } from "./storedDays.ts";

/** A query returns about this many rows, so that an upload never waits long behind it. */
const BATCH_ROWS = 5_000;

type Row = {
  readonly street_id: number;
  readonly start_ms: number;
  readonly traded: number | null;
  readonly base_load: number | null;
  readonly fed_in: number | null;
  readonly fuels: readonly (number | null)[] | null;
};

/** Returns the flows of each member, in the order of the members. */
export async function dayFlows(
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
      for (const [id, read] of await readFlows(queries, ids.slice(start, start + size), intervalMs, range))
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
  return members.map(({ street_id }) => flows.get(street_id) ?? []);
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
    const [flows] = await dayFlows(queries, { area, day }, range, [member]);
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

function flowOf(settled: SettledQuarterHour): Flow {
  if (settled.kind !== "included") return settled;
  return { kind: "included", fedIn: fromWhByFuel(settled.fedInWh), drawn: wh(BigInt(settled.drawnWh)) };
}

async function readFlows(
  queries: Queries,
  ids: readonly number[],
  intervalMs: number,
  range: QuarterHourRange,
): Promise<ReadonlyMap<number, readonly Flow[]>> {
  const rows = await queries.query<Row>(
    `select street_id, (extract(epoch from at) * 1000)::bigint as start_ms, traded, base_load, fed_in,
       case when fed_in > 0 then array[fuel_solar, fuel_wind, fuel_hydro, fuel_biogas, fuel_diesel, fuel_battery,
         fuel_grid_mix, fuel_undeclared] end as fuels
     from street_interval where street_id = any($1::bigint[]) and at > $2 and at < $3`,
    [
      ids,
      new Date(range.first * QUARTER_HOUR_MS - intervalMs),
      new Date((range.first + range.count) * QUARTER_HOUR_MS),
    ],
  );
  const open = new Map(ids.map((id) => [id, openFlows(range)]));
  for (const row of rows) {
    const sums = open.get(row.street_id);
    if (sums !== undefined) addInterval(sums, row.start_ms, intervalMs, totalsOf(row));
  }
  return new Map([...open].map(([id, sums]) => [id, closeFlows(sums)]));
}

function totalsOf({ traded, base_load, fed_in, fuels }: Row): FlowTotals | null {
  if (traded === null || base_load === null || fed_in === null) return null;
  return {
    traded: wh(BigInt(traded)),
    baseLoad: wh(BigInt(base_load)),
    fedIn: wh(BigInt(fed_in)),
    fuels: fuels === null ? [] : fuelAmountsOf((fuel) => BigInt(fuels[PROVENANCES.indexOf(fuel)] ?? 0)),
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
