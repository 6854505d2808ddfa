/**
 * The reason of a posting that brings the ledger in line with the bills. If the bills include differences of the final
 * settlement, the reason says up to when, so that a gateway without those bills does not count the differences twice.
 *
 * @source docs/reference/accounts.md, "The ledger's balances"
 */

/** The text of such a posting. It is no payment, so no bill lists it. */
export const OFF_LEDGER_TEXT = "Billed outside the ledger";

const WITH_TIME = new RegExp(`^${OFF_LEDGER_TEXT} until (\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ)$`);

/** Returns the reason of a posting that includes the differences that were booked before a time. */
export function offLedgerTextUntil(untilMs: number): string {
  return `${OFF_LEDGER_TEXT} until ${new Date(untilMs).toISOString().replace(".000", "")}`;
}

/** The inverse of {@link offLedgerTextUntil}. Returns null for any other reason. */
export function postedUntilMs(reason: string): number | null {
  const untilMs = Date.parse(WITH_TIME.exec(reason)?.[1] ?? "");
  return untilMs >= 0 ? untilMs : null;
}
