/** Formats a plan of bills for the terminal. */

import type { CrossCheck } from "../../api/printed/crossCheck.ts";
import type { BillsPreview } from "../../app/accounts/accountingViews.ts";
import type { BillsPlan } from "../../app/accounts/bills/billsPlan.ts";
import { openCents } from "../../app/accounts/document/billDocument.ts";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { type BillSettings, missingSettings } from "../../config/policy/billSettings.ts";
import { kwhText } from "../../core/units.ts";
import { printedNumber } from "../../input/billNumbers.ts";
import { figureTable } from "../shared/terminal/text.ts";
import { bookingLines } from "./money.ts";
import { centsText, partyText, payeeLines, type Session } from "./session.ts";

const RECIPIENT_COMMANDS = {
  site: "site tenant",
  street: "street recipient",
  community: "community members",
};

/** Lists the bills and the notes on them. If they are all bills of the period, it reconciles their total. */
export function billPlanLines(
  session: Session,
  { bills, preview, onLedger }: BillsPlan,
  isAll: boolean,
): readonly string[] {
  const { settings } = session.accounting;
  const check = onLedger ? siteCheckLines(settings, onLedger.check) : streetCheckLines(settings, preview);
  return [
    ...(bills.length === 0 && preview.doubts.length > 0 ? [] : billLines(session, bills)),
    ...(isAll ? check : []),
    ...bookingLines(session, onLedger?.steps ?? []),
    ...payeeLines(preview.payee),
    ...notes(session, bills, preview).map((note) => `note: ${note}`),
  ];
}

/** Names the settings that new bills would lack. They are issued all the same. */
export function settingsWarnings(settings: BillSettings, bills: BillsPlan["bills"]): readonly string[] {
  const missing = missingSettings(settings);
  if (missing.length === 0 || bills.every(({ standing }) => standing !== "new")) return [];
  const effects = missing.map((name) =>
    name === "issuer" ? "name no issuer" : 'state their amounts in "units"',
  );
  return [
    `${missing.join(" and ")} ${missing.length > 1 ? "are" : "is"} missing, so the bills ${effects.join(" and ")}; set ${missing.length > 1 ? "both" : "it"} in ${BILL_FILE_NAME} in the data directory before you issue bills, because an issued bill never changes`,
  ];
}

function billLines(session: Session, bills: BillsPlan["bills"]): readonly string[] {
  const { kind, settings } = session.accounting;
  if (bills.length === 0) return [`no ${kind === "site" ? "usage, " : ""}charges or payments in this period`];
  const onSite = (cell: string) => (kind === "site" ? [cell] : []);
  const rows = bills.map(
    ({ standing, bill: { number, corrects, style, account, figures, paymentsSince = [] } }) => [
      `${number === null ? "draft" : printedNumber(style, number)}${corrects === null ? "" : ` (corrects ${printedNumber(style, corrects)})`}${standing === "new" ? "" : `, ${standing}`}`,
      partyText(session, account),
      ...onSite(figures.stays.map(({ point }) => point).join(", ")),
      kwhText(figures.meteredWh + figures.gapWh),
      centsText(settings, figures.totalCents),
      ...onSite(centsText(settings, figures.dueCents)),
      centsText(settings, openCents({ ...figures, paymentsSince })),
    ],
  );
  const texts = ["bill", "account", ...onSite("flat")];
  return figureTable([...texts, "kWh", "total", ...onSite("due"), "open"], rows, texts.length);
}

