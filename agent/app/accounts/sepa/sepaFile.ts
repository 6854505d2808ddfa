/** Creates SEPA files from the accounts, and hands them out. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { SepaBatch, SepaPlanView } from "../../../api/printed/sepa.ts";
import {
  RESTORED_FILE,
  UNCHECKED_HANDOVER_FILE,
  UNCHECKED_IBANS_FILE,
} from "../../../config/stored/accountsFiles.ts";
import { readBankChanges } from "../../../config/stored/bankChangesFile.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { DAY_MS } from "../../../core/units.ts";
import { readSmallFile } from "../../../files/smallFile.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import type { Accounting, NamedFile } from "../accounting.ts";
import { documentOf } from "../bills/documentOf.ts";
import { ONLY_OPEN, type Records } from "../books/accountRecords.ts";
import { linkOrders } from "../books/linkOrders.ts";
import { readOpenBooks } from "../books/readBooks.ts";
import { type Payee, payeeAfter } from "../payee.ts";
import { whyNotCurrent } from "../street/treasurer.ts";
import { timeInZone } from "../timeInZone.ts";
import {
  type BatchSummary,
  type RecordedOrder,
  readNamedBatch,
  stageBatch,
  withCancelled,
} from "./batchFiles.ts";
import { planSepa, type SepaPlan, type SepaRequest } from "./planSepa.ts";
import { sepaXml } from "./sepaXml.ts";

const MAX_COUNT_BYTES = 16;
/** An IBAN is marked in an account's first order if it was entered within two monthly runs. */
const RECENT_MS = 60 * DAY_MS;
const mayLackFiles = () =>
  msg`these accounts were restored or taken over, and may lack the last SEPA files, bank details and adjustments`;
const checkBank = () =>
  msg`import the bank statement and look at the pending orders in your online banking, and do not upload orders that the bank already has`;

export type SepaFilePlan = SepaPlan &
  Pick<SepaPlanView, "changedIbans"> & {
    /** Who receives the direct debits. */
    readonly payee: Payee | null;
  };

/** Plans a file for some accounts, or for all if none is given. Commit it before the file is handed out. */
export async function planSepaFile(
  accounting: Accounting,
  order: Pick<SepaRequest, "kind" | "date" | "retry">,
  accounts: readonly string[] = [],
): Promise<LocalPlan<SepaFilePlan>> {
  const { dataDirectory, settings } = accounting;
  const bankDetails = await readBankDetails(dataDirectory);
  const records = await accounting.records(ONLY_OPEN);
  const { batches } = records;
  const books = await readOpenBooks(
    accounting,
    records,
    accounts.length === 0 ? undefined : [...new Set(accounts)].sort(),
  );
  const waiting = accounting.kind === "site" ? accounting.waitingBills : [];
  const corrected = new Set(
    waiting.flatMap(({ account, corrects }): string[] => (corrects === null ? [] : [account])),
  );
  const claims = books.flatMap((one) =>
    one.bills
      .slice(-1)
      .map((bill) => ({ ...one, bill: documentOf(bill), isBeingCorrected: corrected.has(one.account) })),
  );
  const planned = planSepa({ ...order, claims, settings, bankDetails, batches, nowMs: accounting.nowMs() });
  const mayRepeat = planned.batch !== null && mayRepeatLostOrders(accounting, planned.batch, batches);
  const preview = {
    ...planned,
    warnings: [...(mayRepeat ? [`${mayLackFiles()}; ${checkBank()}`] : []), ...planned.warnings],
    payee: payeeOf(planned.batch, batches),
    changedIbans: await changedIbans(accounting, planned.batch, records),
  };
  const commit = async () => {
    const { batch } = preview;
    if (batch !== null)
      await accounting.change({ kind: "sepa", number: batch.number, accounts: [] }, (change) =>
        stageBatch(change, batch),
      );
  };
  return { preview, commit };
}

/**
 * Records that the bank will not execute a file's orders for some accounts, or for all if none is given.
 *
 * @returns warnings for the user
 */
