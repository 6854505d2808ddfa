/**
 * A point keeps no money: after each interval it is passed on to an account.
 *
 * @source docs/tenancies.md, "On the ledger"
 */

import { type Cbor, coins, list, signedCoins, tuple } from "../../codec.ts";
import type { Posting } from "../../market/accounts.ts";
import { accountNumber, HOUSE, type SiteAccount, siteAccountDecoder } from "../../market/siteAccount.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { MAX_MEMBERS } from "../../membership/genesis.ts";
import { type IntervalIndex, type MicroCoins, microCoins } from "../../units.ts";
import { MAX_TENANCIES } from "./accountsRecord.ts";

/** What one point passes on to one account. */
export type Charge = {
  readonly point: MemberId;
  readonly account: SiteAccount;
  /** Below 0 for what energy cost. */
  readonly amount: MicroCoins;
  /** Paid to the house beside it, ≥ 0; for a vacant flat by the house itself. */
  readonly standing: MicroCoins;
};

/** Longest encoded one. */
export const MAX_CHARGE_BYTES = 45;

/** For each point its holder and the house, and one for each tenancy that late energy falls into. */
const MAX_CHARGES = 2 * MAX_MEMBERS + MAX_TENANCIES;
const DAY_MS = 86_400_000n;

/** @param daily micro-coins ≥ 0 @param at an interval @param intervalMs its length @returns its part: any 24 hours come to the daily sum exactly */
export function standingChargeOf(daily: bigint, at: IntervalIndex, intervalMs: number): MicroCoins {
  const upTo = (end: number) => (daily * BigInt(end) * BigInt(intervalMs)) / DAY_MS;
  return microCoins(upTo(at + 1) - upTo(at));
}

/** @param charge any @returns what it does to the accounts */
export function chargePostings({ point, account, amount, standing }: Charge): readonly Posting[] {
  return [
    { account: point, amount: microCoins(-amount) },
    { account, amount: microCoins(amount - standing) },
    { account: HOUSE, amount: standing },
  ];
}

/** @param charge any @returns its place in a block and in its leaf */
export function cborCharge({ point, account, amount, standing }: Charge): Cbor {
  return [memberIdBytes(point), accountNumber(account), amount, standing];
}

/** Decoder of the charges of an interval. */
export const chargesDecoder = list((value): Charge => {
  const [point, account, amount, standing] = tuple(
    memberDecoder,
    siteAccountDecoder,
    signedCoins,
    coins,
  )(value);
  return { point, account, amount, standing };
}, MAX_CHARGES);
