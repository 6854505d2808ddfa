/** The committed chain of a simulated gateway, on its disk and in its memory. */
import { type ChainEntry, verifyNext } from "../../../agent/core/ledger/chain/chain.ts";
import {
  contextAt,
  contextOfNext,
  genesisState,
  type LedgerContext,
  opensEpoch,
} from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { type Height, height } from "../../../agent/core/units.ts";
import type { SimFile } from "./disk.ts";

/** A synchronous replacement for the production ledger service. */
export class SimLedger {
  readonly #context: LedgerContext;
  readonly #file: SimFile<ChainEntry>;
  state: LedgerState;
  #headCertificate: Uint8Array | null = null;
  readonly #listeners = new Set<(entry: ChainEntry) => void>();

  constructor(context: LedgerContext, file: SimFile<ChainEntry>) {
    this.#context = context;
    this.#file = file;
    this.state = genesisState(context);
  }

  /**
   * Verifies the stored chain from the genesis.
   * @returns an error message, or null
   */
  open(): string | null {
    for (const entry of this.#file.read().records) {
      const verified = verifyNext(this.#context, this.state, entry);
      if (verified.kind !== "accept") return `height ${entry.height}: ${verified.code}`;
      this.state = verified.value.state;
      this.#headCertificate = entry.certificate;
      for (const listener of this.#listeners) listener(entry);
    }
    return null;
  }

  /** The certificate of the head, or null at the start of an epoch. */
  get headCertificate(): Uint8Array | null {
    return opensEpoch(this.#context, height(this.state.height + 1)) ? null : this.#headCertificate;
  }

  contextAt(at: Height): LedgerContext {
    return contextAt(this.#context, this.state, at);
  }

  get next(): LedgerContext {
    return contextOfNext(this.#context, this.state);
  }

  /** Writes a block without making it durable. This is the first half of a commit. */
  write(entry: ChainEntry): void {
    this.#file.append(entry);
  }

  /** Makes a written block durable and then visible. This is the second half of a commit. */
  commit(entry: ChainEntry, state: LedgerState): void {
    this.#file.sync();
    this.state = state;
    this.#headCertificate = entry.certificate;
    for (const listener of this.#listeners) listener(entry);
  }

  /** Calls `listener` for each block that is opened or committed, and returns a function that unsubscribes. */
  onCommit(listener: (entry: ChainEntry) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Returns the block at a height, if this gateway has committed it. */
  block(at: number): ChainEntry | undefined {
    return at <= this.state.height ? this.#file.read().records[at - 1] : undefined;
  }
}