export async function cancelSepaFile(
  accounting: Accounting,
  name: string,
  accounts: readonly string[] = [],
): Promise<readonly string[]> {
  const cancelled = withCancelled(await readNamedBatch(accounting.dataDirectory, name), accounts);
  const { id, number, orders, createdMs } = cancelled;
  const records = await accounting.records(() => createdMs);
  await accounting.change({ kind: "sepa-cancel", number, accounts: [...accounts] }, (change) =>
    stageBatch(change, cancelled),
  );
  return orders
    .flatMap(({ account, isCancelled }) => (isCancelled ? linkOrders(records.of(account)).orders : []))
    .filter(({ batch, state, isCancelled }) => batch.id === id && state === "booked" && !isCancelled)
    .map(
      ({ account }) =>
        msg`a payment for the order of account ${account} is already recorded, and it still counts`,
    );
}

/**
 * Refuses to hand out a SEPA file again from accounts that are not the current ones, which may have cancelled it.
 *
 * @throws TreasuryError `TREASURER_OTHER`, `TREASURER_OUTDATED`
 */
export async function assertKnowsCancellations(accounting: Accounting): Promise<void> {
  const refusal = accounting.kind === "street" ? await whyNotCurrent(accounting.street) : null;
  if (refusal !== null) throw refusal;
}

/** Returns a batch's file, or null if it is cancelled, because a later file may contain its orders again. */
export function sepaFile(batch: SepaBatch): NamedFile | null {
  if (batch.orders.every(({ isCancelled }) => isCancelled)) return null;
  return { name: `${batch.id}.xml`, bytes: Buffer.from(sepaXml(batch)) };
}

function payeeOf(batch: SepaBatch | null, earlier: readonly BatchSummary[]): Payee | null {
  if (batch?.kind !== "debit") return null;
  const last = earlier.findLast(({ kind, isLost }) => kind === "debit" && !isLost);
  return payeeAfter(batch.issuer, last?.issuer);
}

async function changedIbans(
  { dataDirectory, settings, nowMs }: Accounting,
  batch: SepaBatch | null,
  records: Records,
): Promise<SepaFilePlan["changedIbans"]> {
  const changes = (await readBankChanges(dataDirectory)).filter((one) => one.isNewIban);
  const unchecked = storedCount(join(dataDirectory, UNCHECKED_IBANS_FILE));
  const vouches = (one: RecordedOrder) => !one.isCancelled && one.batch.number > (unchecked ?? 0);
  return (batch?.orders ?? []).flatMap(({ account, party }) => {
    const change = changes.findLast((one) => one.account === account);
    const last = records.of(account).orders.findLast(vouches)?.party.iban;
    const isRecent = unchecked !== null || (change && nowMs() - change.atMs < RECENT_MS);
    const isNew = last === undefined ? isRecent : last !== party.iban;
    return isNew ? { account, day: dateAt(timeInZone(settings.timeZone), change?.atMs ?? nowMs()) } : [];
  });
}

/** Returns true for the first file of its kind since a restore, or since a handover that may have lacked changes. */
function mayRepeatLostOrders(
  { dataDirectory }: Accounting,
  batch: SepaBatch,
  batches: readonly BatchSummary[],
): boolean {
  return [RESTORED_FILE, UNCHECKED_HANDOVER_FILE].some((name) => {
    const known = storedCount(join(dataDirectory, name));
    return known !== null && !batches.some((one) => one.kind === batch.kind && one.number > known);
  });
}

/**
 * Reads a file that holds a number of SEPA files, or returns null if it is missing. A damaged file counts as more than
 * any number, so that it cannot end a warning.
 */
function storedCount(path: string): number | null {
  if (!existsSync(path)) return null;
  const text = Buffer.from(readSmallFile(path, MAX_COUNT_BYTES) ?? []).toString();
  return /^\d+\s*$/.test(text) ? Number(text) : Infinity;
}
