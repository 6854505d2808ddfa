/** Finds the movements that an entry of the history has recorded. A ledger may have refused them after the entry. */

import { groupsOf } from "../../../base/groupsOf.ts";
import type { Action, RecordedBooking } from "../../../config/stored/accountsHistory.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import { earliestDay, isMoney, type Movement, reversedBy, withoutReversed } from "../books/movement.ts";
import { areOnLedger } from "../moves/moveHistory.ts";

/** Returns the movement of each booking that is recorded and not reversed. */
export async function inForce(
  accounting: Accounting,
  bookings: readonly RecordedBooking[],
): Promise<readonly Movement[]> {
  return matching(withoutReversed(await movementsFor(accounting, bookings)), bookings);
}

export async function areReversed(
  accounting: Accounting,
  bookings: readonly RecordedBooking[],
): Promise<boolean> {
  const reversed = [...reversedBy(await movementsFor(accounting, bookings)).values()];
  return matching(reversed, bookings).length === bookings.length;
}

/** Returns false if the transactions of a reversal or of moves are not on the ledger. */
export async function hasTakenEffect(accounting: Accounting, action: Action): Promise<boolean> {
  if (action.kind === "recipients" && action.moved && accounting.kind === "site")
    return areOnLedger(accounting.site.siteAccounts, action.moved);
  if (action.kind !== "reversal" || accounting.kind === "community") return true;
  const { reversed, bookings } = action;
  const movements = await movementsFor(accounting, bookings);
  return (
    (await areReversed(accounting, reversed)) && matching(movements, bookings).length === bookings.length
  );
}

async function movementsFor(
  accounting: Accounting,
  bookings: readonly RecordedBooking[],
): Promise<readonly Movement[]> {
  return (await accounting.movements(earliestDay(bookings, todayOf(accounting)))).movements;
}

function matching(movements: readonly Movement[], bookings: readonly RecordedBooking[]): readonly Movement[] {
  const keyOf = ({ account, date, amount }: Movement) => `${account} ${date} ${-amount}`;
  const left = new Map(groupsOf(movements.filter(isMoney), keyOf).map((same) => [keyOf(same[0]), [...same]]));
  return bookings.flatMap(
    ({ account, date, microCoins }) => left.get(`${account} ${date} ${microCoins}`)?.shift() ?? [],
  );
}
