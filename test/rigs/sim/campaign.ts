/**
 * Resumable campaigns. Each chunk of seeds is stored as one line of a file, with the digest of the sources that it ran
 * on. A restarted campaign runs only the chunks that are missing for the current sources.
 */
import type { Chunk, ChunkResult } from "./chunk.ts";
import type { Mode } from "./scenario.ts";
import { mergedTallies, type Tally, tallyLines } from "./tally.ts";

/** One line of a campaign file. */
export type CampaignLine = ChunkResult & { readonly sources: string };

/** The number of seeds in one line. */
export const CHUNK_SEEDS = 50;

/** The sources that determine the result of a seed. */
export const SOURCES = ["agent/core", "agent/services", "test/rigs/sim"] as const;

/** Returns the chunks of `wanted` that `lines` does not yet cover for the current sources. */
export function chunksLeft(wanted: Chunk, lines: readonly CampaignLine[], sources: string): readonly Chunk[] {
  const done = new Set<number>();
  for (const { chunk, sources: ranOn } of lines) {
    if (ranOn !== sources || !isSameKind(chunk, wanted)) continue;
    for (let seed = chunk.from; seed <= chunk.to; seed += 1) done.add(seed);
  }
  const chunks: Chunk[] = [];
  let from: number | null = null;
  for (let seed = wanted.from; seed <= wanted.to + 1; seed += 1) {
    const isOpen = seed <= wanted.to && !done.has(seed);
    const isFull = from !== null && seed - from >= CHUNK_SEEDS;
    if (from !== null && (!isOpen || isFull)) {
      chunks.push({ ...wanted, from, to: seed - 1 });
      from = null;
    }
    if (isOpen) from ??= seed;
  }
  return chunks;
}

/** Formats a campaign's totals by mode and street size, its failed seeds, and its rate per core. */
export function reportLines(lines: readonly CampaignLine[]): readonly string[] {
  const tallies = mergedTallies(lines.flatMap((line) => line.tallies as Tally[]));
  const versions = new Set(lines.map((line) => line.sources));
  const modes = [...new Set(lines.map(({ chunk }) => chunk.mode))].map((mode: Mode) => {
    const ofMode = lines.filter(({ chunk }) => chunk.mode === mode);
    const seeds = ofMode.reduce((sum, { chunk }) => sum + chunk.to - chunk.from + 1, 0);
    const seconds = ofMode.reduce((sum, { tookMs }) => sum + tookMs, 0) / 1_000;
    const failed = ofMode.reduce((sum, { failures }) => sum + failures.length, 0);
    const rate = (seeds / Math.max(seconds, 0.001)).toFixed(1);
    const sources = [...new Set(ofMode.map((line) => line.sources))];
    return `${mode}: ${seeds} seeds, ${failed} failed, ${rate} a second and worker, on sources ${sources.join(" ")}`;
  });
  const failures = lines.flatMap((line) =>
    line.failures.map(
      ({ mode, seed, members, faults }) => `failed: ${mode} n ${members} seed ${seed}: ${faults[0] ?? ""}`,
    ),
  );
  return [...tallyLines(tallies), ...modes, `${versions.size} versions of the sources`, ...failures];
}

function isSameKind(left: Chunk, right: Chunk): boolean {
  return left.mode === right.mode && left.members === right.members && left.byzantine === right.byzantine;
}
