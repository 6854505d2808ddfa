/** The German texts of the Health screen. */

import { deProblems } from "./deProblems.ts";
import type { HealthTexts } from "./enHealth.ts";

// biome-ignore format: one text per line
export const deHealth: HealthTexts = {
  lead: {
    well: "Alles funktioniert.",
    unusual: "Ihr Gateway funktioniert, es liegt aber eine Warnung vor.",
    bad: "Es liegt eine Störung vor.",
  },
  checked: (age) => `Zuletzt geprüft: ${age}.`,
  since: (age) => `Aufgetreten: ${age}.`,
  todo: "Was Sie tun können",
  offline: (names) => `Nicht erreichbar: ${names}.`,
  dso: {
    offline: (name) => `${name} ist der DSO, der den Handel berechnet. Die anderen Haushalte wählen vor dem nächsten Handel einen neuen.`,
    elected: (name) => `Ihre Gemeinschaft hat den bisherigen DSO ersetzt und ${name} gewählt, um den Handel zu berechnen.`,
  },
  notVoting: {
    diskFull: (name) => `Die SD-Karte von ${name} ist voll.`,
    diskFailing: (name) => `Die SD-Karte von ${name} ist fehlerhaft.`,
    update: (name) => `${name} braucht ein Update.`,
    cloned: (name) => `Ein zweites Gateway hat den Schlüssel von ${name} verwendet.`,
    recovery: (name) => `${name} wartet auf die Wiederherstellung der Gemeinschaft.`,
    rejoining: (name) => `${name} wurde wiederhergestellt oder aktualisiert und kann noch nicht bestätigen.`,
    unknown: (name) => `Die Ursache steht auf dem Gateway von ${name}.`,
  },
  concerns: (names) => `Betroffen: ${names}.`,
  address: (address) => `Ihre neue Adresse lautet ${address}.`,
  others: "weitere",
  meters: { generation: "Erzeugungszähler", consumption: "Verbrauchszähler", grid: "Netzzähler", main: "Hauptzähler" },
  details: "Technische Details",
  effect: (title) => `Als Folge: ${title}`,
  reach: (count, all) => `${count} von ${all} Gateways online, einschließlich Ihres eigenen.`,
  free: (space) => `Freier Speicher: ${space}.`,
  installer: "Für Ihren Installateur",
  summary: "Diese Übersicht enthält keine Verbrauchsdaten.",
  problems: deProblems,
  screens: {
    settings: "Einstellungen öffnen",
    meters: "Zähler öffnen",
    accounts: "Kasse öffnen",
    backup: "Sicherung öffnen",
    updates: "Updates öffnen",
    admin: "Verwaltung öffnen",
    "admin/recovery": "Gemeinschaft wiederherstellen",
    gateway: "Uhr stellen",
    prices: "Preise festlegen",
    changes: "Liste der Änderungen",
    data: "Daten öffnen",
    neighbours: "Abstimmungen öffnen",
  },
  well: {
    agent: "Ihr Gateway ist in Betrieb",
    meters: "Ihre Zähler antworten",
    clock: "Die Uhrzeit ist synchronisiert",
    neighbours: "Alle Nachbarn sind online",
    books: "Die Abrechnung ist aktuell",
    disk: "Auf der SD-Karte ist genug Speicher frei",
    prices: "Ihre Gemeinschaft hat Preise festgelegt",
    region: "Ihre Gemeinschaft meldet ihre Summen an die Region",
    software: "Die Software ist mit Ihrer Gemeinschaft kompatibel",
  },
};
