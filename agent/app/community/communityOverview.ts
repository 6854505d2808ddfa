/** Finds what each member of a community owes today, and whether the next month can be billed. */

import { groupsOf } from "../../base/groupsOf.ts";
import { withPauses } from "../../base/pausable.ts";
import { totalOf } from "../../base/totalOf.ts";
import { converted, settingsOn } from "../../config/policy/datedSettings.ts";
import { type BankDetails, readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { taxStatusOn } from "../../config/stored/taxStatus.ts";
import { todayOf } from "../accounts/accounting.ts";
import type { AccountsOverview } from "../accounts/accountingViews.ts";
import { centsOf } from "../accounts/bills/figures.ts";
import { ONLY_OPEN } from "../accounts/books/accountRecords.ts";
import { dayOf } from "../accounts/books/movement.ts";
import { accountsOf, type Community, INTERVAL_MS } from "./community.ts";
import { type DaySpan, dateOfDay, dayAt, dayNumber, monthStartOf } from "./days.ts";
import { energyReader, type PointEnergy } from "./memberEnergy.ts";
import { openingBalanceOf } from "./openingBalance.ts";
import { type OperatorValues, readValues } from "./operatorValues.ts";
import { pricedSupplies } from "./tariffs.ts";
import { byMonth, verdictOn } from "./verdict.ts";

/**
 * Returns the days from the first to the last that an import touches, from the start of the accounts on. Without such
 * days, it is empty.
 */
export function importedDays({ imports, time, nowMs, firstDay }: Community): DaySpan {
  const today = dayAt(time, nowMs());
  const imported = imports.reduce((first, one) => Math.min(first, one.from), today);
  const from = Math.min(today, Math.max(firstDay, imported));
  const to = imports.reduce((last, one) => Math.max(last, one.to), from);
  return { from, to: Math.min(today, to) };
}

export async function communityOverview(community: Community): Promise<AccountsOverview> {
  const { name } = community;
  const days = importedDays(community);
  const { accounts, values } = await balancesOf(community, days);
  const settled = { from: dateOfDay(days.from), to: dateOfDay(days.to) };
  const verdict = await nextVerdict(community, values, days);
  return { kind: "community", name, settled, ...verdict, accounts, flats: [], waiting: 0, lost: [] };
}

/** Also returns the values that no bill shows yet. */
async function balancesOf(community: Community, days: DaySpan) {
  const { issued, settings, time, members } = community;
  const billedTo = (account: string) => {
    const last = issued.current(account).at(-1);
    return last && dayAt(time, last.to * INTERVAL_MS);
  };
  const unbilledOf = (account: string) => ({ from: billedTo(account) ?? days.from, to: days.to });
  const from = accountsOf(community).reduce((first, one) => Math.min(first, unbilledOf(one).from), days.to);
  const values = await readValues(community, { from, to: days.to });
  const energyOf = energyReader(community, values);
  const today = todayOf(community);
  const movementsOf = await community.records.movementsOf(ONLY_OPEN);
  const details = await readBankDetails(community.dataDirectory);
  const accounts: AccountsOverview["accounts"][number][] = [];
  for (const account of accountsOf(community)) {
    const member = members[account] ?? { holdings: [], gateway: null };
    const entry = issued.current(account).at(-1);
    const end = billedTo(account);
    const unbilled = unbilledOf(account);
    const bill = entry && (await issued.load(entry));
    const points = unbilled.from < unbilled.to ? energyOf(account, unbilled).points : [];
    const owed = [
      bill
        ? { amount: BigInt(bill.figures.dueMicroCoins), date: dayOf(bill, community) }
        : openingBalanceOf(community, account),
      ...movementsOf(account).filter(({ atMs }) => atMs >= (bill?.figures.toMs ?? 0)),
      ...unbilledCharges(community, points, details[account]),
    ];
    accounts.push({
      account,
      member,
      stays: member.holdings.map(({ point, from, to }) => ({
        point,
        from: from ?? dateOfDay(days.from),
        to,
      })),
      dueCents: centsOf(
        totalOf(owed, ({ amount, date }) => converted(settings, amount, date, today)),
        settings,
      ),
      billedTo: end === undefined ? null : dateOfDay(end),
    });
  }
  return { accounts, values };
}

/** The Bills screen proposes the newest whole month, and its run also bills the unbilled time before it. */
async function nextVerdict(
  community: Community,
  values: OperatorValues,
  imported: DaySpan,
): Promise<Pick<AccountsOverview, "verdict">> {
  const billedTo = community.issued.boundaries.at(-1);
  const from = billedTo === undefined ? imported.from : dayAt(community.time, billedTo * INTERVAL_MS);
  const to = monthStartOf(imported.to);
  if (from >= to) return {};
  const month = { from: Math.max(from, monthStartOf(to - 1)), to };
  const periods = [...byMonth({ from, to: month.from }, values), month];
  const { faults, doubts } = await withPauses(verdictOn(community, values, periods));
  return { verdict: faults.length > 0 ? "prevented" : doubts.length > 0 ? "doubtful" : "billable" };
}

/** Prices the imported energy that no bill shows yet, each value with the settings of its first day. */
function unbilledCharges({ settings }: Community, points: readonly PointEnergy[], details?: BankDetails) {
  const changeDays = settings.changes.map(({ from }) => dayNumber(from));
  return points.flatMap((point) =>
    groupsOf(point.values, ({ from }) => `${changeDays.findLast((day) => day <= from)}`).flatMap((values) => {
      const date = dateOfDay(values[0].from);
      const { status } = taxStatusOn(details, date);
      const supplies = pricedSupplies([{ ...point, values }], settingsOn(settings, date), status);
      return supplies.map(({ amount }) => ({ amount: -amount, date }));
    }),
  );
}
