/** The option `--last-bill`, which keeps the numbers of lost bills from being used again. */

import { planLastBill } from "../../app/accounts/bills/planLastBill.ts";
import { EntryError } from "../../app/accounts/entryError.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withSession } from "./accountsSession.ts";
import { type AccountsFlags, confirm, printLines } from "./session.ts";

/** Changes the accounts, so a command must read them afterwards. `typed` is a printed number, or 0. */
export async function continueAfterBill(
  typed: string,
  flags: AccountsFlags,
  dependencies: CliDependencies,
): Promise<void> {
  try {
    await withSession(flags, dependencies, async (session) => {
      const { preview, commit } = await planLastBill(session.accounting, typed);
      if (session.accounting.kind !== "site") {
        const unused =
          preview.unused > 0 ? ` This leaves ${preview.unused} of the numbers unused for good.` : "";
        printLines(session, [`The next bill gets the number ${preview.next}.${unused}`]);
        await confirm(session, "Is that higher than the number of every bill that was issued?");
      }
      await commit();
    });
  } catch (error) {
    if (!(error instanceof EntryError)) throw error;
    throw usageError(
      `${error.detail.why}`,
      "give the number as it is printed on the bill, or 0 if there is none",
    );
  }
}
