/** The sums equal an independent calculation, whatever happens to the streets and to the job. */
import * as assert from "uvu/assert";
import { GRID_ADMIN } from "../../../../agent/core/ledger/state/transaction.ts";
import { pricePerKwh, wh } from "../../../../agent/core/units.ts";
import type { Database } from "../../../../agent/region/database/database.ts";
import { maintainPartitions } from "../../../../agent/region/ingest/partitions.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { type Login, streetIdOf } from "../../../../agent/region/region.ts";
import { oneStreetReport } from "../../../../agent/region/reports/oneStreetReport.ts";
import { regulatorReport } from "../../../../agent/region/reports/regulatorReport.ts";
import type { Coverage } from "../../../../agent/region/reports/reportsApi.ts";
import { markAdded, markEverything } from "../../../../agent/region/reports/sums/changes.ts";
import {
  countPending,
  recomputePass,
  recomputePending,
} from "../../../../agent/region/reports/sums/recompute.ts";
import { supplierReport } from "../../../../agent/region/reports/supplierReport.ts";
import type { SimulatedStreet } from "../../../../agent/region/simulation/simulatedStreet.ts";
import { simulatedPolicy } from "../../../../agent/region/simulation/streetGenesis.ts";
import { changeStreet, keepBranch, removeStreet } from "../../../../agent/region/streets/changeStreet.ts";
import { signTransaction } from "../../../support/ledger/chainBuilder.ts";
import { signPolicy } from "../../../support/ledger/testPolicy.ts";
import { addedStreet, runUntil } from "../../../support/region/addedStreet.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { calculatedFigures, calculatedLoad } from "../../../support/region/reportFigures.ts";
import { TEST_SETTINGS, TEST_START_MS, type TestRegion } from "../../../support/region/testRegion.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;
const ALL: Login = { name: "test", role: "regulator", areas: null };
const MARCH = { from: "2027-03-01", to: "2027-04-01" };
const BY_TIME = [
  {
    minute: 0,
    target: [
      ["diesel", 0],
      ["grid-mix", 900],
    ],
  },
  {
    minute: 8 * 60,
    target: [
      ["solar", 700],
      ["grid-mix", 300],
    ],
  },
] as const;

function startingAt(fromMs: number, intervalMs = 900_000, changes = {}) {
  return { intervalMs, policy: { ...simulatedPolicy(TEST_SETTINGS, fromMs, intervalMs), ...changes } };
}

/** Deploys a second policy with a lower cap, a mix by time, a feed-in limit and another emission factor. */
function changePolicy(street: SimulatedStreet, fromMs: number): void {
  const usual = simulatedPolicy(TEST_SETTINGS, fromMs);
  const signed = signPolicy({
    ...usual,
    microgridId: street.plan.name,
    version: 2,
    cap: pricePerKwh(230_000n),
    feedInLimit: wh(1_000n),
    carbon: { ...usual.carbon, grams: [["grid-mix", 251]] },
    tariff: { ...usual.tariff!, mix: BY_TIME },
  });
  const transaction = { signer: GRID_ADMIN, sequence: 1, content: { kind: "policy", signed } } as const;
  assert.is(street.submit(signTransaction(street.context, transaction)), null);
}

async function assertSums(
  region: TestRegion,
  area: string,
  streets: readonly SimulatedStreet[],
  period = MARCH,
) {
  const login = { ...ALL, areas: [area] };
  const report = await regulatorReport(region, login, period);
  assert.equal(report.pendingDays, []);
  assert.equal(report.total.figures, calculatedFigures(streets, period.from, period.to));
  const { quarterHours } = await supplierReport(region, login, period);
  const proven = quarterHours
    .filter(({ feedIn }) => feedIn.provenWh !== null)
    .map(({ start, residualLoad, feedIn }) => [start, [residualLoad.provenWh, feedIn.provenWh]]);
  const calculated = calculatedLoad(streets.filter(({ plan }) => plan.mode === "grid-tied"));
  assert.equal(Object.fromEntries(proven), Object.fromEntries(calculated));
  return { report, quarterHours };
}

/** Returns the region with a database that calls `hook` after each statement of a transaction. */
function intercepted(region: TestRegion, hook: (text: string) => Promise<void>): TestRegion {
  const transaction: Database["transaction"] = (work) =>
    region.database.transaction((queries) =>
      work({
        query: async <Row>(...call: Parameters<Database["query"]>) => {
          const rows = await queries.query<Row>(...call);
          await hook(call[0]);
          return rows;
        },
      }),
    );
  return { ...region, database: { ...region.database, transaction } };
}

