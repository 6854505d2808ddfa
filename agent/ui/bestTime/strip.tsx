/**
 * Renders "Best time today" for the dashboard and for a site's tenants: the advice, and a strip with the
 * street's surplus and the price of each hour.
 */

import type { ComponentChildren, SVGAttributes, VNode } from "preact";
import type { ForecastView } from "../../api/household/forecast.ts";
import type { Children } from "../shared/form.tsx";
import { clock, number, SPACE } from "../shared/format.ts";
import { sliderProps } from "../shared/slider.ts";
import { ENOUGH_W, type Hour, type Outlook } from "./outlook.ts";
import type { BestTimeTexts } from "./texts/en.ts";

/** The upper and lower edges of the bars and of the row of prices, in pixels. */
const TOP = 22;
const BOTTOM = 112;
const PRICES = 120;
const PRICES_END = 144;
const HEIGHT = 164;
/** The least range of the bars, so that a street with little power does not look as if it had plenty. */
const LEAST_RANGE_W = 3_000;
/** A smaller surplus or shortfall would be rounded to zero. */
const LEAST_SHOWN_W = 50;
/** The share of the range that each side of the zero line keeps for a label. */
const LABEL_SHARE = 0.25;
const LABEL_EVERY_HOURS = 6;
/** The fewest columns of a narrow phone that have room for a price or a time. */
const LABEL_COLUMNS = 4;
const BAR_GAP = 0.14;

type Props = {
  readonly outlook: Outlook;
  readonly texts: BestTimeTexts;
  /** The index of the selected hour. */
  readonly chosen: number;
  onChoose(at: number): void;
  price(microCoins: number): string;
};

