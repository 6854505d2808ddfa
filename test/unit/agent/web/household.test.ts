/** The arithmetic of the household's page. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { LruCache } from "../../../../agent/base/lruCache.ts";
import { beginOf, boundariesOf, intervalFrom, startOf } from "../../../../agent/ui/home/calendar.ts";
import { averagePrice, priceDay } from "../../../../agent/ui/home/dayPrices.ts";
import {
  isPartlyCompared,
  mergeSums,
  moneyOf,
  sharesOf,
  supplyShares,
} from "../../../../agent/ui/home/sums.ts";
import { isLanAddress } from "../../../../agent/web/hosts.ts";
import { powerOf } from "../../../../agent/web/live/power.ts";
import { termsOf } from "../../../../agent/web/live/terms.ts";
import { ACCOUNTS, POLICIES, statusAt, TARIFF } from "../../../support/fakes/fakeAgentView.ts";

const NO_SUMS = { intervals: 1, missing: 0, energyWh: {}, coins: {} };
const STEP = { policyVersion: 2, trade: "200000", supplierSells: "320000", supplierBuys: "80000", fee: "0" };

process.env.TZ = "Europe/Vienna";
const test = suite("the household's figures");

test("power follows from each set of meters, and is unknown when no meter reports it", () => {
  const cases: readonly [Record<string, number | null>, (number | null)[] | null][] = [
    [{ generation: -1_200, consumption: 400 }, [1_200, 400, 800]],
    [{ generation: -1_200, grid: 300 }, [1_200, 1_500, -300]],
    [{ generation: 8, consumption: 400 }, [0, 408, -408]],
    [{ generation: null, grid: 300 }, [null, null, -300]],
    [{ generation: null, consumption: 400 }, [null, 400, null]],
    [{ generation: -500 }, [500, null, 500]],
    [{ consumption: 400 }, [null, 400, -400]],
    [{ generation: -1_200, consumption: null }, null],
  ];
  for (const [watts, expected] of cases) {
    const power = powerOf(
      Object.entries(watts).map(([role, activePowerW]) => ({
        ...statusAt(1).meters[0]!,
        role,
        activePowerW,
      })),
    );
    assert.equal(power && [power.generatedW, power.consumedW, power.spareW], expected);
  }
});

test("days have 23 and 25 hours when the clocks change, weeks begin on Monday, and a leap year has 366 days", () => {
  const noon = (date: string) => Date.parse(`${date}T12:00Z`);
  assert.equal(
    ["2027-03-28", "2027-10-31"].map((date) => boundariesOf("day", noon(date), 0).length - 1),
    [23, 25],
  );
  assert.is(beginOf("week", noon("2027-01-03")), Date.parse("2026-12-27T23:00Z"));
  assert.is(boundariesOf("month", noon("2027-03-31"), 1).length - 1, 28);
  assert.is(boundariesOf("year", noon("2029-01-01"), 1).length - 1, 366);
});

test("a street in time-lapse begins at nine, and has 60 intervals until midnight", () => {
  const firstInterval = Date.parse("2027-01-05T20:00Z") / 5_000;
  const street = { id: "", mode: "islanded", intervalMs: 5_000, timeLapse: 180, firstInterval } as const;
  assert.is(startOf(street, firstInterval + 1), Date.parse("2027-01-05T08:15Z"));
  assert.is(intervalFrom(street, Date.parse("2027-01-05T23:00Z")), firstInterval + 60);
});

test("each figure is rounded once, a list adds up as printed, and money that was paid in is not earned", () => {
  const coins = { sold: "14000", "supplier-fed-in": "14000", fee: "-5000", payment: "500000" };
  const { street, earned, paid, net, saved } = moneyOf({ ...NO_SUMS, coins }, 2);
  assert.equal([earned, paid, net, saved], [30_000, 10_000, 20_000, null]);
  assert.equal(Object.fromEntries(street), {
    sold: 10_000,
    "supplier-fed-in": 10_000,
    fee: -10_000,
    payment: 500_000,
    rounding: 10_000,
  });
});

test("energy that a late reading has moved between sources does not add to the measured total", () => {
  // The home fed in 300 Wh, and 1,000 Wh of an earlier day went to a neighbour instead of the grid.
  const energyWh = {
    toNeighbours: 1_000,
    toSupplier: -700,
    ownUse: 50,
    fromNeighbours: -20,
    fromSupplier: 120,
  };
  assert.equal(sharesOf({ ...NO_SUMS, energyWh }, "given"), [["neighbours", 300]]);
  assert.equal(Object.fromEntries(sharesOf({ ...NO_SUMS, energyWh }, "used")), { own: 50, grid: 100 });
});

test("the estimate for a home's own supplier counts as earned and paid, but stays out of the street's rows", () => {
  const day = {
    ...NO_SUMS,
    coins: { bought: "-400000", "supplier-bought": "0", "supplier-fed-in": "0", correction: "0" },
    offLedger: { saved: "244000", directBought: "-960000", directFedIn: "80000", directLate: "-30000" },
  };
  assert.equal(moneyOf(mergeSums([day, NO_SUMS, day]), 2), {
    street: [["bought", -800_000]],
    supplier: [
      ["supplier-fed-in", 160_000],
      ["supplier-bought", -1_920_000],
      ["correction", -60_000],
    ],
    earned: 160_000,
    paid: 2_780_000,
    net: -2_620_000,
    saved: 490_000,
    wouldSave: null,
  });
});

test("a period is only partly compared if it has priced energy from before the currency", () => {
  const before = { ...NO_SUMS, coins: { bought: "-200" } };
  const after = {
    ...NO_SUMS,
    coins: { bought: "-200", fee: "-2", correction: "-7", payment: "50" },
    offLedger: { alone: "-640", saved: "118", directBought: "-320" },
  };
  assert.equal([after, mergeSums([before, after])].map(isPartlyCompared), [false, true]);
});

test("shares of consumption are unknown without consumption", () => {
  const energyWh = { consumed: 2_000, ownUse: 500, fromNeighbours: 1_000, lateConsumed: 9_000 };
  assert.equal(supplyShares({ ...NO_SUMS, energyWh }), { own: 0.25, neighbours: 0.5 });
  assert.is(supplyShares({ ...NO_SUMS, energyWh: { generated: 5 } }), null);
});

test("the repeated hour has its own average price, and tomorrow ends with the published prices", () => {
  const at = (time: string) => Date.parse(`2027-${time}Z`) / 900_000;
  const step = (from: string, to: string, trade: string) => ({ ...STEP, from: at(from), to: at(to), trade });
  const steps = [
    step("10-29T00:00", "10-31T01:00", "200000"),
    step("10-31T01:00", "10-31T01:15", "-400000"),
    step("10-31T01:15", "11-03T00:00", "0"),
  ];
  const street = { id: "", mode: "grid-tied", intervalMs: 900_000, timeLapse: 1, firstInterval: 0 } as const;
  const hourly = (known: object, now: string, ahead: 0 | 1) => {
    const day = priceDay(street, { steps, ...known }, at(now) * 900_000, ahead);
    return day.hours.map((hour) => averagePrice(day.steps, "trade", hour));
  };
  const long = [200_000, 200_000, 200_000, -100_000, ...Array(21).fill(0)];
  assert.equal(hourly({ publishedUntil: 0 }, "10-31T12:00", 0), long);
  assert.equal(hourly({}, "10-30T12:00", 1), long);
  assert.equal(hourly({ publishedUntil: at("10-30T23:00") }, "10-30T12:00", 1), [
    200_000,
    ...Array(24).fill(null),
  ]);
});

test("prices last until a step differs, and prices that start later are announced", () => {
  const steps = [
    { ...STEP, from: 3_000, to: 3_010 },
    { ...STEP, from: 3_010, to: 3_020, policyVersion: 3 },
    { ...STEP, from: 3_020, to: 3_030, trade: "1" },
    { ...STEP, from: 3_030, to: 3_040 },
  ];
  const money = { policies: POLICIES, accounts: ACCOUNTS, tariff: { ...TARIFF, currency: "EUR", steps } };
  const at = (interval: number) => {
    const { prices, pricesFrom } = termsOf(
      { name: "", now: new Date(interval * 900_000).toISOString() },
      money,
    );
    return [prices?.until, pricesFrom];
  };
  assert.equal([2_998, 3_005, 3_050].map(at), [
    [undefined, 3_000],
    [3_020, undefined],
    [undefined, undefined],
  ]);
});

test("the least recently used entry is evicted", () => {
  const recent = new LruCache<string, number>(3);
  for (const key of "abc") recent.set(key, 0);
  recent.get("a");
  recent.set("d", 0, 2);
  assert.equal(
    recent.entries().map(([key]) => key),
    ["a", "d"],
  );
});

test("only this computer and private networks count as local", () => {
  const near = ["127.0.0.1", "192.168.1.7", "172.31.0.1"];
  assert.equal([...near, "172.32.0.1", "203.0.113.9", ""].filter(isLanAddress), near);
});

test.run();
