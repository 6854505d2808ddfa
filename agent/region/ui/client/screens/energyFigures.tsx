/** Shows the Regulator's figures for a period. Areas and a single street have the same figures. */

import type { VNode } from "preact";
import { PROVENANCES } from "../../../../core/market/provenance.ts";
import { commandForMissingTerms } from "../../../reports/missingTerms.ts";
import type {
  CoveredFigures,
  DayFigures,
  Figures,
  HiddenShares,
  TradePrices,
} from "../../../reports/reportsApi.ts";
import { MixBars } from "../charts/mixBars.tsx";
import type { Column, Series } from "../charts/series.ts";
import { datesOf, TimeChart } from "../charts/timeChart.tsx";
import { Remark, Tile } from "../components.tsx";
import { CoverageTile, coveredShare, WHOLE_PERMILLE } from "../coverage.tsx";
import { atLeast, count, ENERGY, MASS, PRICE, share } from "../measures.ts";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { localTime } from "../times.ts";

const SMALL_CHART_PIXELS = 130;
const GROUP_OF = {
  consumedWh: "generationPermille",
  generatedWh: "generationPermille",
  tradedWh: "tradePermille",
  curtailedWh: "curtailmentPermille",
} as const;

type Report = { readonly total: CoveredFigures; readonly days: readonly DayFigures[] };
type ChartProps = Pick<Report, "days"> & { readonly figures: Figures; readonly columns: readonly Column[] };
type PriceName = Extract<keyof TradePrices, `${string}MicroPerKwh`>;

export function EnergyFigures({ total, days }: Report): VNode {
  const { figures } = total;
  const columns = days.map(({ day, start, coverage }) => ({
    fromMs: Date.parse(start),
    toMs: localTime.instantOf(daysLater(day, 1)),
    coverage: coveredShare(coverage),
  }));
  return (
    <>
      <dl class="tiles">
        {figures && <FigureTiles {...figures} />}
        <CoverageTile coverage={total.coverage} />
      </dl>
      {figures && <HiddenNote {...figures.hidden} />}
      {figures && <MissingTerms {...figures} />}
      {figures ? (
        <Charts figures={figures} days={days} columns={columns} />
      ) : (
        <p class="empty">{t.noTotals}</p>
      )}
    </>
  );
}

/** Returns one of the prices as a number, or null if there is none. */
export function priceOf(figures: Figures | null, name: PriceName): number | null {
  const micro = figures?.prices?.[name] ?? null;
  return micro === null ? null : Number(micro);
}

/** Formats an energy, and marks it as a lower bound if its group was hidden at times. */
export function boundText(figures: Figures, name: keyof typeof GROUP_OF): string {
  return atLeast(ENERGY.text(figures[name]), figures.hidden[GROUP_OF[name]] > 0);
}

function HiddenNote({ generationPermille, tradePermille, curtailmentPermille }: HiddenShares): VNode | null {
  if (generationPermille + tradePermille + curtailmentPermille === 0) return null;
  const of = (permille: number) => share(permille, WHOLE_PERMILLE);
  return (
    <Remark>{t.hidden.shares(of(generationPermille), of(tradePermille), of(curtailmentPermille))}</Remark>
  );
}

function FigureTiles(figures: Figures): VNode {
  const { consumedWh, tradedWh, co2, prices, orders, hidden } = figures;
  const cap = priceOf(figures, "capMicroPerKwh");
  return (
    <>
      <Tile
        name={t.energy.consumed}
        value={boundText(figures, "consumedWh")}
        note={t.energy.generatedNote(boundText(figures, "generatedWh"))}
      />
      <Tile
        name={t.energy.traded}
        value={boundText(figures, "tradedWh")}
        note={t.energy.ofConsumed(share(tradedWh, consumedWh))}
      />
      <Tile
        name={t.energy.meanPrice}
        value={PRICE.text(priceOf(figures, "meanMicroPerKwh"))}
        note={cap === null ? t.energy.perKwh : t.energy.capNote(PRICE.text(cap))}
        isBad={prices !== null && prices.aboveCapWh > 0}
      />
      <Tile
        name={t.energy.curtailed}
        value={boundText(figures, "curtailedWh")}
        note={atLeast(t.energy.orders(orders, count(orders)), hidden.curtailmentPermille > 0)}
      />
      <Tile
        name={t.energy.co2}
        value={MASS.text(co2.grams)}
        note={t.energy.intensity(count(co2.gramsPerKwh))}
      />
    </>
  );
}

