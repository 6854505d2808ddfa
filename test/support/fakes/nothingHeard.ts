/** The state of lost readings in a gateway that has lost none. */
import { intervalIndex } from "../../../agent/core/units.ts";
import { LostReadings } from "../../../agent/services/metering/lostReadings.ts";
import { eventLog } from "./eventLog.ts";

/** Returns that state for a gateway that has no neighbours and has already used a sequence number. */
export function nothingHeard(): LostReadings {
  return new LostReadings({
    outbox: { pending: () => [], nextSequence: () => 2, lastRelease: () => null },
    state: () => ({ nextInterval: intervalIndex(0) }),
    hasOthers: () => false,
    isAmnesiac: () => false,
    clock: { monotonicMs: () => 0 },
    logger: eventLog(),
  });
}
