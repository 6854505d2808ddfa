/** Shows the reason of a payment. The ledger has the reasons that edso writes itself in English. */

import { OFF_LEDGER_TEXT, postedBefore } from "../core/ledger/reports/offLedgerText.ts";
import { isolateName } from "./shared/format.ts";
import { translated } from "./shared/translated.ts";

export const paymentReason = translated({ en: englishReason, de: germanReason });

/** The interval in a posting's reason is meant for gateways, so it is not shown. */
function englishReason(reason: string): string {
  return isolateName(postedBefore(reason) === null ? reason : OFF_LEDGER_TEXT);
}

export function germanReason(reason: string): string {
  if (reason === OFF_LEDGER_TEXT || postedBefore(reason) !== null)
    return "Außerhalb des Kontobuchs abgerechnet";
  const [, year, month, day, returned] = /^(\d{4})-(\d\d)-(\d\d)(, returned)?$/.exec(reason) ?? [];
  return year ? `${day}.${month}.${year}${returned ? ", Rückbuchung" : ""}` : isolateName(reason);
}
