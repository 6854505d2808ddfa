/** The headings that columnPhrases.ts offers to the product's CSV readers. A release adds its new headings here. */

/** One kind of CSV file. */
export type CsvTable = {
  readonly name: string;
  /** The columns without which the reader finds no heading row. */
  readonly required: readonly string[];
  /** Each column with its other headings. */
  readonly columns: Readonly<Record<string, readonly string[]>>;
};

/** Every kind of CSV file that edso reads. */
export const CSV_TABLES = {
  payments: {
    name: "a payment file",
    required: ["date", "amount"],
    columns: {
      date: [
        "datum",
        "booking date",
        "buchungstag",
        "buchungsdatum",
        "buchung",
        "transaction date",
        "completed date",
        "paid on",
      ],
      amount: ["betrag", "umsatz", "sum", "summe"],
      credit: ["haben", "paid in", "money in", "credit amount", "gutschrift", "eingang"],
      debit: ["soll", "paid out", "money out", "debit amount", "belastung", "ausgang"],
      side: ["soll/haben", "s/h", "soll/haben-kennzeichen", "debit/credit", "credit/debit", "dr/cr"],
      account: ["konto", "mieterkonto", "kundennummer"],
      reference: ["verwendungszweck", "payment reference", "zahlungsreferenz", "purpose"],
      description: ["buchungstext", "transaction description", "details", "text"],
      memo: ["note", "notiz", "mitteilung"],
      name: [
        "payer",
        "tenant",
        "mieter",
        "counterparty",
        "partner name",
        "auftraggeber",
        "auftraggeber/empfänger",
        "beguenstigter/zahlungspflichtiger",
        "name zahlungsbeteiligter",
        "zahlungspflichtiger",
      ],
      status: ["state", "info"],
      currency: ["währung", "waehrung"],
    },
  },
  points: {
    name: "a list of metering points",
    required: ["name", "meter", "unit"],
    columns: {
      name: ["point", "flat", "pitch", "berth", "wohnung", "stellplatz", "bezeichnung"],
      meter: ["model", "definition", "meter type", "meter model", "zähler", "zählertyp", "modell"],
      line: ["bus", "linie", "leitung"],
      unit: ["unit id", "modbus id", "modbus address", "slave id", "modbus adresse"],
      serial: ["serial number", "serial no", "s/n", "seriennummer", "zählernummer"],
      kind: ["art"],
      rating: ["rating w"],
      role: [],
      fuel: [],
      invert: ["reversed"],
    },
  },
  moves: {
    name: "a list of moves",
    required: ["flat", "to", "on"],
    columns: {
      flat: ["point", "pitch", "berth", "wohnung", "platz"],
      to: ["account", "konto"],
      on: [
        "from",
        "date",
        "since",
        "ab",
        "datum",
        "einzug",
        "move in",
        "moved in",
        "start",
        "von",
        "mietbeginn",
      ],
      until: ["move out", "moved out", "last day", "end", "auszug", "bis", "mietende"],
      register: ["reading", "zählerstand"],
      name: ["tenant", "mieter", "last name", "surname", "family name", "nachname", "familienname"],
      firstName: ["given name", "forename", "vorname"],
      address: ["adresse", "anschrift"],
      street: ["straße", "strasse", "str"],
      houseNumber: ["house no", "hausnummer", "hausnr"],
      postcode: ["postal code", "zip", "zip code", "plz", "postleitzahl"],
      city: ["town", "ort", "wohnort", "stadt"],
      country: ["land"],
    },
  },
  bankDetails: {
    name: "a list of bank details",
    required: ["account"],
    columns: {
      account: ["account number", "konto", "kundennummer"],
      holder: ["account holder", "kontoinhaber", "inhaber"],
      iban: [],
      bic: ["swift"],
      mandateId: ["mandate", "mandate reference", "mandat", "mandatsreferenz"],
      mandateDate: ["signed", "date of signature", "mandatsdatum", "unterschrieben am"],
      email: ["mail", "email address", "e-mail-adresse"],
      taxStatus: ["vat status", "steuerstatus"],
      taxNumber: ["vat number", "vat id", "steuernummer", "ust-idnr", "uid"],
      taxFrom: ["tax status from", "steuerstatus ab"],
    },
  },
  members: {
    name: "a list of members",
    required: ["name", "point"],
    columns: {
      account: ["account number", "konto", "kundennummer", "member number", "mitgliedsnummer"],
      name: ["member", "mitglied", "last name", "surname", "family name", "nachname", "familienname"],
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
      gateway: ["home"],
      address: ["adresse", "anschrift"],
      iban: [],
    },
  },
  feedIn: {
    name: "a table of feed-in requests",
    required: ["from", "to", "wh", "price"],
    columns: { from: [], to: [], wh: [], price: [] },
  },
  supply: {
    name: "a supplier's table",
    required: ["from", "to", "deficit", "sells", "buys"],
    columns: { from: [], to: [], deficit: ["deficit Wh"], sells: [], buys: [] },
  },
} as const satisfies Readonly<Record<string, CsvTable>>;
