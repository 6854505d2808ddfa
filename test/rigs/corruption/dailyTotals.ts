/** Maintains a gateway's daily totals as the composition root does, and compares them with its blocks. */
import { isAgentError } from "../../../agent/core/errors.ts";
import { checkTotals } from "../../../agent/history/totals/checkTotals.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { TotalsUpdater } from "../../../agent/history/totals/totalsUpdater.ts";
import type { AgentModules } from "../../../agent/services/agentModules.ts";
import { isLedgerDamage } from "../../../agent/services/ledger/ledgerOpening.ts";
import type { StartedAgent } from "../../../agent/services/startAgent.ts";

/** The totals of one run. */
export type KeptTotals = {
  /** Returns how many files a reader would use, or "wrong" when one of those differs from its blocks. */
  readonly check: () => Promise<number | "wrong">;
  readonly stop: () => Promise<void>;
};

/** Starts the keeper beside an agent. */
export function keepTotals(
  directory: string,
  { ledger, view, onFault }: StartedAgent,
  modules: Pick<AgentModules, "context" | "self" | "store" | "disk" | "clock" | "logger">,
): KeptTotals {
  const { store } = modules;
  const source = {
    ...modules,
    self: modules.self.id,
    files: new TotalsFiles(directory),
    history: view.history,
  };
  const keeper = new TotalsUpdater({
    ...source,
    ledger,
    onCommit: (listener) => ledger.onCommit(({ block }) => listener(block)),
    onFailure: (error) => isLedgerDamage(error) && onFault(error),
  });
  keeper.start();
  const check = () =>
    checkTotals({
      ...source,
      head: { height: ledger.state.height, base: store.base },
      block: (at) => store.block(at),
    }).then(
      ({ checked }) => checked,
      (error: unknown) => (isAgentError(error) && error.code === "TOTALS_WRONG" ? ("wrong" as const) : 0),
    );
  return { check, stop: () => keeper.stop() };
}
