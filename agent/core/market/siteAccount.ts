/**
 * Who pays for a point of a site: the house, or a person, of whom the ledger knows a number alone.
 *
 * @source docs/tenancies.md
 */
import { count } from "../codec.ts";

declare const siteAccount: unique symbol;

/** `house`, or a number of at least four digits such as `0031`. */
export type SiteAccount = string & { readonly [siteAccount]: "SiteAccount" };

/** Pays for every point that nobody rents. */
export const HOUSE = "house" as SiteAccount;

/** Accounts that hold coins or a point at one time: a camp site's guests of two seasons. */
export const MAX_SITE_ACCOUNTS = 4_096;

/** Six digits, as a line's reference has for it. */
const MAX_NUMBER = 999_999;
const LEAST_DIGITS = 4;

/** @param number from 0, the house's, to 999,999 @returns its account */
export function accountNumbered(number: number): SiteAccount {
  return number === 0 ? HOUSE : (String(number).padStart(LEAST_DIGITS, "0") as SiteAccount);
}

/** @param account any @returns its number, which is its place in a message */
export function accountNumber(account: SiteAccount): number {
  return account === HOUSE ? 0 : Number(account);
}

/** @param written by a person, or by a spreadsheet that drops leading zeros @returns the account; null for none */
export function readSiteAccount(written: string): SiteAccount | null {
  if (written === HOUSE) return HOUSE;
  return /^0*[1-9]\d{0,5}$/.test(written) ? accountNumbered(Number(written)) : null;
}

/** @param name of any account @returns true for one of a site */
export function isSiteAccount(name: string): name is SiteAccount {
  return readSiteAccount(name) === name;
}

/** @param name of any account @returns true for a person's */
export function isTenant(name: string): boolean {
  return name !== HOUSE && isSiteAccount(name);
}

/** Decoder of {@link accountNumber}. */
export function siteAccountDecoder(value: unknown): SiteAccount {
  return accountNumbered(count(MAX_NUMBER)(value));
}
