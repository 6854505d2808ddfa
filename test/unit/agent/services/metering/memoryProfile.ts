/** An in-memory load profile store for tests. */
import { ProfileStoreError } from "../../../../../agent/adapters/rings/profileStoreError.ts";
import type { ProfileSample, ProfileStore } from "../../../../../agent/ports/profileStore.ts";

/** A fake store whose content and failures the test controls. */
export type MemoryProfile = ProfileStore & { readonly points: ProfileSample[]; isFailing: boolean };

/** Returns an empty store without a size limit. */
export function memoryProfile(): MemoryProfile {
  const store: MemoryProfile = {
    points: [],
    isFailing: false,
    async add(points) {
      if (store.isFailing) throw new ProfileStoreError("PROFILE_WRITE", { directory: "memory" });
      store.points.push(...points);
    },
    async clear() {
      return store.points.splice(0).length;
    },
    async find({ fromMs, toMs, limit }) {
      return store.points.filter(({ atMs }) => atMs >= fromMs && atMs < toMs).slice(0, limit);
    },
  };
  return store;
}
