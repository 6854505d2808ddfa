/** The German messages of the accounts, and the formats of their values. */

import { deBillingLabels } from "../../../input/deBillingLabels.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import { deAccounts } from "./deAccounts.ts";
import { deBank } from "./deBank.ts";
import { deCommunity } from "./deCommunity.ts";
import { deErasure } from "./deErasure.ts";
import { deFiles } from "./deFiles.ts";
import { deHistory } from "./deHistory.ts";
import { deSeries } from "./deSeries.ts";

/** The name of a required column must be a heading that the list accepts. */
// biome-ignore format: the columns of one kind of file are in one line
const COLUMNS = new Map(Object.entries({
  account: "Konto", name: "Name", firstname: "Vorname", address: "Anschrift", street: "Straße", housenumber: "Hausnummer", postcode: "Postleitzahl", city: "Ort", country: "Land",
  holder: "Kontoinhaber", iban: "IBAN", bic: "BIC", mandateid: "Mandatsreferenz", mandatedate: "Mandatsdatum", email: "E-Mail", taxstatus: "Steuerstatus", taxnumber: "Steuernummer", taxfrom: "Steuerstatus ab",
  point: "Zählpunkt", meteringpoint: "Zählpunkt", direction: "Richtung", from: "Erster Tag", firstday: "Erster Tag", until: "Letzter Tag", lastday: "Letzter Tag", gateway: "Gateway", tariff: "Tarif", openingbalance: "Anfangssaldo",
  flat: "Wohnung", to: "Konto", on: "Einzug", day: "Tag", register: "Zählerstand", meterreading: "Zählerstand",
  entry: "Buchung", date: "Datum", amount: "Betrag", credit: "Eingang", debit: "Ausgang", currency: "Währung", status: "Status", payer: "Zahler", payee: "Empfänger", ownaccount: "Ihr Bankkonto", originalamount: "Betrag vor Gebühr",
}));

// biome-ignore format: the alternatives for one value are in one line
const TERMS = new Map(Object.entries({
  consumption: "Verbrauch", generation: "Erzeugung",
  street: "Straße", community: "Gemeinschaft",
  debit: "Lastschrift", payout: "Auszahlung",
  opening: "Anfangssaldo", closing: "Schlusssaldo",
  more: "mehr", less: "weniger",
  much: "viel", little: "wenig",
}));

const LABELS = new Map<string, string>(Object.values(deBillingLabels).flatMap(Object.entries));

export const de = {
  /** The texts by their English templates, in which `{0}` stands for the first value. */
  messages: new Map(
    Object.entries({
      ...deAccounts,
      ...deBank,
      ...deCommunity,
      ...deErasure,
      ...deFiles,
      ...deHistory,
      ...deSeries,
    }),
  ),
  /** A text names a format after the number of a value, as in `{0:day}`. */
  formats: {
    number: (decimal: string) => decimal.replace(".", ","),
    day: (local: string) => local.replace(/^(\d{4})-(\d\d)-(\d\d)/, "$3.$2.$1"),
    column: (names: string) =>
      names
        .split(", ")
        .map((name) => COLUMNS.get(plainHeading(name)) ?? name)
        .join(", "),
    term: (word: string) => TERMS.get(word) ?? word,
    label: (key: string) => LABELS.get(key) ?? key,
  },
};
