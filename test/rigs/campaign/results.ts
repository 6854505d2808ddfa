/** Tracks which chunks of a campaign are done and which remain. */
import { type Chunk, type ChunkResult, seedOf } from "./chunk.ts";

/** The number of cases in a chunk, which is about a minute of work on a slow machine. */
export const CHUNK_CASES = 10_000;

/** Returns the chunks that are not in `done`, alternating between the properties. */
export function chunksLeft(
  {
    properties,
    seed,
    cases,
  }: { readonly properties: readonly string[]; readonly seed: number; readonly cases: number },
  done: readonly ChunkResult[],
): readonly Chunk[] {
  const known = new Set(done.map(keyOf));
  const places = Math.ceil(cases / CHUNK_CASES);
  const chunks = Array.from({ length: places }, (_, place) =>
    properties.map((property): Chunk => {
      const size = Math.min(CHUNK_CASES, cases - place * CHUNK_CASES);
      return { property, seed, place, cases: size };
    }),
  );
  return chunks.flat().filter((chunk) => !known.has(keyOf(chunk)));
}

/** Lists the number of cases for each property, and then each fault with the seeds that reproduce it. */
export function reportLines(results: readonly ChunkResult[]): readonly string[] {
  const names = [...new Set(results.map(({ property }) => property))];
  const faults = results.filter(({ fault }) => fault !== null);
  const lines = names.map((name) => {
    const own = results.filter(({ property }) => property === name);
    const cases = own.reduce((sum, { cases: size }) => sum + size, 0);
    const seeds = [...new Set(own.map(({ seed }) => seed))].join(", ");
    return `${name.padEnd(12)}${String(cases).padStart(9)} cases, seed ${seeds}`;
  });
  return [
    ...lines,
    ...faults.map(
      (chunk) =>
        `FAULT ${chunk.property}: ${chunk.fault?.what} (--seed ${chunk.seed}, chunk ${chunk.place}, fast-check seed ${seedOf(chunk)})\n${chunk.fault?.counterexample}`,
    ),
  ];
}

function keyOf({ property, seed, place, cases }: Chunk): string {
  return `${property} ${seed} ${place} ${cases}`;
}
