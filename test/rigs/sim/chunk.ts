/** A range of seeds. It is a worker's unit of work, and one line of a campaign file. */
import { runSeed } from "./runSeed.ts";
import type { Mode, SeedSpec } from "./scenario.ts";
import { type Failure, type Tally, tallyOf } from "./tally.ts";

/** An inclusive range of seeds in one mode. */
export type Chunk = {
  readonly mode: Mode;
  readonly from: number;
  readonly to: number;
  /** If null, each seed chooses its own street size. */
  readonly members: number | null;
  readonly byzantine: number | null;
};

/** The result of a chunk. */
export type ChunkResult = {
  readonly chunk: Chunk;
  readonly tallies: readonly Tally[];
  readonly failures: readonly Failure[];
  readonly tookMs: number;
};

/** Street sizes. Small streets are more frequent, because they are cheap and most bugs appear there first. */
const SIZES = [3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 4, 4, 5, 5, 5, 6, 6, 7, 7, 10] as const;
/**
 * Tolerating a Byzantine member takes four voters. With three, the two survivors cannot prove a recovery. A suspension
 * takes five.
 */
const SMALLEST: Partial<Record<Mode, number>> = { liar: 4, recovery: 4, suspension: 5 };

/** Returns the specification of one seed of a chunk. */
export function specOf({ mode, members, byzantine }: Omit<Chunk, "from" | "to">, seed: number): SeedSpec {
  const drawn = SIZES[(seed * 7 + Math.floor(seed / SIZES.length)) % SIZES.length]!;
  const own = Math.max(drawn, SMALLEST[mode] ?? 1);
  return { mode, seed, members: members ?? own, byzantine };
}

/** Runs every seed of a chunk. */
export function runChunk(chunk: Chunk): ChunkResult {
  const startMs = performance.now();
  const results = Array.from({ length: chunk.to - chunk.from + 1 }, (_, index) =>
    runSeed(specOf(chunk, chunk.from + index)),
  );
  const failures = results
    .filter(({ faults }) => faults.length > 0)
    .map(({ spec: { mode, seed, members, byzantine }, faults }) => ({
      mode,
      seed,
      members,
      byzantine,
      faults,
    }));
  return { chunk, tallies: tallyOf(results), failures, tookMs: performance.now() - startMs };
}
