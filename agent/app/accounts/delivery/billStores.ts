/** Gives the agent the files that it needs to send and to fetch bills. */

import { join } from "node:path";
import {
  BILL_LISTS_DIRECTORY,
  issuedBillPath,
  OWN_BILLS_DIRECTORY,
} from "../../../config/stored/accountsFiles.ts";
import { MAX_DELIVERED_BILL_BYTES } from "../../../core/records/billDelivery.ts";
import { readSmallFile } from "../../../files/smallFile.ts";
import type { RecordFiles } from "../../../ports/records.ts";
import type { BillStores } from "../../../ports/treasury.ts";
import type { StoredAccounts } from "../treasury/storedAccounts.ts";

/** Only the treasurer's agent loads the billing code, and only after the accounts have changed. */
export function billStoresOf(
  accounts: StoredAccounts,
  filesIn: (directory: string) => RecordFiles,
  nowMs: () => number,
): BillStores {
  return {
    received: filesIn(join(accounts.directory, OWN_BILLS_DIRECTORY)),
    lists: filesIn(join(accounts.directory, BILL_LISTS_DIRECTORY)),
    listsOf: async (...asked) => (await import("./billLists.ts")).billListsOf(accounts, nowMs, ...asked),
    issued: async (hash) => readSmallFile(issuedBillPath(accounts.directory, hash), MAX_DELIVERED_BILL_BYTES),
  };
}
