/** Keeps the samples that wait for a trusted clock while the agent restarts. */
import type { IntervalIndex } from "../core/units.ts";

/** The samples of one meter, whose times are those of the monotonic clock of the process that stored them. */
export type StoredSeries = { readonly numbers: Float64Array; readonly periodMs: number | undefined };

/** The samples of one period without a trusted clock. */
export type StoredSamples = {
  /** Names the circumstances in which the samples can be used. */
  readonly key: string;
  /** The first interval that could be signed when the period began. */
  readonly firstSignable: IntervalIndex;
  readonly series: readonly StoredSeries[];
};

/** Stored samples, and what must be added to their times to get those of this process. */
export type LoadedSamples = StoredSamples & { readonly shiftMs: number };

/** A store whose content lasts until the next boot. */
export interface UndatedSampleStore {
  /** Returns null unless readable samples were stored during this boot. */
  load(): Promise<LoadedSamples | null>;
  /** Stores the samples, or deletes them if they are null. File system errors are passed on. */
  keep(samples: StoredSamples | null): Promise<void>;
}
