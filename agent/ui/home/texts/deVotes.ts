/** The German texts of the Votes screen. */

import type { VoteTexts } from "./enVotes.ts";

// biome-ignore format: one text per line
export const deVotes: VoteTexts = {
  lead: (needed, homes) => `Jeder Haushalt hat eine Stimme. Ein Antrag benötigt ${needed} von ${homes} Stimmen.`,
  open: "Offene Anträge",
  rules: "Geltende Regeln",
  decided: "Abgeschlossene Anträge",
  yes: "Zustimmen",
  no: "Ablehnen",
  yours: { yes: "Sie haben zugestimmt.", no: "Sie haben abgelehnt." },
  by: (name, until) => `Beantragt von ${name}. Abstimmung bis ${until}.`,
  administrator: "der Verwaltung",
  from: (when) => `Gültig ab ${when}`,
  count: (yes, no, needed) => `${yes} dafür, ${no} dagegen, ${needed} erforderlich.`,
  share: (majority, period) => `Erforderliche Mehrheit: ${majority} der Haushalte innerhalb von ${period} Intervallen`,
  compare: "Lassen Sie sich von diesem Haushalt bestätigen, dass dies die Adresse seines Gateways ist:",
  waits: "Eingereicht, wartet auf die Bestätigung der Gemeinschaft.",
  propose: "Antrag stellen",
  proposeText: "Ihr Antrag zählt als Ihre Zustimmung. Eine Begründung wird nicht gespeichert.",
  what: "Thema",
  number: "Geben Sie eine Zahl ein, zum Beispiel 0,25.",
  bylaws: { pricing: "Preisbildung", split: "Verteilung bei Knappheit", price: "Preis pro kWh", fee: "Gebühr pro kWh", credit: "Kreditlimit" },
  values: { auction: "per Auktion", schedule: "nach Tarif", equal: "zu gleichen Teilen", "pro-rata": "anteilig nach Bedarf", policy: "nach Vorgabe der Regulierungsstelle" },
  kinds: { admit: "Haushalt aufnehmen", revoke: "Haushalt entfernen", rekey: "Schlüssel ersetzen", reinstate: "Gateway wieder zulassen", critical: "Vorrangige Versorgung", ordinary: "Vorrang aufheben", stop: "Gestohlenen Schlüssel sperren", resume: "Schlüssel entsperren", suspend: "Stimmrecht eines Gateways aussetzen", points: "Zählpunkte ändern" },
  outcomes: { carried: "Angenommen.", rejected: "Abgelehnt.", lapsed: "Frist abgelaufen.", void: "Hinfällig." },
  refusals: {
    VOTE_TWICE: "Sie haben über diesen Antrag bereits abgestimmt.",
    VOTE_AFTER_END: "Diese Abstimmung ist beendet.",
    PROPOSAL_OUT_OF_BOUNDS: "Dieser Wert liegt außerhalb der von der Regulierungsstelle festgelegten Grenzen.",
    PROPOSAL_NO_POLICY: "Die Regulierungsstelle muss zuerst Preise festlegen.",
    PROPOSAL_NO_CHANGE: "Dieser Antrag würde nichts ändern.",
    PROPOSAL_OPEN_ALREADY: "Ein gleichlautender Antrag ist bereits offen.",
    PROPOSALS_TOO_MANY: "Sie haben zu viele offene Anträge. Warten Sie, bis einer davon abgeschlossen ist.",
    TRANSACTIONS_WAITING: "Ihre letzten Stimmen werden noch verarbeitet. Versuchen Sie es später erneut.",
    CRITICAL_TOO_MANY: "Höchstens ein Drittel der Haushalte kann vorrangig versorgt werden.",
  },
};
