/** The agent's own ledger, as the accounts and the copies read it. */

import type { TreasurerView } from "../../api/treasurer.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { RunningLedger } from "../../ports/treasury.ts";
import { ledgerHistory } from "../ledger/ledgerHistory.ts";
import type { RecordsContext } from "./recordsContext.ts";

type Stored = Pick<RecordsContext, "ledger"> & {
  readonly store: LedgerStore;
  readonly context: LedgerContext;
};
type Following = Pick<RecordsContext, "ledger" | "clock"> & { readonly isBehind: () => boolean };

export function runningLedger({ store, context, ledger }: Stored): RunningLedger {
  const head = async () => ({ height: ledger.state.height, base: store.base });
  return { context, source: { head, block: (at) => store.block(at), history: ledgerHistory(store) } };
}

export function ledgerStanding({ ledger, clock, isBehind }: Following): TreasurerView["ledger"] {
  const isOld = intervalAt(clock.nowMs(), ledger.next.genesis.intervalMs) > ledger.state.nextInterval + 1;
  return isBehind() ? "behind" : isOld ? "old" : "current";
}
