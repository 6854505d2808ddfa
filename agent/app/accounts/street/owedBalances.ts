/** Collects the facts for each household's current balance from the treasurer's accounts. */

import { totalOf } from "../../../base/totalOf.ts";
import { isAgentError } from "../../../core/errors.ts";
import type { Difference } from "../../../core/ledger/reports/difference.ts";
import type { Dues } from "../../../core/ledger/reports/dues.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { changeOf } from "../../../core/ledger/reports/statementLine.ts";
import { type IntervalIndex, intervalIndex } from "../../../core/units.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { byAccount } from "../books/accountRecords.ts";
import { conversionSince } from "../books/offLedger.ts";
import { mayHaveLateEnergy } from "../lateExcess.ts";
import { differencesIn } from "./billedBlocks.ts";
import { currentBalance } from "./currentBalance.ts";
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
  const hasOnlyLedger =
    times.length + issued.entries.length === 0 && !mayHaveLateEnergy(ledger.base, ledger.head);
  const known = hasOnlyLedger ? null : await allPayments(street).catch(nullIfDamaged);
  if (known === null) return balances;

  const paymentsOf = byAccount(known.payments);
  const balanceAt = balanceReader(street);
  const differences = await unbilledDifferences(street, issued, times);
  for (const household of households) {
    const entry = issued.current(household.account).at(-1);
    const bill = entry && (await issued.load(entry));
    const billed = entry && bill ? { bill, to: entry.to } : null;
    const payments = paymentsOf(household.account).filter(({ interval }) => interval >= (billed?.to ?? 0));
    const movements = payments.map((one) => movementOf(street, one));
    const conversion = billed ? conversionSince(billed.bill, movements, settings) : 0n;

    // The balances at both ends of a period need only the blocks since the nearest snapshots.
    const tradedIn = async ({ to, ...period }: Period) => {
      const from = intervalIndex(Math.min(to, Math.max(period.from, ledger.base.nextInterval)));
      if (from === to) return 0n;
      const paid = payments.filter(({ interval }) => from <= interval && interval < to);
      const change = (await balanceAt(household, to)) - (await balanceAt(household, from));
      return change - totalOf(paid, ({ amount }) => amount);
    };

    const { balance } = await currentBalance({
      billed,
      ledgerBalance: balanceWithWaiting(street, household) - conversion,
      changeSinceBill: null,
      payments,
      communityTimes: times,
      tradedIn,
      differencesFrom: async (from) =>
        totalOf(
          differences.filter(({ member, booked }) => household.keys.has(member) && booked >= from),
          changeOf,
        ),
    });
    balances.set(household.account, balance);
  }
  return balances;
}

/** Returns the differences that each household's next bills will include. */
async function unbilledDifferences(
  street: StreetAccounts,
  issued: IssuedSeries,
  communityTimes: readonly Period[],
): Promise<readonly Difference[]> {
  const unbilled = street.households.map(({ account, keys, from }) => {
    return { keys, from: issued.current(account).at(-1)?.to ?? from, to: street.state.nextInterval };
  });
  return (await differencesIn(street, unbilled)).filter(
    ({ booked }) => !communityTimes.some(({ from, to }) => from <= booked && booked < to),
  );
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
