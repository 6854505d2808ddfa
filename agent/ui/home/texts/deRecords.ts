/** The German texts about load profile access on the My data screen. */
import type { enRecords } from "./enRecords.ts";

export const deRecords: typeof enRecords = {
  title: "Zugriff auf Ihre detaillierten Verbrauchsdaten",
  kept: (records, copies) =>
    `Gespeicherte Datensätze: ${records}. Bis zu ${copies} Nachbarn speichern jeweils eine verschlüsselte Kopie, die sie nicht lesen können.`,
  store: (url) => `Eine verschlüsselte Kopie wird auf ${url} hochgeladen.`,
  inquiry: (days, from) =>
    `Die Regulierungsstelle darf die letzten ${days} Tage einsehen${from && `, jedoch keine Daten vor dem ${from}`}. Sie werden jedes Mal benachrichtigt.`,
  nobody: "Sie haben niemandem Zugriff gewährt.",
  staysRead: "Bereits abgerufene Daten werden durch einen Widerruf nicht gelöscht.",
  until: (date) => `Zugriff gewährt bis ${date}`,
  waiting: "Zugriffsanfragen",
  compare: (days) =>
    `Gewähren Sie den Zugriff nur, wenn Ihnen die Person diesen Namen oder Fingerabdruck genannt hat. Die Freigabe gilt ${days} Tage.`,
  says: (reason) => `Angegebener Grund: „${reason}“`,
  confirm: "Freigeben",
  refuse: "Ablehnen",
  revoke: "Freigabe widerrufen",
  inquiries: "Anfragen der Regulierungsstelle",
  inquiriesText:
    "Ihr Gateway antwortet automatisch. Die Regulierungsstelle kann diese Tage danach abrufen, und Sie sehen dann den angegebenen Grund.",
  inquiryStates: {
    waiting: (date) => `Wartet bis ${date} auf die Antwort Ihres Gateways`,
    unanswered: (date) => `Seit ${date} unbeantwortet. Ihr Gateway kann weiterhin antworten.`,
    answered: (date) => `Am ${date} beantwortet`,
    late: (date) => `Am ${date} verspätet beantwortet`,
  },
  audit: "Zugriffsprotokoll",
  read: "Daten abgerufen",
  refused: "Keine Daten herausgegeben",
  regulator: "Regulierungsstelle",
  allDays: "Gesamter Zeitraum",
};
