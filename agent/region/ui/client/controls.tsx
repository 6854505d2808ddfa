/** The controls that choose an area, a period or a filter. Each keeps its choice in the URL. */

import { computed } from "@preact/signals";
import type { VNode } from "preact";
import { type Option, Select } from "../../../ui/shared/fields.tsx";
import { Icon } from "./icons.tsx";
import { t } from "./messages.ts";
import { isDate, type Period, periodOf, type Unit } from "./periods.ts";
import { linkWith, parameter } from "./route.ts";
import { nowMs } from "./session.ts";
import { dateAt, periodText } from "./times.ts";

type FilterProps = {
  readonly name: string;
  readonly label: string;
  readonly options: readonly Option[];
  readonly value?: string;
};

type StepProps = {
  readonly direction: "back" | "next";
  readonly label: string;
  readonly href: string | false;
};

/** The periods that a screen offers. */
export type PeriodChoice = {
  readonly units: readonly Unit[];
  readonly usual: Unit;
};

/** It changes once a day, so the session's refresh does not reset a date that the user is typing. */
const today = computed(() => dateAt(nowMs()));

/** Renders a drop-down list for a parameter. A value that the URL names stays visible, even if it is no option. */
export function FilterSelect({ name, label, options, value = parameter(name) }: FilterProps): VNode {
  const listed = options.some(([one]) => one === value) ? options : [...options, [value, value] as const];
  const choose = (chosen: string) => location.assign(linkWith({ [name]: chosen }));
  return <Select id={name} label={label} options={listed} value={value} onChange={choose} />;
}

export function AreaFilter({ areas }: { readonly areas: readonly string[] }): VNode {
  const options = areas.map((area) => [area, area] as const);
  return <FilterSelect name="area" label={t.area} options={[["", t.allAreas], ...options]} />;
}

/** Returns the period that the URL names. By default it is the one that contains today. */
export function chosenPeriod({ units, usual }: PeriodChoice): Period {
  return periodOf(units.find((unit) => unit === parameter("period")) ?? usual, chosenDate());
}

/** Renders the links to other periods, a field for any date, and the choice of the period's length. */
export function PeriodControls(offer: PeriodChoice): VNode {
  const period = chosenPeriod(offer);
  const onChange = (event: Event) => {
    const date = (event.target as HTMLInputElement).value;
    if (isDate(date)) location.assign(linkWith({ date }));
  };
  return (
    <>
      <nav class="segments" aria-label={t.period}>
        {offer.units.map((unit) => (
          <a href={linkWith({ period: unit })} aria-current={unit === period.unit || undefined}>
            {t.periods[unit]}
          </a>
        ))}
      </nav>
      <div class="stepper">
        <StepLink direction="back" label={t.steps.back} href={linkWith({ date: period.previous })} />
        <p role="status">{periodText(period)}</p>
        <StepLink
          direction="next"
          label={t.steps.next}
          href={period.next <= today.value && linkWith({ date: period.next })}
        />
      </div>
      <div class="field date">
        <label for="date">{t.date}</label>
        <input id="date" type="date" max={today.value} value={chosenDate()} onChange={onChange} />
      </div>
    </>
  );
}

/** Renders an arrow, which is dimmed if there is nothing to link to. */
export function StepLink({ direction, label, href }: StepProps): VNode {
  const icon = <Icon name={direction} />;
  if (href === false) return <span>{icon}</span>;
  return (
    <a href={href} aria-label={label}>
      {icon}
    </a>
  );
}

function chosenDate(): string {
  return isDate(parameter("date")) ? parameter("date") : today.value;
}
