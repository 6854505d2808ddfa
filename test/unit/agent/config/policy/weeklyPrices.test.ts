/** Weekly prices from a request, and from the price steps of an older policy. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { compilePolicy } from "../../../../../agent/app/prices/compilePolicy.ts";
import { parsePolicyFile } from "../../../../../agent/config/policy/policyFile.ts";
import type { TariffRequest } from "../../../../../agent/config/policy/tariffRequest.ts";
import { currentWeek, requestedWeek } from "../../../../../agent/config/policy/weeklyPrices.ts";
import type { WeeklyPrices } from "../../../../../agent/core/membership/tariff.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { clockText, LocalTime } from "../../../../../agent/input/localTime.ts";
import { policyFileText } from "../../../../support/commands/policyText.ts";

const FLAT = { supplierSells: "0.32", supplierBuys: "0.08" };
const NIGHT = [{ from: "06:00" }, { from: "22:00", supplierSells: "0.24" }];
const GRID = { mode: "grid-tied", currency: "EUR" } as const;

/** Applies requests one after the other to a street without prices. */
const weekAfter = (...requests: readonly TariffRequest[]) =>
  requests.reduce<readonly WeeklyPrices[]>((week, request) => requestedWeek(request, week, GRID), []);

/** Lists the entries of a day as "time trade sells buys", in cents. Day 0 is Monday. */
function day(week: readonly WeeklyPrices[], index = 0): readonly string[] {
  return week
    .filter(({ minute }) => Math.floor(minute / 1_440) === index)
    .map(({ minute, trade, supplierSells, supplierBuys }) =>
      [
        clockText(minute % 1_440),
        ...[trade, supplierSells, supplierBuys].map((one) => Number(one) / 1e4),
      ].join(" "),
    );
}

function weekOfSteps(changes: Readonly<Record<string, string>>, date: string): readonly WeeklyPrices[] {
  const [policy] = compilePolicy(parsePolicyFile(policyFileText(changes), "policy.yaml"));
  assert.ok(policy);
  return currentWeek(
    policy,
    intervalIndex(Date.parse(date) / 900_000),
    new LocalTime("Europe/Vienna"),
    900_000,
  );
}

test("flat prices are one entry, with the trade price halfway", () => {
  assert.equal(weekAfter(FLAT), [
    { minute: 0, trade: 200_000n, supplierSells: 320_000n, supplierBuys: 80_000n },
  ]);
});

test("the last period of a day also covers its early hours, and the weekend can differ", () => {
  const week = weekAfter({
    ...FLAT,
    periods: NIGHT,
    weekendPeriods: [{ from: "0:00", supplierSells: "20ct" }],
  });
  assert.equal(day(week), ["00:00 16 24 8", "06:00 20 32 8", "22:00 16 24 8"]);
  assert.equal(day(week, 4), ["06:00 20 32 8", "22:00 16 24 8"]);
  assert.equal([day(week, 5), day(week, 6)], [["00:00 14 20 8"], []]);
});

test("a constant trade price is kept until the request asks for halfway", () => {
  assert.equal(day(weekAfter(FLAT, { supplierSells: "0.36" })), ["00:00 20 36 8"]);
  assert.equal(day(weekAfter(FLAT, { supplierSells: "0.36", trade: "Halfway" })), ["00:00 22 36 8"]);
});

test("a trade price that was halfway in every period follows the supplier's prices", () => {
  const first = { ...FLAT, periods: NIGHT };
  assert.equal(day(weekAfter(first, { supplierBuys: "0.04" })), [
    "00:00 14 24 4",
    "06:00 18 32 4",
    "22:00 14 24 4",
  ]);
  assert.equal(day(weekAfter(first, { supplierSells: "0.30" })), ["00:00 19 30 8"]);
});

test("periods for one price keep the pattern of another", () => {
  const noon = [{ from: "00:00" }, { from: "11:00", supplierBuys: "0" }, { from: "15:00" }];
  assert.equal(day(weekAfter({ ...FLAT, trade: "0.15", periods: NIGHT }, { periods: noon })), [
    "00:00 15 24 8",
    "06:00 15 32 8",
    "11:00 15 32 0",
    "15:00 15 32 8",
    "22:00 15 24 8",
  ]);
});

test("an islanded street needs only the trade price, and the unused selling price follows it", () => {
  const terms = { ...GRID, mode: "islanded" } as const;
  const first = requestedWeek({ trade: "0.40" }, [], terms);
  assert.equal(
    [day(first), day(requestedWeek({ trade: "0.30" }, first, terms))],
    [["00:00 40 40 0"], ["00:00 30 30 0"]],
  );
});

test("price steps become the same local times before, across and after a clock change", () => {
  const spring = { from: "2027-03-01", to: "2027-04-01" };
  const periods: readonly (readonly [Record<string, string>, string])[] = [
    [spring, "2027-02-01"],
    [spring, "2027-03-25T10:00Z"],
    [spring, "2027-12-01"],
    [{ from: "2027-03-01", to: "2027-03-20" }, "2027-07-01"],
    [{ from: "2027-10-01", to: "2027-12-01" }, "2027-10-27T04:15Z"],
    [{ from: "2027-01-04", to: "2027-01-06" }, "2027-01-05"],
  ];
  for (const [period, date] of periods) {
    const week = weekOfSteps(period, date);
    assert.is(week.length, 15, date);
    for (const index of [1, 2, 3, 4, 5, 6])
      assert.equal(day(week, index), ["06:00 18 30.0001 8", "21:00 13 22 7"], `${date}, day ${index}`);
  }
});

test("a policy that has ended gives the prices that its afterEnd names", () => {
  assert.equal(day(weekOfSteps({ afterEnd: "last-price" }, "2027-02-01")), ["00:00 13 22 7"]);
  assert.equal(weekOfSteps({ afterEnd: "free" }, "2027-02-01"), []);
  assert.is(weekOfSteps({ afterEnd: "free" }, "2027-01-05").length, 15);
});

test.run();
