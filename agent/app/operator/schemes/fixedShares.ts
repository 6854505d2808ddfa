/** The fixed rule of a grid operator. All energy is in whole thousandths of a Wh. */
import { type Allocation, type Flows, partOf } from "./proportional.ts";

/** A buyer's share of a seller's export. Both are indices of {@link Flows}. */
export type IndexedShare = { readonly buyer: number; readonly seller: number; readonly ppm: number };

/** How often the shares are applied, and the step to which each result is rounded down. */
export type Rounds = { readonly rounds: number; readonly stepMilliWh: number };

/**
 * In each round, offers every buyer its share of what the seller had left when the round began. A buyer takes no
 * more than it still needs.
 *
 * @param shares in the order of priority; those of one seller must not exceed the whole
 * @source docs/reference/schemes.md
 */
export function allocateFixedShares(
  { imports, exports }: Flows,
  shares: readonly IndexedShare[],
  { rounds, stepMilliWh }: Rounds,
): Allocation {
  const bought = imports.map(() => 0);
  const sold = exports.map(() => 0);
  for (let round = 0; round < rounds; round += 1) {
    const left = exports.map((milliWh, seller) => milliWh - (sold[seller] ?? 0));
    for (const { buyer, seller, ppm } of shares) {
      const needed = (imports[buyer] ?? 0) - (bought[buyer] ?? 0);
      const most = Math.min(needed, partOf(left[seller] ?? 0, ppm));
      const taken = most - (most % stepMilliWh);
      bought[buyer] = (bought[buyer] ?? 0) + taken;
      sold[seller] = (sold[seller] ?? 0) + taken;
    }
  }
  return { bought, sold };
}
