/** The oracle of the whole-life test notices each kind of fault, and allows its bounds and no more. */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type {
  Booking,
  LateBooking,
  ObservedHome,
  TimelyBooking,
  TrueInterval,
} from "../../rigs/life/oracle/observations.ts";
import { violationsOf } from "../../rigs/life/oracle/oracle.ts";
import { instantOf, intervalOf } from "../../rigs/life/plan/calendar.ts";
import type { StreetPlan } from "../../rigs/life/plan/streetPlan.ts";

/** From 08:00 a kWh costs 0.30 from the supplier and 0.02 for carbon, and earns 0.08 when it is fed in. */
const START_HOUR = 8;
const BUYS = 320;
const SELLS = 80;
const MINUTE_MS = 60_000;
/** An interval in which the gateway is off. */
const off = (netWh: number) => ({ netWh, incident: "power-cut" });
const limitedTo = (netWh: number) => ({ netWh, roofWh: netWh, curtailedWh: 500, isRoofLimited: true });

const oracle = suite("the oracle of the whole-life test");

oracle("accepts bookings that match the flows and the prices", () => {
  assert.equal(
    failed([-100, 300, off(-50), off(-50)], [timely(0, -100), timely(1, 300), late(2, 3, -100, -100 * BUYS)]),
    [],
  );
});

oracle("allows the meters' uncertainty at both ends of an interval, and not one Wh more", () => {
  assert.equal(failed([-100], [timely(0, -104)]), []);
  assert.equal(failed([-100], [timely(0, -105)]), ["energy"]);
});

oracle("does not let small errors add up", () => {
  assert.equal(failed([-100, -100], [timely(0, -103), timely(1, -97)]), []);
  assert.equal(failed([-100, -100], [timely(0, -103), timely(1, -103)]), ["energy-total"]);
});

oracle("notices an interval that is booked twice or never, unless its meter was swapped unannounced", () => {
  assert.equal(failed([off(0)], [timely(0, 0), late(0, 0, 0, 0)]), ["booked-twice"]);
  assert.equal(failed([-100, -100], [timely(1, -100)]), ["never-settled"]);
  assert.equal(failed([{ netWh: -100, mayBeLost: true }, -100], [timely(1, -100)]), []);
});

oracle("notices energy without a counterpart, a wrong amount, and money that no booking explains", () => {
  assert.equal(failed([300], [{ ...timely(0, 300), fedInWh: 299, money: 299 * SELLS }]), ["paid-energy"]);
  assert.equal(failed([300], [{ ...timely(0, 300), money: 301 * SELLS }]), ["money"]);
  assert.equal(failed([-300], [{ ...timely(0, -300), money: -301 * BUYS }]), ["money"]);
  assert.equal(failed([300], [timely(0, 300)], { balance: 300 * SELLS + 1 }), ["balance"]);
});

oracle("notices late energy that is too cheap or too dear", () => {
  assert.equal(failed([off(-500), off(-500)], [late(0, 1, -1_000, -990 * BUYS)]), ["gain-by-silence"]);
  assert.equal(failed([off(-500), off(-500)], [late(0, 1, -1_000, -1_010 * BUYS)]), ["late-overcharge"]);
});

oracle("allows a gap to be netted only if energy went both ways on either side of it", () => {
  const bookings = [timely(0, 0), late(1, 2, 0, 0), timely(3, 0)];
  const both = { netWh: 0, inWh: 250, outWh: 250 };
  assert.equal(failed([both, off(500), off(-500), both], bookings), []);
  assert.equal(failed([both, off(500), off(-500), 0], bookings), ["gain-by-silence"]);
});

oracle("allows a reward up to the price of the feed-in request, and none without a request", () => {
  const calls = [{ atHour: START_HOUR, hours: 1, wh: 300 }];
  const rewarded = (perWh: number) => [{ ...timely(0, 300), rewardedWh: 300, reward: 300 * perWh }];
  assert.equal(failed([300], rewarded(450 - SELLS), {}, { calls }), []);
  assert.equal(failed([300], rewarded(451 - SELLS), {}, { calls }), ["reward"]);
  assert.equal(failed([300], rewarded(1)), ["reward"]);
});

oracle("allows a steady street to overshoot its feed-in limit three times in a row, but not four", () => {
  const sunny = (intervals: number) => {
    const flows = Array.from({ length: intervals }, () => ({ netWh: 500, roofWh: 500 }));
    const bookings = flows.map((_, at) => timely(at, 500));
    return failed(flows, bookings, {}, { feedInLimitWh: 400 });
  };
  assert.equal(sunny(8), []);
  assert.equal(sunny(9), ["feed-in-limit"]);
});

oracle("notices roofs that stay limited below the limit", () => {
  const limited = (netWh: number) => {
    const flows = Array.from({ length: 9 }, () => limitedTo(netWh));
    return failed(
      flows,
      flows.map((_, at) => timely(at, netWh)),
      {},
      { feedInLimitWh: 400 },
    );
  };
  assert.equal(limited(337), []);
  assert.equal(limited(336), ["needless-limit"]);
});

