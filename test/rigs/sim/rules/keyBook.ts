/** Tracks the current keys of the GridAdmin and the Regulator, independently of the production code. */
import { equalBytes } from "../../../../agent/core/bytes.ts";
import type { SettledTransaction } from "../../../../agent/core/ledger/settlement/settledTransaction.ts";
import { GRID_ADMIN, transactionSignBytes } from "../../../../agent/core/ledger/state/transaction.ts";
import {
  type Authority,
  type SignedStep,
  successionSignBytes,
} from "../../../../agent/core/membership/successionStatement.ts";
import type { Counts } from "../counts.ts";
import type { EpochBooks } from "../epochBooks.ts";

/** The dependencies of the checkers of protocol versions and keys. */
export type BookModules = {
  readonly books: EpochBooks;
  readonly counts: Counts;
  readonly say: (fault: string) => void;
};

/** Tracks the keys of one run. */
export class KeyBook {
  readonly #modules: BookModules;
  readonly #holders: Record<Authority, Uint8Array[]>;
  readonly #named = new Map<Authority, Uint8Array>();

  constructor(modules: BookModules) {
    this.#modules = modules;
    const { gridAdminKey, regulatorKey } = modules.books.newest.context.genesis;
    this.#holders = { "grid-admin": [gridAdminKey], regulator: [regulatorKey] };
  }

  holder(authority: Authority): Uint8Array {
    return this.#holders[authority].at(-1)!;
  }

  /**
   * Checks a block's next transaction.
   * @returns false if its key has no authority, in which case the other checkers do not see it
   */
  enter(height: number, { signed: { transaction, signature }, refusal }: SettledTransaction): boolean {
    const { books, counts, say } = this.#modules;
    const { signer, content } = transaction;
    if (signer !== GRID_ADMIN) return true;
    const { epoch, context } = books.at(height);
    const isHeir =
      content.kind === "succession" && content.step === "take-over" && content.authority === signer;
    const key = isHeir ? this.#named.get(GRID_ADMIN) : this.holder(GRID_ADMIN);
    const message = transactionSignBytes(transaction, epoch.chainId, epoch.number);
    if (key === undefined || !context.voters.verify(key, message, signature)) {
      counts["transactions of a former key"] += 1;
      if (refusal === null) say(`KEYS at height ${height}: ${content.kind} of a former key takes effect`);
      return false;
    }
    if (content.kind === "succession" && this.#takes(height, content) !== (refusal === null))
      say(`KEYS at height ${height}: ${content.step} of ${content.authority} ${refusal ?? "taken"}`);
    return true;
  }

  #takes(height: number, { authority, step, deed }: SignedStep): boolean {
    const { books, counts } = this.#modules;
    const { context, roster } = books.at(height);
    const key = step === "name" ? this.holder(authority) : this.#named.get(authority);
    const message = successionSignBytes(context.epochs[0]!.chainId, { authority, step }, deed);
    if (key === undefined || !context.voters.verify(key, message, deed.signature)) return false;
    if (step === "take-over") {
      this.#holders[authority].push(key);
      this.#named.delete(authority);
      counts["successors in office"] += 1;
      return true;
    }
    const taken = [
      ...this.#holders[authority],
      ...[...roster.newest.members.values()].map(({ publicKey }) => publicKey),
    ];
    if (taken.some((other) => equalBytes(other, deed.successor))) return false;
    this.#named.set(authority, deed.successor);
    return true;
  }
}
