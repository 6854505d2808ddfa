/** Reads the rows of a bank's table, or of a list of payments that a person wrote. */

import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import type { ColumnField, ColumnMapping } from "../../../config/stored/bankImportsFile.ts";
import { hashOf } from "../../../core/hash.ts";
import { msg } from "../../../input/message.ts";
import { normalisedCell, plainHeading } from "../../../input/tableFile.ts";
import { amountReader, dateReader, type Parsed } from "../../../input/valueParsers.ts";
import { type AssignedColumns, assignColumns, placeOfKey } from "./assignColumns.ts";
import { type BankTable, MAX_VALUE_CHARACTERS } from "./bankTable.ts";
import { directionOf, plainWord, statusOf } from "./cellWords.ts";
import { ColumnsError } from "./columnsError.ts";
import { currencyIn, currencyNamed, PAYEE_ACCOUNT } from "./headings.ts";
import { joinFields, splitSepaText } from "./sepaText.ts";
import {
  commonCurrency,
  ibansIn,
  oneLine,
  type Statement,
  type StatementOptions,
  type StatementRow,
} from "./statement.ts";

const IBAN = /\b[A-Z]{2}\d\d(?: ?[A-Z\d]{4}){3,7}(?: ?\d{1,3})?\b/;
const LAYOUT_DIGITS = 16;

/** The cells of one row. `text` returns them as written, and `value` prepares one for parsing. */
type Cells = {
  readonly line: number;
  readonly all: readonly string[];
  text(field: ColumnField): readonly string[];
  value(field: ColumnField): string;
};

type Readers = {
  readonly date: (text: string) => Parsed<string>;
  readonly amount: (text: string) => Parsed<bigint>;
  readonly mapping: ColumnMapping | null;
  /** The currency that the heading of the amount names. */
  readonly currency: string | null;
  /** True if the reference is divided into numbered columns of a fixed length. */
  readonly isDivided: boolean;
  /** The name of the bank account's holder, as `plainHeading` gives it. */
  readonly holder: string;
};

/**
 * Reads a table with the user's mapping on top of the kept one.
 *
 * @throws ColumnsError if the columns are not understood, or if no row can be read
 */
export function* tableStatement(
  format: "csv" | "xlsx",
  table: BankTable,
  options: StatementOptions,
): Pausable<Omit<Statement, "guessedEncoding">> {
  const layout = layoutOf(table);
  const mapping = mergedMapping(table, options.keptMappings?.[layout], options.mapping);
  const assigned = assignColumns(options.name, table, mapping);
  const cells = yield* mapPausably(table.body, ({ line, values }) => cellsIn(line, values, assigned));
  const headingsOf = (...fields: readonly ColumnField[]) =>
    fields.flatMap(assigned.placesOf).map((at) => table.headings[at] ?? "");
  const readers: Readers = {
    date: cached(dateReader(yield* distinct(cells, "date"), options.dateOrder ?? mapping?.dateOrder)),
    amount: cached(amountReader(yield* distinct(cells, "amount", "credit", "debit"), options.currency)),
    mapping,
    currency: headingsOf("amount", "credit", "debit").map(currencyIn).find(Boolean) ?? null,
    isDivided: headingsOf("reference").some((heading) => /^vwz\d/.test(plainHeading(heading))),
    holder: plainHeading(options.holder ?? ""),
  };

  const rows = yield* mapPausably(cells, (row) => rowOf(row, readers), { isProgress: true });
  const final = rows.filter(({ status }) => status.kind !== "not-final");
  const [first] = final;
  if (first?.fault && final.every(({ fault }) => fault !== null))
    throw new ColumnsError(options.name, first.line, assigned.columns, {
      message: msg`has no row that can be read: the ${first.fault.column} ${first.fault.message}`,
      fix: first.fault.fix,
    });

  return {
    name: options.name,
    format,
    ...(yield* accountsOf(table, assigned, cells)),
    currency: commonCurrency(rows),
    columns: assigned.columns,
    layout,
    mapping,
    isBalanceChecked: false,
    rows,
  };
}

/** Finds the bank accounts that show whose statement a table is. */
function* accountsOf(
  { titles, headings }: BankTable,
  { columns }: AssignedColumns,
  cells: readonly Cells[],
): Pausable<Pick<Statement, "ownAccounts" | "partyAccounts">> {
  const titled = titles.flatMap(({ values }) => IBAN.exec(values.join("\n"))?.[0] ?? []).slice(0, 1);
  const listed = (yield* distinct(cells, "own-account")).filter((account) => account !== "");
  if (listed.length === 0) return { ownAccounts: titled };

  // Beside a column for the payee's account, a heading such as `Auftraggeberkonto` means the payer's.
  const payeeAt = headings.findIndex((heading) => PAYEE_ACCOUNT.test(plainHeading(heading)));
  const isGuessed = columns.some(({ field, by }) => field === "own-account" && by === "heading");
  if (payeeAt < 0 || !isGuessed) return { ownAccounts: listed };

  const partyAccounts = yield* mapPausably(cells, ({ value, all }) => [
    value("own-account"),
    boundedCell(all[payeeAt] ?? ""),
  ]);
  return { ownAccounts: [], partyAccounts };
}

/** Identifies a table by its headings. A table without a header has only its number of columns. */
function layoutOf({ headings }: BankTable): string {
  const text = headings.map((heading) => normalisedCell(heading).toLowerCase()).join("\n");
  return hashOf(new TextEncoder().encode(text)).slice(0, LAYOUT_DIGITS);
}

