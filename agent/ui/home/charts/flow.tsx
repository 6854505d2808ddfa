/**
 * The live power flow diagram. Generation is on the left, the neighbours and the grid are on the right, and the
 * home is at the bottom. The width of each band is proportional to its power.
 */

import type { VNode } from "preact";
import type { PowerView } from "../../../api/household/now.ts";
import { percent } from "../../shared/format.ts";
import { power, t } from "../messages.ts";
import type { Origin } from "../origin.ts";

const WIDTH = 390;
const HEIGHT = 262;
const TOP = 58;
const FOOT = 204;
const MARGIN = 20;
/** The lower edge of the grid's band, and the point at which the export divides. */
const BOTTOM = 146;
const FORK = 215;
const WIDEST = 66;
const THINNEST = 3;
const GAP = 2;
/** Below this power, the bands are drawn narrower than full width. */
const FULL_W = 600;

export type KnownPower = PowerView & { readonly spareW: number };

type Props = KnownPower & Readonly<{ origin: Origin; isIsland: boolean }>;
type Band = Readonly<{ source: string; d: string; width: number }>;

export function Flow(props: Props): VNode {
  const { generatedW, consumedW, spareW, origin, isIsland } = props;
  const { bands, left, width } = layoutOf(props);
  const shareText = (ofNeighbours: (share: number) => number) => {
    if (origin.kind === "idle") return power(0);
    if (!("percent" in origin)) return null;
    return `${origin.kind === "estimate" ? "≈ " : ""}${percent(ofNeighbours(origin.percent) / 100)}`;
  };
  const right = { x: WIDTH - MARGIN, anchor: "end" };
  return (
    <svg class="flow" viewBox={`0 0 ${WIDTH} ${HEIGHT}`}>
      <path class="lane" d={`M${WIDTH} ${TOP + 1}h-60M${WIDTH} ${BOTTOM - 1}h-60`} />
      {bands.map((band) => band.width > 0 && <Ribbon {...band} />)}
      <path class="floor" d={`M${left - 14} ${FOOT}h${width + 28}`} />
      {(generatedW !== null || spareW > 0) && (
        <Label x={MARGIN} y={22} anchor="start" name={t.now.generation} value={power(generatedW)} />
      )}
      <Label {...right} y={22} name={t.sources.neighbours} value={shareText((share) => share)} />
      <Label
        {...right}
        y={BOTTOM + 22}
        name={t.sources[isIsland ? "street" : "grid"]}
        value={shareText((share) => 100 - share)}
      />
      <Label x={WIDTH / 2} y={FOOT + 22} anchor="middle" name={t.now.home} value={power(consumedW)} />
    </svg>
  );
}

/** Returns the bands, and the place where they reach the home. Power of unknown origin is one grey band. */
function layoutOf({ generatedW, consumedW, spareW, origin, isIsland }: Props) {
  const ownW = Math.min(generatedW ?? 0, consumedW ?? 0);
  const scale = WIDEST / Math.max(ownW + Math.abs(spareW), FULL_W);
  const wide = (watts: number) => (watts <= 0 ? 0 : Math.max(THINNEST, watts * scale));
  const part = (share: number) => wide((Math.abs(spareW) * share) / 100);
  const lanes =
    "percent" in origin
      ? [
          { source: "neighbours", width: part(origin.percent), edge: TOP, side: 1 },
          { source: isIsland ? "street" : "grid", width: part(100 - origin.percent), edge: BOTTOM, side: -1 },
        ]
      : [{ source: "street", width: part(100), edge: (TOP + BOTTOM) / 2, side: 0 }];
  const own = wide(ownW);
  const crossing = lanes.reduce((sum, lane) => sum + lane.width, 0);
  const [out, into] = spareW > 0 ? [crossing, 0] : [0, crossing];
  const left = (WIDTH - own - into) / 2;
  const outer = lanes.map(({ source, width, edge, side }, at): Band => {
    const y = edge + (side * width) / 2;
    const offset = at === 0 ? width / 2 : crossing - width / 2;
    if (spareW < 0) return { source, width, d: bend(WIDTH, y, left + own + GAP * (at + 1) + offset, width) };
    const from = TOP + offset;
    const middle = FORK + 55;
    return {
      source,
      width,
      d: `M${FORK} ${from}C${middle} ${from} ${middle} ${y} ${FORK + 110} ${y}H${WIDTH}`,
    };
  });
  const bands: readonly Band[] = [
    { source: "own", width: out, d: `M0 ${TOP + out / 2}H${FORK - GAP}` },
    { source: "own", width: own, d: bend(0, TOP + out + GAP + own / 2, left + own / 2, own) },
    ...outer,
  ];
  return { bands, left, width: own + into };
}

/** A value of null is not known yet. */
function Label(
  props: Readonly<{ x: number; y: number; anchor: string; name: string; value: string | null }>,
): VNode {
  const { x, y, anchor, name, value } = props;
  return (
    <g text-anchor={anchor}>
      <text class="name" x={x} y={y}>
        {name}
      </text>
      <text class={value === null ? "name" : undefined} x={x} y={y + 22}>
        {value ?? t.now.notKnown}
      </text>
    </g>
  );
}

/** Returns the SVG path from one side of the diagram down to the home. */
function bend(side: number, y: number, x: number, width: number): string {
  const radius = width / 2 + 14;
  const [before, sweep] = side === 0 ? [x - radius, 1] : [x + radius, 0];
  return `M${side} ${y}H${before}A${radius} ${radius} 0 0 ${sweep} ${x} ${y + radius}V${FOOT}`;
}

function Ribbon({ source, d, width }: Band): VNode {
  return (
    <g>
      <path class={`ribbon ${source}`} d={d} stroke-width={width} />
      {width > 2 * THINNEST && <path class="drift" d={d} />}
    </g>
  );
}
