/** Formats a community's members and imports for the terminal. */

import type { ImportedFile, MembersPreview, OperatorImportPreview } from "../../api/printed/community.ts";
import type { ReconciliationView } from "../../api/printed/reconciliation.ts";
import { causeText } from "../../app/operator/reconcile/reportTexts.ts";
import { dateRangeText } from "../../app/operator/reconcile/steps.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import { kwhText } from "../../core/units.ts";
import { type Numbering, printedNumber } from "../../input/billNumbers.ts";
import { laterDate } from "../../input/calendar.ts";
import { figureTable } from "../shared/terminal/text.ts";

/** Lists one row for each metering point. */
export function memberLines({ members, unlisted }: MembersPreview, isImport: boolean): readonly string[] {
  const rows = members.flatMap(({ account, name, standing, holdings, gateway }) => {
    const points = holdings.map(({ point, direction, from, to, tariff }) => [
      [point, direction, tariff && `(${tariff})`].filter(Boolean).join(" "),
      from ?? "",
      to === null ? "" : laterDate(to, -1),
    ]);
    const [first = ["", "", ""], ...others] = points;
    return [
      [account, name, ...first, gateway ?? "", isImport ? standing : ""],
      ...others.map((cells) => ["", "", ...cells, "", ""]),
    ];
  });
  const headings = ["account", "name", "metering point", "first day", "last day", "gateway", ""];
  return [
    ...(rows.length === 0 ? ["there are no members"] : figureTable(headings, rows, headings.length)),
    ...members.flatMap(({ account, openingBalance }) =>
      openingBalance === undefined ? [] : `account ${account} has the opening balance ${openingBalance}`,
    ),
    ...members.flatMap(({ account, dropped }) =>
      dropped.length === 0
        ? []
        : `warning: the list takes ${dropped.join(", ")} from account ${account}, also for the past`,
    ),
    ...(unlisted.length === 0
      ? []
      : [`note: account ${unlisted.join(", ")} is not in the list, and stays as it is`]),
  ];
}

export function importLines(
  preview: OperatorImportPreview,
  settings: BillSettings,
  numbering: Numbering,
): readonly string[] {
  const { files, changes, faults, doubts, oldBills, check, notes } = preview;
  const listed = (bills: readonly number[]) => bills.map((one) => printedNumber(numbering, one)).join(", ");
  const changedBills = preview.changedBills.filter((number) => !oldBills.includes(number));
  return [
    ...files.flatMap(fileLines),
    ...(check === null ? [] : checkLines(check, settings)),
    ...notes.map((note) => `note: ${note}`),
    ...faults.map((fault) => `prevents bills: ${fault}`),
    ...doubts.map(
      ({ text }) => `doubtful: ${text}; a bill waits for your decision unless its amount is small`,
    ),
    changedBills.length > 0 &&
      `note: the values of bill ${listed(changedBills)} change; \`edso bill --correct\` replaces them, and otherwise the next bill makes up for it`,
    oldBills.length > 0 &&
      `warning: the values of bill ${listed(oldBills)} change, and no later bill makes up for that; replace them with \`edso bill --correct\``,
    !changes && "no stored value changes, so there is nothing to import",
  ].filter((line) => line !== false);
}

function checkLines(check: ReconciliationView, { currency, digits }: BillSettings): readonly string[] {
  const { rule, findings, members, checkedDays, uncheckedDays, energyWh, amount } = check;
  const compared = members.filter(({ comparedHours }) => comparedHours > 0).length;
  const subjects = [
    rule === "proportional" || rule === "fixed" ? `the ${rule} rule` : "that purchases equal sales",
    ...(compared > 0 ? [`the signed readings of ${compared} of the members`] : []),
  ];
  const rows = findings.map((one) => [
    one.date,
    findingText(one),
    kwhText(one.energyWh),
    one.amount.toFixed(digits),
  ]);
  const total = ["total", "", kwhText(energyWh), amount.toFixed(digits)];
  const allClear =
    checkedDays.length === 0
      ? "no day could be checked in full"
      : `no day differs (${checkedDays.map(dateRangeText).join(", ")})`;
  return [
    `checked ${subjects.join(" and ")}: ${rows.length === 0 ? allClear : "these days differ; --report FILE writes a report for the operator"}`,
    ...(rows.length === 0
      ? []
      : figureTable(["day", "difference", "kWh", currency ?? ""], [...rows, total], 2)),
    ...new Set(
      findings.flatMap((one) =>
        one.kind === "reading" ? `${one.member}: ${causeText(one.cause, "en")}` : [],
      ),
    ),
    ...(uncheckedDays.length > 0
      ? [
          `note: these days lack values, and are not checked in full: ${uncheckedDays.map(dateRangeText).join(", ")}`,
        ]
      : []),
  ];
}

function findingText(finding: ReconciliationView["findings"][number]): string {
  if (finding.kind === "allocation")
    return finding.purchasesDiffer
      ? "purchases depart from the rule"
      : finding.isUnbalanced
        ? "sales differ from purchases"
        : "sales depart from the rule";
  return `readings of ${finding.member}`;
}

function fileLines(file: ImportedFile): readonly string[] {
  const { name, from, to, points, boughtWh, soldWh, repeats, newDays, keptDays, replaced, warnings } = file;
  const rows = replaced.map(({ point, direction, accounts, days, changeWh }) => [
    ...[
      `${point} ${direction}`,
      accounts.join(", "),
      `${days}`,
      `${changeWh > 0 ? "+" : ""}${kwhText(changeWh)}`,
    ],
  ]);
  const energy = file.isCancellation
    ? "withdraws their values"
    : `bought ${kwhText(boughtWh)} kWh, sold ${kwhText(soldWh)} kWh`;
  return [
    `${name}: ${from} to ${laterDate(to, -1)}, metering points: ${points}, ${energy}`,
    repeats !== null && `  this file was imported before, as import ${repeats}; --force imports it again`,
    newDays > 0 && `  days with new values: ${newDays}`,
    keptDays > 0 && `  days on which newer or final values stay: ${keptDays}; --force replaces them`,
    ...(rows.length === 0
      ? []
      : figureTable(["replaces values of", "account", "days", "kWh"], rows, 2).map((row) => `  ${row}`)),
    ...warnings.map((warning) => `  warning: ${warning}`),
  ].filter((line) => line !== false);
}
