/** The wizard's German texts about who can read a household's data. */
import type { enWhoReads } from "./enWhoReads.ts";

export const deWhoReads: typeof enWhoReads = {
  title: "Wer Ihre Daten lesen kann",
  days: (days) => `${days} Tage lang`,
  usualDays: (short, long) =>
    `so lange, wie die Gemeinschaft festgelegt hat, meist ${short} oder ${long} Tage`,
  gatewaysTitle: "Das Gateway jedes Nachbarn",
  gateways: (days) =>
    `Es speichert Ihre Energie je Intervall, Ihre Käufe und Verkäufe und Ihren Kontostand ${days}. Diese Daten zeigen, wann Sie zu Hause sind. Wer es darauf anlegt, kann sie dort auslesen und aufbewahren.`,
  screensTitle: "Die Bildschirme Ihrer Nachbarn",
  screens:
    "Von Ihrer Energie zeigen sie nur den Handel mit Ihnen und die Summen der Gemeinschaft. Sie zeigen auch Ihre Ausfälle und Stimmen. Bei nur zwei Haushalten verraten die Summen Ihre Werte.",
  treasurerTitle: "Die Kassenführung und eine Stellvertretung",
  treasurer: (days) =>
    `Deren Gateways speichern die Daten ${days} Tage lang, damit sich Rechnungen berichtigen lassen. Die Kassenführung hat außerdem Ihren Namen, Ihre Anschrift, Ihre Bankdaten und Ihre Rechnungen.`,
  question: "Wie lange speichern die Haushalte die Messwerte ihrer Nachbarn?",
  recommended: (days) => `${days} Tage (empfohlen)`,
  option: (days) => `${days} Tage`,
  questionText: (days) =>
    `Jeder Haushalt behält seine eigenen Werte dauerhaft. Die Kassenführung und eine Stellvertretung speichern ${days} Tage für die Rechnungen.`,
};
