/**
 * Decides what the reports may use of the totals of blocks before protocol version 6. Those totals are stored whole,
 * and do not say how many households have contributed to each figure.
 *
 * @source docs/reference/region/reports.md, "Totals of older blocks"
 */
import { PROVENANCES, type Provenance, UNDECLARED } from "../../core/market/provenance.ts";
import type { Roster } from "../../core/membership/roster.ts";
import { MIN_HOUSEHOLDS } from "../../core/region/blockTotals.ts";
import { DAY_MS, wh } from "../../core/units.ts";
import type { TimeRange } from "./days.ts";
import type { StoredInterval } from "./storedIntervals.ts";

/** With less, a day's sum minus its public intervals would come close to the totals of one interval. */
const LEAST_SUMMED_MS = DAY_MS / 2;

// biome-ignore format: one list
const HIDDEN_TOTALS = {
  generated: null, consumed: null, traded: null, price: null, uncovered: null, unsold: null,
  curtailed: null, orders: null, complied: null, exceeded: null,
} as const;

/** What replaces a stored sum that may contain such totals. A sum that is not listed is hidden. */
const SUMS_IF_HIDDEN: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ["streets", "withheld_streets", "covered_ms", "withheld_ms", "base_load", "fed_in"].map((kept) => [
      kept,
      kept,
    ]),
  ),
  generated: "fed_in",
  consumed: "base_load",
  fuel_undeclared: "base_load + fed_in",
  unrated_wh: "base_load + fed_in",
  generation_hidden_ms: "covered_ms",
  trade_hidden_ms: "covered_ms",
  curtailment_hidden_ms: "covered_ms",
};

/**
 * How many households may be missing before the figures of fewer than five show. It is negative if they always do.
 * `groups` is for generation, trade and curtailment, and `fuels` is for the fuels of what the members sell.
 */
export type Margin = Readonly<Record<"groups" | "fuels", number>>;

/** Returns the smallest margin of the rosters that were in force between two heights. */
export type MarginBetween = (fromHeight: number, toHeight: number) => Promise<Margin>;

/** Returns the margin of a roster. A common plant is no household, so it needs none. */
export function marginOf({ members }: Roster): Margin {
  const households = members.filter(({ point }) => (point?.kind ?? "flat") === "flat");
  // A household with only a grid meter can feed in, although nobody knows whether it has a generator.
  const fuelsOfEach = households.map(({ meters }): readonly (Provenance | null)[] => {
    const declared = meters.flatMap(({ role, fuel }) => (role === "generation" ? [fuel] : []));
    return declared.length === 0 && meters.some(({ role }) => role === "grid") ? [UNDECLARED] : declared;
  });
  const counts = PROVENANCES.map((fuel) => fuelsOfEach.filter((own) => own.includes(fuel)).length);
  const producers = fuelsOfEach.filter((own) => own.some((fuel) => fuel !== UNDECLARED)).length;
  const fewest = Math.min(...counts.filter((count) => count > 0));
  return {
    groups: (fewest === Infinity ? Infinity : producers) - MIN_HOUSEHOLDS,
    fuels: fewest - MIN_HOUSEHOLDS,
  };
}

/** Returns an interval as a report by interval may show it. */
export function shownInterval(interval: StoredInterval): StoredInterval {
  const { totals, isPublic } = interval;
  if (isPublic || totals === null) return interval;
  return withoutMembersFuels({ ...interval, totals: { ...totals, ...HIDDEN_TOTALS } });
}

/**
 * Returns the intervals of a street's day as its sums may use them. The totals of older blocks count only when the
 * day is complete, because the growth of a sum would show each interval.
 */
export async function summedIntervals(
  intervals: readonly StoredInterval[],
  { fromMs, untilMs, intervalMs }: TimeRange & { readonly intervalMs: number },
  marginBetween: MarginBetween,
): Promise<readonly StoredInterval[]> {
  const older = intervals.filter((one) => !one.isPublic && one.totals !== null && one.startMs >= fromMs);
  const first = older[0];
  const last = older.at(-1);
  const isComplete = intervals.some(({ startMs }) => startMs + intervalMs >= untilMs);
  if (!isComplete || first === undefined || last === undefined) return intervals.map(shownInterval);
  const margin = await marginBetween(first.height, last.height);
  const missingIn = ({ totals }: StoredInterval) => (totals?.measured ? totals.missing : Number.NaN);
  const safe = new Set(older.filter((one) => missingIn(one) <= margin.groups));
  if (safe.size * intervalMs < LEAST_SUMMED_MS) return intervals.map(shownInterval);
  const hasFuels = [...safe].every((one) => missingIn(one) <= margin.fuels);
  return intervals.map((one) => {
    if (!safe.has(one)) return shownInterval(one);
    return hasFuels ? one : withoutMembersFuels(one);
  });
}

/** Returns true if a day's sums from an earlier release may be shown although its intervals have been dropped. */
export async function areOlderSumsSafe(coveredMs: number, marginBetween: MarginBetween): Promise<boolean> {
  if (coveredMs < LEAST_SUMMED_MS) return false;
  const { groups, fuels } = await marginBetween(1, Number.MAX_SAFE_INTEGER);
  return groups >= 0 && fuels >= 0;
}

/** Returns the SQL that reads a column of `street_day` or `area_day`. */
export function shownSum(column: string): string {
  const hidden = SUMS_IF_HIDDEN[column] ?? "null";
  return hidden === column ? column : `case when is_public then ${column} else ${hidden} end`;
}

/** The SQL that reads the promise and the rewards of an interval. A promise of all or nothing shows no household. */
export const SHOWN_RESPONSE = `case when is_public or promised in (0, asked) then promised end as promised,
  case when is_public then rewards end as rewards`;

/** Keeps only the supplier's fuel, which the policy names. */
function withoutMembersFuels(interval: StoredInterval): StoredInterval {
  const { totals, policy } = interval;
  if (totals === null) return interval;
  const supplierFuel = policy?.supplierFuel ?? UNDECLARED;
  const sold = totals.fed_in + (totals.traded ?? 0);
  const fuels = PROVENANCES.flatMap((fuel) => {
    const energy = (fuel === supplierFuel ? totals.base_load : 0) + (fuel === UNDECLARED ? sold : 0);
    return energy === 0 ? [] : [[fuel, wh(BigInt(energy))] as const];
  });
  return { ...interval, fuels };
}
