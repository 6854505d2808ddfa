/** `edso bill`: creates the bills for a period. The ledger records their numbers. */

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Command } from "commander";
import type { BillsView, CrossCheck } from "../../../api/printed/bills.ts";
import {
  accountsOf,
  eventsOf,
  pointName,
  type SiteAccounts,
} from "../../../billing/accounts/siteAccounts.ts";
import { knownAccount } from "../../../billing/accounts/typedValues.ts";
import { BillingError } from "../../../billing/billingError.ts";
import { billsCsv, itemsCsv } from "../../../billing/bills/billCsv.ts";
import { billHash, billJson, saveBill } from "../../../billing/bills/billFiles.ts";
import { billHtml } from "../../../billing/bills/billHtml.ts";
import { crossCheck } from "../../../billing/bills/invoice.ts";
import { type BillPlan, type PlannedBill, planBills } from "../../../billing/bills/planBills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { dateAt } from "../../../config/policy/calendar.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { Gap } from "../../../core/metering/coverage.ts";
import type { CliDependencies } from "../../dependencies.ts";
import { CliError, usageError } from "../../failures/cliError.ts";
import { print } from "../../terminal/print.ts";
import { figureTable } from "../../terminal/text.ts";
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

type Flags = AccountsFlags &
  Readonly<Record<"from" | "to", string>> & {
    readonly all?: boolean;
    readonly out?: string;
    readonly draft?: boolean;
    readonly correct?: boolean;
  };

/** Only the owner may read the bills, because they contain personal data. */
const PRIVATE = { file: 0o600, directory: 0o700 } as const;

export function billCommand(dependencies: CliDependencies): Command {
  return withSettledPeriod(withAccountsOptions(new Command()))
    .argument("[accounts...]", "account numbers to bill")
    .option("--all", "bill every account, and reconcile the total with the main meter and the supplier")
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
      return withAccountsSession(flags, dependencies, (session) => bill(session, named, flags));
    });
}

async function bill(session: AccountsSession, named: readonly string[], flags: Flags): Promise<void> {
  const { keeper, siteAccounts, settings, tenants, dependencies } = session;
  const accounts = flags.all
    ? accountsOf(siteAccounts)
    : [...new Set(named.map((text) => knownAccount(session, text)))];
  const period = settledPeriod(session, flags);
  const plan = await planBills(keeper, siteAccounts, {
    accounts,
    period,
    settings,
    tenants,
    corrects: flags.correct === true,
    nowMs: Date.now(),
  });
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
  if (flags.out !== undefined)
    await writing(flags.out, (path) => mkdir(path, { recursive: true, mode: PRIVATE.directory }));
  if (!flags.draft) await issue(session, plan);
  if (flags.out !== undefined && bills.length > 0) await writeBills(session, flags.out, bills);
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

async function writeBills(
  session: AccountsSession,
  directory: string,
  planned: readonly PlannedBill[],
): Promise<void> {
  const { siteAccounts, settings } = session;
  const separator = settings.language === "de" ? ";" : ",";
  const write = (name: string, content: string) =>
    writing(join(directory, name), (path) => writeFile(path, content, { mode: PRIVATE.file }));
  for (const { standing, bill, items } of planned) {
    const name = `${bill.account}-${bill.number === null ? `draft-${dateAt(siteAccounts.time, bill.figures.fromMs)}` : `bill-${bill.number}`}`;
    await write(`${name}.html`, billHtml([bill]));
    if (bill.number !== null) await write(`${name}.json`, billJson(bill));
    if (standing !== "outdated") await write(`${name}.csv`, itemsCsv(siteAccounts, items, separator));
  }
  const bills = planned.map(({ bill }) => bill);
  await write("all.html", billHtml(bills));
  await write("all.csv", billsCsv(bills, separator));
  printLines(session, [
    `wrote ${bills.length} ${bills.length === 1 ? "bill" : "bills"} to ${directory}; open all.html to print all at once`,
  ]);
}

async function writing(path: string, act: (path: string) => Promise<unknown>): Promise<void> {
  await act(path).catch((cause: NodeJS.ErrnoException) => {
    throw new CliError("CLI_FILE_UNWRITABLE", { path, errno: cause.code ?? "" }, cause);
  });
}

function billLines(session: AccountsSession, bills: readonly PlannedBill[]): readonly string[] {
  const rows = bills.map(({ standing, bill: { number, corrects, account, figures } }) => [
    `${number ?? "draft"}${corrects === null ? "" : ` (corrects ${corrects})`}${standing === "new" ? "" : `, ${standing}`}`,
    partyText(session, account),
    figures.stays.map(({ point }) => point).join(", "),
    kwhText(figures.meteredWh + figures.gapWh),
    ...[figures.totalCents, figures.dueCents].map((cents) => centsText(session.settings, cents)),
  ]);
  return rows.length === 0
    ? ["no usage, charges or payments in this period"]
    : figureTable(["bill", "account", "flat", "kWh", "total", "due"], rows, 3);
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
    money("rounding of bills", check.billRoundingCents),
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
          "note: figures or text have changed since the outdated bills were issued; use --correct to replace them",
        ]
      : []),
  ];
}

function kwhText(wh: number): string {
  return (wh / 1_000).toFixed(3);
}
