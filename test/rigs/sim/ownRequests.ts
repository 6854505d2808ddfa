/**
 * The requests that a simulated gateway makes automatically, by the production rules but without promises. It asks to
 * rejoin after losing its votes. If certificates omit it, it reports its presence and asks to vote again. As the DSO,
 * it requests suspensions.
 */
import type { SignedTransaction, TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { Height } from "../../../agent/core/units.ts";
import { presenceDue } from "../../../agent/services/duties/presence.ts";
import type { TransactionPool } from "../../../agent/services/pools/transactionPool.ts";
import { simTransaction } from "./censorship.ts";
import type { Gateway } from "./gateway.ts";
import type { SimLedger } from "./simLedger.ts";
import { SimRejoin } from "./simRejoin.ts";

/** The dependencies of one life's requests. */
export type OwnRequestsModules = {
  readonly gateway: Gateway;
  /** Identifies the life. */
  readonly life: string;
  readonly ledger: SimLedger;
  readonly transactions: TransactionPool;
  readonly isBehind: () => boolean;
  /** Called when the gateway may vote again above a block. This takes effect once it is durable. */
  readonly onReturn: (height: Height) => void;
};

/** Starts the automatic requests when a gateway starts. */
export function startOwnRequests(modules: OwnRequestsModules): void {
  const { gateway, life, ledger, isBehind, onReturn } = modules;
  const { id: self } = gateway.options.member;
  const waiting = () => waitingOf(modules);
  const submit = (content: TransactionContent) =>
    gateway.submit((sequence) => simTransaction(gateway, sequence, content));
  ledger.onCommit(() => {
    const due = isBehind() ? null : presenceDue(ledger.state, ledger.next.roster, self);
    const isAsked = waiting().some(({ transaction }) => transaction.content.kind === due?.kind);
    if (due !== null && !isAsked) submit(due);
  });
  if (!gateway.options.asksBack) return;
  const isAmnesiac = () => gateway.isObserver && !gateway.disk.journal.isRenounced;
  new SimRejoin({
    self,
    life,
    ledger,
    isAmnesiac,
    isBehind,
    waiting,
    submit,
    onReturn: (height) => {
      gateway.disk.resume(height);
      onReturn(height);
    },
  }).start();
}

function waitingOf({ gateway, transactions }: OwnRequestsModules): readonly SignedTransaction[] {
  const { id } = gateway.options.member;
  return transactions.held().filter(({ transaction }) => transaction.signer === id);
}
