/** Finds the accounts whose credit is running low: a household's own, or those of a site's prepaid flats. */
import type { DisconnectionView } from "../../api/disconnections.ts";
import type { FaultView } from "../../api/health.ts";

/** A household's balance and credit limit, in millionths of the currency. */
export type OwnCredit = { readonly balance: bigint; readonly limit: bigint };

/** A reminder without its start time. */
export type CreditReminder = Omit<FaultView, "since">;

/** The dashboard warns at the same percentage of the credit limit. */
const LOW_PERCENT = 80n;
/** A balance rises and falls each day, so credit is no longer low only below this percentage. */
const RECOVERED_PERCENT = 70n;
const REMINDER = { code: "CREDIT_LOW", severity: "warning", part: "books" } as const;

/**
 * Returns the reminder for a household that has used most of its credit limit, or null. It names no amount, because
 * the message may pass through a public service.
 *
 * @param wasLow whether the previous call returned a reminder
 */
export function ownCreditReminder({ balance, limit }: OwnCredit, wasLow: boolean): CreditReminder | null {
  if (-balance * 100n <= (wasLow ? RECOVERED_PERCENT : LOW_PERCENT) * limit) return null;
  return {
    ...REMINDER,
    subject: null,
    says: "This home has used most of its credit limit. At the limit, it cannot buy from its neighbours.",
    next: "pay the street's treasurer; the dashboard shows what the home owes",
  };
}

/** Returns a reminder for each flat that is low on credit, has been warned or is disconnected. */
export function flatCreditReminders(flats: readonly DisconnectionView[]): readonly CreditReminder[] {
  return flats
    .filter(({ stage }) => stage !== "sound")
    .map(({ point }) => ({
      ...REMINDER,
      subject: point,
      says: `The account of ${point} is low on credit.`,
      next: "remind the tenant, and import any new payments; `edso site disconnections` shows the details",
    }));
}
