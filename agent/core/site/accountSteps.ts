/**
 * The account changes that a site's manager signs: tenancy changes, transfers between accounts, bills, and
 * the appointment of a cashier.
 *
 * @source docs/reference/protocol/site-accounts.md
 */

import { toHex } from "../bytes.ts";
import {
  bytes,
  type Cbor,
  cborHash,
  coins,
  count,
  hash,
  interval,
  list,
  nullable,
  oneOf,
  tuple,
} from "../codec.ts";
import { type Hash, ZERO_HASH } from "../hash.ts";
import { cborAccount, NAMED_ACCOUNTS, type NamedAccount, type Posting } from "../market/accounts.ts";
import { type Currency, coinsWithUnit } from "../market/coins.ts";
import { accountNumber, type SiteAccount, siteAccountDecoder } from "../market/siteAccount.ts";
import type { MemberId } from "../membership/address.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";
import { type IntervalIndex, type MicroCoins, microCoins } from "../units.ts";
import { cborTenancy, type Tenancy, tenancyDecoder } from "./tenancy.ts";

/**
 * The counterparty for money that enters or leaves a site. It has no balance: the sum of all accounts equals
 * the net amount paid in through it.
 */
export const CASH = "cash";

/** The reasons for which an amount can be posted. */
export const BOOK_REASONS = ["payment", "bounced", "refund", "move", "supplier", "tariff", "other"] as const;
export type BookReason = (typeof BOOK_REASONS)[number];

/** The payer or payee of a transfer. */
export type Party = SiteAccount | NamedAccount | typeof CASH;

/** A transfer of an amount from one party to another. */
export type Booking = {
  readonly reason: BookReason;
  readonly from: Party;
  readonly to: Party;
  readonly amount: MicroCoins;
  /** The interval under which the transfer appears on a bill. */
  readonly at: IntervalIndex;
};

/**
 * The ledger's entry for a bill that covers the intervals `[from, to)`. The ledger stores only the bill's
 * hash.
 */
export type BillEntry = {
  /** Bills are numbered consecutively from 1. */
  readonly number: number;
  readonly account: SiteAccount;
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
  readonly hash: Hash;
  /** The number of the bill that this one replaces, or null. */
  readonly corrects: number | null;
};

/** A key that may post tenants' payments, up to a limit per UTC day. */
export type Cashier = { readonly key: Uint8Array; readonly daily: MicroCoins };

/** One change to the accounts. */
export type AccountStep =
  | ({ readonly kind: "tenancy" } & Tenancy)
  | ({ readonly kind: "book" } & Booking)
  | ({ readonly kind: "bill" } & BillEntry)
  | { readonly kind: "cashier"; readonly cashier: Cashier | null };

/** Steps that take effect together or not at all. The cashier uses the GridAdmin's sequence numbers. */
export type AccountSteps = { readonly byCashier: boolean; readonly steps: readonly AccountStep[] };

/** The most steps in one transaction. A step takes at most 82 bytes, so this many fit. */
export const MAX_STEPS = 96;

/**
 * Returns the postings of a transfer. Cash has no account, so the postings add up to the amount that was paid
 * in or out.
 */
export function bookingPostings({ from, to, amount }: Booking): readonly Posting[] {
  return [
    ...(from === CASH ? [] : [{ account: from, amount: microCoins(-amount) }]),
    ...(to === CASH ? [] : [{ account: to, amount }]),
  ];
}

/**
 * Describes a step in one line. `nameOf` returns the name of a metering point, and `amountText` formats a
 * posted amount.
 */
export function accountStepText(
  step: AccountStep,
  nameOf: (id: MemberId) => string,
  currency: Currency,
  amountText = (amount: bigint) => coinsWithUnit(amount, currency),
  timeText = (at: number) => `interval ${at}`,
): string {
  switch (step.kind) {
    case "tenancy":
      return `${nameOf(step.point)} assigned to ${step.account} from ${timeText(step.from)}`;
    case "book":
      return `${step.reason} of ${amountText(step.amount)} from ${step.from} to ${step.to}`;
    case "bill":
      if (step.hash === ZERO_HASH) return `bill number ${step.number} left unused`;
      return `bill ${step.number} for ${step.account}${step.corrects === null ? "" : ` replacing bill ${step.corrects}`}, ${step.hash}`;
    case "cashier":
      return step.cashier === null
        ? "cashier removed"
        : `cashier ${toHex(step.cashier.key)} with a daily limit of ${coinsWithUnit(step.cashier.daily, currency)}`;
    default:
      return step satisfies never;
  }
}

/** Encodes the content of an `accounts` transaction. */
export function cborAccountSteps({ byCashier, steps }: AccountSteps): Cbor {
  return [byCashier, steps.map(cborAccountStep)];
}

/** Decoder of {@link cborAccountSteps}. */
export function accountStepsDecoder(value: unknown): AccountSteps {
  const [byCashier, steps] = tuple(oneOf([true, false]), list(accountStepDecoder, MAX_STEPS))(value);
  return { byCashier, steps };
}

/** Encodes one step as its kind and its fields. */
export function cborAccountStep(step: AccountStep): Cbor {
  const party = (one: Party) => (one === CASH ? null : cborAccount(one));
  switch (step.kind) {
    case "tenancy":
      return [step.kind, cborTenancy(step)];
    case "book":
      return [step.kind, [step.reason, party(step.from), party(step.to), step.amount, step.at]];
    case "bill":
      return [
        step.kind,
        [step.number, accountNumber(step.account), step.from, step.to, cborHash(step.hash), step.corrects],
      ];
    case "cashier":
      return [step.kind, cborCashier(step.cashier)];
    default:
      return step satisfies never;
  }
}

/** Decoder of {@link cborAccountStep}. */
export function accountStepDecoder(value: unknown): AccountStep {
  const [kind, fields] = tuple(oneOf(["tenancy", "book", "bill", "cashier"]), (any) => any)(value);
  switch (kind) {
    case "tenancy":
      return { kind, ...tenancyDecoder(fields) };
    case "book":
      return { kind, ...bookingDecoder(fields) };
    case "bill":
      return { kind, ...billDecoder(fields) };
    case "cashier":
      return { kind, cashier: cashierDecoder(fields) };
    default:
      return kind satisfies never;
  }
}

/** Encodes the cashier, or null if there is none. */
export function cborCashier(cashier: Cashier | null): Cbor {
  return cashier && [cashier.key, cashier.daily];
}

/** Decoder of {@link cborCashier}. */
export function cashierDecoder(value: unknown): Cashier | null {
  const fields = nullable(tuple(bytes(PUBLIC_KEY_BYTES), coins))(value);
  return fields && { key: fields[0], daily: fields[1] };
}

function bookingDecoder(value: unknown): Booking {
  const party = (one: unknown): Party =>
    one === null ? CASH : (NAMED_ACCOUNTS.find((name) => name === one) ?? siteAccountDecoder(one));
  const [reason, from, to, amount, at] = tuple(oneOf(BOOK_REASONS), party, party, coins, interval)(value);
  return { reason, from, to, amount, at };
}

function billDecoder(value: unknown): BillEntry {
  const [number, account, from, to, digest, corrects] = tuple(
    count(),
    siteAccountDecoder,
    interval,
    interval,
    hash,
    nullable(count()),
  )(value);
  return { number, account, from, to, hash: digest, corrects };
}
