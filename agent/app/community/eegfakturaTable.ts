/**
 * Reads the list of members that eegfaktura exports, and its template for imports.
 *
 * @source https://github.com/eegfaktura/eegfaktura-backend, database/excel.go, commit 91e0ff1
 */

import { isTenant, readSiteAccount } from "../../core/market/siteAccount.ts";
import { msg } from "../../input/message.ts";
import { MAX_TITLE_ROWS, parseTable, type Table, type TableRow } from "../../input/tableFile.ts";
import { type Column, HEADINGS } from "./memberColumns.ts";

const EEGFAKTURA_HEADINGS = {
  ...HEADINGS,
  firstName: ["name 1"],
  name: ["name 2"],
  mandateId: ["mandat-ref."],
  mandateDate: ["mandat-dat."],
  taxNumber: ["ust.", "umsatzsteuernr"],
  direction: ["bezugsrichtung", "energierichtung"],
  from: ["aktiviert", "registriert seit"],
  until: ["deaktiviert"],
  tariff: ["zp. tarifname"],
  memberId: ["mit. nr.", "mitgliedsnr"],
  pointStatus: ["zp-status", "zählpunktstatus"],
  debitType: [],
  nationalTaxNumber: ["steuernr"],
  role: ["teilnahme als", "businessrole"],
  // The address of the metering point has the same headings as that of the member.
  pointPostcode: ["plz"],
  pointCity: ["ort"],
  pointStreet: ["straße"],
  pointHouseNumber: ["hausnr"],
} as const;

type Row = TableRow<keyof typeof EEGFAKTURA_HEADINGS>;

/** What the report calls the further columns. Those of the point's address are not used. */
const READ_AS: Readonly<Partial<Record<string, string | null>>> = {
  memberId: "account",
  nationalTaxNumber: "taxNumber",
  pointPostcode: null,
  pointCity: null,
  pointStreet: null,
  pointHouseNumber: null,
};
const HEADER = /Name 1\W+Name 2\b/;
const ACTIVE_STATUSES = ["", "ACTIVE", "ACTIVATED", "REGISTERED"];
/** The export writes a day that is not set in one of these forms. */
const NO_DAY = /^000[01]-/;
const MAX_NAMED_LINES = 10;

/** Returns true if the first lines of a sheet or a file have eegfaktura's two columns for a name. */
export function hasEegfakturaHeader(lines: readonly string[]): boolean {
  return lines.slice(0, MAX_TITLE_ROWS).some((line) => HEADER.test(line));
}

/** The notes say what is left out. @throws ConfigError `TABLE_INVALID` */
export function eegfakturaTable(
  name: string,
  csv: Uint8Array,
): Table<Column> & { readonly notes: readonly string[] } {
  const table = parseTable(name, csv, EEGFAKTURA_HEADINGS, ["name", "point"]);
  // The template has rows that only mark themselves as empty, in a column that is not read.
  const filled = table.rows.filter(({ cells }) => Object.values(cells).some(Boolean));
  const active = filled.filter(wasActivated);
  const isNumbered = unusableNumbers(active).length === 0;
  const rows = active.map((row) => {
    const { memberId, email, taxNumber, nationalTaxNumber } = row.cells;
    const cells = {
      ...row.cells,
      account: isNumbered ? memberId : "",
      email: /[^\s;]+/.exec(email)?.[0] ?? "",
      taxNumber: taxNumber || nationalTaxNumber,
      ...(!hasCoreMandate(row) && { mandateId: "", mandateDate: "" }),
    };
    return { ...row, cells };
  });
  const columns = table.columns.map(({ heading, readAs }) => ({
    heading,
    readAs: readAs !== null && readAs in READ_AS ? (READ_AS[readAs] ?? null) : readAs,
  }));
  return { ...table, rows, columns, notes: notesOn(filled, active) };
}

function notesOn(filled: readonly Row[], active: readonly Row[]): readonly string[] {
  const isDebited = ({ cells }: Row) =>
    !/^NONE$/i.test(cells.debitType) && cells.debitType + cells.mandateId !== "";
  const isBusinessSeller = ({ cells }: Row) =>
    /business/i.test(cells.role) && cells.direction === "GENERATION" && !cells.taxStatus;
  return [
    about(
      filled.filter((row) => !wasActivated(row)),
      (lines) => msg`the metering point in line ${lines} is left out, because it is not activated`,
    ),
    about(
      unusableNumbers(active),
      (lines) =>
        msg`edso gives the members its own numbers, because the one in line ${lines} is not a plain number or is used twice`,
    ),
    about(
      active.filter((row) => isDebited(row) && !hasCoreMandate(row)),
      (lines) =>
        msg`the mandate in line ${lines} is left out, because it is incomplete or not for SEPA Core debits`,
    ),
    about(
      active.filter(({ cells }) => /;\s*\S/.test(cells.email)),
      (lines) => msg`edso stores only the first of the e-mail addresses in line ${lines}`,
    ),
    about(
      active.filter(isBusinessSeller),
      (lines) =>
        msg`the seller in line ${lines} is a business, and the list has no tax status; check it on the member's page`,
    ),
  ].flat();
}

function wasActivated({ cells: { from, pointStatus } }: Row): boolean {
  return from !== "" || ACTIVE_STATUSES.includes(pointStatus.toUpperCase());
}

/** Returns the rows whose member number cannot be an account number. eegfaktura allows one number for two members. */
function unusableNumbers(rows: readonly Row[]): readonly Row[] {
  const names = new Map<string, string>();
  return rows.filter(({ cells: { memberId, firstName, name } }) => {
    const account = readSiteAccount(memberId);
    if (account === null || !isTenant(account)) return memberId !== "";
    if (!names.has(account)) names.set(account, `${firstName} ${name}`);
    return names.get(account) !== `${firstName} ${name}`;
  });
}

function hasCoreMandate({ cells: { debitType, mandateId, mandateDate } }: Row): boolean {
  return /^(CORE)?$/i.test(debitType) && mandateId !== "" && mandateDate !== "" && !NO_DAY.test(mandateDate);
}

function about(rows: readonly Row[], text: (lines: string) => string): readonly string[] {
  const lines = rows.slice(0, MAX_NAMED_LINES).map(({ line }) => line);
  return rows.length === 0 ? [] : [text(`${lines.join(", ")}${rows.length > lines.length ? ", …" : ""}`)];
}
