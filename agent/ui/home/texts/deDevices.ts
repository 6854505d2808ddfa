/** The German texts about the devices that use the surplus signal. */
import type { DeviceTexts } from "./enDevices.ts";

// biome-ignore format: one text per line
export const deDevices: DeviceTexts = {
  title: "Ihre Geräte",
  names: { relay: "Relais", evcc: "Auto (evcc)", car: "Auto", "water-heater": "Warmwasser", "heat-pump": "Wärmepumpe" },
  running: (power) => `Läuft mit ${power}`,
  waiting: (power) => `Wartet, braucht ${power}`,
  none: "Keines Ihrer Geräte meldet gerade Bedarf an.",
  unknown: "Der Zustand Ihrer Geräte ist unbekannt, bis Ihr Gateway antwortet.",
  why: {
    neighbours: "Das Gerät nutzt Strom, den Ihre Nachbarn übrig haben.",
    own: "Das Gerät nutzt Ihren eigenen Überschuss.",
    starting: "Es ist genug Strom übrig, sodass das Gerät in Kürze starten darf.",
    stopping: "Für das Gerät bleibt zu wenig übrig. Wenn das so bleibt, schaltet es in Kürze ab.",
    "min-run": "Für das Gerät bleibt zu wenig übrig, aber es beendet zuerst seine Mindestlaufzeit.",
    "min-rest": "Das Gerät pausiert zwischen zwei Läufen einige Minuten.",
    "not-drawing": "Das Gerät ist eingeschaltet, bezieht aber keinen Strom. Vielleicht ist die Temperatur erreicht.",
    "relay-fault": "Das Relais antwortet nicht. Wenden Sie sich an Ihren Installateur.",
    off: "Das Gerät bleibt aus, bis Sie unter „Daten“ erlauben, dass Ihre Geräte Bedarf anmelden.",
    "claims-off": "Das Gerät bleibt aus, bis Sie unter „Daten“ erlauben, dass Ihre Geräte Bedarf anmelden.",
    "not-admitted": "Ihr Haushalt wurde noch nicht in die Gemeinschaft aufgenommen.",
    islanded: "Ihre Gemeinschaft hat keinen Netzanschluss, daher bietet das Signal Geräten keinen Strom an.",
    "clock-unset": "Die Uhrzeit Ihres Gateways ist nicht synchronisiert.",
    "ledger-behind": "Das Ledger Ihres Gateways ist nicht aktuell.",
    "meter-stale": "Ihr Zähler hat zuletzt keine Leistung gemeldet.",
    "no-neighbour": "Kein Gateway eines Nachbarn ist erreichbar.",
    "no-claim": "Das Gerät meldet gerade keinen Bedarf an.",
    curtailed: "Ihr Bezug ist gerade begrenzt.",
    "feed-in": "Ihre Gemeinschaft soll ihren Überschuss gerade einspeisen.",
    battery: "Statt Ihrer Nachbarn hat Ihr Speicher den Strom geliefert, daher pausiert das Signal eine Weile.",
    unused: "Das Gerät hat den angebotenen Strom nicht genutzt und pausiert daher eine halbe Stunde.",
    overdrawn: "Das Gerät bezieht mehr, als ihm angeboten wurde.",
    queued: "Andere Geräte sind zuerst an der Reihe.",
    "no-surplus": "Ihre Gemeinschaft hat dafür zu wenig Strom übrig.",
  },
};
