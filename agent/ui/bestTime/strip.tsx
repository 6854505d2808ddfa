/**
 * Renders "Best time today" for the dashboard and for a site's tenants: the advice, and a strip with the
 * street's surplus and the price of each hour.
 */

import type { ComponentChildren, SVGAttributes } from "preact";
import type { ForecastView } from "../../api/household/forecast.ts";
import { locale } from "../shared/locale.ts";
import { sliderProps } from "../shared/slider.ts";
import { ENOUGH_W, type Hour, type Outlook } from "./outlook.ts";
import type { BestTimeTexts } from "./texts/en.ts";

/** The upper and lower edges of the bars and of the row of prices, in pixels. */
const [TOP, BOTTOM, PRICES, PRICES_END, HEIGHT] = [22, 112, 120, 144, 164];
/** The least range of the bars, so that a street with little power does not look as if it had plenty. */
const LEAST_RANGE_W = 3_000;
/** The share of the range that each side of the zero line keeps for a label. */
const LABEL_SHARE = 0.25;
const LABEL_EVERY_HOURS = 6;
/** The fewest columns of a narrow phone that have room for a price or a time. */
const LABEL_COLUMNS = 4;
const BAR_GAP = 0.14;

const clock = new Intl.DateTimeFormat(locale, { timeStyle: "short" }).format;

/** What the strip needs from the page that shows it. */
export type StripPage = {
  readonly texts: BestTimeTexts;
  /** The index of the selected hour. */
  readonly chosen: number;
  choose(at: number): void;
  price(microCoins: number): string;
};

type Grid = ReturnType<typeof gridOf>;

/** Renders the section. `more` follows the strip on a phone, and the advice on a wide screen. */
export function bestTimeSection(
  outlook: Outlook,
  error: ForecastView["error"],
  page: StripPage,
  more: ComponentChildren,
): ComponentChildren {
  const { texts } = page;
  const chosen = Math.max(0, Math.min(page.chosen, outlook.hours.length - 1));
  const said = hourText(outlook, chosen, page);
  const isLearning = outlook.hours.slice(2).some(({ spareW }) => spareW === null);
  return (
    <section class="best">
      <h2>{texts.title}</h2>
      <p class="sentence">{adviceText(outlook, texts)}</p>
      <div class="hourly">
        <p class="readout">
          <b>{said[0]}</b>
          <span>{said[1]}</span>
        </p>
        {strip(outlook, { ...page, chosen }, said.join(". "))}
        <small>{error ? texts.error(power(error.meanW)) : isLearning ? texts.learning : texts.noError}</small>
      </div>
      {more}
    </section>
  );
}

/** Returns the sentence of advice. */
export function adviceText({ advice, hours }: Outlook, texts: BestTimeTexts): string {
  if (!("toMs" in advice)) return texts.advice[advice.kind];
  if (!("fromMs" in advice)) return texts.advice[advice.kind](clock(advice.toMs));
  const isTomorrow = new Date(advice.fromMs).getDate() !== new Date(hours[0]?.fromMs ?? 0).getDate();
  // A span that reaches the end of the strip or of the forecast may last longer.
  const next = hours.find(({ fromMs }) => fromMs === advice.toMs);
  const isOpen = next === undefined || (next.spareW === null && advice.kind.startsWith("surplus"));
  const to = isOpen ? null : clock(advice.toMs);
  if (advice.kind === "surplus-now" || advice.kind === "cheap-now") return texts.advice[advice.kind](to);
  return texts.advice[advice.kind](texts.when(isTomorrow, clock(advice.fromMs), to));
}

/** Describes the surplus and the price of one hour. */
function hourText(
  { hours, advice, settled }: Outlook,
  at: number,
  page: StripPage,
): readonly [string, string] {
  const [hour, { texts }] = [hours[at], page];
  if (hour === undefined) return [texts.unknown, ""];
  const { fromMs, toMs } = at === 0 && hour.spareW !== null && settled !== null ? settled : hour;
  const when =
    at === 0 && fromMs === hour.fromMs && toMs === hour.toMs ? texts.now : `${clock(fromMs)}–${clock(toMs)}`;
  const isLimited = (advice.kind === "consumption" || advice.kind === "generation") && fromMs < advice.toMs;
  const what =
    hour.spareW !== null
      ? texts[hour.spareW < 0 ? "short" : "spare"](power(Math.abs(hour.spareW)), at > 0)
      : texts[isLimited ? "limited" : "unknown"];
  return [what, hour.price === null ? when : `${when} · ${texts.price[hour.source](page.price(hour.price))}`];
}

