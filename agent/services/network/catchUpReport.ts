/**
 * Tracks how far this gateway is behind, since when, and which peer supplies the blocks, for the status and
 * the log.
 */
import type { Height, UnixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { SyncPeers } from "./syncPeers.ts";

/** The sync progress that the status shows. */
export type SyncProgress = {
  /** How many blocks ahead the peers claim to be. This is only a hint until the blocks have arrived. */
  readonly behindBy: number;
  /** The peer that blocks are being fetched from, or null if none are being fetched. */
  readonly source: string | null;
  /** When the gateway last fell behind or caught up. */
  readonly sinceMs: UnixMs;
};

/** This gateway's position at the time a response arrived. */
export type SyncPosition = { readonly height: Height; readonly behindBy: number; readonly atMs: number };

/** Reports the progress of catching up. */
export type CatchUpReport = {
  readonly progress: () => SyncProgress;
  readonly position: () => SyncPosition;
  /** Records that blocks from `source` were committed. `before` is the position before them. */
  readonly noteBlocks: (source: string, blocks: number, before: SyncPosition) => void;
  /** Updates the report after the local head or a peer's claimed head has changed. */
  readonly refresh: () => void;
};

/** Creates a report that starts as caught up. */
export function catchUpReport(
  {
    clock,
    ledger,
    logger,
  }: { readonly clock: Clock; readonly ledger: LedgerService; readonly logger: Logger },
  peers: SyncPeers,
): CatchUpReport {
  let sinceMs = clock.nowMs();
  let isBehind = false;
  let catchUp: { blocks: number; source: string; readonly fromMs: number } | null = null;
  const behindBy = () => peers.aheadBy(ledger.state.height);

  return {
    progress: () => ({ behindBy: behindBy(), source: catchUp?.source ?? null, sinceMs }),
    position: () => ({ height: ledger.state.height, behindBy: behindBy(), atMs: clock.monotonicMs() }),
    noteBlocks: (source, blocks, before) => {
      if (blocks === 0) return;
      if (catchUp === null) {
        logger.info("sync.catching-up", { height: before.height, behindBy: before.behindBy, source });
        catchUp = { blocks: 0, source, fromMs: before.atMs };
      }
      catchUp.blocks += blocks;
      catchUp.source = source;
    },
    refresh: () => {
      const wasBehind = isBehind;
      isBehind = behindBy() > 0;
      if (isBehind !== wasBehind) sinceMs = clock.nowMs();
      if (isBehind || catchUp === null) return;

      const { blocks, source, fromMs } = catchUp;
      catchUp = null;
      const durationMs = Math.round(clock.monotonicMs() - fromMs);
      logger.info("sync.caught-up", { height: ledger.state.height, blocks, source, durationMs });
    },
  };
}
