/** Words the list of differences for a saved change, a run of bills and the review. */

import type { Finding } from "../../../api/printed/booksReview.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import type { DifferenceList } from "../accountingViews.ts";
import { timeOf } from "../books/movement.ts";
import { correctCommand, signedAmountText } from "../books/reviewAdvice.ts";
import type { Difference } from "./findDifferences.ts";
import type { RunBill } from "./planRun.ts";

/** A changed price can concern thousands of bills, and only the review names all of them. */
const MAX_NAMED_BILLS = 20;

/** @param planned the bills of a run, whose new ones settle some of the differences */
export function differenceList(
  differences: readonly Difference[],
  planned: readonly RunBill[] = [],
): DifferenceList {
  const added = planned.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
  const replaced = new Set(added.map(({ corrects }) => corrects));
  const billedTo = new Map(added.map(({ account, figures }) => [account, figures.toMs]));
  const open = differences.filter(({ bill }) => !replaced.has(bill.number));

  const textOf = (one: Difference) => {
    const isInRun = one.isCarried && (billedTo.get(one.bill.account) ?? 0) > one.bill.figures.toMs;
    return `${differenceText(one)}; ${isInRun ? msg`a new bill of this run settles that` : adviceOn(one)}`;
  };
  const unnamed = open.length - MAX_NAMED_BILLS;
  const correctable = open.filter(({ kind }) => kind !== "unknown" && kind !== "cancelled");
  return {
    texts: [
      ...open.slice(0, MAX_NAMED_BILLS).map(textOf),
      ...(unnamed > 0
        ? [msg`${unnamed} more bills no longer match; the review of the accounts lists all`]
        : []),
    ],
    periods: groupsOf(correctable.map(daysOf), ({ from, to }) => `${from} ${to}`).map(([days]) => days),
  };
}

/** Lists the differences that a saved change may have caused. */
export async function recentDifferences(accounting: Accounting): Promise<DifferenceList> {
  return differenceList(await accounting.differences("recent"));
}

export async function differenceFindings(accounting: Accounting): Promise<Finding[]> {
  return (await accounting.differences("all")).map((one) => {
    const { bill, kind, cents, taxCents } = one;
    const text = `${differenceText(one)}; ${adviceOn(one)}.`;
    const command = kind === "cancelled" ? undoCommand(bill) : correctCommand(bill);
    return {
      kind: "outdated-bill",
      account: bill.account,
      name: accounting.tenants[bill.account as SiteAccount]?.name ?? "",
      bill: bill.number,
      cents: Math.abs(cents || taxCents),
      currency: bill.style.currency,
      what: text.replace(/^./, (first) => first.toUpperCase()),
      changes: [],
      commands: kind === "unknown" ? [] : [command],
    };
  });
}

function undoCommand({ style, number }: Difference["bill"]): string {
  return `edso books undo bill-${printedNumber(style, number)}`;
}

function differenceText({ bill, kind, cents, taxCents, why }: Difference): string {
  const { account, style } = bill;
  const number = printedNumber(style, bill.number ?? 0);
  const [amount, tax] = [cents, taxCents].map(
    (one) => `${one > 0 ? "+" : ""}${signedAmountText(one, style)}`,
  );
  switch (kind) {
    case "charges":
      return msg`bill ${number} of account ${account} no longer matches its inputs: its total changes by ${amount} and its VAT by ${tax}`;
    case "opening-balance":
      return msg`bill ${number} of account ${account} no longer matches its inputs: the opening balance changes by ${amount}`;
    case "cancelled":
      return msg`the inputs of bill ${number} of account ${account} have changed, but its time is cancelled`;
    case "tax-status":
      return msg`bill ${number} of account ${account} states another tax status than the seller had at that time`;
    case "unknown":
      return msg`bill ${number} of account ${account} cannot be compared with its inputs, because ${why}`;
    default:
      return kind satisfies never;
  }
}

function adviceOn({ kind, isCarried }: Difference): string {
  if (kind === "unknown") return msg`the bill stays as it is until you have put that right`;
  if (kind === "cancelled") return msg`undo the cancellation to charge that time again`;
  return isCarried
    ? msg`correct the bill, or the account's next bill settles the difference`
    : msg`correct the bill, because no later bill settles that`;
}

function daysOf({ bill }: Difference): DifferenceList["periods"][number] {
  const { fromMs, toMs } = bill.figures;
  return { from: dateAt(timeOf(bill), fromMs), to: laterDate(dateAt(timeOf(bill), toMs - 1), 1) };
}
