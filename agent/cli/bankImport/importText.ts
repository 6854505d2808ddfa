/** Formats a bank statement and its plan for a terminal and for `--json`. */

import type { BankImportView } from "../../api/printed/bankImport.ts";
import type { Statement } from "../../app/accounts/bank/statement.ts";
import type { ImportPlan, ImportTerms, PlannedRow } from "../../app/accounts/payments/importPlan.ts";
import { reasonText } from "../../app/accounts/payments/reasonText.ts";
import { isSameAccount } from "../../app/accounts/payments/screenRows.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { coinsText, unitName } from "../../core/market/coins.ts";
import { columnLines } from "../../input/columnReport.ts";
import { textTable } from "../shared/terminal/text.ts";

/** The length of a SEPA reference. Longer texts are complete in the JSON output. */
const MAX_SHOWN_CHARACTERS = 140;

export type ImportStyle = Pick<ImportTerms, "currency" | "digits"> & {
  /** Formats an account as its number and its holder's name. */
  accountText(account: string): string;
};

/** Says how the file was read, and which checks were possible. */
export function statementLines(statement: Statement, ownIban: string | null): readonly string[] {
  const { format, rows, ownAccounts, columns, guessedEncoding, mapping } = statement;
  const isOwn = ownIban !== null && ownAccounts.some((account) => isSameAccount(account, ownIban));
  const unchecked = ownIban === null ? "not checked, because bill.yaml has no iban" : "not checked";
  const facts = [
    `${format} with ${rows.length} ${rows.length === 1 ? "row" : "rows"}`,
    ...(ownAccounts.length === 0
      ? []
      : [`account ${ownAccounts.slice(0, 3).join(", ")}${isOwn ? "" : ` (${unchecked})`}`]),
    ...(statement.isBalanceChecked ? ["the opening and closing balances agree with the rows"] : []),
  ];
  const uses = columns.map(({ key, field, by }) => ({
    heading: key,
    readAs:
      field === null || by === "heading"
        ? field
        : `${field} (by ${by === "values" ? "its values" : "your mapping"})`,
  }));
  return [
    `read ${facts.join("; ")}`,
    // CAMT and MT940 have no columns, so only the line about the encoding applies.
    ...columnLines({ columns: uses, guessedEncoding }).slice(columns.length === 0 ? 1 : 0),
    ...(mapping?.dateOrder === undefined ? [] : [`order of dates: ${mapping.dateOrder}`]),
  ];
}

/** Lists the rows that are booked now or were booked before, each with its payer and reference. */
export function bookingTable({ rows }: ImportPlan, style: ImportStyle): readonly string[] {
  const cells = rows.flatMap((row) => {
    if (row.kind !== "book" && row.kind !== "already-booked") return [];
    const { account, kind, amount } =
      row.kind === "book" ? row.booking : { ...row, kind: "already recorded" };
    const texts = [style.accountText(account), kind, amountText(amount, style), saidIn(row)];
    return [[row.id, row.date ?? "", ...texts.map(escapeControls)]];
  });
  const headings = ["row", "date", "account", "", unitName(style.currency), "payer and reference"];
  return cells.length === 0 ? [] : textTable(headings, cells, ["left", "left", "left", "left", "right"]);
}

/** Lists what is not booked: the banks' fees, the skipped rows and the open questions. */
export function remainderLines({ rows }: ImportPlan, style: ImportStyle): readonly string[] {
  const fees = rows.flatMap((row) => {
    if (row.kind !== "book" || row.booking.fee === 0n) return [];
    const fee = amountText(row.booking.fee, style);
    const { account } = row.booking;
    return `fee: line ${row.line} includes the bank's fee of ${fee}, which is not charged to ${account}`;
  });
  const skipped = rows.flatMap((row) =>
    row.kind === "skipped" ? `skipped: line ${row.line} ${reasonText(row)}: ${rowText(row, style)}` : [],
  );
  const questions = rows.flatMap((row) => (row.kind === "question" ? questionText(row, style) : []));
  const hint = "questions are not recorded; answer them with --answer ROW=ACCOUNT or --answer ROW=skip";
  return [...fees, ...skipped, ...questions, ...(questions.length > 0 ? [hint] : [])];
}

export function questionText(row: PlannedRow & { readonly kind: "question" }, style: ImportStyle): string {
  const candidates = row.candidates.map(style.accountText).join(" or ") || "any account";
  return `question: line ${row.line} may belong to ${candidates}, but ${reasonText(row)}: ${rowText(row, style)}`;
}

export function summaryLine({ rows, bookings }: ImportPlan, style: ImportStyle): string {
  const count = (kind: PlannedRow["kind"]) => rows.filter((row) => row.kind === kind).length;
  const total = bookings.reduce((sum, { amount }) => sum + amount, 0n);
  return [
    `${bookings.length} to record, total ${amountText(total, style)}`,
    `${count("already-booked")} already recorded`,
    ...(count("question") > 0 ? [`${count("question")} unanswered`] : []),
    ...(count("skipped") > 0 ? [`${count("skipped")} skipped`] : []),
  ].join("; ");
}

export function importView(statement: Statement, { rows, digest }: ImportPlan): BankImportView {
  const { format, ownAccounts, currency, isBalanceChecked } = statement;
  return {
    format,
    ownAccounts: [...ownAccounts],
    currency,
    isBalanceChecked,
    columns: statement.columns.map(({ key, field }) => ({ key, field })),
    rows: rows.map(rowView),
    digest,
  };
}

function rowView(row: PlannedRow): BankImportView["rows"][number] {
  const { id, line, date, amount, payer, reference } = row;
  const booking = row.kind === "book" ? row.booking : null;
  const account = row.kind === "already-booked" ? row.account : booking?.account;
  return {
    id,
    line,
    date,
    microCoins: amount === null ? null : `${amount}`,
    payer,
    reference,
    outcome: row.kind,
    reason: row.kind === "already-booked" ? null : row.reason,
    why: reasonText(row),
    accounts: row.kind === "question" ? [...row.candidates] : account === undefined ? [] : [account],
    booking: booking && {
      kind: booking.kind,
      microCoins: `${booking.amount}`,
      feeMicroCoins: `${booking.fee}`,
    },
  };
}

function rowText(row: PlannedRow, style: ImportStyle): string {
  const facts = [row.date, amountText(row.amount, style), saidIn(row)].filter(Boolean).join(", ");
  return row.isAnswerable ? `${facts} (row ${row.id})` : facts;
}

function saidIn({ payer, reference }: PlannedRow): string {
  const cut = (text: string) =>
    text.length > MAX_SHOWN_CHARACTERS ? `${text.slice(0, MAX_SHOWN_CHARACTERS)}…` : text;
  return [cut(payer), reference && `"${cut(reference)}"`].filter(Boolean).join(" ");
}

/** Formats an amount with the currency's decimal places, and with more if it has more. */
function amountText(amount: bigint | null, { digits }: ImportStyle): string {
  if (amount === null) return "";
  const [whole = "", part = ""] = coinsText(amount).split(".");
  return [whole, part.replace(/0+$/, "").padEnd(digits, "0")].filter(Boolean).join(".");
}
