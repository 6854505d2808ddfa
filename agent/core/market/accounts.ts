/**
 * The street's money: one account a member, and five with names. The GridAdmin issues coins and books payments; beside
 * that coins only move, so that all accounts together always hold what was issued, less what was paid out.
 *
 * @source docs/market.md, "Money"
 */

import { type Cbor, type Decoder, encode, list, MAX_COINS, signedCoins, tuple } from "../codec.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { MAX_KEYS } from "../membership/rosterDelta.ts";
import { type MicroCoins, microCoins } from "../units.ts";
import {
  accountNumber,
  isSiteAccount,
  MAX_SITE_ACCOUNTS,
  type SiteAccount,
  siteAccountDecoder,
} from "./siteAccount.ts";

/** Accounts that belong to no member. The supplier's and the imbalance's may run far below 0: what members owe, they hold. */
export const NAMED_ACCOUNTS = ["supplier", "imbalance", "fees", "rounding", "carbon"] as const;
export type NamedAccount = (typeof NAMED_ACCOUNTS)[number];
/** What every street has; a site has its own beside them. */
export type StreetAccount = MemberId | NamedAccount;
export type AccountId = StreetAccount | SiteAccount;

/** All accounts after a block, in micro-coins; an account that is not in it holds 0. */
export type Money = {
  readonly issued: MicroCoins;
  readonly accounts: ReadonlyMap<AccountId, MicroCoins>;
};

/** What an account changes by, in micro-coins. */
export type Posting = { readonly account: AccountId; readonly amount: MicroCoins };

/** Nothing issued, nothing owed. */
export const NO_MONEY: Money = { issued: microCoins(0n), accounts: new Map() };
const MAX_ACCOUNTS = MAX_KEYS + NAMED_ACCOUNTS.length + MAX_SITE_ACCOUNTS;

/** @param money any @param account any @returns what it holds, micro-coins of any sign */
export function balanceOf({ accounts }: Money, account: AccountId): MicroCoins {
  return accounts.get(account) ?? microCoins(0n);
}

/**
 * Moves coins.
 *
 * @param money before
 * @param postings that together are 0
 * @returns the money after them, or null when an account would leave 64 bits, and then nothing moves
 * @throws RangeError when they are not 0 together: such a list is never made
 */
export function posted(money: Money, postings: readonly Posting[]): Money | null {
  const total = postings.reduce((sum, { amount }) => sum + amount, 0n);
  if (total !== 0n) throw new RangeError(`postings leave ${total} micro-coins over`);
  const accounts = new Map(money.accounts);
  for (const { account, amount } of postings) add(accounts, account, amount);
  return [...accounts.values()].every(isWithinBounds) ? { ...money, accounts } : null;
}

/** @param money before @param to an account @param amount micro-coins, below 0 when paid out @returns the money with so many more coins, or null when that is more than 64 bits hold */
export function issued(money: Money, to: AccountId, amount: MicroCoins): Money | null {
  const accounts = new Map(money.accounts);
  add(accounts, to, amount);
  const all = microCoins(money.issued + amount);
  return isWithinBounds(all) && isWithinBounds(accounts.get(to) ?? 0n) ? { issued: all, accounts } : null;
}

/** @param money before @param from account of a key that left @param to the same household's new one @returns the money with all that it held under the new key */
export function moved(money: Money, from: MemberId, to: MemberId): Money {
  const amount = money.accounts.get(from);
  if (amount === undefined) return money;
  const accounts = new Map(money.accounts);
  accounts.delete(from);
  add(accounts, to, amount);
  return { ...money, accounts };
}

/** @param amount micro-coins @returns false for more than 64 bits with a sign hold */
export function isWithinBounds(amount: bigint): boolean {
  return amount <= MAX_COINS && amount >= -MAX_COINS;
}

/** @param money after a block @returns its leaves under the state's root, one an account */
export function moneyLeaves(money: Money): readonly Uint8Array[] {
  return [
    encode(["issued", money.issued]),
    ...cborAccounts(money).map((entry) => encode(["account", entry])),
  ];
}

/** @param money any @returns its place in an encoded state */
export function cborMoney(money: Money): Cbor {
  return [money.issued, cborAccounts(money)];
}

/** Decoder of {@link cborMoney}. */
export const moneyDecoder: Decoder<Money> = (value) => {
  const account = (one: unknown) => (typeof one === "number" ? siteAccountDecoder(one) : accountDecoder(one));
  const [all, accounts] = tuple(signedCoins, list(tuple(account, signedCoins), MAX_ACCOUNTS))(value);
  return { issued: all, accounts: new Map(accounts) };
};

/** @param name any @returns true for an account that belongs to no member */
export function isNamedAccount(name: string): name is NamedAccount {
  return NAMED_ACCOUNTS.some((named) => named === name);
}

/** @param account any @returns its place in a message */
export function cborAccount(account: AccountId): Cbor {
  if (isSiteAccount(account)) return accountNumber(account);
  return isNamedAccount(account) ? account : memberIdBytes(account);
}

/** Decoder of {@link cborAccount}, but for the accounts of a site. */
export const accountDecoder: Decoder<StreetAccount> = (value) => {
  const named = NAMED_ACCOUNTS.find((name) => name === value);
  return named ?? memberDecoder(value);
};

function cborAccounts({ accounts }: Money): readonly Cbor[] {
  return [...accounts]
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .map(([account, amount]) => [cborAccount(account), amount]);
}

function add(accounts: Map<AccountId, MicroCoins>, account: AccountId, amount: MicroCoins): void {
  const sum = microCoins((accounts.get(account) ?? 0n) + amount);
  if (sum === 0n) accounts.delete(account);
  else accounts.set(account, sum);
}
