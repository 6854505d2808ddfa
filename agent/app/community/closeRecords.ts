/**
 * Decides which records of a member are closed. The others give the same open debts and sums as those of all years.
 *
 * The open records are the payments since the second newest bill began, the open items of older bills, and the last
 * orders. A waiting order keeps everything after it open. A return, a reversal or a change of currency keeps 400 days
 * open.
 *
 * @source docs/reference/accounts.md, "Files"
 */

import { groupsOf } from "../../base/groupsOf.ts";
import { conversionsOf } from "../../config/policy/datedSettings.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { nullIfLost } from "../accounts/bills/billFiles.ts";
import type { IssuedSeries } from "../accounts/bills/issuedSeries.ts";
import {
  EARLY_PAYMENT_MS,
  isOf,
  isReturn,
  type LinkedOrder,
  linkOrders,
} from "../accounts/books/linkOrders.ts";
import type { Movement } from "../accounts/books/movement.ts";
import { NEWEST_BILLS, newestItems } from "../accounts/books/newestItems.ts";
import { type ItemTerms, type MoneyRecords, openItemsOf } from "../accounts/books/openItems.ts";
import { isReversal } from "../accounts/books/reservedTexts.ts";
import { lastAcceptedDebit } from "../accounts/sepa/mandateHistory.ts";

/** The records of a member that are not closed. */
export type OpenRecords = GivenRecords & {
  /** No record from this time on is closed. */
  readonly fromMs: number;
};

/** `olderBill` is the number of the last bill that `olderItems` include. */
type GivenRecords = MoneyRecords & { readonly olderBill?: number | undefined };

export type Closing = { readonly issued: IssuedSeries; readonly terms: ItemTerms };

/** Returns true for a movement that can open a cleared bill again. */
export function takesBack(movement: Movement): boolean {
  return isReturn(movement) || isReversal(movement);
}

/**
 * Leaves out what is closed.
 *
 * @param records those of all years, or an earlier result with everything that was recorded since. In that case, the
 *   result is valid only if its `fromMs` is not earlier than before.
 */
export async function closeRecords(records: GivenRecords, { issued, terms }: Closing): Promise<OpenRecords> {
  const { account, movements, orders, bankRows } = records;
  const current = issued.current(account);
  const recentFromMs = issued.recentFromMs(account);
  // In these two cases, only the recent bills themselves show which of them are open.
  const needsRecent =
    conversionsOf(terms.settings).length > 0 ||
    movements.some((one) => one.atMs >= recentFromMs && takesBack(one));
  const newestFromMs = current.length <= NEWEST_BILLS ? 0 : issued.startMs(current.at(-NEWEST_BILLS));
  const links = linkOrders(records);
  const fromMs = Math.min(
    newestFromMs,
    needsRecent ? recentFromMs : newestFromMs,
    ...links.orders.flatMap(({ state, batch }) =>
      state === "waiting" ? batch.createdMs - EARLY_PAYMENT_MS : [],
    ),
  );
  const isRecent = (one: Movement | null) => one !== null && one.atMs >= fromMs;
  const last = lastOrders(links.orders);
  const open = links.orders.map(
    (one) =>
      one.batch.createdMs >= fromMs || last.has(one) || isRecent(one.payment) || isRecent(one.returned),
  );
  const linked = new Set([
    ...links.orders.flatMap(({ payment, returned }, at) => (open[at] ? [payment, returned] : [])),
    ...[...links.undone].flatMap(([back, original]) => (isRecent(back) ? original : [])),
  ]);
  const kept = movements.filter((one) => isRecent(one) || linked.has(one));
  return {
    account,
    knownFromMs: 0,
    fromMs,
    movements: kept,
    orders: orders.filter((_, at) => open[at]),
    bankRows: bankRows.filter((row) => row.order !== null && kept.some((one) => isOf(one, row))),
    ...(!needsRecent && (await olderItems(records, current, { issued, terms }).catch(nullIfLost))),
  };
}

/** The next order is compared with the last one, and a debit with the last one under its mandate. */
function lastOrders(orders: readonly LinkedOrder[]): ReadonlySet<LinkedOrder | undefined> {
  const debits = orders.filter(({ mandate }) => mandate !== null);
  return new Set([
    orders.findLast(({ isCancelled }) => !isCancelled),
    ...groupsOf(debits, ({ mandate }) => `${mandate?.date}`).map(lastAcceptedDebit),
  ]);
}

/** Finds what was open of the bills before the newest ones, at the end of their time. */
async function olderItems(
  records: GivenRecords,
  current: readonly BillEntry[],
  { issued, terms }: Closing,
): Promise<Pick<OpenRecords, "olderItems" | "olderBill">> {
  const older = current.slice(0, -NEWEST_BILLS);
  const last = older.at(-1);
  if (last === undefined) return {};
  const added = older.slice(older.findIndex(({ number }) => number === records.olderBill) + 1);
  const itemsThen = async () => {
    const endMs = (await issued.read(last)).figures.toMs;
    const then = { ...records, movements: records.movements.filter(({ atMs }) => atMs < endMs) };
    return records.olderItems === undefined
      ? (await newestItems(issued, older, then, terms)).items
      : openItemsOf({ ...then, bills: await issued.recent(added) }, terms).items;
  };
  const items = added.length === 0 ? (records.olderItems ?? []) : await itemsThen();
  const recentFromMs = issued.recentFromMs(records.account);
  const open = new Map(items.flatMap((item) => (item.openCents === 0 ? [] : [[item.bill, item]])));
  // Payments clear the bills in the order of their periods.
  const listed = older.flatMap(
    (entry) => (issued.startMs(entry) >= recentFromMs && open.get(entry.number)) || [],
  );
  return {
    olderBill: last.number,
    olderItems: listed.map((item) => ({ ...item, cents: item.openCents, clearedBy: [] })),
  };
}
