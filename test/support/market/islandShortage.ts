/**
 * Simulates an islanded street with a clinic. The hydro plant fails and recovers, and every home obeys its curtailment
 * orders.
 */

import { maxOf } from "../../../agent/core/market/curtail.ts";
import type { Did } from "../ledger/chainBuilder.ts";
import { GridStreet } from "../ledger/gridStreet.ts";

/** The Wh that each home would use in an interval. */
const WANTED = { clinic: 600, bakery: 900, home: 300 } as const;
/** The plant's output in each interval. */
const SUPPLY = [1_800, 1_000, 1_000, 1_000, 1_000, 400, 400, 400, 400, 1_000, 1_000, 1_800, 1_800, 1_800];

/** The Wh of one interval. The lists have the order of {@link WANTED}. */
type ShortageRow = {
  readonly supply: number;
  readonly served: readonly number[];
  readonly curtailed: readonly number[];
};

/** Runs the shortage after the members have voted the clinic critical. */
export function shortage(): readonly ShortageRow[] {
  const fuels = { plant: "hydro", clinic: "solar", bakery: "solar", home: "solar" } as const;
  const street = new GridStreet(fuels, {}, { mode: "islanded", constitution: { share: [1, 2], period: 8 } });
  street.makeCritical("clinic");
  return SUPPLY.map((supply) => {
    const { orders, nextInterval } = street.chain.state;
    const homes = Object.entries(WANTED).map(([name, wanted]) => {
      const order = orders.find(
        ({ member, interval }) => member === street.idOf(name) && interval === nextInterval,
      );
      return { name, wanted, used: order === undefined ? wanted : Number(maxOf(order)) };
    });
    const did = Object.fromEntries(homes.map(({ name, used }): [string, Did] => [name, [0, used]]));
    const { trades } = street.pass({ ...did, plant: [supply, 0] }).outcome;
    return {
      supply,
      served: homes.map(({ name }) => Number(trades.find(({ to }) => to === street.idOf(name))?.wh ?? 0n)),
      curtailed: homes.map(({ wanted, used }) => wanted - used),
    };
  });
}
