/** The setup wizard's German texts about load profiles. */
import type { enRecordTerms } from "./enRecordTerms.ts";

export const deRecordTerms: typeof enRecordTerms = {
  question: "Soll die Gemeinschaft detaillierte Verbrauchsdaten speichern?",
  none: "Nein",
  copies: "Ja, verschlüsselt",
  inquiry: (days) => `Ja, Regulierungsstelle darf ${days} Tage einsehen`,
  noneText:
    "Diese Daten zeigen die Leistung eines Haushalts alle zehn Sekunden. Sie bleiben auf dem eigenen Gateway und gehen bei dessen Ausfall verloren.",
  copiesText: (copies) =>
    `Jedes Gateway verschlüsselt die alle zehn Sekunden gemessene Leistung seines Haushalts und speichert sie 400 Tage lang. Bis zu ${copies} Nachbarn speichern Kopien, die sie nicht lesen können. Jeder Haushalt kann seine Daten freigeben oder löschen.`,
  noInquiryText: "Ohne Erlaubnis des Haushalts kann niemand seine detaillierten Verbrauchsdaten lesen.",
  inquiryText: (days) =>
    `Eine von der Gemeinschaft benannte Stelle darf die letzten ${days} Tage jedes Haushalts ohne Rückfrage einsehen. Daraus geht hervor, wann jemand zu Hause ist und welche Geräte laufen. Sie muss einen Grund angeben, und der Haushalt wird jedes Mal benachrichtigt.`,
  key: "Schlüssel der Regulierungsstelle",
  keyHint:
    "Bitten Sie die Regulierungsstelle um ihren öffentlichen Schlüssel mit 66 Zeichen. Der Admin-Schlüssel hat dieses Recht nie.",
  keyMissing: "Geben Sie alle 66 Zeichen des Schlüssels der Regulierungsstelle ein.",
  regulatorPrices:
    "Die Regulierungsstelle signiert die Preise dieser Gemeinschaft. Sie werden deshalb nach der Gründung festgelegt.",
  summary: "Detaillierte Verbrauchsdaten speichern",
  title: "Diese Gemeinschaft speichert detaillierte Verbrauchsdaten",
  holder: (key) =>
    `Dieses Recht hat, wer den Schlüssel ${key} besitzt. Das Gateway kann nicht erkennen, ob das die Verwaltung der Gemeinschaft ist. Fragen Sie deshalb nach, wem er gehört.`,
  accept: "Für diesen Haushalt zustimmen",
  acceptedJoin: "Sie haben zugestimmt und können jetzt beitreten.",
  acceptedWait: "Sie haben zugestimmt. Sagen Sie der Person Bescheid, die diesen Haushalt hinzufügt.",
};
