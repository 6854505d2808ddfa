/**
 * Decides what to do with a row that is not booked yet.
 *
 * @source docs/reference/bank-files.md, "Money going out"
 */

import { SKIP } from "../../../config/stored/bankImportsFile.ts";
import {
  type BookReason,
  type EarlierPayment,
  MAX_FEE,
  type PayerAccount,
  type QuestionReason,
  type RowOutcome,
} from "./importPlan.ts";
import { candidatesOf, isListed } from "./matchAccount.ts";
import { MICRO_PER_CENT } from "./orderRows.ts";
import type { ReversiblePayments, UnclaimedPayments } from "./paymentHistory.ts";
import type { OpenRow } from "./screenRows.ts";

export type Decision = RowOutcome & { readonly note?: string };

export type DecisionFacts = {
  readonly accounts: ReadonlyMap<string, PayerAccount>;
  readonly unclaimed: UnclaimedPayments;
  readonly reversible: ReversiblePayments;
  /** The accounts that the user named in earlier imports. */
  readonly answeredAccounts: ReadonlySet<string>;
};

/** What money going out amounts to. `isFeeGuessed` means that only an earlier payment suggests the fee. */
type Outgoing = {
  readonly kind: "bounced" | "refund";
  readonly size: bigint;
  readonly reversed: EarlierPayment | null;
  readonly isFeeGuessed: boolean;
};

/**
 * Decides whether a row is booked, asked about or skipped.
 *
 * @param answer the id of an account, {@link SKIP}, or undefined if the user has not answered
 */
export function decideRow(open: OpenRow, answer: string | undefined, facts: DecisionFacts): Decision {
  const { match, row } = open;
  if (answer === SKIP) return { kind: "skipped", reason: "answer" };
  if (answer !== undefined) return booked(open, answer, "answer", facts);
  const ask = (reason: QuestionReason, note = ""): Decision => ({
    kind: "question",
    reason,
    candidates: candidatesOf(match),
    note,
  });
  // This question comes first, because the answer to any other one could record the payment a second time.
  const [twin] = isListed(match)
    ? []
    : candidatesOf(match).flatMap((account) => twinOf(open, account, facts) ?? []);
  if (twin !== undefined) return ask("possible-duplicate", twin);
  if (row.doubt !== undefined) return ask(row.doubt);
  if (match.kind !== "certain" && match.kind !== "weak")
    return row.isReturn
      ? ask(open.amount < 0n ? "money-out" : "money-returned")
      : { kind: "skipped", reason: "no-account" };
  if (row.status.kind === "unknown") return ask("unknown-status", row.status.text);
  if (match.kind === "weak") {
    if (match.reason !== "number-only") return ask(match.reason);
    return ask(open.amount < 0n ? "money-out" : match.purpose.isReturn ? "money-returned" : match.reason);
  }
  if (isListed(match)) return booked(open, match.account, match.reason, facts);
  const doubt = doubtAbout(open, match.account, match.reason === "reference", facts);
  return doubt === null ? booked(open, match.account, match.reason, facts) : ask(doubt);
}

/** Returns the amount of a return without the fee, as a positive number, if the file states a plausible one. */
export function statedOriginal({ row: { originalAmount }, amount }: OpenRow): bigint | null {
  return originalAmount !== null && originalAmount > 0n && originalAmount <= -amount ? originalAmount : null;
}

/** Describes an earlier payment that no row accounts for and that may be this row in another form. */
function twinOf({ date, amount, row }: OpenRow, account: string, facts: DecisionFacts): string | null {
  const { unclaimed, answeredAccounts } = facts;
  const day = unclaimed.nearby({ account, date, amount }, row.orderedOn);
  if (day !== null) return `${account}, ${day}`;
  // The ledger may hold this return as a second payment, from an import that missed the column with the sign.
  if (amount < 0n && unclaimed.amountsOn(account, date).includes(-amount)) return `${account}, ${date}`;
  if (answeredAccounts.size === 0) return null;
  const other = unclaimed.accountsWith(date, amount).find((one) => answeredAccounts.has(one));
  return other === undefined ? null : `${other}, ${date}`;
}

function doubtAbout(
  open: OpenRow,
  account: string,
  hasReference: boolean,
  facts: DecisionFacts,
): QuestionReason | null {
  const { purpose } = open.match;

  // Incoming money is an ordinary payment, unless it looks like a return whose payout edso cannot identify.
  if (open.amount > 0n)
    return purpose.isReturn && !(hasReference && open.row.isReturn && undoesPayout(open, account, facts))
      ? "money-returned"
      : null;

  // Outgoing money may be any expense of the treasurer, so it needs a known payout or a payment that it reverses.
  const { kind, reversed, isFeeGuessed } = outgoingOf(open, account, facts);
  if (kind === "refund")
    return isPayout(open, account, facts) && (hasReference || purpose.isPayout || purpose.isEnergy)
      ? null
      : "money-out";
  return reversed === null ? "money-out" : isFeeGuessed ? "return-with-fee" : null;
}

function undoesPayout({ match, date, amount }: OpenRow, account: string, facts: DecisionFacts): boolean {
  return match.purpose.isReturn && facts.reversible.hasPayout({ account, date, amount });
}

function isPayout({ match, amount, row }: OpenRow, account: string, { accounts }: DecisionFacts): boolean {
  // A correction can change the credit note after its payout was ordered.
  if (row.order?.mandate === null && BigInt(row.order.cents) * MICRO_PER_CENT === -amount) return true;
  const isCredited = accounts.get(account)?.openBills.some((bill) => bill.amount === amount) === true;
  return isCredited || (match.kind === "certain" && match.reason === "reference" && match.purpose.isPayout);
}

function outgoingOf(open: OpenRow, account: string, facts: DecisionFacts): Outgoing {
  const { date, amount, match } = open;
  const { reversible } = facts;
  const { isReturn } = match.purpose;
  const stated = statedOriginal(open);
  const size = stated ?? -amount;
  const refund = { kind: "refund", size, reversed: null, isFeeGuessed: false } as const;
  const isList = isListed(match);
  if (!isReturn && (match.purpose.isPayout || (!isList && isPayout(open, account, facts)))) return refund;
  const exact = reversible.latest(account, date, size);
  if (exact !== null) return { ...refund, kind: "bounced", reversed: exact };
  if (!isReturn) return refund;
  const near = stated === null && !isList ? reversible.latest(account, date, size - MAX_FEE, size) : null;
  return { kind: "bounced", size: near?.amount ?? size, reversed: near, isFeeGuessed: near !== null };
}

function booked(open: OpenRow, account: string, reason: BookReason, facts: DecisionFacts): Decision {
  const { date, amount } = open;
  if (amount > 0n)
    return {
      kind: "book",
      reason,
      booking: {
        kind: undoesPayout(open, account, facts) ? "bounced" : "payment",
        account,
        date,
        amount,
        fee: 0n,
        reverses: null,
      },
    };
  const { kind, size, reversed } = outgoingOf(open, account, facts);
  const booking = { kind, account, date, amount: -size, fee: -amount - size, reverses: reversed?.id ?? null };
  return { kind: "book", reason, booking };
}
