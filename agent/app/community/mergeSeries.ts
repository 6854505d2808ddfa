/**
 * Decides which values of a file replace the stored ones.
 *
 * @source docs/reference/community.md, "Imports"
 */

import { msg } from "../../input/message.ts";
import { CommunityError } from "./communityError.ts";
import type { DailyAmount, DailyAmounts } from "./dailyAmounts.ts";
import { type DaySpan, daysIn, spanText } from "./days.ts";
import { finestAmounts } from "./finestAmounts.ts";
import { isProvisional } from "./memberEnergy.ts";
import type { OperatorValues, Series, SeriesChanges, Value } from "./operatorValues.ts";

/** What a file does to one series. */
export type Merge = SeriesChanges & {
  readonly added: readonly DailyAmount[];
  readonly replacing: readonly DailyAmount[];
  readonly replaced: readonly Value[];
  /** The values that equal the stored ones. A file that is stored keeps them too, so that they outlast a withdrawal. */
  readonly confirmed: SeriesChanges["amounts"];
  /** The days on which a different value, or a cancellation, stays in force. */
  readonly kept: readonly DaySpan[];
};

type File = { readonly name: string; readonly createdMs: number | null };

/** @throws CommunityError `COMMUNITY_INCOMPLETE` if the file would replace only a part of a total */
export function merged(
  file: File,
  series: Series & DailyAmounts,
  values: OperatorValues,
  isForced: boolean,
): Merge {
  const { point, direction } = series;
  const kept = [] as DaySpan[];
  const added = [] as DailyAmount[];
  const replacing = [] as DailyAmount[];
  const replaced = new Set<Value>();
  const equal = [] as DailyAmount[];
  for (const amount of finestAmounts(series, values)) {
    const stored = values.distinct(series, amount);
    const [only] = stored;
    const isSameEnergy =
      only?.from === amount.from && only.to === amount.to && only.milliWh === amount.milliWh;
    const better = stored.filter(
      (value) => isLater(value.createdMs, amount) || (isProvisional(amount) && !isProvisional(value)),
    );
    if (only === undefined && !isForced && isLater(values.withdrawnMs(series, amount), amount))
      kept.push(amount);
    else if (only === undefined) added.push(amount);
    else if (better.length > 0 && !isForced) kept.push(...(isSameEnergy ? [] : better));
    // A newer file that confirms a value takes it over, so that a file from the time between cannot replace it.
    else if (!isSameEnergy || only.quality !== amount.quality || amount.createdMs !== null) {
      replacing.push(amount);
      for (const value of stored) replaced.add(value);
    } else equal.push({ ...amount, createdMs: only.createdMs });
  }
  const covered = new Set(replacing.flatMap(daysIn));
  const cut = [...replaced].find((value) => daysIn(value).some((day) => !covered.has(day)));
  if (cut)
    throw new CommunityError("COMMUNITY_INCOMPLETE", {
      why: msg`metering point ${point} has a total ${spanText(cut)}, and ${file.name} would replace only a part of it`,
      fix: msg`import a file that covers all of these days`,
    });
  const amounts = asChanges([...added, ...replacing]);
  return {
    point,
    direction,
    amounts,
    added,
    replacing,
    replaced: [...replaced],
    kept,
    confirmed: asChanges(equal),
  };
}

/** A cancellation is also stored for days without a value, because their older values may be imported later. */
export function cancelled(
  file: File,
  series: Series & DailyAmounts,
  values: OperatorValues,
  isForced: boolean,
): Merge {
  const { point, direction, span } = series;
  const stored = values.distinct(series, series.span);
  const kept = stored.filter((value) => !isForced && isLater(value.createdMs, file));
  const replaced = stored.filter((value) => !kept.includes(value));
  const empty = values
    .of(series, span)
    .flatMap((value, at) => (value ? [] : { from: span.from + at, to: span.from + at + 1 }));
  const amounts = [...replaced, ...empty].map(({ from, to }) => [from, to, null, 0, file.createdMs] as const);
  return { point, direction, amounts, added: [], replacing: [], replaced, kept, confirmed: [] };
}

export function asChanges(amounts: readonly DailyAmount[]): SeriesChanges["amounts"] {
  return amounts.map(
    ({ from, to, milliWh, quality, createdMs }) => [from, to, milliWh, quality, createdMs] as const,
  );
}

/** Without both dates, the order of the imports decides. */
function isLater(storedMs: number | null, { createdMs }: Pick<File, "createdMs">): boolean {
  return storedMs !== null && createdMs !== null && storedMs > createdMs;
}
