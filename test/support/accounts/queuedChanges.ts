/** A street's ledger as the queue of changes reads it, and the changes in that queue. */
import type { ChainEntry } from "../../../agent/core/ledger/chain/chain.ts";
import { contextOfNext } from "../../../agent/core/ledger/state/context.ts";
import type { SignedTransaction, TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { Majority } from "../../../agent/core/membership/constitution.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { epochOf } from "../../../agent/core/membership/epoch.ts";
import { height, microCoins } from "../../../agent/core/units.ts";
import type { Change } from "../../../agent/ports/changeStore.ts";
import type { LedgerHead } from "../../../agent/services/changes/outcomes.ts";
import { signTransaction } from "../ledger/chainBuilder.ts";
import { byAdmin } from "../ledger/governedChain.ts";
import { homeId, VotingStreet } from "../ledger/votingStreet.ts";

const DEP1 = homeId("dep1");

/** The homes `dep1` to `dep3`. The street serves as the ledger and as the store of its blocks. */
export class QueueStreet extends VotingStreet {
  /** The blocks below this height are missing, as after a snapshot. */
  oldest = 1;
  /** The heights of the blocks that were requested. */
  readonly requested: number[] = [];
  readonly #listeners = new Set<() => void>();

  constructor(version: number = NEWEST_PROTOCOL_VERSION, share: Majority | null = null) {
    super(3, share, { contracts: contractsOf(version) });
  }

  onHeight(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  async block(at: number): Promise<ChainEntry | null> {
    this.requested.push(at);
    return at < this.oldest ? null : (this.entries[at - 1] ?? null);
  }

  /** Appends a block with these transactions. */
  commit(...signed: readonly SignedTransaction[]): this {
    this.append(this.assembleOf([[]], 0, signed));
    for (const listener of this.#listeners) listener();
    return this;
  }

  byAdmin(sequence: number, content: TransactionContent, key?: string): SignedTransaction {
    return byAdmin(this.context, sequence, content, key);
  }

  /** Returns the GridAdmin's payment. By default, each sequence number has another amount. */
  paid(sequence: number, amount = sequence, key?: string): SignedTransaction {
    return this.byAdmin(sequence, payment(amount), key);
  }

  byHome(sequence: number, name = "dep1"): SignedTransaction {
    return signTransaction(this.context, { signer: homeId(name), sequence, content: { kind: "present" } });
  }
}

/** Returns a payment of `dep1`. The ledger refuses an amount of 0 with `PAYMENT_RANGE`. */
export function payment(amount: number): TransactionContent {
  return {
    kind: "payment",
    account: DEP1,
    amount: microCoins(BigInt(amount)),
    reason: "rent",
    booksBack: null,
  };
}

export function removal(name: string): TransactionContent {
  return { kind: "roster", change: { kind: "revoke", member: homeId(name) } };
}

/** Returns a submitted change that is waiting and unsent, unless `parts` say otherwise. */
export function queued(signed: SignedTransaction, ...parts: readonly Partial<Change>[]): Change {
  const id = signed.transaction.sequence.toString(16).padStart(8, "0");
  const usual: Change = {
    id,
    batch: id,
    signed,
    enclosure: null,
    origin: "submitted",
    epoch: 0,
    acceptedAtMs: 0,
    afterHeight: 0,
    comparedUpTo: 0,
    isSent: false,
    outcome: null,
    isSeen: false,
    isSignedAgain: false,
  };
  return Object.assign(usual, ...parts);
}

export const APPLIED: Partial<Change> = { outcome: { height: 1, code: null } };
export const REFUSED: Partial<Change> = { outcome: { height: null, code: "CHANGE_WITHDRAWN" } };

/** Returns the ledger after a recovery whose epoch begins above the height `base`. */
export function afterRecovery({ next, state }: LedgerHead, base: number): LedgerHead {
  const epoch = epochOf({
    epoch: 1,
    previous: next.epoch.chainId,
    head: { height: height(base), hash: state.head, stateRoot: state.head },
    prepared: null,
    roster: state.roster,
    reporters: [],
    lost: [],
    isProven: true,
  });
  return { next: contextOfNext({ ...next, epochs: [...next.epochs, epoch] }, state), state };
}

export function sequencesOf(signed: readonly SignedTransaction[]): readonly number[] {
  return signed.map(({ transaction }) => transaction.sequence);
}
