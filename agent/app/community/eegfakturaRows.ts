/**
 * Adapts the rows of eegfaktura's list of members. Other lists lack the columns that this depends on.
 *
 * @source https://github.com/eegfaktura/eegfaktura-backend, database/excel.go, commit 91e0ff1
 */

import { isTenant, readSiteAccount } from "../../core/market/siteAccount.ts";
import { msg } from "../../input/message.ts";
import type { MemberRow } from "./memberColumns.ts";

/** The export and the template for imports have the members on one of these sheets. */
export const EEGFAKTURA_SHEETS = ["Mitglieder", "EEG Stammdaten"];

const ACTIVE_STATUSES = ["", "ACTIVE", "ACTIVATED", "REGISTERED"];
/** The export writes a day that is not set in one of these forms. */
const NO_DAY = /^000[01]-/;
const MAX_NAMED_LINES = 10;

export type AdaptedRows = { readonly rows: readonly MemberRow[]; readonly notes: readonly string[] };

/** @param hasDebitTypes true if the list has the column that says whether a member pays by direct debit */
export function adaptedRows(all: readonly MemberRow[], hasDebitTypes: boolean): AdaptedRows {
  // The template has rows that only mark themselves as empty, in a column that is not read.
  const filled = all.filter(({ cells }) => Object.values(cells).some(Boolean));
  const waiting = filled.filter((row) => !wasActivated(row));
  const active = filled.filter(wasActivated);
  const unnumbered = active.filter(({ cells }) => cells.memberId !== "" && !isAccount(cells.memberId));
  const undebited = new Set(active.filter((row) => hasDebitTypes && !hasCoreMandate(row)));
  const rows = active.map((row) => {
    const { account, memberId, taxNumber, nationalTaxNumber } = row.cells;
    const cells = {
      ...row.cells,
      account: account || (unnumbered.length === 0 ? memberId : ""),
      taxNumber: taxNumber || nationalTaxNumber,
      ...(undebited.has(row) && { mandateId: "", mandateDate: "" }),
    };
    return { ...row, cells };
  });
  const unusable = [...undebited].filter(({ cells }) => !/^(NONE)?$/i.test(cells.debitType));
  const businesses = active.filter(
    ({ cells }) => /business/i.test(cells.role) && cells.direction === "GENERATION" && !cells.taxStatus,
  );
  const notes = [
    about(
      waiting,
      (lines) => msg`the metering point in line ${lines} is left out, because it is not activated`,
    ),
    about(
      unnumbered,
      (lines) =>
        msg`edso gives the members its own numbers, because the one in line ${lines} is not a plain number`,
    ),
    about(
      unusable,
      (lines) =>
        msg`the mandate in line ${lines} is left out, because it is incomplete or not for SEPA Core debits`,
    ),
    about(
      businesses,
      (lines) =>
        msg`the seller in line ${lines} is a business, and the list has no tax status; check it on the member's page`,
    ),
  ];
  return { rows, notes: notes.flat() };
}

function wasActivated({ cells: { from, pointStatus } }: MemberRow): boolean {
  return from !== "" || ACTIVE_STATUSES.includes(pointStatus.toUpperCase());
}

function isAccount(text: string): boolean {
  const account = readSiteAccount(text);
  return account !== null && isTenant(account);
}

function hasCoreMandate({ cells: { debitType, mandateId, mandateDate } }: MemberRow): boolean {
  return /^(CORE)?$/i.test(debitType) && mandateId !== "" && mandateDate !== "" && !NO_DAY.test(mandateDate);
}

function about(rows: readonly MemberRow[], text: (lines: string) => string): readonly string[] {
  const lines = rows.slice(0, MAX_NAMED_LINES).map(({ line }) => line);
  return rows.length === 0 ? [] : [text(`${lines.join(", ")}${rows.length > lines.length ? ", …" : ""}`)];
}
