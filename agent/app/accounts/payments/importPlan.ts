/**
 * The input and the result of planning the import of a bank statement. Amounts are in micro-coins, and are
 * positive for money that comes in.
 *
 * @source docs/reference/bank-files.md
 */

import type { SepaBatch } from "../../../api/printed/sepa.ts";
import type { RecordedBooking } from "../../../config/stored/accountsHistory.ts";
import type { Answers } from "../../../config/stored/bankImportsFile.ts";
import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { isMoney, type Movement, withoutReversed } from "../books/movement.ts";
import type { Unposted } from "../books/offLedger.ts";
import { isOffLedger } from "../books/reservedTexts.ts";

/** The highest difference that is taken for a bank's fee: 15 units of the currency. Fees are usually below 10. */
export const MAX_FEE = 15_000_000n;

/** An account that pays or is paid: a tenant of a site, or a household of a street. */
export type PayerAccount = {
  readonly id: string;
  /** The names under which the holder may appear on a statement. A name alone is a weak match. */
  readonly names: readonly string[];
  /** The ISO 11649 references that identify the account. Each is a strong match. */
  readonly references: readonly string[];
  /**
   * The short names that people write for the account, such as `0031`. They are a strong match in an account
   * column. In a text they need further evidence.
   */
  readonly numbers: readonly string[];
  /** The holder's stored IBAN. It is a weak match, unless the row also has the number and the amount of a bill. */
  readonly iban?: string;
  /** The printed number of each bill, and what it asks for. An amount that the account is to receive is negative. */
  readonly openBills: readonly { readonly number: string; readonly amount: bigint }[];
};

/** A payment that is on the ledger or is waiting for a block. */
export type EarlierPayment = {
  /** Any text that identifies the payment to the caller. It comes back in {@link PaymentBooking.reverses}. */
  readonly id: string;
  readonly account: string;
  /** The date on the bank statement, as `2027-01-31`. */
  readonly date: string;
  /** How it was booked. Money that went out as a `refund` can come back. */
  readonly kind?: string;
  readonly amount: bigint;
};

export type ImportTerms = {
  readonly accounts: readonly PayerAccount[];
  readonly earlier: readonly EarlierPayment[];
  /** The ledger's currency and its number of decimal places. */
  readonly currency: string | null;
  readonly digits: number;
  /** The issuer's IBAN, or null if it is not known. A statement of another account is refused. */
  readonly ownIban: string | null;
  /** The IBANs on recent bills. Their statements are accepted too, because those bills are still paid there. */
  readonly formerIbans?: readonly string[];
  /** The earliest and the latest date that a payment may have. */
  readonly days: readonly [string, string];
  /** What a street's bills have charged outside the ledger. It is posted together with the payments. */
  readonly unposted?: readonly Unposted[];
  /** The SEPA files that the statement names. If one of its orders is unknown, the lost files are among them. */
  readonly batches?: readonly SepaBatch[];
  /** The stored rows of the years that the statement may overlap. */
  readonly bankRows?: readonly BankRow[];
  /** The user's answers in this import. */
  readonly answers?: Answers | undefined;
  /** The answers of earlier imports. */
  readonly keptAnswers?: Answers | undefined;
};

/** What a row puts on the ledger. It holds no name, reference or bank detail. */
export type PaymentBooking = {
  /** A payout that came back is `bounced`, with a positive amount. */
  readonly kind: "payment" | "bounced" | "refund";
  readonly account: string;
  readonly date: string;
  readonly amount: bigint;
  /** The bank's fee for a returned payment, as a positive number. It is shown, and is not part of `amount`. */
  readonly fee: bigint;
  /** For a bounced payment, the id of the earlier payment or of the row in this plan that it reverses. */
  readonly reverses: string | null;
  /** Marks a `bounced` booking that takes back a mistake, and that no bank has made. */
  readonly isReversal?: true;
};

export type BookReason = "account-column" | "reference" | "account-number" | "iban-and-bill" | "answer";

export type QuestionReason =
  | "number-only"
  | "other-purpose"
  | "name-only"
  | "iban-only"
  | "bill-only"
  | "name-differs"
  | "several-accounts"
  | "unknown-reference"
  | "money-out"
  | "money-returned"
  | "return-with-fee"
  | "collective-booking"
  | "possible-duplicate"
  | "unknown-status";

export type SkipReason =
  "no-account" | "not-final" | "zero" | "unreadable" | "other-currency" | "outside-period" | "answer";

export type RowOutcome =
  | { readonly kind: "book"; readonly reason: BookReason; readonly booking: PaymentBooking }
  | { readonly kind: "question"; readonly reason: QuestionReason; readonly candidates: readonly string[] }
  | { readonly kind: "already-booked"; readonly account: string }
  | { readonly kind: "skipped"; readonly reason: SkipReason };

/** A row of the statement, with what the import does with it. */
export type PlannedRow = RowOutcome & {
  /** Depends only on the row's content, so it is the same in a file that overlaps this one. */
  readonly id: string;
  readonly line: number;
  readonly date: string | null;
  readonly amount: bigint | null;
  readonly payer: string;
  readonly reference: string;
  /** The status, currency or fault that the reason refers to, or an empty string. */
  readonly note: string;
  /** True if an answer can change what happens to the row. */
  readonly isAnswerable: boolean;
};

export type ImportPlan = {
  /** Every row of the statement, in the order of the file. */
  readonly rows: readonly PlannedRow[];
  /** What to post, in the order in which it must be posted. */
  readonly bookings: readonly (PaymentBooking & { readonly id: string })[];
  /** The rows that moved money, with the SEPA orders that they name. */
  readonly bankRows: readonly BankRow[];
  /** The rows that this import's answers skip as another form of a stored row. */
  readonly duplicates: readonly Pick<BankRow, "date" | "cents">[];
  /** A hash of `bookings`. Plan again before signing, and sign only if the digest is the one that was shown. */
  readonly digest: string;
};

/** Describes bookings for the history. */
export function recordedBookings(
  bookings: readonly Pick<PaymentBooking, "kind" | "account" | "date" | "amount">[],
): RecordedBooking[] {
  return bookings.map(({ kind, account, date, amount }) => ({
    kind,
    account,
    date,
    microCoins: `${amount}`,
  }));
}

/** Returns the payments that an import must not record again. */
export function earlierPayments(movements: readonly Movement[]): readonly EarlierPayment[] {
  return withoutReversed(movements)
    .filter((one) => isMoney(one) && !isOffLedger(one))
    .map(({ id, kind, account, date, amount }) => ({ id, kind, account, date, amount: -amount }));
}
