/** The notes that belong to every report of areas. */

import type { ComponentChildren } from "preact";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { AreasHead } from "../../../reports/reportsApi.ts";
import { notice } from "../components.tsx";
import { t } from "../messages.ts";
import { dateAt } from "../times.ts";

/** Says which sums lack uploads, and which areas were logged. Today is nearly always pending, so it needs no note. */
export function reportNotes({ pendingDays, loggedAreas, madeAt }: AreasHead): ComponentChildren {
  const pending = pendingDays.filter((day) => day < dateAt(Date.parse(madeAt)));
  return [
    loggedAreas.length > 0 && notice(t.loggedAreas(loggedAreas.join(", "))),
    pending.length > 0 && quiet(t.pendingDays(pending.length)),
  ];
}

export function hasLoggedAreas({ loggedAreas }: AreasHead): boolean {
  return loggedAreas.length > 0;
}
