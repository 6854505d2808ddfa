/**
 * Prefers days to a total that they add up to, whichever was imported first. Only days can be divided between two bills.
 *
 * @source docs/reference/community.md, "Imports"
 */

import { TOTAL_TOLERANCE_MILLI_WH } from "../operator/operatorFile.ts";
import type { DailyAmount, DailyAmounts } from "./dailyAmounts.ts";
import { overlaps } from "./days.ts";
import { isProvisional } from "./memberEnergy.ts";
import type { OperatorValues, Series } from "./operatorValues.ts";

/** Returns the amounts of a file's series that are to be compared with the stored values. */
export function finestAmounts(series: Series & DailyAmounts, values: OperatorValues): readonly DailyAmount[] {
  const { amounts, span } = series;
  const totals = values.distinct(series, span).filter(({ from, to }) => to - from > 1);
  const divided = totals.filter((total) =>
    addsUp(
      amounts.filter((one) => overlaps(one, total)),
      total,
    ),
  );
  return amounts.flatMap((amount) => {
    const total = divided.find((one) => overlaps(one, amount));
    if (total !== undefined) return confirmedBy(total, amount);
    const stored = amount.to - amount.from > 1 ? values.distinct(series, amount) : [];
    if (!addsUp(stored, amount)) return amount;
    return isProvisional(amount) ? [] : stored.filter(isProvisional).map((one) => confirmedBy(amount, one));
  });
}

/** Returns true if several amounts, in the order of their days, have exactly the days and the energy of a total. */
function addsUp(parts: readonly DailyAmount[], total: DailyAmount): boolean {
  const milliWh = parts.reduce((sum, part) => sum + part.milliWh, 0);
  return (
    parts.length > 1 &&
    parts.every(({ from }, at) => from === (parts[at - 1]?.to ?? total.from)) &&
    parts.at(-1)?.to === total.to &&
    Math.abs(milliWh - total.milliWh) <= TOTAL_TOLERANCE_MILLI_WH
  );
}

/** A part is as final and as new as the total that agrees with it. */
function confirmedBy(total: DailyAmount, { from, to, milliWh, ...part }: DailyAmount): DailyAmount {
  const quality = isProvisional(part) ? total.quality : part.quality;
  const createdMs = Math.max(part.createdMs ?? 0, total.createdMs ?? 0) || null;
  return { from, to, milliWh, quality, createdMs };
}
