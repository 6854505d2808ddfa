/** Reads what the streets of an area fed in and drew on one day. */
import { setImmediate as nextTurn } from "node:timers/promises";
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
import type { Member } from "./members.ts";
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
  for (const id of await removedSince(queries, range, flows)) {
    const [stored = []] = (
      await storedQuarterHours(queries, id, { area, from: day, to: day }, null)
    ).values();
    const kept = (flows.get(id) ?? []).map((flow, place): Flow => {
      const earlier = flow.kind === "missing" ? stored[place] : undefined;
      if (earlier?.kind !== "included") return earlier ?? flow;
      return { kind: "included", fedIn: fromWhByFuel(earlier.fedInWh), drawn: wh(BigInt(earlier.drawnWh)) };
    });
    flows.set(id, kept);
  }
  return members.map(({ street_id }) => flows.get(street_id) ?? []);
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
  flows: ReadonlyMap<number, readonly Flow[]>,
): Promise<readonly number[]> {
  const lacking = [...flows]
    .filter(([, all]) => all.some(({ kind }) => kind === "missing"))
    .map(([id]) => id);
  if (lacking.length === 0) return [];
  const rows = await queries.query<{ street_id: number }>(
    "select street_id from street where street_id = any($1::bigint[]) and added_at <= $2",
    [lacking, new Date(first * QUARTER_HOUR_MS)],
  );
  const present = new Set(rows.map(({ street_id }) => street_id));
  return lacking.filter((id) => !present.has(id));
}
