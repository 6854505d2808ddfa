/** The errors for a block, state or archive that cannot be read. */

import type { Height } from "../../../core/units.ts";
import type { ArchiveRange } from "../../../ports/archiveStore.ts";
import { AppError } from "../../failures/appError.ts";
import type { BlockSource } from "../source.ts";

const PRUNED_ADVICE =
  "on a new SD card, wait until the agent has fetched the older blocks; after pruning, `edso statement` and `edso explain` still show this household's own lines, and for anything else ask a neighbour or use an earlier `edso ledger export`";

/**
 * Returns the cause and the advice for an error about something older than `base`, the oldest block that the
 * ledger keeps.
 */
export function prunedDetail(base: number): {
  readonly base: number;
  readonly why: string;
  readonly fix: string;
} {
  const why = `this ledger starts at block ${base}; older blocks have been pruned or have not been downloaded yet`;
  return { base, why, fix: PRUNED_ADVICE };
}

/** Returns the error to throw for a statement archive that is damaged or has a newer format. */
export function archiveError({ first, last }: ArchiveRange, reason: string): AppError {
  const detail = { height: first, reason, why: `statements/${first}-${last}.*: ${reason}` };
  return new AppError(reason === "VOLUME_NEWER" ? "STATEMENTS_NEWER" : "STATEMENTS_DAMAGED", detail);
}

/** Returns a `LEDGER_DAMAGED` error for the block at a height. */
export function damagedLedgerError(at: Height, reason: string, seen?: string): AppError {
  const why = `height ${at}: ${reason}${seen === undefined ? "" : ` (${seen})`}`;
  return new AppError("LEDGER_DAMAGED", { height: at, reason, why });
}

/** Returns the error to throw for a block that the source does not have. */
export async function missingBlockError(source: BlockSource, at: number): Promise<Error> {
  if (source.unreadable) return source.unreadable(at);
  const base = (await source.head())?.base ?? 0;
  return new AppError("LEDGER_NO_BLOCK", {
    height: at,
    ...(at <= base && base > 0 ? prunedDetail(base) : {}),
  });
}
