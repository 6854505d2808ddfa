/**
 * How a street shares what is not enough for all: who comes first, and how equals split the rest.
 *
 * @source docs/sharing.md, "Ways to split"
 */
import type { MemberId } from "../membership/address.ts";
import type { Split } from "../membership/policy.ts";
import { type Wh, wh } from "../units.ts";
import { lesser, shareOut } from "./split.ts";

/** What the members have decided about sharing. */
export type Sharing = {
  /** Null while they have chosen none. */
  readonly split: Split | null;
  /** Served first and curtailed last. */
  readonly critical: ReadonlySet<MemberId>;
};

/** Where something stands in a queue: the first figure that differs decides, the lower one first. */
export type Rank = readonly (bigint | number)[];

/** @param items any @param rankOf each, all of one length @returns those of one rank together, the first rank first, each in its order */
export function tiersOf<Item>(items: readonly Item[], rankOf: (item: Item) => Rank): readonly Item[][] {
  const ranked = items.map((item) => ({ item, rank: rankOf(item) }));
  const tiers: Item[][] = [];
  let last: Rank | null = null;
  for (const { item, rank } of ranked.sort((one, other) => compare(one.rank, other.rank))) {
    if (last === null || compare(last, rank) !== 0) tiers.push([]);
    tiers.at(-1)?.push(item);
    last = rank;
  }
  return tiers;
}

/**
 * Serves tier after tier in full; the one at which the total ends splits what is left.
 *
 * @param total Wh ≥ 0
 * @param tiers of claims, Wh ≥ 0, each in the order that breaks its ties
 * @param way to split
 * @returns the share of each claim; Σ = min(total, Σ claims), none above its claim
 */
export function serve<Claim extends { readonly wh: Wh }>(
  total: bigint,
  tiers: readonly (readonly Claim[])[],
  way: Split,
): ReadonlyMap<Claim, Wh> {
  const served = new Map<Claim, Wh>();
  let left = wh(total);
  for (const tier of tiers) {
    const amounts = tier.map((claim) => claim.wh);
    const shares = way === "equal" ? shareEqually(left, amounts) : shareOut(left, amounts);
    for (const [place, claim] of tier.entries()) served.set(claim, shares[place] ?? wh(0n));
    left = wh(shares.reduce<bigint>((rest, share) => rest - share, left));
  }
  return served;
}

/** Everybody gets its amount up to one level; the odd Wh go to the first that want more. */
function shareEqually(total: Wh, amounts: readonly Wh[]): readonly Wh[] {
  let [left, wanting] = [BigInt(total), BigInt(amounts.length)];
  for (const amount of amounts.toSorted((one, other) => compare([one], [other]))) {
    if (amount * wanting > left) break;
    left -= amount;
    wanting--;
  }
  if (wanting === 0n) return amounts;
  const level = wh(left / wanting);
  let odd = left % wanting;
  return amounts.map((amount) => (amount > level && odd-- > 0n ? wh(level + 1n) : lesser(amount, level)));
}

function compare(one: Rank, other: Rank): number {
  for (const [place, figure] of one.entries()) {
    const against = other[place] ?? figure;
    if (figure < against) return -1;
    if (figure > against) return 1;
  }
  return 0;
}
