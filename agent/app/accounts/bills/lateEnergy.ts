/** Says how much of the energy in a run of bills was settled late. */

import type { Bill, LateEnergy } from "../../../api/printed/bills.ts";
import { greatest } from "../../../core/integers.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { MAIN_METERING_POINT } from "../../../core/membership/meteringPoints.ts";
import { holdersAt, type LateShare, lateShares } from "../site/balances.ts";
import { ALL_TIME, summariesIn } from "../site/siteAccounts.ts";
import type { IssuedSeries } from "./issuedSeries.ts";
import type { BillPlan } from "./planBills.ts";

/** One account's late energy in Wh, without what its home generated and used itself. */
type AccountLateEnergy = LateEnergy[number];

/** Adds up the late energy of each account, and leaves out the accounts that had none. */
export function lateEnergyByAccount(parts: readonly AccountLateEnergy[]): LateEnergy {
  const sums = new Map<string, AccountLateEnergy>();
  for (const { account, consumedWh, generatedWh } of parts) {
    const before = sums.get(account);
    sums.set(account, {
      account,
      consumedWh: consumedWh + (before?.consumedWh ?? 0),
      generatedWh: generatedWh + (before?.generatedWh ?? 0),
    });
  }
  return [...sums.values()].filter(({ consumedWh, generatedWh }) => consumedWh !== 0 || generatedWh !== 0);
}

/**
 * Adds up the late energy of a site's metering points for the accounts that held them. The main meter is left out,
 * because it measures the same energy again.
 */
export async function lateEnergyOfSite(run: BillPlan, issued: IssuedSeries): Promise<LateEnergy> {
  const { siteAccounts } = run.drafted.usageIn(run.period);
  const isCounted = (point: MemberId) => point !== MAIN_METERING_POINT && siteAccounts.points.has(point);
  const billed = new Map(run.bills.map(({ part, bill }) => [part.account, bill]));
  const parts: AccountLateEnergy[] = [];

  for (const share of lateShares(siteAccounts, { ...ALL_TIME, to: run.period.to })) {
    const bill = billed.get(share.account);
    if (bill === undefined || !share.isCharged || !isCounted(share.event.point)) continue;
    if (share.at >= run.period.from || (await isCarried(share, bill, run.period, issued)))
      parts.push(energyOf(share));
  }

  // The arrears of a generation meter that was not read are part of an interval, and have no event.
  for (const summary of summariesIn(siteAccounts, run.period)) {
    const tallies = summary.tallies();
    for (const [point, account] of holdersAt(siteAccounts, summary.from))
      if (billed.has(account) && isCounted(point))
        parts.push({ account, consumedWh: 0, generatedWh: Number(-(tallies[point]?.sums.late?.wh ?? 0n)) });
  }

  return lateEnergyByAccount(parts).toSorted((one, other) => one.account.localeCompare(other.account));
}

/** Returns true if a share lies in a time that is already billed, and reached the ledger between that bill and this one. */
async function isCarried(
  { account, at, event }: LateShare,
  bill: Bill,
  period: Period,
  issued: IssuedSeries,
): Promise<boolean> {
  const last = issued.current(account).findLast(({ to }) => to <= period.from);
  const known = last && at < last.to ? (await issued.load(last))?.ledger?.height : undefined;
  return known !== undefined && known < event.height && event.height <= (bill.ledger?.height ?? 0);
}

function energyOf({ account, event, from, to, wh }: LateShare): AccountLateEnergy {
  // A share that was divided at a move, or that an earlier release summed up, has only its net energy.
  const isWhole = from === event.from && to === event.to;
  const generated = isWhole && event.sold ? -event.sold.wh : greatest(-wh, 0n);
  return { account, consumedWh: Number(wh + generated), generatedWh: Number(generated) };
}
