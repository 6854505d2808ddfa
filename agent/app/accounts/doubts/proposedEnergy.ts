/**
 * Proposes energy that the ledger lacks, at the supplier's prices, so that the bills have it once.
 *
 * @source docs/reference/doubts.md, "Estimates"
 */

import type { DoubtCause } from "../../../api/printed/doubts.ts";
import { firstOfDate } from "../../../input/calendar.ts";
import { type Part, without } from "../bills/runParts.ts";
import { addFinding, type Finding, overlapsOf, type Span, UNKNOWN_SIZE } from "./findings.ts";
import {
  asPeriod,
  isPaidToOwnSupplier,
  type LedgerSearch,
  meterNames,
  type Owner,
  statedIn,
  supplierCharge,
  unstatedTimes,
} from "./ledgerSearch.ts";

/** The import less the export of some time, or null if it is not known. */
export type LackingEnergy = Span & { readonly wh: bigint | null };

/** @param isSale given if the energy of the other direction can be proposed separately */
export async function proposeEnergy(
  search: LedgerSearch,
  owner: Owner,
  cause: DoubtCause,
  lacking: LackingEnergy,
  isSale?: boolean,
): Promise<void> {
  const unstated = await unstatedTimes(search, owner, cause, lacking, meterNames(owner), isSale);
  for (const { part, meter, ...open } of unstated.filter(({ from }) => !isPaidToOwnSupplier(search, from)))
    for (const { time, figures } of await byEarlierAmounts(search, part, open)) {
      const known = { ...time, cause, times: [{ ...time, meter }] };
      addFinding(search.findings, part, { ...known, ...shareOf(search, lacking, time, part), ...figures });
    }
}

/** Returns the share of some energy that belongs to a time within it, and its value. */
export function shareOf(
  search: LedgerSearch,
  lacking: LackingEnergy,
  time: Span,
  part: Part,
): Pick<Finding, "isSale" | "wh" | "stake" | "proposed"> {
  if (lacking.wh === null) return { isSale: false, wh: null, stake: null, proposed: null };

  const wh = (lacking.wh * BigInt(time.to - time.from)) / BigInt(lacking.to - lacking.from);
  const isSale = wh < 0n;
  const stake = supplierCharge(search, time, isSale ? -wh : wh, isSale, part);
  return { isSale, wh, stake, proposed: stake };
}

/**
 * Divides a time by the amounts with which the treasurer may have corrected its energy already: an adjustment of
 * release 0.5.0, or a decision about uncounted energy. Their times wait, with no change proposed.
 */
export async function byEarlierAmounts(search: LedgerSearch, { account }: Part, open: Span) {
  const { time, genesis, adjustments } = search.source;
  const intervalOf = (day: string) => firstOfDate(time, day, genesis.intervalMs);
  const adjusted = adjustments.flatMap(({ days, decidesNoDoubt, ...one }) =>
    days && !decidesNoDoubt && one.account === account
      ? { from: intervalOf(days.from), to: intervalOf(days.to) }
      : [],
  );
  const decided = await statedIn(search, account, "uncounted", open.from);
  const corrected = [...adjusted, ...decided.flatMap(({ doubt, times }) => (doubt.cents === 0 ? [] : times))];

  return [
    ...without(asPeriod(open), corrected).map((span) => ({ time: span, figures: {} })),
    ...overlapsOf([open], corrected).map((span) => ({ time: span, figures: UNKNOWN_SIZE })),
  ];
}
