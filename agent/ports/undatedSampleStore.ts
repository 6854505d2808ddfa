/** Keeps the samples that wait for a trusted clock, so that they outlast the agent. */
import type { IntervalIndex } from "../core/units.ts";

/** Samples of one meter, whose times are those of the monotonic clock of the process that stored them. */
export type StoredSeries = { readonly numbers: Float64Array; readonly periodMs: number | undefined };

/** A batch of consecutive samples from one period without a trusted clock. */
export type StoredSamples = {
  /** Names the circumstances in which the samples can be used. */
  readonly key: string;
  /** The first interval that could be signed when the period began. */
  readonly firstSignable: IntervalIndex;
  readonly series: readonly StoredSeries[];
};

/** Stored samples, and what must be added to their times to get those of this process. */
export type LoadedSamples = StoredSamples & { readonly shiftMs: number };

/** A store whose content lasts until the next boot. File system errors of a change are passed on. */
export interface UndatedSampleStore {
  /** Returns the readable batches that were added during this boot, oldest first. */
  load(): Promise<readonly LoadedSamples[]>;
  add(samples: StoredSamples): Promise<void>;
  clear(): Promise<void>;
}
