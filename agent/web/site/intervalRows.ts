/**
 * Lists an account's intervals and builds the proof of one. Neither reveals anything about a neighbour or
 * about a previous or later tenant.
 */

import { holdersAt, type LateShare, lateShares } from "../../app/accounts/site/balances.ts";
import type { Bookkeeper } from "../../app/accounts/site/bookkeeper.ts";
import { isIn } from "../../app/accounts/site/dailySummary.ts";
import { ALL_TIME, daysIn, pointName, type SiteAccounts } from "../../app/accounts/site/siteAccounts.ts";
import { rosterHistoryOf } from "../../app/ledger/reader/history.ts";
import type { StateSource } from "../../app/ledger/source.ts";
import { type IntervalRow, intervalRowOf, lateRowOf } from "../../app/statements/intervalRow.ts";
import { toHex } from "../../core/bytes.ts";
import { encode } from "../../core/codec.ts";
import { bodyPaths } from "../../core/ledger/blocks/bodyTree.ts";
import { buildProof } from "../../core/ledger/proofs/proofFile.ts";
import { type Subject, withPathsOf } from "../../core/ledger/proofs/shownFacts.ts";
import { type InclusionProof, inclusionProofOf } from "../../core/ledger/reports/inclusionProof.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { cborStreetTotals, streetLeaf } from "../../core/ledger/settlement/streetTotals.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { MAIN_METERING_POINT } from "../../core/membership/meteringPoints.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { height } from "../../core/units.ts";
import type { DayView, IntervalRowProof } from "./siteViews.ts";

/**
 * Returns the account's intervals and late energy for one day, in chronological order.
 *
 * @param day must start and end at boundaries of the daily summaries
 */
export async function intervalRowsIn(
  keeper: Bookkeeper,
  siteAccounts: SiteAccounts,
  account: SiteAccount,
  day: Period,
): Promise<DayView["quarters"]> {
  const quarters = lateShares(siteAccounts, day)
    .filter((share) => share.account === account && share.isCharged)
    .map((share) => ({
      ...lateRowOf(share, share.event.height, share.event.point),
      isProvable: isWhole(share),
    }));
  for (const summary of daysIn(siteAccounts, day)) {
    const points = [...holdersAt(siteAccounts, summary.from)].flatMap(([point, holder]) =>
      holder === account && point !== MAIN_METERING_POINT ? [point] : [],
    );
    if (points.length === 0) continue;
    for await (const { block, stored } of keeper.blocks(summary.first, summary.last)) {
      const intervals = block.body.intervals.filter(({ interval }) => isIn(summary, interval));
      const read = intervals.flatMap((settled) =>
        points.flatMap((point) => intervalRowOf(settled, stored.height, point) ?? []),
      );
      quarters.push(...read.map((quarter) => ({ ...quarter, isProvable: true })));
    }
  }
  return quarters
    .sort((one, other) => one.from - other.from)
    .map((quarter) => ({ ...quarter, name: pointName(siteAccounts, quarter.point) }));
}

/** Builds the proof of one row. Returns null if the row does not belong to the account. */
export async function proofOfRow(
  keeper: Bookkeeper,
  siteAccounts: SiteAccounts,
  account: SiteAccount,
  { point, height: at, from }: Pick<IntervalRow, "point" | "height" | "from">,
): Promise<Omit<IntervalRowProof, "genesis"> | null> {
  const { block, stored } = await keeper.block(at);
  const settled = block.body.intervals.find(({ interval }) => interval === from);
  const isOwn = settled
    ? holdersAt(siteAccounts, from).get(point) === account
    : lateShares(siteAccounts, ALL_TIME).some(
        (one) => one.account === account && one.event.point === point && one.from === from && isWhole(one),
      );
  if (!isOwn) return null;
  const keys = new Set([point]);
  const whole = inclusionProofOf(block, keys);
  const subject: Subject = settled
    ? { kind: "statement", period: { from, to: laterInterval(from, 1) } }
    : { kind: "reading", interval: from };
  const kept = {
    keys,
    inclusionProofs: [settled ? energyAlone(whole) : whole],
    certificate: stored.certificate,
    rosterHistory: await fullRosterHistory(keeper.ledger),
  };
  const totals = settled?.totals && {
    encoded: toHex(encode(cborStreetTotals(settled.totals))),
    path: bodyPaths(block)(streetLeaf(from, settled.totals)).map(
      ({ isLeft, hash }) => [isLeft, toHex(hash)] as const,
    ),
  };
  return { proof: toHex(buildProof(keeper.place.context, subject, kept)), totals: totals ?? null };
}

/**
 * Returns true if the share covers the whole catch-up reading. A reading that was divided between tenants
 * cannot be proven, because it would reveal the other tenant's part.
 */
function isWhole({ from, to, event }: LateShare): boolean {
  return from === event.from && to === event.to;
}

/** Removes late energy, charges and transactions from the proof, because they may concern a former tenant. */
function energyAlone(whole: InclusionProof): InclusionProof {
  const { header, body } = whole.block;
  const intervals = body.intervals.map(({ charges: _, ...settled }) => settled);
  return withPathsOf(
    { ...whole, block: { header, body: { ...body, late: [], transactions: [], intervals } } },
    whole,
  );
}

async function fullRosterHistory(source: StateSource): Promise<readonly Uint8Array[]> {
  const rosterHistory: Uint8Array[] = [];
  for await (const change of rosterHistoryOf(source, height(0), Infinity)) rosterHistory.push(change.entry);
  return rosterHistory;
}
