/** Starts what the gateways of a street with a treasurer share: the copy of the accounts, and the bills. */

import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { RunningLedger, TreasuryIo } from "../../ports/treasury.ts";
import { ledgerHistory } from "../ledger/ledgerHistory.ts";
import { AccountsCopies } from "./accountsCopies.ts";
import { BillFetcher } from "./billFetcher.ts";
import { BillServer, type DeliveryModules } from "./billServer.ts";
import type { PeerModules } from "./peerRequests.ts";
import type { RecordsContext } from "./recordsContext.ts";

export type AccountsSharing = {
  readonly copies: AccountsCopies;
  readonly fetcher: BillFetcher | null;
  stop(): Promise<void>;
};

type Modules = Omit<DeliveryModules, "bills"> &
  PeerModules &
  TreasuryIo &
  Pick<RecordsContext, "clock" | "disk" | "refusals"> & {
    readonly store: LedgerStore;
    readonly context: LedgerContext;
  };

export function startSharing({ bills, ...modules }: Modules): AccountsSharing {
  const server = bills ? new BillServer({ ...modules, bills, running: runningLedger(modules) }) : null;
  const fetcher = bills && server ? new BillFetcher({ ...modules, bills, server }) : null;
  const copies = new AccountsCopies({ ...modules, server });
  copies.start();
  const stop = async () => {
    copies.stop();
    await fetcher?.stop();
    await server?.stop();
  };
  return { copies, fetcher, stop };
}

function runningLedger({
  store,
  context,
  ledger,
}: Pick<Modules, "store" | "context" | "ledger">): RunningLedger {
  const head = async () => ({ height: ledger.state.height, base: store.base });
  return { context, source: { head, block: (at) => store.block(at), history: ledgerHistory(store) } };
}
