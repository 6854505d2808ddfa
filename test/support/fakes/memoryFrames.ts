/** A frame store in memory. */
import { FrameStoreError } from "../../../agent/adapters/rings/frameStoreError.ts";
import type { FrameSet, FrameStore } from "../../../agent/ports/frameStore.ts";

/** A frame store whose content and failures a test controls. */
export type MemoryFrames = FrameStore & {
  /** Oldest first. */
  readonly sets: FrameSet[];
  isFailing: boolean;
};

/** Returns an empty store that keeps at most `maxSets` sets. */
export function memoryFrames(maxSets = 4_096): MemoryFrames {
  const sets: FrameSet[] = [];
  const store: MemoryFrames = {
    sets,
    isFailing: false,
    async keep(set) {
      if (store.isFailing) throw new FrameStoreError("FRAMES_WRITE", { directory: "memory" });
      if (set.frames.length > 256)
        throw new FrameStoreError("FRAMES_TOO_LARGE", { frames: set.frames.length });
      sets.push(structuredClone(set));
      if (sets.length > maxSets) sets.shift();
    },
    async find(framesHash) {
      return sets.findLast((set) => set.framesHash === framesHash) ?? null;
    },
  };
  return store;
}
