/**
 * Simulates a week of a street with two solar roofs, a battery and two generators, under feed-in requests and a target
 * mix.
 */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openStreetHistory } from "../../../agent/core/ledger/reports/streetHistory.ts";
import { type StreetReport, streetReport } from "../../../agent/core/ledger/reports/streetReport.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import { pricePerKwh } from "../../../agent/core/units.ts";
import { type Draw, drawFor } from "../../rigs/sim/draw.ts";
import { keyOf } from "../../support/ledger/governedChain.ts";
import { GridStreet } from "../../support/ledger/gridStreet.ts";

/** The number of intervals in a day. */
const DAY = 96;
/** The feed-in requests. Each lasts two hours, and `wh` is per interval. */
const CALLS = [
  { day: 0, hour: 11, wh: 500, what: "noon, from excess" },
  { day: 1, hour: 18, wh: 800, what: "evening, from devices" },
  { day: 3, hour: 18, wh: 6_000, what: "more than the street has" },
  { day: 5, hour: 18, wh: 2_000, what: "the diesel does not start" },
] as const;

const CALL_INTERVALS = 8;
const DIESEL_FAILS = { from: 5 * DAY + 18 * 4, to: 6 * DAY };
const CLEARNESS = [1, 0.8, 0.3, 0.5, 0.9, 0.6, 1];
const BATTERY = { capacityWh: 10_000, reserveWh: 2_000, wh: 1_000 };
const POLICY = {
  mixTarget: [
    ["solar", 400],
    ["biogas", 350],
    ["battery", 50],
    ["grid-mix", 200],
  ],
  carbon: {
    grams: [
      ["diesel", 800],
      ["grid-mix", 400],
    ],
    rate: pricePerKwh(50_000n),
  },
} as const;

/** Returns the Regulator's report of a week from Monday 00:00. `isReached` sets `reachMix` in the policy. */
function week(isReached: boolean): StreetReport {
  const fuels = { roof: "solar", barn: "solar", store: "battery", farm: "biogas", garage: "diesel" } as const;
  const street = new GridStreet(fuels, { ...POLICY, ...(isReached && { reachMix: true }) });
  street
    .offer("farm", "run", { wh: 1_200, price: 190_000 })
    .offer("garage", "run", { wh: 1_500, price: 170_000 });
  street.word({ kind: "supplier", key: keyOf("supplier") });
  const draw = drawFor(1, "week");
  const settled: SettledInterval[] = [];
  let storedWh = BATTERY.reserveWh;
  for (let at = 0; at < CLEARNESS.length * DAY; at++) {
    const given = street.dispatched("store", "discharge");
    const taken = street.dispatched("store", "charge");
    storedWh += taken - given;
    assert.ok(storedWh >= BATTERY.reserveWh && storedWh <= BATTERY.capacityWh, `battery in interval ${at}`);
    if (at % 4 === 0) offerBattery(street, storedWh);
    announce(street, at);
    const isDieselSound = at < DIESEL_FAILS.from || at >= DIESEL_FAILS.to;
    settled.push(
      street.pass({
        roof: [sun(at, 1_000, draw), load(at, draw)],
        barn: [sun(at, 1_400, draw), load(at, draw)],
        store: [given, load(at, draw) + taken],
        farm: [street.dispatched("farm", "run"), load(at, draw)],
        garage: [isDieselSound ? street.dispatched("garage", "run") : 0, load(at, draw)],
      }),
    );
    assert.equal(street.refusals.filter(Boolean), []);
  }
  const { genesis } = street.chain.context;
  return streetReport(settled, openStreetHistory(genesis, street.chain.state), genesis.intervalMs);
}

/** In the night before a request, the supplier states its deficit and the Regulator requests that amount. */
function announce(street: GridStreet, at: number): void {
  for (const { hour, wh } of CALLS.filter(({ day }) => at === day * DAY + 1)) {
    const from = hour * 4 - 1;
    street.supply(from, from + CALL_INTERVALS, wh).call(from, from + CALL_INTERVALS, wh);
  }
}

function offerBattery(street: GridStreet, storedWh: number): void {
  const { wh, reserveWh, capacityWh } = BATTERY;
  street.offer("store", "discharge", { wh, price: 200_000, total: storedWh - reserveWh });
  street.offer("store", "charge", { wh, price: 200_000, total: capacityWh - storedWh });
}

function sun(at: number, peakWh: number, draw: Draw): number {
  const height = Math.max(0, -Math.cos((2 * Math.PI * at) / DAY));
  return Math.round(peakWh * height * CLEARNESS[Math.floor(at / DAY)]! * draw.within(0.9, 1));
}

function load(at: number, draw: Draw): number {
  const hour = (at % DAY) / 4;
  return Math.round((hour >= 17 && hour < 22 ? 280 : 160) * draw.within(0.8, 1.2));
}

test("only reachMix brings each fuel within five points of its target, and the report shows what each request got", () => {
  const isNear = ({ mix }: StreetReport) =>
    mix.every((one) => Math.abs(one.permille - (one.targetPermille ?? 0)) <= 50);
  const reached = week(true);
  assert.equal([isNear(reached), isNear(week(false))], [true, false]);
  const sum = ({ day }: { readonly day: number }, key: "asked" | "promised" | "given") =>
    reached.intervals
      .slice(day * DAY, (day + 1) * DAY)
      .reduce((all, { answer }) => all + (answer?.[key] ?? 0n), 0n);
  const [noon, , tooLarge, failed] = CALLS;
  assert.equal([sum(noon, "asked"), sum(noon, "given")], [4_000n, 4_000n], noon.what);
  assert.ok(sum(tooLarge, "promised") < sum(tooLarge, "asked"), tooLarge.what);
  assert.ok(sum(failed, "given") < sum(failed, "promised"), failed.what);
});

test.run();
