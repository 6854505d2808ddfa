/** Shows how a grid operator's file compares with its own rule and with the members' gateways. */

import type { VNode } from "preact";
import type { DateRange, ReconciliationView } from "../../../api/printed/reconciliation.ts";
import { Button } from "../../shared/form.tsx";
import { kwh } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { numberColumn } from "../components.tsx";
import { dayText, money, t } from "../messages.ts";
import { latestAccounts } from "../session.ts";

type Day = ReconciliationView["days"][number];

/** The chart's height in the units of its drawing, in which each day is 1 wide. */
const HEIGHT = 100;

export function OperatorCheck({
  check,
  onReport,
}: {
  readonly check: ReconciliationView;
  onReport(): void;
}): VNode {
  const texts = t.community.check;
  const differing = check.days.filter((day) => whOf(day) > 0);
  const compared = check.members.filter(({ comparedHours }) => comparedHours > 0).length;
  const amountText = (amount: number) =>
    money(Math.round(amount * 10 ** (latestAccounts.value?.digits ?? 0)));
  const columns: readonly Column<Day>[] = [
    { heading: texts.columns.day, cell: ({ date }) => dayText(date), foot: t.total },
    numberColumn(texts.columns.energy, (day) => kwh(whOf(day), 3), kwh(check.energyWh, 3)),
    numberColumn(texts.columns.amount, ({ amount }) => amountText(amount), amountText(check.amount)),
  ];
  return (
    <section>
      <h2>{texts.title}</h2>
      <p class="quiet">
        {check.rule === "proportional" || check.rule === "fixed" ? texts.recomputed : texts.balanced}{" "}
        {compared > 0 && `${texts.compared(compared)} `}
        {check.uncheckedDays.length > 0 && texts.unchecked(rangesText(check.uncheckedDays))}
      </p>
      {differing.length === 0 ? (
        <p>
          {check.checkedDays.length > 0 ? texts.agrees(rangesText(check.checkedDays)) : texts.noDayChecked}
        </p>
      ) : (
        <>
          <p class="notice bad">{texts.differs(differing.length, amountText(check.amount))}</p>
          <DayChart days={check.days} />
          <Table isList columns={columns} rows={differing} />
          <p class="buttons">
            <Button onClick={onReport}>{texts.report}</Button>
          </p>
        </>
      )}
    </section>
  );
}

/** The table below the chart has its figures, so screen readers skip it. */
function DayChart({ days }: { readonly days: readonly Day[] }): VNode {
  const most = Math.max(...days.map(whOf));
  return (
    <div class="differences" aria-hidden="true">
      <small>{kwh(most, 3)}</small>
      <svg viewBox={`0 0 ${days.length} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        {days.map((day, at) => {
          const height = whOf(day) === 0 ? 0 : Math.max(2, (HEIGHT * whOf(day)) / most);
          return <rect x={at + 0.1} y={HEIGHT - height} width={0.8} height={height} />;
        })}
      </svg>
      <p>
        {[days[0], days.at(-1)].map((day) => (
          <small>{day && dayText(day.date)}</small>
        ))}
      </p>
    </div>
  );
}

function rangesText(ranges: readonly DateRange[]): string {
  return ranges
    .map(({ first, last }) =>
      first === last ? dayText(first) : t.community.operator.period(dayText(first), dayText(last)),
    )
    .join(", ");
}

function whOf({ allocationWh, readingWh }: Day): number {
  return allocationWh + readingWh;
}
