/** At which heights the state is kept, for as long as its block; the same on every gateway, so that several can give it. */
import type { Height } from "../../units.ts";
import { height } from "../../units.ts";

/**
 * Blocks from one snapshot to the next. Fewer would cost more disk than they save time: what lies between two is
 * recomputed in seconds.
 */
export const SNAPSHOT_EVERY = 256;

/** @param height of a block @returns true when the state after it is kept */
export function isSnapshotHeight(height: Height): boolean {
  return height > 0 && height % SNAPSHOT_EVERY === 0;
}

/** @param at any height @returns the next above it at which the state is kept */
export function snapshotAbove(at: Height): Height {
  return height(at - (at % SNAPSHOT_EVERY) + SNAPSHOT_EVERY);
}

/** @param at height of a block @returns the next below it at which the state is kept; 0 for the genesis */
export function snapshotBelow(at: Height): Height {
  return height(snapshotAbove(height(at - 1)) - SNAPSHOT_EVERY);
}
