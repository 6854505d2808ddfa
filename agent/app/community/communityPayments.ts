/** Stores the payments of a community's members. They exist only in these files and in backups. */

import { join } from "node:path";
import { type AccountsChange, stageJson } from "../../config/stored/accountsJsonFile.ts";
import { type CommunityPayment, paymentList } from "../../config/stored/communityRecords.ts";
import { readNumbered } from "../../config/stored/numberedFiles.ts";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import { msg } from "../../input/message.ts";
import { type Movement, REVERSAL_TEXT } from "../accounts/books/movement.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/payments`;

/** The payments in the order in which they were recorded, with one list for each import or entry. */
export type PaymentLists = readonly (readonly CommunityPayment[])[];

/** @throws FileError `CLI_FILE_UNREADABLE` */
export function readPayments(dataDirectory: string): Promise<PaymentLists> {
  return readNumbered(join(dataDirectory, DIRECTORY), paymentList);
}

export function addPayments(
  change: AccountsChange,
  before: PaymentLists,
  added: readonly CommunityPayment[],
): void {
  stageJson(
    change,
    `${DIRECTORY}/${before.length + 1}.json`,
    paymentList,
    added,
    msg`export a shorter period`,
  );
}

export function movementsOf(lists: PaymentLists): readonly Movement[] {
  return lists.flatMap((list, number) =>
    list.map(({ microCoins, isReversal, isEntryDate: _, ...one }, at) => ({
      ...one,
      id: `${number + 1}.${at + 1}`,
      amount: -BigInt(microCoins),
      text: isReversal ? `${one.date}, ${REVERSAL_TEXT}` : one.date,
      height: 0,
    })),
  );
}

/** Release 0.3.0 did not record this, but stored each typed payment in a list of its own. */
export function hasEntryDate(lists: PaymentLists, { id }: Movement): boolean {
  const [number = 0, at = 0] = id.split(".").map(Number);
  const list = lists[number - 1] ?? [];
  return list[at - 1]?.isEntryDate ?? list.length === 1;
}
