/** The part of the Money screen that shows what the household owes for past months, and what it has paid. */

import type { VNode } from "preact";
import type { PostingsView, SumsView } from "../../../api/household/accounts.ts";
import { amount, dateText, minorUnit } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { beginOf, boundariesOf, intervalFrom } from "../calendar.ts";
import { type Fact, Facts, Section } from "../components.tsx";
import { type DueAmounts, dueAmounts, paidIn, withoutPostings } from "../dueAmounts.ts";
import { laterTexts } from "../laterTexts.ts";
import type { LiveProps } from "../live.ts";
import { shortDay } from "../messages.ts";
import { useLedger } from "../queries.ts";
import { total } from "../sums.ts";

/** The months whose payments are listed, counted back from the current one. */
const MONTHS_BACK = [2, 1, 0];

const monthName = dateText({ month: "long" });

/** What was known when the sums were requested. The balance and the sums must be of the same block. */
type Asked = { readonly balance: string; readonly end: number; readonly days: readonly number[] };

/** `notDue` is the part of the balance at the end of the last month that no bill asks for. */
export function AmountDue({ live, notDue }: LiveProps & { readonly notDue: number }): VNode | null {
  const { street, todayMs, home } = live;
  if (home.account === null || home.lastInterval === null) return null;
  const end = home.lastInterval + 1;
  const days = MONTHS_BACK.flatMap((back) => boundariesOf("month", todayMs, back).slice(0, -1)).filter(
    (ms) => intervalFrom(street, ms) <= end,
  );
  return days.length === 0 ? null : (
    <RecentMonths live={live} notDue={notDue} balance={home.account.balance} end={end} days={days} />
  );
}

function RecentMonths({
  live,
  notDue,
  ...asked
}: LiveProps & Asked & { readonly notDue: number }): VNode | null {
  const { street, todayMs } = live;
  const edges = [...asked.days.map((ms) => intervalFrom(street, ms)), asked.end];
  const sums = useLedger<SumsView & Asked>(live, `sums?edges=${edges}`, "amount due", asked).value;
  const posted = useLedger<PostingsView & Asked>(live, `postings?edges=${edges}`, "postings", asked).value;
  if (sums === null || posted === null) return null;

  // The two answers can be of different blocks for a moment, so they are matched by day.
  const postedOn = (at: number) => posted.amounts[posted.days.indexOf(sums.days[at] ?? 0)] ?? "0";
  const value = { ...sums, periods: sums.periods.map((one, at) => withoutPostings(one, postedOn(at))) };

  const monthMs = beginOf("month", todayMs);
  const since = value.periods.filter((_, at) => (value.days[at] ?? 0) >= monthMs);
  // The balance at the end of last month can be derived only if this gateway has every block since then.
  const first = intervalFrom(street, monthMs);
  const isKnown =
    first > street.firstInterval && total(since.map((one) => one.intervals)) === value.end - first;
  const balance = `${Number(value.balance) - notDue}`;
  return (
    <>
      {isKnown && <Summary {...dueAmounts(balance, since, minorUnit())} month={monthName(monthMs - 1)} />}
      <Payments {...value} />
    </>
  );
}

function Summary({ owed, paid, open, month }: DueAmounts & { readonly month: string }): VNode {
  const { due } = laterTexts.money;
  const facts: Fact[] = [
    [(owed < 0 ? due.creditAt : due.owedAt)(month), amount(Math.abs(owed))],
    [paid < 0 || (paid === 0 && owed < 0) ? due.receivedSince : due.paidSince, amount(Math.abs(paid))],
  ];
  return (
    <section class="amount-due">
      <h2>{open === 0 ? due.settled : open > 0 ? due.toPay : due.toReceive}</h2>
      <p class="amount">{amount(Math.abs(open))}</p>
      <Facts facts={facts} />
      <p class="quiet">{due.note}</p>
    </section>
  );
}

function Payments({ periods, days }: SumsView & Asked): VNode | null {
  const { due } = laterTexts.money;
  const rows = periods
    .map((sums, at) => ({ dayMs: days[at] ?? 0, micro: paidIn(sums) }))
    .filter(({ micro }) => micro !== 0);
  if (rows.length === 0) return null;
  const columns: Column<(typeof rows)[number]>[] = [
    { heading: due.recorded, cell: ({ dayMs }) => shortDay(dayMs) },
    { heading: due.paid, cell: ({ micro }) => micro > 0 && amount(micro) },
    { heading: due.received, cell: ({ micro }) => micro < 0 && amount(-micro) },
  ];
  return (
    <Section title={due.payments}>
      <Table columns={columns} rows={rows.reverse()} />
    </Section>
  );
}
