/** The one way in which an operation stores a change of the accounts. */

import { isRestored } from "../../config/stored/accountsFiles.ts";
import type { Action } from "../../config/stored/accountsHistory.ts";
import type { Staging } from "../../config/stored/accountsJsonFile.ts";
import type { AccountsStore } from "../../config/stored/accountsStore.ts";
import { isLastBillUnknown } from "../../config/stored/billNumberFiles.ts";
import { msg } from "../../input/message.ts";
import { BillingError } from "./billingError.ts";

/** Stores the files that `stage` prepares, and notes `action` in the history. */
export type Commit = (action: Action, stage?: Staging) => Promise<void>;

/** @throws the error of `overtaken` if the accounts have changed since the store was opened; FileError */
export function commitTo(store: AccountsStore, overtaken: (action: Action) => Error = busyError): Commit {
  return async (action, stage = () => {}) => {
    if (!(await store.commit(action, stage))) throw overtaken(action);
  };
}

/** @throws BillingError `BILL_LAST_UNKNOWN` if a street's or a community's new bills may repeat lost numbers */
export function assertUnusedNumbers({ dataDirectory }: AccountsStore, { kind }: Action): void {
  if (kind === "bills" && (isRestored(dataDirectory) || isLastBillUnknown(dataDirectory)))
    throw new BillingError("BILL_LAST_UNKNOWN");
}

export function busyError({ kind }: Action): BillingError {
  const why = msg`the accounts were changed in the meantime, so this change was not made`;
  return new BillingError(kind === "sepa" ? "SEPA_BUSY" : "BOOKS_BUSY", { why, fix: msg`try again` });
}
