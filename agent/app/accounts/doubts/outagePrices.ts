/**
 * Finds the energy that a site's ledger has priced without knowing its source. While the main meter is silent, or a
 * plant together with another point, late energy costs the trade price. While the main meter and a plant are silent,
 * the other points buy from the supplier. The counters later show how much energy the supplier has really delivered.
 *
 * @source docs/reference/doubts.md, "Outages of a site"
 */

import { totalOf } from "../../../base/totalOf.ts";
import { greatest, least } from "../../../core/integers.ts";
import { priceSum } from "../../../core/market/priceRuns.ts";
import { policiesOver } from "../../../core/market/runOn.ts";
import { supplierPurchase } from "../../../core/market/settleWithHouse.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import {
  type ListedMeteringPoint,
  MAIN_METERING_POINT,
  meteringPointIdOf,
} from "../../../core/membership/meteringPoints.ts";
import { DAY_MS } from "../../../core/units.ts";
import { lateShares } from "../site/balances.ts";
import type { LateEvent } from "../site/dailySummary.ts";
import { ALL_TIME, daysIn, eventsOf, hasOwnSupplier, type SiteAccounts } from "../site/siteAccounts.ts";
import type { Run } from "../site/tally.ts";
import { addFinding, merged, overlapsOf, type Span } from "./findings.ts";
import {
  asPeriod,
  chargeFor,
  inCurrencyOf,
  type LedgerSearch,
  meterNames,
  ownerOf,
  unstatedTimes,
} from "./ledgerSearch.ts";
import { isMiscounted } from "./miscountedEnergy.ts";
import { advanceOf, countersOf } from "./usualEnergy.ts";

/** What a metering point took and delivered in some time, in Wh. */
type Flow = Span & { readonly point: MemberId; readonly taken: bigint; readonly delivered: bigint };

/**
 * Energy from the supplier that was charged at the trade price, and the most that it could be. Both are negative in the
 * opposite case.
 */
type Mispriced = Span & { readonly point: MemberId; readonly wh: bigint; readonly mostWh: bigint };

/** What is known about an outage once the late energy in it is judged. */
type Judged = {
  readonly lates: readonly LateEvent[];
  readonly timely: readonly Flow[];
  readonly undercharged: readonly Mispriced[];
};

/** What a kWh from the supplier costs more than one from the plant, and whether the counters allow a proposal. */
type Pricing = { readonly spread: bigint; readonly isCertain: boolean };

/** A daily summary is never longer, even when the clocks go back. */
const SUMMARY_MS = 2 * DAY_MS;

/** @param oldest an earlier run has judged the outages whose points had all returned before this interval */
export async function findOutagePrices(
  search: LedgerSearch,
  site: SiteAccounts,
  oldest: number,
): Promise<void> {
  // The late energy within another point's gap can be judged only after that gap, however old it is by then.
  const all = eventsOf(site, "late").filter(({ start }) => start.length > 0);
  const since = all.reduce((first, { from, to }) => (to > oldest ? Math.min(first, from) : first), oldest);
  const lates = all.filter(({ to }) => to > since);
  const outages = unrecordedTimes(site, lates);
  if (outages.length === 0) return;

  const late = lates.map((event) => flowOf(site, event.point, event));
  const timely = timelyFlows(site, outages);
  const purchases = latePurchases(site, since);

  // A time can be judged only once the main meter's energy in it is known.
  const known = [...late, ...timely].filter(({ point }) => point === MAIN_METERING_POINT);
  for (const outage of overlapsOf(outages, merged(known))) {
    const flows = [...within(late, outage), ...within(timely, outage)];
    // Without a plant, the ledger has charged all energy at the supplier's price.
    if (!hasPlant(site, outage, flows)) continue;

    // The energy of a wrong counter must not change the share of the other points.
    const miscounted = miscountedPoints(search, outage);
    const trusted = flows.filter(({ point }) => point === MAIN_METERING_POINT || !miscounted.has(point));
    const mostImported = totalOf(overlapping(known, outage), ({ taken }) => taken);
    const fromSupplier = supplierShare(trusted, mostImported);
    const undercharged = within(purchases, outage).map((flow) => ({
      ...flow,
      wh: fromSupplier(flow.taken),
      mostWh: flow.taken,
    }));
    const overcharged = overchargedIn(site, outage, { lates, timely, undercharged });

    // The supplier's share follows from the counters of the sources, but a credit from those of all points.
    const spread = meanSpread(search, outage);
    const hasWrongSource = [...miscounted].some(
      (point) => point === MAIN_METERING_POINT || maySupply(site.points.get(point)),
    );
    for (const energy of undercharged)
      await propose(search, site, energy, {
        spread,
        isCertain: !hasWrongSource && !miscounted.has(energy.point),
      });
    for (const energy of overcharged)
      await propose(search, site, energy, { spread, isCertain: miscounted.size === 0 });
  }
}

