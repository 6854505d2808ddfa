/**
 * Decides what a run does with one account's part of a period.
 *
 * @source docs/reference/bills.md, "Periods"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { settingsOn } from "../../../config/policy/datedSettings.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { asCorrection, isUnchanged } from "./billChanges.ts";
import { firstDayOf, type Part, ratesFor } from "./runParts.ts";

export type BillDecision =
  /** The issued bill is still right. */
  | { readonly kind: "keep"; readonly bill: Bill }
  /** It is no longer right, but the run may not or cannot correct it. */
  | { readonly kind: "outdated"; readonly bill: Bill }
  /** Its file is lost, and the run may not or cannot correct it. */
  | { readonly kind: "lost"; readonly entry: BillEntry }
  /** A new bill takes its place. */
  | { readonly kind: "correct"; readonly bill: Bill }
  /** The part gets its first bill. */
  | { readonly kind: "issue"; readonly bill: Bill }
  /** The part has no bill, and needs none. */
  | { readonly kind: "skip" };

export type BillCircumstances = {
  /** The user has asked to correct outdated bills. */
  readonly corrects: boolean;
  /** The user has asked that other details of the issuer also make this bill outdated. */
  readonly replaces: boolean;
  /** The run has a new bill for an earlier time of this account. */
  readonly followsNewBill: boolean;
  /** The account has an issued bill for a later time. */
  readonly isFollowed: boolean;
  /** The account has an open doubt. */
  readonly waits: boolean;
  /** Recipients pay all that is open to the IBAN on this bill. */
  readonly directsPayments: boolean;
};

/** What an issued bill keeps although the settings now say otherwise. */
export type KeptDetail = "details" | "rates";

/** @param draft the part's bill as it would be today, or null if the gateway no longer has its time */
export function decideBill(part: Part, draft: Bill | null, circumstances: BillCircumstances): BillDecision {
  const decision = decideUndoubted(part, draft, circumstances);
  if (!circumstances.waits || (decision.kind !== "issue" && decision.kind !== "correct")) return decision;
  return part.kept === null ? { kind: "skip" } : { kind: "outdated", bill: part.kept };
}

function decideUndoubted(
  { issued, kept, hasInferredTerms }: Part,
  draft: Bill | null,
  circumstances: BillCircumstances,
): BillDecision {
  if (issued === null)
    return draft !== null && isWorthBilling(draft, circumstances.isFollowed)
      ? { kind: "issue", bill: draft }
      : { kind: "skip" };
  if (kept === null)
    return draft !== null && circumstances.corrects
      ? { kind: "correct", bill: draft }
      : { kind: "lost", entry: issued };
  if (draft === null) return { kind: "outdated", bill: kept };

  // A bill that does not state its terms also has fewer details than a draft, which does not make it wrong.
  const isReplaced = circumstances.replaces && !hasInferredTerms && hasOtherDetails(kept, draft);
  if (!isReplaced && isStillRight(kept, draft, circumstances)) return { kind: "keep", bill: kept };

  // After a new bill for an earlier time, the later ones must open with its balance, or they would charge it again.
  const opensWrongly =
    circumstances.followsNewBill && kept.figures.openingCents !== draft.figures.openingCents;
  return circumstances.corrects || opensWrongly
    ? { kind: "correct", bill: asCorrection(draft, kept) }
    : { kind: "outdated", bill: kept };
}

/**
 * A period stays cancelled in every correction, until the cancelling bill is itself cancelled.
 *
 * @param named the bill that the user has asked to cancel
 */
export function cancellationOf(kept: Bill | null, named: number | undefined): Pick<Bill, "cancels"> {
  const isNamed = named !== undefined && named === kept?.number;
  if (kept?.cancels === undefined) return isNamed ? { cancels: named } : {};
  return isNamed ? {} : { cancels: kept.cancels };
}

export function keptDetailsOf(
  { kept, hasInferredTerms }: Part,
  draft: Bill,
  settings: BillSettings,
): readonly KeptDetail[] {
  if (kept === null || hasInferredTerms) return [];

  const hasOtherRates = !isDeepStrictEqual(draft.rates, ratesFor(settingsOn(settings, firstDayOf(kept))));
  return [
    ...(hasOtherDetails(kept, draft) ? ["details" as const] : []),
    ...(hasOtherRates ? ["rates" as const] : []),
  ];
}

/** Returns true if a bill has another issuer, language, text or way of paying than it would get today. */
function hasOtherDetails(kept: Bill, draft: Bill): boolean {
  const detailsOf = ({ letter: { issuer, notes, footer }, style, terms, taxDetails }: Bill) =>
    JSON.stringify([
      [issuer, notes, footer, style.language],
      [terms?.holder, terms?.iban, terms?.bic, terms?.directDebit],
      [taxDetails?.issuerNumber, taxDetails?.issuerAddress, taxDetails?.exemption],
    ]);
  return detailsOf(kept) !== detailsOf(draft);
}

function isStillRight(kept: Bill, draft: Bill, { directsPayments }: BillCircumstances): boolean {
  if (kept.style.currency !== null && kept.style.currency !== draft.style.currency) return false;
  if (directsPayments && kept.terms?.iban && kept.terms.iban !== draft.terms?.iban) return false;
  return isUnchanged(kept, draft);
}

/**
 * A household that has left gets no further bill for paying the last one, but does if a balance remains. A balance in
 * a former currency needs a bill in the new one before it can be collected. A time before an issued bill needs
 * charges of its own, because that bill or the next one shows everything else.
 */
function isWorthBilling(bill: Bill, isFollowed: boolean): boolean {
  const { figures, isStreet, ledger, converted } = bill;
  const { lines, payments, stays, meters, dueCents } = figures;
  // Without a bill, the ledger's charges for the time after a move would stay with the household.
  if (bill.movedMicroCoins !== undefined) return true;
  // Only a bill records which times a decision has covered. Without one, every later run would ask again.
  if (bill.doubts?.some(({ times }) => times !== undefined)) return true;
  if (isFollowed) return meters.length > 0 || lines.some(({ forBill }) => forBill === undefined);
  // In a community, only a changed opening balance is listed as a transfer.
  if (bill.hasOpeningBalance || (bill.operator && payments.some(({ kind }) => kind === "transfer")))
    return true;
  const hasPayments =
    payments.length > 0 && ((ledger !== undefined && !isStreet) || stays.length > 0 || dueCents !== 0);
  return lines.length > 0 || meters.length > 0 || hasPayments || (converted !== undefined && dueCents !== 0);
}
