/**
 * A bank statement or a list of payments, in one form for every file format.
 *
 * @source docs/reference/bank-files.md
 */

import type { ColumnField, ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import type { Encoding } from "../../../files/textEncoding.ts";
import type { ColumnReport } from "../../../input/columnReport.ts";
import type { FaultAdvice } from "../../../input/configError.ts";
import type { DateOrder } from "../../../input/valueParsers.ts";

/** The reference of the row that edso adds for the charges of a batch. It identifies the row in every language. */
export const BANK_CHARGES = "Bank charges";

/** Large enough for 30,000 entries in CAMT.053, which is the most verbose format. */
export const MAX_STATEMENT_BYTES = 64 * 1_048_576;

/** More rows than a site with 4,096 accounts receives in a year. */
export const MAX_STATEMENT_ROWS = 100_000;

/** Longer texts are cut. A SEPA reference has 140 characters, and MT940 allows 390 for all details. */
export const MAX_TEXT_CHARACTERS = 1_000;

const IBAN_FIELD = /^ *[A-Z]{2}\d\d[A-Z\d ]{11,40}$/;

export type StatementFormat = "csv" | "xlsx" | "camt.052" | "camt.053" | "camt.054" | "mt940";

/** How one column of a table was understood. */
export type StatementColumn = {
  /** The column's name in a {@link ColumnMapping}: its heading, or a position such as `#3`. */
  readonly key: string;
  readonly heading: string;
  /** What the column holds, or null if it is ignored. */
  readonly field: ColumnField | null;
  /** What decided the field: the heading, the values below it, or the user's mapping. */
  readonly by: "heading" | "values" | "mapping";
  /** The column's first value. */
  readonly example: string;
};

/** Whether the bank has completed a transaction. `text` is the bank's own word for it. */
export type RowStatus = { readonly kind: "final" | "not-final" | "unknown"; readonly text: string };

/** One transaction. Texts are kept as the bank wrote them, so every output must escape them. */
export type StatementRow = {
  readonly line: number;
  /** The booking date as `2027-01-31`, or null if it cannot be read. */
  readonly date: string | null;
  /** Micro-coins, negative for money going out, or null if the amount cannot be read. */
  readonly amount: bigint | null;
  /** Why the row cannot be booked as it stands, such as an unreadable date or amount. */
  readonly fault: (FaultAdvice & { readonly column: string }) | null;
  readonly currency: string | null;
  readonly status: RowStatus;
  /** The name of the other party: the payer, or the payee of money going out. */
  readonly payer: string;
  /** The name of the statement's own holder, if the row names nobody else. */
  readonly holder?: string;
  /** The IBANs that the row names, among which is the other party's. */
  readonly ibans?: readonly string[];
  /** The text that the payer wrote. */
  readonly reference: string;
  /** The bank's own texts and identifiers, such as the kind of transaction and the end-to-end ID. */
  readonly details: string;
  /** The identifiers of the SEPA file that caused the row, where the format has a field for them. */
  readonly batchIds: string;
  /** The cell of a column that names the payer's account in edso. */
  readonly account: string;
  /** True if a code in the file marks the row as a return or a reversal. */
  readonly isReturn: boolean;
  /** The amount of a returned payment without the bank's fee, as a positive number, if the file states it. */
  readonly originalAmount: bigint | null;
};

/** An account's balances before the row of the day `first`, and after that of `last`. */
export type Balances = {
  readonly ownAccount: string;
  readonly first: string;
  readonly last: string;
  readonly opening: bigint;
  readonly closing: bigint;
};

export type Statement = {
  /** The file's name, for messages. */
  readonly name: string;
  readonly format: StatementFormat;
  /** The IBANs or account numbers that the statement is for. It is empty if the file names none. */
  readonly ownAccounts: readonly string[];
  /** The accounts of both parties of each row, for a table that names them in place of its own account. */
  readonly partyAccounts?: readonly (readonly string[])[];
  /** The currency of all rows, or null if the file names none or several. */
  readonly currency: string | null;
  /** Every column of a table, including the ignored ones. It is empty for CAMT and MT940. */
  readonly columns: readonly StatementColumn[];
  readonly guessedEncoding: ColumnReport["guessedEncoding"];
  /** Identifies a table's headings, or is null for CAMT and MT940. A mapping is kept under it. */
  readonly layout: string | null;
  /** The mapping that was applied, whether it was given or kept from an earlier import. */
  readonly mapping: ColumnMapping | null;
  /** True if the file has opening and closing balances. A file whose rows contradict them is refused. */
  readonly isBalanceChecked: boolean;
  /** The balances around each unbroken series of rows. A table has none. */
  readonly balances?: readonly Balances[];
  readonly rows: readonly StatementRow[];
};

export type StatementOptions = {
  readonly name: string;
  /** The currency whose code or symbol may stand beside an amount, or null to allow any. */
  readonly currency: string | null;
  /** The limit for the file, and for what an archive unpacks to. The default is {@link MAX_STATEMENT_BYTES}. */
  readonly maxBytes?: number | undefined;
  readonly dateOrder?: DateOrder | undefined;
  /** The name of the bank account's holder. */
  readonly holder?: string | undefined;
  /** The encoding, if the user has named it. */
  readonly encoding?: Encoding | undefined;
  /** What the user says about the columns. It is applied on top of a kept mapping. */
  readonly mapping?: ColumnMapping | undefined;
  /** The mappings of earlier imports, by layout. */
  readonly keptMappings?: Readonly<Record<string, ColumnMapping>> | undefined;
};

/** A final row without any text. Readers fill in what their format has. */
export const EMPTY_ROW: StatementRow = {
  line: 0,
  date: null,
  amount: null,
  fault: null,
  currency: null,
  status: { kind: "final", text: "" },
  payer: "",
  reference: "",
  details: "",
  batchIds: "",
  account: "",
  isReturn: false,
  originalAmount: null,
};

/** Joins the texts that are not empty into one line. */
export function oneLine(...texts: readonly string[]): string {
  return texts.join(" ").replace(/\s+/g, " ").trim().slice(0, MAX_TEXT_CHARACTERS);
}

/** Returns a row's `ibans` from the fields that may hold one, or nothing if none does. */
export function ibansIn(fields: readonly string[]): Pick<StatementRow, "ibans"> {
  const ibans = fields.filter((field) => IBAN_FIELD.test(field)).map((field) => field.replaceAll(" ", ""));
  return ibans.length === 0 ? {} : { ibans };
}

/** Returns the currency that all rows with a currency have, or null. */
export function commonCurrency(rows: readonly StatementRow[]): string | null {
  const [currency = null, other] = new Set(rows.flatMap((row) => row.currency ?? []));
  return other === undefined ? currency : null;
}