/** The children follow the strip on a phone, and the advice on a wide screen. */
export function BestTimeSection(props: Props & Children & Pick<ForecastView, "error">): VNode {
  const { outlook, texts, error, children } = props;
  const chosen = Math.max(0, Math.min(props.chosen, outlook.hours.length - 1));
  const [what, when] = hourText(outlook, chosen, props);
  const isLearning = outlook.hours.slice(2).some(({ spareW }) => spareW === null);
  return (
    <section class="best">
      <h2>{texts.title}</h2>
      <p class="sentence">{adviceText(outlook, texts)}</p>
      <div class="hourly">
        <p class="readout">
          <b>{what}</b>
          <span>{when}</span>
        </p>
        <Strip {...props} chosen={chosen} description={`${what}. ${when}`} />
        <small>{error ? texts.error(power(error.meanW)) : isLearning ? texts.learning : texts.noError}</small>
      </div>
      {children}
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
function hourText({ hours, advice, settled }: Outlook, at: number, page: Props): readonly [string, string] {
  const hour = hours[at];
  const { texts } = page;
  if (hour === undefined) return [texts.unknown, ""];
  const { fromMs, toMs } = at === 0 && hour.spareW !== null && settled !== null ? settled : hour;
  const when =
    at === 0 && fromMs === hour.fromMs && toMs === hour.toMs ? texts.now : `${clock(fromMs)}–${clock(toMs)}`;
  const isLimited = (advice.kind === "consumption" || advice.kind === "generation") && fromMs < advice.toMs;
  const what =
    hour.spareW === null ? texts[isLimited ? "limited" : "unknown"] : spareText(hour.spareW, at > 0, texts);
  const priceText = hour.source === "own" ? texts.earns[hour.part ?? "all"] : texts.price[hour.source];
  return [what, hour.price === null ? when : `${when} · ${priceText(page.price(hour.price))}`];
}

function spareText(spareW: number, isExpected: boolean, texts: Props["texts"]): string {
  if (Math.abs(spareW) < LEAST_SHOWN_W) return texts.balanced(isExpected);
  return texts[spareW < 0 ? "short" : "spare"](power(Math.abs(spareW)), isExpected);
}

function Strip(props: Props & { readonly description: string }): VNode {
  const { outlook, texts, chosen, onChoose, price, description } = props;
  const { hours } = outlook;
  const { x, box } = gridOf(hours.length);
  const last = hours.length - 1;
  const times = hours.map(({ fromMs }, at) => {
    const isShown = at >= LABEL_COLUMNS && at < last && new Date(fromMs).getHours() % LABEL_EVERY_HOURS === 0;
    return isShown && <Label x={x(at)} y={HEIGHT - 3} text={clock(fromMs)} />;
  });
  return (
    <svg
      height={HEIGHT}
      {...sliderProps(texts.chart, description, { chosen, first: 0, last, choose: onChoose })}
    >
      <BestWindow {...outlook} name={texts.best} />
      <SurplusBars hours={hours} />
      {priceRuns(hours).map(({ at, columns, hour, shade }) => (
        <>
          <rect
            class={`cost ${hour.source}`}
            {...box(at, columns, PRICES, PRICES_END)}
            fill-opacity={shade}
          />
          {columns >= LABEL_COLUMNS && (
            <Label class="mark" x={x(at + columns / 2)} y={PRICES_END - 7} text={price(hour.price ?? 0)} />
          )}
        </>
      ))}
      <Label x={x(0)} y={HEIGHT - 3} text-anchor="start" text={texts.now} />
      {times}
      {hours.map((_, at) => (
        <rect
          class={at === chosen && at > 0 ? "column chosen" : "column"}
          {...box(at, 1, TOP - 4, PRICES_END)}
          onClick={() => onChoose(at === chosen ? 0 : at)}
        />
      ))}
    </svg>
  );
}

function Label({ text, ...attributes }: SVGAttributes<SVGTextElement> & { readonly text: string }): VNode {
  return (
    <text text-anchor="middle" {...attributes}>
      {text}
    </text>
  );
}

/** Returns functions that give positions within `count` columns. */
function gridOf(count: number) {
  const x = (columns: number) => `${(100 * columns) / count}%`;
  const box = (at: number, columns: number, top: number, bottom: number) => ({
    x: x(at),
    width: x(columns),
    y: top,
    height: bottom - top,
  });
  return { x, box };
}

/** Highlights the hours that the advice recommends. */
function BestWindow({ hours, advice, name }: Outlook & { readonly name: string }): VNode | null {
  const { x, box } = gridOf(hours.length);
  const isBest = ({ fromMs }: Hour, at: number) =>
    "fromMs" in advice ? advice.fromMs <= fromMs && fromMs < advice.toMs : advice.kind === "own" && at === 0;
  const at = hours.findIndex(isBest);
  const columns = hours.filter(isBest).length;
  if (columns === 0) return null;
  const [edge, anchor] = 2 * at > hours.length ? [at + columns, "end"] : [at, "start"];
  return (
    <>
      <rect class="window" {...box(at, columns, TOP - 4, BOTTOM + 4)} rx={6} />
      <Label class="mark" x={x(edge)} y={12} text-anchor={anchor} text={name} />
    </>
  );
}

/** Draws a surplus upwards and a shortfall downwards, and labels the largest of each. An unknown hour is a dash. */
function SurplusBars({ hours }: Pick<Outlook, "hours">): ComponentChildren {
  const { x, box } = gridOf(hours.length);
  const values = hours.map(({ spareW }) => spareW ?? 0);
  const least = Math.min(0, ...values);
  const most = Math.max(0, ...values);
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
    return (
      Math.abs(watts) >= ENOUGH_W && (
        <Label class="extreme" x={x(at)} y={y(0) + (watts < 0 ? -5 : 14)} text={text} />
      )
    );
  };
  const rectangles = hours.map(({ spareW }, at) => {
    const top = y(Math.max(0, spareW ?? 0));
    const bottom = y(Math.min(0, spareW ?? 0));
    const name = spareW === null ? "blank" : `${spareW < 0 ? "short" : "spare"}${at > 0 ? " expected" : ""}`;
    return (
      <rect class={name} {...box(at + BAR_GAP, 1 - 2 * BAR_GAP, top, Math.max(top + 2, bottom))} rx={2} />
    );
  });
  return [rectangles, extreme(most), extreme(least)];
}

/** Joins neighbouring hours with the same price and source. A dearer run gets a stronger shade. */
function priceRuns(hours: readonly Hour[]) {
  const prices = hours.flatMap(({ price }) => price ?? []);
  const low = Math.min(...prices);
  const high = Math.max(...prices);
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
  return `${number(watts / 1_000, 1)}${SPACE}kW`;
}
