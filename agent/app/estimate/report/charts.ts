/** Draws the bar charts of the report with HTML and CSS, so that their labels stay readable at any width. */
import { type Child, h } from "../../../base/markup.ts";

/** An axis has at most this many steps. */
const MAX_STEPS = 5;

/** One bar. Its parts are stacked away from zero, upwards if positive and downwards if negative. */
export type Bar = {
  /** Shown below the bar. It may be empty. */
  readonly label: string;
  /** Shown when the pointer rests on the bar. */
  readonly title: string;
  readonly parts: readonly { readonly kind: string; readonly value: number }[];
};

/** Returns a chart with a vertical axis in `unit`. `description` replaces it for a screen reader. */
export function barChart(bars: readonly Bar[], unit: string, description: string, locale = "en"): Child {
  const extents = (sign: number) =>
    bars.map(({ parts }) => parts.reduce((sum, { value }) => sum + Math.max(0, sign * value), 0));
  const highest = Math.max(0, ...extents(1));
  const lowest = -Math.max(0, ...extents(-1));
  const step = roundStep((highest - lowest) / MAX_STEPS);
  const first = Math.floor(lowest / step);
  const last = Math.max(1, Math.ceil(highest / step));
  const heightOf = (value: number) => (100 * (value - first * step)) / ((last - first) * step);
  const lines = Array.from({ length: last - first + 1 }, (_, at) => (first + at) * step).map((value) =>
    h(
      "div",
      { class: value === 0 ? "rule zero" : "rule", style: `bottom:${heightOf(value).toFixed(2)}%` },
      h("span", {}, (value || 0).toLocaleString(locale, { maximumFractionDigits: 6 })),
    ),
  );
  return h(
    "div",
    { class: "plot", role: "img", "aria-label": description },
    h("small", {}, unit),
    h(
      "div",
      { class: "bars" },
      lines,
      bars.map((bar) => barOf(bar, heightOf)),
    ),
  );
}

/** Returns a horizontal bar for a table cell. `range` holds the lowest and the highest value of the column. */
export function cellBar(value: number, range: readonly number[]): Child {
  const lowest = Math.min(0, ...range);
  const highest = Math.max(0, ...range);
  const percent = (part: number) => ((100 * part) / (highest - lowest || 1)).toFixed(2);
  const style = `margin-left:${percent(Math.min(0, value) - lowest)}%;width:${percent(Math.abs(value))}%`;
  return h("i", { class: value < 0 ? "loss" : "saving", style });
}

/** Returns the legend for the kinds of parts, given as pairs of kind and name. */
export function legend(entries: readonly (readonly [kind: string, name: string])[]): Child {
  return h(
    "p",
    { class: "legend" },
    entries.map(([kind, name]) => h("span", { class: kind }, name)),
  );
}

function barOf({ label, title, parts }: Bar, heightOf: (value: number) => number): Child {
  const ends = { up: 0, down: 0 };
  const boxes = parts.map(({ kind, value }) => {
    const side = value < 0 ? "down" : "up";
    const bottom = heightOf(Math.min(ends[side], ends[side] + value));
    ends[side] += value;
    const height = heightOf(Math.abs(value)) - heightOf(0);
    return h("i", { class: kind, style: `bottom:${bottom.toFixed(2)}%;height:${height.toFixed(2)}%` });
  });
  return h("div", { class: "bar", title }, boxes, label !== "" && h("span", {}, label));
}

/** Rounds up to 1, 2 or 5 times a power of ten. */
function roundStep(least: number): number {
  if (least <= 0) return 1;
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}
