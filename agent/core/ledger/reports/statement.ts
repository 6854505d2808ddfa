/**
 * A household's statement for a period: where its energy came from and went to, what it cost, and its opening
 * and closing balances. A statement is derived from the blocks alone, so everyone who has them gets the same
 * result.
 *
 * @source docs/reference/protocol/settlement.md, "Statements"
 */
import type { MemberId } from "../../membership/address.ts";
import type { IntervalIndex, MicroCoins } from "../../units.ts";
import { microCoins } from "../../units.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { changeOf, type StatementLine } from "./statementLine.ts";
import {
  addInterval,
  addLine,
  addMetered,
  energyOf,
  type Metered,
  openSums,
  type StatementEnergy,
} from "./statementSums.ts";

/** The intervals `[from, to)`. */
export type Period = { readonly from: IntervalIndex; readonly to: IntervalIndex };

/** A statement line with the balance after it. */
export type BalancedLine = { readonly line: StatementLine; readonly balance: MicroCoins };

/** The statement of a household. */
export type Statement = {
  readonly period: Period;
  readonly opening: MicroCoins;
  readonly closing: MicroCoins;
  readonly lines: readonly BalancedLine[];
  readonly energy: StatementEnergy;
  /** The number of intervals in the period that closed without a reading from the household. */
  readonly missingIntervals: number;
};

/**
 * The input of a statement. The lines must cover every block from the first one available, so that the
 * balances are correct.
 */
export type StatementInput = {
  readonly period: Period;
  /** The balance before that first block, which is 0 at the genesis. */
  readonly found: MicroCoins;
  /** The lines in the order in which the ledger settled them. */
  readonly lines: readonly StatementLine[];
  /** The settled intervals of the period. */
  readonly intervals: readonly SettledInterval[];
  /** The late energy that the final settlement has placed in intervals, and booked in the period. */
  readonly placed?: readonly Metered[];
  readonly keys: ReadonlySet<MemberId>;
};

/**
 * Builds a statement, in which the opening balance plus all changes equals the closing balance. A line
 * belongs to the period in which it was posted, so a correction appears when the ledger settled it. The
 * statement of a past period therefore never changes.
 *
 * @source docs/reference/protocol/settlement.md, "Statements"
 */
export function statementOf({
  period,
  found,
  lines,
  intervals,
  placed = [],
  keys,
}: StatementInput): Statement {
  const opening =
    found +
    sum(
      lines.filter(({ booked }) => booked < period.from),
      changeOf,
    );
  const own = lines.filter(({ booked }) => booked >= period.from && booked < period.to);
  let balance = opening;
  const balanced = own.map((line): BalancedLine => {
    balance += changeOf(line);
    return { line, balance: microCoins(balance) };
  });
  const sums = openSums();
  for (const line of own) addLine(sums, line);
  for (const settled of intervals) addInterval(sums, settled, keys);
  addMetered(sums, placed, keys);
  return {
    period,
    opening: microCoins(opening),
    closing: microCoins(balance),
    lines: balanced,
    energy: energyOf(sums),
    missingIntervals: sums.missingIntervals,
  };
}

function sum<Item>(items: readonly Item[], amount: (item: Item) => bigint): bigint {
  return items.reduce((total, item) => total + amount(item), 0n);
}
