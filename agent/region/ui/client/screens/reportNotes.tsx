/** The notes that belong to every report of areas. */

import type { VNode } from "preact";
import type { AreasHead } from "../../../reports/reportsApi.ts";
import { Remark } from "../components.tsx";
import { t } from "../messages.ts";
import { dateAt } from "../times.ts";

/** Says which sums lack uploads, and which areas were logged. Today is nearly always pending, so it needs no note. */
export function ReportNotes({ pendingDays, loggedAreas, madeAt }: AreasHead): VNode {
  const pending = pendingDays.filter((day) => day < dateAt(Date.parse(madeAt)));
  return (
    <>
      {loggedAreas.length > 0 && <Remark>{t.loggedAreas(loggedAreas.join(", "))}</Remark>}
      {pending.length > 0 && <p class="quiet">{t.pendingDays(pending.length)}</p>}
    </>
  );
}

export function hasLoggedAreas({ loggedAreas }: AreasHead): boolean {
  return loggedAreas.length > 0;
}
