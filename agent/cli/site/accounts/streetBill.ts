/** `edso bill` on a street: issues the households' bills, whose numbers this gateway keeps. */

import type { BillsView } from "../../../api/printed/bills.ts";
import { intervalOf } from "../../../app/billing/accounts/typedValues.ts";
import { loadBill } from "../../../app/billing/bills/billFiles.ts";
import { documentOf } from "../../../app/billing/bills/documentOf.ts";
import { separatorOf } from "../../../app/billing/document/billExports.ts";
import { replacedBills } from "../../../app/billing/document/bookkeepingCsv.ts";
import { assertIssuable, issueStreetBills } from "../../../app/billing/street/issuedBills.ts";
import { planStreetBills, type StreetBillPlan } from "../../../app/billing/street/planStreetBills.ts";
import { billsPreview } from "../../../app/billing/street/streetAccounting.ts";
import { householdOf, type StreetAccounts } from "../../../app/billing/street/streetAccounts.ts";
import { usageError } from "../../../app/failures/appError.ts";
import { escapeControls } from "../../../app/failures/escapeControls.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { AdminKeyFlags } from "../../admin/adminKey.ts";
import { print } from "../../shared/terminal/print.ts";
import { figureTable } from "../../shared/terminal/text.ts";
import { centsText, householdText, type StreetSession } from "../../street/streetSession.ts";
import { confirm } from "./accountsSession.ts";
import { optionOf } from "./optionValues.ts";
import { writeBills, writePrivateFiles } from "./writeBills.ts";

type Flags = AdminKeyFlags &
  Readonly<Record<"from" | "to", string>> &
  Readonly<Partial<Record<"all" | "draft" | "correct" | "yes" | "json", boolean>>> & {
    readonly out?: string;
  };

export async function billStreet(
  session: StreetSession,
  named: readonly string[],
  flags: Flags,
): Promise<void> {
  const { street, dependencies, show } = session;
  const keyOptions = {
    "admin-key": flags.adminKey,
    "admin-keys": flags.adminKeys,
    "passphrase-file": flags.passphraseFile,
  };
  for (const [name, value] of Object.entries(keyOptions))
    if (value !== undefined)
      dependencies.terminal.error(
        `edso: warning: --${name} is ignored, because a street's bills are not signed\n`,
      );
  const households = flags.all
    ? street.households
    : [...new Set(named.map((text) => householdOf(street, text)))];
  const period = periodOf(street, flags);
  const plan = await planStreetBills(street, {
    households,
    period,
    corrects: flags.correct === true,
    nowMs: Date.now(),
  });
  show([
    ...billLines(street, plan, flags),
    ...(flags.all ? checkLines(street, plan) : []),
    ...notes(street, plan, period),
  ]);
  if (flags.out !== undefined) await writePrivateFiles(flags.out, []);
  if (!flags.draft && plan.bills.some(({ standing }) => standing === "new")) {
    assertIssuable(street);
    await confirm({ flags, dependencies }, "Issue these bills?");
    await issueStreetBills(street, plan.bills);
  }
  const planned = plan.bills.map((one) =>
    flags.draft && one.standing === "new" ? { ...one, bill: { ...one.bill, number: null } } : one,
  );
  if (flags.out !== undefined && planned.length > 0) await write(session, flags.out, planned, flags);
  const view: BillsView = { schema: "edso.bills/1", bills: planned, check: null };
  print(flags, dependencies, view, () => "");
}

function periodOf(street: StreetAccounts, flags: Flags): Period {
  const [from, to] = [
    optionOf("--from", intervalOf(street, flags.from)),
    optionOf("--to", intervalOf(street, flags.to)),
  ];
  if (from < to) return { from, to };
  throw usageError(
    "--to must be later than --from",
    "the period ends before --to; for a single day, use the next day as --to",
  );
}

async function write(
  { street, dependencies, show }: StreetSession,
  directory: string,
  planned: BillsView["bills"],
  { all }: Flags,
): Promise<void> {
  const { dataDirectory } = street.modules;
  const bills = planned.map(({ bill }) => bill);
  const documents = bills.map((bill) => documentOf(bill));
  const replaced = await replacedBills(all ? documents : [], async (number) => {
    const entry = street.issued[number - 1];
    const bill = entry && (await loadBill(dataDirectory, entry));
    return bill ? documentOf(bill) : null;
  });
  const [bankDetails, separator] = [await readBankDetails(dataDirectory), separatorOf(street.settings)];
  for (const warning of await writeBills(directory, bills, bankDetails, separator, replaced, documents))
    dependencies.terminal.error(`edso: warning: ${escapeControls(warning)}\n`);
  show([
    `wrote ${bills.length} ${bills.length === 1 ? "bill" : "bills"} to ${directory}; open all.pdf to print all at once`,
  ]);
}

function billLines(street: StreetAccounts, plan: StreetBillPlan, { draft }: Flags): readonly string[] {
  const rows = billsPreview(plan, street.settings).bills.map(
    ({ standing, number, corrects, account, wh, totalCents, openCents }) => [
      `${draft && standing === "new" ? "draft" : number}${corrects === null ? "" : ` (corrects ${corrects})`}${standing === "new" ? "" : `, ${standing}`}`,
      householdText(street, householdOf(street, account)),
      (wh / 1_000).toFixed(3),
      ...[totalCents, openCents].map((cents) => centsText(street, cents)),
    ],
  );
  if (rows.length === 0) return ["no charges or payments in this period"];
  return figureTable(["bill", "account", "kWh", "total", "open"], rows, 2);
}

function checkLines(street: StreetAccounts, plan: StreetBillPlan): readonly string[] {
  const { ledgerCents, billRoundingCents, billedCents } = billsPreview(plan, street.settings).check;
  const differenceCents = billedCents - ledgerCents - billRoundingCents;
  const rows = [
    ["supplier, fees and the street's other accounts", centsText(street, ledgerCents)],
    ...(differenceCents === 0 ? [] : [["not billed", centsText(street, differenceCents)]]),
    ...(billRoundingCents === 0 ? [] : [["rounding of bills", centsText(street, billRoundingCents)]]),
    ["total of all bills", centsText(street, billedCents)],
  ];
  return ["", ...figureTable(["", street.settings.currency ?? "units"], rows), ""];
}

function notes(
  street: StreetAccounts,
  { bills, unread }: StreetBillPlan,
  { from }: Period,
): readonly string[] {
  const fresh = bills.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
  const unnamed = fresh.filter(({ letter }) => letter.name === "").map(({ account }) => account);
  const isAfterGap = fresh.some(
    ({ account, figures }) =>
      figures.openingCents !== 0 &&
      figures.fromMs === from * street.genesis.intervalMs &&
      !street.issued.some((bill) => bill.account === account && bill.to === from),
  );
  return [
    ...unread.map(
      (name) =>
        `note: some readings of ${name} are still missing; that energy will be billed when its outage ends`,
    ),
    ...(unnamed.length > 0
      ? [`note: no recipient is set for ${unnamed.join(", ")}; use \`edso street recipient\``]
      : []),
    ...(isAfterGap
      ? [
          "note: this gateway has no bills for the time just before this period; if any were issued, first restore accounts/bills, or their numbers will be used again",
        ]
      : []),
    ...(bills.some(({ standing }) => standing === "outdated")
      ? [
          "note: figures or recipients have changed since the outdated bills were issued; use --correct to replace them",
        ]
      : []),
  ];
}
