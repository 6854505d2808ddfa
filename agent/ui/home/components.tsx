/** Components that the dashboard's screens share. */

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { PeriodSums } from "../../api/household/accounts.ts";
import type { Children } from "../shared/form.tsx";
import { clock, energy, percent } from "../shared/format.ts";
import { Table } from "../shared/table.tsx";
import { startOf } from "./calendar.ts";
import type { Live, LiveProps } from "./live.ts";
import { age, t, unitWord } from "./messages.ts";
import { isAnswering, type QueryState } from "./queries.ts";
import { type Share, supplyShares } from "./sums.ts";

export const ICONS = {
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

export type ValueRow = readonly [name: ComponentChildren, value: ComponentChildren];
/** `route` holds the parts of the URL fragment after the screen's name. */
export type ScreenProps = LiveProps & { readonly route: readonly string[] };

let titleHadFocus = false;

/** Draws one of the dashboard's icons, or the data of an SVG path. */
export function Icon(props: { readonly name: keyof typeof ICONS } | { readonly path: string }): VNode {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={"name" in props ? ICONS[props.name] : props.path} />
    </svg>
  );
}

/** A screen's heading. It takes over the focus from the heading that was shown while the screen was loading. */
export function Title({ children }: Children): VNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    const element = heading.current;
    if (titleHadFocus) element?.focus({ preventScroll: true });
    return () => {
      titleHadFocus = document.activeElement === element;
    };
  }, []);
  return (
    <h1 ref={heading} tabindex={-1}>
      {children}
    </h1>
  );
}

export function Section({ title, children }: Children & { readonly title: string }): VNode {
  return (
    <section>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/** A large number. Without a unit, it is an amount of money. */
export function Figure({ value, unit = unitWord() }: Readonly<{ value: string; unit?: string }>): VNode {
  return (
    <p class="figure">
      {value}
      {unit !== "" && <span>{unit}</span>}
    </p>
  );
}

/** Shows named values side by side. */
export function Facts({ facts }: { readonly facts: readonly Fact[] }): VNode {
  const shown = facts.filter((fact) => fact !== false);
  return (
    <dl class="trio">
      {shown.map(([name, value]) => (
        <div>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/**
 * Returns a period's generation, self-sufficiency and share from neighbours. The first two need a generation
 * meter, because a grid meter does not see the energy that a home generates and uses itself.
 */
export function supplyFacts({ home }: Live, sums: PeriodSums): readonly [Fact, Fact, Fact] {
  const shares = supplyShares(sums);
  const { generated = 0, lateGenerated = 0 } = sums.energyWh;
  const hasGeneration = home.counters.some(({ role }) => role === "generation");
  return [
    hasGeneration && [t.supply.generated, energy(generated + lateGenerated)],
    hasGeneration && shares !== null && [t.supply.own, percent(shares.own)],
    shares !== null && [t.supply.neighbours, percent(shares.neighbours)],
  ];
}

/** A screen's title with its period selector. */
export function Head(props: {
  readonly screen: keyof typeof t.screens;
  readonly periods?: readonly (keyof typeof t.periods)[];
  readonly chosen?: string;
}): VNode {
  const { screen, periods, chosen } = props;
  const links = periods?.map((one) => (
    <a href={`#/${screen}/${one}`} aria-current={one === chosen || undefined}>
      {t.periods[one]}
    </a>
  ));
  return (
    <div class="head">
      <Title>{t.screens[screen]}</Title>
      {links && (
        <nav class="segments" aria-label={t.period}>
          {links}
        </nav>
      )}
    </div>
  );
}

/** A table of named values. */
export function Values({ rows, sum }: Readonly<{ rows: readonly ValueRow[]; sum?: ValueRow }>): VNode {
  const columns = [0, 1].map((at) => ({ cell: (row: ValueRow) => row[at], foot: sum?.[at] }));
  return <Table columns={columns} rows={rows} />;
}

/** An entry of a list with the class `rows`. */
export function Item({ name, text, children }: Children & Readonly<{ name: string; text?: string }>): VNode {
  return (
    <li>
      <div>
        <b>{name}</b>
        <p class="quiet">{text}</p>
        {children}
      </div>
    </li>
  );
}

export function Legend({ shares }: { readonly shares: readonly Share[] }): VNode {
  return (
    <ul class="keys">
      {shares.map(([source, wh]) => (
        <li>
          <span class={`key ${source}`}>{t.sources[source]}</span> <b>{energy(wh)}</b>
        </li>
      ))}
    </ul>
  );
}

/** Shows a query's result once it is available, and until then the reason why it is not. */
export function WhenLoaded<Value>(props: {
  readonly live: Live;
  readonly query: QueryState<Value>;
  children(value: Value, settled: string): ComponentChildren;
}): ComponentChildren {
  const { value, code, lastInterval } = props.query;
  if (value === null || lastInterval === null || props.live.home.lastInterval === null)
    return <p class="quiet">{waitingText(props.live, code)}</p>;
  return props.children(value, settledText(props.live, lastInterval));
}

/** Says why a query has no result. `code` is the error code of its last attempt. */
export function waitingText(live: Live, code: string | null): string {
  if (live.home.lastInterval === null)
    return t.firstAt(clock(startOf(live.street, live.street.firstInterval + 1)));
  if (!isAnswering(live)) return t.notNow;
  return code === null ? t.adding : (t.refusals[code] ?? t.refused(code));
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
