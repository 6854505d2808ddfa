/** `edso site pay`: imports tenants' payments from a bank file or a list. */

import type { Command } from "commander";
import { paymentSteps, siteImportTerms } from "../../../app/billing/payments/sitePayments.ts";
import { type ImportFlags, withImportOptions } from "../../bankImport/importOptions.ts";
import { reviewImport } from "../../bankImport/reviewImport.ts";
import type { CliDependencies } from "../../shared/dependencies.ts";
import { print } from "../../shared/terminal/print.ts";
import {
  type AccountsFlags,
  type AccountsSession,
  accountsSubcommand,
  partyText,
  signAndSubmit,
  stepsView,
  submittedText,
  withAccountsSession,
} from "./accountsSession.ts";
import { CASHIER_KEYS } from "./optionValues.ts";

export function payCommand(dependencies: CliDependencies): Command {
  return withImportOptions(accountsSubcommand("pay", "import payments from a bank file, skipping duplicates"))
    .argument("<file>", "bank statement or list of payments, as CAMT, MT940, xlsx or CSV")
    .option(...CASHIER_KEYS)
    .action((path: string, flags: AccountsFlags & ImportFlags) =>
      withAccountsSession(flags, dependencies, (session) => pay(session, path, flags)),
    );
}

/** Shows the payments in a file, and signs them after one confirmation. */
export async function pay(session: AccountsSession, path: string, flags: ImportFlags): Promise<void> {
  const { siteAccounts, keeper, dependencies } = session;
  const { dataDirectory } = keeper.place;
  const { plan, view, keep } = await reviewImport({
    path,
    dataDirectory,
    flags,
    terminal: dependencies.terminal,
    terms: await siteImportTerms({ ...session, dataDirectory, nowMs: Date.now() }),
    accountText: (account) => partyText(session, account),
  });
  const steps = flags.preview === true ? [] : paymentSteps(siteAccounts, plan.bookings);
  const submitted = flags.preview === true ? [] : await signAndSubmit(session, steps, keep);
  print(flags, dependencies, { ...stepsView(session, steps, submitted), import: view }, (result) =>
    flags.preview === true ? "" : submittedText(result),
  );
}
