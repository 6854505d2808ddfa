/** The German texts for the clock and the page about this gateway. */
import type { enOwnGateway } from "./enOwnGateway.ts";

export const deOwnGateway: typeof enOwnGateway = {
  clock: {
    title: "Uhr stellen",
    lead: "Noch hat kein Zeitserver die Uhr des Gateways gestellt.",
    text: "Mit Internetzugang verschwindet diese Seite innerhalb einer Minute. Prüfen Sie andernfalls die Uhrzeit dieses Geräts und übernehmen Sie sie. Ein Haushalt, der einer Gemeinschaft beitritt, kann die Zeit auch von seinen Nachbarn beziehen.",
    gateway: "Gateway",
    device: "Dieses Gerät",
    use: "Zeit dieses Geräts übernehmen",
    later: "Ohne Uhrzeit fortfahren",
    unset: "Die Uhr ist nicht gestellt",
    check: "Uhr prüfen",
    untilRestart: "Ohne Zeitserver oder Echtzeituhr müssen Sie dies nach jedem Stromausfall wiederholen.",
    done: "Die Uhrzeit ist bestätigt. Das Gateway verwendet sie innerhalb von 10 Sekunden.",
  },
  own: {
    title: "Dieses Gateway",
    nameInvalid: "Verwenden Sie mindestens einen Buchstaben oder eine Ziffer und keine unsichtbaren Zeichen.",
    contact: "Kontaktdaten des Installateurs",
    contactHint: "Lassen Sie das Feld leer, um das Blatt von Hand auszufüllen.",
    save: "Speichern",
    saved: "Ihre Änderungen sind gespeichert.",
    print: "Übergabeblatt drucken",
  },
  refusals: {
    PAGE_CLOCK_SYNCHRONISED:
      "Ein Zeitserver hat die Uhr des Gateways gestellt, und dieses Gerät zeigt eine andere Zeit. Korrigieren Sie die Zeit auf diesem Gerät.",
    PAGE_CLOCK_UNSETTABLE:
      "In dieser Installation kann die Weboberfläche die Uhr nicht stellen. Stellen Sie sie auf dem Gateway mit „sudo date --set“ und versuchen Sie es erneut.",
  },
};
