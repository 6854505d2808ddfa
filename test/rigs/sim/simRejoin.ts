/**
 * A synchronous replacement for the production service by which a gateway rejoins after losing its votes. Each life has
 * its own nonce. Once a block contains the request with that nonce, the gateway votes again from the next height on.
 */
import { hashBytes, hashOf } from "../../../agent/core/hash.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import type { ChainEntry } from "../../../agent/core/ledger/chain/chain.ts";
import type { SignedTransaction, TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { Height } from "../../../agent/core/units.ts";
import { isRequestDue, rejoinAnswerIn } from "../../../agent/services/duties/rejoin.ts";
import type { SimLedger } from "./simLedger.ts";

/** The dependencies of rejoining. */
export type SimRejoinModules = {
  readonly self: MemberId;
  /** Identifies the life, so that its nonce cannot be known in advance. */
  readonly life: string;
  readonly ledger: SimLedger;
  readonly isAmnesiac: () => boolean;
  readonly isBehind: () => boolean;
  readonly waiting: () => readonly SignedTransaction[];
  readonly submit: (content: TransactionContent) => void;
  readonly onReturn: (height: Height) => void;
};

/** One life's attempt to rejoin. */
export class SimRejoin {
  readonly #modules: SimRejoinModules;
  readonly #nonce: Uint8Array;

  constructor(modules: SimRejoinModules) {
    this.#modules = modules;
    this.#nonce = hashBytes(hashOf(new TextEncoder().encode(`nonce of ${modules.life}`)));
  }

  start(): void {
    this.#modules.ledger.onCommit((entry) => this.#onCommit(entry));
    this.#ask();
  }

  #onCommit({ block }: ChainEntry): void {
    const { self, isAmnesiac, onReturn } = this.#modules;
    const read = readBlock(block);
    if (!isAmnesiac() || read.kind !== "accept") return;
    const answer = rejoinAnswerIn(read.value, self, this.#nonce);
    if (answer.kind === "granted") onReturn(answer.height);
    else this.#ask();
  }

  #ask(): void {
    const { self, ledger, isAmnesiac, isBehind, waiting, submit } = this.#modules;
    if (!isAmnesiac() || isBehind()) return;
    if (isRequestDue(ledger.next.roster, self, this.#nonce, waiting()))
      submit({ kind: "rejoin", nonce: this.#nonce });
  }
}
