/** Reports that the operating system's unattended update keeps failing, or was undone. */
import type { SystemUpdateFailure, UndoneSystemUpdate } from "../../ports/updateReport.ts";
import { type FoundFault, fault, sentence } from "./fault.ts";

/** The update is retried every hour, so a short outage of the network or the archive needs nobody's attention. */
const LASTING_MS = 2 * 86_400_000;

/** Returns a warning that counts once the failure has lasted. */
export function systemUpdateFaults(failure: SystemUpdateFailure | null): readonly FoundFault[] {
  if (failure === null) return [];
  return [fault("UPDATE_SYSTEM_FAILED", "warning", { ...textsOf(failure), afterMs: LASTING_MS })];
}

/** Returns a warning that counts at once. */
export function undoneUpdateFaults(undone: UndoneSystemUpdate | null): readonly FoundFault[] {
  return undone === null ? [] : [fault("UPDATE_SYSTEM_UNDONE", "warning", textsOf(undone))];
}

function textsOf({ what, why, next }: SystemUpdateFailure): Partial<FoundFault> {
  return { says: why ? `${sentence(what)} ${sentence(why)}` : sentence(what), ...(next && { next }) };
}
