/** `edso bill`: creates the bills for a period. The ledger records their numbers. */

import { Command } from "commander";
import type { BillsView, CrossCheck } from "../../../api/printed/bills.ts";
import {
  accountsOf,
  eventsOf,
  pointName,
  type SiteAccounts,
} from "../../../app/billing/accounts/siteAccounts.ts";
import { knownAccount } from "../../../app/billing/accounts/typedValues.ts";
import { BillingError } from "../../../app/billing/billingError.ts";
import { itemsCsv } from "../../../app/billing/bills/billCsv.ts";
import { billHash, nullIfLost, saveBill } from "../../../app/billing/bills/billFiles.ts";
import { crossCheck } from "../../../app/billing/bills/invoice.ts";
import { type BillPlan, type PlannedBill, planBills } from "../../../app/billing/bills/planBills.ts";
import { loadBillDocument, siteDocumentOf } from "../../../app/billing/bills/siteDocuments.ts";
import { type BillDocument, openCents } from "../../../app/billing/document/billDocument.ts";
import { billFileName, type ExportFile, separatorOf } from "../../../app/billing/document/billExports.ts";
import { replacedBills } from "../../../app/billing/document/bookkeepingCsv.ts";
import { usageError } from "../../../app/failures/appError.ts";
import { escapeControls } from "../../../app/failures/escapeControls.ts";
import { BILL_FILE_NAME, type BillSettings, missingSettings } from "../../../config/policy/billSettings.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { Gap } from "../../../core/metering/coverage.ts";
import type { CliDependencies } from "../../shared/dependencies.ts";
import { print } from "../../shared/terminal/print.ts";
import { figureTable } from "../../shared/terminal/text.ts";
import { withStreetSession } from "../../street/streetSession.ts";
import {
  type AccountsFlags,
  type AccountsSession,
  centsText,
  partyText,
  printLines,
  signAndSubmit,
  untilSettled,
  withAccountsOptions,
  withAccountsSession,
} from "./accountsSession.ts";
import { bookingLines } from "./money.ts";
import { settledPeriod, withSettledPeriod } from "./optionValues.ts";
import { billStreet } from "./streetBill.ts";
import { writeBills, writePrivateFiles } from "./writeBills.ts";

type Flags = AccountsFlags &
  Readonly<Record<"from" | "to", string>> & {
    readonly all?: boolean;
    readonly out?: string;
    readonly draft?: boolean;
    readonly correct?: boolean;
  };

export function billCommand(dependencies: CliDependencies): Command {
  return withSettledPeriod(withAccountsOptions(new Command()))
    .argument("[accounts...]", "account numbers to bill, or names of a street's homes")
    .option("--all", "bill every account, and reconcile the total with the ledger")
    .option("--out <dir>", "directory to write the bills to")
    .option("--draft", "create unnumbered drafts and sign nothing")
    .option("--correct", "issue corrected bills to replace outdated ones")
    .action((named: readonly string[], flags: Flags) => {
      if (named.length > 0 === (flags.all === true))
        throw usageError(
          "either account numbers or --all is required, but not both",
          "list the accounts to bill, or use --all",
        );
      if (flags.out === undefined && !flags.draft)
        throw usageError("--out is missing", "add --out DIR, or use --draft to see only the totals");
      return withStreetSession(
        flags,
        dependencies,
        (session) => billStreet(session, named, flags),
        () => withAccountsSession(flags, dependencies, (session) => bill(session, named, flags)),
      );
    });
}

async function bill(session: AccountsSession, named: readonly string[], flags: Flags): Promise<void> {
  const { keeper, siteAccounts, settings, tenants, dependencies } = session;
  const accounts = flags.all
    ? accountsOf(siteAccounts)
    : [...new Set(named.map((text) => knownAccount(session, text)))];
  const period = settledPeriod(session, flags);
  const request = { accounts, period, settings, tenants, corrects: flags.correct === true };
  const plan = await planBills(keeper, siteAccounts, { ...request, nowMs: Date.now() });
  const isNumbered = ({ bill: { number } }: PlannedBill) =>
    !flags.draft || (number ?? 0) <= (siteAccounts.state.accounts?.bills ?? 0);
  const bills = plan.bills.map((one) =>
    isNumbered(one) ? one : { ...one, bill: { ...one.bill, number: null } },
  );
  const check = flags.all
    ? crossCheck(
        plan.usage,
        bills.map((one) => one.bill.figures),
        settings,
      )
    : null;
  printLines(session, [
    ...billLines(session, bills),
    ...(check ? checkLines(settings, check) : []),
    ...bookingLines(session, plan.steps),
    ...billNotes(siteAccounts, period, bills),
  ]);
  if (!flags.draft || !flags.json) warn(session, settingsWarnings(settings, bills));
  if (flags.out !== undefined) await writePrivateFiles(flags.out, []);
  if (!flags.draft) await issue(session, plan);
  if (flags.out !== undefined && bills.length > 0)
    await writePlanned(session, flags.out, bills, flags.all === true);
  const view: BillsView = {
    schema: "edso.bills/1",
    bills: bills.map(({ standing, bill }) => ({ standing, bill })),
    check,
  };
  print(flags, dependencies, view, () => "");
}

/**
 * Records the bills on the ledger and waits for the block. No bill is written to the output directory before
 * a block has its hash under its number.
 */
