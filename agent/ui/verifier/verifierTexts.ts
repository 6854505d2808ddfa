/** The proof verifier's texts in English and German. */

import type { ProofRefusal, ProofStep } from "../../core/ledger/proofs/checkProof.ts";
import { factHeadings, omissionText } from "../../core/ledger/proofs/factRows.ts";
import { stepText } from "../../core/ledger/proofs/stepText.ts";
import { lineKindText } from "../../core/ledger/reports/lineKindText.ts";
import type { LineKind } from "../../core/ledger/reports/statementLine.ts";

const en = {
  title: "Verify a proof",
  lead: "Both files stay on this device. Get the genesis file from someone you trust, not from the person who gave you the proof.",
  genesis: "Genesis file of the street (genesis.cbor)",
  proof: "Proof file",
  busy: "Verifying …",
  proven: "Proof verified",
  refused: "Verification failed",
  household: "Household: ",
  headings: factHeadings,
  kind: (kind: LineKind) => lineKindText(kind),
  step: stepText,
  omission: omissionText,
  refusal: (code: ProofRefusal): string => {
    if (code === "GENESIS_REFUSED") return "The genesis file is invalid or damaged.";
    if (code === "GENESIS_OUTDATED" || code === "PROOF_OTHER_STREET")
      return "The proof does not match this genesis file. Get the latest genesis file of the street that issued the proof.";
    return "The proof file is invalid, has been altered, or needs a newer version of this page. Do not rely on its contents. Ask for a new copy.";
  },
};

const GERMAN_KINDS: Readonly<Record<LineKind, string>> = {
  bought: "Kauf",
  sold: "Verkauf",
  "supplier-bought": "Netzbezug",
  "supplier-fed-in": "Einspeisung",
  "call-reward": "Einspeiseprämie",
  imbalance: "Bezug ohne Verkäufer",
  correction: "Nachmeldung",
  "passed-on": "Saldoübertrag",
  standing: "Grundpreis",
  booked: "Umbuchung",
  issued: "Gutschrift",
  payment: "Zahlung",
  "beyond-rating": "Über der Anschlussleistung",
};

const de: typeof en = {
  title: "Nachweis prüfen",
  lead: "Beide Dateien bleiben auf diesem Gerät. Beziehen Sie die Genesis-Datei aus einer vertrauenswürdigen Quelle, nicht vom Aussteller des Nachweises.",
  genesis: "Genesis-Datei der Gemeinschaft (genesis.cbor)",
  proof: "Nachweisdatei",
  busy: "Wird geprüft …",
  proven: "Der Nachweis ist gültig",
  refused: "Prüfung fehlgeschlagen",
  household: "Haushalt: ",
  headings: ({ currency = "Einheiten" }) => ({
    readings: ["Messung ab (UTC)", "bis", "Zählerstände (Wh)", "Erzeugung (Wh)", "Verbrauch (Wh)"],
    lines: [
      "Zeitpunkt (UTC)",
      "Art",
      "Gegenpartei",
      "Bezug (Wh)",
      "Lieferung (Wh)",
      `${currency}/kWh`,
      currency,
    ],
    records: ["Lastprofil ab (UTC)", "bis", "CID", "Bytes"],
  }),
  kind: (kind) => GERMAN_KINDS[kind],
  step: germanStep,
  omission: (untradedWh) =>
    `Die Käufe und Verkäufe decken die Energie dieser Messwerte ${untradedWh === 0 ? "vollständig" : `bis auf ${untradedWh} Wh`} ab. Der Nachweis schließt weitere Zahlungen oder Korrekturen nicht aus.`,
  refusal: (code) => {
    if (code === "GENESIS_REFUSED") return "Die Genesis-Datei ist ungültig oder beschädigt.";
    if (code === "GENESIS_OUTDATED" || code === "PROOF_OTHER_STREET")
      return "Der Nachweis passt nicht zu dieser Genesis-Datei. Besorgen Sie sich die aktuelle Genesis-Datei der Gemeinschaft, aus der er stammt.";
    return "Die Nachweisdatei ist ungültig, wurde verändert oder erfordert eine neuere Version dieser Seite. Verlassen Sie sich nicht auf ihren Inhalt und fordern Sie sie erneut an.";
  },
};

export const VERIFIER_TEXTS = { en, de };

function germanStep(step: ProofStep): string {
  switch (step.kind) {
    case "genesis":
      return `Der GridAdmin hat die Genesis-Datei von ${step.street} signiert (Ledger-ID ${step.chainId}).`;
    case "trail":
      return `Die stimmberechtigten Gateways ergeben sich aus der Genesis-Datei. Änderungen der Mitgliederliste, jeweils von den zuvor Stimmberechtigten signiert: ${step.changes}.`;
    case "votes":
      return `Block ${step.height} wurde von ${step.signers} der ${step.voters} stimmberechtigten Gateways signiert und ist damit gültig.`;
    case "recovery":
      return `Eine Wiederherstellung in dieser Genesis-Datei setzt auf Block ${step.height} auf.`;
    case "paths":
      return "Alle Angaben sind über Hashwerte mit diesem Block verknüpft. Kein Wert wurde verändert.";
    case "signatures":
      return "Das Gateway des Haushalts hat seine Angaben selbst signiert.";
    default:
      return step satisfies never;
  }
}