function strip(
  outlook: Outlook,
  { texts, chosen, choose, price }: StripPage,
  said: string,
): ComponentChildren {
  const { hours } = outlook;
  const grid = gridOf(hours.length);
  const { box, label } = grid;
  const times = hours.map(({ fromMs }, at) => {
    const hasRoom = at >= LABEL_COLUMNS && at < hours.length - 1;
    return (
      hasRoom && new Date(fromMs).getHours() % LABEL_EVERY_HOURS === 0 && label(at, HEIGHT - 3, clock(fromMs))
    );
  });
  const prices = priceRuns(hours).map(({ at, columns, hour, shade }) => [
    box(`cost ${hour.source}`, at, columns, [PRICES, PRICES_END], { "fill-opacity": shade }),
    columns >= LABEL_COLUMNS &&
      label(at + columns / 2, PRICES_END - 7, price(hour.price ?? 0), { class: "mark" }),
  ]);
  const targets = hours.map((_, at) =>
    box(at === chosen && at > 0 ? "column chosen" : "column", at, 1, [TOP - 4, PRICES_END], {
      onClick: () => choose(at === chosen ? 0 : at),
    }),
  );
  return (
    <svg
      height={HEIGHT}
      {...sliderProps(texts.chart, said, { chosen, first: 0, last: hours.length - 1, choose })}
    >
      {bestWindow(outlook, texts.best, grid)}
      {bars(hours, grid)}
      {prices}
      {label(0, HEIGHT - 3, texts.now, { "text-anchor": "start" })}
      {times}
      {targets}
    </svg>
  );
}

/** Returns functions that draw across some of `count` columns. */
function gridOf(count: number) {
  const x = (columns: number) => `${(100 * columns) / count}%`;
  return {
    box: (
      name: string,
      at: number,
      columns: number,
      [top, bottom]: readonly [number, number],
      more: Omit<SVGAttributes<SVGElement>, "ref">,
    ) => <rect class={name} x={x(at)} width={x(columns)} y={top} height={bottom - top} {...more} />,
    label: (at: number, y: number, text: string, more: Omit<SVGAttributes<SVGElement>, "ref"> = {}) => (
      <text x={x(at)} y={y} text-anchor="middle" {...more}>
        {text}
      </text>
    ),
  };
}

/** Highlights the hours that the advice recommends. */
function bestWindow({ hours, advice }: Outlook, name: string, { box, label }: Grid): ComponentChildren {
  const isBest = ({ fromMs }: Hour, at: number) =>
    "fromMs" in advice ? advice.fromMs <= fromMs && fromMs < advice.toMs : advice.kind === "own" && at === 0;
  const [at, columns] = [hours.findIndex(isBest), hours.filter(isBest).length];
  const isAtEnd = 2 * at > hours.length;
  return (
    columns > 0 && [
      box("window", at, columns, [TOP - 4, BOTTOM + 4], { rx: 6 }),
      label(isAtEnd ? at + columns : at, 12, name, {
        class: "mark",
        "text-anchor": isAtEnd ? "end" : "start",
      }),
    ]
  );
}

/** Draws a surplus upwards and a shortfall downwards, and labels the largest of each. An unknown hour is a dash. */
function bars(hours: readonly Hour[], { box, label }: Grid): ComponentChildren {
  const values = hours.map(({ spareW }) => spareW ?? 0);
  const [least, most] = [Math.min(0, ...values), Math.max(0, ...values)];
  const room = LABEL_SHARE * Math.max(LEAST_RANGE_W, most - least);
  const low = Math.min(least, -room);
  const high = Math.max(most, room, low + LEAST_RANGE_W);
  const y = (watts: number) => TOP + ((high - watts) * (BOTTOM - TOP)) / (high - low);
  // The other side of the zero line is always empty.
  const extreme = (watts: number) => {
    const at = Math.max(
      LABEL_COLUMNS / 2,
      Math.min(hours.length - LABEL_COLUMNS / 2, values.indexOf(watts) + 0.5),
    );
    const text = `${watts < 0 ? "−" : "+"}${power(Math.abs(watts))}`;
    return Math.abs(watts) >= ENOUGH_W && label(at, y(0) + (watts < 0 ? -5 : 14), text, { class: "extreme" });
  };
  const rectangles = hours.map(({ spareW }, at) => {
    const [top, bottom] = [y(Math.max(0, spareW ?? 0)), y(Math.min(0, spareW ?? 0))];
    const name = spareW === null ? "blank" : `${spareW < 0 ? "short" : "spare"}${at > 0 ? " expected" : ""}`;
    return box(name, at + BAR_GAP, 1 - 2 * BAR_GAP, [top, Math.max(top + 2, bottom)], { rx: 2 });
  });
  return [rectangles, extreme(most), extreme(least)];
}

/** Joins neighbouring hours with the same price and source. A dearer run gets a stronger shade. */
function priceRuns(hours: readonly Hour[]) {
  const prices = hours.flatMap(({ price }) => price ?? []);
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  const runs: { at: number; columns: number; hour: Hour; shade: number }[] = [];
  for (const [at, hour] of hours.entries()) {
    const run = runs.at(-1);
    if (hour.price === null) continue;
    if (
      run &&
      run.at + run.columns === at &&
      run.hour.price === hour.price &&
      run.hour.source === hour.source
    )
      run.columns += 1;
    else runs.push({ at, columns: 1, hour, shade: 0.2 + (0.35 * (hour.price - low)) / (high - low || 1) });
  }
  return runs;
}

/** Rounds to 100 W, because neither a forecast nor the neighbours' notes are more precise. */
function power(watts: number): string {
  return `${(watts / 1_000).toLocaleString(locale, { minimumFractionDigits: 1, maximumFractionDigits: 1 })}\u00a0kW`;
}
