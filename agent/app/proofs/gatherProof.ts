/** Finds the blocks that contain the subject of a proof, and builds the proof. */

import type { BlockHeader } from "../../core/ledger/blocks/block.ts";
import { snapshotAbove } from "../../core/ledger/chain/snapshotPlan.ts";
import { buildProof, MAX_PROOF_BYTES, type Proof } from "../../core/ledger/proofs/proofFile.ts";
import {
  factsAbout,
  isAbout,
  ownFacts,
  readingsIn,
  type Subject,
  withPathsOf,
} from "../../core/ledger/proofs/shownFacts.ts";
import type { FilteredBlock } from "../../core/ledger/reports/filteredBlock.ts";
import { encodeInclusionProof, type InclusionProof } from "../../core/ledger/reports/inclusionProof.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { height } from "../../core/units.ts";
import { AppError } from "../failures/appError.ts";
import { isFinal } from "../ledger/lateReadings.ts";
import { rosterHistoryOf } from "../ledger/reader/history.ts";
import { keptState } from "../ledger/reader/states.ts";
import type { OpenLedger } from "../ledger/source.ts";
import { type OwnBlock, ownBlocks } from "./ownBlocks.ts";

type Keys = ReadonlySet<MemberId>;
type Found = Pick<Proof, "inclusionProofs" | "certificate">;

/**
 * Returns the content of the proof file, or null if the household has no such fact.
 *
 * @param from the interval at which the search starts
 * @throws AppError `PROOF_TOO_LONG`
 */
export async function gatherProof(
  ledger: OpenLedger,
  keys: Keys,
  subject: Subject,
  from: number,
  maxBytes = MAX_PROOF_BYTES,
): Promise<Uint8Array | null> {
  const first = await firstBlock(searchedBlocks(ledger, keys, subject, from), keys, subject);
  if (first === null) return null;
  const until = subject.kind === "statement" ? subject.period.to : first.from;
  // A site's statement archive contains the facts of all its metering points, so they must be filtered.
  const shown = (inclusionProof: FilteredBlock) =>
    subject.kind === "statement" ? ownFacts(inclusionProof, keys) : factsAbout(inclusionProof, subject);
  const found = await upToCertificate(ownBlocks(ledger, keys, first.from), shown, until, maxBytes);
  const rosterHistory: Uint8Array[] = [];
  const last = found.inclusionProofs.at(-1)?.block.header ?? first;
  for await (const { entry } of rosterHistoryOf(ledger.source, height(0), last.height))
    rosterHistory.push(entry);
  const proof = buildProof(ledger.context, subject, { ...found, keys, rosterHistory });
  if (proof.length > maxBytes) throw new AppError("PROOF_TOO_LONG", { maxBytes });
  return proof;
}

/**
 * Yields the blocks that may contain the subject. A late reading closes its gap, so the blocks before a state that
 * still waits for the reading are left out.
 */
async function* searchedBlocks(
  ledger: OpenLedger,
  keys: Keys,
  subject: Subject,
  from: number,
): AsyncGenerator<OwnBlock, void> {
  for await (const block of ownBlocks(ledger, keys, from)) {
    yield block;
    const { header } = block.inclusionProof.block;
    if (subject.kind !== "reading" || header.from > subject.interval) continue;
    const period = { from: subject.interval, to: laterInterval(subject.interval, 1) };
    const newest = (await ledger.source.head())?.height ?? 0;
    let waiting: LedgerState | null = null;
    for (let at: number = header.height; at < newest;) {
      at = Math.min(snapshotAbove(height(at)), newest);
      const state = await keptState(ledger, at);
      if (state === null || isFinal(state, keys, period)) break;
      waiting = state;
    }
    if (waiting !== null) return yield* ownBlocks(ledger, keys, waiting.nextInterval);
  }
}

/**
 * Returns the header of the first block with a fact about the subject. If a reading only reports that the
 * meter did not respond, a later reading with registers takes precedence.
 */
async function firstBlock(
  blocks: AsyncIterable<OwnBlock>,
  keys: Keys,
  subject: Subject,
): Promise<BlockHeader | null> {
  let found: BlockHeader | null = null;
  for await (const block of blocks) {
    const facts = ownFacts(factsAbout(block.inclusionProof, subject), keys);
    if ([...keys].some((key) => isAbout(facts, key))) {
      found = facts.block.header;
      const hasRegisters = readingsIn(facts.block.body).some(
        ({ reading }) => reading.content.kind !== "missing",
      );
      if (subject.kind !== "reading" || hasRegisters) break;
    }
    if (await endsSearch(block, keys, subject)) break;
  }
  return found;
}

/** Returns true if no later block can contain a fact about the subject. */
async function endsSearch(
  { inclusionProof, state }: OwnBlock,
  keys: Keys,
  subject: Subject,
): Promise<boolean> {
  const { header } = inclusionProof.block;
  switch (subject.kind) {
    case "trade":
      return header.to >= subject.ref.interval;
    case "statement":
      return header.to + 1 >= subject.period.to;
    case "reading": {
      const after = await state();
      return (
        after !== null &&
        isFinal(after, keys, { from: subject.interval, to: laterInterval(subject.interval, 1) })
      );
    }
    case "record":
      return false;
    default:
      return subject satisfies never;
  }
}

async function upToCertificate(
  blocks: AsyncIterable<OwnBlock>,
  shown: (inclusionProof: FilteredBlock) => FilteredBlock,
  until: number,
  maxBytes: number,
): Promise<Found> {
  const inclusionProofs: InclusionProof[] = [];
  let certificate: Uint8Array = new Uint8Array();
  let bytes = 0;
  for await (const block of blocks) {
    const inclusionProof = withPathsOf(shown(block.inclusionProof), block.proven());
    bytes += encodeInclusionProof(inclusionProof).length;
    if (bytes > maxBytes) throw new AppError("PROOF_TOO_LONG", { maxBytes });
    inclusionProofs.push(inclusionProof);
    certificate = block.certificate ?? certificate;
    if (block.certificate !== null && inclusionProof.block.header.to + 1 >= until) break;
  }
  return { inclusionProofs, certificate };
}
