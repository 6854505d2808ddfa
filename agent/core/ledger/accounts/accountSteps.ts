/**
 * What the manager of a site signs: moves, sums between accounts, bills, and who may take cash.
 *
 * @source docs/tenancies.md, "On the ledger"
 */

import { toHex } from "../../bytes.ts";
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
} from "../../codec.ts";
import type { Hash } from "../../hash.ts";
import { cborAccount, NAMED_ACCOUNTS, type NamedAccount, type Posting } from "../../market/accounts.ts";
import { coinsInWords } from "../../market/coins.ts";
import { accountNumber, type SiteAccount, siteAccountDecoder } from "../../market/siteAccount.ts";
import type { MemberId } from "../../membership/address.ts";
import { PUBLIC_KEY_BYTES } from "../../signature.ts";
import { type IntervalIndex, type MicroCoins, microCoins } from "../../units.ts";
import { cborTenancy, type Tenancy, tenancyDecoder } from "./tenancy.ts";

/** Where money comes into a site and leaves it; all accounts together hold what came through it. */
export const CASH = "cash";

/** Why a sum is booked. */
export const BOOK_REASONS = ["payment", "bounced", "refund", "move", "supplier", "tariff", "other"] as const;
export type BookReason = (typeof BOOK_REASONS)[number];

/** Whom a sum is taken from or given to. */
export type Party = SiteAccount | NamedAccount | typeof CASH;

/** One sum. */
export type Booking = {
  readonly reason: BookReason;
  readonly from: Party;
  readonly to: Party;
  readonly amount: MicroCoins;
  /** The interval that it belongs to on a bill. */
  readonly at: IntervalIndex;
};

/** A bill of the intervals `[from, to)`, by its hash. */
export type BillEntry = {
  /** From 1, without a gap. */
  readonly number: number;
  readonly account: SiteAccount;
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
  readonly hash: Hash;
  /** Number of the bill that it replaces; null for none. */
  readonly corrects: number | null;
};

/** A key that books tenants' payments, up to a sum in each day of UTC. */
export type Cashier = { readonly key: Uint8Array; readonly daily: MicroCoins };

/** One change of the accounts. */
export type AccountStep =
  | ({ readonly kind: "tenancy" } & Tenancy)
  | ({ readonly kind: "book" } & Booking)
  | ({ readonly kind: "bill" } & BillEntry)
  | { readonly kind: "cashier"; readonly cashier: Cashier | null };

/** Steps that all take effect, or none. The cashier signs under the GridAdmin's count. */
export type AccountSteps = { readonly byCashier: boolean; readonly steps: readonly AccountStep[] };

/** Of 82 bytes at most, so that they fit a transaction. */
export const MAX_STEPS = 96;

/** @param booking any @returns what it does to the accounts; what is not 0 together came through cash */
export function bookingPostings({ from, to, amount }: Booking): readonly Posting[] {
  return [
    ...(from === CASH ? [] : [{ account: from, amount: microCoins(-amount) }]),
    ...(to === CASH ? [] : [{ account: to, amount }]),
  ];
}

/** @param step any @param nameOf points @returns it in a few words */
export function accountStepText(step: AccountStep, nameOf: (id: MemberId) => string): string {
  switch (step.kind) {
    case "tenancy":
      return `${nameOf(step.point)} to ${step.account} from interval ${step.from}`;
    case "book":
      return `${step.reason} of ${coinsInWords(step.amount)} from ${step.from} to ${step.to}`;
    case "bill":
      return `bill ${step.number} for ${step.account}${step.corrects === null ? "" : ` in place of ${step.corrects}`}, ${step.hash}`;
    case "cashier":
      return step.cashier === null
        ? "no cashier"
        : `cashier ${toHex(step.cashier.key)} for ${coinsInWords(step.cashier.daily)} a day`;
    default:
      return step satisfies never;
  }
}

/** @param content any @returns its place in a transaction */
export function cborAccountSteps({ byCashier, steps }: AccountSteps): Cbor {
  return [byCashier, steps.map(cborAccountStep)];
}

/** Decoder of {@link cborAccountSteps}. */
export function accountStepsDecoder(value: unknown): AccountSteps {
  const [byCashier, steps] = tuple(oneOf([true, false]), list(accountStepDecoder, MAX_STEPS))(value);
  return { byCashier, steps };
}

/** @param step any @returns its place in a message */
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

/** @param cashier or none @returns its place in a message */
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
