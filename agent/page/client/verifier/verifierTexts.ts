/** The words of the page that checks proofs. */

import type { ProofRefusal, ProofStep } from "../../../core/ledger/proofs/checkProof.ts";
import { FACT_HEADINGS, type FactRows, omissionText } from "../../../core/ledger/proofs/factRows.ts";
import { stepText } from "../../../core/ledger/proofs/stepText.ts";

const en = {
  title: "Check a proof",
  lead: "Both files stay on this device. Take the genesis from somebody you trust, not from whoever made the proof.",
  genesis: "The street's genesis.cbor",
  proof: "The proof",
  busy: "Checking …",
  proven: "Proven",
  refused: "Not proven",
  household: "Household: ",
  headings: FACT_HEADINGS as Readonly<Record<keyof FactRows, readonly string[]>>,
  step: stepText,
  omission: omissionText,
  refusal: (code: ProofRefusal): string => {
    if (code === "GENESIS_REFUSED") return "The first file is no genesis, or it is damaged.";
    if (code === "GENESIS_OUTDATED" || code === "PROOF_OTHER_STREET")
      return "The proof does not belong to this genesis. Get the newest one of the street that it came from.";
    return "The second file is no proof, was changed, or is newer than this page. Believe nothing of it, and ask for it again.";
  },
};

const de: typeof en = {
  title: "Einen Nachweis prüfen",
  lead: "Beide Dateien bleiben auf diesem Gerät. Nehmen Sie die Genesis von jemandem, dem Sie vertrauen, nicht vom Aussteller des Nachweises.",
  genesis: "Die genesis.cbor der Straße",
  proof: "Der Nachweis",
  busy: "Wird geprüft …",
  proven: "Nachgewiesen",
  refused: "Nicht nachgewiesen",
  household: "Haushalt: ",
  headings: {
    readings: ["Messung von (UTC)", "bis", "Zählerstände Wh", "erzeugt Wh", "verbraucht Wh"],
    lines: ["Zeile von (UTC)", "was", "mit", "bezogen Wh", "geliefert Wh", "Coins je kWh", "Coins"],
    records: ["Aufzeichnung von (UTC)", "bis", "CID", "Bytes"],
  },
  step: germanStep,
  omission: (untradedWh) =>
    `Die Käufe und Verkäufe erklären die Energie dieser Messungen ${untradedWh === 0 ? "ganz" : `bis auf ${untradedWh} Wh`}. Dass es keine weiteren Zahlungen oder Korrekturen gibt, ist nicht nachgewiesen.`,
  refusal: (code) => {
    if (code === "GENESIS_REFUSED") return "Die erste Datei ist keine Genesis, oder sie ist beschädigt.";
    if (code === "GENESIS_OUTDATED" || code === "PROOF_OTHER_STREET")
      return "Der Nachweis gehört nicht zu dieser Genesis. Besorgen Sie die neueste der Straße, aus der er stammt.";
    return "Die zweite Datei ist kein Nachweis, wurde verändert oder ist neuer als diese Seite. Glauben Sie nichts davon, und fordern Sie sie neu an.";
  },
};

export const VERIFIER_TEXTS = { en, de };

function germanStep(step: ProofStep): string {
  switch (step.kind) {
    case "genesis":
      return `Der GridAdmin hat die Genesis von ${step.street} unterschrieben, Kette ${step.chainId}.`;
    case "trail":
      return `Wer abstimmen durfte, folgt aus ihr. Von den Vorgängern unterschriebene Wechsel: ${step.changes}.`;
    case "votes":
      return `Block ${step.height} ist mit ${step.signers} von ${step.voters} Stimmen beschlossen.`;
    case "recovery":
      return `Mit Block ${step.height} setzt eine Wiederherstellung in dieser Genesis fort.`;
    case "paths":
      return "Hashes binden jede Angabe an diesen Block: Keine Zahl wurde verändert.";
    case "signatures":
      return "Das Gateway des Haushalts hat seine Angaben selbst unterschrieben.";
    default:
      return step satisfies never;
  }
}
