/** The controls that choose an area, a period or a filter. Each keeps its choice in the URL. */
import { type Child, h } from "../../../ui/shared/dom.ts";
import { choice } from "../../../ui/shared/formControls.ts";
import { icon } from "./icons.ts";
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

export function toolbar(...controls: readonly Child[]): Child {
  return h("div", { class: "toolbar" }, controls);
}

/** Renders a drop-down list for a parameter. A value that the URL names stays visible, even if it is no option. */
export function filter(
  name: string,
  label: string,
  options: readonly Option[],
  chosen = parameter(name),
): Child {
  const listed = options.some(([value]) => value === chosen)
    ? options
    : [...options, [chosen, chosen] as const];
  return choice(name, label, listed, chosen, (value) => location.assign(linkWith({ [name]: value })));
}

export function areaFilter(areas: readonly string[]): Child {
  return filter("area", t.area, [["", t.allAreas], ...areas.map((area) => [area, area] as const)]);
}

/** Returns the period that the URL names. By default it is the one that contains today. */
export function chosenPeriod({ units, usual }: PeriodChoice): Period {
  return periodOf(units.find((unit) => unit === parameter("period")) ?? usual, chosenDate());
}

/** Renders the links to other periods, a field for any date, and the choice of the period's length. */
export function periodControls(offer: PeriodChoice): Child {
  const period = chosenPeriod(offer);
  const today = dateAt(nowMs());
  const onchange = (event: Event) => {
    const date = (event.target as HTMLInputElement).value;
    if (isDate(date)) location.assign(linkWith({ date }));
  };
  const units = offer.units.map((unit) =>
    h(
      "a",
      { href: linkWith({ period: unit }), "aria-current": unit === period.unit && "true" },
      t.periods[unit],
    ),
  );
  return [
    h("nav", { class: "segments", "aria-label": t.period }, units),
    h(
      "div",
      { class: "stepper" },
      stepLink("back", t.steps.back, linkWith({ date: period.previous })),
      h("p", { role: "status" }, periodText(period)),
      stepLink("next", t.steps.next, period.next <= today && linkWith({ date: period.next })),
    ),
    h(
      "div",
      { class: "field date" },
      h("label", { for: "date" }, t.date),
      h("input", { id: "date", type: "date", max: today, value: chosenDate(), onchange }),
    ),
  ];
}

/** Renders an arrow, which is dimmed if there is nothing to link to. */
export function stepLink(direction: "back" | "next", label: string, href: string | false): Child {
  return href === false
    ? h("span", {}, icon(direction))
    : h("a", { href, "aria-label": label }, icon(direction));
}

function chosenDate(): string {
  return isDate(parameter("date")) ? parameter("date") : dateAt(nowMs());
}
