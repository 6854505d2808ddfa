/** Tells a ledger that describes the present from one that is being downloaded. */
import type { StatusView } from "./status.ts";

/** An empty ledger is not current, because the gateway may not have reached a neighbour yet. */
export function isLedgerCurrent(ledger: { readonly height: number }, sync: StatusView["sync"]): boolean {
  return ledger.height > 0 && sync.behindBy === 0;
}
