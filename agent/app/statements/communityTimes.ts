/**
 * Finds the times as a community whose trades are still in a household's balance.
 *
 * @source docs/reference/accounts.md, "The ledger's balances"
 */

import type { Period } from "../../core/ledger/reports/statement.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { isOffLedger } from "../accounts/books/reservedTexts.ts";
import { adminTransactionsBetween } from "../ledger/adminTransactions.ts";
import { type LedgerStates, stateBefore } from "../ledger/reader/states.ts";
import { communityPeriods } from "../prices/sharingPeriods.ts";

/** How far the ledger was searched, and the interval of the last posting that brought it in line with the bills. */
export type PostingSearch = { upTo: LedgerState | null; postedAt: number };

/**
 * Returns those times, oldest first. The treasurer's next posting after such a time takes its trades out of the ledger.
 *
 * @param search is advanced, so that the next call reads only newer blocks
 */
export async function unpostedCommunityTimes(
  ledger: LedgerStates,
  keys: ReadonlySet<string>,
  search: PostingSearch,
): Promise<readonly Period[]> {
  const { base, head } = ledger;
  const times = await communityPeriods(ledger);
  const [oldest] = times;
  if (oldest === undefined) return [];

  const searched = search.upTo !== null && search.upTo.height >= base.height ? search.upTo : null;
  const first = searched ?? (await stateBefore(ledger, oldest.to, base, head.height));
  for (const { transaction, interval, refusal } of await adminTransactionsBetween(ledger, first, head)) {
    const { content } = transaction;
    const isOwn = refusal === null && content.kind === "payment" && keys.has(content.account);
    if (isOwn && isOffLedger({ text: content.reason })) search.postedAt = interval;
  }
  search.upTo = head;

  return times.filter(({ to }) => to > search.postedAt);
}
