/**
 * Reads SWIFT MT940 statements.
 *
 * @source SWIFT Standards MT, Category 9, MT940, fields 25, 60a, 61, 62a and 86
 */

import { mapPausably, type Pausable, ROWS_PER_PAUSE } from "../../../base/pausable.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { isDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { mt940Details } from "./mt940Details.ts";
import { checkRowCount, invalidFile, type Section } from "./sections.ts";
import { EMPTY_ROW, oneLine, type StatementRow } from "./statement.ts";

const TAG = /^:(\d\d[A-Z]?|NS):/;
/** Matches the line that ends a message, and the header blocks of the next one. */
const ENVELOPE = /^(-\p{Cc}?$|-\}|-XXX|\p{Cc}?\{\d:)/u;
const BALANCE = /^([CD])(\d{6})([A-Z]{3})0*(\d{1,15}(?:,\d{0,6})?)$/;
/** Matches the value date, the entry date, the mark, the funds code, the amount and the transaction type. */
const ENTRY =
  /^(\d\d)(\d\d)(\d\d)(?:(\d\d)(\d\d)| {4})?(R?[CD])[A-Z]?0*(\d{1,15}(?:,\d{0,6})?)[NFS](.{3})(.*)$/;
/** The standard allows six lines in a field. Some banks write a few more. */
const MAX_FIELD_LINES = 64;
/** A statement has about five fields, and an entry has two. */
const MAX_FIELDS_PER_ROW = 8;

type Field = { readonly tag: string; readonly line: number; readonly lines: string[] };

/**
 * Reads the statements of a file.
 *
 * @param text the file, with a line feed at the end of each line
 * @throws BillingError `BANK_FILE_INVALID`
 */
export function* readMt940(name: string, text: string): Pausable<readonly Section[]> {
  const messages: Field[][] = [];
  let current: Field | null = null;
  let line: number = 0;
  let count: number = 0;
  let isClosed = false;
  for (const [, written = ""] of text.matchAll(/([^\n]*)\n?/g)) {
    line += 1;
    if (line % (ROWS_PER_PAUSE * MAX_FIELDS_PER_ROW) === 0) yield;
    const [start, tag] = TAG.exec(written) ?? [];
    // A time such as 12:30:15 can be broken so that a line of text begins like a tag.
    if (
      start !== undefined &&
      tag !== undefined &&
      (current?.tag !== "86" || (isClosed && tag === "25") || /^(20|6[0-5]|86|NS)/.test(tag))
    ) {
      checkRowCount(name, ++count / MAX_FIELDS_PER_ROW);
      current = { tag, line, lines: [written.slice(start.length)] };
      // Some banks leave out field 20, so a statement also begins with the first header after a closing balance.
      const begins: boolean = tag === "20" || messages.length === 0 || (isClosed && /^(2[158]|60)/.test(tag));
      if (begins) messages.push([]);
      isClosed = tag.startsWith("62") || (isClosed && !begins);
      messages.at(-1)?.push(current);
    } else if (ENVELOPE.test(written)) current = null;
    else if (current !== null && current.lines.length < MAX_FIELD_LINES) current.lines.push(written);
  }
  const sections: Section[] = [];
  for (const fields of messages) {
    sections.push(yield* sectionOf(name, fields));
    yield;
  }
  return sections;
}

function* sectionOf(name: string, fields: readonly Field[]): Pausable<Section> {
  const line = fields[0]?.line ?? 1;
  const balance = (tag: string, which: string) => {
    const field = fields.find((one) => one.tag.startsWith(tag));
    const [, mark, day = "", currency = "", amount = ""] = BALANCE.exec(field?.lines[0]?.trim() ?? "") ?? [];
    if (mark === undefined)
      throw invalidFile(
        name,
        msg`has no valid ${which} balance (:${tag}F:) for the statement in line ${line}`,
      );
    return {
      currency,
      date: day.replace(/(..)(..)(..)/, "20$1-$2-$3"),
      amount: amountOf(amount, mark === "D"),
    };
  };
  const opening = balance("60", "opening");
  const closing = balance("62", "closing");
  const rows = yield* mapPausably(fields, (field, at) => {
    if (field.tag !== "61") return [];
    let end = at + 1;
    while (fields[end]?.tag === "86") end += 1;
    const information = fields.slice(at + 1, end).flatMap(({ lines }) => lines);
    return [{ ...rowOf(name, field, information.slice(0, MAX_FIELD_LINES)), currency: opening.currency }];
  });
  return {
    format: "mt940",
    line,
    ownAccount: oneLine(fields.find(({ tag }) => tag === "25")?.lines[0] ?? ""),
    opening: opening.amount,
    closing: closing.amount,
    closedOn: closing.date,
    rows: rows.flat(),
  };
}

function rowOf(name: string, { line, lines }: Field, information: readonly string[]): StatementRow {
  // Some banks break the line before the entry's transaction type.
  const [first = "", ...more] = ENTRY.test(`${lines[0]}   `)
    ? lines
    : [
        lines
          .slice(0, 2)
          .map((one) => one.trim())
          .join(""),
        ...lines.slice(2),
      ];
  const [all, year = "", month = "", day = "", entryMonth = month, entryDay = day, mark = "", ...rest] =
    ENTRY.exec(first.padEnd(first.length + 3)) ?? [];
  const [amount = "", type, references = ""] = rest;
  if (all === undefined)
    throw invalidFile(name, msg`has an entry (:61:) that cannot be read in line ${line}`);
  // The entry date has no year, and may lie on the other side of New Year from the value date.
  const entryYear = 2000 + Number(year) + Math.round((Number(month) - Number(entryMonth)) / 12);
  const date = `${entryYear}-${entryMonth}-${entryDay}`;
  const described = mt940Details(information, more.join(""));
  return {
    ...EMPTY_ROW,
    ...described,
    line,
    ...(isDate(date)
      ? { date }
      : {
          fault: {
            column: "entry",
            message: msg`has the invalid date ${date}`,
            fix: msg`download the file again`,
          },
        }),
    // RC reverses a credit, so the money goes out.
    amount: amountOf(amount, mark === "D" || mark === "RC"),
    details: oneLine(described.details, references, ...more),
    isReturn: described.isReturn || mark.startsWith("R") || type === "RTI",
  };
}

function amountOf(text: string, isNegative: boolean): bigint {
  return microCoinsOf(`${isNegative ? "-" : ""}${text.replace(",", ".")}`);
}
