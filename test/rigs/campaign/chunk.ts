/** A chunk is the part of a campaign that a worker runs in one go. */
import type { CampaignFault } from "./campaignProperty.ts";
import { PROPERTIES } from "./properties.ts";

/** A number of cases of one property. Their seed is derived from the campaign's seed and the chunk's position. */
export type Chunk = {
  readonly property: string;
  /** The campaign's seed. */
  readonly seed: number;
  readonly place: number;
  readonly cases: number;
};

/** A chunk with its result. */
export type ChunkResult = Chunk & { readonly fault: CampaignFault | null };

/**
 * Keeps the seeds of neighbouring chunks far apart, because fast-check draws similar first cases from neighbouring
 * seeds.
 *
 * @source Knuth, TAOCP 2, 3.3.4
 */
const STRIDE = 2_654_435_761;

/** Runs a chunk and returns it with its first fault. */
export async function runChunk(chunk: Chunk): Promise<ChunkResult> {
  const run = PROPERTIES[chunk.property];
  if (run === undefined) throw new RangeError(`no property ${chunk.property}`);
  return { ...chunk, fault: await run(seedOf(chunk), chunk.cases) };
}

/** Returns the seed that fast-check gets for a chunk. */
export function seedOf({ seed, place }: Chunk): number {
  return Math.imul(seed + place, STRIDE) | 0;
}