function siteCheckLines(settings: BillSettings, check: CrossCheck): readonly string[] {
  const money = (name: string, cents: number) => [name, "", centsText(settings, cents)];
  const rows = [
    ["main meter, import minus export", kwhText(check.importedWh - check.exportedWh), ""],
    ...(check.ownSupplierWh ? [["flats with their own supplier", kwhText(-check.ownSupplierWh), ""]] : []),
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

function allocationLines(allocation: NonNullable<BillsPreview["allocation"]>): readonly string[] {
  const rows = [
    ["allocated by the grid operator", kwhText(allocation.boughtWh), kwhText(allocation.soldWh)],
    ["on all bills", kwhText(allocation.billedBoughtWh), kwhText(allocation.billedSoldWh)],
  ];
  return ["", ...figureTable(["", "kWh bought", "kWh sold"], rows), ""];
}

function streetCheckLines(settings: BillSettings, { check, allocation }: BillsPreview): readonly string[] {
  if (allocation) return allocationLines(allocation);
  const { ledgerCents, billRoundingCents, billedCents } = check;
  const differenceCents = billedCents - ledgerCents - billRoundingCents;
  const rows = [
    ["supplier, fees and the street's other accounts", centsText(settings, ledgerCents)],
    ...(differenceCents === 0 ? [] : [["not billed", centsText(settings, differenceCents)]]),
    ...(billRoundingCents === 0 ? [] : [["rounding of bills", centsText(settings, billRoundingCents)]]),
    ["total of all bills", centsText(settings, billedCents)],
  ];
  return ["", ...figureTable(["", settings.currency ?? "units"], rows), ""];
}

function notes(
  { accounting }: Session,
  bills: BillsPlan["bills"],
  {
    unread,
    unnamed,
    unbilledBefore,
    otherCents,
    otherPeriods,
    warnings,
    differences,
    lateEnergy,
    isUnconfirmed,
  }: BillsPreview,
): readonly string[] {
  const command = `\`edso ${RECIPIENT_COMMANDS[accounting.kind]}\``;
  const printed = (number: number) =>
    printedNumber(bills.find(({ bill }) => bill.number === number)?.bill.style ?? {}, number);
  return [
    ...unread.map(
      (name) => `some readings of ${name} are still missing; that energy will be billed when its outage ends`,
    ),
    otherCents !== 0 &&
      `beyond the ${accounting.kind === "community" ? "energy of" : "ledger's charges for"} this period, the bills have ${centsText(accounting.settings, otherCents)} of fees, adjustments and amounts for other periods`,
    otherPeriods.length > 0 &&
      `the run includes bill ${otherPeriods.map(printed).join(", ")} from outside this period, so that each bill opens with the previous balance`,
    ...warnings,
    ...differences.texts,
    ...cancellationNotes(bills),
    lateEnergy.length > 0 && lateEnergyNote(lateEnergy),
    isUnconfirmed === true &&
      "the households' gateways ask for no payment until the GridAdmin has confirmed this one with `edso street treasurer take-over`",
    unnamed.length > 0 && `no recipient is set for ${unnamed.join(", ")}; use ${command}`,
    unbilledBefore !== null && unbilledNote(unbilledBefore, accounting.kind === "street"),
    bills.some(({ standing }) => standing === "outdated") &&
      `${accounting.kind === "street" ? "figures, recipients or the IBAN" : "figures or recipients"} have changed since the outdated bills were issued; use --correct to replace them; otherwise the next bill settles only the amounts and the tax`,
  ].filter((note) => note !== false);
}

/** A cancelled time stays cancelled in every correction, which a total of 0 alone does not explain. */
export function cancellationNotes(bills: BillsPlan["bills"]): readonly string[] {
  return bills
    .filter(({ bill }) => bill.cancels !== undefined)
    .map(({ bill: { account, number, style } }) => {
      const advice =
        number === null ? "" : `; \`edso books undo bill-${printedNumber(style, number)}\` charges it again`;
      return `account ${account} has a cancelled bill, whose time is not charged${advice}`;
    });
}

function unbilledNote({ from, to }: NonNullable<BillsPreview["unbilledBefore"]>, isStreet: boolean): string {
  const note = `this gateway has no bills for the time just before this period; unless that time is already billed, bill it first with --from ${from} --to ${to.replace(" ", "T")}`;
  return isStreet
    ? `${note}; if edso has issued bills for it, first restore accounts/bills, unless you have named the last one with --last-bill`
    : note;
}

function lateEnergyNote(late: BillsPreview["lateEnergy"]): string {
  const total = (field: "consumedWh" | "generatedWh") =>
    kwhText(late.reduce((sum, one) => sum + one[field], 0));
  const accounts = late.map(({ account }) => account).join(", ");
  return `${total("consumedWh")} kWh of consumption and ${total("generatedWh")} kWh of generation were settled late (account ${accounts})`;
}
