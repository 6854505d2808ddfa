/** Gives the agent the files that it needs to send and to fetch bills. */

import { join } from "node:path";
import {
  BILL_LISTS_DIRECTORY,
  CONFIRMATION_FILE,
  isRestored,
  issuedBillPath,
  OWN_BILLS_DIRECTORY,
} from "../../../config/stored/accountsFiles.ts";
import { MAX_DELIVERED_BILL_BYTES, RECEIVED_CONFIRMATION_FILE } from "../../../core/records/billDelivery.ts";
import { SIGNATURE_BYTES } from "../../../core/signature.ts";
import { readSmallFile } from "../../../files/smallFile.ts";
import type { RecordFiles } from "../../../ports/records.ts";
import type { BillStores } from "../../../ports/treasury.ts";
import type { StoredAccounts } from "../treasury/storedAccounts.ts";

const CONFIRMATIONS = {
  own: CONFIRMATION_FILE,
  received: join(OWN_BILLS_DIRECTORY, RECEIVED_CONFIRMATION_FILE),
};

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
    // A restored gateway cannot confirm that its accounts are complete, because its former card may have had more.
    digestNow: async (revision) => (isRestored(accounts.directory) ? null : accounts.digestNow(revision)),
    confirmation: async (of) => readSmallFile(join(accounts.directory, CONFIRMATIONS[of]), SIGNATURE_BYTES),
  };
}
