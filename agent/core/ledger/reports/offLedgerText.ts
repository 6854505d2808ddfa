/**
 * The reason of a posting that brings the ledger in line with the bills. If the bills include differences of the final
 * settlement, the reason says up to when, so that a gateway without those bills does not count the differences twice.
 *
 * @source docs/reference/accounts.md, "The ledger's balances"
 */

/** The text of such a posting. It is no payment, so no bill lists it. */
export const OFF_LEDGER_TEXT = "Billed outside the ledger";

const WITH_INTERVAL = new RegExp(`^${OFF_LEDGER_TEXT} before interval (\\d{1,15})$`);

/** Returns the reason of a posting that includes the differences that were booked before an interval. */
export function offLedgerTextBefore(interval: number): string {
  return `${OFF_LEDGER_TEXT} before interval ${interval}`;
}

/** The inverse of {@link offLedgerTextBefore}. Returns null for any other reason. */
export function postedBefore(reason: string): number | null {
  const interval = WITH_INTERVAL.exec(reason)?.[1];
  return interval === undefined ? null : Number(interval);
}
