/**
 * The columns of a list of members, with the headings that lists give them.
 *
 * @source docs/reference/community.md, "The list of members"
 */

import type { TableRow } from "../../input/tableFile.ts";
import { RECIPIENT_HEADINGS } from "../accounts/recipientColumns.ts";
import { BANK_HEADINGS } from "../accounts/sepa/bankDetailsList.ts";

const OWN_HEADINGS = {
  ...BANK_HEADINGS,
  account: [...BANK_HEADINGS.account, "member number", "mitgliedsnummer"],
  mandateId: [...BANK_HEADINGS.mandateId, "mandat-ref."],
  mandateDate: [...BANK_HEADINGS.mandateDate, "mandat-dat."],
  taxNumber: [...BANK_HEADINGS.taxNumber, "ust.", "umsatzsteuernr"],
  ...RECIPIENT_HEADINGS,
  name: ["member", "mitglied", "name 2", ...RECIPIENT_HEADINGS.name],
  firstName: ["name 1", ...RECIPIENT_HEADINGS.firstName],
  point: [
    "metering point",
    "metering points",
    "points",
    "zählpunkt",
    "zählpunktnummer",
    "messpunkt",
    "ean",
    "cups",
  ],
  direction: ["richtung", "energierichtung", "bezugsrichtung"],
  from: ["first day", "since", "ab", "von", "eintritt", "aktiviert", "registriert seit"],
  until: ["last day", "bis", "austritt", "deaktiviert"],
  tariff: ["tarif", "zp. tarifname"],
  openingBalance: ["anfangssaldo"],
  gateway: ["home"],
} as const;

/** These columns of eegfaktura decide how the others are read. */
const EEGFAKTURA_HEADINGS = {
  memberId: ["mit. nr.", "mitgliedsnr"],
  pointStatus: ["zp-status", "zählpunktstatus"],
  debitType: [],
  nationalTaxNumber: ["steuernr"],
  role: ["teilnahme als", "businessrole"],
} as const;

/** eegfaktura repeats the headings of the member's address for that of the metering point. */
export const UNUSED_HEADINGS = {
  pointPostcode: ["plz"],
  pointCity: ["ort"],
  pointStreet: ["straße"],
  pointHouseNumber: ["hausnr"],
} as const;

export const HEADINGS = { ...OWN_HEADINGS, ...EEGFAKTURA_HEADINGS, ...UNUSED_HEADINGS };

export type Column = keyof typeof HEADINGS;
export type MemberRow = TableRow<Column>;

const MEANINGS: Readonly<Record<string, string>> = {
  point: "metering point",
  from: "first day",
  until: "last day",
  memberId: "account",
  nationalTaxNumber: "tax number",
};

export function meaningOf(column: string): string {
  return MEANINGS[column] ?? column.replace(/[A-Z]/, (capital) => ` ${capital.toLowerCase()}`);
}
