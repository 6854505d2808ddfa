/** Clock notes in memory. The same object outlives the restarts of an agent. */
import type { ClockNotes } from "../../../agent/ports/clockNotes.ts";

/** Returns the notes of a gateway whose clock nobody has confirmed. */
export function memoryClockNotes(): ClockNotes {
  let steppedToMs: number | null = null;
  let confirmedAtMs: number | null = null;
  return {
    confirmedAtMs: async () => confirmedAtMs,
    noteTrusted: async (atMs) => {
      confirmedAtMs = atMs;
    },
    steppedToMs: async () => steppedToMs,
    noteStep: async (toMs) => {
      steppedToMs = toMs;
    },
  };
}
