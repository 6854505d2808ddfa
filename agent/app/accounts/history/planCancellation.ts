/**
 * Plans to cancel a bill, or to take that back. The correction has the opposite of its period's charges.
 *
 * @source docs/reference/accounts.md, "History"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import type { Plan } from "../../plan.ts";
import type { Accounting } from "../accounting.ts";
import { issuedNumbering } from "../bills/numbering.ts";
import { ONLY_OPEN } from "../books/accountRecords.ts";
import { linkOrders } from "../books/linkOrders.ts";
import { signedAmountText } from "../books/reviewAdvice.ts";
import { openCents } from "../document/billDocument.ts";
import { notUndone } from "./historyError.ts";

/** `isSigned` is true if the ledger records the new bills. @throws HistoryError `HISTORY_NOT_UNDONE` */
export async function planCancellation(
  accounting: Accounting,
  number: number,
): Promise<Plan<readonly string[]> & { readonly isSigned: boolean }> {
  const { issued, recipients } = accounting;
  const printed = printedNumber(await issuedNumbering(issued), number);
  const entry = recipients.flatMap((account) => issued.current(account)).find((one) => one.number === number);
  if (entry === undefined)
    throw notUndone(msg`no recipient has a bill ${printed}, or a correction has replaced it`);
  const cancelled = await issued.read(entry);
  const {
    bills,
    commit,
    onLedger,
    preview: run,
  } = await accounting.planBills({
    named: [entry.account],
    period: { from: entry.from, to: entry.to },
    corrects: true,
    cancels: number,
    mayOmitIssuer: true,
  });
  if (run.doubts.length > 0)
    throw notUndone(
      msg`the values of bill ${printed} have become doubtful`,
      msg`import a corrected file first`,
    );

  const added = bills.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
  const correction = added.find(
    ({ corrects, cancels }) => corrects === number && cancels !== cancelled.cancels,
  );
  if (correction === undefined)
    throw notUndone(
      msg`bill ${printed} has no charges for its time, or the gateway no longer has that time`,
      msg`enter an adjustment instead`,
    );
  const preview = [
    correction.cancels === undefined
      ? msg`the time of bill ${printed} of account ${entry.account} is charged again`
      : msg`the time of bill ${printed} of account ${entry.account} is no longer charged; adjustments and amounts for earlier bills stay`,
    ...added.map(newBillText),
    ...(await waitingOrderTexts(accounting, entry.account, number)),
    msg`send the new bills to their recipient as you send all bills`,
  ];
  return { preview, commit, isSigned: onLedger !== null };
}

function newBillText({ number, corrects, figures, paymentsSince = [], style }: Bill): string {
  const total = signedAmountText(figures.totalCents, style);
  const due = signedAmountText(openCents({ ...figures, paymentsSince }), style);
  return msg`bill ${printedNumber(style, number)} replaces bill ${printedNumber(style, corrects)}, with a total of ${total} and an amount due of ${due}`;
}

/** An order for a later bill includes the amounts of the earlier ones. */
async function waitingOrderTexts(
  accounting: Accounting,
  account: string,
  number: number,
): Promise<readonly string[]> {
  const { orders } = linkOrders((await accounting.records(ONLY_OPEN)).of(account));
  return orders
    .filter(({ state, bill }) => state === "waiting" && Number(bill) >= number)
    .map(
      ({ batch }) =>
        msg`SEPA file ${batch.number} has an order for the former amount, and this does not stop it`,
    );
}
