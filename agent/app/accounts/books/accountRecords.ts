/** Gathers the payments, SEPA orders and bank rows of the accounts. */

import { groupsOf } from "../../../base/groupsOf.ts";
import { readBankRows } from "../../../config/stored/bankRowsFiles.ts";
import { type BatchSummary, readBatches, recordedOrders, summaryOf } from "../sepa/batchFiles.ts";
import type { Movement } from "./movement.ts";
import type { MoneyRecords } from "./openItems.ts";

/** The records of each account, and all SEPA files, oldest first. */
export type Records = {
  of(account: string): MoneyRecords;
  readonly batches: readonly BatchSummary[];
};

/**
 * Returns the time from which a reader needs an account's records. Those that are still open are always included, and
 * others may be.
 */
export type Since = (account: string) => number;

export const ONLY_OPEN: Since = () => Number.POSITIVE_INFINITY;

/** The movements of all accounts. Some before `knownFromMs` may be missing. */
export type KnownMovements = { readonly movements: readonly Movement[]; readonly knownFromMs: number };

/**
 * Reads the records of all years. A street or a site has few enough.
 *
 * @throws BillingError `SEPA_RECORD_DAMAGED`; FileError
 */
export async function readAllRecords(
  dataDirectory: string,
  { movements, knownFromMs }: KnownMovements,
): Promise<Records> {
  const batches = await readBatches(dataDirectory);
  const orders = batches.flatMap(recordedOrders);
  const bankRows = await readBankRows(dataDirectory);
  return {
    batches: batches.map(summaryOf),
    of: recordsByAccount({ knownFromMs, movements, orders, bankRows }),
  };
}

/** Divides the records of all accounts among them. */
export function recordsByAccount(all: Omit<MoneyRecords, "account">): Records["of"] {
  const movementsOf = byAccount(all.movements);
  const ordersOf = byAccount(all.orders);
  const rowsOf = byAccount(all.bankRows);
  return (account) => ({
    account,
    knownFromMs: all.knownFromMs,
    movements: movementsOf(account),
    orders: ordersOf(account),
    bankRows: rowsOf(account),
  });
}

/** Returns a function that looks up the things of one account. */
export function byAccount<Thing extends { readonly account: string | null }>(
  things: readonly Thing[],
): (account: string) => readonly Thing[] {
  const groups = new Map(groupsOf(things, ({ account }) => `${account}`).map((own) => [own[0].account, own]));
  return (account) => groups.get(account) ?? [];
}