function MissingTerms(figures: Figures): VNode | null {
  const command = commandForMissingTerms(figures);
  if (command === null) return null;
  return (
    <div class="notice">
      <p>{t.energy.missingTerms}</p>
      <code>{command}</code>
    </div>
  );
}

function Charts({ figures, days, columns }: ChartProps): VNode {
  const { mix, orders, complied, co2, prices, hidden } = figures;
  const noOrders = hidden.curtailmentPermille === 0 ? t.energy.noOrders : t.hidden.noOrders;
  const noTrades = hidden.tradePermille === 0 ? t.energy.noTrades : t.hidden.noTrades;
  const fuels = PROVENANCES.filter((one) => mix.some(({ fuel, wh }) => fuel === one && wh > 0));
  const series = fuels.map((fuel) =>
    bars(t.fuels[fuel], fuel, days, (day) => day.mix.find((one) => one.fuel === fuel)?.wh ?? 0),
  );
  const mixByDay = { columns, series, height: 190 };
  const small = { columns, height: SMALL_CHART_PIXELS };
  const priced = {
    ...small,
    series: priceSeries(days),
    note: prices === null ? noTrades : priceNote(prices),
  };
  const curtailed = {
    ...small,
    series: [bars(t.energy.curtailed, "solar", days, ({ curtailedWh }) => curtailedWh)],
    note:
      orders === 0
        ? noOrders
        : t.energy.complied(
            atLeast(share(Math.min(complied, orders), orders), hidden.curtailmentPermille > 0),
          ),
  };
  const emitted = {
    ...small,
    series: [bars(t.energy.co2, "street", days, (day) => day.co2.grams)],
    note: co2.unratedWh === 0 ? t.energy.allRated : t.energy.unrated(ENERGY.text(co2.unratedWh)),
  };
  return (
    <>
      <div class="pair">
        <MixBars mix={mix} dates={datesOf(columns)} />
        <TimeChart id="mix-by-day" title={t.energy.mixByDay} measure={ENERGY} {...mixByDay} />
      </div>
      <div class="trio-charts">
        <TimeChart id="prices" title={t.energy.pricesTitle} measure={PRICE} {...priced} />
        <TimeChart id="curtailment" title={t.energy.curtailmentTitle} measure={ENERGY} {...curtailed} />
        <TimeChart id="co2" title={t.energy.co2Title} measure={MASS} {...emitted} />
      </div>
    </>
  );
}

function priceSeries(days: readonly DayFigures[]): readonly Series[] {
  const values = (name: PriceName) => days.map(({ figures }) => priceOf(figures, name));
  const range = days.map(({ figures }) => {
    const low = priceOf(figures, "lowestMicroPerKwh");
    const high = priceOf(figures, "highestMicroPerKwh");
    return low === null || high === null ? null : ([low, high] as const);
  });
  return [
    {
      name: t.energy.meanAndRange,
      colour: "neighbours",
      shape: "steps",
      values: values("meanMicroPerKwh"),
      range,
    },
    { name: t.energy.cap, colour: "ink", shape: "steps", isDashed: true, values: values("capMicroPerKwh") },
  ];
}

function priceNote(prices: TradePrices): string {
  const breaches = (["aboveCap", "belowFloor"] as const)
    .filter((name) => prices[`${name}Wh`] > 0)
    .map((name) => t.energy[name](ENERGY.text(prices[`${name}Wh`])));
  if (breaches.length > 0) return breaches.join(" ");
  return prices.atCapWh > 0 ? t.energy.atCap(ENERGY.text(prices.atCapWh)) : t.energy.belowCap;
}

function bars(
  name: string,
  colour: string,
  days: readonly DayFigures[],
  value: (figures: Figures) => number | null,
): Series {
  return { name, colour, shape: "bars", values: days.map(({ figures }) => figures && value(figures)) };
}
