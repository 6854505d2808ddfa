/**
 * Finds the meters whose counters disagreed with their power in the time of a run of bills. A community's bills need
 * no such warning, because their energy comes from the grid operator's meters.
 *
 * @source docs/guides/month.md, "If a meter counted wrongly"
 */

import type { CounterWarning } from "../../../api/printed/counterWarnings.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { type Adjustment, readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { MISMATCH_REPORTS_FILE, mismatchReportsFile } from "../../../config/stored/mismatchReportsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { contextOfNext } from "../../../core/ledger/state/context.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { type MismatchPeriod, PPM, periodKey } from "../../../core/metering/mismatchPeriods.ts";
import { intervalIndex } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import type { BillsPreview } from "../accountingViews.ts";
import { pointName, staysIn } from "../site/siteAccounts.ts";
import type { Run } from "./planRun.ts";

type LedgerAccounting = Exclude<Accounting, { kind: "community" }>;

/** The home or metering point of a meter, and the accounts that were billed for it. In a street, `id` outlasts a new key. */
type Owner = { readonly id: string; readonly name: string; readonly accounts: readonly string[] };
/** `to` is where the period ends, or else where the settled time does. */
type Found = Owner & Period & { readonly period: MismatchPeriod };

const unreadableText = () =>
  msg`${MISMATCH_REPORTS_FILE} cannot be read, so edso cannot warn of meters that counted wrongly; restart this gateway's agent, which fetches the reports again`;

/** Warns of every meter, also in a run for other accounts, because its energy has changed their trades. */
export async function counterWarnings(
  accounting: LedgerAccounting,
  run: Pick<Run<unknown>, "bills" | "period">,
): Promise<Pick<BillsPreview, "counterWarnings" | "warnings">> {
  const kept = mismatchReportsFile(accounting.dataDirectory).read();
  if (kept === null) return { counterWarnings: [], warnings: [unreadableText()] };
  const { nextInterval } = (accounting.kind === "street" ? accounting.street : accounting.site.siteAccounts)
    .state;
  const found = new Map<string, Found>();
  // After a change of keys, the report under the new key comes last and replaces the former one.
  for (const { member, periods } of [...kept.former, ...kept.reports])
    for (const period of periods.filter(({ from }) => from < nextInterval)) {
      const span = {
        from: intervalIndex(period.from),
        to: intervalIndex(Math.min(period.to ?? nextInterval, nextInterval)),
      };
      const owner = ownerOf(accounting, member, period.point, span);
      if (owner !== null) found.set(`${owner.id} ${periodKey(period)}`, { ...owner, ...span, period });
    }
  const billed = [run.period, ...run.bills.flatMap(({ standing, part }) => (standing === "new" ? part : []))];
  const overlapping = [...found.values()]
    .filter(({ from, to }) => billed.some((time) => from < time.to && time.from < to))
    .sort((one, other) => one.from - other.from);
  const adjustments = await readAdjustments(accounting.dataDirectory);
  const groups = groupsOf(
    overlapping,
    ({ id, period }) => `${id} ${period.point} ${period.meter} ${period.cause}`,
  );
  return {
    counterWarnings: groups.map((group) => warningOf(accounting, group, run.period, adjustments)),
    warnings: [],
  };
}

/** Returns null unless the member is one of these accounts' gateways. */
function ownerOf(
  accounting: LedgerAccounting,
  member: MemberId,
  point: string | null,
  span: Period,
): Owner | null {
  if (accounting.kind === "street") {
    const household = accounting.street.households.find(({ keys }) => keys.has(member));
    return household ? { id: household.account, name: household.name, accounts: [household.account] } : null;
  }
  const { siteAccounts } = accounting.site;
  if (point === null) {
    const members = contextOfNext(accounting.site.keeper.place.context, siteAccounts.state).roster.members;
    return { id: member, name: members.find(({ id }) => id === member)?.name ?? member, accounts: [] };
  }
  const stays = staysIn(siteAccounts, span).filter((stay) => pointName(siteAccounts, stay.point) === point);
  return { id: member, name: point, accounts: stays.map(({ account }) => account) };
}

/** One meter's periods with the same cause become one warning, from the first day of the first to the end of the last. */
function warningOf(
  { settings, intervalMs }: LedgerAccounting,
  group: readonly [Found, ...Found[]],
  billed: Period,
  adjustments: readonly Adjustment[],
): CounterWarning {
  const time = new LocalTime(settings.timeZone);
  const [first] = group;
  const { role, cause, factorPpm } = (group.at(-1) ?? first).period;
  const from = dateAt(time, first.from * intervalMs);
  const dayAfter = (end: number) => laterDate(dateAt(time, end * intervalMs - 1), 1);
  const end = Math.max(...group.map((one) => one.to));
  const to = dayAfter(end);
  const accounts = [...new Set(group.flatMap((one) => one.accounts))];
  const entered = adjustments
    .flatMap(({ account, days }) => (days && days.from < to && from < days.to ? { account, ...days } : []))
    .filter(({ account }) => accounts.length === 0 || accounts.includes(account))
    .sort((one, other) => one.from.localeCompare(other.from));
  const open = {
    from: entered.reduce((day, one) => (one.from <= day && day < one.to ? one.to : day), from),
    to: dayAfter(first.from < billed.to ? Math.min(end, billed.to) : end),
  };
  return {
    name: first.name,
    accounts,
    role,
    cause,
    factor: cause === "scale" ? factorPpm / PPM : null,
    days: { from, to },
    isOngoing: group.some(({ period }) => period.to === null),
    adjusted: [...new Set(entered.map(({ account }) => account))],
    toAdjust: open.from < open.to ? open : null,
  };
}
