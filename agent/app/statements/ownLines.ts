/** Lists the household's statement lines and builds the proof of a line. */

import type { LinesView, LineView, ProofView } from "../../api/household/accounts.ts";
import type { LinesQuery } from "../../api/household/endpoints.ts";
import { toHex } from "../../core/bytes.ts";
import type { Difference, FinalBlock } from "../../core/ledger/reports/difference.ts";
import {
  type FilteredBlock,
  filteredBlockLines,
  refWithin,
} from "../../core/ledger/reports/filteredBlock.ts";
import { encodeInclusionProof } from "../../core/ledger/reports/inclusionProof.ts";
import { formatLineRef, type LineRef, SECTIONS } from "../../core/ledger/reports/lineRef.ts";
import type { StatementLine } from "../../core/ledger/reports/statementLine.ts";
import { isPointIn } from "../../core/ledger/reports/streetHistory.ts";
import { lateEntryAt, lateView } from "./lateFacts.ts";
import { lineFacts, lineFigures, metersOf } from "./lineFacts.ts";
import type { LedgerApi, OwnLedger } from "./ownLedger.ts";

/** The default size of a page, which is more than fits on a screen. */
const ENOUGH_LINES = 24;

/**
 * Returns one page of the household's statement lines in a period, newest first.
 *
 * @param untilMs the `performance.now()` time after which no further block is read
 */
export async function ownLines(
  ledger: OwnLedger,
  { limit = ENOUGH_LINES, ...period }: LinesQuery,
  untilMs: number,
): Promise<LinesView> {
  const from = Math.max(period.from, ledger.context.genesis.firstInterval);
  const lines: LineView[] = [];
  let to = Math.min(period.to, ledger.end);
  while (to > from && lines.length < limit && performance.now() < untilMs) {
    const { filtered } = await ledger.entryFrom(to - 1);
    const ofLedger = filteredBlockLines(filtered, ledger.keys, ledger.streetHistory);
    const found = [...ofLedger, ...ownDifferences(filtered.block, ledger)].filter(
      ({ booked }) => from <= booked && booked < to,
    );
    lines.push(...found.reverse().map((line) => lineView(line, filtered, ledger)));
    to = Math.min(to - 1, filtered.block.header.from);
  }
  return { schema: "edso.household-lines/1", lines, before: to > from ? to : null };
}

/**
 * Collects everything that a browser needs to verify one statement line. Returns null if there is no such
 * line.
 */
export async function ownProof(ledger: OwnLedger, agent: LedgerApi, ref: LineRef): Promise<ProofView | null> {
  const proven = await ledger.proven(ref.height);
  const facts = proven && (await factsOf(ledger, proven.filtered, ref));
  if (proven === null || facts === null) return null;
  const { households } = ledger.streetHistory;
  const reading = facts.signed?.reading;
  const kept = reading?.content.kind === "measured" ? await agent.frames(reading.content.framesHash) : null;
  const keyOf = ({ publicKey }: { readonly publicKey: Uint8Array }) => toHex(publicKey);
  return {
    schema: "edso.household-proof/1",
    line: lineView(facts.line, proven.filtered, ledger),
    excerpt: toHex(encodeInclusionProof(proven.filtered)),
    publicKeys: [...ledger.keys].flatMap((key) => households.get(key) ?? []).map(keyOf),
    meters: reading === undefined ? [] : metersOf(reading, households.get(reading.member)?.meters ?? []),
    frames: kept?.frames.map(({ response }) => toHex(response)) ?? null,
    votes: proven.certificate && {
      certificate: toHex(proven.certificate),
      voters: (await ledger.voters(ref.height)).map(keyOf),
    },
  };
}

/** A difference is not part of its block, so no single reading proves it. */
async function factsOf(ledger: OwnLedger, filtered: FilteredBlock, ref: LineRef) {
  if (ref.section !== SECTIONS.difference) return lineFacts(filtered, ledger.keys, ref);
  const { block } = (await ledger.entryFrom(filtered.block.header.from)).filtered;
  const line = ownDifferences(block, ledger).find((one) => formatLineRef(one.ref) === formatLineRef(ref));
  return line ? { line, signed: null } : null;
}

function ownDifferences({ final }: FinalBlock, { keys }: OwnLedger): readonly Difference[] {
  return final?.differences.filter(({ member }) => keys.has(member)) ?? [];
}

function lineView(line: StatementLine, filtered: FilteredBlock, ledger: OwnLedger): LineView {
  const view = { ...lineFigures(line), counterparty: line.counterparty && ledger.nameOf(line.counterparty) };

  const within = line.kind === "correction" ? refWithin(filtered, line.ref) : null;
  const entry = within && lateEntryAt(filtered.block, within);
  // A site's house also has lines for the late energy of its metering points.
  if (entry === null || line.counterparty === entry.correction.member) return view;

  const isPoint = isPointIn(ledger.streetHistory, entry.correction.member);
  return { ...view, late: lateView(entry, filtered.block, ledger.context.genesis, isPoint) };
}
