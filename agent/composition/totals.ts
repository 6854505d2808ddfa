/** Maintains the daily totals alongside a running agent. */

import { TotalsFiles } from "../history/totals/totalsFiles.ts";
import { TotalsUpdater } from "../history/totals/totalsUpdater.ts";
import type { AgentModules } from "../services/agentModules.ts";
import { isLedgerDamage } from "../services/ledger/ledgerOpening.ts";
import type { StartedAgent } from "../services/startAgent.ts";

/** Starts maintaining the totals, and returns a function that stops it. */
export function startTotals(
  dataDirectory: string,
  { ledger, keeper, view, onFault }: StartedAgent,
  {
    self,
    ...modules
  }: Pick<AgentModules, "context" | "self" | "store" | "disk" | "clock" | "logger" | "differences">,
): () => Promise<void> {
  const updater = new TotalsUpdater({
    ...modules,
    self: self.id,
    files: new TotalsFiles(dataDirectory),
    ledger,
    history: view.history,
    onFailure: (error) => isLedgerDamage(error) && onFault(error),
    onCommit: (listener) => ledger.onCommit(({ block }) => listener(block)),
  });
  updater.start();
  // A gateway that receives no blocks still prunes, and the totals of those blocks must go too.
  const unsubscribe = keeper.onPruned(() => updater.runIfDue());
  return () => {
    unsubscribe();
    return updater.stop();
  };
}
