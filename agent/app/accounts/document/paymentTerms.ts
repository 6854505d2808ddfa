/** Determines how and by when a bill is to be paid. */

import type { PaymentTerms } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { timeInZone } from "../timeInZone.ts";
import { qrBillAddress } from "./swissQrBill.ts";

/** The recipient can recognise the account by this many characters, and nobody else can use it. */
const SHOWN_IBAN_CHARACTERS = 4;

/**
 * Returns the terms of payment of a bill that is issued now. They are stored with the bill, so that later
 * changes of the settings do not change it.
 */
export function paymentTermsOf(
  settings: BillSettings,
  recipient: BankDetails | undefined,
  reference: string,
  nowMs: number,
): PaymentTerms {
  const { iban = null, bic = null, creditorId } = settings;
  const isSepa =
    settings.currency === "EUR" && [iban, recipient?.iban].every((one) => sepaAreaOf(one ?? "") === "eea");
  return {
    reference,
    dueDate: laterDate(dateAt(timeInZone(settings.timeZone), nowMs), settings.dueDays),
    holder: accountHolderOf(settings),
    iban,
    bic,
    ...qrBillAddress(settings),
    recipientIbanEnd: recipient?.iban.slice(-SHOWN_IBAN_CHARACTERS) || null,
    directDebit:
      isSepa && creditorId !== undefined && recipient?.mandateId
        ? { creditorId, mandateId: recipient.mandateId }
        : null,
  };
}

/** Returns the name under which the bank knows the issuer's account. */
export function accountHolderOf({ accountHolder, issuer }: BillSettings): string {
  return accountHolder ?? issuer.split("\n")[0]?.trim() ?? "";
}