/** Returns the times for which the ledger has not recorded the house's own price. */
function unrecordedTimes(site: SiteAccounts, lates: readonly LateEvent[]): readonly Span[] {
  const plants = lates.filter(({ point }) => maySupply(site.points.get(point)));
  const beside = (plant: LateEvent) => lates.filter(({ point }) => point !== plant.point);
  return merged([
    ...lates.filter(({ point }) => point === MAIN_METERING_POINT),
    ...plants.flatMap((plant) => overlapsOf([plant], beside(plant))),
  ]);
}

/** No event records a retirement, so a plant that has left the ledger counts only while it has readings. */
function hasPlant(site: SiteAccounts, { to }: Span, flows: readonly Flow[]): boolean {
  return eventsOf(site, "listing")
    .flatMap(({ at, points }) => (at <= to ? points.filter(maySupply) : []))
    .map(({ name }) => meteringPointIdOf(name))
    .some((plant) => site.state.members.has(plant) || flows.some(({ point }) => point === plant));
}

function maySupply(point: ListedMeteringPoint | undefined): boolean {
  if (point === undefined || point.kind === "main") return false;
  return point.meters.some(({ role }) => role !== "consumption");
}

function miscountedPoints(search: LedgerSearch, outage: Span): ReadonlySet<MemberId> {
  const owners = [...search.reported.keys()].filter((keys) => isMiscounted(search, { keys }, outage));
  return new Set(owners.flatMap((keys) => [...keys]));
}

function flowOf({ points }: SiteAccounts, point: MemberId, run: Run): Flow {
  const counters = [...countersOf(points.get(point)?.meters.map(({ role }) => role) ?? []).entries()];
  const counted = (direction: bigint) =>
    totalOf(counters, ([at, { sign }]) => (sign === direction ? greatest(advanceOf(run, at), 0n) : 0n));
  return { point, from: run.from, to: run.to, taken: counted(1n), delivered: counted(-1n) };
}

/** Returns the energy that was settled on time on the days of some outages. */
function timelyFlows(site: SiteAccounts, outages: readonly Span[]): readonly Flow[] {
  const lead = Math.ceil(SUMMARY_MS / site.genesis.intervalMs);
  return merged(outages.map(({ from, to }) => ({ from: Math.max(from - lead, 0), to })))
    .flatMap((span) => daysIn(site, asPeriod(span)))
    .flatMap((day) => Object.entries(day.tallies()))
    .flatMap(([point, { runs }]) => runs.map((run) => flowOf(site, point as MemberId, run)));
}

/** Returns the late energy that the points have bought from the house. */
function latePurchases(site: SiteAccounts, since: number): readonly Flow[] {
  return lateShares(site, ALL_TIME)
    .filter(({ event }) => event.against === "house" && event.to > since)
    .map(({ event, from, to, wh }) => {
      const taken = greatest(wh - (event.sold?.wh ?? 0n), 0n);
      return { point: event.point, from, to, taken, delivered: 0n };
    });
}

function overlapping<Time extends Span>(times: readonly Time[], span: Span): readonly Time[] {
  return times.filter(({ from, to }) => from < span.to && span.from < to);
}

/** Returns the parts of some flows that lie in a span, as if each flow had been constant. */
function within(flows: readonly Flow[], span: Span): readonly Flow[] {
  return overlapping(flows, span).map((flow) => {
    const time = { from: Math.max(flow.from, span.from), to: Math.min(flow.to, span.to) };
    const part = (wh: bigint) => partIn(time, flow, wh);
    return { point: flow.point, ...time, taken: part(flow.taken), delivered: part(flow.delivered) };
  });
}

