/** The German advice about backups and the spare admin key. */
import type { enAdvice } from "./enAdvice.ts";

export const deAdvice: typeof enAdvice = {
  noCode: "Sie haben noch keinen eigenen Sicherungscode",
  noCodeText: "Sie brauchen ihn, um dieses Gateway wiederherzustellen, wenn seine SD-Karte ausfällt.",
  alone: {
    title: "Noch kein Nachbar bewahrt Ihre Sicherung auf",
    text: "Bis ein weiterer Haushalt beitritt, kann nur eine heruntergeladene Sicherung dieses Gateway wiederherstellen.",
  },
  newer: {
    title: "Ein Nachbar hat eine neuere Sicherung",
    text: "Dieses Gateway wurde aus einer älteren wiederhergestellt und sichert sich nicht selbst. Spielen Sie die Sicherung des Nachbarn auf einer leeren SD-Karte ein, oder verwerfen Sie sie, indem Sie Ihren Sicherungscode ersetzen.",
  },
  open: "Sicherung öffnen",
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
