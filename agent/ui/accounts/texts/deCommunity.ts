/** The German texts that only the screens of a registered community have. */
import { deBillingLabels } from "../../../input/deBillingLabels.ts";
import type { enCommunity } from "./enCommunity.ts";

const members = (number: number) => `${number} ${number === 1 ? "Mitglied" : "Mitglieder"}`;

export const deCommunity: typeof enCommunity = {
  directions: { consumption: "Verbrauch", generation: "Erzeugung" },
  next: {
    members:
      "Die Gemeinschaft hat noch keine Mitglieder. Sie können sie aus der Datei Ihres Netzbetreibers übernehmen.",
    prevented: (month) =>
      `Für ${month} lassen sich noch keine Rechnungen ausstellen. Die Vorschau nennt den Grund.`,
    doubtful: (month) =>
      `Die Werte für ${month} sind zweifelhaft. Akzeptieren Sie sie, oder importieren Sie eine korrigierte Datei.`,
    prices: "Bevor Sie Rechnungen ausstellen können, braucht edso die Preise für Bezug und Lieferung.",
    file: "Importieren Sie die Datei Ihres Netzbetreibers für die Tage, die Sie abrechnen wollen.",
    toFile: "Datei des Netzbetreibers importieren",
  },
  prices: "Preise",
  pricesText:
    "Die Preise gelten je kWh. Schreiben Sie 14 Cent als 0,14. Die Differenz bleibt bei der Gemeinschaft. Geben Sie für eine spätere Änderung unten auch ihren ersten Tag ein.",
  tariffs: {
    title: "Weitere Tarife",
    text: "Geben Sie einen Namen und mindestens einen Preis ein, um einen Tarif anzulegen oder zu ändern. Ohne eigenen Preis gilt der Standardpreis.",
    one: "Tarif",
    standard: "Standard",
    net: deBillingLabels.net,
  },
  start: "Umstieg von anderer Software",
  offered: {
    title: "Zählpunkte ohne Mitglied",
    text: "Tragen Sie ein, wem jeder Zählpunkt gehört. Zählpunkte mit demselben Namen gehören zu einem Mitglied, auch wenn es schon gespeichert ist.",
    holder: (line, point) => `${line}. Inhaber von ${point}`,
    add: "Diese Mitglieder anlegen",
  },
  form: {
    add: "Mitglied anlegen",
    change: "Zählpunkte",
    text: "Wenn ein Zählpunkt endet, tragen Sie seinen letzten Tag ein. Für einen Tarifwechsel beenden Sie ihn am Vortag und fügen ihn erneut hinzu.",
    account: "Mitgliedsnummer",
    accountHint: "Optional",
    point: (line) => `Zählpunkt ${line}`,
    direction: "Richtung",
    bothDirections: "wie vom Netzbetreiber gemeldet",
    from: "Erster Tag",
    until: "Letzter Tag",
    addPoint: "Zählpunkt hinzufügen",
    openingBalance: "Anfangssaldo",
    openingHint:
      "Was das Mitglied beim Umstieg auf edso schuldete. Schreiben Sie ein Guthaben mit Minuszeichen.",
    review: "Mitglied prüfen",
    refused: "Korrigieren Sie diese Eingaben.",
  },
  balances:
    "„Offen“ ist der Rest der letzten Rechnung. Der heutige Stand enthält auch die seither importierte Energie und die Zahlungen. Ein negativer Betrag ist ein Guthaben.",
  allocation: (bought, sold) =>
    `Der Netzbetreiber hat für diesen Zeitraum ${bought} Bezug und ${sold} Lieferung zugeordnet.`,
  billed: (bought, sold) => `Diese Rechnungen enthalten ${bought} und ${sold}.`,
  members: {
    listText:
      "Wählen Sie den Export von eegfaktura oder eine CSV- oder xlsx-Datei mit den Spalten Name und Zählpunkt und einer Zeile je Zählpunkt. Sie kann auch Konto, Adresse, den ersten und den letzten Tag, Tarif, Anfangssaldo und Bankverbindung enthalten.",
    file: "Mitgliederliste",
    columns: { member: "Mitglied", points: "Zählpunkte", standing: "Änderung" },
    standings: { new: "neu", changed: "geändert", same: "keine" },
    dropped: (points) => `Das entfernt ${points}, auch für die Vergangenheit.`,
    unlisted: (accounts) => `Diese Konten stehen nicht in der Liste und bleiben unverändert: ${accounts}.`,
    store: (number) => `${members(number)} speichern`,
    stored: (number) => `Sie haben ${members(number)} gespeichert.`,
  },
  check: {
    title: "Prüfung der Werte des Netzbetreibers",
    recomputed: "edso hat die Zuordnung aus den Messwerten der Datei nachgerechnet.",
    balanced: "edso hat in jedem Intervall Bezug und Lieferung verglichen.",
    compared: (number) => `Mit den Gateways verglichen wurden die Messwerte für ${members(number)}.`,
    unchecked: (days) => `Diese Tage wurden wegen fehlender Werte nicht vollständig geprüft: ${days}.`,
    agrees: (days) => `Kein Tag weicht ab. Geprüfte Tage: ${days}.`,
    noDayChecked: "Kein Tag konnte vollständig geprüft werden.",
    differs: (days, amount) =>
      `Die Werte weichen an ${days} ${days === 1 ? "Tag" : "Tagen"} ab, und es geht um ${amount}. Die Rechnungen folgen trotzdem den Werten des Netzbetreibers.`,
    columns: { day: "Tag", energy: "Abweichung", amount: "Betrag" },
    report: "Bericht für den Netzbetreiber",
    notes: "Hinweise zur Prüfung",
  },
  operator: {
    text: "Wählen Sie eine oder mehrere EDA-Arbeitsmappen, EDC-Exporte, SDAT-Nachrichten oder einfache CSV-Dateien. Eine spätere Datei korrigiert die früheren.",
    stored: (first, last) => `Die importierten Dateien reichen vom ${first} bis zum ${last}.`,
    file: "Datei des Netzbetreibers",
    period: (first, last) => `${first} bis ${last}`,
    points: "Zählpunkte",
    bought: "Bezug",
    sold: "Lieferung",
    cancels: "Diese Datei zieht die Werte dieser Tage zurück.",
    repeats: "Diese Datei wurde schon importiert.",
    kept: (days) =>
      `An ${days} ${days === 1 ? "Tag" : "Tagen"} sind die gespeicherten Werte neuer oder endgültig und bleiben deshalb.`,
    force: "Ersetzen der gespeicherten Werte prüfen",
    replaces: "Die Datei ersetzt diese Werte:",
    columns: { point: "Mitglied und Zählpunkt", days: "Tage", change: "Änderung" },
    warnings: "Hinweise zur Datei",
    faults: "Das verhindert Rechnungen für diese Tage",
    doubts: "Das müssen Sie akzeptieren, bevor Sie Rechnungen ausstellen",
    oldBills: (numbers) =>
      `Diese Rechnungen sind so alt, dass keine spätere ihre geänderten Werte ausgleicht: ${numbers}. Korrigieren Sie sie unter „Rechnungen“.`,
    changedBills: (numbers) =>
      `Die Werte dieser ausgestellten Rechnungen ändern sich: ${numbers}. Sie können sie unter Rechnungen korrigieren. Sonst gleicht die nächste Rechnung die Differenz aus.`,
    nothing: "Die Datei ändert keinen gespeicherten Wert.",
    store: "Werte importieren",
    done: "Die Werte sind importiert.",
    ready: "Sie können die Rechnungen für diese Tage jetzt ausstellen oder korrigieren.",
  },
};