function partIn(time: Span, whole: Span, wh: bigint): bigint {
  return (wh * BigInt(time.to - time.from)) / BigInt(whole.to - whole.from);
}

/**
 * Returns a function that gives the supplier's part of some consumption, from all flows of an outage.
 *
 * @param mostImported the whole import of the main meter's flows, which can reach beyond the outage
 */
function supplierShare(flows: readonly Flow[], mostImported: bigint): (wh: bigint) => bigint {
  const main = flows.filter(({ point }) => point === MAIN_METERING_POINT);
  const behind = flows.filter(({ point }) => point !== MAIN_METERING_POINT);
  const metered = totalOf(behind, ({ taken }) => taken);
  const generated = totalOf(behind, ({ delivered }) => delivered);
  const kept = generated - totalOf(main, ({ delivered }) => delivered);

  // A day's mean import can be less than what the plants have left to the supplier in these hours, as at night.
  const meanImported = totalOf(main, ({ taken }) => taken);
  const imported = greatest(meanImported, least(metered - generated, mostImported));

  // The catch-up reading of a flat or of a plant may still be missing, so the larger of the two totals is the true one.
  const consumed = greatest(metered, imported + greatest(kept, 0n));
  return (wh) => (consumed === 0n ? 0n : (wh * imported) / consumed);
}

/** Divides a silent plant's energy that the ledger has sold as the supplier's among the points that were read meanwhile. */
function overchargedIn(
  site: SiteAccounts,
  outage: Span,
  { lates, timely, undercharged }: Judged,
): readonly Mispriced[] {
  const during = overlapping(lates, outage);
  const main = during.filter(({ point }) => point === MAIN_METERING_POINT);
  const plants = during.filter(({ point }) => maySupply(site.points.get(point)));
  const hidden = overlapsOf(main, plants);

  // The main meter's late purchase is its import less what the points have bought from the supplier on time.
  const remaining = totalOf(main, ({ wh, sold }) => wh - (sold?.wh ?? least(wh, 0n)));
  const oversold = totalOf(undercharged, ({ wh }) => wh) - remaining;

  // A main meter that has lost energy must not look like a larger plant.
  const ofPlants = plants.map((plant) => flowOf(site, plant.point, plant));
  const generated = hidden.flatMap((span) => within(ofPlants, span));
  const wh = least(
    oversold,
    totalOf(generated, ({ delivered }) => delivered),
  );

  const buyers = hidden.flatMap((span) => within(timely, span)).filter(({ taken }) => taken > 0n);
  const bought = totalOf(buyers, ({ taken }) => taken);
  const divided = greatest(least(wh, bought), 0n);
  return buyers.map((flow) => ({ ...flow, wh: -(divided * flow.taken) / bought, mostWh: -flow.taken }));
}

/** Returns the mean amount by which a kWh from the supplier costs more than one from the plant. */
function meanSpread({ policies, ledger }: LedgerSearch, { from, to }: Span): bigint {
  const deployed = policies.map((policy) => ({ policy }));
  const sum = priceSum(
    (first, last) =>
      policiesOver(deployed, first, last, ledger.context.genesis.intervalMs, ledger.head.series),
    from,
    to - 1,
    (step, policy) => supplierPurchase(step, policy) - least(step.trade, step.supplierSells),
  );
  return sum / BigInt(to - from);
}

/** The main meter can return after a flat's time was billed, so a bill records the times that it has dealt with. */
async function propose(
  search: LedgerSearch,
  site: SiteAccounts,
  energy: Mispriced,
  { spread, isCertain }: Pricing,
) {
  const owner = ownerOf(search, energy.point);
  const wholeWh = isCertain ? energy.wh : energy.mostWh;
  if (owner === undefined || wholeWh === 0n || hasOwnSupplier(site, energy.point, energy.to - 1)) return;

  const cause = "outage-price";
  for (const { part, ...time } of await unstatedTimes(search, owner, cause, energy, meterNames(owner))) {
    const wh = partIn(time, energy, wholeWh);
    const stake = inCurrencyOf(search, part, chargeFor(wh, spread, false), time.from);
    const figures = isCertain ? { wh, proposed: stake } : { wh: null, proposed: 0n };
    addFinding(search.findings, part, { ...time, cause, stake, ...figures, times: [time] });
  }
}
