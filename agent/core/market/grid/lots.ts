/**
 * Lots, each a seller's energy of one fuel, and the walks in which buyers take them.
 *
 * @source docs/sharing.md, "Trading by lots"
 */
import type { MemberId } from "../../membership/address.ts";
import { type PricePerKwh, type Wh, wh } from "../../units.ts";
import type { Trade } from "../pairing.ts";
import { type FuelAmounts, listed, type Provenance } from "../provenance.ts";
import { lesser } from "../split.ts";

/** What a member has still to sell or to buy; a walk counts it down. */
export type Open = { readonly member: MemberId; readonly limit: PricePerKwh; wh: Wh };

/** What a seller offers of one fuel. */
export type Lot = Open & { readonly fuel: Provenance; readonly area: string };

/** Energy of one lot that one buyer took. */
export type Taking = Trade & { readonly fuel: Provenance };

/** @param buyer is counted down @param lots are counted down, in their order @returns what it took: of each the smaller of what both had open */
export function take(buyer: Open, lots: readonly Lot[]): readonly Taking[] {
  const takings: Taking[] = [];
  for (const lot of lots) {
    const amount = lesser(buyer.wh, lot.wh);
    if (amount === 0n) continue;
    takings.push({ from: lot.member, to: buyer.member, wh: amount, fuel: lot.fuel });
    lot.wh = wh(lot.wh - amount);
    buyer.wh = wh(buyer.wh - amount);
  }
  return takings;
}

/** @param takings as made @returns one trade for each seller and buyer, where the first of their takings stands, and its fuels */
export function tradesOf(takings: readonly Taking[]): {
  readonly trades: readonly Trade[];
  readonly fuels: readonly FuelAmounts[];
} {
  const pairs = new Map<string, { trade: Trade; byFuel: Map<Provenance, bigint> }>();
  for (const { from, to, fuel, wh: amount } of takings) {
    const known = pairs.get(`${from} ${to}`);
    const byFuel = known?.byFuel ?? new Map<Provenance, bigint>();
    byFuel.set(fuel, (byFuel.get(fuel) ?? 0n) + amount);
    pairs.set(`${from} ${to}`, { trade: { from, to, wh: wh((known?.trade.wh ?? 0n) + amount) }, byFuel });
  }
  return {
    trades: [...pairs.values()].map(({ trade }) => trade),
    fuels: [...pairs.values()].map(({ byFuel }) => listed((fuel) => byFuel.get(fuel) ?? 0n)),
  };
}

/** @param trades any @param side `from` for sellers, `to` for buyers @returns what each member traded on it */
export function tradedBy(trades: readonly Trade[], side: "from" | "to"): ReadonlyMap<MemberId, Wh> {
  const amounts = new Map<MemberId, Wh>();
  for (const trade of trades) amounts.set(trade[side], wh((amounts.get(trade[side]) ?? 0n) + trade.wh));
  return amounts;
}
