/** Selects the day, week, month or year that a screen shows. */

import type { VNode } from "preact";
import { dateText } from "../shared/format.ts";
import { beginOf, startOf, type Unit } from "./calendar.ts";
import { Icon } from "./components.tsx";
import { laterTexts } from "./laterTexts.ts";
import type { LiveProps } from "./live.ts";
import { day, month, shortDay, t } from "./messages.ts";
import { rangeOf } from "./queries.ts";

/**
 * The maximum number of periods to go back. It exceeds the age of any ledger and still gives a valid date.
 */
const MAX_BACK = 20_000;

const dayOfYear = dateText({ day: "numeric", month: "long", year: "numeric" });

/** A period, and how many such periods it lies before the current one. */
export type Period = { readonly unit: Unit; readonly back: number };

/** Parses the period from a route such as `["week", "2"]`. Invalid values fall back to the defaults. */
export function periodIn(route: readonly string[], units: readonly Unit[]): Period {
  const back = Math.min(MAX_BACK, Math.max(0, Math.trunc(Number(route[1])) || 0));
  return { unit: units.find((one) => one === route[0]) ?? "day", back };
}

/** Shows the period's name with links to the previous and the next period. */
export function Stepper({
  live,
  screen,
  unit,
  back,
}: LiveProps & Period & { readonly screen: string }): VNode {
  const fromMs = beginOf(unit, live.todayMs, back);
  const names = {
    day: day(fromMs),
    week: `${shortDay(fromMs)} – ${shortDay(beginOf("day", fromMs, -6))}`,
    month: month(fromMs),
    year: new Date(fromMs).getFullYear(),
  };
  const hasEarlier = fromMs > startOf(live.street, live.street.firstInterval);
  const { heldDays, gaps = [] } = live.home;

  const shown = rangeOf(live, unit, back);
  const dateOf = (interval: number) => dayOfYear(startOf(live.street, interval));
  return (
    <>
      <div class="stepper">
        <Step direction="back" href={hasEarlier && `#/${screen}/${unit}/${back + 1}`} />
        <h2>{names[unit]}</h2>
        <Step direction="next" href={back > 0 && `#/${screen}/${unit}/${back - 1}`} />
      </div>
      {heldDays !== undefined && fromMs < beginOf("day", live.todayMs, heldDays - 1) && (
        <p class="quiet">○ {t.lacksPast}</p>
      )}
      {gaps
        .filter(({ from, to }) => from < shown.to && to > shown.from)
        .map(({ from, to }) => (
          <p class="quiet" key={from}>
            ○ {laterTexts.historyGap(dateOf(from), dateOf(to - 1))}
          </p>
        ))}
    </>
  );
}

function Step({ direction, href }: Readonly<{ direction: "back" | "next"; href: string | false }>): VNode {
  const arrow = <Icon name={direction} />;
  if (href === false) return <span>{arrow}</span>;
  return (
    <a href={href} aria-label={t.steps[direction]}>
      {arrow}
    </a>
  );
}
