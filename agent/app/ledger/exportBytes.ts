/** Encodes a range of a ledger in the export format. */

import { beginWalk } from "../../core/ledger/chain/rosterHistoryWalk.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Height } from "../../core/units.ts";
import { encodeExportItem } from "./exportFormat.ts";
import { readBlocks } from "./reader/blocks.ts";
import { rosterHistoryOf } from "./reader/history.ts";
import { certifiedBase } from "./reader/states.ts";
import type { StateSource } from "./source.ts";

/** The first and last block to export, and the oldest block that the ledger keeps. */
export type ExportRange = { readonly from: number; readonly to: number; readonly base: Height };

/**
 * Yields the encoded items of an export. If the range starts in pruned blocks, the export starts with the
 * membership history and the state at the base.
 */
export async function* exportBytes(
  source: StateSource,
  context: LedgerContext,
  { from, to, base }: ExportRange,
): AsyncGenerator<Uint8Array, void> {
  if (from < base) {
    const { known } = beginWalk(context, base);
    for await (const change of rosterHistoryOf(source, known.height, base))
      yield encodeExportItem({ kind: "change", ...change });
    yield encodeExportItem({ kind: "state", ...(await certifiedBase(source, base)) });
  }
  for await (const { stored } of readBlocks(source, from < base ? base + 1 : from, to))
    yield encodeExportItem({ kind: "block", ...stored });
}
