/** The bills around a reported meter. The supplier sells at 0.32 and buys at 0.08, and neighbours trade at 0.20. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planAdjustment } from "../../../../../../agent/app/accounts/books/planAdjustment.ts";
import { planDecision } from "../../../../../../agent/app/accounts/doubts/planDecision.ts";
import { streetAccounting } from "../../../../../../agent/app/accounts/street/streetAccounting.ts";
import { mismatchReportsFile } from "../../../../../../agent/config/stored/mismatchReportsFile.ts";
import { periodsToReport } from "../../../../../../agent/core/metering/mismatchPeriods.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import { withReports } from "../../../../../../agent/core/wire/mismatchReports.ts";
import { exchangedTime } from "../../../../../../agent/services/metering/meterDirections.ts";
import { adjustmentOf } from "../../../../../support/accounts/inventedAccounting.ts";
import {
  correction,
  day,
  days,
  ELM,
  inventedStreet,
  lateReading,
  OAK,
  supplied,
  writeFiles,
} from "../../../../../support/accounts/inventedStreet.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { euroPolicy } from "../../../../../support/ledger/testTariff.ts";
import { keepMismatches } from "../../../../../support/storage/keptMismatches.ts";

const policy = euroPolicy(
  { supplierPaidBy: "street", timeZone: "UTC" },
  { intervalMs: DAY_MS, earliest: day(1) },
);

/** Returns a day on which oak's grid meter counts these kWh, and elm needs some, or has some to spare if negative. */
function dayWith({ imported = 0, exported = 0 }, elmNeeds = 0) {
  const [importWh, exportWh, elmWh] = [imported, exported, elmNeeds].map((kWh) => BigInt(1_000 * kWh));
  const tradedWh = BigInt(
    1_000 * (elmNeeds > 0 ? Math.min(exported, elmNeeds) : Math.min(imported, -elmNeeds)),
  );
  const [from, to] = elmNeeds > 0 ? [OAK, ELM] : [ELM, OAK];
  const money = { price: 200_000n, paid: 200n * tradedWh, received: 200n * tradedWh, fee: 0n, carbon: 0n };
  const bought = (member, wh) =>
    wh > 0n ? supplied(member, wh, { price: 320_000n, amount: 320n * wh }) : [];
  const fedIn = (member, wh) =>
    wh > 0n ? supplied(member, wh, { kind: "fed-in", price: 80_000n, amount: 80n * wh }) : [];

  const late = lateReading(days(1, 2), correction(OAK, 0n));
  late.signed.reading.content.meters = [
    { meter: 0, resolutionMilliWh: 1, start: [0n, 0n], end: [importWh, exportWh] },
  ];
  const residuals = [
    bought(OAK, importWh - (to === OAK ? tradedWh : 0n)),
    fedIn(OAK, exportWh - (from === OAK ? tradedWh : 0n)),
    bought(ELM, elmWh - tradedWh),
    fedIn(ELM, -elmWh - tradedWh),
  ].flat();
  const trades = tradedWh > 0n ? [{ from, to, wh: tradedWh, fuels: [], ...money }] : [];
  return [{ trades, residuals }, { late: [late] }, {}];
}

/** Returns what oak's gateway reports about one counter of its grid meter. */
function reportOf(counter, factor, sinceDay = 1) {
  const flows = (wh) => ({ importWh: 0, exportWh: 0, [counter]: wh });
  const times = { sinceMs: day(sinceDay) * DAY_MS, untilMs: day(2) * DAY_MS };
  const energies = { counted: flows(factor * 1_000), implied: flows(1_000) };
  return { point: null, meter: 0, role: "grid", cause: { kind: "scale", factor }, ...times, ...energies };
}

/** Accepts all proposals, and returns the causes that waited and the total of each bill. */
function billed(blocks, mismatches = [], earlier = [], prepare = async () => {}) {
  return withTemporaryDirectory(async (directory) => {
    const periods = periodsToReport(mismatches, earlier, { nowMs: day(3) * DAY_MS, intervalMs: DAY_MS });
    await keepMismatches(directory, [[OAK, ...periods]]);
    const open = async () =>
      streetAccounting(await inventedStreet(directory, { blocks, head: { policies: [{ policy }] } }));
    const order = { period: days(1, 3), corrects: false };
    await prepare(await open());

    const { doubts } = (await (await open()).planBills(order)).preview;
    if (doubts.length > 0)
      await (await planDecision(await open(), { order, amount: "accept", isAlways: false })).commit();
    const { bills, commit } = await (await open()).planBills(order);
    await commit();

    const next = await (await open()).planBills({ period: days(3, 4), corrects: false });
    assert.equal([next.preview.doubts, next.bills], [[], []], "the next period repeats no doubt");
    return {
      waits: doubts.map(({ account, cause }) => `${account} ${cause}`),
      cents: bills.map(({ bill }) => bill.figures.totalCents),
    };
  });
}

