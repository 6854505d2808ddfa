/** Puts the facts of late energy into words: its period and its priced energy. */

import type { LateView, LineView } from "../../../api/household/accounts.ts";
import { clock, kwh, price, signedAmount } from "../../shared/format.ts";
import { startOf } from "../calendar.ts";
import type { ValueRow } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { Live } from "../live.ts";

/**
 * Returns the time in which a line's energy flowed, with its dates. For late energy, that can be many days.
 *
 * @param dateOf formats the date of a time
 */
export function periodText({ street }: Live, line: LineView, dateOf: (ms: number) => string): string {
  const fromMs = startOf(street, line.late?.from ?? line.interval);
  const toMs = startOf(street, line.late?.to ?? line.interval + 1);

  // A period that ends at midnight belongs to the day before.
  return dateOf(fromMs) === dateOf(toMs - 1)
    ? `${dateOf(fromMs)}, ${clock(fromMs)}–${clock(toMs)}`
    : `${dateOf(fromMs)}, ${clock(fromMs)} – ${dateOf(toMs)}, ${clock(toMs)}`;
}

/** Returns the rows of the calculation, whose amounts add up to that of the line. */
export function lateRows({ parts, nettedWh }: LateView): readonly ValueRow[] {
  const { late, why } = laterTexts;
  const priced = parts.map(
    (part): ValueRow => [
      `${late.directions[part.direction]}: ${why.times(kwh(part.wh), price(part.price))}`,
      signedAmount(part.amount, 6),
    ],
  );
  return nettedWh === 0 ? priced : [...priced, [late.netted(kwh(nettedWh)), signedAmount(0, 6)]];
}
