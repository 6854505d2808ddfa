/** The German texts of a household's own bills. */

import type { Texts } from "./en.ts";

export const de: Texts = {
  title: "Ihre Rechnungen",
  all: "Alle Rechnungen anzeigen",
  bill: (number) => `Rechnung ${number}`,
  creditNote: (number) => `Gutschrift ${number}`,
  period: (first, last) => (first === last ? first : `${first} bis ${last}`),
  due: (day) => `Fällig am ${day}`,
  states: {
    open: (day) => `Offen seit ${day}`,
    overdue: (day) => `Überfällig seit ${day}`,
    ordered: (day) => (day ? `Wird am ${day} abgebucht` : "Wird per Lastschrift abgebucht"),
    settled: (day) => (day ? `Bezahlt am ${day}` : "Bezahlt"),
    corrected: (day) => (day ? `Am ${day} durch eine Korrektur ersetzt` : "Durch eine Korrektur ersetzt"),
    "carried-forward": () => "Auf eine spätere Rechnung übertragen",
    unknown: () => "Fragen Sie die Kasse, was offen ist",
    withdrawn: () => "Nicht mehr in den Konten der Kasse",
  },
  creditStates: {
    open: (day) => `Ihr Guthaben seit ${day}`,
    ordered: (day) => `Wird am ${day} ausgezahlt`,
    settled: (day) => (day ? `Ausgezahlt oder verrechnet am ${day}` : "Ausgezahlt oder verrechnet"),
  },
  rest: (amount) => `Rest ${amount}`,
  missing: (count) =>
    `${count === 1 ? "Eine Rechnung ist" : `${count} Rechnungen sind`} nicht angekommen. Wenn das so bleibt, fragen Sie die Kasse.`,
  asOf: (time) => `Stand: ${time}.`,
  sender: (name) => `Gesendet vom Gateway der Kasse, ${name}.`,
  behind: "Neuere Zahlen kommen, sobald dieses Gateway antwortet.",
  unconfirmed:
    "Diese Rechnungen stammen nicht von einer Kasse, die die Verwaltung bestätigt hat. Warten Sie mit der Zahlung und fragen Sie die Verwaltung.",
  toTransfer: "Zu überweisen",
  payee: "Empfänger",
  payeeChanged:
    "Empfänger oder IBAN weichen von Ihrer vorigen Rechnung ab. Wenn Sie das nicht erwartet haben, fragen Sie vor der Zahlung die Verwaltung.",
  reference: "Verwendungs\u00adzweck",
  code: "QR-Code für Ihre Banking-App",
  scan: "Scannen Sie den Code mit Ihrer Banking-App.",
  noAccount: "Die Rechnung nennt kein Bankkonto. Fragen Sie die Kasse, wie Sie zahlen können.",
  delay:
    "Ihre Zahlung erscheint hier, sobald die Kasse sie gebucht hat. Nach einem Auszug wird diese Seite nicht mehr aktualisiert.",
};
