/** Shows the terms of a policy, and how they differ from the terms that they replace. */

import type { VNode } from "preact";
import { isCommunity } from "../../core/membership/sharing.ts";
import type { PriceName } from "../../core/membership/tariff.ts";
import type { PriceSummary, PriceWarning } from "../../web/prices/priceViews.ts";
import { t } from "../messages.ts";
import { locale } from "../shared/locale.ts";
import { answerOf, hasPayerChoice, type PriceInput, priceNames } from "./priceInput.ts";
import { type WeekLine, weekLines } from "./weekLines.ts";

/** A label with the lines of its value. */
export type SummaryRow = readonly [label: string, lines: readonly string[]];
type Street = Pick<PriceInput, "mode" | "isSite">;

const MICRO = 1_000_000;

/** Renders a list of terms. A value that differs from the one in `before` is shown together with that one. */
export function SummaryList(props: {
  readonly rows: readonly SummaryRow[];
  readonly before?: readonly SummaryRow[];
}): VNode {
  const former = new Map(props.before);
  const items = props.rows.map(([label, lines]) => {
    const old = former.get(label) ?? lines;
    const isChanged = old.join() !== lines.join();
    const values = lines.map((line) => <span>{line}</span>);
    const was = isChanged && old.map((line, at) => <small>{at === 0 ? t.prices.was(line) : line}</small>);
    return (
      <div class={isChanged ? "changed" : undefined}>
        <dt>{label}</dt>
        <dd>
          {values}
          {was}
        </dd>
      </div>
    );
  });
  return <dl class="summary">{items}</dl>;
}

/** Returns the rows for the prices per kWh. */
export function priceRows(prices: PriceSummary, { mode }: Street): readonly SummaryRow[] {
  return priceNames({ mode, before: null }).map((name) => [t.prices.labels[name], priceLines(prices, name)]);
}

/** Returns the rows for the prices and for the other terms of a policy. */
export function termRows(prices: PriceSummary, street: Street): readonly SummaryRow[] {
  const { labels, sharing } = t.prices;
  const { currency, standingCharge } = prices;
  const money = (micro: string) => moneyText(micro, currency);
  const rows: readonly (SummaryRow | false)[] = [
    ...priceRows(prices, street),
    [labels.fee, [`${money(prices.fee)}/kWh`]],
    hasPayerChoice(street) && [labels.sharing, [sharing.answers[answerOf(prices)].title]],
    isCommunity(prices.sharing) && [labels.networkCharge, [`${money(prices.networkCharge)}/kWh`]],
    [labels.creditLimit, [prices.creditLimit === null ? t.prices.noLimit : money(prices.creditLimit)]],
    standingCharge !== null && [labels.standingCharge, [money(standingCharge)]],
    [labels.bounds, [t.prices.between(money(prices.floor), money(prices.cap))]],
    [labels.currency, [currency ?? t.prices.noCurrency]],
    [labels.timeZone, [prices.timeZone.replaceAll("_", " ")]],
  ];
  return rows.filter((row) => row !== false);
}

/** Renders what the signer should know about new prices. */
export function PriceWarnings({ warnings }: { readonly warnings: readonly PriceWarning[] }): VNode | false {
  const texts = warnings.map(({ kind }) => <p>{t.prices.warnings[kind]}</p>);
  return (
    texts.length > 0 && (
      <section class="notice caution">
        <h2>{t.prices.check}</h2>
        {texts}
      </section>
    )
  );
}

/** Returns the time at which prices start, in the street's time zone. */
export function startText({ startsAtMs, timeZone }: PriceSummary): string {
  const timeStyle = startsAtMs % 60_000 === 0 ? "short" : "medium";
  return new Date(startsAtMs).toLocaleString(locale, { dateStyle: "long", timeStyle, timeZone });
}

function priceLines(prices: PriceSummary, name: PriceName): readonly string[] {
  if (name === "trade" && prices.isAuction) return [t.prices.auction];
  const lines = weekLines(prices.week, name).map((line) =>
    [daysText(line), line.hours, `${moneyText(line.micro, prices.currency)}/kWh`].filter(Boolean).join(" · "),
  );
  return prices.dated.includes(name) ? [t.prices.dated, ...lines] : lines;
}

function daysText({ days }: WeekLine): string {
  return [...new Set(days)].map((day) => t.prices.days[day]).join("–");
}

/** Formats an amount without rounding it, because the text stands for what is signed. */
export function moneyText(micro: string, currency: string | null): string {
  const amount = Number(micro) / MICRO;
  if (currency !== null)
    return amount.toLocaleString(locale, { style: "currency", currency, maximumFractionDigits: 6 });
  return t.prices.units(
    amount.toLocaleString(locale, { minimumFractionDigits: 2, maximumFractionDigits: 6 }),
  );
}
