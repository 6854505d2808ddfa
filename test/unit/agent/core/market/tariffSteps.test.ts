/** Weekly and dated prices of an interval. @source docs/reference/protocol/tariffs.md */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { utcOffsets } from "../../../../../agent/config/policy/utcOffsets.ts";
import { NO_BYLAWS } from "../../../../../agent/core/council/bylaws.ts";
import { stepAt } from "../../../../../agent/core/market/policy.ts";
import type { PublishedSeries } from "../../../../../agent/core/market/priceSeries.ts";
import { policiesOver, policiesUnder } from "../../../../../agent/core/market/runOn.ts";
import { settleNettedLate } from "../../../../../agent/core/market/settleLate.ts";
import { settleAtHousePrice } from "../../../../../agent/core/market/settleWithHouse.ts";
import { weeklySteps } from "../../../../../agent/core/market/tariffSteps.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { intervalIndex as at, pricePerKwh } from "../../../../../agent/core/units.ts";
import { LocalTime } from "../../../../../agent/input/localTime.ts";
import { signPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { datedTerms, testSeries, weekEntry, weeklyPolicy } from "../../../../support/ledger/weeklyPolicy.ts";
import { testMember } from "../../../../support/market/marketCases.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const MINUTE_MS = 60_000;
const QUARTER_MS = 900_000;
const HOUR_MS = 3_600_000;
const ANNA = testMember(1);
const BEN = testMember(2);
/** Monday, 2027-01-04 at 00:00 UTC, in hours. */
const MONDAY = Date.UTC(2027, 0, 4) / HOUR_MS;
/** Neighbours trade at 0.10 on Monday until 06:00, and at 0.20 for the rest of the week. */
const WEEK = [weekEntry(0, { trade: 100_000n, supplierSells: 132_000n }), weekEntry(360)];
const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
const seed = propertySeed("tariffSteps.test.ts");

function stepOf(policy: Policy, interval: number, series: readonly PublishedSeries[] = [], ms = HOUR_MS) {
  const [found] = policiesOver([{ policy }], at(interval), at(interval), ms, series);
  return found && stepAt(found, at(interval));
}

function tradesOf(policy: Policy, hours: readonly number[], series: readonly PublishedSeries[] = []) {
  return hours.map((hour) => stepOf(policy, MONDAY + hour, series)?.trade);
}

function published(publisher: typeof ANNA, ...series: Parameters<typeof testSeries>): PublishedSeries {
  return { ...testSeries(...series), publisher };
}

const weekly = suite("weekly prices");

weekly("repeat every week from Monday at 00:00 local time", () => {
  const inUtc = weeklyPolicy(MONDAY, { week: WEEK });
  assert.equal(tradesOf(inUtc, [0, 5, 6, 167, 168]), [100_000n, 100_000n, 200_000n, 200_000n, 100_000n]);
  const west = weeklyPolicy(MONDAY, { week: WEEK, offsets: [{ from: at(MONDAY), minutes: -210 }] });
  assert.equal(tradesOf(west, [3, 4, 9, 10]), [200_000n, 100_000n, 100_000n, 200_000n]);
});

weekly("apply twice in the hour that a clock change repeats, and not in the hour that it skips", () => {
  const sunday = 6 * 1_440;
  const week = [weekEntry(0), weekEntry(sunday + 120, { trade: 1n }), weekEntry(sunday + 180)];
  const from = Date.UTC(2027, 0, 1) / QUARTER_MS;
  const to = Date.UTC(2028, 0, 1) / QUARTER_MS;
  const offsets = utcOffsets(new LocalTime("Europe/Vienna"), { from: at(from), to: at(to) }, QUARTER_MS);
  const policy = weeklyPolicy(from, { week, offsets }, { to: at(to) });
  const cheapQuarters = (month: number, day: number) => {
    const first = Date.UTC(2027, month - 1, day - 1) / QUARTER_MS;
    const trades = Array.from({ length: 192 }, (_, k) => stepOf(policy, first + k, [], QUARTER_MS)?.trade);
    return trades.filter((trade) => trade === 1n).length;
  };
  assert.equal([cheapQuarters(3, 21), cheapQuarters(3, 28), cheapQuarters(10, 31)], [4, 0, 8]);
});

for (const zone of ["Europe/Vienna", "America/St_Johns", "Australia/Lord_Howe", "Africa/Casablanca"]) {
  weekly(`follow the local time that Intl gives for ${zone} across its clock changes`, async () => {
    const clock = { weekday: "short", hour: "2-digit", minute: "2-digit", hourCycle: "h23" } as const;
    const format = new Intl.DateTimeFormat("en-GB", { timeZone: zone, ...clock });
    const localMinute = (ms: number) => {
      const [day = "", hour, minute] = format.format(ms).split(/\W+/);
      return DAYS.indexOf(day) * 1_440 + Number(hour) * 60 + Number(minute);
    };
    // Clocks change early on Sundays, so half of the entries start then.
    const minute = fc.oneof(fc.integer({ min: 1, max: 10_079 }), fc.integer({ min: 8_640, max: 8_900 }));
    const minutes = fc.uniqueArray(minute, { minLength: 4, maxLength: 12 });
    const length = fc.constantFrom(5 * MINUTE_MS, 7 * MINUTE_MS, QUARTER_MS, HOUR_MS);
    const holds = fc.property(minutes, length, fc.nat(), (drawn, ms, change) => {
      const starts = [0, ...drawn.sort((one, other) => one - other)];
      const week = starts.map((start) => weekEntry(start, { trade: BigInt(start) }));
      const [from, to] = [2024, 2025].map((year) => at(Math.ceil(Date.UTC(year, 0, 1) / ms)));
      const offsets = utcOffsets(new LocalTime(zone), { from: from!, to: to! }, ms);
      const policy = weeklyPolicy(from!, { week, offsets }, { to: to! });
      const middle = offsets[1 + (change % (offsets.length - 1))]!.from;
      const [listed] = policiesOver([{ policy }], at(middle - 40), at(middle + 40), ms);
      for (let interval = middle - 40; interval <= middle + 40; interval++) {
        const local = localMinute(interval * ms);
        const expected = BigInt(starts.findLast((start) => start <= local)!);
        assert.is(stepOf(policy, interval, [], ms)?.trade, expected);
        assert.is(stepAt(listed!, at(interval)).trade, expected);
      }
    });
    await fc.assert(holds, { seed, numRuns: 12 });
  });
}

weekly("continue after the policy's end, unless it keeps its last price or ends without prices", () => {
  const after = (changes: Partial<Policy>) =>
    tradesOf(weeklyPolicy(MONDAY, { week: WEEK }, { to: at(MONDAY + 6), ...changes }), [6, 168]);
  assert.equal(after({}), [200_000n, 100_000n]);
  assert.equal(after({ afterEnd: "last-price" }), [100_000n, 100_000n]);
  assert.equal(after({ afterEnd: "free" }), [undefined, undefined]);
});

weekly("are listed in finite time for the highest interval that a policy can name", () => {
  const from = Number.MAX_SAFE_INTEGER - 100;
  const week = Array.from({ length: 168 }, (_, hour) => weekEntry(hour * 60, { trade: BigInt(hour) }));
  const steps = weeklySteps(weeklyPolicy(0, { week }).tariff, {
    from,
    to: from + 96,
    intervalMs: QUARTER_MS,
  });
  assert.is(steps[0]?.from, from);
});

weekly.run();

const dated = suite("dated prices");
const following = weeklyPolicy(MONDAY, { week: WEEK, dated: datedTerms(ANNA) });

dated("follow their formulas, rounded down, and leave a price without a formula alone", () => {
  const supplierSells = { permille: 1_200, markup: pricePerKwh(150_000n) };
  const policy = weeklyPolicy(MONDAY, { dated: datedTerms(ANNA, { trade: null, supplierSells }) });
  const series = [published(ANNA, MONDAY, [-12_000n, -1n])];
  assert.equal(stepOf(policy, MONDAY, series), testStep(MONDAY, { supplierSells: 135_600n }));
  assert.is(stepOf(policy, MONDAY + 1, series)?.supplierSells, 149_998n);
});

dated("stay between the floor and the cap", () => {
  const series = [published(ANNA, MONDAY, [49_999n, 50_001n, 10n ** 12n])];
  assert.equal(tradesOf(following, [0, 1, 2], series), [50_000n, 50_001n, 400_000n]);
});

dated(
  "come from the publisher's newest series, and give way to the weekly prices where there is none",
  () => {
    const series = [
      published(ANNA, MONDAY + 1, [61_000n, 62_000n], 2),
      published(ANNA, MONDAY + 2, [70_000n]),
      published(BEN, MONDAY, [90_000n], 7),
    ];
    const expected = [100_000n, 61_000n, 70_000n, 62_000n, 62_000n, 100_000n, 200_000n];
    assert.equal(tradesOf(following, [0, 1, 2, 3, 4, 5, 6], series), expected);
    const [listed] = policiesOver([{ policy: following }], at(MONDAY), at(MONDAY + 6), HOUR_MS, series);
    assert.equal(
      expected.map((_, hour) => stepAt(listed!, at(MONDAY + hour)).trade),
      expected,
    );
  },
);

dated("give way to a bylaw for the trade price", () => {
  const bylaws = [{ from: at(MONDAY + 1), bylaws: { ...NO_BYLAWS, price: pricePerKwh(333_000n) } }];
  const series = [published(ANNA, MONDAY, [70_000n], 2)];
  const held = policiesUnder(bylaws, [{ policy: following }], at(MONDAY), at(MONDAY + 1), HOUR_MS, series);
  assert.equal(
    held.map((one) => stepAt(one, one.from).trade),
    [70_000n, 333_000n],
  );
});

dated.run();

const late = suite("late energy under a tariff");
const kwhIn = (from: number, to: number) => ({
  generated: 1_000n,
  consumed: 1_000n,
  since: at(from),
  from: at(from),
  to: at(to),
});
const noPremium = { carbon: { grams: [], rate: pricePerKwh(0n) }, to: at(10 ** 9) };

late("gets the least favourable weekly or dated price, even after a year", () => {
  const deployed = [signPolicy(weeklyPolicy(MONDAY, { week: WEEK, dated: datedTerms(ANNA) }, noPremium))];
  const last = MONDAY + 52 * 168;
  const series = [published(ANNA, last - 30, [390_000n, 60_000n])];
  const street = { mode: "grid-tied", intervalMs: HOUR_MS } as const;
  assert.equal(settleNettedLate(deployed, street, kwhIn(MONDAY, last), [], series), {
    policyVersion: 1,
    prices: { consumed: 393_000n, generated: 60_000n },
    amount: -333_000n,
  });
});

late("is priced when the state holds as many different prices as it can", () => {
  const week = Array.from({ length: 168 }, (_, hour) =>
    weekEntry(hour * 60, { supplierBuys: 80_000n + BigInt(hour) }),
  );
  const deployed = [signPolicy(weeklyPolicy(0, { week, dated: datedTerms(ANNA) }, noPremium))];
  const prices = Array.from({ length: 120 }, (_, index) => 60_000n + BigInt(index));
  const series = Array.from({ length: 256 }, (_, index) => published(ANNA, 1 + index * 362, prices, 2));
  const street = { mode: "grid-tied", intervalMs: 30_000 } as const;
  const priced = settleNettedLate(deployed, street, kwhIn(0, 100_000), [], series).prices;
  assert.equal(priced, { consumed: 300_000n, generated: 60_000n });
});

late("of a flat costs the mean of all its intervals, even after a year", () => {
  const deployed = [{ policy: weeklyPolicy(MONDAY, { week: WEEK }, noPremium) }];
  const { prices } = settleAtHousePrice(
    (from, to) => policiesOver(deployed, from, to, HOUR_MS),
    { trades: [], hasOwnSupply: false },
    kwhIn(MONDAY, MONDAY + 52 * 168 - 1),
  );
  // Each week has 6 hours at 0.132 and 162 hours at 0.30.
  assert.is(prices.consumed, 294_000n);
});

late.run();
