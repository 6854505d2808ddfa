/** Finds the metering points of an operator's files that no member holds, so that the treasurer can add them. */

import type { OperatorImportPreview } from "../../api/printed/community.ts";
import { parseTenantText } from "../accounts/site/typedValues.ts";
import type { PointSeries } from "../operator/operatorFile.ts";
import type { Community } from "./community.ts";
import { type DaySpan, dateOfDay } from "./days.ts";
import { holderFinder } from "./memberEnergy.ts";
import type { OperatorValues } from "./operatorValues.ts";

/** A form with more rows is slow. The next preview offers the rest. */
const MAX_OFFERED = 500;

const ALL_DAYS = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

/** @param values the stored values together with those of the files */
export function offeredPoints(
  { members, firstDay }: Community,
  values: OperatorValues,
  span: DaySpan,
  read: readonly PointSeries[],
): OperatorImportPreview["offered"] {
  const holdersOf = holderFinder(members);
  const names = new Map(read.flatMap(({ point, holder }) => (holder ? [[point, holder]] : [])));
  const offered = values.series.flatMap((series) => {
    const unheld = values
      .distinct(series, span)
      .filter((value) => value.to > firstDay && holdersOf(series, value).length === 0);
    // An operator may go on listing a former member's point with zeros.
    const isNew = holdersOf(series, ALL_DAYS).length === 0;
    const first = unheld.find(({ milliWh }) => isNew || milliWh !== 0);
    if (first === undefined) return [];
    const later = holdersOf(series, { ...ALL_DAYS, from: first.from }).flatMap(({ from }) => from ?? []);
    const name = parseTenantText(names.get(series.point) ?? "");
    const days = { from: dateOfDay(first.from), to: later.sort()[0] ?? null };
    return { ...series, name: "value" in name ? name.value : "", ...days };
  });
  return offered.slice(0, MAX_OFFERED);
}
