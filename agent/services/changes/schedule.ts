/** Puts the waiting changes and the transactions from other gateways in order, and decides which are due. */

import { newestEpoch } from "../../core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  isSameTransaction,
  placeOf,
  type SignedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { Change } from "../../ports/changeStore.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Releases } from "../ledger/releases.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import { isOfGridAdmin } from "./changeRules.ts";
import { type Forecast, forecast } from "./forecast.ts";
import type { LedgerHead } from "./outcomes.ts";

export type ScheduleModules = {
  readonly clock: Pick<Clock, "nowMs">;
  /** Returns true while peers report a higher head. */
  readonly isBehind?: () => boolean;
  readonly ledger: LedgerHead;
  readonly releases: Pick<Releases, "isReadable">;
  readonly transactionPool: Pick<TransactionPool, "next" | "held">;
};

/** Keeps the latest forecast, because every health check asks for it. */
export class Schedule {
  readonly #modules: ScheduleModules;
  #cached: { readonly of: readonly unknown[]; readonly forecast: Forecast } | null = null;

  constructor(modules: ScheduleModules) {
    this.#modules = modules;
  }

  /** Returns the changes that must be sent now. */
  dueAmong(changes: readonly Change[]): ReadonlySet<Change> {
    const { ledger, transactionPool } = this.#modules;
    // The pool would keep a signature of the ended epoch, and every block that this gateway proposes would be invalid.
    if (ledger.next.epoch.number < newestEpoch(ledger.next).number) return new Set();
    const pooled = new Map(transactionPool.held().map((signed) => [placeOf(signed), signed]));
    const waiting = this.#offerable(changes);
    const predicted = waiting.length === 0 ? null : this.forecastOf(changes).bySequence;
    const due = new Set<Change>();
    // While another transaction may have a number, the later changes stay here, where they can be withdrawn.
    let isContested = this.#isCatchingUp();
    for (const change of waiting) {
      const { signed, isSent } = change;
      const rival = pooled.get(placeOf(signed));
      if (isOfGridAdmin(change)) {
        const isUsed = signed.transaction.sequence <= lastSequence(ledger.state, GRID_ADMIN);
        isContested ||=
          isUsed || (rival !== undefined && rival !== signed && !isSameTransaction(rival, signed));
        if ((isContested && !isSent) || (predicted?.get(signed.transaction.sequence)?.blocks ?? 1) > 1)
          continue;
      }
      if (!isSent || rival === undefined) due.add(change);
    }
    return due;
  }

  /** Returns every waiting transaction. Where the pool and the queue differ, the queue's transaction counts. */
  waitingByPlace(changes: readonly Change[]): ReadonlyMap<string, SignedTransaction> {
    const queued = this.#offerable(changes).map(({ signed }) => signed);
    return new Map([...this.#modules.transactionPool.held(), ...queued].map((one) => [placeOf(one), one]));
  }

  /** Returns the GridAdmin's waiting transactions that follow the ledger without a gap. */
  consecutive(changes: readonly Change[]): readonly SignedTransaction[] {
    const last = lastSequence(this.#modules.ledger.state, GRID_ADMIN);
    return [...this.waitingByPlace(changes).values()]
      .filter(({ transaction }) => transaction.signer === GRID_ADMIN && transaction.sequence > last)
      .sort((one, other) => one.transaction.sequence - other.transaction.sequence)
      .filter(({ transaction }, at) => transaction.sequence === last + at + 1);
  }

  forecastOf(changes: readonly Change[]): Forecast {
    const { ledger, transactionPool } = this.#modules;
    const waiting = this.consecutive(changes);
    const pooled = transactionPool.next(ledger.state).filter((signed) => isOfGridAdmin({ signed })).length;
    const of = [ledger.state, pooled, waiting.length, ...waiting];
    if (this.#cached === null || of.some((part, at) => part !== this.#cached?.of[at]))
      this.#cached = { of, forecast: forecast(ledger.next, ledger.state, waiting, pooled) };
    return this.#cached.forecast;
  }

  /** The clock must agree with the peers, so that neither a wrong clock nor a lying peer can hold changes back. */
  #isCatchingUp(): boolean {
    const { ledger, clock, isBehind } = this.#modules;
    return (
      isBehind?.() === true &&
      (ledger.state.nextInterval + 1) * ledger.next.genesis.intervalMs < clock.nowMs()
    );
  }

  /** An upgrade that too few voters can read leaves its number to other changes, so that it cannot block them. */
  #offerable(changes: readonly Change[]): readonly Change[] {
    return changes.filter(
      ({ outcome, signed }) => outcome === null && this.#modules.releases.isReadable(signed),
    );
  }
}
