/**
 * Leaves the numbers of lost bills unused. The ledger accepts only consecutive numbers, so each of them gets an entry
 * without a bill.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import { isLastBillUnknown, lastBillEpoch } from "../../../config/stored/billNumberFiles.ts";
import { ZERO_HASH } from "../../../core/hash.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import { baseHeight } from "../../../core/membership/epoch.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import type { OpenAccounts } from "./openAccounts.ts";
import type { SiteAccounts } from "./siteAccounts.ts";

/** Returns the last number that the ledger or a waiting transaction has, with or without a bill. */
export function lastSignedNumber({ state, events }: SiteAccounts): number {
  return Math.max(state.accounts?.bills ?? 0, events.findLast((one) => one.kind === "bill")?.number ?? 0);
}

/** Returns true if a restore or a forced recovery may have lost bills, and nobody has named the last one since. */
export function mayLackBills({ keeper, siteAccounts }: OpenAccounts): boolean {
  const { dataDirectory, context } = keeper.place;
  if (isLastBillUnknown(dataDirectory)) return true;

  // A site that has issued a bill since its recovery has already chosen the number with which it continues.
  const forced = context.epochs.findLast(({ recovery }) => recovery?.isProven === false);
  if (forced === undefined || forced.number <= lastBillEpoch(dataDirectory)) return false;
  return !siteAccounts.events.some(({ kind, height }) => kind === "bill" && height > baseHeight(forced));
}

/** Returns the entries for the numbers after `lastSigned`, up to `lastUsed`. */
export function unusedNumberSteps(lastSigned: number, lastUsed: number): readonly AccountStep[] {
  const none = intervalIndex(0);
  return Array.from({ length: Math.max(0, lastUsed - lastSigned) }, (_, at) => ({
    kind: "bill",
    number: lastSigned + at + 1,
    account: HOUSE,
    from: none,
    to: none,
    hash: ZERO_HASH,
    corrects: null,
  }));
}
