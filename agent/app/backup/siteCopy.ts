/**
 * Lists the files of a site's copy, which are those of a full backup. No neighbour could send its ledger again.
 *
 * @source docs/reference/protocol/copies.md, "A gateway's copy"
 */

import { height } from "../../core/units.ts";
import { exportBytes } from "../ledger/exportBytes.ts";
import type { OpenLedger, StateSource } from "../ledger/source.ts";
import type { CopySource } from "./copyBlocks.ts";
import { type CopiedGateway, type CopyContents, gatherCopy, LEDGER_SEGMENTS } from "./copyContents.ts";
import { AFTER_LEDGER, BEFORE_LEDGER } from "./fullContents.ts";

/** A segment is read again only if it has changed, so a copy reads at most this many blocks that it already has. */
const SEGMENT_BLOCKS = 256;
/** The names sort like the heights. */
const NAME_DIGITS = 10;

/** @throws as {@link gatherCopy} */
export async function gatherSiteCopy(
  gateway: CopiedGateway,
  ledger: OpenLedger<StateSource>,
): Promise<CopyContents> {
  // The files are listed after the head, so that no bill or statement that the ledger names is missing.
  const head = (await ledger.source.head()) ?? { height: 0, base: 0 };
  const contents = await gatherCopy(gateway, [...BEFORE_LEDGER, ...AFTER_LEDGER]);

  const segments: CopySource[] = [];
  const first = Math.floor(head.base / SEGMENT_BLOCKS);
  for (let at = first; at === first || at * SEGMENT_BLOCKS < head.height; at += 1) {
    // The first segment also has the state with which a pruned ledger begins.
    const from = at === first ? 1 : at * SEGMENT_BLOCKS + 1;
    const to = Math.min(head.height, (at + 1) * SEGMENT_BLOCKS);
    segments.push(await segmentOf(ledger, { from, to, base: head.base }));
  }
  return { ...contents, sources: [...contents.sources, ...segments], height: head.height };
}

/** The hash of a segment's last block stands for all before it, so a rewind or a recovery changes its version. */
async function segmentOf(
  { source, context }: OpenLedger<StateSource>,
  { from, to, base }: Readonly<Record<"from" | "to" | "base", number>>,
): Promise<CopySource> {
  const last = to === 0 ? null : await source.block(height(to));
  const first = Math.max(from, base);
  return {
    path: `${LEDGER_SEGMENTS}${`${from}`.padStart(NAME_DIGITS, "0")}`,
    version: `${first} ${last?.blockHash ?? ""}`,
    size: (to - first + 1) * (last?.block.length ?? 0),
    content: () => exportBytes(source, context, { from, to, base: height(base) }),
  };
}
