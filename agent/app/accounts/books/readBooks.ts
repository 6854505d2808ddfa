/** Turns what is recorded about the accounts into open items. */

import type { AccountItemsView } from "../../../api/printed/books.ts";
import { pause } from "../../../base/pausable.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import { readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import { byAccount, ONLY_OPEN, type Records } from "./accountRecords.ts";
import { newestItems } from "./newestItems.ts";
import {
  type AccountItems,
  type AccountRecords,
  type ItemTerms,
  type MoneyRecords,
  openItemsOf,
  openSum,
} from "./openItems.ts";

/** The items of an account. `isComplete` is false if payments since its newest bill may be unknown. */
export type AccountBooks = AccountItems & { readonly isComplete: boolean };

/**
 * Reads the items of the accounts' recent bills, in today's currency.
 *
 * @throws BillingError `BILL_FILE_LOST`, `SEPA_RECORD_DAMAGED`; FileError
 */
export async function readBooks(
  accounting: Accounting,
  accounts: readonly string[] = accounting.recipients,
): Promise<readonly AccountBooks[]> {
  const { issued } = accounting;
  const wanted = new Set(accounts);
  const records = await accounting.records((one) =>
    wanted.has(one) ? issued.recentFromMs(one) : ONLY_OPEN(one),
  );
  const terms = itemTermsOf(accounting);
  const books: AccountBooks[] = [];
  for (const account of accounts) {
    await pause();
    const bills = await issued.recent(issued.current(account));
    books.push(booksOf({ ...records.of(account), olderItems: undefined, bills }, terms));
  }
  return books;
}

/** Like {@link readBooks}, for a caller that needs only what is open. */
export async function readOpenBooks(
  accounting: Accounting,
  records: Records,
  accounts: readonly string[] = accounting.recipients,
): Promise<readonly AccountBooks[]> {
  const { issued } = accounting;
  const terms = itemTermsOf(accounting);
  const books: AccountBooks[] = [];
  for (const account of accounts) {
    await pause();
    const own = records.of(account);
    books.push(completed(await newestItems(issued, issued.current(account), own, terms), own));
  }
  return books;
}

export function booksOf(records: AccountRecords, terms: ItemTerms): AccountBooks {
  return completed(openItemsOf(records, terms), records);
}

export function itemTermsOf(accounting: Pick<Accounting, "settings" | "round" | "nowMs">): ItemTerms {
  const { settings, round } = accounting;
  return { settings, round, today: todayOf(accounting), digits: settings.digits };
}

function completed(items: AccountItems, { knownFromMs }: MoneyRecords): AccountBooks {
  return {
    ...items,
    isComplete: (items.bills.at(-1)?.figures.toMs ?? Number.POSITIVE_INFINITY) >= knownFromMs,
  };
}

/** Describes the items of some accounts, with the orders and adjustments that belong to them. */
export async function accountItemsViews(
  accounting: Accounting,
  accounts?: readonly string[],
): Promise<AccountItemsView[]> {
  const { settings, tenants, issued, round } = accounting;
  const today = todayOf(accounting);
  const waiting = byAccount(await issued.unbilled(await readAdjustments(accounting.dataDirectory)));
  return (await readBooks(accounting, accounts)).map(({ account, items, orders, billedCents }) => ({
    account,
    name: tenants[account as SiteAccount]?.name ?? "",
    balanceCents: openSum(items),
    billedCents,
    items: [...items],
    orders: orders
      .filter(({ state, date }) => state === "waiting" || date >= (items[0]?.date ?? ""))
      .map(({ endToEndId, batch: { number: file, kind }, bill, date, cents, state }) => {
        return { endToEndId, file, kind, bill, date, cents, state };
      }),
    adjustments: waiting(account).map(({ number, date, microCoins, text }) => {
      return {
        number,
        date,
        text,
        cents: round(converted(settings, BigInt(microCoins), date, today), settings),
      };
    }),
  }));
}
