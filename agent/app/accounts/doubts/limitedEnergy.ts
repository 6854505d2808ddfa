/**
 * Finds the energy that the ledger has excluded, or has counted beyond a connection's rating.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { HOUR_MS } from "../../../core/units.ts";
import type { LimitedEnergy } from "../lateEntries.ts";
import { addFinding, UNKNOWN_SIZE } from "./findings.ts";
import { isPaidToOwnSupplier, type LedgerSearch, ownerOf, partAt, supplierCharge } from "./ledgerSearch.ts";

/** The ledger believes this power of any connection. @source docs/reference/protocol/late-energy.md, "Plausibility limits" */
const PLAUSIBLE_W = 100_000;

export function findLimitedEnergy(search: LedgerSearch, limited: LimitedEnergy): void {
  const { member, from, to, booked, overRating, excludedGenerated, excludedConsumed } = limited;
  if (isPaidToOwnSupplier(search, to - 1)) return;

  const part = partAt(search, ownerOf(search, member), to - 1, booked);
  const span = { from, to };
  const add = addFinding.bind(null, search.findings, part);

  const plausibleWh = (PLAUSIBLE_W * (to - from) * search.source.genesis.intervalMs) / HOUR_MS;
  if (excludedConsumed !== 0n || excludedGenerated > plausibleWh)
    add({ ...span, ...UNKNOWN_SIZE, cause: "implausible", wh: excludedGenerated + excludedConsumed });
  else if (excludedGenerated !== 0n) {
    const stake = supplierCharge(search, span, excludedGenerated, true, part);
    add({
      ...span,
      cause: "export-above-rating",
      isSale: true,
      wh: excludedGenerated,
      stake,
      proposed: stake,
    });
  }

  if (overRating === 0n) return;
  const stake = supplierCharge(search, span, -overRating, false, part);
  add({ ...span, cause: "above-rating", wh: overRating, stake, proposed: stake });
}
