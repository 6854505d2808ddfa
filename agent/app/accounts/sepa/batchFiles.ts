/** Keeps a record of every SEPA file that was created, so that no amount is collected or paid out twice. */

import { join } from "node:path";
import type { SepaBatch } from "../../../api/printed/sepa.ts";
import { type AccountsChange, namesIn, stageJson } from "../../../config/stored/accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "../../../config/stored/tenantsFile.ts";
import { hashOf } from "../../../core/hash.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/sepa`;
const NAME = /^\d+\.json$/;
/** Large enough for an order for each of the most accounts that a site can have. */
const MAX_BATCH_BYTES = 4_194_304;

/**
 * Reads all batches, oldest first.
 *
 * @throws BillingError `SEPA_RECORD_DAMAGED` if one is damaged or missing, because its orders could be repeated
 */
export async function readBatches(dataDirectory: string): Promise<readonly SepaBatch[]> {
  const count = await countBatches(dataDirectory);
  const batches: SepaBatch[] = [];
  for (let number = 1; number <= count; number += 1) {
    const path = join(dataDirectory, pathOf(number));
    const saved = await readInputFile(path, MAX_BATCH_BYTES)
      .then((bytes) => JSON.parse(Buffer.from(bytes).toString()))
      .catch(() => null);
    if (saved?.batch?.number !== number || saved.checksum !== checksumOf(saved.batch))
      throw new BillingError("SEPA_RECORD_DAMAGED", { why: msg`${path} is missing or damaged` });
    batches.push(saved.batch);
  }
  return batches;
}

export async function countBatches(dataDirectory: string): Promise<number> {
  return (await namesIn(join(dataDirectory, DIRECTORY))).filter((name) => NAME.test(name)).length;
}

/** Records a new or a changed batch. Commit it before the file is handed out. */
export function stageBatch(change: AccountsChange, batch: SepaBatch): void {
  const fix = msg`name fewer accounts`;
  stageJson(change, pathOf(batch.number), null, { batch, checksum: checksumOf(batch) }, fix, MAX_BATCH_BYTES);
}

/**
 * Returns the batch with this number or message id.
 *
 * @throws BillingError `SEPA_FILE_UNKNOWN`
 */
export function batchNamed(batches: readonly SepaBatch[], name: string): SepaBatch {
  const batch = batches.find(({ number, id }) => name === id || name === `${number}`);
  if (batch === undefined)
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