export function reportSumTests(test: RegionTest): void {
  for (const [change, firstMs, from, to, quarters] of [
    ["forward", Date.UTC(2027, 2, 27, 9), "2027-03-27", "2027-03-30", 92],
    ["back", Date.UTC(2027, 9, 30, 9), "2027-10-30", "2027-11-02", 100],
  ] as const)
    test(`the sums equal the blocks when the clocks go ${change}`, async (region) => {
      region.clock.nowMs = firstMs;
      const streets = [
        await addedStreet(region, "quarter", "north", startingAt(firstMs)),
        await addedStreet(region, "odd", "north", startingAt(firstMs, 70 * MINUTE_MS)),
        await addedStreet(region, "island", "north", { ...startingAt(firstMs, HOUR_MS), mode: "islanded" }),
      ];
      const short = await addedStreet(region, "short", "north", startingAt(firstMs, 7_000));
      const other = await addedStreet(region, "other", "south", startingAt(firstMs, 2 * HOUR_MS));
      changePolicy(streets[0]!, firstMs + 24 * HOUR_MS);
      await runUntil(region, firstMs + 17 * MINUTE_MS, short, ...streets);
      await recomputePending(region);
      await runUntil(region, firstMs + 45 * HOUR_MS, other, ...streets);
      await recomputePending(region);
      const { report, quarterHours } = await assertSums(region, "north", [...streets, short], { from, to });
      const [, changed, last] = report.days;
      assert.equal(changed?.figures, calculatedFigures(streets, changed!.day, last!.day));
      assert.ok(changed!.figures!.curtailedWh > 0 && changed!.figures!.prices!.atCapWh > 0);
      assert.is(
        quarterHours.filter(({ start }) => changed!.start <= start && start < last!.start).length,
        quarters,
      );
      assert.equal([changed?.coverage.streets, changed?.coverage.expectedStreets], [3, 4]);
      const whole = await regulatorReport(region, ALL, { from, to });
      assert.equal(whole.total.figures, calculatedFigures([...streets, short, other], from, to));
      assert.equal(whole.byArea[1]?.figures, calculatedFigures([other], from, to));
      assert.equal([whole.total.coverage.streets, whole.byArea[1]?.coverage.coveredPermille], [5, 1_000]);
    });

  test("the time before a street existed is not missing", async (region) => {
    const first = await addedStreet(region, "a");
    const lateMs = TEST_START_MS + 33 * HOUR_MS;
    const late = await addedStreet(region, "b", "south", startingAt(lateMs));
    await runUntil(region, TEST_START_MS + 2 * DAY_MS, first, late);
    await recomputePending(region);
    const period = { from: "2027-02-28", to: "2027-03-03" };
    const { total, days, byArea } = await regulatorReport(region, ALL, period);
    const street = await oneStreetReport(region, ALL, {
      ...period,
      street: streetIdOf(late.chainId),
      reason: "A test",
      by: "day",
    });
    const covered = (rows: readonly { readonly coverage: Coverage }[]) =>
      rows.map(({ coverage }) => coverage.coveredPermille);
    assert.equal(covered([total, ...byArea, street.total]), [1_000, 1_000, 1_000, 1_000]);
    assert.equal(
      [covered(days), covered(street.days)],
      [
        [null, 1_000, 1_000],
        [null, null, 1_000],
      ],
    );
    const { quarterHours } = await supplierReport(region, ALL, period);
    assert.equal([...new Set(covered(quarterHours))], [null, 1_000]);
  });

  test("prices in another currency and fuels without a factor stay out of the means", async (region) => {
    const usual = simulatedPolicy({ ...TEST_SETTINGS, currency: "CHF" }, TEST_START_MS, HOUR_MS);
    const policy = { ...usual, carbon: { ...usual.carbon, grams: [] } };
    await runUntil(
      region,
      TEST_START_MS + DAY_MS,
      await addedStreet(region, "a", "north", { intervalMs: HOUR_MS, policy }),
    );
    await recomputePending(region);
    const { prices, co2, baseLoadWh, tradedWh } = (await regulatorReport(region, ALL, MARCH)).total.figures!;
    assert.equal(
      [tradedWh > 0, prices, co2],
      [true, null, { grams: null, gramsPerKwh: null, unratedWh: baseLoadWh }],
    );
  });

  test("a policy that arrives after its intervals is applied to them", async (region) => {
    const street = await addedStreet(region, "a");
    changePolicy(street, TEST_START_MS + 2 * HOUR_MS);
    region.clock.nowMs += 12 * HOUR_MS;
    street.settleUntil(region.now());
    const upload = await street.uploadFrom(1);
    await receiveUpload(region, await street.sign({ ...upload, status: { ...upload.status, policies: [] } }));
    await recomputePending(region);
    assert.ok((await regulatorReport(region, ALL, MARCH)).total.figures!.co2.unratedWh > 0);
    await receiveUpload(region, await street.sign(await street.uploadFrom(49)));
    await recomputePending(region);
    await assertSums(region, "north", [street]);
  });

  test("sums outlive their intervals, and still follow a street that moves or is removed", async (region) => {
    const hourly = startingAt(TEST_START_MS, HOUR_MS);
    const stays = await addedStreet(region, "a", "north", hourly);
    const moves = await addedStreet(region, "b", "north", hourly);
    await runUntil(region, TEST_START_MS + 30 * HOUR_MS, stays, moves);
    await recomputePending(region);
    // The first hour of 1 March lies in February's partition, so the first drop leaves a part of that day.
    for (const [nowMs, left] of [
      [Date.UTC(2028, 3, 10), 58],
      [Date.UTC(2028, 4, 10), 0],
    ] as const) {
      region.clock.nowMs = nowMs;
      // A partition is dropped only when a street has confirmed the time.
      await runUntil(
        region,
        nowMs + HOUR_MS,
        await addedStreet(region, `new-${left}`, "east", startingAt(nowMs)),
      );
      await maintainPartitions(region);
      assert.is(
        (await region.database.query("select from street_interval where at < '2028-01-01'")).length,
        left,
      );
      await markAdded(region.database, region, {
        streetId: streetIdOf(stays.chainId),
        fromMs: TEST_START_MS,
        untilMs: TEST_START_MS + 1,
      });
      await markEverything(region);
      await recomputePending(region);
      await assertSums(region, "north", [stays, moves]);
    }
    await changeStreet(region, ALL, streetIdOf(moves.chainId), { area: "south" });
    assert.equal((await regulatorReport(region, ALL, MARCH)).pendingDays, ["2027-03-01", "2027-03-02"]);
    await recomputePending(region);
    await assertSums(region, "north", [stays]);
    await assertSums(region, "south", [moves]);
    await removeStreet(region, ALL, streetIdOf(moves.chainId));
    await recomputePending(region);
    await assertSums(region, "south", []);
  });

  test("discarded blocks leave the sums, even if fewer replace them", async (region) => {
    const street = await addedStreet(region, "a", "north", startingAt(TEST_START_MS, HOUR_MS));
    await runUntil(region, TEST_START_MS + 10 * HOUR_MS, street);
    const other = street.fork();
    await runUntil(region, TEST_START_MS + 30 * HOUR_MS, street);
    await recomputePending(region);
    other.settleUntil(TEST_START_MS + 13 * HOUR_MS);
    await other.sync((bytes) => receiveUpload(region, bytes));
    await keepBranch(region, ALL, streetIdOf(street.chainId), "other");
    await receiveUpload(region, await other.sign(await other.uploadFrom(11)));
    await recomputePending(region);
    await assertSums(region, "north", [other]);
  });

  test("a job that fails after any statement loses no change, and the report says so meanwhile", async (region) => {
    const street = await addedStreet(region, "a");
    await runUntil(region, TEST_START_MS + HOUR_MS, street);
    for (const failing of [
      "delete from street_change",
      "insert into street_day",
      "delete from area_change",
      "insert into area_load",
    ]) {
      const broken = intercepted(region, async (text) => {
        if (text.startsWith(failing)) throw new RangeError("planted");
      });
      assert.instance(await recomputePass(broken).catch((error) => error), RangeError);
      const { pendingDays, total } = await regulatorReport(region, ALL, MARCH);
      assert.equal([pendingDays, total.figures], [["2027-03-01"], null]);
    }
    await recomputePending(region);
    await assertSums(region, "north", [street]);
    assert.equal(await countPending(region), { streetDays: 0, areaDays: 0 });
  });

  test("an upload during a batch does not wait and is not lost, and several jobs take turns", async (region) => {
    const streets = [await addedStreet(region, "a"), await addedStreet(region, "b")];
    const later = () => runUntil(region, region.now() + HOUR_MS, ...streets);
    await later();
    // PGlite has one connection, so nothing can happen during its transactions.
    const racing = intercepted(region, async (text) => {
      if (text.includes("from street_interval") && region.database.engine !== "pglite") await later();
    });
    await recomputePass(racing);
    await recomputePending(region);
    await assertSums(region, "north", streets);
    for (let round = 0; round < 5; round++)
      await Promise.all([later(), recomputePass(region), recomputePass(region)]);
    await recomputePending(region);
    await assertSums(region, "north", streets);
  });

  test("a long backlog does not delay today's sums", async (region) => {
    const street = await addedStreet(region, "a");
    await runUntil(region, TEST_START_MS + HOUR_MS, street);
    const backlog = { fromMs: TEST_START_MS - 120 * DAY_MS, untilMs: TEST_START_MS };
    await markAdded(region.database, region, { streetId: streetIdOf(street.chainId), ...backlog });
    assert.is(await recomputePass(region), true);
    await assertSums(region, "north", [street]);
    assert.is((await countPending(region)).streetDays, 21);
  });
}
