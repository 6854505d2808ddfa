/** Decides whether an issued bill is outdated, and what its correction records. */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import { roundingShareOf, withRoundingShare } from "./runRounding.ts";

/**
 * Returns true if an issued bill has the same figures and recipient as a new draft. The issuer's details, the
 * language, texts and later payments do not count, and neither does a recipient whose details were deleted.
 */
export function isUnchanged(
  kept: Bill,
  draft: Pick<Bill, "figures"> & { readonly letter: Pick<Bill["letter"], "name" | "address"> },
): boolean {
  // A bill that was issued without a share of the rounding stays valid without it.
  const hasShare = kept.figures.balanceRoundingCents !== undefined;
  const figuresOf = ({ figures }: Pick<Bill, "figures">) => ({
    ...(hasShare ? figures : withRoundingShare(figures, -roundingShareOf(figures))),
    balanceRoundingCents: 0,
    payments: figures.payments.map(({ text: _, ...payment }) => payment),
  });
  const { name, address } = draft.letter;
  const isSameRecipient = name === kept.letter.name && address === kept.letter.address;
  return (isSameRecipient || name + address === "") && isDeepStrictEqual(figuresOf(kept), figuresOf(draft));
}

/** Makes a draft the correction of an issued bill. It records that bill's figures, to show what has changed. */
export function asCorrection(draft: Bill, { number, issuedMs, letter, figures }: Bill): Bill {
  return {
    ...draft,
    corrects: number,
    replaced: { issuedMs, name: letter.name, address: letter.address, figures },
  };
}
