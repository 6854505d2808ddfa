/** The German texts of the region's web UI. Like the dashboard, they use "Sie" and call a street a "Gemeinschaft". */
import { deReports } from "./deReports.ts";
import { deSteering } from "./deSteering.ts";
import { deStreets } from "./deStreets.ts";
import type { Texts } from "./en.ts";

// biome-ignore format: one text per line
export const de: Texts = {
  ...deStreets,
  ...deReports,
  ...deSteering,
  title: "Region",
  pages: "Seiten",
  screens: { streets: "Gemeinschaften", deployments: "Vorgaben", energy: "Energie", load: "Last", requests: "Einspeisung", exchange: "Austausch", log: "Zugriffe" },
  roles: { "grid-admin": "GridAdmin", regulator: "Regulierungsstelle", supplier: "Versorger" },
  signOut: "Abmelden",
  signIn: {
    title: "Anmelden",
    lead: "Ihr Zugang bestimmt, welche Rolle und welche Gebiete Sie sehen.",
    token: "Token",
    hint: "Das Token erhalten Sie vom Betreiber dieses Dienstes.",
    expired: "Ihre Sitzung ist beendet. Melden Sie sich erneut an, um zu dieser Ansicht zurückzukehren.",
  },
  unknownScreen: { title: "Seite nicht gefunden", text: "Diese Seite gibt es nicht, oder sie gehört zu einer anderen Rolle." },
  foot: (zone, now) => `Alle Zeiten gelten für die Zeitzone ${zone}. Dort ist es jetzt ${now}.`,
  loading: "Wird geladen …",
  busy: "Bitte warten …",
  retry: "Erneut versuchen",
  outdated: "Die folgenden Zahlen sind möglicherweise veraltet.",
  failures: {
    lost: "Der Dienst antwortet nicht. Prüfen Sie Ihre Verbindung.",
    other: (why) => `Die Anfrage ist fehlgeschlagen. Der Dienst meldet: ${why}`,
    codes: {
      REGION_LOGIN_NEEDED: "Dieses Token ist ungültig. Prüfen Sie es, oder bitten Sie den Betreiber um ein neues.",
      REGION_LOGIN_LOCKED: "Von Ihrer Adresse kamen zu viele ungültige Tokens. Versuchen Sie es in einer Minute erneut.",
      REGION_AREA_FORBIDDEN: "Ihr Zugang gilt nicht für dieses Gebiet. Wählen Sie eines Ihrer Gebiete.",
      REGION_ROLE_FORBIDDEN: "Ihre Rolle darf das nicht einsehen.",
      REGION_STREET_UNKNOWN: "Diese Gemeinschaft gibt es in der Region nicht.",
    },
  },
  street: "Gemeinschaft",
  area: "Gebiet",
  areas: "Gebiete",
  allAreas: "Alle Gebiete",
  byArea: "Nach Gebiet",
  byStreet: "Nach Gemeinschaft",
  state: "Status",
  allStates: "Jeder Status",
  of: (some, all) => `${some} von ${all}`,
  period: "Zeitraum",
  periods: { twoDays: "2 Tage", week: "Woche", month: "Monat", year: "Jahr" },
  steps: { back: "Vorheriger Zeitraum", next: "Nächster Zeitraum" },
  date: "Zu einem Datum springen",
  csvOf: (title) => `-Datei von „${title}“`,
  list: {
    search: "Gemeinschaft suchen",
    noMatch: "Keine Gemeinschaft passt zur Auswahl.",
    rows: (first, last, all) => `${first}–${last} von ${all}`,
    pages: (title) => `Seiten von „${title}“`,
    back: "Vorherige Seite",
    next: "Nächste Seite",
  },
  chart: {
    asTable: "Als Tabelle anzeigen",
    arrows: "Mit den Pfeiltasten nach links und rechts lesen Sie die Werte.",
    partial: "Unvollständige Daten",
    gap: "Keine Daten",
    time: "Zeit",
    from: "Von",
    to: "Bis",
    low: "Minimum",
    high: "Maximum",
  },
};
