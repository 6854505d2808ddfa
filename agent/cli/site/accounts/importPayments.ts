/** `edso pay`: imports payments from a bank file, on a street or on a site. */

import { Command } from "commander";
import type { SiteStepsView } from "../../../api/printed/bills.ts";
import { BillingError } from "../../../app/billing/billingError.ts";
import { householdOf } from "../../../app/billing/street/streetAccounts.ts";
import { paymentContents, streetImportTerms } from "../../../app/billing/street/streetImport.ts";
import { assertCurrent, submitPlanned, untilApplied } from "../../../app/billing/street/submitPlanned.ts";
import { usageError } from "../../../app/failures/appError.ts";
import { transactionText } from "../../../core/ledger/reports/transactionText.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { withAdminKey } from "../../admin/adminKey.ts";
import { type SubmitFlags, withSubmitOptions } from "../../admin/confirmAndSubmit.ts";
import { adminOf } from "../../admin/signing.ts";
import { type ImportFlags, withImportOptions } from "../../bankImport/importOptions.ts";
import { reviewImport } from "../../bankImport/reviewImport.ts";
import type { CliDependencies } from "../../shared/dependencies.ts";
import { withGateway } from "../../shared/options/gatewayFlags.ts";
import { isConfirmed } from "../../shared/terminal/confirm.ts";
import { print } from "../../shared/terminal/print.ts";
import { householdText, type StreetSession, withStreetSession } from "../../street/streetSession.ts";
import { type AccountsFlags, submittedText, withAccountsSession } from "./accountsSession.ts";
import { CASHIER_KEYS } from "./optionValues.ts";
import { pay } from "./pay.ts";

type Flags = AccountsFlags & ImportFlags & SubmitFlags;

export function importPaymentsCommand(dependencies: CliDependencies): Command {
  return withImportOptions(withSubmitOptions(withAdminKey(withGateway(new Command()))))
    .argument("<file>", "bank statement or list of payments, as CAMT, MT940, xlsx or CSV")
    .option(...CASHIER_KEYS)
    .option("--json", "print the result as JSON")
    .action((path: string, flags: Flags) =>
      withStreetSession(
        flags,
        dependencies,
        (session) => payStreet(session, path, flags),
        () => paySite(dependencies, path, flags),
      ),
    );
}

function paySite(dependencies: CliDependencies, path: string, flags: Flags): Promise<void> {
  if (flags.wait !== undefined) throw usageError("--wait applies only to a street", "leave it out");
  return withAccountsSession(flags, dependencies, (session) => pay(session, path, flags));
}

async function payStreet(session: StreetSession, path: string, flags: Flags): Promise<void> {
  const { street, dependencies } = session;
  if (flags.cashierKeys !== undefined) throw usageError("a street has no cashier", "use --admin-key FILE");
  await assertCurrent(street);
  const { plan, view, keep } = await reviewImport({
    path,
    flags,
    dataDirectory: street.modules.dataDirectory,
    terminal: dependencies.terminal,
    terms: await streetImportTerms(street, Date.now()),
    accountText: (account) => householdText(street, householdOf(street, account)),
  });
  const contents = flags.preview === true ? [] : paymentContents(street, plan.bookings);
  const sequences = contents.length === 0 ? [] : await confirmAndBook(session, contents, flags, keep);
  if (contents.length === 0 && flags.preview !== true) await keep();
  const steps = contents.map((content) =>
    transactionText(content, (id) => householdOf(street, id).name, street.settings.currency),
  );
  const result: SiteStepsView = { schema: "edso.site-steps/1", steps, sequences, import: view };
  print(flags, dependencies, result, () => {
    if (sequences.length === 0) return flags.preview === true ? "" : "no changes, so nothing was signed\n";
    return flags.wait === true ? `recorded (transaction ${sequences.join(", ")})\n` : submittedText(result);
  });
}

/** Returns the sequence numbers of the submitted transactions. */
async function confirmAndBook(
  { street, dependencies, show }: StreetSession,
  contents: readonly TransactionContent[],
  flags: Flags,
  keep: () => Promise<void>,
): Promise<number[]> {
  const { admin } = await adminOf(flags, dependencies);
  if (!(await isConfirmed(dependencies.terminal, "Sign this?", flags)))
    throw new BillingError("BOOKS_UNCONFIRMED", { why: "the answer was not yes" });
  await keep();
  const submitted = await submitPlanned(street, contents, admin);
  if (flags.wait === true) {
    show(["the gateway has stored the payments; if you press Ctrl-C, `edso changes` shows their outcome"]);
    await untilApplied(street, submitted);
  }
  return submitted.map(({ sequence }) => sequence);
}
