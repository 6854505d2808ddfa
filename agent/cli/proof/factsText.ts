/** Formats the facts of a checked proof as text and as JSON. */

import type { CheckedProof } from "../../core/ledger/proofs/checkProof.ts";
import { FACT_HEADINGS, type FactRows, factRows, omissionText } from "../../core/ledger/proofs/factRows.ts";
import type { ProvenFacts } from "../../core/ledger/proofs/provenFacts.ts";
import { lineKindText } from "../statement/text.ts";
import { figureTable } from "../terminal/text.ts";

const TEXT_COLUMNS = 3;
const KIND_COLUMN = FACT_HEADINGS.lines.indexOf("what");

export function checkedJson(checked: CheckedProof): string {
  return `${JSON.stringify({ schema: "edso.proof/1", ...checked })}\n`;
}

export function factsText(facts: ProvenFacts): string {
  const plain = factRows(facts, (unixMs) => new Date(unixMs).toISOString());
  const lines = plain.lines.map((row) => row.with(KIND_COLUMN, lineKindText(row[KIND_COLUMN] ?? "")));
  const rows = { ...plain, lines };
  const table = (name: keyof FactRows) =>
    rows[name].length === 0 ? [] : ["", ...figureTable(FACT_HEADINGS[name], rows[name], TEXT_COLUMNS)];
  const isStatement = facts.lines.length > 0 && facts.readings.length > 0;
  return [
    ...facts.addresses.map((address) => `Member ${address}`),
    ...(["readings", "lines", "records"] as const).flatMap(table),
    ...(isStatement ? ["", omissionText(facts.untradedWh)] : []),
    "",
  ].join("\n");
}
