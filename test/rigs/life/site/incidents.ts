/** Draws what goes wrong at a site, and when. */

import type { Draw } from "../../sim/draw.ts";
import { FOLLOWED_AT_START_MS, FOLLOWED_STEP_MS } from "./bounds.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, QUARTER_MS, type Span } from "./time.ts";

export type Incident = Span &
  (
    | {
        /** The gateway is off. In a blackout the whole building has no power. Only a shutdown stops the agent first. */
        readonly kind: "power-cut";
        readonly cause: "blackout" | "unplugged" | "shutdown";
      }
    | {
        readonly kind: "wrong-clock";
        readonly offsetMs: number;
        readonly isTrusted: boolean;
        /** The gateway starts with the wrong clock. Otherwise the clock steps while the agent runs. */
        readonly isAtStart: boolean;
      }
    | { readonly kind: "silence"; readonly meter: string }
    /** The meter is replaced at the end of the span. */
    | { readonly kind: "swap"; readonly meter: string }
    | {
        readonly kind: "move";
        readonly flat: string;
        readonly atMs: number;
        readonly isRegisterRead: boolean;
      }
    /** The manager retires the main meter at the start of the span. */
    | { readonly kind: "retire-main" }
  );

type Named = { readonly name: string; readonly kind: string };

/** Nothing goes wrong in the last hours, so that all late energy is settled when the accounts are checked. */
const QUIET_END_MS = 8 * HOUR_MS;

/** After any end but a shutdown, the agent verifies up to 256 blocks again, which is costly to simulate. */
const CAUSES = ["blackout", "unplugged", "shutdown", "shutdown"] as const;

export function drawIncidents(
  draw: Draw,
  { startMs, endMs }: { readonly startMs: number; readonly endMs: number },
  connections: readonly Named[],
): readonly Incident[] {
  const lastMs = endMs - QUIET_END_MS;
  const inTurn = (pauseMs: () => number, drawAt: (fromMs: number) => readonly Incident[]) => {
    const all: Incident[] = [];
    for (let atMs = startMs + HOUR_MS + pauseMs(); atMs < lastMs; atMs += pauseMs()) {
      const drawn = drawAt(atMs);
      const overMs = Math.max(...drawn.map(reachMs));
      if (overMs > lastMs) continue;
      all.push(...drawn);
      atMs = overMs;
    }
    return all;
  };
  return [
    ...inTurn(
      () => lengthMs(draw, MINUTE_MS, 8 * DAY_MS),
      (fromMs) => draw.one(KINDS)(draw, fromMs, connections),
    ),
    // Two independent series of silences overlap each other and all other incidents.
    ...[1, 2].flatMap(() =>
      inTurn(
        () => draw.integer(0, 5 * DAY_MS),
        (fromMs) => [silence(draw.one(connections).name, fromMs, lengthMs(draw, 5 * MINUTE_MS, 2 * DAY_MS))],
      ),
    ),
    ...(draw.chance(0.5) ? retireMain(draw, endMs - 3 * HOUR_MS, connections) : []),
  ];
}

type DrawKind = (draw: Draw, fromMs: number, connections: readonly Named[]) => readonly Incident[];

const powerCut: DrawKind = (draw, fromMs) => {
  const toMs = fromMs + lengthMs(draw, 20_000, draw.chance(0.3) ? 3 * DAY_MS : 6 * HOUR_MS);
  return [{ kind: "power-cut", fromMs, toMs, cause: draw.one(CAUSES) }];
};

