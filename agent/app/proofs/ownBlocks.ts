/**
 * Reads a household's part of each block from a given time on, first from the statement archives and then
 * from the ledger.
 */

import { type FilteredBlock, filteredBlockOf } from "../../core/ledger/reports/filteredBlock.ts";
import { type InclusionProof, inclusionProofOf } from "../../core/ledger/reports/inclusionProof.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { heightReaching, readBlocks } from "../ledger/reader/blocks.ts";
import { archivesUpTo, readArchive } from "../ledger/reader/history.ts";
import { snapshotAt } from "../ledger/reader/states.ts";
import type { OpenLedger } from "../ledger/source.ts";

export type OwnBlock = {
  readonly inclusionProof: FilteredBlock;
  /** Adds the Merkle paths. They are computed on demand, because they require hashing the whole block. */
  readonly proven: () => InclusionProof;
  /**
   * The block's certificate, or null if it was pruned. A statement archive keeps only the certificate of its
   * last block.
   */
  readonly certificate: Uint8Array | null;
  /** Returns the state after the block, or null if it is not kept. */
  readonly state: () => Promise<LedgerState | null>;
};

/**
 * Yields the household's part of each block, starting with the block that settled the interval `from`.
 *
 * @throws AppError as `readBlocks`, `readArchive`
 */
export async function* ownBlocks(
  { source, context }: OpenLedger,
  keys: ReadonlySet<MemberId>,
  from: number,
): AsyncGenerator<OwnBlock, void> {
  const head = await source.head();
  for (const range of await archivesUpTo(source, head?.base ?? 0)) {
    if (range.to <= from) continue;
    const { inclusionProofs, certificate, closing } = await readArchive(source, context, range);
    for (const inclusionProof of inclusionProofs.filter(({ block }) => block.header.to >= from)) {
      const isLast = inclusionProof === inclusionProofs.at(-1);
      const state = async () =>
        isLast && [...keys].some((key) => closing.members.has(key)) ? closing : null;
      yield { inclusionProof, proven: () => inclusionProof, certificate: isLast ? certificate : null, state };
    }
  }
  const first = await heightReaching(source, head, from);
  for await (const { block, stored } of readBlocks(source, first, head?.height ?? 0)) {
    const proven = () => inclusionProofOf(block, keys);
    const state = () => snapshotAt({ source, context }, stored.height);
    yield { inclusionProof: filteredBlockOf(block, keys), proven, certificate: stored.certificate, state };
  }
}