for (const [what, counter, factor, real, elmNeeds] of [
  ["bought energy that was never generated", "exportWh", 4, { exported: 10 }, 50],
  ["sold energy that was never consumed", "importWh", 4, { imported: 10 }, -50],
  ["could have bought more", "exportWh", 0.5, { exported: 20 }, 50],
])
  test(`a neighbour who ${what} waits, and both bills end as with a correct meter`, async () => {
    const counted = Object.fromEntries(Object.entries(real).map(([name, kWh]) => [name, factor * kWh]));
    assert.equal(await billed(dayWith(counted, elmNeeds), [reportOf(counter, factor)]), {
      waits: ["0001 scale", "0002 neighbour-meter"],
      cents: (await billed(dayWith(real, elmNeeds))).cents,
    });
  });

test("a neighbour is credited only for what it needed, and a small amount needs no decision", async () => {
  const { waits, cents } = await billed(dayWith({ exported: 10 }, 15), [reportOf("exportWh", 0.1)]);
  assert.equal([waits, cents[1]], [["0001 scale"], 15 * 20]);
});

test("a wrong import counter does not change the feed-in", async () => {
  const { cents } = await billed(dayWith({ imported: 40, exported: 50 }), [reportOf("importWh", 4)]);
  assert.equal(cents, [10 * 32 - 50 * 8]);
});

test("consumption that was read as feed-in is billed once the meter's direction is corrected", async () => {
  const before = { point: null, meter: 0, role: "grid", serial: "1", invert: false, since: day(1) };
  const exchanged = exchangedTime(before, { ...before, invert: true, since: day(2) }, [], DAY_MS);
  assert.equal(await billed(dayWith({ exported: 40 }), [exchanged]), {
    waits: ["0001 exchanged", "0001 exchanged"],
    cents: [40 * 32],
  });
});

test("a period that begins before the stored blocks waits, with a proposal for the time that they cover", () =>
  withTemporaryDirectory(async (directory) => {
    const blocks = [{}, ...dayWith({ exported: 40 }, 10)];
    blocks[2].late[0].signed.reading = {
      ...lateReading(days(2, 3), correction(OAK, 0n)).signed.reading,
      content: { ...blocks[2].late[0].signed.reading.content, from: day(2) },
    };
    blocks[0] = { residuals: [supplied(OAK, 1_000n, { price: 320_000n, amount: 320_000n })] };
    const open = async (pruned) =>
      streetAccounting(await inventedStreet(directory, { blocks, pruned, head: { policies: [{ policy }] } }));
    await (await (await open(0)).planBills({ period: days(1, 2), corrects: false })).commit();

    const period = { point: null, meter: 0, role: "grid", cause: "exchanged", factorPpm: 0, ...days(1, 3) };
    await keepMismatches(directory, [[OAK, period]]);
    const { doubts } = (await (await open(1)).planBills({ period: days(2, 4), corrects: false })).preview;

    assert.equal(
      doubts.map(({ account, cause, proposedCents }) => `${account} ${cause} ${proposedCents}`).sort(),
      [
        `0001 exchanged ${40 * 32}`,
        `0001 exchanged ${30 * 8 + 10 * 20}`,
        `0002 neighbour-meter ${10 * (32 - 20)}`,
      ],
    );
  }));

const FIRST_DAY = { from: "2027-01-01", to: "2027-01-02" };

test("an adjustment for another reason leaves the doubt and its proposal", async () => {
  const request = { account: "0001", amount: -1_200_000n, text: "Price", isSale: false, days: FIRST_DAY };
  const adjust = async (accounting) => (await planAdjustment(accounting, request)).commit();
  assert.equal(await billed(dayWith({ imported: 40 }), [reportOf("importWh", 4)], [], adjust), {
    waits: ["0001 scale"],
    cents: [10 * 32 - 120],
  });
});

test("a meter that an adjustment of release 0.5.0 has corrected waits, and is not credited twice", async () => {
  const adjustments = [
    adjustmentOf(1, -30 * 32, { date: "2027-01-03", days: FIRST_DAY, isAdditional: true }),
  ];
  const store = ({ dataDirectory }) =>
    writeFiles(dataDirectory, { "accounts/adjustments.json": { adjustments } });
  assert.equal(await billed(dayWith({ imported: 40 }), [reportOf("importWh", 4)], [], store), {
    waits: ["0001 scale"],
    cents: [10 * 32],
  });
});

