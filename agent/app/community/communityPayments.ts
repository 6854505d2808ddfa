/** Stores the payments of a community's members. They exist only in these files and in backups. */

import { join } from "node:path";
import { type CommunityPayment, paymentList } from "../../config/stored/communityRecords.ts";
import { addNumbered, readNumbered } from "../../config/stored/numberedFiles.ts";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import type { Movement } from "../accounts/books/movement.ts";
import { CommunityError } from "./communityError.ts";

const DIRECTORY = join(ACCOUNTS_DIRECTORY, "payments");

/** The payments in the order in which they were recorded, with one list for each import or entry. */
export type PaymentLists = readonly (readonly CommunityPayment[])[];

/** @throws FileError `CLI_FILE_UNREADABLE` */
export function readPayments(dataDirectory: string): Promise<PaymentLists> {
  return readNumbered(join(dataDirectory, DIRECTORY), paymentList);
}

/**
 * Records payments, all or none.
 *
 * @throws CommunityError `COMMUNITY_BUSY` if others were recorded since `before` was read
 */
export async function addPayments(
  dataDirectory: string,
  before: PaymentLists,
  added: readonly CommunityPayment[],
): Promise<void> {
  if (!(await addNumbered(join(dataDirectory, DIRECTORY), before.length + 1, added)))
    throw new CommunityError("COMMUNITY_BUSY");
}

export function movementsOf(lists: PaymentLists): readonly Movement[] {
  return lists.flatMap((list, number) =>
    list.map(({ microCoins, ...one }, at) => ({
      ...one,
      id: `${number + 1}.${at + 1}`,
      amount: -BigInt(microCoins),
      text: one.date,
      height: 0,
    })),
  );
}
