/**
 * Finds the doubts about a site's new bills. It reads the daily summaries, and blocks only for the time of a doubt.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import type { DoubtCause } from "../../../api/printed/doubts.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { greatest } from "../../../core/integers.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { MAIN_METERING_POINT, meteringPointIdOf } from "../../../core/membership/meteringPoints.ts";
import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { isLargeDifference } from "../../../core/site/largeDifference.ts";
import { holderAt } from "../../../core/site/tenancy.ts";
import type { Part } from "../bills/runParts.ts";
import { limitedEnergyIn } from "../lateEntries.ts";
import { siteLateExcess } from "../lateExcess.ts";
import { type LateShare, lateShares } from "../site/balances.ts";
import type { DailySummary } from "../site/dailySummary.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import {
  ALL_TIME,
  daysIn,
  eventsOf,
  hasOwnSupplier,
  type SiteAccounts,
  staysIn,
  summariesIn,
} from "../site/siteAccounts.ts";
import { type Run, sumOf, type Tally } from "../site/tally.ts";
import { findMissingMarketPrices, findMissingPrices } from "./doubtfulPrices.ts";
import { addFinding, type Finding, type Findings, isWithin, merged } from "./findings.ts";
import {
  asPeriod,
  chargeFor,
  type LedgerSearch,
  ledgerSearch,
  type Owner,
  ownerOf,
  partOf,
  type SearchedRun,
  type SearchedSource,
  supplierCharge,
} from "./ledgerSearch.ts";
import { findLimitedEnergy } from "./limitedEnergy.ts";
import { findMiscountedEnergy, readReports } from "./miscountedEnergy.ts";
import { findMissingCounters } from "./missingCounters.ts";
import { firstMovedOnSite, withMovedTimes } from "./movedTimes.ts";
import { findMovesInOutages } from "./movesInOutages.ts";
import { findOutagePrices } from "./outagePrices.ts";
import { findUnsettledGaps } from "./unsettledGaps.ts";

type Site = Pick<OpenAccounts, "keeper" | "siteAccounts">;

/** These causes change nothing for a tenant who pays a fixed price for what the own meter has counted. */
const OF_LEDGER_PRICES: readonly DoubtCause[] = [
  "metering-difference",
  "late-price",
  "outage-price",
  "no-prices",
  "no-market-prices",
];
/** The amounts of these causes are the price of their energy. */
const OF_ENERGY: readonly DoubtCause[] = [
  "above-rating",
  "export-above-rating",
  "unsettled-gap",
  "missing-counter",
  "move-in-outage",
];

export async function siteFindings(site: Site, source: SearchedSource, run: SearchedRun): Promise<Findings> {
  const firstMoved = firstMovedOnSite.bind(null, site.siteAccounts, source);
  const findings = await withMovedTimes(firstMoved, source, run, searchSite.bind(null, site));
  return new Map([...findings].map(([part, own]) => [part, own.flatMap((one) => atOwnPrice(part, one))]));
}

/** With `basis: registers`, the house bears every difference between the ledger and the fixed price. */
function atOwnPrice({ settings }: Part, finding: Finding): readonly Finding[] {
  const { cause, wh, isSale = false } = finding;
  if (settings.basis !== "registers") return [finding];
  if (OF_LEDGER_PRICES.includes(cause)) return [];
  if (!OF_ENERGY.includes(cause) || wh === null) return [finding];

  const lacking = cause === "above-rating" ? -wh : greatest(wh, -wh);
  const stake = chargeFor(lacking, microCoinsOf(settings.price ?? "0"), isSale);
  return [{ ...finding, stake, proposed: stake }];
}

async function searchSite(site: Site, source: SearchedSource, run: SearchedRun): Promise<Findings> {
  const { keeper, siteAccounts } = site;
  const owners = [...siteAccounts.points.keys()].map(
    (point): Owner => ({
      keys: new Set([point]),
      staysIn: (span) => staysIn(siteAccounts, asPeriod(span)).filter((stay) => stay.point === point),
    }),
  );
  const search = await ledgerSearch({ ledger: await keeper.states(), owners }, source, run);
  if (search === null) return new Map();

  const named = new Map([...siteAccounts.points].map(([id, { name }]) => [name, ownerOf(search, id)]));
  readReports(search, keeper.place.dataDirectory, (name) => named.get(name));

  for (const limited of eventsOf(siteAccounts, "limited")) findLimitedEnergy(search, limited);
  for (const day of merged(search.scopes).flatMap((span) => daysIn(siteAccounts, asPeriod(span)))) {
    findMeteringDifference(search, siteAccounts, day);
    if (!day.hasLimits) await findLimitsInBlocks(search, site, day);
  }

  // The ledger gives up a gap within 35 days of its end, so the run for an earlier period has found the older ones.
  const since =
    oldestOpen(asPeriod(merged(search.scopes)[0] ?? ALL_TIME).from, source.genesis.intervalMs) - 1;
  await findGaps(search, siteAccounts, since);
  await findMovesInOutages(withUnbilledTimes(search), siteAccounts, since);
  await findOutagePrices(withUnbilledTimes(search), siteAccounts, since);
  await findLatePrices(search, site);
  await findMiscountedEnergy(search);
  await findMissingPrices(search);
  await findMissingMarketPrices(search);
  return search.findings;
}

