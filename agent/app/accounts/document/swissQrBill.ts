/**
 * The contents of a Swiss QR-bill. The PDF's payment part and the HTML page's code are both made from them.
 *
 * @source Swiss Implementation Guidelines for the QR-bill, SIX, version 2.3
 */

import type { PaymentTerms } from "../../../api/printed/bills.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { msg } from "../../../input/message.ts";
import { sepaText } from "../sepa/sepaText.ts";
import { type BillDocument, openCents } from "./billDocument.ts";

const MAX = { cents: 99_999_999_999, name: 70, street: 70, postcode: 16, town: 35 } as const;
const SWISS_IBAN = /^(CH|LI)/;
/** A QR-IBAN accepts only a QR reference, and not the creditor reference by which edso recognises a payment. */
const QR_IBAN = /^(CH|LI)\d\d3[01]/;
const STREET_AND_NUMBER = /^(.+) (\d[\w./-]{0,15})$/;
const POSTCODE_AND_TOWN = /^(?:(?:CH|LI|FL)-)?(\d{4}) (.+)$/;
const LIECHTENSTEIN_POSTCODE = /^94(8[5-9]|9[0-8])$/;
const HOME_COUNTRY = /^(CH|LI|Schweiz|Suisse|Svizzera|Switzerland|Liechtenstein)$/i;

/** A structured address, with the field names of the library swissqrbill. */
export type SwissParty = Readonly<Record<"name" | "address" | "zip" | "city" | "country", string>> & {
  readonly buildingNumber?: string;
};

export type SwissQrBill = {
  readonly creditor: SwissParty & { readonly account: string };
  /** Without it, the payment part has a field for the payer to fill in. */
  readonly debtor?: SwissParty;
  readonly amount: number;
  readonly currency: "CHF" | "EUR";
  readonly reference: string;
};

/** Returns null unless the bill is issued and asks for a transfer of francs or euros to a Swiss bank account. */
export function swissQrBillOf(bill: BillDocument): SwissQrBill | null {
  const { terms, letter } = bill;
  const cents = openCents(bill);
  const currency = bill.style.currency;
  if (bill.number === null || bill.isInternal || bill.isCarriedForward || cents <= 0 || cents > MAX.cents)
    return null;
  if (!terms?.iban || !terms.address || terms.directDebit !== null) return null;
  if (currency !== "CHF" && currency !== "EUR") return null;
  const debtor = debtorOf(letter.name, letter.address);
  return {
    creditor: { ...partyOf(terms.holder, terms.address), account: terms.iban },
    ...(debtor && { debtor }),
    amount: cents / 100,
    currency,
    reference: terms.reference,
  };
}

/** Returns the text of the Swiss QR Code. The seven empty lines are reserved for an ultimate creditor. */
export function swissCodeText({ creditor, debtor, amount, currency, reference }: SwissQrBill): string {
  const linesOf = (party?: SwissParty) =>
    party === undefined
      ? Array<string>(7).fill("")
      : ["S", party.name, party.address, party.buildingNumber ?? "", party.zip, party.city, party.country];
  return [
    ...["SPC", "0200", "1", creditor.account, ...linesOf(creditor), ...linesOf()],
    ...[amount.toFixed(2), currency, ...linesOf(debtor), "SCOR", reference, "", "EPD"],
  ].join("\n");
}

/** Returns the issuer's address if its account can receive QR-bills, for a bill's terms of payment. */
export function qrBillAddress({ iban = "", address }: BillSettings): Pick<PaymentTerms, "address"> {
  return SWISS_IBAN.test(iban) && !QR_IBAN.test(iban) && address !== undefined ? { address } : {};
}

/** Explains why bills to a Swiss bank account have no payment part. */
export function qrBillWarnings({ iban = "", address, currency }: BillSettings): readonly string[] {
  if (!SWISS_IBAN.test(iban) || (currency !== "CHF" && currency !== "EUR")) return [];
  if (QR_IBAN.test(iban))
    return [
      msg`a QR-IBAN does not accept edso's payment references; set \`iban\` in ${BILL_FILE_NAME} to the account's ordinary IBAN`,
    ];
  return address
    ? []
    : [msg`a QR-bill must state the issuer's address; set \`address\` in ${BILL_FILE_NAME}`];
}

/** Reads an address whose last lines are a street, and a postcode with a town in Switzerland or Liechtenstein. */
function debtorOf(name: string, address: string): SwissParty | null {
  const lines = address.split(",").map((line) => line.trim());
  const [street, last = ""] = lines.filter((line) => !HOME_COUNTRY.test(line)).slice(-2);
  const [, postcode, town] = POSTCODE_AND_TOWN.exec(last) ?? [];
  if (!name.trim() || !street || !postcode || !town) return null;
  return partyOf(name, {
    street,
    postcode,
    town,
    country: LIECHTENSTEIN_POSTCODE.test(postcode) ? "LI" : "CH",
  });
}

function partyOf(
  name: string,
  { street, postcode, town, country }: NonNullable<PaymentTerms["address"]>,
): SwissParty {
  const [, streetName = street, buildingNumber] = STREET_AND_NUMBER.exec(street) ?? [];
  return {
    name: latinText(name, MAX.name),
    address: latinText(streetName, MAX.street),
    ...(buildingNumber && { buildingNumber }),
    zip: latinText(postcode, MAX.postcode),
    city: latinText(town, MAX.town),
    country,
  };
}

/** Spells a text in Latin-1, because the payment part must show what the code says, and its Helvetica has no more. */
function latinText(text: string, most: number): string {
  const composed = text.normalize("NFC").replace(/[\s\p{Cc}]+/gu, " ");
  return composed
    .replace(/[^ -~¡-ÿ]+/gu, (others) => sepaText(others, most).text)
    .trim()
    .slice(0, most);
}
