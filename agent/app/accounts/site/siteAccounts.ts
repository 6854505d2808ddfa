/** The accounts of a site at one ledger height, and functions that query them. */

import { ZERO_HASH } from "../../../core/hash.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { LedgerContext } from "../../../core/ledger/state/context.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../core/ledger/state/transaction.ts";
import {
  accountNumber,
  HOUSE,
  isSiteAccount,
  isTenant,
  type SiteAccount,
} from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { resolveAliases } from "../../../core/membership/aliases.ts";
import type { GenesisBody } from "../../../core/membership/genesis.ts";
import { type ListedMeteringPoint, meteringPointIdOf } from "../../../core/membership/meteringPoints.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { type Tenancy, withTenancy } from "../../../core/site/tenancy.ts";
import { intervalIndex } from "../../../core/units.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";
import {
  type DailySummary,
  eventsIn,
  isIn,
  type Opening,
  type SiteEvent,
  type SupplierChange,
} from "./dailySummary.ts";

/** A site's daily summaries, events, tenancies and metering points at one ledger height. */
export type SiteAccounts = {
  readonly genesis: GenesisBody;
  readonly time: LocalTime;
  readonly state: LedgerState;
  /** The first interval that is known, or 0 if the accounts go back to the start of the site. */
  readonly since: number;
  readonly opening: Opening;
  /** Most of these are merged. Read them through {@link daysIn} or {@link summariesIn}. */
  readonly summaries: readonly DailySummary[];
  readonly events: readonly SiteEvent[];
  /** Every tenancy that was ever reported. */
  readonly tenancies: readonly Tenancy[];
  /** The times from which flats have their own supplier or no longer have one, oldest first. */
  readonly supplierChanges: readonly Omit<SupplierChange, "kind">[];
  /** Every metering point that has existed, with its plaintext name. */
  readonly points: ReadonlyMap<MemberId, ListedMeteringPoint>;
};

/** A period in which one account held one metering point. */
export type Stay = Period & { readonly point: MemberId; readonly account: SiteAccount };

/** The period that contains every interval. */
export const ALL_TIME: Period = { from: intervalIndex(0), to: intervalIndex(Number.MAX_SAFE_INTEGER) };

/**
 * Builds a site's accounts from its daily summaries and the ledger's state.
 *
 * @throws BillingError `BOOKS_GONE` if the first summary has no opening state
 */
export function siteAccountsOf(
  { context: { genesis }, time }: { readonly context: LedgerContext; readonly time: LocalTime },
  state: LedgerState,
  summaries: readonly DailySummary[],
): SiteAccounts {
  const opening = summaries[0]?.opening;
  if (!opening)
    throw new BillingError("BOOKS_GONE", { why: msg`the ledger has no blocks before its newest one` });
  const since = opening.points.length === 0 ? 0 : (summaries[0]?.from ?? 0);
  const listing: SiteEvent = { kind: "listing", height: 0, at: 0, points: opening.points };
  const events = clampEarlyMoves([listing, ...summaries.flatMap((summary) => summary.events)], since);
  const listed = eventsOf({ events }, "listing").flatMap(({ points }) => points);
  const points = new Map(
    listed.map((point) => [
      meteringPointIdOf(point.name),
      { ...point, name: resolveAliases(genesis, point.name) },
    ]),
  );
  const tenancies = eventsOf({ events }, "tenancy").reduce(withTenancy, opening.tenancies);

  // A household with its own gateway can have a source restriction for other reasons.
  const supplierChanges = [
    ...(opening.restricted ?? []).map((point) => ({ point, at: intervalIndex(0), hasOwnSupplier: true })),
    ...eventsOf({ events }, "supplier-change"),
  ].filter(({ point }) => points.has(point));
  return { genesis, time, state, since, opening, summaries, events, tenancies, supplierChanges, points };
}

/** Returns the accounts as they will be once the next block contains these steps. */
export function withSteps(siteAccounts: SiteAccounts, steps: readonly AccountStep[]): SiteAccounts {
  const { height, nextInterval } = siteAccounts.state;
  const content = { kind: "accounts", byCashier: false, steps } as const;
  const events = eventsIn({ signer: GRID_ADMIN, sequence: 0, content }, height + 1, nextInterval);
  const tenancies = eventsOf({ events }, "tenancy").reduce(withTenancy, siteAccounts.tenancies);
  return { ...siteAccounts, events: [...siteAccounts.events, ...events], tenancies };
}