oracle("notices a generator beside a limited roof only if the roof has shown that it can give more", () => {
  const asked = (shownWh: number) => {
    const flows = [
      { netWh: shownWh, roofWh: shownWh },
      limitedTo(400),
      limitedTo(400),
      limitedTo(400),
      limitedTo(400),
    ];
    const generator = { ratedW: 0, leastRunMs: 0, runs: [], askedWh: new Map([[4, 500]]) };
    return failed(
      flows,
      flows.map(({ netWh }, at) => timely(at, netWh)),
      { generator },
      { feedInLimitWh: 400 },
    );
  };
  assert.equal(asked(405), []);
  assert.equal(asked(900), ["needless-generator"]);
});

oracle("allows late bookings for two intervals after an incident, and no longer", () => {
  const flows = [off(0), 0, 0, 0];
  assert.equal(failed(flows, [late(0, 2, 0, 0), timely(3, 0)]), []);
  assert.equal(failed(flows, [late(0, 3, 0, 0)]), ["needlessly-late"]);
});

oracle("holds a generator to its minimum run, its minimum rest, and what was asked of it", () => {
  const ran = (askedWh: number, ...minutes: (readonly [number, number])[]) => {
    const at = (minute: number) => instantOf(START_HOUR) + minute * MINUTE_MS;
    const runs = minutes.map(([from, to]) => ({ fromMs: at(from), toMs: at(to) }));
    const generator = { ratedW: 6_000, leastRunMs: 5 * MINUTE_MS, runs, askedWh: new Map([[0, askedWh]]) };
    return failed([0], [timely(0, 0)], { generator });
  };
  assert.equal(ran(1_000, [0, 5], [10, 15]), []);
  assert.equal(ran(500, [0, 4.9]), ["generator-run"]);
  assert.equal(ran(1_000, [0, 5], [9.9, 14.9]), ["generator-rest"]);
  assert.equal(ran(499, [0, 5]), ["generator-trifle"]);
  assert.equal(ran(500, [0, 12]), ["generator-unasked"]);
});

oracle("notices a discharge below the owner's reserve", () => {
  assert.equal(failed([0], [timely(0, 0)], { belowReserveWh: 1 }), ["battery-reserve"]);
});

oracle("imports only its own files and the plain data of the plan", () => {
  const folder = resolve(import.meta.dirname, "../../rigs/life/oracle");
  const sources = readdirSync(folder).map((name) => readFileSync(resolve(folder, name), "utf8"));
  const imported = sources.flatMap((source) =>
    [...source.matchAll(/from "([^"]+)"/g)].map(([, path]) => path),
  );
  assert.equal([...new Set(imported.filter((path) => !path?.startsWith("./")))].sort(), [
    "../plan/calendar.ts",
    "../plan/prices.ts",
    "../plan/streetPlan.ts",
  ]);
});

oracle.run();

/** Returns the checks that fail for a grid-connected street of one home whose meters are right to 2 Wh. */
function failed(
  flows: readonly (number | (Partial<TrueInterval> & { readonly netWh: number }))[],
  bookings: readonly Booking[],
  home: Partial<ObservedHome> = {},
  plan: Partial<StreetPlan> = {},
): string[] {
  const usual = { mode: "grid-tied", pricing: "schedule", feedInLimitWh: null } as const;
  const observed: ObservedHome = {
    label: "home",
    tactic: null,
    truth: flows.map((flow) => trueInterval(typeof flow === "number" ? { netWh: flow } : flow)),
    firstUncertainWh: 2,
    bookings,
    balance: bookings.reduce((sum, one) => sum + one.money + (one.kind === "timely" ? one.reward : 0), 0),
    generator: { ratedW: 0, leastRunMs: 0, runs: [], askedWh: new Map() },
    belowReserveWh: 0,
    ...home,
  };
  const violations = violationsOf({
    plan: { seed: 0, startHour: START_HOUR, days: 1, homes: [], calls: [], halts: [], ...usual, ...plan },
    firstInterval: intervalOf(START_HOUR),
    checkedFrom: 0,
    intervals: flows.length,
    homes: [observed],
    tradePrices: new Map(),
  });
  return [...new Set(violations.map(({ check }) => check))];
}

function trueInterval(flow: Partial<TrueInterval> & { readonly netWh: number }): TrueInterval {
  const counted = { inWh: Math.max(0, -flow.netWh), outWh: Math.max(0, flow.netWh) };
  const devices = { roofWh: 0, curtailedWh: 0, commandedWh: 0, isRoofLimited: false };
  return { ...counted, ...devices, uncertainWh: 2, lostWh: 0, mayBeLost: false, incident: null, ...flow };
}

function timely(at: number, netWh: number): TimelyBooking {
  const fedInWh = Math.max(0, netWh);
  const suppliedWh = Math.max(0, -netWh);
  const nothing = { soldWh: 0, boughtWh: 0, arrearsWh: 0, arrearsMoney: 0, rewardedWh: 0, reward: 0 };
  const money = fedInWh * SELLS - suppliedWh * BUYS;
  return { kind: "timely", from: at, to: at, netWh, fedInWh, suppliedWh, money, ...nothing };
}

function late(from: number, to: number, netWh: number, money: number): LateBooking {
  return { kind: "late", from, to, netWh, money };
}
