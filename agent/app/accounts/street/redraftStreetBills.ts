/**
 * Computes a street's issued bills again. Its ledger's past never changes, so only their tax, their fee and their moves
 * can, and the final settlement of a bill that was issued without the blocks for it.
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { BankDetailsByAccount } from "../../../config/stored/bankDetailsFile.ts";
import { dividedDraft } from "../bills/dividedDraft.ts";
import { saleTaxPercentOf, taxPercentOf } from "../bills/figures.ts";
import { isLedgerLine } from "../bills/lineOrigin.ts";
import type { Part } from "../bills/runParts.ts";
import { taxDetailsOf } from "../bills/taxDetails.ts";
import { isHeld, sumParts } from "./periodCharges.ts";
import { householdOf, type StreetAccounts } from "./streetAccounts.ts";
import { streetFigures } from "./streetFigures.ts";
import { hasOtherMoves } from "./tenancies.ts";

export type StreetRedrafter = {
  /** Gives the draft of a whole part the lines of its pieces. */
  divided(part: Part, draftOf: (whole: Part) => Bill): Bill | null;
  /** Returns an issued part's charges at today's tax rates, or null if its blocks are pruned. */
  redraft(part: Part): Bill | null;
};

/** Reads only the blocks of those parts that a dated change divides, or whose moves or differences can have changed. */
export async function streetRedrafter(
  street: StreetAccounts,
  parts: readonly Part[],
  bankDetails: BankDetailsByAccount,
): Promise<StreetRedrafter> {
  const keyOf = ({ account, from, to }: Part) => `${account} ${from} ${to}`;
  const isMoved = ({ kept, account, to }: Part) =>
    kept !== null && hasOtherMoves(kept, householdOf(street, account), to);
  const mayHaveChanged = (part: Part) => isMoved(part) || part.kept?.finalSettlement?.isIncomplete;
  const pieces = parts
    .filter(({ from }) => isHeld(street, from))
    .flatMap((part) => [...(part.pieces ?? []), ...(mayHaveChanged(part) ? [part] : [])]);
  const charges = new Map<string, ReturnType<typeof streetFigures>>();
  for (const same of groupsOf(pieces, ({ from, to }) => `${from} ${to}`)) {
    const held = same.map((piece) => ({ ...piece, household: householdOf(street, piece.account) }));
    const { sums } = await sumParts(street, same[0], held);
    for (const [at, piece] of same.entries()) {
      const own = sums[at];
      const terms = { genesis: street.genesis, settings: piece.settings };
      if (own) charges.set(keyOf(piece), streetFigures(terms, own, [], bankDetails[piece.account]));
    }
  }

  const divided: StreetRedrafter["divided"] = (part, draftOf) =>
    dividedDraft(part, (one) => {
      const isWhole = one.from === part.from && one.to === part.to;
      const piece = charges.get(keyOf(one));
      return isWhole ? draftOf(one) : piece ? { ...draftOf(part), ...piece } : null;
    });
  const redraft = (part: Part) => {
    const { kept } = part;
    if (kept === null || (part.hasInferredTerms && !isMoved(part)) || !isHeld(street, part.from)) return null;
    return divided(part, (whole) => taxedAgain({ ...kept, ...charges.get(keyOf(part)) }, whole, bankDetails));
  };
  return { divided, redraft };
}

function taxedAgain(bill: Bill, { settings }: Part, bankDetails: BankDetailsByAccount): Bill {
  const { status } = taxDetailsOf(settings, bankDetails[bill.account], bill.figures);
  const lines = bill.figures.lines.filter(isLedgerLine).map((line) => ({
    ...line,
    taxPercent: line.isSale
      ? saleTaxPercentOf(settings, line.kind, status)
      : taxPercentOf(settings, line.kind),
  }));
  return { ...bill, figures: { ...bill.figures, lines } };
}
