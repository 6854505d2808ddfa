/**
 * The columns of a list of members, with the headings that lists give them.
 *
 * @source docs/reference/community.md, "The list of members"
 */

import type { TableRow } from "../../input/tableFile.ts";
import { RECIPIENT_HEADINGS } from "../accounts/recipientColumns.ts";
import { BANK_HEADINGS } from "../accounts/sepa/bankDetailsList.ts";

export const HEADINGS = {
  ...BANK_HEADINGS,
  account: [...BANK_HEADINGS.account, "member number", "mitgliedsnummer"],
  ...RECIPIENT_HEADINGS,
  name: ["member", "mitglied", ...RECIPIENT_HEADINGS.name],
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
  direction: ["richtung", "energierichtung"],
  from: ["first day", "since", "ab", "von", "eintritt"],
  until: ["last day", "bis", "austritt"],
  tariff: ["tarif"],
  openingBalance: ["anfangssaldo"],
  gateway: ["home"],
} as const;

export type Column = keyof typeof HEADINGS;
export type MemberRow = TableRow<Column>;

const MEANINGS: Readonly<Record<string, string>> = {
  point: "metering point",
  from: "first day",
  until: "last day",
};

export function meaningOf(column: string): string {
  return MEANINGS[column] ?? column.replace(/[A-Z]/, (capital) => ` ${capital.toLowerCase()}`);
}
