/**
 * Compares what an issued bill's time costs today with what has been billed for it. The list of differences and the next
 * bill both use this, so the next bill settles exactly what the list shows.
 *
 * @source docs/reference/bills.md, "Late changes"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import type { TaxedAdjustment } from "../books/adjustmentTax.ts";
import { dayOf, type Valuation } from "../books/movement.ts";
import { decisionsToday } from "../doubts/statedDoubts.ts";
import { nullIfLost } from "./billFiles.ts";
import { dividedFee } from "./dividedDraft.ts";
import { taxesOf } from "./figures.ts";
import { RECENT_MS } from "./issuedSeries.ts";
import { isDecision, isLedgerLine } from "./lineOrigin.ts";
import { amountOf, CANCELLATION, cancellingLines, type Line } from "./ownLines.ts";
import { type Calendar, issuedPart, type Part, ratesFor } from "./runParts.ts";
import { taxDetailsOf } from "./taxDetails.ts";

/** What issued bills are compared with. */
export type BillInputs = Omit<Calendar, "currencies" | "adjustments"> &
  Pick<Valuation, "round"> & {
    readonly adjustments: readonly TaxedAdjustment[];
    /** The first interval that can be billed. */
    readonly since: number;
    /** Returns the recent bills before an interval whose energy or holders may have changed since the last of them. */
    changedBefore?(account: string, interval: number): Promise<readonly BillEntry[]>;
    /** True if `changedBefore` also finds changed settings, so that no other bill needs to be read. */
    readonly findsAllChanges?: boolean;
    /** Returns the micro-coins by which an opening balance has changed since a bill, in the currency of another. */
    openingChange?(since: Bill, valued: Bill): Promise<bigint>;
  };

/** The bills of one account, oldest first. */
export type BillChain = {
  readonly bills: readonly Bill[];
  /** Returns true if a number is that of the bill, or of one that it has replaced. */
  isSame(number: number, bill: Bill): boolean;
};

export function chainOf({ issued, genesis }: BillInputs, bills: readonly Bill[]): BillChain {
  return {
    bills,
    isSame: (number, bill) => issued.numbered(number)?.from === bill.figures.fromMs / genesis.intervalMs,
  };
}

/** Returns the parts of an account's recent bills before an interval that must be computed again to be compared. */
export async function partsToCompare(
  inputs: BillInputs,
  account: string,
  before: number,
): Promise<readonly Part[]> {
  const { issued, genesis } = inputs;
  const changed = (await inputs.changedBefore?.(account, before)) ?? [];
  const earlier = issued.current(account).filter(({ from }) => from < before);
  const end = earlier.at(-1)?.to ?? 0;
  const recent = earlier.filter(({ to }) => (end - to) * genesis.intervalMs < RECENT_MS);
  if (inputs.findsAllChanges) return Promise.all(changed.map((entry) => issuedPart(inputs, entry)));

  const all = issued.current(account).filter(({ from }) => from >= (recent[0]?.from ?? Infinity));
  const chain = chainOf(inputs, (await issued.recent(all).catch(nullIfLost)) ?? []);
  const parts: Part[] = [];
  for (const entry of recent.filter(({ from }) => from >= inputs.since)) {
    const part = await issuedPart(inputs, entry);
    if (changed.includes(entry) || mayHaveOtherTerms(inputs, part, chain)) parts.push(part);
  }
  return parts;
}

/** Returns true if the prices, the fee or the tax that an issued bill states may differ from those that apply to it today. */
export function mayHaveOtherTerms(inputs: BillInputs, part: Part, chain: BillChain): boolean {
  const { kept, pieces, settings } = part;
  if (kept === null || part.hasInferredTerms) return false;

  return (
    pieces !== undefined ||
    kept.finalSettlement?.isIncomplete === true ||
    !isDeepStrictEqual(ratesFor(settings), kept.rates) ||
    hasOtherSeller(kept, inputs.bankDetails?.[kept.account], part) ||
    !isDeepStrictEqual(adjustmentsToday(kept, inputs), kept.figures.lines.filter(isEntered)) ||
    // The change that a later bill has settled may have been undone since.
    chain.bills.some((later) => linesFor(kept, later, chain).length > 0)
  );
}

/** Returns true if a bill has sales, and states another tax status than the seller had at that time. */
export function hasOtherSeller(
  bill: Bill,
  seller: BankDetails | undefined,
  { settings, pieces = [] }: Part,
): boolean {
  const { figures, taxDetails } = bill;
  return (
    taxDetails !== undefined &&
    figures.lines.some((line) => line.isSale && isLedgerLine(line)) &&
    pieces.every((piece) => piece.seller?.status !== taxDetails.status) &&
    taxDetails.status !== taxDetailsOf(settings, seller, figures).status
  );
}

