/** Shows the Regulator's figures for a period. Areas and a single street have the same figures. */

import type { ComponentChildren } from "preact";
import { PROVENANCES } from "../../../../core/market/provenance.ts";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { CoveredFigures, DayFigures, Figures, TradePrices } from "../../../reports/reportsApi.ts";
import { mixBars } from "../charts/mixBars.tsx";
import type { Column, Series } from "../charts/series.ts";
import { datesOf, timeChart } from "../charts/timeChart.tsx";
import { empty, tiles } from "../components.tsx";
import { coverageTile, coveredShare } from "../coverage.ts";
import { count, ENERGY, MASS, PRICE, share } from "../measures.ts";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { localTime } from "../times.ts";

const SMALL_CHART_PIXELS = 130;

type Report = { readonly total: CoveredFigures; readonly days: readonly DayFigures[] };
type PriceName = Extract<keyof TradePrices, `${string}MicroPerKwh`>;

export function energyFigures({ total, days }: Report): ComponentChildren {
  const { figures } = total;
  if (figures === null) return [tiles(coverageTile(total.coverage)), empty(t.noTotals)];
  const columns = days.map(({ day, start, coverage }) => ({
    fromMs: Date.parse(start),
    toMs: localTime.instantOf(daysLater(day, 1)),
    coverage: coveredShare(coverage),
  }));
  return [
    summary(figures, total),
    <div class="pair">
      {mixBars(figures.mix, datesOf(columns))}
      {mixChart(figures, days, columns)}
    </div>,
    <div class="trio-charts">
      {priceChart(figures, days, columns)}
      {smallCharts(figures, days, columns)}
    </div>,
  ];
}

/** Returns one of the prices as a number, or null if there is none. */
export function priceOf(figures: Figures | null, name: PriceName): number | null {
  const micro = figures?.prices?.[name] ?? null;
  return micro === null ? null : Number(micro);
}

function summary(figures: Figures, { coverage }: CoveredFigures): ComponentChildren {
  const { consumedWh, generatedWh, tradedWh, curtailedWh, co2, prices } = figures;
  const cap = priceOf(figures, "capMicroPerKwh");
  return tiles(
    {
      name: t.energy.consumed,
      value: ENERGY.text(consumedWh),
      note: t.energy.generatedNote(ENERGY.text(generatedWh)),
    },
    {
      name: t.energy.traded,
      value: ENERGY.text(tradedWh),
      note: t.energy.ofConsumed(share(tradedWh, consumedWh)),
    },
    {
      name: t.energy.meanPrice,
      value: PRICE.text(priceOf(figures, "meanMicroPerKwh")),
      note: cap === null ? t.energy.perKwh : t.energy.capNote(PRICE.text(cap)),
      isBad: prices !== null && prices.aboveCapWh > 0,
    },
    {
      name: t.energy.curtailed,
      value: ENERGY.text(curtailedWh),
      note: t.energy.orders(figures.orders, count(figures.orders)),
    },
    { name: t.energy.co2, value: MASS.text(co2.grams), note: t.energy.intensity(count(co2.gramsPerKwh)) },
    coverageTile(coverage),
  );
}

function mixChart(
  { mix }: Figures,
  days: readonly DayFigures[],
  columns: readonly Column[],
): ComponentChildren {
  const fuels = PROVENANCES.filter((one) => mix.some(({ fuel, wh }) => fuel === one && wh > 0));
  const series = fuels.map((fuel) =>
    bars(t.fuels[fuel], fuel, days, (figures) => figures.mix.find((one) => one.fuel === fuel)?.wh ?? 0),
  );
  return timeChart({
    id: "mix-by-day",
    title: t.energy.mixByDay,
    measure: ENERGY,
    columns,
    series,
    height: 190,
  });
}

function priceChart(
  { prices }: Figures,
  days: readonly DayFigures[],
  columns: readonly Column[],
): ComponentChildren {
  const values = (name: PriceName) => days.map(({ figures }) => priceOf(figures, name));
  const range = days.map(({ figures }) => {
    const [low, high] = [priceOf(figures, "lowestMicroPerKwh"), priceOf(figures, "highestMicroPerKwh")];
    return low === null || high === null ? null : ([low, high] as const);
  });
  const series: readonly Series[] = [
    {
      name: t.energy.meanAndRange,
      colour: "neighbours",
      shape: "steps",
      values: values("meanMicroPerKwh"),
      range,
    },
    { name: t.energy.cap, colour: "ink", shape: "steps", isDashed: true, values: values("capMicroPerKwh") },
  ];
  const chart = { id: "prices", title: t.energy.pricesTitle, measure: PRICE, columns, series };
  return timeChart({ ...chart, height: SMALL_CHART_PIXELS }, quiet(priceNote(prices)));
}

function priceNote(prices: TradePrices | null): string {
  if (prices === null) return t.energy.noTrades;
  const breaches = (["aboveCap", "belowFloor"] as const)
    .filter((name) => prices[`${name}Wh`] > 0)
    .map((name) => t.energy[name](ENERGY.text(prices[`${name}Wh`])));
  if (breaches.length > 0) return breaches.join(" ");
  return prices.atCapWh > 0 ? t.energy.atCap(ENERGY.text(prices.atCapWh)) : t.energy.belowCap;
}

function smallCharts(
  { orders, complied, co2 }: Figures,
  days: readonly DayFigures[],
  columns: readonly Column[],
): ComponentChildren {
  const small = { columns, height: SMALL_CHART_PIXELS };
  const curtailed = bars(t.energy.curtailed, "solar", days, ({ curtailedWh }) => curtailedWh);
  const emitted = bars(t.energy.co2, "street", days, (figures) => figures.co2.grams);
  return [
    timeChart(
      { ...small, id: "curtailment", title: t.energy.curtailmentTitle, measure: ENERGY, series: [curtailed] },
      quiet(orders === 0 ? t.energy.noOrders : t.energy.complied(share(complied, orders))),
    ),
    timeChart(
      { ...small, id: "co2", title: t.energy.co2Title, measure: MASS, series: [emitted] },
      quiet(co2.unratedWh === 0 ? t.energy.allRated : t.energy.unrated(ENERGY.text(co2.unratedWh))),
    ),
  ];
}

function bars(
  name: string,
  colour: string,
  days: readonly DayFigures[],
  value: (figures: Figures) => number | null,
): Series {
  return { name, colour, shape: "bars", values: days.map(({ figures }) => figures && value(figures)) };
}
