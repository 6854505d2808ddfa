/** `edso pay` and `edso site pay`: import payments from a bank file or a list. */

import { Command } from "commander";
import { untilApplied } from "../../app/accounts/street/submitPlanned.ts";
import { usageError } from "../../app/failures/appError.ts";
import { withAdminKey } from "../admin/adminKey.ts";
import { type SubmitFlags, withSubmitOptions } from "../admin/confirmAndSubmit.ts";
import { type ImportFlags, withImportOptions } from "../bankImport/importOptions.ts";
import { reviewImport } from "../bankImport/reviewImport.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { print } from "../shared/terminal/print.ts";
import {
  accountsSubcommand,
  stepsView,
  submittedText,
  withAccountsSession,
  withSession,
} from "./accountsSession.ts";
import { CASHIER_KEYS } from "./optionValues.ts";
import { type AccountsFlags, confirm, partyText, printLines, type Session, warn } from "./session.ts";

type Flags = AccountsFlags & ImportFlags & SubmitFlags;

export function importPaymentsCommand(dependencies: CliDependencies): Command {
  return withImportOptions(withSubmitOptions(withAdminKey(withGateway(new Command()))))
    .argument("<file>", "bank statement or list of payments, as CAMT, MT940, xlsx or CSV")
    .option(...CASHIER_KEYS)
    .option("--json", "print the result as JSON")
    .action((path: string, flags: Flags) =>
      withSession(flags, dependencies, (session) => pay(session, path, flags)),
    );
}

export function payCommand(dependencies: CliDependencies): Command {
  return withImportOptions(accountsSubcommand("pay", "import payments from a bank file, skipping duplicates"))
    .argument("<file>", "bank statement or list of payments, as CAMT, MT940, xlsx or CSV")
    .option(...CASHIER_KEYS)
    .action((path: string, flags: AccountsFlags & ImportFlags) =>
      withAccountsSession(flags, dependencies, (session) => pay(session, path, flags)),
    );
}

/** Shows the payments in a file, and signs them after one confirmation. */
async function pay(session: Session, path: string, flags: Flags): Promise<void> {
  const { accounting, dependencies } = session;
  if (accounting.kind !== "street" && flags.wait !== undefined)
    throw usageError("--wait applies only to a street", "leave it out");
  if (accounting.kind === "street" && flags.cashierKeys !== undefined)
    throw usageError("a street has no cashier", "use --admin-key FILE");
  const { terminal } = dependencies;
  const accountText = (account: string) => partyText(session, account);
  const { plan, view } = await reviewImport({ path, accounting, flags, terminal, accountText });
  if (flags.preview === true)
    return print(flags, dependencies, { ...stepsView([], []), import: view }, () => "");
  const further = plan.stepTexts().slice(plan.preview.bookings.length);
  if (accounting.kind === "street" && further.length > 0)
    printLines(session, [
      "the ledger also gets the fees and adjustments that bills have charged:",
      ...further,
    ]);
  const isLocal = accounting.kind === "community" && plan.preview.bookings.length > 0;
  if (isLocal) await confirm(session, "Record these payments?");
  // Without a payment nothing is signed, but the rows still count in the journal.
  const hasOnlyRows = plan.isChange && plan.preview.bookings.length === 0;
  const isDeclined = hasOnlyRows && !(await keepsRows(session, flags));
  const submitted = isDeclined ? [] : await plan.commit(session.signer);
  const result = { ...stepsView(plan.stepTexts(), submitted), import: view };
  if (accounting.kind === "community")
    return print(flags, dependencies, result, () =>
      isLocal ? "recorded\n" : "there is no payment to record\n",
    );
  if (accounting.kind === "site" || flags.wait !== true || submitted.length === 0)
    return print(flags, dependencies, result, submittedText);
  printLines(session, [
    "the gateway has stored the payments; if you press Ctrl-C, `edso changes` shows their outcome",
  ]);
  await untilApplied(accounting.street, submitted);
  print(flags, dependencies, result, ({ sequences }) => `recorded (transaction ${sequences.join(", ")})\n`);
}

async function keepsRows(session: Session, flags: Flags): Promise<boolean> {
  const { terminal } = session.dependencies;
  const question = "No row is a new payment. Keep the rows for the journal?";
  const isAnswered = flags.yes === true || flags.expect !== undefined;
  if (isAnswered || (terminal.isAttended && !flags.json && (await isConfirmed(terminal, question, flags))))
    return true;
  warn(session, [
    "the file was not stored; if it is of this bank account, add --yes to keep its rows for the journal",
  ]);
  return false;
}
