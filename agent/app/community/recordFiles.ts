/** Reads some of a community's payments, SEPA orders and bank rows. It holds only one whole file in memory. */

import { type BankRow, readBankYear } from "../../config/stored/bankRowsFiles.ts";
import { recordsByAccount, type Since } from "../accounts/books/accountRecords.ts";
import { EARLY_PAYMENT_MS } from "../accounts/books/linkOrders.ts";
import type { Movement } from "../accounts/books/movement.ts";
import type { MoneyRecords } from "../accounts/books/openItems.ts";
import { type RecordedOrder, readBatch, recordedOrders } from "../accounts/sepa/batchFiles.ts";
import { readMovements } from "./communityPayments.ts";

/** The numbers of lists of payments and of SEPA files, and the years of the bank's rows. */
export type RecordFiles = {
  readonly lists: readonly number[];
  readonly batches: readonly number[];
  readonly years: readonly string[];
};

/** Returns the numbers of a series of files. */
export function numbersOf(files: readonly unknown[]): readonly number[] {
  return files.map((_, at) => at + 1);
}

/** Each order comes with its payment and its rows. @throws BillingError `SEPA_RECORD_DAMAGED`; FileError */
export async function readRecordFiles(
  dataDirectory: string,
  { lists, batches, years }: RecordFiles,
  since: Since,
): Promise<(account: string) => MoneyRecords> {
  const movements: Movement[][] = [];
  const orders: RecordedOrder[][] = [];
  const rows: BankRow[][] = [];
  for (const number of lists)
    movements.push(
      (await readMovements(dataDirectory, number)).filter(
        (one) => one.atMs >= since(one.account) - EARLY_PAYMENT_MS,
      ),
    );
  for (const number of batches)
    orders.push(
      recordedOrders(await readBatch(dataDirectory, number)).filter(
        ({ account, batch }) => batch.createdMs >= since(account),
      ),
    );
  for (const year of years)
    rows.push(
      (await readBankYear(dataDirectory, year)).filter(
        ({ account, date }) => account !== null && Date.parse(date) >= since(account) - EARLY_PAYMENT_MS,
      ),
    );
  return recordsByAccount({
    knownFromMs: 0,
    movements: movements.flat(),
    orders: orders.flat(),
    bankRows: rows.flat(),
  });
}