/** Returns the events of one kind, in ledger order. A number that was left unused is no bill. */
export function eventsOf<Kind extends SiteEvent["kind"]>(
  { events }: Pick<SiteAccounts, "events">,
  kind: Kind,
) {
  return events.filter(
    (event): event is Extract<SiteEvent, { kind: Kind }> =>
      event.kind === kind && (event.kind !== "bill" || event.hash !== ZERO_HASH),
  );
}

/** Returns true if a metering point has its own supplier in interval `at`. No account pays for it then. */
export function hasOwnSupplier({ supplierChanges }: SiteAccounts, point: MemberId, at: number): boolean {
  return supplierChanges.findLast((one) => one.point === point && one.at <= at)?.hasOwnSupplier ?? false;
}

/** Returns the daily summaries that begin in a period. */
export function daysIn(
  { summaries }: Pick<SiteAccounts, "summaries">,
  period: Period,
): readonly DailySummary[] {
  return beginningIn(summaries, period, () => true);
}

/**
 * Returns summaries with the same sums as {@link daysIn}, but merged wherever possible. Each lies within one month,
 * and its metering points keep their holders throughout.
 */
export function summariesIn({ summaries, tenancies }: SiteAccounts, period: Period): readonly DailySummary[] {
  const cuts = [period.from, period.to, ...tenancies.map(({ from }) => from)];
  return beginningIn(summaries, period, ({ from, to }) => cuts.some((at) => from < at && at < to));
}

/** Returns the tenants' stays, clipped to a period. */
export function staysIn({ tenancies }: SiteAccounts, period: Period): readonly Stay[] {
  const moves = tenancies.filter(
    ({ point, account }, index) =>
      tenancies[index - 1]?.point !== point || tenancies[index - 1]?.account !== account,
  );
  return moves.flatMap(({ point, account, from: begin }, index) => {
    const next = moves[index + 1];
    const from = intervalIndex(Math.max(begin, period.from));
    const to = next?.point === point && next.from < period.to ? next.from : period.to;
    return from < to && account !== HOUSE ? [{ point, account, from, to }] : [];
  });
}

/** Returns every account that has existed, sorted by number, with the house last. */
export function accountsOf(siteAccounts: SiteAccounts): readonly SiteAccount[] {
  const named = [
    ...siteAccounts.tenancies.map(({ account }) => account),
    // A corrected move can leave an account with nothing but its bills.
    ...eventsOf(siteAccounts, "bill").map(({ account }) => account),
    ...siteAccounts.state.money.accounts.keys(),
  ];
  const tenants = [...new Set(named)].filter(isSiteAccount).filter(isTenant);
  return [...tenants.sort((one, other) => accountNumber(one) - accountNumber(other)), HOUSE];
}

/** Returns the part of a period that is settled and covered by summaries. */
export function settledPart({ summaries, state }: SiteAccounts, { from, to }: Period): Period {
  return {
    from: intervalIndex(Math.max(from, summaries[0]?.from ?? 0)),
    to: intervalIndex(Math.min(to, state.nextInterval)),
  };
}

/** Returns the plaintext name of a metering point, or its id if the point is unknown. */
export function pointName({ points }: SiteAccounts, point: MemberId): string {
  return points.get(point)?.name ?? point;
}

/** Formats the start of an interval in local time, as `2027-07-01` or `2027-07-01 10:15`. */
export function localText(
  { time, genesis }: Pick<SiteAccounts, "time"> & { readonly genesis: { readonly intervalMs: number } },
  interval: number,
): string {
  return time.textOf(interval * genesis.intervalMs).replace(/( 00:00)?:00$/, "");
}

function beginningIn(
  summaries: readonly DailySummary[],
  period: Period,
  needsDays: (merged: Period) => boolean,
): readonly DailySummary[] {
  return summaries
    .filter(({ from, to }) => from < period.to && to > period.from)
    .flatMap((summary) => (summary.days && needsDays(summary) ? summary.days() : [summary]))
    .filter(({ from }) => isIn(period, from));
}

/**
 * Adjusts moves that are dated before the accounts begin. The earlier charges are unknown and cannot be
 * recomputed, so such a move takes effect from its block, and the postings made for it count as ordinary
 * transfers.
 */
function clampEarlyMoves(events: readonly SiteEvent[], since: number): readonly SiteEvent[] {
  const early = new Set(
    eventsOf({ events }, "tenancy").flatMap(({ from, sequence }) => (from < since ? [sequence] : [])),
  );
  return events.map((event) => {
    if (event.kind === "tenancy" && early.has(event.sequence) && event.from < event.takenAt)
      return { ...event, from: event.takenAt };
    return event.kind === "book" && event.reason === "move" && early.has(event.sequence)
      ? { ...event, reason: "other" }
      : event;
  });
}
