/** Tracks which accounts exist and which payments can still be reversed. No run reaches the limit of 100 days. */
import type { Payment } from "../../../../agent/core/market/payment.ts";

/** Tracks the payments of one run. */
export class PaymentBook {
  readonly #accounts = new Set(["supplier", "imbalance", "fees", "rounding", "carbon"]);
  readonly #open = new Map<number, { account: string; readonly amount: bigint }>();

  /** Records the members of a block. Each keeps its account permanently. */
  sawMembers(members: Iterable<string>): void {
    for (const member of members) this.#accounts.add(member);
  }

  /** Transfers a household's account and payments to its next key. */
  succeed(from: string, to: string): void {
    this.#accounts.delete(from);
    for (const payment of this.#open.values()) if (payment.account === from) payment.account = to;
  }

  /** Returns true if the payment in the GridAdmin's transaction with this sequence number must be posted. */
  takes(sequence: number, { account, amount, booksBack }: Payment): boolean {
    if (!this.#accounts.has(account) || amount === 0n) return false;
    if (booksBack === null) {
      this.#open.set(sequence, { account, amount });
      return true;
    }
    const undone = this.#open.get(booksBack);
    return undone?.account === account && undone.amount + amount === 0n && this.#open.delete(booksBack);
  }
}
