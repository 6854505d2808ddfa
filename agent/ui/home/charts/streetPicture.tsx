/** Draws this home among its neighbours. An arrow above the roofs stands for each of its trades. */

import type { VNode } from "preact";
import { energy } from "../../shared/format.ts";
import { Icon } from "../components.tsx";
import { homeName } from "../live.ts";
import { t } from "../messages.ts";
import { total } from "../sums.ts";
import { type House, rowsOf, tradedWh } from "./houses.ts";

/** The outline, and the door with the windows, of three kinds of house. */
const SHAPES = [
  ["M7 60V29L32 8l12 10v-7h7v13l6 5v31z", "M16 60V41h11v19M36 40h12v11H36z"],
  ["M3 60V33l11-16h36l11 16v27z", "M3 33h58M27 60V42h10v18M11 42h9v9h-9zM44 42h9v9h-9z"],
  ["M12 60V21L32 3l20 18v39z", "M20 60V45h10v15M20 26h9v10h-9zM35 26h9v10h-9z"],
] as const;
/** The width of a house's column, and the height of the arrows, in the units of their drawing. */
const COLUMN = 100;
/** Below this height an arrow is straight, so that it meets its head at a right angle. */
const BEND = 90;
/** The widths of the arrows in pixels. The largest trade has the widest one. */
const ARROW = { least: 5, most: 14 } as const;

/** `height` is that of the newest block. The marks of the confirmations appear anew when it changes. */
export function StreetPicture({
  houses,
  height,
}: Readonly<{ houses: readonly House[]; height: number }>): VNode {
  const { large, small } = rowsOf(houses);
  const netWh = ({ soldWh, boughtWh }: House) => soldWh - boughtWh;
  const ownWh = -total(houses.map(netWh));
  const restWh = total(small.map(tradedWh));
  return (
    <>
      {large.some(netWh) && (
        <Arrows receivedWh={large.map(netWh)} own={large.findIndex(({ isOwn }) => isOwn)} />
      )}
      <ul class={large.some(netWh) ? "houses trading" : "houses"}>
        {large.map((house) => (
          <LargeHouse
            key={house.name}
            house={house}
            height={height}
            receivedWh={house.isOwn ? ownWh : netWh(house)}
          />
        ))}
      </ul>
      {small.length > 0 && (
        <a class="more-houses" href="#/neighbours/last">
          <span>
            {t.street.more(small.length)} {restWh > 0 && <b class="energy">{energy(restWh)}</b>}
          </span>
          {small.map((house) => (
            <HouseIcon key={house.name} house={house} height={height} />
          ))}
        </a>
      )}
    </>
  );
}

/** Draws a house in the colour of its part in the trades, with a mark if its gateway has confirmed them. */
export function HouseIcon({ house, height }: Readonly<{ house: House; height: number }>): VNode {
  const { name, isOwn, isOnline, hasConfirmed } = house;
  const kind = isOwn ? "own" : !isOnline ? "offline" : tradedWh(house) > 0 ? "partner" : "";

  // The shape follows from the name, so that a home always looks the same.
  const letters = total([...name].map((letter) => letter.charCodeAt(0)));
  const [outline, details] = SHAPES[letters % SHAPES.length] ?? SHAPES[0];
  return (
    <i class={`house ${kind}`} title={homeName(name)} aria-hidden="true">
      <svg viewBox="0 0 64 60" aria-hidden="true">
        <path d={outline} />
        <path d={details} />
      </svg>
      {hasConfirmed && <Tick key={height} />}
    </i>
  );
}

/** Says what a home's gateway has done for the newest block, unless it is offline. */
export function roleText({ isOnline, isDso, hasConfirmed }: House): string {
  if (!isOnline) return t.street.offline;
  if (isDso) return t.street.hasComputed;
  return hasConfirmed ? t.street.hasConfirmed : "";
}

export function Tick(): VNode {
  return (
    <i class="confirmed">
      <Icon name="well" />
    </i>
  );
}

export function DsoBadge(): VNode {
  return <b class="dso">DSO</b>;
}

/** `receivedWh` is negative for a house at which the arrows begin. */
function LargeHouse(props: Readonly<{ house: House; height: number; receivedWh: number }>): VNode {
  const { house, height, receivedWh } = props;
  return (
    <li>
      <div class={receivedWh > 0 ? "roof receives" : receivedWh < 0 ? "roof gives" : "roof"}>
        {receivedWh !== 0 && <b class="energy">{energy(Math.abs(receivedWh))}</b>}
      </div>
      <HouseIcon house={house} height={height} />
      <b class="name">{house.isOwn ? t.street.you : homeName(house.name)}</b>
      <small>
        {house.isDso && <DsoBadge />}{" "}
        <span class={house.isOnline && !house.isDso ? "wide-only" : "role"}>{roleText(house)}</span>
      </small>
    </li>
  );
}

/** The drawing stretches with the row of houses. A longer arrow rises higher, so that arrows do not cross. */
function Arrows({ receivedWh, own }: Readonly<{ receivedWh: readonly number[]; own: number }>): VNode {
  const mostWh = Math.max(...receivedWh.map(Math.abs));
  const arrows = receivedWh.map((wh, at) => {
    if (wh === 0) return null;
    const [from, to] = (wh > 0 ? [own, at] : [at, own]).map((column) => (column + 0.5) * COLUMN);
    const top = Math.abs(at - own) === 1 ? 22 : -18;
    const d = `M${from} ${COLUMN}V${BEND}C${from} ${top} ${to} ${top} ${to} ${BEND}V${COLUMN}`;
    const width = ARROW.least + ((ARROW.most - ARROW.least) * Math.abs(wh)) / mostWh;
    return (
      <g>
        <path class="ribbon neighbours" d={d} stroke-width={width} />
        <path class="drift" d={d} />
      </g>
    );
  });
  return (
    <svg
      class="arrows"
      viewBox={`0 0 ${receivedWh.length * COLUMN} ${COLUMN}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {arrows}
    </svg>
  );
}
