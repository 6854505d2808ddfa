/** The words of the screen Votes, in German. */

import type { VoteTexts } from "./enVotes.ts";

// biome-ignore format: a text a line
export const deVotes: VoteTexts = {
  lead: (needed, homes) => `Jedes Haus hat eine Stimme. ${needed} von ${homes} nehmen einen Vorschlag an.`,
  open: "Offene Vorschläge",
  rules: "Die Regeln der Straße",
  decided: "Entschieden",
  yes: "Ja",
  no: "Nein",
  yours: "Ihre Stimme: ",
  by: (name, until) => `Von ${name}, bis ${until}.`,
  from: (when) => `Ab ${when}`,
  count: (yes, no, needed) => `${yes} Ja, ${no} Nein, ${needed} nötig.`,
  share: (share, period) => `${share} der Häuser nehmen einen Vorschlag an, binnen ${period} Intervallen`,
  compare: "Fragen Sie das Haus, ob das seine Adresse ist:",
  waits: "Unterwegs zu den Nachbarn.",
  propose: "Vorschlagen",
  proposeText: "Das zählt als Ihr Ja. Kein Grund wird gespeichert.",
  what: "Worum es geht",
  number: "Schreiben Sie eine Zahl, etwa 0,25.",
  bylaws: { pricing: "Preise", split: "Knappe Energie", price: "Preis in Coins je kWh", fee: "Gebühr in Coins je kWh", credit: "Kredit in Coins" },
  values: { auction: "nach Auktion", schedule: "nach Tarif", equal: "für alle gleich viel", "pro-rata": "nach Bedarf", policy: "wie der Regulierer sagt" },
  kinds: { admit: "Aufnehmen", revoke: "Verlässt die Straße", rekey: "Neuer Schlüssel", reinstate: "Führt die Bücher mit", critical: "Zuerst versorgt", ordinary: "Nicht mehr zuerst versorgt", stop: "Gestohlenen Schlüssel sperren", resume: "Schlüssel gilt wieder" },
  outcomes: { carried: "Angenommen.", rejected: "Abgelehnt.", lapsed: "Die Zeit ist um.", void: "Nicht mehr möglich." },
  refusals: {
    VOTE_TWICE: "Sie haben schon abgestimmt.",
    VOTE_AFTER_END: "Diese Abstimmung ist vorbei.",
    PROPOSAL_OUT_OF_BOUNDS: "Das liegt außerhalb der Grenzen des Regulierers.",
    PROPOSAL_NO_POLICY: "Der Regulierer muss erst Preise festlegen.",
    PROPOSAL_NO_CHANGE: "Das gilt schon.",
    PROPOSAL_OPEN_ALREADY: "Das ist schon vorgeschlagen.",
    PROPOSALS_TOO_MANY: "Warten Sie, bis einer Ihrer Vorschläge entschieden ist.",
    TRANSACTIONS_WAITING: "Ihre letzten Stimmen sind noch unterwegs. Versuchen Sie es später.",
    CRITICAL_TOO_MANY: "Höchstens ein Drittel der Häuser wird zuerst versorgt.",
  },
};
