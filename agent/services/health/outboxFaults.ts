/** Warns before the outbox is full, because the energy of the intervals after that can no longer be traded. */

import { CATCH_UP_PLACES, freePlaces } from "../../core/metering/outboxLimits.ts";
import { spanText } from "../../core/spanText.ts";
import type { OutboxEntry } from "../../ports/outbox.ts";
import { type FoundFault, fault } from "./fault.ts";

/** With one reading every 15 minutes, the remaining quarter leaves ten days to act. */
const FILLING_SHARE = 0.75;

/**
 * Returns the fault of an outbox that is full or nearly full.
 *
 * @param readingEveryMs the mean time between two readings, which is less than an interval on a site
 */
export function outboxFaults(pending: readonly OutboxEntry[], readingEveryMs: number): readonly FoundFault[] {
  const free = freePlaces(pending);
  if (free <= CATCH_UP_PLACES) return [fault("OUTBOX_FULL", "error")];
  if (pending.length < FILLING_SHARE * (pending.length + free)) return [];

  const says = `${pending.length} readings are waiting for a block, and the outbox will be full in about ${spanText(free * readingEveryMs)}. The energy after that is settled late, and is not traded.`;
  return [fault("OUTBOX_FILLING", "warning", { says })];
}
