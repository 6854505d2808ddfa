/** Components that the dashboard's screens share. */

import type { ComponentChildren, VNode } from "preact";
import type { PeriodSums } from "../../api/household/accounts.ts";
import { clock, energy, percent } from "../shared/format.ts";
import { type FieldOptions, field, quiet } from "../shared/formControls.tsx";
import { beginOf, startOf, type Unit } from "./calendar.ts";
import type { Live } from "./live.ts";
import { age, day, month, shortDay, t } from "./messages.ts";
import { isAnswering, type QueryState } from "./queries.ts";
import { type Share, supplyShares } from "./sums.ts";
import { change, view } from "./view.ts";

/**
 * The maximum number of periods to go back. It exceeds the age of any ledger and still gives a valid date.
 */
const MAX_BACK = 20_000;
const ICONS = {
  now: "M3 8h7.5A4.5 4.5 0 0 1 15 12.5V21M21 8h-2a4 4 0 0 0-4 4",
  history: "M4 20v-7M9.3 20V6M14.7 20v-9M20 20V4",
  neighbours: "M2.5 19v-8L7 7l4.5 4v8zM12.5 19v-8L17 7l4.5 4v8z",
  money: "M6 3.5h12v17l-3-2-3 2-3-2-3 2zM9.5 8.5h5M9.5 12.5h5",
  data: "M5.5 10.5h13V20h-13zM8.5 10.5v-3a3.5 3.5 0 0 1 7 0v3",
  health: "M2.5 12.5H7l2.5-7 5 13 2.5-6h4.5",
  well: "M5 13l4.5 4.5 10-10.5",
  warn: "M12 5v9M12 18v.5",
  none: "M7 12h10",
  next: "M9 5l7 7-7 7",
  back: "M15 5l-7 7 7 7",
} as const;

/** A named value, or false for one that is left out. */
export type Fact = readonly [name: string, value: string] | false;

export function icon(name: keyof typeof ICONS): VNode {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}

export function title(text: string): VNode {
  return <h1 tabindex={-1}>{text}</h1>;
}

export function lead(text: string): VNode {
  return <p class="lead">{text}</p>;
}

export function section(heading: string, ...children: readonly ComponentChildren[]): VNode {
  return (
    <section>
      <h2>{heading}</h2>
      {children}
    </section>
  );
}

export function figure(value: string, unit: string): VNode {
  return (
    <p class="figure">
      {value}
      {unit !== "" && <span>{unit}</span>}
    </p>
  );
}

