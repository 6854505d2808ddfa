/** Shows the reason of a payment. The ledger has the reasons that edso writes itself in English. */

import { OFF_LEDGER_TEXT, postedBefore } from "../core/ledger/reports/offLedgerText.ts";
import { isolateName } from "./shared/format.ts";
import { translated } from "./shared/translated.ts";

export function paymentReason(reason: string): string {
  return isolateName(translated({ en: englishReason, de: germanReason })(reason));
}

/** Returns true for a posting that brings the ledger in line with the bills. Nobody has paid it. */
export function isPosting(reason: string | null): boolean {
  return reason === OFF_LEDGER_TEXT || postedBefore(reason ?? "") !== null;
}

/** The interval in a posting's reason is meant for gateways, so it is not shown. */
function englishReason(reason: string): string {
  return isPosting(reason) ? OFF_LEDGER_TEXT : reason;
}

export function germanReason(reason: string): string {
  if (isPosting(reason)) return "Außerhalb des Kontobuchs abgerechnet";
  const [, year, month, day, returned] = /^(\d{4})-(\d\d)-(\d\d)(, returned)?$/.exec(reason) ?? [];
  return year ? `${day}.${month}.${year}${returned ? ", Rückbuchung" : ""}` : reason;
}
