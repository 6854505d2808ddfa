/** Compares a direct debit with the previous one under its mandate, because the debtor's bank must learn of changes. */

import type { Amendment, SepaBatch, SepaOrder } from "../../../api/printed/sepa.ts";
import type { LinkedOrder } from "../books/linkOrders.ts";
import type { RecordedOrder } from "./batchFiles.ts";

/** A mandate lapses if it is not used for this long. */
const LAPSE_YEARS = 3;

/** Returns the debit to compare an order with. A mandate with another date of signature is a new one. */
export function previousDebit(
  { mandate }: SepaOrder,
  earlier: readonly LinkedOrder[],
): RecordedOrder | undefined {
  return lastAcceptedDebit(
    earlier.filter((one) => one.mandate !== null && one.mandate.date === mandate?.date),
  );
}

/** Skips returned debits if it can, because the bank may not have accepted their amendments. */
export function lastAcceptedDebit(ofMandate: readonly LinkedOrder[]): LinkedOrder | undefined {
  const sent = ofMandate.filter(({ state }) => state !== "cancelled");
  return sent.findLast(({ state }) => state !== "returned") ?? sent[0];
}

/** Returns what has changed since the previous debit, or null if nothing has. */
export function amendmentOf(
  order: SepaOrder,
  { issuer, creditorId }: Pick<SepaBatch, "issuer" | "creditorId">,
  previous: RecordedOrder,
): Amendment | null {
  const { mandate, party, batch } = previous;
  const amendment: Amendment = {
    ...(mandate && mandate.id !== order.mandate?.id && { mandateId: mandate.id }),
    ...(batch.issuer.name !== issuer.name && { creditorName: batch.issuer.name }),
    ...(batch.creditorId && batch.creditorId !== creditorId && { creditorId: batch.creditorId }),
    ...(party.iban !== order.party.iban && { hasNewAccount: true }),
  };
  return Object.keys(amendment).length === 0 ? null : amendment;
}

export function hasLapsed({ date }: SepaOrder, previous: RecordedOrder): boolean {
  return date > `${Number(previous.date.slice(0, 4)) + LAPSE_YEARS}${previous.date.slice(4)}`;
}
