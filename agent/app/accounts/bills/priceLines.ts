/** Groups energy charges by their price. */

import type { PriceLine } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { MAX_PRICES, type Sum, sumOf } from "../site/tally.ts";

/** Energy at one price. As in the ledger, `amount` is negative for a charge. */
export type PricedItem = Sum &
  Pick<PriceLine, "kind" | "part" | "isSale"> & {
    /** Micro-coins per kWh, or null if the price is not known. */
    readonly price: bigint | null;
    /** The local date. */
    readonly date?: string;
  };

/**
 * Returns one line for each kind, direction and price, in the order of their first items. A kind with more than
 * {@link MAX_PRICES} prices, as with day-ahead prices, gets one line with the average price instead.
 */
export function priceLinesOf(items: readonly PricedItem[]): PriceLine[] {
  const used = items.filter(({ wh, amount }) => wh !== 0n || amount !== 0n);
  return groupsOf(used, ({ kind, part, isSale }) => `${kind} ${part} ${isSale}`).flatMap((ofKind) => {
    const byPrice = groupsOf(ofKind, ({ price }) => `${price}`);
    return byPrice.length > MAX_PRICES
      ? [lineOf(ofKind, null)]
      : byPrice.map((group) => lineOf(group, group[0].price));
  });
}

function lineOf(items: readonly [PricedItem, ...PricedItem[]], price: bigint | null): PriceLine {
  const { kind, part, isSale } = items[0];
  const { wh, amount } = sumOf(items);
  const dates = items.flatMap(({ date }) => date ?? []).sort();
  const first = dates[0];
  const last = dates.at(-1);
  return {
    kind,
    ...(part && { part }),
    ...(isSale && { isSale }),
    priceMicroCoins: price === null ? null : Number(price),
    wh: Number(wh),
    microCoins: `${-amount}`,
    ...(first && last && { dates: [first, last] }),
  };
}
