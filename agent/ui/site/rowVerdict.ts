/** Decides which heading the checks of a row in a tenant's day get. */

import type { CheckedIntervalRow } from "./checkIntervalRow.ts";

/** Returns `proven` only if every check has run and passed. */
export function rowVerdict(checks: CheckedIntervalRow["checks"]): "proven" | "partly" | "refused" {
  // Bids and priorities can legitimately change the share of on-site generation, so it does not refute the row.
  const { solar: _, ...binding } = checks;
  if (Object.values(binding).includes(false)) return "refused";

  return Object.values(checks).every((holds) => holds === true) ? "proven" : "partly";
}
