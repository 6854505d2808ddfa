/** Tells a ledger that describes the present from one that is being downloaded. */

/** An empty ledger is not current, because the gateway may not have reached a neighbour yet. */
export function isLedgerCurrent(
  ledger: { readonly height: number },
  sync: { readonly behindBy: number },
): boolean {
  return ledger.height > 0 && sync.behindBy === 0;
}
