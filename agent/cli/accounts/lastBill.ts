/** The option `--last-bill`, which keeps a site or a street from using the numbers of lost bills again. */

import { noteLastIssuedBill } from "../../app/accounts/bills/noteLastIssuedBill.ts";
import { EntryError } from "../../app/accounts/entryError.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withSession } from "./accountsSession.ts";
import { type AccountsFlags, confirm } from "./session.ts";

/** Changes the accounts, so a command must read them afterwards. `typed` is a printed or stored number. */
export async function continueAfterBill(
  typed: string,
  flags: AccountsFlags,
  dependencies: CliDependencies,
): Promise<void> {
  const confirmSkip = (count: number) =>
    confirm(
      { flags, dependencies },
      `These accounts seem to lack no bill. Leave ${count} more of the numbers unused?`,
    );

  try {
    await withSession(flags, dependencies, ({ accounting }) =>
      noteLastIssuedBill(accounting, typed, confirmSkip),
    );
  } catch (error) {
    if (!(error instanceof EntryError)) throw error;
    throw usageError(`${error.detail.why}`, "give the number as it is printed on the bill, or 0");
  }
}
