/** The German advice about backups and the spare admin key. */
import type { enAdvice } from "./enAdvice.ts";

export const deAdvice: typeof enAdvice = {
  missing: "Von diesem Gateway ist keine Sicherung bekannt",
  missingText: "Wenn seine SD-Karte ausfällt, muss die Verwaltung Ihren Haushalt neu aufnehmen.",
  missingOnSite:
    "Wenn seine SD-Karte ausfällt, gehen die Messwerte, Konten und Rechnungen des Gebäudes verloren.",
  outdated: "Die Sicherung ist veraltet",
  gaps: {
    keys: "Die Schlüssel des Gateways haben sich geändert.",
    meters: "Die Zähler haben sich geändert.",
    epoch: "Die Gemeinschaft wurde seitdem wiederhergestellt.",
    accounts: "Die Konten haben sich geändert, und kein anderes Gateway hat eine Kopie.",
    neighbours: "In ihr ist nicht vermerkt, dass andere Gateways beigetreten sind.",
    code: "Sie lässt sich nicht mit dem Sicherungscode öffnen, den Sie mit Ihrem Passwort erhalten haben.",
    ledger: "Dieses Gebäude hat keine vollständige Sicherung aus den letzten 7 Tagen.",
  },
  backUp: "Sicherung erstellen",
  noSpare: "Die Gemeinschaft hat keinen Ersatzschlüssel",
  noSpareText:
    "Geht der Admin-Schlüssel verloren, kann niemand Preise ändern oder Haushalte hinzufügen. Die Verwaltung sollte einen Ersatzschlüssel erstellen.",
  spare: "Ersatzschlüssel erstellen",
  services: "Einer Verbindung fehlt ihr Passwort",
  servicesText:
    "Keine Sicherung enthält die Passwörter für andere Dienste. Bis Sie sie neu eingeben, funktionieren Benachrichtigungen oder Home Assistant nicht.",
  settings: "Einstellungen öffnen",
  accounts: "Die Konten der Gemeinschaft sind auf diesem Gateway veraltet",
  accountsText:
    "Die Nachbarn haben eine verschlüsselte Kopie. Holen Sie sie mit dem Admin-Schlüssel, bevor Sie Rechnungen ausstellen.",
  fetch: "Konten holen",
};
