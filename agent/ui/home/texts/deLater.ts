/** The German texts of the screens that the dashboard loads on first use. */

import { de as ownBills } from "../../ownBills/texts/de.ts";
import { deAccess } from "./deAccess.ts";
import { deApiKeys } from "./deApiKeys.ts";
import { deMoney } from "./deMoney.ts";
import { deRecords } from "./deRecords.ts";
import type { LaterTexts } from "./enLater.ts";

// biome-ignore format: one text per line
export const deLater: LaterTexts = {
  access: deAccess,
  ownBills,
  counters: { generation: "Erzeugung", consumption: "Verbrauch", grid: "Netzbezug", export: "Einspeisung" },
  historyGap: (first, last) => `Ihr Gateway hat keine Werte vom ${first} bis zum ${last}, daher fehlen sie hier. Ihr Kontostand enthält diese Zeit.`,
  compare: {
    title: "Prüfen Sie Ihre Zählerstände",
    text: "Vergleichen Sie diese Werte mit der Anzeige Ihrer Zähler. Die letzten Ziffern können leicht abweichen.",
    other: "Die Werte weichen ab",
    otherText: "Möglicherweise ist der Zähler eines anderen Haushalts angeschlossen. Bitte wenden Sie sich an Ihren Installateur, denn Ihre Abrechnung beruht auf diesen Zählerständen.",
    done: "Übersicht öffnen",
  },
  neighbours: {
    summary: (when, energy) => `${when}: ${energy} zwischen den Haushalten gehandelt.`,
    all: (count) => (count === 1 ? "1 Haushalt" : `Alle ${count} Haushalte`),
    columns: ["Haushalt", "Von Ihnen verkauft", "Von Ihnen gekauft"],
    find: "Haushalt suchen",
    notFound: "Kein Haushalt mit diesem Namen gefunden.",
    more: (count) => `Alle ${count} anzeigen`,
    critical: "Vorrangige Versorgung",
    criticalText: (names) => `Bei Knappheit werden diese Haushalte zuerst versorgt und zuletzt gedrosselt: ${names}.`,
    keeper: "Wer den Handel abrechnet",
  },
  money: deMoney,
  why: {
    sum: "Berechnung",
    times: (energy, price) => `${energy} × ${price} pro kWh`,
    meters: "Ihre Zählerstände",
    start: "Zählerstand zu Beginn",
    end: "Zählerstand am Ende",
    compare: "Sie können diese Stände mit Ihren Zählern vergleichen, die inzwischen weitergezählt haben.",
    catchUp: "Der Strom wurde von diesen Zählerständen bis zum Ende der Lücke gezählt. Wurde in dieser Zeit ein Zähler getauscht, sind der alte und der neue Zähler enthalten.",
    proof: "Nachweis",
    proofText: "Messwerte und Buchungen sind digital signiert, sodass jede nachträgliche Änderung erkennbar ist. Sie können das auf diesem Gerät prüfen.",
    check: "Buchung prüfen",
    tamper: "Mit 1 Wh Abweichung testen",
    checks: {
      sum: "Der Betrag entspricht Energiemenge mal Preis",
      meter: "Die Zählerstände belegen diese Energiemenge",
      frames: "Die Rohdaten der Zähler stimmen mit den signierten Daten überein",
      signature: "Ihr Gateway hat diese Zählerstände signiert",
      entry: "Die Buchung ist im Kontobuch gespeichert",
      votes: "Genügend Gateways haben die Buchung bestätigt",
    },
    results: { well: "OK", warn: "Fehler", none: "ungeprüft" },
    right: "Die Buchung wurde auf diesem Gerät erfolgreich geprüft.",
    partly: (passed, all) => `${passed} von ${all} Prüfungen wurden bestanden, und keine ist fehlgeschlagen. Die übrigen sind für diese Buchung nicht möglich.`,
    tampered: "Bei 1 Wh Abweichung ist die Signatur ungültig. Jedes andere Gateway würde die Änderung erkennen.",
    wrong: "Die Prüfung ist fehlgeschlagen. Zeigen Sie diese Seite der Verwaltung Ihrer Gemeinschaft.",
    failed: "Die Prüfung konnte nicht gestartet werden. Laden Sie die Seite neu und versuchen Sie es erneut.",
    exact: "Technische Details",
    key: "Öffentlicher Schlüssel dieses Gateways",
  },
  late: {
    directions: { consumed: "Verbraucht", generated: "Erzeugt" },
    netted: (energy) => `Erzeugt und selbst verbraucht: ${energy}`,
    differences: {
      reversal: "Zurückgenommen",
      "own-reading": "Ihr verspäteter Messwert",
      "neighbour-reading": "Verspäteter Messwert eines Nachbarn",
      untraded: "Nicht gehandelt",
      estimate: "Zeit geschätzt",
      remainder: "Rest",
    },
    derived: "Diese Buchung steht nicht im Kontobuch. Jedes Gateway berechnet sie aus den signierten Messwerten. Dieser Befehl zeigt die Messwerte, die sie ausgelöst haben:",
  },
  records: deRecords,
  apiKeys: deApiKeys,
  data: {
    lead: "Ihre Daten bleiben in Ihrer Gemeinschaft, sofern unten nichts anderes angegeben ist. Ein Cloud-Dienst ist nicht nötig.",
    yours: "Privatsphäre",
    isOpen: "Das gilt für alle in Ihrem Netzwerk, auch für Gäste im WLAN. Änderungen erfordern immer das Passwort.",
    isOpenOnSite: "Das gilt für alle in Ihrem Netzwerk, auch für Gäste im WLAN. Verbrauch und Konto einer Wohnung sehen sie nie.",
    keepsProfile: {
      name: "Detaillierte Verbrauchsdaten aufzeichnen",
      text: "Ihre Leistung wird alle paar Sekunden aufgezeichnet. Daraus lässt sich erkennen, wann jemand zu Hause ist. Beim Ausschalten wird die Aufzeichnung gelöscht, auch die Kopien bei Nachbarn.",
    },
    signIn: "Zum Ändern anmelden",
    must: "Daten, die immer geteilt werden",
    mustText: "Die Gateways benötigen diese Daten, um ihre Abrechnungen gegenseitig zu prüfen.",
    shared: [
      ["Alle Haushalte der Gemeinschaft", "Ihre Energiemengen und Zählerstände je Intervall, Ihre Käufe und Verkäufe sowie Ihr Kontostand"],
      [
        "Alle Haushalte und die Verwaltung",
        "Der Name Ihres Haushalts, Ihre Zählernummern und Ihre Anschlussleistung",
      ],
    ],
    looked: "Letzte Zugriffe",
    visitors: { owner: "Mit Ihrem Passwort", anybody: "Ohne Passwort" },
  },
  surplus: {
    title: "Überschuss der Gemeinschaft nutzen",
    lead: "Mit dem Überschuss-Signal laufen Auto, Warmwasser oder Wärmepumpe dann, wenn Nachbarn Strom übrig haben. Beide Optionen sind aus, bis Sie sie einschalten, und keine ändert die Regeln Ihrer Abrechnung.",
    claims: {
      name: "Meine Geräte dürfen Bedarf anmelden",
      text: "Jeder Haushalt der Gemeinschaft kann erfahren, wann eines Ihrer Geräte Strom möchte, wie viel und ob es läuft. Daraus lässt sich erkennen, wann Ihr Auto zu Hause ist.",
    },
    sharesPower: {
      name: "Meine aktuelle Leistung teilen",
      text: "Jeder Haushalt der Gemeinschaft kann etwa einmal pro Minute Ihren Bezug oder Ihre Einspeisung in Schritten von 500 W erfahren. Daraus lassen sich große Geräte erkennen und ob jemand zu Hause ist. Die Geräte Ihrer Nachbarn reagieren dadurch schneller.",
    },
    fixed: "Ihr Installateur hat diese Option in den Einstellungen des Gateways festgelegt.",
    stored: "Gateways speichern diese Nachrichten nicht, ein Nachbar könnte sie aber aufzeichnen. Beim Ausschalten enden sie sofort.",
  },
};
