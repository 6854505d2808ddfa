/** Keeps a record of every SEPA file that was created, so that no amount is collected or paid out twice. */

import { join } from "node:path";
import type { SepaBatch, SepaOrder } from "../../../api/printed/sepa.ts";
import { type AccountsChange, stageJson } from "../../../config/stored/accountsJsonFile.ts";
import { countNumbered, numberedVersions } from "../../../config/stored/numberedFiles.ts";
import { ACCOUNTS_DIRECTORY } from "../../../config/stored/tenantsFile.ts";
import { hashOf } from "../../../core/hash.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/sepa`;
/** Large enough for an order for each of the most accounts that a site can have. */
const MAX_BATCH_BYTES = 4_194_304;

/** A batch without its orders. `count` and `cents` leave out the cancelled ones, and a lost file has none at all. */
export type BatchSummary = Omit<SepaBatch, "orders"> & {
  readonly date: string;
  readonly count: number;
  readonly cents: number;
  readonly isLost: boolean;
};

export type RecordedOrder = SepaOrder & { readonly batch: BatchSummary };

/** Reads all batches, oldest first. @throws as {@link readBatch} */
export async function readBatches(dataDirectory: string): Promise<readonly SepaBatch[]> {
  const count = await countBatches(dataDirectory);
  const batches: SepaBatch[] = [];
  for (let number = 1; number <= count; number += 1) batches.push(await readBatch(dataDirectory, number));
  return batches;
}

/** @throws BillingError `SEPA_RECORD_DAMAGED` if it is damaged or missing, because its orders could be repeated */
export async function readBatch(dataDirectory: string, number: number): Promise<SepaBatch> {
  const path = join(dataDirectory, pathOf(number));
  const saved = await readInputFile(path, MAX_BATCH_BYTES)
    .then((bytes) => JSON.parse(Buffer.from(bytes).toString()))
    .catch(() => null);
  if (saved?.batch?.number !== number || saved.checksum !== checksumOf(saved.batch))
    throw new BillingError("SEPA_RECORD_DAMAGED", { why: msg`${path} is missing or damaged` });
  return saved.batch;
}

export function countBatches(dataDirectory: string): Promise<number> {
  return countNumbered(join(dataDirectory, DIRECTORY));
}

/** Returns a text for each batch, which changes with its file. */
export function batchVersions(dataDirectory: string): Promise<readonly string[]> {
  return numberedVersions(join(dataDirectory, DIRECTORY));
}

export function summaryOf({ orders, ...head }: SepaBatch): BatchSummary {
  const live = orders.filter(({ isCancelled }) => !isCancelled);
  return {
    ...head,
    date: orders[0]?.date ?? head.createdOn,
    count: live.length,
    cents: live.reduce((sum, { cents }) => sum + cents, 0),
    isLost: orders.length === 0,
  };
}

export function recordedOrders(batch: SepaBatch): RecordedOrder[] {
  const summary = summaryOf(batch);
  return batch.orders.map((order) => ({ ...order, batch: summary }));
}

/** Records a new or a changed batch. Commit it before the file is handed out. */
export function stageBatch(change: AccountsChange, batch: SepaBatch): void {
  const fix = msg`name fewer accounts`;
  stageJson(change, pathOf(batch.number), null, { batch, checksum: checksumOf(batch) }, fix, MAX_BATCH_BYTES);
}

/**
 * Reads the batch with this number or message id. A message id contains the number.
 *
 * @throws BillingError `SEPA_FILE_UNKNOWN`, `SEPA_RECORD_DAMAGED`
 */
export async function readNamedBatch(dataDirectory: string, name: string): Promise<SepaBatch> {
  const number = Number(/\d+/.exec(name)?.[0]);
  const isKnown = number >= 1 && number <= (await countBatches(dataDirectory));
  const batch = isKnown ? await readBatch(dataDirectory, number) : null;
  if (batch === null || (name !== batch.id && name !== `${number}`))
    throw new BillingError("SEPA_FILE_UNKNOWN", { why: msg`there is no SEPA file ${name}` });
  return batch;
}

/**
 * Marks orders that the bank will not execute, so that the next batch can contain them again.
 *
 * @param accounts whose orders to cancel; all orders if it is empty
 * @throws BillingError `SEPA_FILE_UNKNOWN`
 */
export function withCancelled(batch: SepaBatch, accounts: readonly string[]): SepaBatch {
  const absent = accounts.find((account) => batch.orders.every((order) => order.account !== account));
  if (absent !== undefined)
    throw new BillingError("SEPA_FILE_UNKNOWN", {
      why: msg`SEPA file ${batch.number} has no order for account ${absent}`,
    });
  const orders = batch.orders.map((order) =>
    accounts.length === 0 || accounts.includes(order.account) ? { ...order, isCancelled: true } : order,
  );

  return { ...batch, orders };
}

function checksumOf(batch: SepaBatch): string {
  return hashOf(Buffer.from(JSON.stringify(batch)));
}

function pathOf(number: number): string {
  return `${DIRECTORY}/${number}.json`;
}
