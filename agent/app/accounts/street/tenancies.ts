/**
 * Applies the days of moves to a street's households. The ledger charges a home's energy to the household whose gateway
 * was the member, whereas a bill charges the one that lived there.
 *
 * @source docs/reference/bills.md, "Moves in a street"
 */

import { isDeepStrictEqual } from "node:util";
import type { Bill } from "../../../api/printed/bills.ts";
import type { StreetMove } from "../../../config/stored/streetMovesFile.ts";
import { MAX_INTERVALS_PER_BLOCK } from "../../../core/ledger/blocks/block.ts";
import type { Difference } from "../../../core/ledger/reports/difference.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { ACTIVE_AFTER } from "../../../core/ledger/state/pendingChange.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import { nullIfLost } from "../bills/billFiles.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { ALL_TIME } from "../site/siteAccounts.ts";
import type { Household } from "./households.ts";

/** Gives the households the days of these moves, in place of any that they had. */
export function withMoves(
  dated: readonly Household[],
  moves: readonly StreetMove[],
  intervalMs: number,
): readonly Household[] {
  const households = dated.map((one) => one.tenancy?.undated ?? one);
  const named = (...accounts: readonly string[]) =>
    households.filter(({ account }) => accounts.includes(account));
  const sinceOf = ({ former, next, atMs }: StreetMove) =>
    Math.min(atMs / intervalMs, named(former)[0]?.to ?? Infinity, named(next)[0]?.from ?? Infinity);

  // A membership begins later than its `from` if blocks settled several intervals while it joined.
  const untilOf = ({ next, atMs }: StreetMove) =>
    Math.max(atMs / intervalMs, (named(next)[0]?.from ?? 0) + ACTIVE_AFTER * MAX_INTERVALS_PER_BLOCK);

  return households.map((undated) => {
    const ofHome = movesOfHome(moves, undated.account);
    if (ofHome.length === 0) return undated;

    const from = (ofHome.find(({ next }) => next === undated.account)?.atMs ?? -Infinity) / intervalMs;
    const to = (ofHome.find(({ former }) => former === undated.account)?.atMs ?? Infinity) / intervalMs;
    const others = named(...ofHome.flatMap(({ former, next }) => [former, next])).filter(
      (one) => one !== undated,
    );
    return {
      ...undated,
      ...(Number.isFinite(from) && { from }),
      ...(Number.isFinite(to) && { to }),
      tenancy: {
        from,
        to,
        otherKeys: new Set(others.flatMap(({ keys }) => [...keys])),
        moves: ofHome.map((move) => ({ move, since: sinceOf(move), until: untilOf(move) })),
        undated,
      },
    };
  });
}

/** Returns the time in which a dated move can give a household charges, or take them from it. */
export function movedStays({ from, to, tenancy }: Household): readonly Period[] {
  if (tenancy === undefined) return [];
  const end = Math.max(to ?? ALL_TIME.to, tenancy.undated.to ?? 0);
  return [{ from: intervalIndex(from), to: intervalIndex(end) }];
}

/** Returns true if a household pays for its home's energy of an interval. */
export function paysFor({ tenancy }: Household, interval: number): boolean {
  return tenancy === undefined || (tenancy.from <= interval && interval < tenancy.to);
}

/** Returns true if a difference of the final settlement belongs to a household. */
export function bearsDifference(household: Household, { member, interval }: Difference): boolean {
  const isOfHome = household.keys.has(member) || household.tenancy?.otherKeys.has(member) === true;
  return isOfHome && paysFor(household, interval);
}

/** Returns the moves that can change a household's bill for the time before an interval. */
export function movesBefore({ tenancy }: Household, end: number): readonly StreetMove[] {
  return tenancy?.moves.flatMap(({ move, since }) => (since < end ? move : [])) ?? [];
}

/** Returns true if a bill for the time before an interval was issued with other moves than apply today. */
export function hasOtherMoves(bill: Bill, household: Household, end: number): boolean {
  return !isDeepStrictEqual(bill.moves ?? [], movesBefore(household, end));
}

/** Returns a household's recent bills before an interval that were issued with other moves than apply today. */
export async function billsWithOtherMoves(
  issued: IssuedSeries,
  household: Household,
  before: number,
): Promise<readonly BillEntry[]> {
  const entries = issued.current(household.account).filter(({ from }) => from < before);
  const bills = (await issued.recent(entries).catch(nullIfLost)) ?? [];
  return entries.filter(({ number, to }) =>
    bills.some((bill) => bill.number === number && hasOtherMoves(bill, household, to)),
  );
}

/** Returns the moves that link an account with the earlier and later households of its home. */
function movesOfHome(moves: readonly StreetMove[], account: string): readonly StreetMove[] {
  const accounts = new Set([account]);
  // The loop also visits the accounts that it adds.
  for (const known of accounts)
    for (const { former, next } of moves)
      if (former === known || next === known) accounts.add(former).add(next);
  return moves.filter(({ next }) => accounts.has(next));
}
