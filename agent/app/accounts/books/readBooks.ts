/** Gathers what is recorded about the accounts, and turns it into open items. */

import type { AccountItemsView } from "../../../api/printed/books.ts";
import type { SepaBatch } from "../../../api/printed/sepa.ts";
import { mapPausably, pause, withPauses } from "../../../base/pausable.ts";
import { conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
import { readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { readBankRows } from "../../../config/stored/bankRowsFiles.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import { groupsOf } from "../bills/priceLines.ts";
import { readBatches } from "../sepa/batchFiles.ts";
import { type AccountItems, type AccountRecords, type ItemTerms, openItemsOf, openSum } from "./openItems.ts";

/** A bill is usually paid after the next one's period has begun, so two suffice for an account that pays in time. */
const NEWEST_BILLS = 2;

/** The items of an account. `isComplete` is false if payments since its newest bill may be unknown. */
export type AccountBooks = AccountItems & { readonly isComplete: boolean };

/**
 * Reads the records of some accounts, with their recent bills.
 *
 * @throws BillingError `BILL_FILE_LOST`, `SEPA_RECORD_DAMAGED`; FileError
 */
export async function readRecords(
  accounting: Accounting,
  accounts: readonly string[] = accounting.recipients,
  batches?: readonly SepaBatch[],
): Promise<readonly AccountRecords[]> {
  const { issued } = accounting;
  const recordsOf = await readRecordsWithoutBills(accounting, batches);
  const records: AccountRecords[] = [];
  for (const account of accounts)
    records.push({ ...recordsOf(account), bills: await issued.recent(issued.current(account)) });
  return records;
}

/** Reads the records that all accounts share a file for, and returns a function that looks up one account's. */
export async function readRecordsWithoutBills(
  accounting: Pick<Accounting, "dataDirectory" | "movements">,
  batches?: readonly SepaBatch[],
): Promise<(account: string) => Omit<AccountRecords, "bills">> {
  const { dataDirectory } = accounting;
  const { movements, knownFromMs } = await accounting.movements();
  const orders = (batches ?? (await readBatches(dataDirectory))).flatMap((batch) =>
    batch.orders.map((order) => ({ ...order, batch })),
  );
  const ownMovements = byAccount(movements);
  const ownOrders = byAccount(orders);
  const ownRows = byAccount(await readBankRows(dataDirectory));
  return (account) => ({
    account,
    knownFromMs,
    movements: ownMovements(account),
    orders: ownOrders(account),
    bankRows: ownRows(account),
  });
}

/** Like {@link readRecords}, but returns the open items in today's currency. */
export async function readBooks(
  ...[accounting, ...rest]: Parameters<typeof readRecords>
): Promise<readonly AccountBooks[]> {
  const terms = { ...accounting, today: todayOf(accounting), digits: accounting.settings.digits };
  const all = await readRecords(accounting, ...rest);
  return withPauses(mapPausably(all, (records) => booksOf(records, terms), { every: 10 }));
}

/**
 * Like {@link readBooks}, for a caller that needs only what is open. A bill's closing balance includes everything
 * before it, so older bills are read only for an account that still has an amount open from their time.
 */
export async function readOpenBooks(
  accounting: Accounting,
  accounts: readonly string[] = accounting.recipients,
  batches?: readonly SepaBatch[],
): Promise<readonly AccountBooks[]> {
  const { issued } = accounting;
  const terms = { ...accounting, today: todayOf(accounting), digits: accounting.settings.digits };
  const recordsOf = await readRecordsWithoutBills(accounting, batches);
  const books: AccountBooks[] = [];
  for (const account of accounts) {
    await pause();
    const booksFrom = async (entries: readonly BillEntry[]) =>
      booksOf({ ...recordsOf(account), bills: await issued.recent(entries) }, terms);
    const current = issued.current(account);
    const newest = await booksFrom(current.slice(-NEWEST_BILLS));
    const isOlderOpen = newest.items.some(
      ({ kind, openCents }) => kind === "brought-forward" && openCents !== 0,
    );
    // Each amount in a former currency is rounded on its own, so the sum depends on the list.
    const needsAll =
      current.length > NEWEST_BILLS && (isOlderOpen || conversionsOf(accounting.settings).length > 0);
    books.push(needsAll ? await booksFrom(current) : newest);
  }
  return books;
}

export function booksOf(records: AccountRecords, terms: ItemTerms): AccountBooks {
  return {
    ...openItemsOf(records, terms),
    isComplete: (records.bills.at(-1)?.figures.toMs ?? Number.POSITIVE_INFINITY) >= records.knownFromMs,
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

/** Returns a function that looks up the things of one account. */
export function byAccount<Thing extends { readonly account: string | null }>(
  things: readonly Thing[],
): (account: string) => readonly Thing[] {
  const groups = new Map(groupsOf(things, ({ account }) => `${account}`).map((own) => [own[0].account, own]));
  return (account) => groups.get(account) ?? [];
}
