/**
 * Finds the times as a community for which a household owes nothing, and whether their trades are still in its balance.
 *
 * @source docs/reference/accounts.md, "The ledger's balances"
 */

import type { Bill } from "../../api/printed/bills.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import { without } from "../accounts/bills/runParts.ts";
import { isOffLedger } from "../accounts/books/reservedTexts.ts";
import { adminTransactionsBetween } from "../ledger/adminTransactions.ts";
import { type LedgerStates, stateBefore } from "../ledger/reader/states.ts";
import { communityPeriods } from "../prices/sharingPeriods.ts";

/** A posting that brought the household's balance in line with its bills. The amount is in micro-coins. */
type Posting = { readonly interval: number; readonly amount: bigint };
type BilledPeriod = Period & { readonly bill: Bill; readonly isReplaced: boolean };

/** How far the ledger was searched, and the postings that were found, oldest first. */
export type PostingSearch = { upTo: LedgerState | null; readonly postings: Posting[] };

export type Household = {
  readonly keys: ReadonlySet<string>;
  /** Reads the bills that the gateway has received, including those that a correction has replaced. */
  bills(): Promise<readonly Bill[]>;
};

/** `takenOut` are the times whose trades a posting has removed from the balance, and `pending` are the others. */
export type UnbilledTimes = Readonly<Record<"pending" | "takenOut", readonly Period[]>>;

/**
 * Returns the times as a community, without those that the treasurer has billed despite the warning.
 *
 * @param search is advanced, so that the next call reads only newer blocks
 */
export async function unbilledCommunityTimes(
  ledger: LedgerStates,
  household: Household,
  search: PostingSearch,
): Promise<UnbilledTimes> {
  const times = await communityPeriods(ledger);
  const [oldest] = times;
  if (oldest === undefined) return { pending: [], takenOut: [] };
  await searchPostings(ledger, household.keys, oldest.from, search);

  const intervalAt = (atMs: number) => intervalIndex(Math.ceil(atMs / ledger.context.genesis.intervalMs));
  const bills = await household.bills();
  const billed = bills.map((bill) => ({
    from: intervalAt(bill.figures.fromMs),
    to: intervalAt(bill.figures.toMs),
    bill,
    isReplaced: bills.some(({ corrects }) => corrects === bill.number),
  }));
  const charged = billed.filter(({ bill, isReplaced }) => !isReplaced && bill.cancels === undefined);
  const unbilled = times.flatMap((time) => without(time, charged));

  // A cancelled bill can end within such a time, and its posting then takes out only the first part.
  const posted = { from: oldest.from, to: postedUntil(times, billed, search.postings) };
  const pending = unbilled.flatMap((time) => without(time, [posted]));
  return { pending, takenOut: unbilled.flatMap((time) => without(time, pending)) };
}

async function searchPostings(
  ledger: LedgerStates,
  keys: Household["keys"],
  from: number,
  search: PostingSearch,
): Promise<void> {
  const { base, head } = ledger;
  const searched = search.upTo !== null && search.upTo.height >= base.height ? search.upTo : null;
  const first = searched ?? (await stateBefore(ledger, from, base, head.height));

  for (const { transaction, interval, refusal } of await adminTransactionsBetween(ledger, first, head)) {
    const { content } = transaction;
    const isOwn = refusal === null && content.kind === "payment" && keys.has(content.account);
    if (isOwn && isOffLedger({ text: content.reason }))
      search.postings.push({ interval, amount: content.amount });
  }
  search.upTo = head;
}

/**
 * Returns the interval up to which the ledger agrees with the bills. A posting can belong to a bill from before a time
 * as a community, so its date alone decides only on a gateway that has received no bills.
 */
function postedUntil(
  times: readonly Period[],
  billed: readonly BilledPeriod[],
  postings: readonly Posting[],
): IntervalIndex {
  // A correction does not undo the posting of the bill that it replaces.
  const counted = billed.filter(
    ({ bill, isReplaced }) => !isReplaced || bill.offLedgerMicroCoins !== undefined,
  );
  const posted =
    billed.length === 0
      ? times.filter(({ to }) => to <= (postings.at(-1)?.interval ?? 0))
      : counted.filter((one) => isPosted(one, postings));
  return intervalIndex(Math.max(0, ...posted.map(({ to }) => to)));
}

/** Returns true if the postings since a bill's end have, at some point, made up its difference from the ledger. */
function isPosted({ to, bill }: BilledPeriod, postings: readonly Posting[]): boolean {
  let difference = BigInt(bill.offLedgerMicroCoins ?? 0);
  for (const { amount } of postings.filter(({ interval }) => interval >= to)) {
    if (difference === 0n) break;
    difference += amount;
  }
  return difference === 0n;
}