/** In one case in four, the gateway also restarts while its clock is wrong. */
const wrongClock: DrawKind = (draw, atMs, connections) => {
  const isTrusted = draw.chance(0.6);
  const isAtStart = !isTrusted || draw.chance(0.3);
  const before = isAtStart ? powerCut(draw, atMs, connections) : [];
  const fromMs = before[0]?.toMs ?? atMs;
  const toMs = fromMs + lengthMs(draw, 2 * MINUTE_MS, 3 * HOUR_MS);
  const leastFarMs = HOUR_MS + (isTrusted && isAtStart ? FOLLOWED_AT_START_MS : FOLLOWED_STEP_MS);
  const sizeMs = draw.one([
    lengthMs(draw, 5 * MINUTE_MS, 14 * HOUR_MS),
    lengthMs(draw, leastFarMs, 3_650 * DAY_MS),
  ]);
  const offsetMs = draw.one([1, 1, -1]) * sizeMs;
  const offMs = draw.integer(fromMs + MINUTE_MS, toMs - MINUTE_MS);
  const restart: Incident = { kind: "power-cut", fromMs: offMs, toMs: offMs + 30_000, cause: "shutdown" };
  return [
    ...before,
    { kind: "wrong-clock", fromMs, toMs, offsetMs, isTrusted, isAtStart },
    ...(draw.chance(0.25) ? [restart] : []),
  ];
};

/** Half of the meters are replaced because they have failed. */
const swap: DrawKind = (draw, fromMs, connections) => {
  const { name } = draw.one(connections);
  const failed = draw.chance(0.5) ? [silence(name, fromMs, lengthMs(draw, HOUR_MS, DAY_MS))] : [];
  const toMs = failed[0]?.toMs ?? fromMs;
  return [...failed, { kind: "swap", meter: name, fromMs: toMs, toMs }];
};

/** Half of the tenants disconnect their meter before they leave. */
const move: DrawKind = (draw, fromMs, connections) => {
  const { name } = draw.one(connections.filter(({ kind }) => kind === "flat"));
  const atMs = (Math.floor(fromMs / QUARTER_MS) + draw.integer(8, 40)) * QUARTER_MS;
  const isSilent = draw.chance(0.5);
  const toMs = isSilent ? atMs + draw.integer(HOUR_MS, 6 * HOUR_MS) : atMs;
  return [
    ...(isSilent ? [silence(name, fromMs, toMs - fromMs)] : []),
    { kind: "move", flat: name, fromMs, toMs, atMs, isRegisterRead: isSilent && draw.chance(0.6) },
  ];
};

/** A tenant who knows the prices disconnects the meter from before noon until after the evening peak. */
const cheapSilence: DrawKind = (draw, atMs, connections) => {
  const { name } = draw.one(connections.filter(({ kind }) => kind === "flat"));
  const fromMs = Math.ceil((atMs - 12 * HOUR_MS) / DAY_MS) * DAY_MS + 12 * HOUR_MS;
  return [silence(name, fromMs, 11 * HOUR_MS)];
};

const KINDS = [powerCut, powerCut, wrongClock, wrongClock, wrongClock, swap, move, cheapSilence];

/** The main meter is retired, and a silent meter answers again at about the time when that takes effect. */
function retireMain(draw: Draw, atMs: number, connections: readonly Named[]): readonly Incident[] {
  const fromMs = atMs + 5 * MINUTE_MS;
  const silentMs = 2 * HOUR_MS + draw.integer(0, 2) * QUARTER_MS;
  return [
    silence(draw.one(connections).name, fromMs - 2 * HOUR_MS, silentMs),
    { kind: "retire-main", fromMs, toMs: fromMs },
  ];
}

function silence(meter: string, fromMs: number, forMs: number): Incident {
  return { kind: "silence", meter, fromMs, toMs: fromMs + forMs };
}

/** After a clock was some hours ahead, the manager has to wait that long for the next block. */
function reachMs(incident: Incident): number {
  const isAhead =
    incident.kind === "wrong-clock" && incident.offsetMs > 0 && incident.offsetMs <= FOLLOWED_STEP_MS;
  return incident.toMs + (isAhead ? incident.offsetMs : 0);
}

/** Short and long times are equally likely on a logarithmic scale. */
function lengthMs(draw: Draw, leastMs: number, mostMs: number): number {
  return Math.round(Math.exp(draw.within(Math.log(leastMs), Math.log(mostMs))));
}
