/**
 * Keeps a collective booking from being stored twice, when one file has its sum and another has its parts.
 *
 * @source docs/reference/bank-files.md, "Duplicates"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import { type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { centsIn } from "../document/billDocument.ts";

/** Trying every combination of this many rows takes about a thousand steps. No bank books more sums in a day. */
const MAX_SUMS = 10;

/** Returns the unassigned rows, among the stored and the added ones, whose parts the other side has in their place. */
export function repeatedSums(stored: readonly BankRow[], added: readonly BankRow[]): ReadonlySet<BankRow> {
  const storedOn = new Map(
    groupsOf(stored.filter(isOfBank), ({ date }) => date).map((day) => [day[0].date, day]),
  );
  return new Set(
    groupsOf(added.filter(isOfBank), ({ date }) => date).flatMap((day) => {
      const before = storedOn.get(day[0].date) ?? [];
      const onlyStored = withoutEqual(before, day);
      const onlyAdded = withoutEqual(day, before);
      return sumsOf(onlyAdded, onlyStored) ?? sumsOf(onlyStored, onlyAdded) ?? [];
    }),
  );
}

/** Takes away one row for each of `others` that has its amount, and those with an account first. */
function withoutEqual(rows: readonly BankRow[], others: readonly BankRow[]): readonly BankRow[] {
  const counts = new Map(
    groupsOf(others, ({ cents }) => `${cents}`).map((same) => [same[0].cents, same.length]),
  );
  const ordered = rows.toSorted(
    (one, other) => Number(one.account === null) - Number(other.account === null),
  );
  return groupsOf(ordered, ({ cents }) => `${cents}`).flatMap((same) =>
    same.slice(counts.get(same[0].cents) ?? 0),
  );
}

/** Finds unassigned rows that add up to all of `parts`, and are fewer. */
function sumsOf(parts: readonly BankRow[], rows: readonly BankRow[]): readonly BankRow[] | undefined {
  if (parts.length < 2) return undefined;

  const candidates = rows
    .filter(({ account, splitOf }) => account === null && splitOf === undefined)
    .sort((one, other) => Math.abs(other.cents) - Math.abs(one.cents))
    .slice(0, MAX_SUMS);
  const combinations: BankRow[][] = [[]];
  for (const row of candidates) combinations.push(...combinations.map((some) => [...some, row]));

  const cents = centsIn(parts);
  return combinations.find(
    (some) => some.length > 0 && some.length < parts.length && centsIn(some) === cents,
  );
}
