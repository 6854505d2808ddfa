/** The German texts of "Best time today". */
import type { BestTimeTexts } from "./en.ts";

const until = (time: string | null) => (time === null ? "" : ` bis etwa ${time}`);

// biome-ignore format: one text per line
export const deBestTime = (place: "Gemeinschaft" | "Hausgemeinschaft"): BestTimeTexts => ({
  title: "Beste Zeit heute",
  chart: `Überschuss Ihrer ${place} und Preis in den nächsten 24 Stunden. Wählen Sie eine Stunde mit den Pfeiltasten.`,
  now: "Jetzt",
  best: "Beste Zeit",
  spare: (power, isExpected) => `${isExpected ? "Etwa " : ""}${power} in der ${place} übrig`,
  short: (power, isExpected) => `Der ${place} fehlen ${isExpected ? "etwa " : ""}${power}`,
  balanced: (isExpected) => `In der ${place} ist ${isExpected ? "voraussichtlich " : ""}nichts übrig`,
  limited: "Für Sie gilt eine Begrenzung",
  unknown: `Der Überschuss der ${place} ist noch nicht bekannt`,
  price: {
    neighbours: (price) => `Strom von Nachbarn kostet insgesamt ${price} pro kWh`,
    grid: (price) => `Strom aus dem Netz kostet ${price} pro kWh`,
  },
  earns: {
    sold: (price) => `Nachbarn zahlen Ihnen ${price} pro kWh`,
    unsold: (price) => `was kein Nachbar kauft, bringt Ihnen ${price} pro kWh`,
    all: (price) => `Ihr Stromanbieter zahlt ${price} pro kWh für Ihren gesamten Überschuss`,
  },
  error: (power) => `In der letzten Woche lag die Prognose im Mittel um ${power} daneben.`,
  noError: "Die Abweichung der Prognose erscheint hier, sobald sie gemessen wurde.",
  learning: "Die Prognose ist vollständig, sobald Messwerte eines ganzen Tages vorliegen.",
  when: (isTomorrow, from, to) => `${isTomorrow ? "morgen " : ""}${to === null ? `ab ${from}` : `von ${from} bis ${to}`}`,
  advice: {
    consumption: (time) => `Bitte warten Sie mit Backofen, Trockner und Wallbox mindestens bis ${time}.`,
    generation: (time) => `Nutzen Sie Überschuss selbst, denn Ihre Einspeisung ist bis ${time} begrenzt.`,
    "feed-in": `Bitte verschieben Sie große Verbraucher, denn Ihre ${place} soll gerade einspeisen.`,
    fault: "Bis die Störung behoben ist, gibt es keine Empfehlung.",
    unregistered: "Der Überschuss Ihrer Nachbarn spart erst Geld, wenn Ihre Gemeinschaft registriert ist.",
    "no-credit": "Sie können erst wieder bei Nachbarn kaufen, wenn Ihr Kreditlimit es zulässt.",
    own: "Nutzen Sie Ihre Geräte jetzt, solange Sie eigenen Überschuss haben.",
    "surplus-now": (to) => `Nutzen Sie Ihre Geräte jetzt, denn Ihre ${place} hat${until(to)} Strom übrig.`,
    "cheap-now": (to) => `Nutzen Sie Ihre Geräte jetzt, denn Netzstrom ist${until(to)} am günstigsten.`,
    "surplus-later": (when) => `Planen Sie Ihr nächstes Gerät ${when}, wenn Ihre ${place} voraussichtlich Strom übrig hat.`,
    "cheap-later": (when) => `Planen Sie Ihr nächstes Gerät ${when}, wenn Netzstrom am günstigsten ist.`,
    learning: "Für eine Empfehlung liegen zu wenige Daten vor.",
    "no-difference": "Keine Stunde ist besonders günstig, denn es wird kaum Überschuss erwartet.",
  },
});
