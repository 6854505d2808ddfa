/**
 * Completes the rows of a statement from the SEPA files that they refer to.
 *
 * @source docs/reference/bank-files.md, "Rows of SEPA files"
 */

import type { SepaBatch, SepaOrder } from "../../../api/printed/sepa.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { StatementRow } from "../bank/statement.ts";
import { centsIn } from "../document/billDocument.ts";
import { countBatches, readBatch } from "../sepa/batchFiles.ts";
import { MAX_FEE, type PayerAccount, type QuestionReason } from "./importPlan.ts";

export const MICRO_PER_CENT = 10_000n;
const ORDER_ID = /RF\d{1,23}-[DP]\d{1,9}-\d{1,9}/g;
/** Matches a file's message id, and the number of one of its days. */
const MESSAGE_ID = /((?:DEBIT|PAYOUT)S-\d{1,9}-\d{8}-\d{6})(?:-(\d{1,3}))?/;

export type OrderRow = StatementRow & {
  /** The order that the row executes or returns. */
  readonly order?: SepaOrder;
  /** For a part of a collective booking, the day on which its SEPA file was created. */
  readonly orderedOn?: string;
  /** Why the row must not be booked without an answer. */
  readonly doubt?: QuestionReason;
};

/**
 * Reads the SEPA files that rows name, newest first, until it has found those of all rows. It keeps each lost one too.
 *
 * @throws BillingError `SEPA_RECORD_DAMAGED`
 */
export async function readNamedBatches(
  dataDirectory: string,
  rows: readonly StatementRow[],
): Promise<readonly SepaBatch[]> {
  const found: SepaBatch[] = [];
  let unresolved = rows.map(idsIn).filter((ids) => ids.length > 0);
  for (let number = await countBatches(dataDirectory); number > 0 && unresolved.length > 0; number -= 1) {
    const batch = await readBatch(dataDirectory, number);
    const own = new Set([batch.id, ...batch.orders.map(({ endToEndId }) => endToEndId)]);
    const left = unresolved.filter((ids) => !ids.some((id) => own.has(id)));
    if (left.length < unresolved.length || batch.orders.length === 0) found.unshift(batch);
    unresolved = left;
  }
  return found;
}

/** Returns a function that gives a returned debit its amount, and splits a collective booking into its orders. */
export function orderRows(
  batches: readonly SepaBatch[],
  rows: readonly StatementRow[],
): (row: StatementRow, maySplit: boolean) => readonly OrderRow[] {
  if (batches.length === 0) return (row) => [row];
  const files = new Map(batches.map((batch) => [batch.id, batch]));
  const orders = new Map(batches.flatMap((batch) => batch.orders.map((one) => [one.endToEndId, one])));
  const orderOf = (row: StatementRow) =>
    textOf(row)
      .match(ORDER_ID)
      ?.flatMap((id) => orders.get(id) ?? [])[0];
  const keyOf = (row: StatementRow) => `${orderOf(row)?.endToEndId} ${row.amount}`;
  const listed = new Set(rows.map(keyOf));
  return (row, maySplit) => {
    const order = orderOf(row);
    if (order !== undefined) return [{ ...withOriginal(row, order), order }];
    const [, id = "", day] = MESSAGE_ID.exec(textOf(row)) ?? [];
    const batch = files.get(id);
    if (batch === undefined || !maySplit || row.date === null) return [row];
    const parts = partsOf(row, batch, day);
    return parts === null || parts.some((part) => listed.has(keyOf(part)))
      ? [{ ...row, doubt: "collective-booking" }]
      : parts;
  };
}

/** Returns the end-to-end id in a row, if it has the form that edso gives an order of this account. */
export function orderIdIn(row: StatementRow, { references }: PayerAccount): string | undefined {
  return textOf(row)
    .match(ORDER_ID)
    ?.find((id) => references.some((one) => id.startsWith(`${one}-`)));
}

/** Returns the ways to read a row's order, or else its file. */
function idsIn(row: StatementRow): readonly string[] {
  const text = textOf(row);
  return text.match(ORDER_ID) ?? MESSAGE_ID.exec(text)?.slice(1, 2) ?? [];
}

/** Banks break their texts anywhere, so an identifier is also looked for without the spaces. */
function textOf({ reference, details, batchIds }: StatementRow): string {
  const written = `${reference}|${details}|${batchIds}`.toUpperCase();
  return `${written.replaceAll(" ", "")}|${written}`;
}

/** Returns a row for each order of the file or of its named day, or null if the row is not their total. */
function partsOf(row: StatementRow, batch: SepaBatch, day: string | undefined): readonly OrderRow[] | null {
  const unit = (row.amount ?? 0n) < 0n ? -MICRO_PER_CENT : MICRO_PER_CENT;
  const live = batch.orders.filter(({ isCancelled }) => !isCancelled);
  // The bank may have received the file before or after a cancellation, which can change the numbers of the days.
  const ofDay = (orders: readonly SepaOrder[]) =>
    day === undefined ? orders : (groupsOf(orders, ({ date }) => date)[Number(day) - 1] ?? []);
  const sent = ofDay(batch.orders);
  const choices = [sent.filter(({ isCancelled }) => !isCancelled), sent, ofDay(live)];
  const found = choices.find((orders) => orders.length > 0 && BigInt(centsIn(orders)) * unit === row.amount);
  if (found === undefined) return null;
  const isReturn = row.isReturn || unit > 0n !== (batch.kind === "debit");
  return found.map((order) => ({
    ...row,
    order,
    amount: BigInt(order.cents) * unit,
    fault: null,
    payer: order.party.name,
    reference: order.text,
    details: order.endToEndId,
    isReturn,
    originalAmount: null,
    orderedOn: batch.createdOn,
    ...((isReturn || found !== choices[0]) && { doubt: "collective-booking" }),
  }));
}

function withOriginal(row: StatementRow, { cents, mandate }: SepaOrder): OrderRow {
  const originalAmount = BigInt(cents) * MICRO_PER_CENT;
  const fee = -(row.amount ?? 0n) - originalAmount;
  if (mandate === null || row.originalAmount !== null || fee < 0n) return row;
  return { ...row, originalAmount, ...(fee > MAX_FEE && { doubt: "return-with-fee" }) };
}
