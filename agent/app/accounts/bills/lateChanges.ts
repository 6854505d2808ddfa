/**
 * Finds what a bill must show for the time before its period.
 *
 * An issued bill never changes, but its inputs can. Payments, late energy, moves, the supplier's invoice and settings can
 * all be dated into a period that is already billed. The next bill must still open with the previous closing balance, and
 * must show each such amount exactly once, with the tax of its own time.
 *
 * No list of changes is kept. They are derived again for each draft, so a change that is undone disappears by itself:
 *
 * 1. The ledger's balance at the end of the period should equal the previous bill's, plus the period's own charges and
 *    payments. The difference is the `rest` that must be explained.
 * 2. Payments from before the period that no bill lists explain a part of it.
 * 3. The earlier bills are computed again, newest first. What a bill's time costs today, less what it and later bills have
 *    charged for that time, becomes lines that name the bill (`compareBill.ts`). A changed tax rate or fee does not show in
 *    the ledger's balance, so the bills that it may affect are compared even if nothing is left to explain.
 * 4. The caller shows what is still unexplained as a line of its own, so that the bill agrees with the ledger.
 *
 * Usually the rest is 0 and no setting has changed, and then no earlier bill is read. `findDifferences.ts` makes the same
 * comparison for the treasurer's list of outdated bills.
 *
 * @source docs/reference/bills.md, "Late changes"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { continues, type Movement, unlistedMovements, type Valuation } from "../books/movement.ts";
import { isOffLedger } from "../books/reservedTexts.ts";
import { isOwnLine } from "./lineOrigin.ts";
import { amountOf, type Line } from "./ownLines.ts";

export type LateChanges = {
  /** The movements before the bill's period that no earlier bill lists. */
  readonly movements: readonly Movement[];
  /** The charges that earlier bills lack. Each is in the currency of its day. */
  readonly lines: readonly { readonly line: Line; readonly day: string }[];
  /** What neither explains, such as the charges for a time that has no bill. */
  readonly rest: bigint;
};

export type Earlier = {
  /** The account's recent bills up to the previous one, oldest first. */
  bills(): Promise<readonly Bill[]>;
  /** The numbers of the bills that must be compared even if the ledger's balance shows no change. */
  readonly toCompare: ReadonlySet<number | null>;
  /** Returns the lines that `bills` lack for the time of one of them. */
  lacking(bill: Bill, bills: readonly Bill[]): Promise<LateChanges["lines"]>;
};

/** Returns the ledger's balance at the end of a bill's period, as it was when the bill was drafted. */
export function ledgerClosing({ figures, offLedgerMicroCoins = "0" }: Bill): bigint {
  return BigInt(figures.dueMicroCoins) - BigInt(offLedgerMicroCoins);
}

/**
 * Compares the earlier bills with their inputs, and the previous balance with the ledger.
 *
 * @param draft the bill as the ledger and the final settlement give it
 * @param all the account's movements
 */
export async function lateChanges(
  draft: Bill,
  previous: Bill,
  all: readonly Movement[],
  earlier: Earlier,
  valuation: Valuation,
): Promise<LateChanges> {
  const { fromMs, toMs, lines: own } = draft.figures;
  const sum = (movements: readonly Movement[]) => totalOf(movements, ({ amount }) => amount);
  const since = all.filter(
    (one) => one.atMs < toMs && one.atMs >= (isOffLedger(one) ? previous.figures.toMs : fromMs),
  );
  let rest = BigInt(draft.figures.dueMicroCoins) - amountOf(own) - sum(since) - ledgerClosing(previous);

  // Another tax rate or fee leaves the ledger's balance as it is, and a community has no ledger.
  const isExplained = () => rest === 0n && draft.ledger !== undefined;
  if (isExplained() && earlier.toCompare.size === 0) return { movements: [], lines: [], rest };

  const bills = await earlier.bills();
  const unlisted = isExplained() ? [] : unlistedMovements(bills, all, valuation);
  const movements = unlisted.filter(({ atMs }) => atMs < fromMs);
  rest -= sum(movements);

  // The newest bill comes first, because most changes concern it, and the older ones then need not be computed.
  const lines: LateChanges["lines"][number][] = [];
  for (const [at, bill] of [...bills.entries()].reverse()) {
    const isCompared = !isExplained() || earlier.toCompare.has(bill.number);
    const lacking = isCompared ? await earlier.lacking(bill, bills) : [];
    lines.unshift(...lacking);
    // A street's bills can lack only differences, moves and settings, which its ledger's balance does not show.
    if (!draft.isStreet) rest -= amountOf(lacking.flatMap(({ line }) => (isOwnLine(line) ? [] : line)));
    if (!continues(bill, bills[at - 1])) break;
  }
  return { movements, lines, rest: draft.ledger && !draft.followsCommunity ? rest : 0n };
}
