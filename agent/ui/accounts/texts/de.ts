/** The German texts of the accounts screens. */

import { deBillingLabels } from "../../../input/deBillingLabels.ts";
import { kindOf } from "../../home/health/problems.ts";
import { deProblems } from "../../home/texts/deProblems.ts";
import { deCommunity } from "./deCommunity.ts";
import { deErasure } from "./deErasure.ts";
import { deMail } from "./deMail.ts";
import { dePayments } from "./dePayments.ts";
import { deRefusals } from "./deRefusals.ts";
import { deSettings } from "./deSettings.ts";
import type { Texts } from "./en.ts";

const count = (number: number, one: string, many: string) => `${number} ${number === 1 ? one : many}`;

export const de: Texts = {
  ...dePayments,
  ...deRefusals,
  ...deSettings,
  community: deCommunity,
  erasure: deErasure,
  mail: deMail,
  tabs: {
    operator: "Netzbetreiber",
    balances: "Salden",
    bills: "Rechnungen",
    payments: "Zahlungen",
    meters: "Messwerte",
    settings: "Angaben",
  },
  roles: { street: "Kasse" },
  houseAccount: "Hauskonto",
  total: "Summe",
  back: "Zurück",
  choose: "Auswählen …",
  save: "Speichern",
  lateRefusal: "Bei Ihrer Änderung auf der vorigen Seite ist ein Fehler aufgetreten.",
  saved: "Die Angaben sind gespeichert.",
  since: (place, day) => `${place} seit ${day}`,
  until: (place, day) => `${place} bis ${day}`,
  line: (number) => `Zeile ${number}`,
  downloaded: (name) => `Der Download von ${name} hat begonnen.`,
  uncopied: {
    text: "Die neuen Rechnungen sind ausgestellt, sobald es eine zweite Kopie davon gibt. Ein zweites Gateway oder ein USB-Stick erhält sie in wenigen Minuten. Ohne beides brauchen Sie eine Sicherung.",
    link: "Sicherung herunterladen",
  },
  waiting:
    "Ihre letzten Änderungen sind signiert. Sie werden endgültig, sobald das nächste Intervall abgerechnet ist. Erst dann zählen neue Rechnungen zu den offenen Beträgen.",
  lost: "Signierte Änderungen blieben ohne Wirkung.",
  refusedChange: "Eine signierte Änderung wurde abgelehnt.",
  changes: "Liste der Änderungen",
  stages: {
    reading: "Die Konten werden gelesen …",
    signing: "Die Änderung wird ausgeführt …",
    sending: "E-Mails werden gesendet …",
    writing: "Die Dateien werden erstellt …",
  },
  sign: {
    password: "Ihr Passwort",
    bankDetails: "Diese Angaben bestimmen, wohin Geld geht. Bestätigen Sie sie mit Ihrem Passwort.",
    confirm: "Bestätigen und speichern",
  },
  next: {
    details: (needsIssuer, needsCurrency) =>
      `Bevor Sie Rechnungen ausstellen können, braucht edso ${[needsIssuer && "Ihren Namen und Ihre Anschrift", needsCurrency && "eine Währung"].filter(Boolean).join(" sowie ")}.`,
    toDetails: "Rechnungsangaben eingeben",
    tenants: "Noch keine Wohnung hat einen Mieter.",
    bills: (month) => `${month} kann abgerechnet werden.`,
    unbilled: (count, month) =>
      `${count === 1 ? "Ein Konto hat" : `${count} Konten haben`} noch keine Rechnung für ${month}.`,
    toBills: "Vorschau der Rechnungen",
  },
  balances: {
    energy: "Energie des Gebäudes",
    toReceive: "Offene Forderungen",
    overdue: "Überfällig",
    toPayOut: "Noch auszuzahlen",
    allSettled: "Alle Rechnungen sind bezahlt.",
    columns: {
      account: "Konto",
      billedTo: "Abgerechnet bis",
      bill: "Letzte Rechnung",
      open: "Offen",
      balance: "Saldo heute",
    },
    states: {
      settled: "bezahlt",
      open: "offen",
      credit: "auszuzahlen",
      due: (day) => `fällig am ${day}`,
      overdue: (day) => `war fällig am ${day}`,
    },
    explanation:
      "„Offen“ ist von den Rechnungen noch zu zahlen. „Saldo heute“ enthält auch den Strom seit der letzten Rechnung, abzüglich der Abschläge. Ein negativer Betrag wird ausgezahlt.",
  },
  people: {
    move: "Umzug erfassen",
    list: "Liste importieren",
    earlier: "Frühere Konten",
    vacant: (flats) => `Leerstand: ${flats}`,
    noAddress: "Noch keine Anschrift",
    byDebit: "Lastschrift",
    labels: {
      name: "Name",
      address: "Anschrift",
      email: "E-Mail",
      iban: "IBAN",
      bic: "BIC",
      holder: "Kontoinhaber",
      mandateId: "Mandatsreferenz",
      mandateDate: "Mandat unterschrieben am",
      taxStatus: "Steuerstatus",
      taxFrom: "Gilt ab",
      taxNumber: "Steuernummer oder USt-IdNr.",
    },
    hints: {
      address: "Kommas trennen die Zeilen.",
      email: "Optional. Rechnungen und Erinnerungen können dorthin gesendet werden.",
      bic: "Optional",
      holder: "Nur wenn es eine andere Person ist",
      taxFrom: "Frühere Zeiträume behalten ihren Status.",
      taxNumber: "Nötig für ein Unternehmen, das Strom verkauft",
    },
    tax: "Steuer auf Verkäufe",
    taxText:
      "Auf den Strom, den dieses Konto verkauft, fällt nur bei Regelbesteuerung und Pauschalierung Umsatzsteuer an.",
    statuses: deBillingLabels.statuses,
    earlierTax: (status, day) => `Früherer Status: ${status}${day && `, ab ${day}`}`,
    bank: "Bankverbindung",
    bankText:
      "Eine Auszahlung braucht die IBAN, eine Lastschrift zusätzlich das Mandat. Diese Angaben bleiben auf dem Gerät, das die Konten führt.",
    access: "Die Seite des Mieters",
    accessText: (url, account) =>
      `Der Mieter meldet sich unter ${url} mit Konto ${account} und diesem Mietercode an:`,
    newCode: "Neuen Mietercode erstellen",
    codeReplaced: "Der Mieter hat einen neuen Code. Frühere Codes gelten nicht mehr.",
    consumption: "Verbrauch und alle Rechnungen",
    moveOut: "Auszug",
  },
  moves: {
    flat: "Wohnung",
    who: "Wer zieht ein",
    newTenant: "Ein neuer Mieter",
    nobody: "Niemand: Die Wohnung steht leer",
    isVacant: "leer",
    firstDay: "Erster Tag",
    firstVacantDay: "Erster Tag ohne Mieter",
    account: "Kontonummer",
    accountHint: "Jede Person hat eine eigene Nummer.",
    register: "Zählerstand in kWh",
    registerHint: "Nur nötig, wenn der Zähler an diesem Tag nicht geantwortet hat",
    review: "Umzug prüfen",
    listText:
      "Wählen Sie eine CSV- oder xlsx-Datei mit den Spalten Wohnung, Konto und Einzug. Sie darf auch Auszug, Name und Anschrift enthalten.",
    file: "Mieterliste",
    toRecord: "Das wird erfasst",
    columns: { flat: "Wohnung", from: "Ab", before: "Vorher", after: "Nachher" },
    newDetails: "Neue Angaben",
    nothing: "Das ist alles schon erfasst.",
    backdated: "Die Kosten seit dem Umzugstag gehen auf das Konto, das die Wohnung tatsächlich hatte.",
    charged: (account, amount) => `${account} wird mit ${amount} belastet.`,
    credited: (account, amount) => `${account} erhält eine Gutschrift von ${amount}.`,
    record: (moves) => `${count(moves, "Umzug", "Umzüge")} erfassen`,
    recorded: (moves) => `Sie haben ${count(moves, "Umzug", "Umzüge")} erfasst.`,
    meanings: {
      flat: "Wohnung",
      account: "Konto",
      "first day": "erster Tag",
      "last day": "letzter Tag",
      "meter reading": "Zählerstand",
      name: "Name",
      "first name": "Vorname",
      address: "Anschrift",
      street: "Straße",
      "house number": "Hausnummer",
      postcode: "Postleitzahl",
      city: "Ort",
      country: "Land",
      "metering point": "Zählpunkt",
      tariff: "Tarif",
      "opening balance": "Anfangssaldo",
      "point status": "Status des Zählpunkts",
      "debit type": "Art der Lastschrift",
      role: "Privat oder Unternehmen",
      direction: "Richtung",
      email: "E-Mail",
      holder: "Kontoinhaber",
      "mandate id": "Mandatsreferenz",
      "mandate date": "Mandatsdatum",
      "tax status": "Steuerstatus",
      "tax number": "Steuernummer",
      "tax from": "Steuerstatus ab",
    },
  },
  columns: {
    title: "So wurden die Spalten verstanden",
    ignored: "ignoriert",
    ignoredOnes: "Ignoriert:",
  },
  encoding: {
    label: "Zeichenkodierung der Datei",
    names: {
      "windows-1252": "Westeuropäisch (Windows-1252)",
      "windows-1250": "Mitteleuropäisch (Windows-1250)",
      "utf-8": "UTF-8",
    },
    gives: (words) =>
      `Die Zeichenkodierung ist eine Vermutung. Wählen Sie eine andere, wenn diese Wörter falsch geschrieben sind: ${words}`,
  },
  dates: {
    label: "Reihenfolge von Tag und Monat",
    orders: { "": "Aus der Datei erkennen", dmy: "Tag zuerst (31/01)", mdy: "Monat zuerst (01/31)" },
  },
  bills: {
    period: "Zeitraum",
    otherPeriod: "Anderer Zeitraum",
    lastBill: "Nummer der letzten Rechnung",
    checkLastBill: "Nummer prüfen",
    nextNumber: (next, unused) =>
      `Die nächste Rechnung erhält die Nummer ${next}.${unused > 0 ? ` Dauerhaft ungenutzte Nummern: ${unused}.` : ""}`,
    lastBillSaved: "Die Nummer ist gespeichert. Sie können die Rechnungen jetzt ausstellen.",
    firstDay: "Erster Tag",
    lastDay: "Letzter Tag",
    preview: "Vorschau der Rechnungen",
    noDay: "Es gibt noch keinen ganzen Tag, für den Sie Rechnungen ausstellen können.",
    unbillable: (days) =>
      `Für diese Tage gibt es hier keine Rechnungen, weil jeder Haushalt seinen eigenen Stromvertrag hatte: ${days}.`,
    none: "In diesem Zeitraum gibt es weder Verbrauch noch Kosten oder Zahlungen.",
    columns: {
      account: "Konto",
      bill: "Rechnung",
      energy: "Energie",
      total: "Betrag",
      open: "Zu zahlen",
      file: "Datei",
    },
    draft: "Entwurf",
    numbered: (number) => `Nr. ${number}`,
    standings: { waiting: "wartet auf Bestätigung", issued: "ausgestellt", outdated: "veraltet" },
    corrects: (number) => `ersetzt Nr. ${number}`,
    unnamed: (accounts) => `Für ${accounts} ist kein Empfänger eingetragen.`,
    firstRun:
      "Dieses Gateway hat noch keine Rechnungen. Der Zeitraum beginnt deshalb mit dem ersten Tag, der sich abrechnen lässt. Falls ein Teil dieser Zeit schon abgerechnet ist, wählen Sie einen späteren Zeitraum.",
    lacksEarlier: (days) =>
      `Dieses Gateway hat keine Rechnungen für die Zeit direkt vor diesem Zeitraum: ${days}. Falls diese Zeit noch nicht abgerechnet ist, wählen Sie „Anderer Zeitraum“ und rechnen Sie sie zuerst ab.`,
    restoreFirst:
      "Falls edso für diese Zeit schon Rechnungen ausgestellt hat, stellen Sie diese zuerst aus einer Sicherung wieder her, sofern Sie nicht die Nummer der letzten angegeben haben.",
    late: (consumed, generated, accounts) =>
      `${consumed} Verbrauch und ${generated} Erzeugung wurden nachträglich abgerechnet. Betroffen: ${accounts}.`,
    unread: (names) =>
      `Von ${names} fehlen noch Messwerte. Diese Energie wird abgerechnet, sobald sie eintreffen.`,
    outdated: (bills) =>
      `Bei ${count(bills, "ausgestellten Rechnung", "ausgestellten Rechnungen")} haben sich Zahlen, Empfänger oder IBAN geändert.`,
    credit: (amount) => `${amount} Guthaben`,
    correct: "Vorschau der Korrekturen",
    correctPeriod: (first, last) => `Rechnungen vom ${first} bis ${last} korrigieren`,
    notCompared:
      "Die ausgestellten Rechnungen wurden nicht mit dieser Änderung verglichen. Wählen Sie unter „Salden“ die Schaltfläche „Konten prüfen“.",
    isCancelled: "storniert",
    cancelled: (account) =>
      `Die Rechnung von ${account} ist storniert, daher wird ihre Zeit nicht berechnet.`,
    chargeAgain: "Wieder berechnen",
    replace: "Rechnungen mit geänderten Angaben ersetzen",
    issue: (bills) => `${count(bills, "Rechnung", "Rechnungen")} ausstellen`,
    issued: (bills) => `Sie haben ${count(bills, "Rechnung", "Rechnungen")} ausgestellt.`,
    downloads: {
      pdf: "Ein PDF zum Drucken",
      zip: "ZIP mit je einem PDF",
      bookkeeping: "Export für die Buchhaltung",
    },
    check: (ledger) => `Die Messwerte und Preise dieses Zeitraums ergeben ${ledger}.`,
    checkNet: (charged, credited) =>
      `Die Gemeinschaft nimmt mit diesen Rechnungen ${charged} ein und zahlt ${credited} aus.`,
    delivered: "an das Gateway zugestellt",
    movedOut: "der Haushalt ist ausgezogen, bitte senden oder drucken",
    undelivered: "noch nicht auf dem Gateway",
    equal: "Die Rechnungen stimmen mit der Berechnung der Gateways überein.",
    rounding: (amount) => `Durch das Runden in früher ausgestellten Rechnungen kommen ${amount} hinzu.`,
    filesWait: "Die Dateien stehen bereit, sobald alle diese Rechnungen bestätigt sind.",
    missing: (amount) => `${amount} stehen auf keiner dieser Rechnungen.`,
    unbilled: (energy) =>
      `Hauptzähler und Rechnungen weichen in diesem Zeitraum um ${energy} voneinander ab.`,
  },
  meters: {
    unknown: "Das Gateway hat den Zustand seiner Zähler nicht gemeldet.",
    well: "Das Gateway meldet keine Störung.",
    since: (time) => `Seit ${time}`,
    columns: {
      meter: "Zähler",

      state: "Zustand",
      power: "Leistung",
      reading: "Zählerstand",
    },
    states: { measured: "Antwortet", missing: "Antwortet nicht", "never-read": "Noch nicht gelesen" },
    serial: (number) => `Seriennummer ${number}`,
    fault: ({ code }, subject) => {
      const { title, means, action } = deProblems[kindOf(code)];
      return [subject === null ? title : `${title} (${subject})`, means, action];
    },
  },
};
