/** Keeps the samples that wait for a trusted clock, so that they outlast the agent and a reboot. */
import type { IntervalIndex } from "../core/units.ts";

/** Samples of one meter, whose times are those of the monotonic clock of the process that stored them. */
export type StoredSeries = { readonly numbers: Float64Array; readonly periodMs: number | undefined };

/** A batch of consecutive samples from one period without a trusted clock. */
export type StoredSamples = {
  /** Names the circumstances in which the samples can be used. */
  readonly key: string;
  /** The first interval that could be signed when the period began. */
  readonly firstSignable: IntervalIndex;
  /** The monotonic times at which the period began in this boot, and at which the batch ended. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly series: readonly StoredSeries[];
};

/** Stored samples, and how their times relate to those of this process. */
export type LoadedSamples = StoredSamples & {
  /** What must be added to their times to get those of this process, or of one clock for all of an earlier boot. */
  readonly shiftMs: number;
  /** Identifies the boot in which they were taken, unless it is the present one. */
  readonly earlierBoot?: string;
};

/** A store whose content outlasts a power cut. File system errors of a change are passed on. */
export interface UndatedSampleStore {
  /** Returns the readable batches, oldest first. */
  load(): Promise<readonly LoadedSamples[]>;
  add(samples: StoredSamples): Promise<void>;
  clear(): Promise<void>;
}
