/** Keeps a record of every SEPA file that was created, so that no amount is collected or paid out twice. */

import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { SepaBatch } from "../../../api/printed/sepa.ts";
import { ACCOUNTS_DIRECTORY } from "../../../config/stored/tenantsFile.ts";
import { hashOf } from "../../../core/hash.ts";
import { createDurably, makeDirectoryDurably, replaceDurably } from "../../../files/durableFile.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";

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
    const path = pathOf(dataDirectory, number);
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
  const directory = directoryOf(dataDirectory);
  return existsSync(directory) ? (await readdir(directory)).filter((name) => NAME.test(name)).length : 0;
}

/**
 * Records a new batch durably. Call it before the file is handed out.
 *
 * @throws BillingError `SEPA_BUSY` if another batch was recorded since this one was planned
 */
export async function saveBatch(dataDirectory: string, batch: SepaBatch): Promise<void> {
  await makeDirectoryDurably(directoryOf(dataDirectory));
  if (!(await createDurably(pathOf(dataDirectory, batch.number), textOf(batch))))
    throw new BillingError("SEPA_BUSY", { why: msg`file ${batch.number} has just been created` });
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
 * Records that the bank will not execute orders of a batch, so that the next batch can contain them again.
 *
 * @param name the batch's number or message id
 * @param accounts whose orders to cancel; all orders if it is empty
 * @throws BillingError `SEPA_FILE_UNKNOWN`
 */
export async function cancelBatch(
  dataDirectory: string,
  name: string,
  accounts: readonly string[] = [],
): Promise<SepaBatch> {
  const batch = batchNamed(await readBatches(dataDirectory), name);
  const absent = accounts.find((account) => batch.orders.every((order) => order.account !== account));
  if (absent !== undefined)
    throw new BillingError("SEPA_FILE_UNKNOWN", {
      why: msg`SEPA file ${batch.number} has no order for account ${absent}`,
    });
  const orders = batch.orders.map((order) =>
    accounts.length === 0 || accounts.includes(order.account) ? { ...order, isCancelled: true } : order,
  );
  await replaceDurably(pathOf(dataDirectory, batch.number), textOf({ ...batch, orders }));
  return { ...batch, orders };
}

function textOf(batch: SepaBatch): string {
  return `${JSON.stringify({ batch, checksum: checksumOf(batch) })}\n`;
}

function checksumOf(batch: SepaBatch): string {
  return hashOf(Buffer.from(JSON.stringify(batch)));
}

function directoryOf(dataDirectory: string): string {
  return join(dataDirectory, ACCOUNTS_DIRECTORY, "sepa");
}

function pathOf(dataDirectory: string, number: number): string {
  return join(directoryOf(dataDirectory), `${number}.json`);
}
