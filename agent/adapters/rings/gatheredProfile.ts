/** A profile whose points reach the card together: each write costs it several pages, however little is written. */
import type { ProfilePoint, ProfileStore } from "../../ports/profileStore.ts";

/** Additions that make one write; they come once a minute, and a power cut takes as many. */
const GATHERED = 15;

/** @returns the store, with `write` for what is left when it ends */
export function gatheredProfile(store: ProfileStore): ProfileStore & { write(): Promise<void> } {
  let gathered: (readonly ProfilePoint[])[] = [];
  // Until a write has worked, each addition tells how the disk is.
  let isWritable = false;
  const write = async () => {
    const points = gathered.flat();
    if (points.length === 0) return;
    gathered = [];
    isWritable = false;
    await store.add(points);
    isWritable = true;
  };
  return {
    write,
    add: async (points) => {
      if (gathered.push(points) >= GATHERED || !isWritable) await write();
    },
    find: async (query) => {
      // The next addition tells of a failure; what is stored can be read all the same.
      await write().catch(() => {});
      return store.find(query);
    },
    clear: () => {
      gathered = [];
      return store.clear();
    },
  };
}
