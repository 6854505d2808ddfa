/**
 * Stores the raw frames of each measured reading in the background. If the disk fails, only the frames are
 * lost.
 */
import type { Hash } from "../../core/hash.ts";
import type { BoundaryMeter } from "../../core/metering/intervalContent.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { FrameStore, KeptFrame } from "../../ports/frameStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { RawFrame } from "../../ports/meter.ts";
import { ServiceError } from "../base/serviceError.ts";

/**
 * A meter as read at an interval boundary, with the frames that carried its registers. There are no frames if
 * the read failed.
 */
export type ReadMeter = BoundaryMeter & { readonly raw: readonly RawFrame[] };

/** Stores the frames of the samples behind a reading. It never fails and does not block. */
export type KeepFrames = (
  reading: { readonly framesHash: Hash; readonly interval: IntervalIndex },
  start: readonly ReadMeter[],
  end: readonly ReadMeter[],
) => void;

/**
 * The maximum number of pending writes. With one write per interval, a longer queue means that the disk is
 * hanging.
 */
const MAX_WAITING = 4;

/**
 * Creates a function that stores frames. It logs once when writes start failing and once when they work
 * again.
 */
export function frameKeeper(store: FrameStore, logger: Logger): KeepFrames {
  let waiting = 0;
  let isFailing = false;

  const noteFailure = (error: unknown) => {
    if (!isFailing) logger.error("frames.not-kept", error);
    isFailing = true;
  };
  const noteSuccess = () => {
    if (isFailing) logger.info("frames.kept-again");
    isFailing = false;
  };

  return (reading, start, end) => {
    // The frames are only evidence, so a slow disk drops them and never delays a reading.
    if (waiting >= MAX_WAITING) return noteFailure(new ServiceError("FRAMES_WAITING", { waiting }));
    waiting += 1;
    const frames = [...framesAt("start", start), ...framesAt("end", end)];
    store
      .keep({ framesHash: reading.framesHash, interval: reading.interval, frames })
      .then(noteSuccess, noteFailure)
      .finally(() => {
        waiting -= 1;
      });
  };
}

/** Lists the frames in the order in which they are hashed. */
function framesAt(boundary: KeptFrame["boundary"], sample: readonly ReadMeter[]): readonly KeptFrame[] {
  return sample.flatMap(({ raw }, meter) => raw.map((frame) => ({ ...frame, meter, boundary })));
}
