/**
 * Computes an issued bill's time in pieces, if a dated change lies within it. A new bill simply ends at the change.
 *
 * @source docs/reference/bills.md, "Settings with dates"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill, PriceLine } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { dateAt } from "../../../input/calendar.ts";
import { timeOf } from "../books/movement.ts";
import { centsOf, taxesOf } from "./figures.ts";
import { amountOf, feeLines, type Line } from "./ownLines.ts";
import type { Part } from "./runParts.ts";

/**
 * Drafts a part, and gives each of its pieces the prices and tax rates of its own days.
 *
 * @param draftOf drafts a part or a piece with its one set of settings, or returns null if it cannot
 */
export function dividedDraft(part: Part, draftOf: (part: Part) => Bill | null): Bill | null {
  const whole = draftOf(part);
  if (whole === null || part.pieces === undefined) return whole;

  // A change that does not concern this account must neither alter its rounding nor need daily values.
  const chargesOf = (bill: Bill | null) => [bill?.figures.lines, bill?.prices];
  const isAffected = part.pieces.some(
    ({ settings, seller }) =>
      seller !== undefined || !isDeepStrictEqual(chargesOf(draftOf({ ...part, settings })), chargesOf(whole)),
  );
  if (!isAffected) return whole;

  const pieces = part.pieces.flatMap((piece) => draftOf(piece) ?? []);
  if (pieces.length < part.pieces.length) return null;

  const lines = mergedLines(
    pieces.flatMap(({ figures }) => figures.lines),
    whole,
  );
  const due = BigInt(whole.figures.dueMicroCoins) - amountOf(whole.figures.lines) + amountOf(lines);

  // A bill states one tax status, which must be one that allows the VAT on its sales.
  const taxed = pieces.findLastIndex(({ figures }) =>
    figures.lines.some((line) => line.isSale && line.taxPercent > 0),
  );
  return {
    ...whole,
    ...(whole.taxDetails && { taxDetails: { ...whole.taxDetails, ...part.pieces[taxed]?.seller } }),
    figures: { ...whole.figures, lines, taxes: taxesOf(lines, whole.style), dueMicroCoins: `${due}` },
    // A price line has no tax rate, so a kind of charge with two rates shows an average price for each.
    prices: pieces.flatMap(datedPrices).filter((price) => lines.filter(isOfKind(price)).length === 1),
  };
}

/** Returns the fee of a part, for each piece at the amount and the tax rate of its days. */
export function dividedFee(
  draft: Bill,
  { pieces = [], settings }: Part,
  intervalMs: number,
): readonly Line[] {
  const whole = feeLines(draft, settings);
  if (pieces.every((piece) => isDeepStrictEqual(feeLines(draft, piece.settings), whole))) return whole;

  return pieces.flatMap((piece) => {
    const stays = draft.figures.stays.map((stay) => ({
      ...stay,
      fromMs: Math.max(stay.fromMs, piece.from * intervalMs),
      toMs: Math.min(stay.toMs, piece.to * intervalMs),
    }));
    return feeLines({ ...draft, figures: { ...draft.figures, stays } }, piece.settings);
  });
}

function mergedLines(lines: readonly Line[], { style }: Bill): Line[] {
  return groupsOf(lines, ({ kind, isSale, taxPercent }) => `${kind} ${isSale} ${taxPercent}`).map((same) => ({
    ...same[0],
    wh: same.reduce((sum, { wh }) => sum + wh, 0),
    cents: centsOf(amountOf(same), style),
    microCoins: `${amountOf(same)}`,
  }));
}

function datedPrices(piece: Bill): readonly PriceLine[] {
  const dates = [piece.figures.fromMs, piece.figures.toMs - 1].map((atMs) => dateAt(timeOf(piece), atMs));
  return (piece.prices ?? []).map((price) => ({ dates, ...price }));
}

function isOfKind({ kind, isSale }: PriceLine): (line: Line) => boolean {
  return (line) => line.kind === kind && line.isSale === isSale;
}
