/** Decides whether an issued bill is outdated, and what its correction records. */

import { isDeepStrictEqual } from "node:util";
import type { Bill, Figures } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { roundingShareOf, withRoundingShare } from "./runRounding.ts";

/**
 * Returns true if an issued bill has the same amounts, tax and recipient as a new draft. The issuer's details, the
 * language, texts and later payments do not count, and neither does a recipient whose details were deleted.
 */
export function isUnchanged(
  kept: Bill,
  draft: Pick<Bill, "figures" | "taxDetails"> & { readonly letter: Pick<Bill["letter"], "name" | "address"> },
): boolean {
  // A bill that was issued without a share of the rounding stays valid without it.
  const hasShare = kept.figures.balanceRoundingCents !== undefined;
  const figuresOf = ({ figures }: Pick<Bill, "figures">) => ({
    ...(hasShare ? figures : withRoundingShare(figures, -roundingShareOf(figures))),
    balanceRoundingCents: 0,
    // It depends on how the lines are divided, whereas the total does not.
    roundingCents: 0,
    lines: lineSums(figures),
    taxes: figures.taxes
      .flatMap(({ percent, taxCents }) => (taxCents === 0 ? [] : `${percent} ${taxCents}`))
      .sort(),
    payments: figures.payments.map(({ text: _, ...payment }) => payment),
  });
  const { name, address } = draft.letter;
  const isSameRecipient = name === kept.letter.name && address === kept.letter.address;
  return (
    (isSameRecipient || name + address === "") &&
    isSameSeller(kept, draft) &&
    isDeepStrictEqual(figuresOf(kept), figuresOf(draft))
  );
}

/**
 * Returns true if the account's later bills must be computed again with a new one. They open with its balance, and may
 * show a difference that it now contains. In a cancelled period, that difference leaves the balance as it is.
 */
export function affectsLaterBills({ figures }: Bill, replaced: Bill | null): boolean {
  return (
    figures.dueMicroCoins !== replaced?.figures.dueMicroCoins ||
    !isDeepStrictEqual(lineSums(figures), lineSums(replaced.figures))
  );
}

/** Returns true if a bill settles a difference of an earlier one. */
export function settlesEarlierBill({ figures }: Bill): boolean {
  return figures.lines.some(({ forBill, adjustment }) => forBill !== undefined && !adjustment);
}

/** Adds up the lines of both directions for each kind, earlier bill and adjustment. Sums of 0 are left out. */
export function lineSums({ lines }: Pick<Figures, "lines">): readonly string[] {
  const keyOf = ({ kind, forBill, adjustment }: Figures["lines"][number]) =>
    `${kind} ${forBill} ${adjustment?.number}`;
  return groupsOf(lines, keyOf)
    .flatMap((group) => {
      const wh = group.reduce((sum, line) => sum + line.wh, 0);
      const amount = totalOf(group, ({ microCoins }) => BigInt(microCoins));
      return wh === 0 && amount === 0n ? [] : `${keyOf(group[0])} ${wh} ${amount}`;
    })
    .sort();
}

/** Makes a draft the correction of an issued bill. It records that bill's figures, to show what has changed. */
export function asCorrection(draft: Bill, { number, issuedMs, letter, figures, taxDetails }: Bill): Bill {
  // A recipient who has been erased must not return in the correction.
  const { name, address } = draft.letter.name + draft.letter.address === "" ? draft.letter : letter;
  const adjustments = draft.figures.lines.flatMap(({ adjustment }) => adjustment ?? []);
  return {
    ...draft,
    corrects: number,
    replaced: {
      issuedMs,
      name,
      address,
      figures: { ...figures, lines: withTextsOf(adjustments, figures.lines) },
      ...(taxDetails && { taxDetails }),
    },
  };
}

/** Gives the lines of entered adjustments their present texts, from which an erasure may have removed a name. */
export function withTextsOf(
  adjustments: readonly { readonly number: number; readonly text: string }[],
  lines: Readonly<Figures["lines"]>,
): Figures["lines"] {
  return lines.map((line) => {
    const { adjustment } = line;
    const present = adjustments.find(({ number }) => number > 0 && number === adjustment?.number);
    return adjustment && present ? { ...line, adjustment: { ...adjustment, text: present.text } } : line;
  });
}

/** A bill that lists sales must state the seller's status and tax number. */
function isSameSeller(
  { figures, taxDetails: stated }: Bill,
  { taxDetails: now }: Pick<Bill, "taxDetails">,
): boolean {
  if (!stated || !now || figures.lines.every(({ isSale }) => !isSale)) return true;
  return now.status === stated.status && ["", stated.recipientNumber].includes(now.recipientNumber);
}
