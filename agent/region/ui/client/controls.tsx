/** The controls that choose an area, a period or a filter. Each keeps its choice in the URL. */

import type { ComponentChildren } from "preact";
import { choice } from "../../../ui/shared/formControls.tsx";
import { icon } from "./icons.tsx";
import { t } from "./messages.ts";
import { isDate, type Period, periodOf, type Unit } from "./periods.ts";
import { linkWith, parameter } from "./route.ts";
import { nowMs } from "./session.ts";
import { dateAt, periodText } from "./times.ts";

type Option = readonly [value: string, text: string];

/** The periods that a screen offers. */
export type PeriodChoice = {
  readonly units: readonly Unit[];
  readonly usual: Unit;
};

export function toolbar(...controls: readonly ComponentChildren[]): ComponentChildren {
  return <div class="toolbar">{controls}</div>;
}

/** Renders a drop-down list for a parameter. A value that the URL names stays visible, even if it is no option. */
export function filter(
  name: string,
  label: string,
  options: readonly Option[],
  chosen = parameter(name),
): ComponentChildren {
  const listed = options.some(([value]) => value === chosen)
    ? options
    : [...options, [chosen, chosen] as const];
  return choice(name, label, listed, chosen, (value) => location.assign(linkWith({ [name]: value })));
}

export function areaFilter(areas: readonly string[]): ComponentChildren {
  return filter("area", t.area, [["", t.allAreas], ...areas.map((area) => [area, area] as const)]);
}

/** Returns the period that the URL names. By default it is the one that contains today. */
export function chosenPeriod({ units, usual }: PeriodChoice): Period {
  return periodOf(units.find((unit) => unit === parameter("period")) ?? usual, chosenDate());
}

/** Renders the links to other periods, a field for any date, and the choice of the period's length. */
export function periodControls(offer: PeriodChoice): ComponentChildren {
  const period = chosenPeriod(offer);
  const today = dateAt(nowMs());
  const onChange = (event: Event) => {
    const date = (event.target as HTMLInputElement).value;
    if (isDate(date)) location.assign(linkWith({ date }));
  };
  const units = offer.units.map((unit) => (
    <a href={linkWith({ period: unit })} aria-current={unit === period.unit ? "true" : undefined}>
      {t.periods[unit]}
    </a>
  ));
  return [
    <nav class="segments" aria-label={t.period}>
      {units}
    </nav>,
    <div class="stepper">
      {stepLink("back", t.steps.back, linkWith({ date: period.previous }))}
      <p role="status">{periodText(period)}</p>
      {stepLink("next", t.steps.next, period.next <= today && linkWith({ date: period.next }))}
    </div>,
    <div class="field date">
      <label for="date">{t.date}</label>
      <input id="date" type="date" max={today} value={chosenDate()} onChange={onChange} />
    </div>,
  ];
}

/** Renders an arrow, which is dimmed if there is nothing to link to. */
export function stepLink(direction: "back" | "next", label: string, href: string | false): ComponentChildren {
  return href === false ? (
    <span>{icon(direction)}</span>
  ) : (
    <a href={href} aria-label={label}>
      {icon(direction)}
    </a>
  );
}

function chosenDate(): string {
  return isDate(parameter("date")) ? parameter("date") : dateAt(nowMs());
}
