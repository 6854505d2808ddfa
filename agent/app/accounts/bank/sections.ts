/** Checks the statements in a CAMT or MT940 file, and joins them. One file often holds a statement for each day. */

import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { isDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";
import {
  type Balances,
  commonCurrency,
  MAX_STATEMENT_ROWS,
  type Statement,
  type StatementFormat,
  type StatementRow,
} from "./statement.ts";

/** One statement of one account. A balance is null if the statement has none. */
export type Section = {
  readonly format: StatementFormat;
  readonly line: number;
  readonly ownAccount: string;
  readonly opening: bigint | null;
  readonly closing: bigint | null;
  /** The day of the closing balance, as it is written. */
  readonly closedOn: string;
  readonly rows: readonly StatementRow[];
};

/** Creates the `BANK_FILE_INVALID` error. `message` completes a sentence that begins with the file's name. */
export function invalidFile(name: string, message: string, fix?: string): BillingError {
  return new BillingError("BANK_FILE_INVALID", { why: `${name} ${message}`, ...(fix ? { fix } : {}) });
}

/**
 * Refuses a file with more than {@link MAX_STATEMENT_ROWS} rows.
 *
 * @throws BillingError `BANK_FILE_INVALID`
 */
export function checkRowCount(name: string, count: number): void {
  if (count > MAX_STATEMENT_ROWS)
    throw invalidFile(name, msg`has more than ${MAX_STATEMENT_ROWS} rows`, msg`export a shorter period`);
}

/**
 * Joins the sections of a file.
 *
 * @throws BillingError `BANK_FILE_INVALID` if rows contradict the balances, or if sections overlap
 */
export function* joinSections(
  name: string,
  sections: readonly Section[],
): Pausable<Omit<Statement, "guessedEncoding">> {
  const [format, other] = new Set(sections.map((section) => section.format));
  if (format === undefined) throw invalidFile(name, msg`holds no statement`);
  if (other !== undefined)
    throw invalidFile(
      name,
      msg`mixes ${format} and ${other}`,
      msg`unpack it, and import the files one at a time`,
    );
  const rows = sections.flatMap((section) => section.rows);
  checkRowCount(name, rows.length);
  for (const section of sections) checkBalances(name, section);
  yield* checkOverlap(name, sections);
  return {
    name,
    format,
    ownAccounts: [...new Set(sections.flatMap(({ ownAccount }) => ownAccount || []))],
    currency: commonCurrency(rows),
    columns: [],
    layout: null,
    mapping: null,
    isBalanceChecked: sections.every(({ opening, closing }) => opening !== null && closing !== null),
    balances: balancesOf(sections),
    rows,
  };
}

/** Joins the statements that continue each other, so that a month of daily ones is stored once. */
function balancesOf(sections: readonly Section[]): readonly Balances[] {
  const all: Balances[] = [];
  for (const { ownAccount, closing, closedOn, rows } of sections) {
    if (closing === null) continue;
    const opening = closing - totalOfFinal(rows);
    const days = rows.flatMap(({ status, date }) => (status.kind === "final" && date) || []).sort();
    const before = all.at(-1);
    const continues = before?.ownAccount === ownAccount && before.closing === opening;
    const [first = closedOn] = days;
    if ((continues && days.length === 0) || !isDate(first)) continue;
    const last = days.at(-1) ?? first;
    if (continues && before.last <= first) all[all.length - 1] = { ...before, last, closing };
    else all.push({ ownAccount, first, last, opening, closing });
  }
  return all;
}

function totalOfFinal(rows: Section["rows"]): bigint {
  return rows.reduce((sum, row) => sum + (row.status.kind === "final" ? (row.amount ?? 0n) : 0n), 0n);
}

function checkBalances(name: string, { line, opening, closing, rows }: Section): void {
  if (opening === null || closing === null) return;
  const total = totalOfFinal(rows);
  if (opening + total !== closing)
    throw invalidFile(
      name,
      msg`does not add up: the statement in line ${line} opens with ${shortCoins(opening)} and its entries total ${shortCoins(total)}, but it closes with ${shortCoins(closing)}`,
    );
}

/**
 * Refuses a transaction that two sections repeat. Equal transactions are allowed if the later section begins
 * with the balance at which the one before it ended, because the balances then prove that there were two.
 */
function* checkOverlap(name: string, sections: readonly Section[]): Pausable<void> {
  const seen = new Set<string>();
  for (const [index, { ownAccount, opening, closing, rows }] of sections.entries()) {
    const isContinued = opening !== null && opening === sections[index - 1]?.closing && opening !== closing;
    const final = rows.filter(({ status }) => status.kind === "final");
    const keys = yield* mapPausably(final, (row) =>
      [ownAccount, row.date, row.amount, row.payer, row.reference, row.details].join("\n"),
    );
    const repeated = isContinued ? undefined : final[keys.findIndex((key) => seen.has(key))];
    if (repeated !== undefined)
      throw invalidFile(
        name,
        msg`holds statements that overlap: the entry of ${repeated.date} in line ${repeated.line} is also in an earlier one`,
        msg`import the statements one at a time`,
      );
    for (const key of keys) seen.add(key);
    yield;
  }
}
