/** Compares who receives a payment with who received the previous one. */

import type { Bill } from "../../api/printed/bills.ts";

type WithTerms = Pick<Bill, "terms"> | null | undefined;
type BankAccount = { readonly name: string; readonly iban: string };

/** `former` is set if the previous bill or file named another holder or IBAN. */
export type Payee = BankAccount & { readonly former: BankAccount | null };

export function payeeAfter({ name, iban }: BankAccount, before?: BankAccount | null): Payee {
  const isChanged = before && (before.name !== name || before.iban !== iban);
  return { name, iban, former: isChanged ? { name: before.name, iban: before.iban } : null };
}

/** Returns null if the bill names no bank account. */
export function payeeOfBill(bill: WithTerms, previous: WithTerms): Payee | null {
  const account = accountOn(bill);
  return account && payeeAfter(account, accountOn(previous));
}

function accountOn(bill: WithTerms): BankAccount | null {
  return bill?.terms?.iban ? { name: bill.terms.holder, iban: bill.terms.iban } : null;
}
