/**
 * Decides what each column of a bank's table holds. The user's mapping comes first, then the headings, and then
 * the values. A column that could change the sign of a payment is never ignored without asking.
 *
 * @source docs/reference/bank-files.md, "Columns"
 */

import {
  COLUMN_FIELDS,
  type ColumnField,
  type ColumnMapping,
} from "../../../config/stored/bankImportsFile.ts";
import { columnUse } from "../../../input/columnReport.ts";
import type { FaultAdvice } from "../../../input/configError.ts";
import { msg } from "../../../input/message.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import type { BankTable } from "./bankTable.ts";
import { directionOf, plainWord, statusOf } from "./cellWords.ts";
import { type ColumnsAdvice, ColumnsError } from "./columnsError.ts";
import { BOOKING_TEXT, currencyNamed, meaningOf, SOME_ACCOUNT } from "./headings.ts";
import type { StatementColumn } from "./statement.ts";

/** The fields whose columns are joined if there are several. */
const JOINED: readonly ColumnField[] = ["reference", "details"];
/** The fields for which a second column with other values makes the table ambiguous. */
const DECISIVE: readonly ColumnField[] = [
  "date",
  "amount",
  "credit",
  "debit",
  "account",
  "direction",
  "status",
];
/** Matches a negative amount in any of the forms that are read. */
const NEGATIVE = /^[^\d]*[\p{Pd}\u2212(].*\d|\d\s*(-|S|DR)$/u;
/** Matches an IBAN or a bank's account number, which is longer than the six digits of an account in edso. */
const BANK_ACCOUNT = /(\d[ .-]?){6}[1-9]|[1-9]([ .-]?\d){6}|^[A-Z]{2}\d\d ?[A-Z\d]{4}/;
/** A column for the direction has two values, and perhaps a third for fees or reversals. */
const MAX_DIRECTION_VALUES = 3;
const MAX_EXAMPLE_CHARACTERS = 60;

/** A column with its position. `values` are its distinct values that are not empty. */
type Draft = {
  -readonly [Key in keyof StatementColumn]: StatementColumn[Key];
} & { readonly at: number; readonly values: readonly string[]; readonly isFull: boolean };

export type AssignedColumns = {
  /** The columns that have a heading or a value. */
  readonly columns: readonly StatementColumn[];
  /** Returns the positions of the columns that hold a field. */
  placesOf(field: ColumnField): readonly number[];
};

/**
 * Assigns a field to each column.
 *
 * @throws ColumnsError if a required column is missing or a column is ambiguous
 */
export function assignColumns(
  name: string,
  table: BankTable,
  mapping: ColumnMapping | null,
): AssignedColumns {
  const drafts = draftsOf(table);
  const columns = () =>
    drafts
      .filter(({ heading, values }) => heading !== "" || values.length > 0)
      .map(({ key, heading, field, by, example }) => ({ key, heading, field, by, example }));
  const advice =
    applyMapping(drafts, mapping) ??
    applyHeadings(drafts) ??
    missingIn(drafts) ??
    findStatus(drafts) ??
    findDirection(drafts);
  if (advice !== null) throw new ColumnsError(name, table.line, columns(), advice);
  findCurrency(drafts);
  findOwnAccount(drafts);
  const places = new Map(COLUMN_FIELDS.map((field) => [field, holding(drafts, field).map(({ at }) => at)]));
  return { columns: columns(), placesOf: (field) => places.get(field) ?? [] };
}

/** Returns the position of the column that a key of a mapping names, or -1. */
export function placeOfKey(headings: readonly string[], key: string): number {
  const place = /^#\d+$/.test(key) ? Number(key.slice(1)) - 1 : -1;
  if (place >= 0) return place < headings.length ? place : -1;
  const plain = (text: string) => text.normalize("NFKC").replace(/\s+/g, "").toLowerCase();
  return key === "" ? -1 : headings.findIndex((heading) => plain(heading) === plain(key));
}

function draftsOf({ headings, body }: BankTable): readonly Draft[] {
  return headings.map((written, at) => {
    const cells = body.map(({ values }) => values[at] ?? "").filter((value) => value !== "");
    const heading = written === "" ? "" : columnUse(written, at, null).heading;
    return {
      at,
      key: placeOfKey(headings, heading) === at ? heading : `#${at + 1}`,
      heading,
      field: null,
      by: "heading",
      example: (cells[0] ?? "").slice(0, MAX_EXAMPLE_CHARACTERS),
      values: [...new Set(cells)],
      isFull: cells.length > 0 && cells.length === body.length,
    };
  });
}

function applyMapping(drafts: readonly Draft[], mapping: ColumnMapping | null): FaultAdvice | null {
  for (const [key, field] of Object.entries(mapping?.columns ?? {})) {
    const draft =
      drafts[
        placeOfKey(
          drafts.map(({ heading }) => heading),
          key,
        )
      ];
    if (draft === undefined)
      return { message: msg`has no column ${JSON.stringify(key)}`, fix: msg`use one of ${keysOf(drafts)}` };
    // A later entry takes a field from an earlier one, so that the user can correct a kept mapping.
    if (field !== "ignore" && !JOINED.includes(field))
      for (const one of holding(drafts, field)) one.field = null;
    Object.assign(draft, { field: field === "ignore" ? null : field, by: "mapping" });
  }
  return null;
}

function applyHeadings(drafts: readonly Draft[]): FaultAdvice | null {
  // The best headings come first, so that each field goes to the column that names it most surely. The user's own
  // choice is never replaced.
  const known = drafts
    .flatMap((draft) => {
      const meaning = draft.by === "mapping" ? null : meaningOf(draft.heading);
      return meaning === null || !fitsValues(draft, meaning.field) ? [] : [{ draft, ...meaning }];
    })
    .sort((one, other) => one.rank - other.rank);

  for (const { draft, field, rank } of known) {
    const [first] = JOINED.includes(field) ? [] : holding(drafts, field);
    if (first === undefined) draft.field = field;
    // A wrong guess of such a field would book wrong money, so two columns that disagree need the user's choice.
    else if (first.by === "heading" && DECISIVE.includes(field)) {
      const isPreferred = field === "date" && meaningOf(first.heading)?.rank !== rank;
      if (!isPreferred && draft.values.length > 0 && draft.values.join("\n") !== first.values.join("\n"))
        return {
          message: msg`has two columns for ${field}: ${keysOf([first, draft])}`,
          fix: msg`choose one with --column ${JSON.stringify(`${first.key}=${field}`)}`,
        };
    }
  }

  // Some banks put the payer's text into the booking text, and leave the reference empty.
  if (holding(drafts, "reference").every(({ values }) => values.length === 0))
    for (const draft of holding(drafts, "details"))
      if (draft.by === "heading" && BOOKING_TEXT.test(plainHeading(draft.heading))) draft.field = "reference";

  return null;
}

/** Returns false where a known heading is used with another meaning. */
function fitsValues({ heading, values }: Draft, field: ColumnField): boolean {
  if (field === "account") return values.length === 0 || !values.every((value) => BANK_ACCOUNT.test(value));
  const isInfo = field === "status" && plainHeading(heading) === "info";
  return !isInfo || values.some((value) => statusOf(value).kind !== "unknown");
}

function missingIn(drafts: readonly Draft[]): ColumnsAdvice | null {
  const has = (...fields: readonly ColumnField[]) => holding(drafts, ...fields).length > 0;
  const unread = drafts.filter(({ field, values }) => field === null && values.length > 0);
  // An empty column for notes must not hide that the payers' texts are in an unknown column.
  const hasText = holding(drafts, "reference", "account", "payer", "payee").some(
    ({ values, by }) => values.length > 0 || by === "mapping",
  );
  const found = {
    date: has("date"),
    amount: has("amount", "credit"),
    reference: has("reference", "account") && (hasText || unread.length === 0),
  };
  const missing = (["date", "amount", "reference"] as const).filter((field) => !found[field]);
  if (missing.length === 0) return null;
  return {
    message: msg`has no column ${missing.join(", ")}${unread.length > 0 ? msg`; not understood: ${keysOf(unread)}` : ""}`,
    fix: msg`say which it is with ${missing.map((field) => `--column "HEADING=${field}"`).join(" ")}`,
    question: { kind: "missing", fields: missing },
  };
}

/** Takes a column with a value such as `Pending` as the status, whatever its heading. */
function findStatus(drafts: readonly Draft[]): FaultAdvice | null {
  const [first, second] = drafts.filter(
    (draft) =>
      draft.field === "status" ||
      (draft.field === null &&
        draft.by !== "mapping" &&
        draft.values.some((value) => statusOf(value).kind === "not-final")),
  );
  if (first !== undefined && second !== undefined)
    return {
      message: msg`has two columns for status: ${keysOf([first, second])}`,
      fix: msg`leave one out with --column "HEADING=ignore"`,
    };
  if (first?.field === null) Object.assign(first, { field: "status", by: "values" });
  return null;
}

/** Looks for the sign in the other columns, if no amount has one. */
function findDirection(drafts: readonly Draft[]): ColumnsAdvice | null {
  const [amount] = holding(drafts, "amount");
  const isSigned = amount?.values.some((value) => NEGATIVE.test(value.slice(0, MAX_EXAMPLE_CHARACTERS)));
  if (isSigned !== false || holding(drafts, "direction").length + holding(drafts, "debit").length > 0)
    return null;
  const open = drafts.filter(({ field, by }) => by !== "mapping" && (field === null || field === "details"));
  const found = open.find(({ values }) =>
    values.some((one) => one.length > 1 && directionOf(one) === "debit"),
  );
  if (found !== undefined) {
    Object.assign(found, { field: "direction", by: "values" });
    return null;
  }
  const isList = holding(drafts, "account").length > 0;
  const doubtful = open.find((draft) => mayBeDirection(draft, isList));
  if (doubtful === undefined) return null;
  const quoted = (field: string) => JSON.stringify(`${doubtful.key}=${field}`);
  return {
    message: msg`has no negative amount, so the column ${keysOf([doubtful])} (${doubtful.values.join(", ")}) may say which rows are money going out`,
    fix: msg`add --column ${quoted("direction")} --debit-value VALUE, or --column ${quoted("ignore")}`,
    question: { kind: "direction", key: doubtful.key },
  };
}

/**
 * Returns true for a column with a few short words. In a list with an account column, which people write
 * themselves, only the known letters for a direction count.
 */
function mayBeDirection({ field, values, isFull }: Draft, isList: boolean): boolean {
  if (values.length === 0 || values.length > MAX_DIRECTION_VALUES) return false;
  const directions = values.map(directionOf);
  if (directions.every((direction) => direction !== null)) return directions.includes("debit");
  if (isList || field !== null || values.some((value) => currencyNamed(value) !== null)) return false;
  const isCode = values.every((value) => /^\p{L}{1,2}$/u.test(value));
  const isChoice = values.length > 1 && values.every((value) => /^(\p{L}{1,16}|\d)$/u.test(plainWord(value)));
  return isFull && (isCode || isChoice);
}

/** Takes the currency from the column beside the amount, because some banks have another for the balance. */
function findCurrency(drafts: readonly Draft[]): void {
  const amount = holding(drafts, "amount")[0];
  const named = holding(drafts, "currency")[0];
  if (amount === undefined || named?.by === "mapping") return;
  const beside = [drafts[amount.at + 1], drafts[amount.at - 1]].find(
    (draft) =>
      draft?.by === "heading" &&
      (meaningOf(draft.heading)?.field === "currency" ||
        (named === undefined && draft.field === null && draft.isFull && draft.values.every(currencyNamed))),
  );
  if (beside === undefined || beside === named) return;
  if (named !== undefined) named.field = null;
  Object.assign(beside, { field: "currency", by: named === undefined ? "values" : "heading" });
}

/** Takes a bank account that is the same in the rows of different payers as the statement's own account. */
function findOwnAccount(drafts: readonly Draft[]): void {
  const hasPayers = holding(drafts, "payer").some(({ values }) => values.length > 1);
  if (!hasPayers || holding(drafts, "own-account").length > 0) return;
  const own = drafts.find(
    ({ field, by, heading, values, isFull }) =>
      field === null &&
      by !== "mapping" &&
      SOME_ACCOUNT.test(plainHeading(heading)) &&
      isFull &&
      values.length === 1,
  );
  if (own !== undefined) Object.assign(own, { field: "own-account", by: "values" });
}

function holding(drafts: readonly Draft[], ...fields: readonly ColumnField[]): readonly Draft[] {
  return drafts.filter(({ field }) => field !== null && fields.includes(field));
}

function keysOf(drafts: readonly Draft[]): string {
  const described = ({ key, example }: Draft) =>
    key.startsWith("#")
      ? msg`"${key}" (such as ${JSON.stringify(example.slice(0, 20))})`
      : JSON.stringify(key);
  return drafts.map(described).join(", ");
}
