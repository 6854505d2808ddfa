/**
 * Finds what a street's ledger has charged for its time as a community, which no bill asks for.
 *
 * @source docs/reference/bills.md, "Which periods can be billed"
 */

import type { Dues } from "../../../core/ledger/reports/dues.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { IntervalIndex } from "../../../core/units.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { without } from "../bills/runParts.ts";
import { totalOf } from "../site/tally.ts";
import type { Household } from "./households.ts";
import { allPayments } from "./paymentsArchive.ts";
import { isHeld, sumParts } from "./periodCharges.ts";
import type { StreetAccounts } from "./streetAccounts.ts";

/**
 * Returns by how much those times have changed the balance of each account, in micro-coins. A time that has a bill
 * all the same is due, and is not counted. Neither is a time whose blocks are pruned.
 *
 * @param times the street's times as a community
 */
export async function communityCharges(
  street: StreetAccounts,
  issued: IssuedSeries,
  times: readonly Period[],
): Promise<ReadonlyMap<string, bigint>> {
  const charges = new Map<string, bigint>();
  if (times.length === 0) return charges;

  // The balances at both ends need only the blocks since the nearest snapshots, however long a time has lasted.
  const { payments } = await allPayments(street);
  const balanceAt = balanceReader(street);
  const held = times.map(({ from, to }) => ({
    from: isHeld(street, from) ? from : street.ledger.base.nextInterval,
    to,
  }));

  for (const household of street.households) {
    const { account } = household;
    let amount = 0n;
    for (const { from, to } of held.flatMap((time) => without(time, issued.current(account)))) {
      const paid = payments.filter(
        (one) => one.account === account && from <= one.interval && one.interval < to,
      );
      const change = (await balanceAt(household, to)) - (await balanceAt(household, from));
      amount += change - totalOf(paid, (one) => one.amount);
    }
    charges.set(account, amount);
  }
  return charges;
}

/** Returns a function that gives a household's balance before an interval, and reads each interval's blocks once. */
function balanceReader(street: StreetAccounts): (household: Household, at: IntervalIndex) => Promise<bigint> {
  const read = new Map<number, Dues>();
  return async ({ keys }, at) => {
    const dues = read.get(at) ?? (await sumParts(street, { from: at, to: at }, [])).dues;
    read.set(at, dues);
    return totalOf([...keys], (key) => dues.accounts.get(key)?.before ?? 0n);
  };
}
