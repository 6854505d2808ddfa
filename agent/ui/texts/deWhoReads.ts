/** The wizard's German texts about who can read a household's data. */
import type { enWhoReads } from "./enWhoReads.ts";

export const deWhoReads: typeof enWhoReads = {
  title: "Wer Ihre Daten lesen kann",
  days: (days) => `${days} Tage lang`,
  usualDays: (short, long) =>
    `so lange, wie die Gemeinschaft festgelegt hat, meist ${short} oder ${long} Tage`,
  neighbours: (days) =>
    `Das Gateway jedes Nachbarn erhält Ihren Verbrauch und Ihre Erzeugung je Intervall, Ihre Käufe und Verkäufe und Ihren Kontostand, um die Beträge zu prüfen. Es speichert diese Daten ${days}. Sie zeigen, wann Sie zu Hause sind.`,
  screens:
    "Ihre Nachbarn sehen am Bildschirm nur den Handel mit Ihnen und die Summen der Gemeinschaft. Bei nur zwei Haushalten verraten die Summen Ihre Werte. Wer es darauf anlegt, kann alle diese Daten trotzdem aus seinem Gateway auslesen und aufbewahren.",
  treasurer: (days) =>
    `Die Gateways der Kassenführung und einer Stellvertretung speichern diese Daten ${days} Tage lang, damit sich Rechnungen berichtigen lassen. Die Kassenführung hat außerdem Ihren Namen, Ihre Anschrift, Ihre Bankdaten und Ihre Rechnungen.`,
  question: "Wie lange speichern die Haushalte die Messwerte ihrer Nachbarn?",
  recommended: (days) => `${days} Tage (empfohlen)`,
  option: (days) => `${days} Tage`,
  questionText: (days) =>
    `Jeder Haushalt behält seine eigenen Werte dauerhaft. Die Kassenführung und eine Stellvertretung speichern ${days} Tage für die Rechnungen. Nach dem Ausfall einer SD-Karte braucht ein Haushalt für ältere Werte seine Sicherung.`,
};