/** A tenant whose meter was silent until the move may have had nothing to bill, so the next part answers for that time. */
function withUnbilledTimes(search: LedgerSearch): LedgerSearch {
  const { issued, since } = search.source;
  const scopes = search.scopes.map((scope) => {
    const { account } = scope.part;
    const others = [
      ...issued.current(account),
      ...search.scopes.filter(({ part }) => part.account === account),
    ];
    const ends = others.flatMap(({ to }) => (to <= scope.from ? to : []));
    return { ...scope, from: Math.min(scope.from, Math.max(since, ...ends)) };
  });
  return { ...search, scopes };
}

/** The summary of an earlier release lacks the limited energy, so it comes from the blocks that are left. */
async function findLimitsInBlocks(search: LedgerSearch, { keeper }: Site, day: DailySummary): Promise<void> {
  const first = Math.max(day.first, search.ledger.base.height + 1);
  if (first > day.last) return;
  for await (const { block } of keeper.blocks(first, day.last))
    for (const limited of limitedEnergyIn(block))
      if (isWithin(day, limited.booked)) findLimitedEnergy(search, limited);
}

/** The house bears the difference while a meter is silent, so only the shares of the other points count. */
function findMeteringDifference(search: LedgerSearch, { tenancies }: SiteAccounts, day: DailySummary): void {
  const { from, to } = day;
  const tallies = (Object.entries(day.tallies()) as [MemberId, Tally][]).filter(
    ([point]) => point !== MAIN_METERING_POINT,
  );
  const shared = totalOf(tallies, ([, { sums }]) => sums.gap?.wh ?? 0n);
  const consumed = totalOf(tallies, ([, { sums }]) => greatest(sums.metered?.wh ?? 0n, 0n));
  if (!isLargeDifference(shared, consumed)) return;

  for (const [point, { sums }] of tallies) {
    const part = partOf(search, holderAt(tenancies, point, from), from);
    const { wh = 0n } = sums.gap ?? {};
    const bought = sumOf([sums.local ?? [], sums.supplier ?? []].flat());
    const stake = bought.wh > 0n ? (wh * bought.amount) / bought.wh : supplierCharge(search, day, -wh, false);
    if (wh !== 0n)
      addFinding(search.findings, part, {
        from,
        to,
        cause: "metering-difference",
        wh,
        stake,
        proposed: stake,
      });
  }
}

/** Only late energy from the supplier has the least favourable prices, and so an excess. */
async function findLatePrices(search: LedgerSearch, site: Site): Promise<void> {
  const { siteAccounts } = site;
  const isFromSupplier = ({ event, account }: LateShare) => event.against !== "house" && account !== HOUSE;
  for (const period of search.held
    .map(asPeriod)
    .filter((one) => lateShares(siteAccounts, one).some(isFromSupplier)))
    for (const { account, fromMs, toMs, microCoins } of await siteLateExcess(site, period)) {
      const from = fromMs / siteAccounts.genesis.intervalMs;
      const to = toMs / siteAccounts.genesis.intervalMs;
      const finding = {
        from,
        to,
        cause: "late-price",
        wh: null,
        stake: -microCoins,
        proposed: -microCoins,
      } as const;
      addFinding(search.findings, partOf(search, account, to - 1), finding);
    }
}

async function findGaps(search: LedgerSearch, siteAccounts: SiteAccounts, since: number): Promise<void> {
  const { points, state } = siteAccounts;
  const runs = new Map([...points.keys()].map((point): [MemberId, Run[]] => [point, []]));
  for (const summary of summariesIn(siteAccounts, ALL_TIME))
    for (const [point, tally] of Object.entries(summary.tallies()) as [MemberId, Tally][])
      runs.get(point)?.push(...tally.runs);
  const lates = eventsOf(siteAccounts, "late").filter(({ start }) => start.length > 0);
  for (const late of lates) runs.get(late.point)?.push(late);

  for (const [point, own] of runs) {
    const owner = ownerOf(search, point);
    const roles = points.get(point)?.meters.map(({ role }) => role) ?? [];
    const expectedTo = state.members.has(point) ? 0 : retirementOf(siteAccounts, point, own);
    if (owner === undefined) continue;

    const settled = { owner, roles, runs: own, expectedTo };
    await findUnsettledGaps(search, settled, since);
    const catchUps = lates.filter(
      (late) => late.point === point && late.to > since && !hasOwnSupplier(siteAccounts, point, late.from),
    );
    await findMissingCounters(search, settled, catchUps, async (at) => rolesBefore(siteAccounts, point, at));
  }
}

function rolesBefore(siteAccounts: SiteAccounts, point: MemberId, interval: number): readonly MeterRole[] {
  const listing = eventsOf(siteAccounts, "listing").findLast(({ at }) => at < interval);
  const meters = listing?.points.find(({ name }) => meteringPointIdOf(name) === point)?.meters ?? [];
  return meters.map(({ role }) => role);
}

/** Returns the interval from which a point was no longer listed. */
function retirementOf(siteAccounts: SiteAccounts, point: MemberId, runs: readonly Run[]): number {
  const listings = eventsOf(siteAccounts, "listing");
  const last = listings.findLastIndex(({ points }) =>
    points.some(({ name }) => meteringPointIdOf(name) === point),
  );
  return listings.slice(last + 1).find(({ at }) => runs.every(({ to }) => to <= at))?.at ?? 0;
}
