/** Draws what a site is like and what happens to it. Times are true Unix times in ms. */

import { type Draw, drawFor } from "../../sim/draw.ts";
import { drawIncidents, type Incident } from "./incidents.ts";
import { DAY_MS, HOUR_MS, QUARTER_MS } from "./time.ts";

/** A metered connection. Its name is also the name of its point. */
export type Connection = {
  readonly name: string;
  readonly kind: "main" | "plant" | "common" | "flat";
  /** Step of its meter's registers. */
  readonly stepWh: number;
};

/** Prices from a time on, in micro-coins per Wh. They are whole numbers, so no amount is rounded. */
export type Prices = {
  readonly fromMs: number;
  readonly trade: number;
  readonly supplierSells: number;
  readonly supplierBuys: number;
};

/** From a time on, the tenant with this account number holds the flat. Number 0 is the house. */
export type Move = {
  readonly flat: string;
  readonly tenant: number;
  readonly atMs: number;
  /** The manager reads the meter's display at the move and enters the register. */
  readonly isRegisterRead: boolean;
};

export type Payment = { readonly tenant: number; readonly atMs: number; readonly amount: number };

export type Plan = {
  readonly seed: number;
  /** The checks cover the time from here to `endMs`. The site is set up before it. */
  readonly startMs: number;
  readonly endMs: number;
  readonly connections: readonly Connection[];
  /** Without a battery the plant is a plain inverter, whose meter does not answer at night. */
  readonly hasBattery: boolean;
  readonly lossesPaidBy: "consumption" | "equal" | "house";
  readonly prices: readonly Prices[];
  /** Micro-coins per flat and quarter-hour. */
  readonly standingCharges: readonly { readonly fromMs: number; readonly amount: number }[];
  readonly moves: readonly Move[];
  readonly payments: readonly Payment[];
  readonly incidents: readonly Incident[];
};

/** The time that the manager takes to list the points and the first tenants. */
export const SETUP_MS = 2 * HOUR_MS;

/** The register steps of the supported meters range from 1 Wh or less to 100 Wh. */
const STEPS_WH = [1, 1, 10, 100];

const COIN = 1_000_000;

export function drawPlan(seed: number, days: number): Plan {
  const draw = drawFor(seed, "site plan");
  const startMs = Date.UTC(2027, draw.integer(0, 11), 1);
  const span = { startMs, endMs: startMs + days * DAY_MS };
  const flats = Array.from({ length: draw.one([2, 2, 3]) }, (_, at) => `flat-${at + 1}`);
  const connections = [
    ...(["main", "plant", "common"] as const).map((kind) => ({ name: kind, kind })),
    ...flats.map((name) => ({ name, kind: "flat" as const })),
  ].map((one) => ({ ...one, stepWh: draw.one(STEPS_WH) }));
  const incidents = drawIncidents(drawFor(seed, "site incidents"), span, connections);
  const moves = drawMoves(draw, startMs, flats, incidents);
  return {
    ...span,
    seed,
    connections,
    hasBattery: draw.chance(0.75),
    lossesPaidBy: draw.one(["consumption", "equal", "house"]),
    prices: drawPrices(drawFor(seed, "site prices"), startMs, days),
    standingCharges: [
      { fromMs: startMs - DAY_MS, amount: 4_000 },
      { fromMs: startMs + Math.ceil(days / 2) * DAY_MS, amount: 5_000 },
    ],
    moves,
    payments: moves.flatMap((move) => drawPayments(draw, move, span.endMs)),
    incidents,
  };
}

/** Four prices a day. At noon of about one day in four, prices are below zero. */
function drawPrices(draw: Draw, startMs: number, days: number): readonly Prices[] {
  const usual = (fromMs: number, supplierSells: number): Prices => ({
    fromMs,
    trade: supplierSells - draw.integer(40, 100),
    supplierSells,
    supplierBuys: draw.integer(40, 90),
  });
  const ofDay = (dayMs: number) => [
    usual(dayMs, draw.integer(220, 280)),
    draw.chance(0.25)
      ? { fromMs: dayMs + 11 * HOUR_MS, trade: -50, supplierSells: draw.one([-20, 120]), supplierBuys: -90 }
      : usual(dayMs + 11 * HOUR_MS, draw.integer(200, 260)),
    usual(dayMs + 13 * HOUR_MS, draw.integer(260, 320)),
    usual(dayMs + 17 * HOUR_MS, draw.integer(340, 450)),
  ];
  const daily = Array.from({ length: days + 1 }, (_, day) => ofDay(startMs + day * DAY_MS));
  return [usual(startMs - DAY_MS, 300), ...daily.flat()];
}

/** Every flat is let from the start. Some later moves leave a flat vacant. */
function drawMoves(
  draw: Draw,
  startMs: number,
  flats: readonly string[],
  incidents: readonly Incident[],
): readonly Move[] {
  const first = flats.map((flat) => ({ flat, atMs: startMs, isRegisterRead: false }));
  const later = incidents.flatMap((one) => (one.kind === "move" ? [one] : []));
  return [...first, ...later].map(({ flat, atMs, isRegisterRead }, at) => ({
    flat,
    tenant: atMs > startMs && draw.chance(0.25) ? 0 : at + 1,
    atMs: Math.round(atMs / QUARTER_MS) * QUARTER_MS,
    isRegisterRead,
  }));
}

/** Tenants pay weekly in advance. One in three pays too little, and is warned and disconnected. */
function drawPayments(draw: Draw, { tenant, atMs }: Move, endMs: number): readonly Payment[] {
  if (tenant === 0) return [];
  const amount = (draw.chance(1 / 3) ? 3 : 30) * COIN;
  const weeks = Math.min(4, Math.ceil((endMs - 6 * HOUR_MS - atMs) / (7 * DAY_MS)));
  return Array.from({ length: weeks }, (_, week) => ({ tenant, atMs: atMs + week * 7 * DAY_MS, amount }));
}
