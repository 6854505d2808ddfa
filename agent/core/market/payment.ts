/**
 * Money that was paid into the street's purse or out of it, as the GridAdmin books it.
 *
 * @source docs/money.md, "Payments"
 */

import { type Cbor, count, interval, list, nullable, signedCoins, text, tuple } from "../codec.ts";
import type { IntervalIndex, MicroCoins } from "../units.ts";
import { accountDecoder, cborAccount, type StreetAccount } from "./accounts.ts";

/** What is booked. */
export type Payment = {
  readonly account: StreetAccount;
  /** Above 0 was paid in by whoever has the account, below 0 paid out to them. */
  readonly amount: MicroCoins;
  readonly reason: string;
  /** Sequence of the GridAdmin's payment that it undoes; null for none. */
  readonly booksBack: number | null;
};

/** A payment that can still be booked back. */
export type OpenPayment = Pick<Payment, "account" | "amount"> & {
  readonly sequence: number;
  /** The oldest open interval when it was booked. */
  readonly bookedAt: IntervalIndex;
};

/** As long as the text of a SEPA transfer. */
export const MAX_REASON_CHARACTERS = 140;

/**
 * One line that is not blank, without controls, marks of direction or what a broken encoding leaves. By code points,
 * since Unicode's classes differ between releases of Node.
 */
export const PAYMENT_REASON =
  /^(?=.*[^ ])[ -~\u00a0-\u061b\u061d-\u200d\u2010-\u2027\u202f-\u2065\u2070-\ufefe\uff00-\ufffc]+$/;

/** For how long a payment can be booked back: a direct debit may bounce for eight weeks. */
export const BOOK_BACK_DAYS = 100;

/** Most that the state remembers: five for each member of the largest street. */
export const MAX_OPEN_PAYMENTS = 1_000;

/** @param payment any @returns its place in a message */
export function cborPayment({ account, amount, reason, booksBack }: Payment): Cbor {
  return [cborAccount(account), amount, reason, booksBack];
}

/** Decoder of {@link cborPayment}. */
export function paymentDecoder(value: unknown): Payment {
  const words = text(MAX_REASON_CHARACTERS, PAYMENT_REASON);
  const [account, amount, reason, booksBack] = tuple(
    accountDecoder,
    signedCoins,
    words,
    nullable(count()),
  )(value);
  return { account, amount, reason, booksBack };
}

/** @param open payments @returns their place in a state; null for none */
export function cborOpenPayments(open: readonly OpenPayment[]): Cbor {
  if (open.length === 0) return null;
  return open.map(({ sequence, bookedAt, account, amount }) => [
    sequence,
    bookedAt,
    cborAccount(account),
    amount,
  ]);
}

/** Decoder of {@link cborOpenPayments}. */
export function openPaymentsDecoder(value: unknown): readonly OpenPayment[] {
  const open = list(tuple(count(), interval, accountDecoder, signedCoins), MAX_OPEN_PAYMENTS)(value ?? []);
  return open.map(([sequence, bookedAt, account, amount]) => ({ sequence, bookedAt, account, amount }));
}

/** @param payment any @param amount of it @returns what it is, for people: `paid in: January` */
export function paymentText(
  { reason, booksBack }: Pick<Payment, "reason" | "booksBack">,
  amount: bigint,
): string {
  const way = amount > 0n ? "paid in" : "paid out";
  return `${booksBack === null ? way : `payment ${booksBack} booked back`}: ${reason}`;
}
