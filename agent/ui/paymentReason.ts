/** Shows the reason of a payment. The ledger has the reasons that edso writes itself in English. */

import { isolateName } from "./shared/format.ts";
import { translated } from "./shared/translated.ts";

export const paymentReason = translated({ en: isolateName, de: germanReason });

export function germanReason(reason: string): string {
  if (reason === "Billed outside the ledger") return "Außerhalb des Kontobuchs abgerechnet";
  const [, year, month, day, returned] = /^(\d{4})-(\d\d)-(\d\d)(, returned)?$/.exec(reason) ?? [];
  return year ? `${day}.${month}.${year}${returned ? ", Rückbuchung" : ""}` : isolateName(reason);
}
