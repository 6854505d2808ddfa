/** Builds a site's accounts from plain objects, without a ledger. An interval is an hour, and the time zone is UTC. */

import { MAIN_METERING_POINT, meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";

export const HOUR_MS = 3_600_000;
export const MAIN = MAIN_METERING_POINT;
export const FLAT_1 = meteringPointIdOf("flat-1");
export const FLAT_2 = meteringPointIdOf("flat-2");

const UTC = new LocalTime("UTC");
const POINTS = [
  { name: "main", kind: "main" },
  { name: "flat-1", kind: "flat" },
  { name: "flat-2", kind: "flat" },
];

/** Returns the interval at a time such as `2027-03-01` or `2027-03-01 06:00`. */
export const hourAt = (text) => UTC.instantOf(text) / HOUR_MS;

export const sum = (wh, amount) => ({ wh: BigInt(wh), amount: BigInt(amount) });

export const tenancy = (point, account, from, register = null) => ({ point, account, from, register });

export function posting(reason, from, to, amount, at) {
  return { kind: "book", reason, from, to, amount: BigInt(amount), at };
}

/** Returns the late energy of flat 1, whose register went from 100 to 200 Wh for 1,000 micro-coins. */
export function outage(from, to, more = {}) {
  const energy = { start: [100n], end: [200n], ...sum(100, -1_000) };
  return { kind: "late", height: 9, point: FLAT_1, against: "supplier", from, to, ...energy, ...more };
}

/** Returns a summary whose blocks settle one interval each. */
export function summary(from, to, { tallies = {}, ...more } = {}) {
  const blocks = { first: from + 1, last: to, blockHash: `hash ${to}` };
  const totals = { events: [], posted: {}, charged: {}, carry: null, hasPrices: true };
  return { from, to, ...blocks, opening: null, ...totals, tallies: () => tallies, ...more };
}

/** Returns the accounts of a site with a main meter and two flats. */
export function inventedSite({ state = {}, balances = [], ...more } = {}) {
  return {
    genesis: { intervalMs: HOUR_MS },
    time: UTC,
    state: {
      height: 50,
      nextInterval: 100,
      roster: { points: POINTS },
      pendingChange: null,
      money: { accounts: new Map() },
      policies: [],
      ...state,
    },
    since: 0,
    opening: { balances },
    summaries: [],
    events: [],
    tenancies: [],
    supplierChanges: [],
    points: new Map(POINTS.map((point) => [meteringPointIdOf(point.name), point])),
    ...more,
  };
}
