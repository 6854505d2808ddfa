/** A Sankey diagram of the trades, with sellers on the left and buyers on the right. */

import type { VNode } from "preact";
import type { StreetView } from "../../../api/household/accounts.ts";
import { energy, isolateName } from "../../shared/format.ts";
import { typedName } from "../live.ts";
import { t } from "../messages.ts";
import { total } from "../sums.ts";
import { nameLines } from "./nameLines.ts";

const WIDTH = 350;
const SIDE = 104;
const GAP = 10;
const LEAST = 48;
const RIBBONS = 110;
const LINE_HEIGHT = 16;
/** The maximum number of nodes on each side. The smallest homes are combined into one node. */
const MAX_HOMES = 5;
/** The room for a name, in multiples of the font size. */
const NAME_EM = 7.4;

/** A node: one home, or all remaining homes if `name` is null. `nextY` is where its next band attaches. */
type End = {
  readonly name: string | null;
  readonly lines: readonly string[];
  readonly wh: number;
  readonly y: number;
  nextY: number;
};

export function TradeDiagram({ homes, pairs, own }: StreetView & { readonly own: string }): VNode {
  if (pairs.length === 0) return <p class="quiet">{t.neighbours.noTrade}</p>;
  const scale = RIBBONS / total(homes.map(({ gaveWh }) => gaveWh));
  const givers = endsOf(homes, "gaveWh", own, scale);
  const takers = endsOf(homes, "gotWh", own, scale);
  const endOf = (ends: readonly End[], name: string) => ends.find((end) => end.name === name) ?? ends.at(-1);
  const ribbon = (giver: End, taker: End) => {
    const between = pairs.filter(
      ({ from, to }) => endOf(givers, from) === giver && endOf(takers, to) === taker,
    );
    const width = total(between.map(({ wh }) => wh)) * scale;
    const from = giver.nextY;
    const to = taker.nextY;
    const middle = WIDTH / 2;
    giver.nextY += width;
    taker.nextY += width;
    const d = `M${SIDE} ${from}C${middle} ${from} ${middle} ${to} ${WIDTH - SIDE} ${to}v${width}C${middle} ${to + width} ${middle} ${from + width} ${SIDE} ${from + width}z`;
    return width > 0 && <path class={giver.name === own || taker.name === own ? "mine" : undefined} d={d} />;
  };
  const height = Math.max(...[...givers, ...takers].map((end) => end.y + heightOf(end, scale) / 2));
  return (
    <svg class="pairs" viewBox={`0 0 ${WIDTH} ${height}`} role="img" aria-label={t.neighbours.picture}>
      {givers.map((giver) => takers.map((taker) => ribbon(giver, taker)))}
      {givers.map((end) => (
        <Label {...end} x={SIDE - 8} anchor="end" />
      ))}
      {takers.map((end) => (
        <Label {...end} x={WIDTH - SIDE + 8} anchor="start" />
      ))}
    </svg>
  );
}

function endsOf(
  homes: StreetView["homes"],
  side: "gaveWh" | "gotWh",
  own: string,
  scale: number,
): readonly End[] {
  const sorted = homes
    .filter((home) => home[side] > 0)
    .sort((one, other) => Number(other.name === own) - Number(one.name === own) || other[side] - one[side]);
  const rest = sorted.length > MAX_HOMES ? sorted.splice(MAX_HOMES - 1) : [];
  const others = {
    name: null,
    lines: [t.neighbours.others(rest.length)],
    wh: total(rest.map((home) => home[side])),
  };
  const single = sorted.map(({ name, [side]: wh }) => ({
    name,
    lines: name === own ? [t.neighbours.you] : nameLines(typedName(name), NAME_EM).map(isolateName),
    wh,
  }));
  let top = 0;
  return [...single, ...(rest.length > 0 ? [others] : [])].map((end) => {
    const slotHeight = heightOf(end, scale);
    const y = top + slotHeight / 2;
    top += slotHeight + GAP;
    return { ...end, y, nextY: y - (end.wh * scale) / 2 };
  });
}

function Label({ lines, wh, y, x, anchor }: End & Readonly<{ x: number; anchor: string }>): VNode {
  const baseline = (line: number) => y + 5 + (line - lines.length / 2) * LINE_HEIGHT;
  return (
    <g text-anchor={anchor}>
      {lines.map((text, line) => (
        <text x={x} y={baseline(line)}>
          {text}
        </text>
      ))}
      <text class="name" x={x} y={baseline(lines.length)}>
        {energy(wh)}
      </text>
    </g>
  );
}

/** A node is as high as its bands, or as its name with the energy below it. */
function heightOf({ lines, wh }: Pick<End, "lines" | "wh">, scale: number): number {
  return Math.max(LEAST, wh * scale, (lines.length + 1) * LINE_HEIGHT);
}
