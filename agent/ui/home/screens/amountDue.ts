/** The part of the Money screen that shows what the household owes for past months, and what it has paid. */

import type { ComponentChildren } from "preact";
import type { SumsView } from "../../../api/household/accounts.ts";
import { amount, dateText, minorUnit } from "../../shared/format.ts";
import { quiet } from "../../shared/formControls.tsx";
import { beginOf, boundariesOf, intervalFrom } from "../calendar.ts";
import { facts, figure, row, section, table } from "../components.tsx";
import { type DueAmounts, dueAmounts, paidIn } from "../dueAmounts.ts";
import { laterTexts } from "../laterTexts.ts";
import type { Live } from "../live.ts";
import { shortDay, unitWord } from "../messages.ts";
import { ask } from "../queries.ts";
import { total } from "../sums.ts";

/** The months whose payments are listed, counted back from the current one. */
const MONTHS_BACK = [2, 1, 0];
const monthName = dateText({ month: "long" });

/** What was known when the sums were requested. The balance and the sums must be of the same block. */
type Asked = { readonly balance: string; readonly end: number; readonly days: readonly number[] };

export function amountDue(live: Live): ComponentChildren {
  const { street, todayMs, home } = live;
  if (home.account === null || home.lastInterval === null) return null;
  const end = home.lastInterval + 1;
  const days = MONTHS_BACK.flatMap((back) => boundariesOf("month", todayMs, back).slice(0, -1)).filter(
    (ms) => intervalFrom(street, ms) <= end,
  );
  if (days.length === 0) return null;
  const edges = [...days.map((ms) => intervalFrom(street, ms)), end];
  const asked: Asked = { balance: home.account.balance, end, days };
  const { value } = ask<SumsView & Asked>(live, `sums?edges=${edges}`, "amount due", asked);
  if (value === null) return null;
  const monthMs = beginOf("month", todayMs);
  const since = value.periods.filter((_, at) => (value.days[at] ?? 0) >= monthMs);
  // The balance at the end of last month can be derived only if this gateway has every block since then.
  const first = intervalFrom(street, monthMs);
  const isKnown =
    first > street.firstInterval && total(since.map((one) => one.intervals)) === value.end - first;
  return [
    isKnown && summary(dueAmounts(value.balance, since, minorUnit()), monthName(monthMs - 1)),
    payments(value),
  ];
}

function summary({ owed, paid, open }: DueAmounts, month: string): ComponentChildren {
  const { due } = laterTexts.money;
  return section(
    open === 0 ? due.settled : open > 0 ? due.toPay : due.toReceive,
    figure(amount(Math.abs(open)), unitWord()),
    facts(
      [(owed < 0 ? due.creditAt : due.owedAt)(month), amount(Math.abs(owed))],
      [paid < 0 || (paid === 0 && owed < 0) ? due.receivedSince : due.paidSince, amount(Math.abs(paid))],
    ),
    quiet(due.note),
  );
}

function payments({ periods, days }: SumsView & Asked): ComponentChildren {
  const { due } = laterTexts.money;
  const rows = periods.flatMap((sums, at) => {
    const micro = paidIn(sums);
    const cells = [micro, -micro].map((one) => (one > 0 ? amount(one) : ""));
    return micro === 0 ? [] : [row(shortDay(days[at] ?? 0), ...cells)];
  });
  return (
    rows.length > 0 && section(due.payments, table([due.recorded, due.paid, due.received], rows.reverse()))
  );
}
