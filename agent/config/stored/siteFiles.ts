/** The files that `edso site` stores in a data directory. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { decode } from "../../core/codec.ts";
import {
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

/** The default directory for the keys of a site's GridAdmin. */
export const SITE_ADMIN_KEYS = "grid-admin";

/**
 * The latest signed list of metering points. The agent submits it at every start until it is included in a
 * block.
 */
export const POINTS_FILE_NAME = "points.tx";

/** The directory of a site's daily summaries, relative to the data directory. */
export const SUMMARIES_DIRECTORY = join(ACCOUNTS_DIRECTORY, "sheets");

/** Returns true if the gateway has imported a site's meters or has read its accounts. It needs no agent. */
export function keepsSiteAccounts(dataDirectory: string): boolean {
  return [POINTS_FILE_NAME, SUMMARIES_DIRECTORY].some((name) => existsSync(join(dataDirectory, name)));
}

/** Returns true if the GridAdmin's keys are in their default directory. */
export function hasStoredAdminKeys(dataDirectory: string): boolean {
  return existsSync(join(dataDirectory, SITE_ADMIN_KEYS));
}

/** Returns the stored list of metering points, or null if it is missing or unreadable. */
export async function readStoredMeteringPoints(dataDirectory: string): Promise<SignedTransaction | null> {
  const saved = await readInputFile(join(dataDirectory, POINTS_FILE_NAME), MAX_TRANSACTION_BYTES).catch(
    () => null,
  );
  const read = saved && decode(saved, signedTransaction, MAX_TRANSACTION_BYTES);
  return read?.kind === "accept" ? read.value : null;
}
