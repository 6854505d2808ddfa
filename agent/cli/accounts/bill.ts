/** `edso bill`: creates the bills of a street, a site or a community for a period. */

import { Command, Option } from "commander";
import type { BillsView } from "../../api/printed/bills.ts";
import { BillingError } from "../../app/accounts/billingError.ts";
import { asDrafts, assertIssuable, type BillsPlan } from "../../app/accounts/bills/billsPlan.ts";
import { usageError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { print } from "../shared/terminal/print.ts";
import { withAccountsOptions, withSession } from "./accountsSession.ts";
import { billPlanLines, cancellationNotes, settingsWarnings } from "./billText.ts";
import { copyBills } from "./copyBills.ts";
import { doubtLines } from "./doubtText.ts";
import { continueAfterBill } from "./lastBill.ts";
import { periodOptions, withSettledPeriod } from "./optionValues.ts";
import { type AccountsFlags, confirm, printLines, type Session, warn } from "./session.ts";
import { writeBills, writePrivateFiles } from "./writeBills.ts";

type Flags = AccountsFlags &
  Readonly<Record<"from" | "to", string>> & {
    readonly all?: boolean;
    readonly out?: string;
    readonly draft?: boolean;
    readonly correct?: boolean;
    readonly replace?: boolean;
    readonly lastBill?: string;
  };

export function billCommand(dependencies: CliDependencies): Command {
  return withSettledPeriod(withAccountsOptions(new Command()))
    .argument("[accounts...]", "account numbers to bill, or names of a street's homes")
    .option("--all", "bill every account, and reconcile the total with the ledger")
    .option("--out <dir>", "directory to write the bills to")
    .option("--draft", "create unnumbered drafts and sign nothing")
    .option("--correct", "issue corrected bills to replace outdated ones")
    .option("--replace", "like --correct, and also replace bills whose issuer, IBAN or texts have changed")
    .addOption(
      new Option(
        "--last-bill <number>",
        "number of the last issued bill, if the accounts may lack it",
      ).conflicts("draft"),
    )
    .action(async (named: readonly string[], flags: Flags) => {
      if (named.length > 0 === (flags.all === true))
        throw usageError(
          "either account numbers or --all is required, but not both",
          "list the accounts to bill, or use --all",
        );
      if (flags.out === undefined && !flags.draft)
        throw usageError("--out is missing", "add --out DIR, or use --draft to see only the totals");
      if (flags.lastBill !== undefined) await continueAfterBill(flags.lastBill, flags, dependencies);
      await withSession(flags, dependencies, (session) => bill(session, named, flags));
    });
}

async function bill(session: Session, named: readonly string[], flags: Flags): Promise<void> {
  const { accounting, dependencies } = session;
  const { out, all = false } = flags;
  if (accounting.kind === "street") warn(session, ignoredKeyWarnings(flags));
  const plan = await accounting.planBills({
    named: all ? undefined : named,
    period: periodOptions(session, flags),
    corrects: flags.correct === true || flags.replace === true,
    replaces: flags.replace,
    mayOmitIssuer: true,
  });
  const bills = flags.draft ? asDrafts(plan) : plan.bills;
  printLines(session, billPlanLines(session, { ...plan, bills }, all));
  const { doubts, lateEnergy } = plan.preview;
  if (doubts.length > 0)
    printLines(session, [...doubtLines(session, doubts), `next: ${decisionAdvice(flags)}`]);
  if (accounting.kind === "community" && flags.json) warn(session, plan.preview.warnings);
  if (flags.json) warn(session, [...plan.preview.differences.texts, ...cancellationNotes(bills)]);
  if (accounting.kind === "site" && !(flags.draft && flags.json))
    warn(session, settingsWarnings(accounting.settings, bills));
  // An unwritable directory must fail before any number is used.
  if (out !== undefined) await writePrivateFiles(out, []);
  if (out !== undefined && !flags.draft) await issue(session, plan, flags, out);
  if (out !== undefined && bills.length > 0) {
    warn(session, await writeBills(out, accounting, { ...plan, bills }, all, dependencies.terminal));
    printLines(session, [
      `wrote ${bills.length} ${bills.length === 1 ? "bill" : "bills"} to ${out}; open all.pdf to print all at once`,
    ]);
  }
  const view: BillsView = {
    schema: accounting.kind === "community" ? "edso.bills/2" : "edso.bills/1",
    bills,
    check: all ? (plan.onLedger?.check ?? null) : null,
    ...(doubts.length > 0 && { doubts }),
    ...(lateEnergy.length > 0 && { lateEnergy }),
  };
  print(flags, dependencies, view, () => "");
  if (doubts.length > 0 && !flags.draft) throw new BillingError("BILLS_WAIT");
}

function decisionAdvice({ from, to, correct, replace }: Flags): string {
  const quoted = (text: string) => (text.includes(" ") ? `"${text}"` : text);
  const run = `--from ${quoted(from)} --to ${quoted(to)}${replace ? " --replace" : correct ? " --correct" : ""}`;
  return `run \`edso books decide DOUBT ${run} --accept\`, or use --keep, --credit AMOUNT or --charge AMOUNT; --all in place of DOUBT decides all`;
}

async function issue(
  session: Session,
  { bills, commit, onLedger }: BillsPlan,
  flags: Flags,
  out: string,
): Promise<void> {
  if (onLedger === null && bills.some(({ standing }) => standing === "new")) {
    assertIssuable(session.accounting);
    await confirm(session, "Issue these bills?");
  }
  const submitted = await commit(session.signer);
  if (onLedger === null) return;

  await onLedger.untilIssued(submitted, (atMostMs) =>
    printLines(session, [
      `waiting up to ${Math.ceil(atMostMs / 60_000)} min for the block with the bills; if you press Ctrl-C, run the same command again to resume`,
    ]),
  );
  await copyBills(session, flags, bills, out);
}

function ignoredKeyWarnings({ adminKey, adminKeys, passphraseFile }: Flags): readonly string[] {
  return Object.entries({ "admin-key": adminKey, "admin-keys": adminKeys, "passphrase-file": passphraseFile })
    .filter(([, value]) => value !== undefined)
    .map(([name]) => `--${name} is ignored, because a street's bills are not signed`);
}
