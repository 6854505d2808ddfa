/**
 * The uniform-price auction. It finds one price for all trades of an interval from the limits that sellers
 * and buyers set, within the bounds that the Regulator sets.
 *
 * @source docs/reference/protocol/market.md, "Auction"
 */

import { floorDivided } from "../integers.ts";
import type { MemberId } from "../membership/address.ts";
import { type PricePerKwh, pricePerKwh, type Wh, wh } from "../units.ts";
import { sumOf } from "./allocation.ts";
import { MarketError } from "./marketError.ts";
import type { SideAmounts } from "./pairing.ts";
import { inOrder, lesser, type MemberAmount, shareOut } from "./split.ts";

/** The bounds of the price, with floor ≤ cap. */
export type PriceBounds = { readonly floor: PricePerKwh; readonly cap: PricePerKwh };

/** Energy that a member would sell at its limit or above, or buy at its limit or below. */
export type Offer = MemberAmount & { readonly limit: PricePerKwh };

/** The offers of one interval. The lists may be in any order, and each member appears at most once. */
export type AuctionInput = {
  readonly bounds: PriceBounds;
  readonly sells: readonly Offer[];
  readonly buys: readonly Offer[];
  /** The tie order, already rotated for this interval. It must contain every member that has an offer. */
  readonly order: readonly MemberId[];
};

/**
 * The result of an auction, with Σ sold = Σ bought. Members that trade nothing are omitted, and the others
 * are in tie order.
 */
export type Clearing = {
  /** Null when nothing is traded. */
  readonly price: PricePerKwh | null;
  readonly sold: SideAmounts;
  readonly bought: SideAmounts;
};

/** The offers of one side that can trade, best first, with their limits clamped to the bounds. */
type Side = readonly Offer[];

/** A range of prices [lo, hi] over which the volume and the imbalance are constant. */
type PriceRange = {
  readonly lo: bigint;
  readonly hi: bigint;
  readonly volume: bigint;
  readonly imbalance: bigint;
};

/**
 * Clears the auction of one interval. The price is the middle of the range with the highest volume and,
 * within that, the lowest imbalance. The result does not depend on the order of the offers.
 *
 * @throws MarketError `MARKET_PRICE_BOUNDS` if the floor is above the cap, and the same errors as `split` for
 *   offers that cannot belong to this interval
 * @source docs/reference/protocol/market.md, "Auction"
 */
export function clear({ bounds, sells, buys, order }: AuctionInput): Clearing {
  const { floor, cap } = bounds;
  if (floor > cap) throw new MarketError("MARKET_PRICE_BOUNDS", { floor, cap });

  // Each side is sorted with its best limit first. The sort is stable, so equal limits stay in tie order.
  const supply = inOrder(sells, order)
    .filter((offer) => offer.limit <= cap && offer.wh > 0n)
    .map((offer) => (offer.limit < floor ? { ...offer, limit: floor } : offer))
    .sort((left, right) => compare(left.limit, right.limit));
  const demand = inOrder(buys, order)
    .filter((offer) => offer.limit >= floor && offer.wh > 0n)
    .map((offer) => (offer.limit > cap ? { ...offer, limit: cap } : offer))
    .sort((left, right) => compare(right.limit, left.limit));

  const { lo, hi, volume } = bestRange(rangesOf(bounds, supply, demand));
  if (volume === 0n) return { price: null, sold: new Map(), bought: new Map() };

  // Every price of the range trades the same energy, so its middle favours neither side.
  return {
    price: pricePerKwh(floorDivided(lo + hi, 2n)),
    sold: filled(supply, volume, order),
    bought: filled(demand, volume, order),
  };
}

/**
 * Divides the bounds into contiguous, ascending ranges. A new range starts wherever supply or demand changes:
 * at each sell limit, and just above each buy limit.
 */
function rangesOf({ floor, cap }: PriceBounds, supply: Side, demand: Side): readonly PriceRange[] {
  const starts = new Set<bigint>([floor]);
  for (const { limit } of supply) starts.add(limit);
  for (const { limit } of demand) if (limit < cap) starts.add(limit + 1n);
  const ascending = [...starts].sort(compare);

  // Sweep the price upwards once. Sellers join, best first, and buyers leave, worst first.
  const joining = supply.values();
  const leaving = demand.toReversed().values();
  let seller = joining.next().value;
  let buyer = leaving.next().value;
  let offered = 0n;
  let wanted = BigInt(sumOf(demand));

  return ascending.map((lo, index): PriceRange => {
    for (; seller !== undefined && seller.limit <= lo; seller = joining.next().value) offered += seller.wh;
    for (; buyer !== undefined && buyer.limit < lo; buyer = leaving.next().value) wanted -= buyer.wh;
    const next = ascending[index + 1];
    const volume = lesser(offered, wanted);
    return {
      lo,
      hi: next === undefined ? cap : next - 1n,
      volume,
      imbalance: offered + wanted - 2n * volume,
    };
  });
}

/**
 * Returns the range with the highest volume, then the lowest imbalance. Supply only rises with the price and
 * demand only falls, so equally good ranges are adjacent and can be merged.
 */
function bestRange(ranges: readonly PriceRange[]): PriceRange {
  const best = ranges.reduce((left, right) => (isBetter(right, left) ? right : left));
  const equals = ranges.filter((range) => !isBetter(best, range));
  return { ...best, hi: equals.at(-1)?.hi ?? best.hi };
}

function isBetter(left: PriceRange, right: PriceRange): boolean {
  if (left.volume !== right.volume) return left.volume > right.volume;
  return left.imbalance < right.imbalance;
}

/**
 * Allocates the volume to the offers of one side. Offers with better limits are filled completely. The
 * remainder is split pro rata among the offers at the marginal limit.
 */
function filled(side: Side, volume: bigint, order: readonly MemberId[]): SideAmounts {
  const amounts = new Map<MemberId, Wh>();
  let left = volume;
  for (let at = 0; at < side.length && left > 0n;) {
    // Offers with the same limit have the same claim, so none of them is filled before another.
    const limit = side[at]?.limit;
    let end = at + 1;
    while (side[end]?.limit === limit) end++;
    const equals = side.slice(at, end);
    const shares = shareOut(
      wh(left),
      equals.map((offer) => offer.wh),
    );

    for (const [index, { member }] of equals.entries()) amounts.set(member, shares[index] ?? wh(0n));
    left -= shares.reduce((running, share) => running + share, 0n);
    at += equals.length;
  }

  return inSequence(amounts, order);
}

function inSequence(amounts: SideAmounts, order: readonly MemberId[]): SideAmounts {
  return new Map(
    order.flatMap((member) => {
      const amount = amounts.get(member);
      return amount === undefined || amount === 0n ? [] : [[member, amount] as const];
    }),
  );
}

function compare(left: bigint, right: bigint): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
