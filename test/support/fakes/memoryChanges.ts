/** A store of changes in memory, and the part of an agent's client that has none. */
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { Change, ChangeStore } from "../../../agent/ports/changeStore.ts";

export function memoryChanges(): ChangeStore {
  let stored: readonly Change[] = [];
  return {
    load: async () => stored,
    keep: async (changes) => {
      stored = changes;
    },
    wasDamaged: () => false,
  };
}

export const NO_CHANGES: Pick<LocalApi, "changes" | "submitChanges" | "markChangesSeen" | "withdrawChanges"> =
  {
    changes: async () => ({ schema: "edso.changes/1", changes: [] }),
    submitChanges: () => Promise.reject(new Error("this agent has no queue")),
    withdrawChanges: () => Promise.reject(new Error("this agent has no queue")),
    markChangesSeen: () => Promise.reject(new Error("this agent has no queue")),
  };
