/** Shows the import of an uploaded bank file in pages. It is loaded on demand, because it brings the XML parser. */

import type { Accounting } from "../../app/accounts/accounting.ts";
import {
  type ImportPreview,
  type ImportRow,
  ROWS_PER_PAGE,
  type RowGroup,
} from "../../app/accounts/accountingViews.ts";
import { BANK_CHARGES } from "../../app/accounts/bank/statement.ts";
import { centsOf } from "../../app/accounts/bills/figures.ts";
import { openBankImport } from "../../app/accounts/payments/bankImport.ts";
import type { ImportPlan, PlannedRow } from "../../app/accounts/payments/importPlan.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import { msg } from "../../input/message.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { inPercent } from "./jobs.ts";
import type { ChangeSources, PlannedChange } from "./plannedChange.ts";

/** An archive or a workbook may unpack to this size, which the memory of the web UI can hold. */
const MAX_UNPACKED_BYTES = 24 * 1_048_576;

export async function planBankImport(
  accounting: Accounting,
  { upload, encoding, mapping, answers, pages }: Extract<ChangeRequest, { kind: "import" }>,
  sources: ChangeSources,
): Promise<PlannedChange> {
  const { settings } = accounting;
  const options = { encoding, mapping, maxBytes: MAX_UNPACKED_BYTES };
  // Reading the file and matching its rows take about equally long.
  const report = inPercent(sources.report, "reading");
  const { statement, plan } = await openBankImport(
    accounting,
    sources.upload(upload)[0],
    options,
    (done, total) => report(done, 2 * total),
  );

  // A column that was guessed wrongly can cause any refusal, so each one lets the user change the columns.
  const { preview: planned, ...change } = await plan(answers, (done, total) =>
    report(total + done, 2 * total),
  ).catch((error: Error) => Promise.reject(Object.assign(error, { columns: statement.columns })));

  const { rows, bookings, digest } = planned;
  const group = (wanted: RowGroup) => {
    const all = rows.filter((row) => groupOf(row) === wanted);
    const page = Math.max(0, Math.min(pages?.[wanted] ?? 0, Math.ceil(all.length / ROWS_PER_PAGE) - 1));
    const shown = all.slice(page * ROWS_PER_PAGE, (page + 1) * ROWS_PER_PAGE);
    return { count: all.length, page, rows: shown.map((row) => rowView(row, settings)) };
  };

  const { format, columns, isBalanceChecked, guessedEncoding, mapping: applied } = statement;
  const preview: ImportPreview = {
    format,
    columns,
    isBalanceChecked,
    guessedEncoding,
    mapping: applied,
    groups: {
      questions: group("questions"),
      book: group("book"),
      recorded: group("recorded"),
      skipped: group("skipped"),
    },
    warnings: change.warnings,
    isChange: change.isChange,
    bookings: bookings.length,
    inCents: centsOf(movedBy(planned, 1n), settings),
    outCents: centsOf(movedBy(planned, -1n), settings),
    unanswered: rows.filter(({ kind }) => kind === "question").length,
  };
  return { preview, digest, signs: bookings.length > 0, needsPassword: false, commit: change.commit };
}

/** Adds up the bookings with one sign. */
function movedBy({ bookings }: ImportPlan, sign: bigint): bigint {
  return bookings.reduce((sum, { amount }) => (amount * sign > 0n ? sum + amount * sign : sum), 0n);
}

function groupOf(row: PlannedRow): RowGroup {
  if (row.kind === "already-booked") return "recorded";
  return row.kind === "question" || row.reason === "answer" ? "questions" : row.kind;
}

function rowView(row: PlannedRow, settings: BillSettings): ImportRow {
  const { id, line, date, payer, reference, note, kind, isAnswerable, amount } = row;
  const booking = row.kind === "book" ? row.booking : null;
  return {
    id,
    line,
    date,
    payer,
    reference: reference === BANK_CHARGES ? msg`Bank charges` : reference,
    note,
    kind,
    isAnswerable,
    cents: amount === null ? null : centsOf(amount, settings),
    reason: row.kind === "already-booked" ? null : row.reason,
    account: row.kind === "already-booked" ? row.account : (booking?.account ?? null),
    candidates: row.kind === "question" ? row.candidates : [],
    booking: booking && {
      kind: booking.kind,
      cents: centsOf(booking.amount, settings),
      feeCents: centsOf(booking.fee, settings),
    },
  };
}