async function issue(session: AccountsSession, { bills, steps }: BillPlan): Promise<void> {
  const { keeper, nextSequence } = session;
  const submitted = await signAndSubmit(session, steps, async () => {
    for (const { standing, bill } of bills)
      if (standing === "new") await saveBill(keeper.place.dataDirectory, bill);
  });
  await untilSettled(session, nextSequence + submitted.length - 1);
  const taken = new Set(eventsOf(await keeper.read(), "bill").map(({ hash }) => hash));
  if (bills.some(({ bill }) => !taken.has(billHash(bill))))
    throw new BillingError("BOOKS_BUSY", { sequence: nextSequence });
}

async function writePlanned(
  session: AccountsSession,
  directory: string,
  planned: readonly PlannedBill[],
  isAll: boolean,
): Promise<void> {
  const { siteAccounts, settings, keeper } = session;
  const [{ dataDirectory }, separator] = [keeper.place, separatorOf(settings)];
  const [documents, itemFiles]: [BillDocument[], ExportFile[]] = [[], []];
  for (const { standing, bill, items } of planned) {
    const document = await siteDocumentOf(dataDirectory, siteAccounts, bill);
    documents.push(document);
    if (standing !== "outdated")
      itemFiles.push({
        name: `${billFileName(document)}.csv`,
        content: itemsCsv(siteAccounts, items, separator),
      });
  }
  await writePrivateFiles(directory, itemFiles);
  const bills = planned.map(({ bill }) => bill);
  const replaced = await replacedBills(isAll ? documents : [], async (number) => {
    const entry = eventsOf(siteAccounts, "bill").find((one) => one.number === number);
    return entry ? loadBillDocument(dataDirectory, siteAccounts, entry).catch(nullIfLost) : null;
  });
  warn(
    session,
    await writeBills(directory, bills, await readBankDetails(dataDirectory), separator, replaced, documents),
  );
  printLines(session, [
    `wrote ${bills.length} ${bills.length === 1 ? "bill" : "bills"} to ${directory}; open all.pdf to print all at once`,
  ]);
}

function warn({ dependencies: { terminal } }: AccountsSession, warnings: readonly string[]): void {
  for (const warning of warnings) terminal.error(`edso: warning: ${escapeControls(warning)}\n`);
}

/** Names the settings that new bills would lack. They are issued all the same, as in earlier releases. */
function settingsWarnings(settings: BillSettings, bills: readonly PlannedBill[]): readonly string[] {
  const missing = missingSettings(settings);
  if (missing.length === 0 || bills.every(({ standing }) => standing !== "new")) return [];
  const effects = missing.map((name) =>
    name === "issuer" ? "name no issuer" : 'state their amounts in "units"',
  );
  return [
    `${missing.join(" and ")} ${missing.length > 1 ? "are" : "is"} missing, so the bills ${effects.join(" and ")}; set ${missing.length > 1 ? "both" : "it"} in ${BILL_FILE_NAME} in the data directory before you issue bills, because an issued bill never changes`,
  ];
}

function billLines(session: AccountsSession, bills: readonly PlannedBill[]): readonly string[] {
  const rows = bills.map(({ standing, bill: { number, corrects, account, figures, paymentsSince = [] } }) => [
    `${number ?? "draft"}${corrects === null ? "" : ` (corrects ${corrects})`}${standing === "new" ? "" : `, ${standing}`}`,
    partyText(session, account),
    figures.stays.map(({ point }) => point).join(", "),
    kwhText(figures.meteredWh + figures.gapWh),
    ...[figures.totalCents, figures.dueCents, openCents({ ...figures, paymentsSince })].map((cents) =>
      centsText(session.settings, cents),
    ),
  ]);
  return rows.length === 0
    ? ["no usage, charges or payments in this period"]
    : figureTable(["bill", "account", "flat", "kWh", "total", "due", "open"], rows, 3);
}

function checkLines(settings: BillSettings, check: CrossCheck): readonly string[] {
  const money = (name: string, cents: number) => [name, "", centsText(settings, cents)];
  const rows = [
    ["main meter, import minus export", kwhText(check.importedWh - check.exportedWh), ""],
    ...(check.carriedWh === 0
      ? []
      : [["metering difference carried between periods", kwhText(-check.carriedWh), ""]]),
    ...(check.unbilledWh === 0
      ? []
      : [["not settled in this period, or not billed", kwhText(-check.unbilledWh), ""]]),
    money("supplier", check.supplierCents),
    ...(check.leviesCents === 0 ? [] : [money("fees, carbon, imbalance", check.leviesCents)]),
    ...(check.elsewhereCents === 0 ? [] : [money("not billed", check.elsewhereCents)]),
    money("rounding of trades to millionths", check.tradeRoundingCents),
    ...(check.billRoundingCents === 0 ? [] : [money("rounding of bills", check.billRoundingCents)]),
    ["total of all bills", kwhText(check.billedWh), centsText(settings, check.billedCents)],
  ];
  return ["", ...figureTable(["", "kWh", settings.currency ?? "units"], rows), ""];
}

function billNotes(
  siteAccounts: SiteAccounts,
  period: Period,
  bills: readonly PlannedBill[],
): readonly string[] {
  const isOpen = ({ from, to, before }: Gap) => before !== null && from < period.to && to >= period.from;
  const unread = [...siteAccounts.points.keys()].filter((point) =>
    siteAccounts.state.members.get(point)?.coverage.gaps.some(isOpen),
  );
  return [
    ...unread.map(
      (point) =>
        `note: some readings of ${pointName(siteAccounts, point)} are still missing; that energy will be billed on the day its outage ends`,
    ),
    ...(bills.some(({ standing }) => standing === "outdated")
      ? [
          "note: figures or recipients have changed since the outdated bills were issued; use --correct to replace them",
        ]
      : []),
  ];
}

function kwhText(wh: number): string {
  return (wh / 1_000).toFixed(3);
}