/** Renders named values side by side. */
export function facts(...entries: readonly Fact[]): VNode {
  return (
    <dl class="trio">
      {entries.map(
        (entry) =>
          entry && (
            <div>
              <dt>{entry[0]}</dt>
              <dd>{entry[1]}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

/**
 * Returns a period's generation, self-sufficiency and share from neighbours. The first two need a generation
 * meter, because a grid meter does not see the energy that a home generates and uses itself.
 */
export function supplyFacts({ home }: Live, sums: PeriodSums): readonly [Fact, Fact, Fact] {
  const [shares, { generated = 0, lateGenerated = 0 }] = [supplyShares(sums), sums.energyWh];
  const hasGeneration = home.counters.some(({ role }) => role === "generation");
  return [
    hasGeneration && [t.supply.generated, energy(generated + lateGenerated)],
    hasGeneration && shares !== null && [t.supply.own, percent(shares.own)],
    shares !== null && [t.supply.neighbours, percent(shares.neighbours)],
  ];
}

/** Renders columns that appear side by side on a wide screen. */
export function columns(...stacks: readonly ComponentChildren[]): VNode {
  return (
    <div class="columns">
      {stacks.map((stack) => (
        <div class="stack">{stack}</div>
      ))}
    </div>
  );
}

/** Renders a screen's title with its period selector. */
export function head(
  screen: keyof typeof t.screens,
  periods: readonly (keyof typeof t.periods)[] = [],
  chosen = "",
): VNode {
  const links = periods.map((one) => (
    <a href={`#/${screen}/${one}`} aria-current={one === chosen ? "true" : undefined}>
      {t.periods[one]}
    </a>
  ));
  return (
    <div class="head">
      {title(t.screens[screen])}
      {links.length > 0 && (
        <nav class="segments" aria-label={t.period}>
          {links}
        </nav>
      )}
    </div>
  );
}

/** Parses the period from a route such as `["week", "2"]`. Invalid values fall back to the defaults. */
export function periodIn(route: readonly string[], units: readonly Unit[]): { unit: Unit; back: number } {
  const back = Math.min(MAX_BACK, Math.max(0, Math.trunc(Number(route[1])) || 0));
  return { unit: units.find((one) => one === route[0]) ?? "day", back };
}

/** Renders the current period's name with links to the previous and the next period. */
export function stepper({ street, todayMs }: Live, screen: string, unit: Unit, back: number): VNode {
  const fromMs = beginOf(unit, todayMs, back);
  const names = {
    day: day(fromMs),
    week: `${shortDay(fromMs)} – ${shortDay(beginOf("day", fromMs, -6))}`,
    month: month(fromMs),
    year: new Date(fromMs).getFullYear(),
  };
  const step = (direction: "back" | "next", to: number, isThere: boolean) =>
    isThere ? (
      <a href={`#/${screen}/${unit}/${to}`} aria-label={t.steps[direction]}>
        {icon(direction)}
      </a>
    ) : (
      <span>{icon(direction)}</span>
    );
  const hasEarlier = fromMs > startOf(street, street.firstInterval);
  return (
    <div class="stepper">
      {step("back", back + 1, hasEarlier)}
      <h2>{names[unit]}</h2>
      {step("next", back - 1, back > 0)}
    </div>
  );
}

export function row(name: ComponentChildren, ...cells: readonly ComponentChildren[]): VNode {
  return (
    <tr>
      <th scope="row">{name}</th>
      {cells.map((cell) => (
        <td>{cell}</td>
      ))}
    </tr>
  );
}

export function table(
  headings: readonly string[],
  rows: ComponentChildren,
  foot: ComponentChildren = null,
): VNode {
  const top = (
    <tr>
      {headings.map((text) => (
        <th scope="col">{text}</th>
      ))}
    </tr>
  );
  return (
    <table>
      {headings.length > 0 && <thead>{top}</thead>}
      <tbody>{rows}</tbody>
      {foot && <tfoot>{foot}</tfoot>}
    </table>
  );
}

/** Renders a label with the colour key of an energy source. */
export function withColourKey(source: string, ...children: readonly ComponentChildren[]): VNode {
  return <span class={`key ${source}`}>{children}</span>;
}

export function legend(shares: readonly Share[]): VNode {
  return (
    <ul class="keys">
      {shares.map(([source, wh]) => (
        <li>
          {withColourKey(source, t.sources[source])} <b>{energy(wh)}</b>
        </li>
      ))}
    </ul>
  );
}

/** Renders an input field whose value is kept in the screen's state. `first` is its initial value. */
export function typedField(options: Omit<FieldOptions, "value" | "onInput">, first = ""): VNode {
  const onInput = (text: string) => change({ typed: { ...view.typed, [options.id]: text }, fault: null });
  return field({ ...options, value: view.typed[options.id] ?? first, onInput });
}

export function submitButton(text: string): VNode {
  return (
    <button class="main" aria-disabled={view.isBusy ? "true" : undefined}>
      {view.isBusy ? t.busy : text}
    </button>
  );
}

/** Renders a query's result once it is available, and until then the reason why it is not. */
export function whenLoaded<Value>(
  live: Live,
  { value, code, lastInterval }: QueryState<Value>,
  show: (value: Value, settled: string) => ComponentChildren,
): ComponentChildren {
  if (live.home.lastInterval === null)
    return quiet(t.firstAt(clock(startOf(live.street, live.street.firstInterval + 1))));
  if (value !== null && lastInterval !== null) return show(value, settledText(live, lastInterval));
  if (!isAnswering(live)) return quiet(t.notNow);
  return quiet(code === null ? t.adding : (t.refusals[code] ?? t.refused(code)));
}

/** Returns the text that says up to when the ledger is settled, and how long ago that was. */
export function settledText(
  { street, home, nowMs, seconds }: Live,
  lastInterval = home.lastInterval,
): string {
  if (lastInterval === null) return "";
  const end = lastInterval + 1;
  return t.settled(clock(startOf(street, end)), age((nowMs - end * street.intervalMs) / 1_000 + seconds));
}

export function intervalText({ street }: Live, interval: number): string {
  return `${clock(startOf(street, interval))}–${clock(startOf(street, interval + 1))}`;
}
