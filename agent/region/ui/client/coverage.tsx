/** Says how much of the expected data a figure contains. */

import type { VNode } from "preact";
import type { Coverage } from "../../reports/reportsApi.ts";
import { Tile } from "./components.tsx";
import { count, share } from "./measures.ts";
import { t } from "./messages.ts";

export const WHOLE_PERMILLE = 1_000;

/** Returns the covered share from 0 to 1, or null if no data is expected. */
export function coveredShare({ coveredPermille }: Coverage): number | null {
  return coveredPermille === null ? null : coveredPermille / WHOLE_PERMILLE;
}

export function CoverageTile({ coverage }: { readonly coverage: Coverage }): VNode {
  const streets = t.streetsOf(count(coverage.streets), count(coverage.expectedStreets));
  const withheld = coverage.withheldStreets > 0 ? `, ${t.withholding(coverage.withheldStreets)}` : "";
  return <Tile name={t.coverage} value={share(coveredShare(coverage))} note={`${streets}${withheld}`} />;
}
