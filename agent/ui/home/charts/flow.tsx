/**
 * The live power flow diagram. Generation is on the left, import and export on the right, and the home at the
 * bottom. The width of each band is proportional to its power.
 */

import type { ComponentChildren, VNode } from "preact";
import type { PowerView } from "../../../api/household/now.ts";
import { power, t } from "../messages.ts";

const [WIDTH, HEIGHT, TOP, FOOT, MARGIN] = [390, 256, 58, 196, 20];
const [WIDEST, THINNEST] = [66, 3];
/** Below this power, the bands are drawn narrower than full width. */
const FULL_W = 600;

export function Flow({ generatedW, consumedW, spareW }: PowerView): ComponentChildren {
  if (spareW === null) return null;
  const ownW = Math.min(generatedW ?? 0, consumedW ?? 0);
  const scale = WIDEST / Math.max(ownW + Math.abs(spareW), FULL_W);
  const wide = (watts: number) => (watts <= 0 ? 0 : Math.max(THINNEST, watts * scale));
  const [own, out, into] = [wide(ownW), wide(spareW), wide(-spareW)];
  const left = (WIDTH - own - into) / 2;
  return (
    <svg class="flow" viewBox={`0 0 ${WIDTH} ${HEIGHT}`}>
      <Ribbon source="own" d={`M0 ${TOP + out / 2}H${WIDTH}`} width={out} />
      <Ribbon source="own" d={bend(0, TOP + out + 2 + own / 2, left + own / 2, own)} width={own} />
      <Ribbon
        source="street"
        d={bend(WIDTH, TOP + 2 + into / 2, left + own + 2 + into / 2, into)}
        width={into}
      />
      <path class="floor" d={`M${left - 14} ${FOOT}h${own + into + 28}`} />
      {(generatedW !== null || out > 0) && (
        <Label x={MARGIN} y={22} anchor="start" name={t.now.generation} watts={generatedW} />
      )}
      <Label
        x={WIDTH - MARGIN}
        y={22}
        anchor="end"
        name={spareW > 0 ? t.now.toStreet : t.now.fromStreet}
        watts={Math.abs(spareW)}
      />
      <Label x={WIDTH / 2} y={FOOT + 22} anchor="middle" name={t.now.home} watts={consumedW} />
    </svg>
  );
}

function Label(
  props: Readonly<{ x: number; y: number; anchor: string; name: string; watts: number | null }>,
): VNode {
  const { x, y, anchor, name, watts } = props;
  return (
    <g text-anchor={anchor}>
      <text class="name" x={x} y={y}>
        {name}
      </text>
      <text x={x} y={y + 22}>
        {power(watts)}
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

function Ribbon({ source, d, width }: Readonly<{ source: string; d: string; width: number }>): VNode {
  return (
    <g>
      <path class={`ribbon ${source}`} d={d} stroke-width={width} />
      {width > 2 * THINNEST && <path class="drift" d={d} />}
    </g>
  );
}
