/** The prices on the Now screen: those of the moment, and a chart of today's or tomorrow's. */

import type { ComponentChildren } from "preact";
import type { DayPricesView } from "../../../api/household/now.ts";
import type { PriceName } from "../../../core/membership/tariff.ts";
import { clock, currency, price } from "../../shared/format.ts";
import { quiet } from "../../shared/formControls.tsx";
import { startOf } from "../calendar.ts";
import { priceLines } from "../charts/priceLines.tsx";
import { row, section, table, withColourKey } from "../components.tsx";
import { averagePrice, type PriceDay, priceDay, type Span } from "../dayPrices.ts";
import type { Live } from "../live.ts";
import { hourText, shortDay, t } from "../messages.ts";
import { ask } from "../queries.ts";
import { change, view } from "../view.ts";

/** Prices are rounded to a hundredth of a cent, as on a supplier's bill. */
const DIGITS = 4;

export function prices(live: Live): ComponentChildren {
  const { street, home, todayMs } = live;
  if (home.prices === null) return section(t.prices.title, quiet(noPricesText(live)));
  const names: readonly PriceName[] =
    street.mode === "grid-tied" ? ["trade", "supplierSells", "supplierBuys"] : ["trade"];
  const known = ask<DayPricesView>(live, "prices").value ?? { steps: [], credit: undefined };
  const [today, tomorrow] = [priceDay(street, known, todayMs, 0), priceDay(street, known, todayMs, 1)];
  const day = view.isOn && tomorrow.steps.length > 0 ? tomorrow : today;
  const span = day.hours[view.chosen] ?? (day === today ? null : day);
  const about =
    span === null ? t.prices.now : span === day ? t.prices.average : hourText(span.fromMs, span.toMs);
  const shown = names.map(
    (name) =>
      [
        name,
        span === null ? priceText(home.prices?.[name] ?? null, true) : averageText(day, name, span),
      ] as const,
  );
  const said = [about, ...shown.map(([name, text]) => `${t.prices[name]} ${text}`)].join(", ");
  const fee = averagePrice(day.steps, "fee", span ?? { fromMs: todayMs, toMs: todayMs + 1 });
  const hasLines = day.steps.some((step) => names.some((name) => step[name] !== null));
  return section(
    t.prices.title,
    tomorrow.steps.length > 0 && daySwitch(day === tomorrow),
    hasLines && priceLines(day, names, todayMs, said),
    <h3>{about}</h3>,
    table(
      [],
      shown.map(([name, text]) => row(withColourKey(name, t.prices[name]), text)),
    ),
    Boolean(fee) && quiet(t.prices.fee(price(fee ?? 0, DIGITS))),
    known.credit !== undefined && quiet(t.prices.credit(known.credit)),
    currency.value === null && quiet(t.prices.inUnits),
    hasLines && byHour(day, names),
    <a class="aside" href="#/prices">
      {t.prices.change}
    </a>,
    " ",
    <a class="aside" href="#/accounts">
      {t.prices.treasury}
    </a>,
  );
}

/** Returns the text that says why energy has no price at the moment. */
export function noPricesText({ street, home: { pricesFrom } }: Live): string {
  if (pricesFrom === undefined) return t.prices.none;
  const fromMs = startOf(street, pricesFrom);
  return t.prices.coming(`${shortDay(fromMs)}, ${clock(fromMs)}`);
}

function daySwitch(isTomorrow: boolean): ComponentChildren {
  const choice = (text: string, isOn: boolean) => (
    <button type="button" aria-pressed={isOn === isTomorrow} onClick={() => change({ isOn, chosen: -1 })}>
      {text}
    </button>
  );
  return (
    <div class="segments">
      {choice(t.periods.today, false)}
      {choice(t.prices.tomorrow, true)}
    </div>
  );
}

function byHour(day: PriceDay, names: readonly PriceName[]): ComponentChildren {
  const rows = day.hours.map((hour) =>
    row(hourText(hour.fromMs, hour.toMs), ...names.map((name) => averageText(day, name, hour))),
  );
  const headings = [t.prices.hour, ...names.map((name) => t.prices.short[name])];
  return (
    <details class="hours">
      <summary>{t.history.table}</summary>
      {table(headings, rows)}
    </details>
  );
}

function averageText({ steps }: PriceDay, name: PriceName, span: Span): string {
  return priceText(averagePrice(steps, name, span), averagePrice(steps, "supplierSells", span) !== null);
}

/** Formats a price. Where prices are in force, only the trade price of an auction can be unknown. */
function priceText(micro: string | number | null, isInForce: boolean): string {
  return micro !== null ? price(micro, DIGITS) : isInForce ? t.prices.auction : "–";
}