/** Puts the given entries last, where they take precedence. Each column keeps one entry. */
function mergedMapping(
  { headings }: BankTable,
  kept: ColumnMapping | undefined,
  given: ColumnMapping | undefined,
): ColumnMapping | null {
  if (kept === undefined || given === undefined) return given ?? kept ?? null;
  const places = Object.keys(given.columns).map((key) => placeOfKey(headings, key));
  const others = Object.entries(kept.columns).filter(([key]) => !places.includes(placeOfKey(headings, key)));
  return { ...kept, ...given, columns: { ...Object.fromEntries(others), ...given.columns } };
}

function cellsIn(line: number, values: readonly string[], { placesOf }: AssignedColumns): Cells {
  const text = (field: ColumnField) => placesOf(field).map((at) => values[at] ?? "");
  return { line, all: values, text, value: (field) => boundedCell((text(field)[0] ?? "").trim()) };
}

/** The mark keeps the beginning of a cell that is too long from passing as a value. */
function boundedCell(cell: string): string {
  return normalisedCell(
    cell.length > MAX_VALUE_CHARACTERS ? `${cell.slice(0, MAX_VALUE_CHARACTERS)}…` : cell,
  );
}

function* distinct(cells: readonly Cells[], ...fields: readonly ColumnField[]): Pausable<readonly string[]> {
  return [...new Set((yield* mapPausably(cells, (row) => fields.map(row.value))).flat())];
}

/** Parses each text once, because most dates and amounts occur many times. */
function cached<Value>(read: (text: string) => Value): (text: string) => Value {
  const results = new Map<string, Value>();
  return (text) => {
    const result = results.get(text) ?? read(text);
    results.set(text, result);
    return result;
  };
}

function rowOf(cells: Cells, readers: Readers): StatementRow {
  const { line, text, value } = cells;
  const date = readers.date(value("date"));
  const amount = signedAmount(cells, readers);
  const written = [...new Set(text("reference"))];
  const sepa = splitSepaText(readers.isDivided ? joinFields(written) : written.join(" "));
  const original = readers.amount(value("original-amount"));
  // Some banks write a word such as `Pending` in place of the date.
  const undated = "value" in date ? null : statusOf(value("date"));
  return {
    batchIds: "",
    line,
    date: "value" in date ? date.value : null,
    amount: "value" in amount ? amount.value : null,
    fault:
      "value" in date
        ? "value" in amount
          ? null
          : { column: "amount", ...amount }
        : { column: "date", ...date },
    currency: currencyOf(value("currency")) ?? readers.currency,
    status: undated?.kind === "not-final" ? undated : statusOf(value("status"), readers.mapping?.finalValues),
    ...partyOf(cells, "value" in amount && amount.value < 0n, readers),
    ...ibansIn(cells.all),
    reference: sepa.reference,
    details: oneLine(...text("details"), sepa.details),
    account: value("account"),
    isReturn: false,
    originalAmount: "value" in original ? sizeOf(original.value) : sepa.originalAmount,
  };
}

/** Some banks have one column for the other party of all rows, and call it the payer or the payee. */
function partyOf(
  { text }: Cells,
  isDebit: boolean,
  { holder }: Readers,
): Pick<StatementRow, "payer" | "holder"> {
  const own = text(isDebit ? "payee" : "payer");
  const other = oneLine(...text(isDebit ? "payer" : "payee"));
  const payer = oneLine(...own);
  if (payer !== "" || other === "") return { payer };

  // A payout may go to the holder's own household, so the name alone decides only for money that came in.
  const isHolder = own.length > 0 || (!isDebit && holder !== "" && plainHeading(other) === holder);
  return isHolder ? { payer: "", holder: other } : { payer: other };
}

function signedAmount({ value }: Cells, { amount: read, mapping }: Readers): Parsed<bigint> {
  // Banks fill the unused column with a zero or leave it empty, so only a digit above zero counts.
  const isDebit = /[1-9]/.test(value("debit"));
  if (isDebit && /[1-9]/.test(value("credit")))
    return { message: msg`has both a credit and a debit`, fix: msg`use a separate row for each` };
  const sum = read(value("amount") || (isDebit ? value("debit") : value("credit") || value("debit")));
  if (!("value" in sum)) return sum;

  // A word that edso does not know could mean either direction, so it is refused unless the user has listed the
  // debits.
  const word = value("direction");
  const listed = mapping?.debitValues?.some((one) => plainWord(one) === plainWord(word));
  const direction = listed
    ? "debit"
    : (directionOf(word) ?? (word === "" || listed === false ? "credit" : null));
  if (direction === null)
    return {
      message: msg`has the unknown direction ${JSON.stringify(word)}`,
      fix: msg`name each value that means money going out with --debit-value`,
    };

  // A debit may be written with or without its minus sign.
  return isDebit || direction === "debit" ? { value: -sizeOf(sum.value) } : sum;
}

/** Returns the code in a currency cell. A text that is no known code is kept, so that it cannot pass as ours. */
function currencyOf(text: string): string | null {
  return currencyNamed(text) ?? (/^\p{L}{3}$/u.test(text) ? text.toUpperCase() : null);
}

function sizeOf(amount: bigint): bigint {
  return amount < 0n ? -amount : amount;
}
