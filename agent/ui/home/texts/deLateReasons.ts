/** The German texts that explain a line with late energy. */
import type { enLateReasons } from "./enLateReasons.ts";

// biome-ignore format: one text per line
export const deLateReasons: typeof enLateReasons = {
  causeTitle: "Grund der Verspätung",
  ruleTitle: "Welche Preise gelten",
  causes: {
    "reported-late": "Ihr Messwert kam erst an, als dieses Intervall schon abgerechnet war, etwa weil Ihr Gateway offline war.",
    gap: "Ihr Gateway hat keine Messwerte für die einzelnen Intervalle dieses Zeitraums, etwa weil es ausgeschaltet war oder ein Zähler nicht geantwortet hat. Die Zähler haben weitergezählt, daher hat es die Summe nachgemeldet.",
    "generator-unread": "Ihr Erzeugungszähler konnte in diesem Zeitraum nicht gelesen werden. Er hat weitergezählt, daher hat Ihr Gateway die Summe nachgemeldet.",
    closing: "Ihr Gateway hat diesen Zeitraum nicht gemeldet, daher hat die Verwaltung die Zählerstände eingetragen.",
  },
  rules: {
    "least-favourable": "Dies ist die erste Abrechnung im Kontobuch, die durch die Endabrechnung ersetzt wird. Hier gelten für den Verbrauch die höchsten Preise, die das Kontobuch für diesen Zeitraum kannte, einschließlich Gebühren, und für die Erzeugung die niedrigsten.",
    island: "Dies ist die erste Abrechnung im Kontobuch, die durch die Endabrechnung ersetzt wird. Hier gelten für den Verbrauch die höchsten Preise, die das Kontobuch für diesen Zeitraum kannte, einschließlich Gebühren. Die Erzeugung wird nicht vergütet, weil sie unverkauft geblieben sein könnte.",
    "house-price": "Das Gebäude hat diese Energie in der Zwischenzeit übernommen, daher wird sie mit dem Konto des Gebäudes abgerechnet.",
    "main-meter": "Das ist die Energie des Hauptzählers, abzüglich dessen, was die Wohnungen in der Zwischenzeit mit dem Stromanbieter abgerechnet haben.",
    "no-prices": "Das Kontobuch kannte für diesen Zeitraum keine Preise und hat daher nichts berechnet oder vergütet. Über den Betrag auf Ihrer Rechnung entscheidet die Kasse.",
    "over-rating": "Die Energie übersteigt Ihre Anschlussleistung, daher hat das Kontobuch nichts berechnet oder vergütet. Über den Betrag auf Ihrer Rechnung entscheidet die Kasse.",
    "no-energy": "Für diesen Zeitraum wurde keine Energie gezählt, daher wurde nichts berechnet oder vergütet.",
  },
  excluded: (energy) => `Weitere ${energy} sind für Ihren Anschluss nicht plausibel und wurden im Kontobuch weder berechnet noch vergütet.`,
  droppedPrices: "Dieser Zeitraum begann mehr als 35 Tage vor seiner Abrechnung. Das Kontobuch bewahrt abgelöste Preise nur so lange auf und setzt danach den Preis null ein. Die Endabrechnung verwendet die Preise, die tatsächlich galten.",
  differenceTitle: "Grund der Änderung",
  differences: {
    reversal: "Das Kontobuch hat Ihre nachgemeldete Energie zunächst zu den ungünstigsten Preisen abgerechnet. Die Endabrechnung nimmt diese Buchung zurück und ersetzt sie durch andere Buchungen desselben Tages.",
    "own-reading": "Ihr Messwert kam ganz oder teilweise verspätet an, daher wurde dieses Intervall mit allen Messwerten neu gehandelt. Diese Buchung ist die Änderung gegenüber dem vorigen Ergebnis.",
    "neighbour-reading": "Der Messwert eines Nachbarn kam ganz oder teilweise verspätet an, daher wurde dieses Intervall mit allen Messwerten neu gehandelt. Diese Buchung ist die Änderung gegenüber dem vorigen Ergebnis.",
    untraded: "Diese Energie wurde gemessen, konnte aber nicht nachträglich gehandelt werden. Für sie gilt der Preis des Stromanbieters in ihrem Intervall.",
    estimate: "Ihre Zähler haben für eine längere Zeit nur die Summe gemessen. Der Anteil dieses Intervalls folgt Ihrer letzten gemessenen Woche, und es gilt der Preis des Stromanbieters.",
    remainder: "Dieser Teil Ihrer nachgemeldeten Energie lässt sich keinem Intervall zuordnen. Für ihn gilt daher der ungünstigste Preis seines Zeitraums.",
  },
};
