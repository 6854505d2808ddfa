/** What My data says of records, in German. */
import type { enRecords } from "./enRecords.ts";

export const deRecords: typeof enRecords = {
  title: "Wer Ihre feine Aufzeichnung lesen darf",
  kept: (records, copies) =>
    `Aufzeichnungen: ${records}. Bis zu ${copies} Nachbarn bewahren je eine verschlüsselte Kopie auf, die sie nicht lesen können.`,
  store: (url) => `Eine verschlüsselte Kopie geht an ${url}.`,
  inquiry: (days, from) =>
    `Die Aufsicht darf die letzten ${days} Tage lesen${from && `, aber keinen vor dem ${from}`}. Sie erfahren es jedes Mal.`,
  nobody: "Sie haben es niemandem erlaubt.",
  staysRead: "Was gelesen wurde, bleibt gelesen, auch wenn Sie widerrufen.",
  until: (date) => `Erlaubt bis ${date}`,
  waiting: "Anfragen",
  compare: (days) =>
    `Erlauben Sie nur Namen oder Nummern, die Ihnen die Person genannt hat. Es gilt ${days} Tage.`,
  says: (reason) => `Genannter Grund: „${reason}“`,
  confirm: "Erlauben",
  refuse: "Ablehnen",
  revoke: "Widerrufen",
  audit: "Wer gefragt hat",
  read: "Gelesen",
  refused: "Nichts erhalten",
  regulator: "Die Aufsicht",
  allDays: "Alle Tage",
  RECORDS_ASKED_FOR: "Jemand bittet um Ihre feine Aufzeichnung",
  RECORDS_READ_BY_REGULATOR: "Die Aufsicht hat Ihre feine Aufzeichnung gelesen",
  RECORDS_INQUIRY_COMING: "Die Aufsicht darf bald Ihre feine Aufzeichnung lesen",
};
