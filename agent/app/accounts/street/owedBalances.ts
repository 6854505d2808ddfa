/**
 * Computes what each household of a street owes now. That differs from the ledger's balance by the street's time as a
 * community, which no bill asks for, and by what the bills have charged beyond the ledger.
 *
 * @source docs/reference/bills.md, "Which periods can be billed"
 */

import { totalOf } from "../../../base/totalOf.ts";
import { isAgentError } from "../../../core/errors.ts";
import type { Dues } from "../../../core/ledger/reports/dues.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { type IntervalIndex, intervalIndex } from "../../../core/units.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { byAccount } from "../books/accountRecords.ts";
import { unpostedAmounts } from "../books/offLedger.ts";
import type { Household } from "./households.ts";
import { allPayments } from "./paymentsArchive.ts";
import { sumParts } from "./periodCharges.ts";
import { balanceWithWaiting, type StreetAccounts } from "./streetAccounts.ts";
import { movementOf } from "./streetPayments.ts";

/**
 * Returns the balance of each account in micro-coins. A debt is negative.
 *
 * @param times the street's times as a community
 */
export async function owedBalances(
  street: StreetAccounts,
  issued: IssuedSeries,
  times: readonly Period[],
): Promise<ReadonlyMap<string, bigint>> {
  const { households, ledger, settings } = street;
  const balances = new Map(households.map((one) => [one.account, balanceWithWaiting(street, one)]));
  const known =
    times.length + issued.entries.length > 0 ? await allPayments(street).catch(nullIfDamaged) : null;
  if (known === null) return balances;

  const movementsOf = byAccount(known.payments.map((one) => movementOf(street, one)));
  const balanceAt = balanceReader(street);
  for (const household of households) {
    // The newest bill records by how much it differs from the ledger, which covers all time up to its end.
    const { account } = household;
    const unposted = await unpostedAmounts(issued, [account], movementsOf, settings);
    let balance = balanceWithWaiting(street, household) - totalOf(unposted, ({ amount }) => amount);

    // The balances at both ends of a later time need only the blocks since the nearest snapshots.
    const start = Math.max(issued.current(account).at(-1)?.to ?? 0, ledger.base.nextInterval);
    for (const { to, ...time } of times.filter((one) => one.to > start)) {
      const from = intervalIndex(Math.max(time.from, start));
      const paid = known.payments.filter(
        (one) => one.account === account && from <= one.interval && one.interval < to,
      );
      const change = (await balanceAt(household, to)) - (await balanceAt(household, from));
      balance -= change - totalOf(paid, ({ amount }) => amount);
    }
    balances.set(account, balance);
  }
  return balances;
}

/** The list of accounts must open although the archive of payments is damaged. Its screen reports the damage. */
function nullIfDamaged(error: unknown): null {
  if (isAgentError(error) && error.code === "CLI_FILE_UNREADABLE") return null;
  throw error;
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
