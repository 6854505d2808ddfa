/**
 * The payment reference of an account. It stays the same on every bill, so that a standing order keeps working,
 * and it includes the ledger, so that several buildings can share a bank account.
 *
 * @source ISO 11649; docs/reference/bills.md, "Payment reference"
 */

import { hashOf } from "../../core/hash.ts";
import { checkDigits } from "../../input/bankIdentifiers.ts";

const LEDGER_DIGITS = 4;
const ACCOUNT_DIGITS = 8;
/** Payers copy the spaces of the printed form, and banks break long texts at any position. */
const REFERENCE = new RegExp(`R\\s*F(?:[\\s.-]*\\d){${2 + LEDGER_DIGITS + ACCOUNT_DIGITS}}`, "gi");

/**
 * Returns an account's reference without spaces: `RF`, two check digits, four digits for the ledger and eight
 * for the account.
 *
 * @param account an account number, or `house`
 */
export function paymentReference(chainId: string, account: string): string {
  const isNumber = /^\d+$/.test(account) && account.length <= ACCOUNT_DIGITS;
  const own = isNumber ? account.padStart(ACCOUNT_DIGITS, "0") : digitsOf(account, ACCOUNT_DIGITS);
  const body = `${digitsOf(chainId, LEDGER_DIGITS)}${own}`;
  return `RF${checkDigits("RF", body)}${body}`;
}

/**
 * Finds the references of this form with correct check digits in a payment's text or end-to-end id. Compare
 * them with {@link paymentReference}, because they may belong to another ledger.
 */
export function paymentReferencesIn(text: string): readonly string[] {
  const found = (text.match(REFERENCE) ?? []).map((written) => written.replace(/\D/g, ""));
  return [...new Set(found)]
    .filter((digits) => checkDigits("RF", digits.slice(2)) === digits.slice(0, 2))
    .map((digits) => `RF${digits}`);
}

function digitsOf(text: string, count: number): string {
  const hash = BigInt(`0x${hashOf(new TextEncoder().encode(text))}`);
  return `${hash % 10n ** BigInt(count)}`.padStart(count, "0");
}
