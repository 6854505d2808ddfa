/** The arithmetic of the household's page. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { beginOf, boundariesOf, intervalFrom, startOf } from "../../../../agent/page/client/home/calendar.ts";
import { roundPreservingTotal, tradedCoins } from "../../../../agent/page/client/home/sums.ts";
import { isLanAddress } from "../../../../agent/page/hosts.ts";
import { powerOf } from "../../../../agent/page/live/power.ts";
import { LruCache } from "../../../../agent/page/lruCache.ts";
import { statusAt } from "../../../support/fakeAgentView.ts";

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

test("a column adds up as printed, and coins that were paid in are not earned", () => {
  assert.equal(roundPreservingTotal([14_000, 14_500, 13_000, -1_000]), [10_000, 20_000, 10_000, 0]);
  assert.is(
    tradedCoins({ intervals: 1, missing: 0, energyWh: {}, coins: { sold: "9", fee: "-2", payment: "500" } }),
    7,
  );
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
