/** Reports a site that lacks the second copy which it has chosen. */

import { MINUTE_MS } from "../../core/units.ts";
import type { SecondCopyState } from "../../ports/secondCopy.ts";
import { type FoundFault, fault } from "./fault.ts";

/** At a boot, the agent can start before the system has found the stick. It looks again after five minutes. */
const MISSING_MS = 6 * MINUTE_MS;

export function secondCopyFaults(state: SecondCopyState | null = null): readonly FoundFault[] {
  if (state === null) return [];
  switch (state.kind) {
    case "copied":
      return [];
    case "no-code":
      return [fault("BACKUP_NO_CODE", "warning")];
    case "no-witness":
      return [fault("BACKUP_NO_WITNESS", "warning")];
    case "missing":
      return [fault("BACKUP_STICK_MISSING", "warning", { afterMs: MISSING_MS })];
    case "full":
      return [fault("BACKUP_STICK_FULL", "warning")];
    case "newer":
      return [fault("BACKUP_STICK_NEWER", "warning")];
    case "failed": {
      const says = `The copy could not be written to the USB stick: ${state.why}.`;
      return [fault("BACKUP_STICK_FAILED", "warning", { says })];
    }
    default:
      return state satisfies never;
  }
}
