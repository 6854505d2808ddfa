/** Formats the facts of a checked proof as text and as JSON. */

import type { CheckedProof } from "../../core/ledger/proofs/checkProof.ts";
import { type FactRows, factHeadings, factRows, omissionText } from "../../core/ledger/proofs/factRows.ts";
import type { ProvenFacts } from "../../core/ledger/proofs/provenFacts.ts";
import { figureTable } from "../shared/terminal/text.ts";

const TEXT_COLUMNS = 3;

export function checkedJson(checked: CheckedProof): string {
  return `${JSON.stringify({ schema: "edso.proof/1", ...checked })}\n`;
}

export function factsText(facts: ProvenFacts): string {
  const rows = factRows(facts, (unixMs) => new Date(unixMs).toISOString());
  const table = (name: keyof FactRows) =>
    rows[name].length === 0 ? [] : ["", ...figureTable(factHeadings(facts)[name], rows[name], TEXT_COLUMNS)];
  const isStatement = facts.lines.length > 0 && facts.readings.length > 0;
  return [
    ...facts.addresses.map((address) => `Member ${address}`),
    ...(["readings", "lines", "records"] as const).flatMap(table),
    ...(isStatement ? ["", omissionText(facts.untradedWh)] : []),
    "",
  ].join("\n");
}