/** Returns an issued bill's adjustments, each with the tax rate that applies to it today. */
export function adjustmentsToday(
  { figures }: Bill,
  { adjustments }: Pick<BillInputs, "adjustments">,
): readonly Line[] {
  return figures.lines.filter(isEntered).map((line) => {
    const { taxPercent } = adjustments.find(({ number }) => number === line.adjustment?.number) ?? line;
    return { ...line, taxPercent };
  });
}

/** Returns the lines with which a later bill has settled a difference of an earlier one. */
export function linesFor(bill: Bill, later: Bill, { isSame }: Pick<BillChain, "isSame">): readonly Line[] {
  return later.figures.lines.filter(
    ({ forBill, adjustment }) => forBill !== undefined && !adjustment && isSame(forBill, bill),
  );
}

/**
 * Returns the lines that the bills lack for the time of an issued one, in its currency. Those that a cancellation
 * takes back are followed by their opposite.
 *
 * @param redraft the part as its source gives it today
 */
export function lackingLines(
  inputs: BillInputs,
  part: Part,
  redraft: Bill,
  chain: BillChain,
): readonly Line[] {
  const { kept: bill } = part;
  if (bill === null) return [];

  const carried = chain.bills.flatMap((later) =>
    linesFor(bill, later, chain).map((line) => {
      const amount = BigInt(line.microCoins);
      const then = converted(inputs.settings, amount, dayOf(later, inputs), dayOf(bill, inputs));
      return { ...line, microCoins: `${then}` };
    }),
  );
  const own = bill.figures.lines.filter(({ forBill, adjustment }) => forBill === undefined && !adjustment);
  const today = [...redraft.figures.lines, ...dividedFee(redraft, part, inputs.genesis.intervalMs)];
  // Unless the time has charges of the kind `other`, such a line holds what only the ledger's balance has shown.
  const hasOther = [...own, ...today].some(({ kind }) => kind === "other");
  const charges = subtract(
    today,
    [...own, ...carried.filter(({ kind }) => kind !== "adjustment" && (kind !== "other" || hasOther))],
    part.hasInferredTerms,
  );

  // Only the tax rate of an adjustment or a decision can change. A cancellation leaves only the adjustments.
  const asCharge = ({ adjustment: _, ...line }: Line): Line => ({ ...line, kind: "adjustment" });
  const isInForce = (line: Line) => isEntered(line) || (isDecision(line) && bill.cancels === undefined);
  const added = [...adjustmentsToday(bill, inputs), ...decisionsToday(part, redraft)];
  const adjustments = subtract(added.filter(isInForce).map(asCharge), [
    ...bill.figures.lines.filter(isInForce).map(asCharge),
    ...carried.filter(({ kind }) => kind === "adjustment"),
  ]);

  // Lines that change nothing could still alter the rounding of the next bill's tax, and so outdate it.
  if (!changesMoney([...charges, ...adjustments], bill)) return [];

  const forBill = bill.number ?? 0;
  return [...charges, ...cancellingLines(charges, bill), ...adjustments].map((line) => ({
    ...line,
    forBill,
  }));
}

/** Returns true if lines change the purchases or the sales at all, or the VAT on either by a cent or more. */
function changesMoney(lines: readonly Line[], { style }: Bill): boolean {
  const taxCentsOf = (own: readonly Line[]) =>
    taxesOf([...own], style).reduce((sum, { taxCents }) => sum + taxCents, 0);
  return groupsOf(lines, ({ isSale }) => `${isSale}`).some(
    (own) => amountOf(own) !== 0n || taxCentsOf(own) !== 0,
  );
}

function isEntered({ adjustment }: Line): boolean {
  return adjustment !== undefined && adjustment.number > CANCELLATION;
}

/**
 * Subtracts the billed lines from today's, for each kind, direction and tax rate. A changed rate therefore gives two
 * lines: one takes back the amount at the old rate, and one charges it at the new rate.
 *
 * @param comparesOnlyAmounts true if the billed lines do not say which of them are sales
 */
function subtract(
  now: readonly Line[],
  billed: readonly Line[],
  comparesOnlyAmounts = false,
): readonly Line[] {
  if (comparesOnlyAmounts && amountOf(now) === amountOf(billed)) return [];

  const negated = billed.map((line) => ({
    ...line,
    wh: -line.wh,
    microCoins: `${-BigInt(line.microCoins)}`,
  }));
  const keyOf = ({ kind, isSale, taxPercent }: Line) =>
    comparesOnlyAmounts ? `${kind} ${kind === "late" && isSale === true}` : `${kind} ${isSale} ${taxPercent}`;
  return groupsOf([...now, ...negated], keyOf)
    .map((group) => {
      const amount = amountOf(group);
      const issued = group.find((line) => negated.includes(line));
      // What takes back a billed amount also takes back its tax.
      const { taxPercent } = issued && amount * BigInt(issued.microCoins) > 0n ? issued : group[0];
      const wh = group.reduce((sum, line) => sum + line.wh, 0);
      return { ...group[0], wh, taxPercent, microCoins: `${amount}` };
    })
    .filter(({ microCoins }) => microCoins !== "0");
}
