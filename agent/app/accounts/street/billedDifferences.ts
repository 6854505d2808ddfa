/**
 * Finds what a street's bill must know about the final settlement outside its own period, and what it records.
 *
 * @source docs/reference/bills.md, "The final settlement"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { awaitedReadings } from "../../../core/ledger/final/awaitedReadings.ts";
import {
  type Difference,
  FINAL_SETTLEMENT_REVISION,
  type LateSpan,
} from "../../../core/ledger/reports/difference.ts";
import { changeOf } from "../../../core/ledger/reports/statementLine.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { laterInterval } from "../../../core/metering/interval.ts";
import { intervalIndex } from "../../../core/units.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import { lateEntriesIn } from "../lateEntries.ts";
import { mayHaveLateEnergy } from "../lateExcess.ts";
import { differencesIn, type WantedTime } from "./billedBlocks.ts";
import { type PartSums, sumParts } from "./periodCharges.ts";
import { openingState, type ReadAccounts } from "./streetAccounts.ts";
import { bearsDifference, movesBefore } from "./tenancies.ts";

/**
 * Adds the differences and moves of the unbilled time before each part, which the ledger's opening balance lacks. The
 * bill records them, because their blocks are pruned before its own.
 *
 * @param billed the parts that have a bill or get one
 */
export async function addOpeningDifferences(
  street: ReadAccounts,
  sums: readonly PartSums[],
  billed: readonly { readonly account: string; readonly from: number; readonly to: number }[],
): Promise<void> {
  const add = (own: PartSums, amount: bigint) => {
    own.openingDifferences += amount;
    own.opening += amount;
    own.closing += amount;
  };

  const held = street.ledger.base.nextInterval;
  const unread: (WantedTime & { readonly own: PartSums; readonly billedTo: number })[] = [];
  for (const own of sums) {
    const { household, kept, from: to } = own.part;
    const earlier = billed.filter(({ account, from }) => account === household.account && from < to);
    const billedTo = Math.max(0, ...earlier.map((one) => one.to));
    if (billedTo >= to) continue;

    // An issued bill's record holds until an earlier bill takes some of that time.
    const from = Math.max(own.since, household.from, billedTo);
    if (kept && (earlier.length === 0 || from < held)) {
      add(own, -BigInt(kept.finalSettlement?.openingMicroCoins ?? 0));
      continue;
    }

    const keys = new Set([...household.keys, ...(household.tenancy?.otherKeys ?? [])]);
    unread.push({ own, keys, from, to, billedTo });
  }

  const readable = unread.filter(({ from, to }) => Math.max(from, held) < to);
  const differences = await differencesIn(street, readable);
  for (const { own, keys, from, to, billedTo } of unread) {
    const ofHome = differences.filter(
      ({ member, booked }) => keys.has(member) && from <= booked && booked < to,
    );
    const borne = ofHome.filter((one) => bearsDifference(own.part.household, one));
    add(own, totalOf(borne, changeOf) + (await movedBefore(street, own, Math.max(billedTo, held), ofHome)));
  }
}

/**
 * Returns what dated moves add to the ledger's balance between an interval and a part.
 *
 * @param differences those of the home in that time
 */
async function movedBefore(
  street: ReadAccounts,
  { part: { household, from: to }, since }: PartSums,
  from: number,
  differences: readonly Difference[],
): Promise<bigint> {
  const { moves = [] } = household.tenancy ?? {};
  const until = Math.max(0, ...moves.map((one) => one.until));

  // A former household's last bill can be a year old. Only late energy moves after `until`, and it has differences.
  const late = differences.findLast(({ interval }) => interval < until);
  const period = {
    from: intervalIndex(Math.max(from, Math.min(to, ...moves.map((one) => one.since)))),
    to: intervalIndex(Math.min(to, Math.max(until, since, late ? late.booked + 1 : 0))),
  };
  return period.from < period.to
    ? ((await sumParts(street, period, [{ ...period, household }])).sums[0]?.moved ?? 0n)
    : 0n;
}

/** Returns {@link pendingAt} for the end of each part. */
export async function pendingByEnd(street: ReadAccounts, sums: readonly PartSums[]) {
  const pending = new Map<number, readonly LateSpan[]>();
  for (const end of new Set(sums.map(({ part }) => part.to))) pending.set(end, await pendingAt(street, end));
  return pending;
}

/**
 * Returns the times whose differences are booked from an interval on: those that still await readings, and those whose
 * readings have arrived since.
 */
async function pendingAt(street: ReadAccounts, interval: number): Promise<readonly LateSpan[]> {
  const { ledger, state, genesis } = street;
  const pending = [...awaitedReadings(state, genesis.intervalMs)];
  const first = await openingState(ledger, interval);
  if (!mayHaveLateEnergy(first, state)) return pending;

  for await (const { block } of readBlocks(ledger.source, first.height + 1, state.height)) {
    if (oldestOpen(block.header.from, genesis.intervalMs) > interval) break;
    for (const { correction, outage, booked } of lateEntriesIn(block))
      if (booked >= interval && outage.from < interval)
        pending.push({ member: correction.member, from: outage.from, to: laterInterval(outage.to, -1) });
  }
  return pending;
}

/**
 * Returns the fields with which a draft records its settlement and its moves. The correction of an earlier release's
 * bill has no final settlement.
 *
 * @param pending see {@link pendingAt}
 */
export function settlementFields(
  { genesis }: ReadAccounts,
  sums: PartSums,
  pending: readonly LateSpan[],
): Pick<Bill, "finalSettlement" | "offLedgerMicroCoins" | "moves" | "movedMicroCoins"> {
  const { part, since, differences, causes, estimatedWh, openingDifferences, moved } = sums;
  const moves = movesBefore(part.household, part.to);
  const unposted = openingDifferences + differences + moved;
  const offLedger = {
    ...(moves.length > 0 && { moves: [...moves] }),
    ...(moved !== 0n && { movedMicroCoins: `${-moved}` }),
    ...(unposted !== 0n && { offLedgerMicroCoins: `${-unposted}` }),
  };
  if (!Number.isFinite(since)) return offLedger;

  const neighbours = causes.get("neighbour-reading") ?? 0n;
  const hasOwn = [...causes.keys()].some((cause) => cause !== "neighbour-reading");

  const end = Math.min(part.to, part.household.to ?? part.to);
  const isProvisional = pending.some(({ from, to }) => from < end && to >= part.from);

  return {
    finalSettlement: {
      revision: FINAL_SETTLEMENT_REVISION,
      sinceMs: since * genesis.intervalMs,
      ...(hasOwn && { ownMicroCoins: `${neighbours - differences}` }),
      ...(neighbours !== 0n && { neighbourMicroCoins: `${-neighbours}` }),
      ...(estimatedWh !== 0n && { estimatedWh: Number(estimatedWh) }),
      ...(openingDifferences !== 0n && { openingMicroCoins: `${-openingDifferences}` }),
      // After a move, the posting also takes back the differences that another household bears.
      ...((causes.size > 0 || openingDifferences !== 0n || moves.length > 0) && { hasDifferences: true }),
      ...(sums.unchecked.length > 0 && { isIncomplete: true }),
      ...(isProvisional && { isProvisional: true }),
    },
    ...offLedger,
  };
}
