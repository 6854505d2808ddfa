/** Reports a gateway whose neighbours do not hold its current backup. */

import type { OwnCopyView } from "../../api/copies.ts";
import { DAY_MS } from "../../core/units.ts";
import { type FoundFault, fault } from "./fault.ts";

export function copyFaults({ state }: OwnCopyView): readonly FoundFault[] {
  switch (state) {
    case "held":
    case "alone":
      return [];
    // The day leaves time for the setup, which shows the code at its end.
    case "no-code":
      return [fault("BACKUP_NO_CODE", "warning", { afterMs: DAY_MS })];
    case "newer":
      return [fault("BACKUP_COPY_NEWER", "warning")];
    case "waiting":
    case "too-large":
    case "failed":
      return [fault("BACKUP_NOT_HELD", "warning", { afterMs: DAY_MS })];
    default:
      return state satisfies never;
  }
}
