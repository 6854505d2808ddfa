/** Builds the JSON view of what a household traded with each neighbour. */
import type { NeighbourView } from "../../api/printed/statement.ts";
import { type NeighbourSums, oldestFirst } from "../../core/ledger/reports/neighbourSums.ts";
import type { StreetHistory } from "../../core/ledger/reports/streetHistory.ts";
import type { MemberId } from "../../core/membership/address.ts";

/**
 * Returns one row for each name. The sums of all keys with that name are added up, and the area comes from
 * the newest line.
 */
export function neighbourViews(sums: NeighbourSums, { households }: StreetHistory): readonly NeighbourView[] {
  const byName = new Map<string, NeighbourView>();
  for (const [account, { fuels, received, given, change }] of oldestFirst(sums)) {
    const household = households.get(account as MemberId);
    if (household === undefined) continue;
    const { name, area } = household;
    const before = byName.get(name);
    byName.set(name, {
      name,
      area,
      fuels: [...new Set([...(before?.fuels ?? []), ...fuels])].sort(),
      receivedWh: (before?.receivedWh ?? 0) + Number(received),
      givenWh: (before?.givenWh ?? 0) + Number(given),
      changeMicroCoins: String(BigInt(before?.changeMicroCoins ?? 0) + change),
    });
  }
  return [...byName.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
}