test("a counter that is reported after the other one was billed gets its own doubt", () =>
  withTemporaryDirectory(async (directory) => {
    const blocks = dayWith({ imported: 40, exported: 200 });
    const open = async (...mismatches) => {
      const periods = periodsToReport(mismatches, [], { nowMs: day(3) * DAY_MS, intervalMs: DAY_MS });
      await keepMismatches(directory, [[OAK, ...periods]]);
      return streetAccounting(await inventedStreet(directory, { blocks, head: { policies: [{ policy }] } }));
    };
    const first = reportOf("importWh", 4);
    const second = reportOf("exportWh", 4);
    const order = { period: days(1, 3), corrects: false };
    await (await planDecision(await open(first), { order, amount: "accept", isAlways: false })).commit();
    await (await (await open(first)).planBills(order)).commit();

    const { preview } = await (await open(first, second)).planBills({ period: days(3, 4), corrects: false });
    assert.equal(
      preview.doubts.map(({ wh, proposedCents }) => [wh, proposedCents]),
      [[150_000, 150 * 8]],
    );
  }));

test("a second generator that is reported after the first one was billed gets its own doubts", () =>
  withTemporaryDirectory(async (directory) => {
    const blocks = dayWith({ exported: 80 }, 100);
    blocks[1].late[0].signed.reading.content.meters = [0, 1].map((meter) => {
      return { meter, resolutionMilliWh: 1, start: [0n], end: [40_000n] };
    });
    const open = async (...meters) => {
      const mismatches = meters.map((meter) => ({ ...reportOf("exportWh", 4), meter, role: "generation" }));
      const periods = periodsToReport(mismatches, [], { nowMs: day(3) * DAY_MS, intervalMs: DAY_MS });
      await keepMismatches(directory, [[OAK, ...periods]]);
      return streetAccounting(await inventedStreet(directory, { blocks, head: { policies: [{ policy }] } }));
    };
    const bill = async (period, ...meters) => {
      const order = { period, corrects: false };
      const { doubts } = (await (await open(...meters)).planBills(order)).preview;
      if (doubts.length > 0)
        await (
          await planDecision(await open(...meters), { order, amount: "accept", isAlways: false })
        ).commit();
      await (await (await open(...meters)).planBills(order)).commit();
      return doubts.map(({ cause, wh }) => `${cause} ${wh}`);
    };

    assert.is((await bill(days(1, 2), 0))[0], "scale 30000");
    assert.equal(await bill(days(2, 3), 0, 1), ["scale 30000", "neighbour-meter 30000"]);
    assert.equal(await bill(days(3, 4), 0, 1), []);
  }));

test("the proposal covers more jumps than one report holds", () =>
  withTemporaryDirectory(async (directory) => {
    // On each of 150 days, oak uses 10 kWh and its counter advances by 40.
    const file = mismatchReportsFile(directory);
    const blocks = [];
    let periods = [];
    for (let at = 1; at <= 150; at += 1) {
      const [billedDay, { late }] = dayWith({ imported: 40 });
      const reading = lateReading(days(at, at + 1), correction(OAK, 0n));
      reading.signed.reading.content.meters = late[0].signed.reading.content.meters;
      blocks.push({ ...billedDay, late: [reading] });

      const jump = { ...reportOf("importWh", 4, at), untilMs: day(at + 1) * DAY_MS };
      periods = periodsToReport([jump], periods, { nowMs: jump.untilMs, intervalMs: DAY_MS });
      const report = { member: OAK, counter: at, periods, signature: new Uint8Array(64) };
      if (at % 50 === 0) await file.keep(withReports(file.read(), [report], day(at + 1)));
    }

    const street = await inventedStreet(directory, { blocks, head: { policies: [{ policy }] } });
    const { preview } = await streetAccounting(street).planBills({ period: days(1, 151), corrects: false });
    assert.equal(
      preview.doubts.map(({ wh, proposedCents }) => [wh, proposedCents]),
      [[150 * 30_000, -150 * 30 * 32]],
    );
  }));

const BOTH = [reportOf("importWh", 4), reportOf("exportWh", 4, 0)];
const OF_RELEASE_0_5_0 = [0, 1].map((from) => {
  return { point: null, meter: 0, role: "grid", cause: "scale", factorPpm: 4_000_000, ...days(from, 2) };
});

for (const earlier of [[], OF_RELEASE_0_5_0])
  test(`two wrong counters are each corrected once, with ${earlier.length} periods for the whole meter`, async () => {
    const { cents } = await billed(dayWith({ imported: 40, exported: 80 }), BOTH, earlier);
    assert.equal(cents, [10 * 32 - 20 * 8]);
  });

test.run();
