/** The German texts of the API keys under My data. */
import type { enApiKeys } from "./enApiKeys.ts";

export const deApiKeys: typeof enApiKeys = {
  title: "API-Schlüssel",
  lead: "Mit einem API-Schlüssel kann eine Anwendung in Ihrem Netzwerk Ihre Daten und die Summen der Gemeinschaft lesen.",
  program: "Name der Anwendung",
  nameless: "Geben Sie einen Namen für die Anwendung ein.",
  taken:
    "Ein Schlüssel hat schon diesen Namen. Wählen Sie einen anderen, oder entfernen Sie zuerst jenen Schlüssel.",
  readsStreet: "Sie darf auch Verbrauch und Kontostand aller anderen Haushalte lesen",
  make: "API-Schlüssel erstellen",
  once: "Kopieren Sie den Schlüssel jetzt. Er wird nicht noch einmal angezeigt.",
  allowsHttp: "Unverschlüsseltes HTTP erlauben, das andere im Netzwerk mitlesen können",
  remove: "Entfernen",
  rights: {
    home: "Liest Ihren Haushalt und die Summen der Gemeinschaft",
    street: "Liest Verbrauch und Kontostand aller Haushalte",
    change: "Liest Verbrauch und Kontostand aller Haushalte und handelt in Ihrem Namen",
    light: "Liest nur, was zum Prüfen von Nachweisen nötig ist",
    device: "Meldet Bedarf für ein Gerät an",
  },
};
