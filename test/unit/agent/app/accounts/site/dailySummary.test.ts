/** How a daily summary is added up from blocks, merged with others, saved and loaded. */
import { chown, copyFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { DailySummaryBuilder, eventsIn } from "../../../../../../agent/app/accounts/site/dailySummary.ts";
import {
  loadDailySummaries,
  saveDailySummary,
  saveMergedSummary,
} from "../../../../../../agent/app/accounts/site/dailySummaryFiles.ts";
import { mergeKeyOf, mergeSummaries } from "../../../../../../agent/app/accounts/site/mergedSummary.ts";
import {
  FLAT_1,
  inventedSite,
  MAIN,
  posting,
  sum,
  summary,
  tenancy,
} from "../../../../../support/accounts/inventedSite.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const PAYMENT = posting("payment", "cash", "0001", 7, 0);
const OPENS = { opening: { balances: [["0001", -5n]], tenancies: [], points: [] } };

function summaryOf(...blocks) {
  const builder = new DailySummaryBuilder({ from: 24, to: 48 });
  for (const { from, to = from, ...body } of blocks)
    builder.add({
      header: { height: 9, from, to },
      body: { late: [], transactions: [], intervals: [], ...body },
    });
  return builder.finish({});
}

function settled(interval, more) {
  return { interval, outcome: { trades: [], residuals: [] }, settlement: null, readings: [], ...more };
}

function correction(against) {
  const prices = { consumed: 3n, generated: 1n };
  return { member: FLAT_1, against, consumed: 5_000n, generated: 2_000n, amount: -13n, prices };
}

const lateReading = (against) => ({
  signed: { reading: { interval: 20, content: { kind: "spanning", from: 18, meters: [] } } },
  correction: correction(against),
});
const transaction = (sequence, content, more = {}) => ({
  signed: { transaction: { signer: "grid-admin", sequence, content } },
  refusal: null,
  ...more,
});
const tallyOf = (sums, more = {}) => ({ tallies: { [FLAT_1]: { sums, runs: [], ...more } } });
const pathOf = (directory, name = "") => join(directory, "accounts", "sheets", name);

async function loadedSpans(...asked) {
  return (await loadDailySummaries(...asked)).map(({ from, to }) => `${from}..${to}`).join(" ");
}

test("a summary adds up the intervals of its day, and lists an unexplained charge as other", () => {
  const charges = [
    { point: FLAT_1, account: "0001", amount: -50n, standing: 4n },
    { point: MAIN, account: "house", amount: 6n, standing: 0n },
  ];
  const intervals = [
    settled(23, { charges }),
    settled(24, { charges, adjustments: [correction("supplier")], main: { carry: 3n } }),
    settled(47),
    settled(48, { charges, main: { carry: 8n } }),
  ];
  const { posted, charged, carry, hasPrices, tallies } = summaryOf({ from: 23, to: 48, intervals });
  assert.equal(posted, { "0001": -54n, house: 10n, supplier: 13n });
  assert.equal([charged, carry, hasPrices], [{ [FLAT_1]: [-54n, -4n], [MAIN]: [6n, 0n] }, 3n, true]);
  assert.equal(tallies()[FLAT_1].sums.other, sum(0, -37));
});

test("late energy belongs to the day on which its block begins, and is not part of the day's charges", () => {
  const { events, charged } = summaryOf(
    { from: 23, to: 24, late: [lateReading("house")] },
    { from: 47, to: 48, late: [lateReading("supplier"), lateReading("house")] },
  );
  const event = { kind: "late", height: 9, point: FLAT_1, from: 18, to: 21, start: [], end: [] };
  const energy = { ...sum(3_000, -13), sold: sum(-2_000, 2) };
  assert.equal(events, [
    { ...event, ...energy, place: 0, against: "supplier" },
    { ...event, ...energy, place: 1, against: "house" },
  ]);
  assert.equal(charged, { [FLAT_1]: [26n, 0n], [MAIN]: [-13n, 0n] });
});

test("a transaction that took effect belongs to the day on which its block ends", () => {
  const content = { kind: "accounts", steps: [{ kind: "cashier" }, PAYMENT] };
  const closed = { catchUp: { kind: "spanning", from: 18, meters: [] }, correction: correction("supplier") };
  const transactions = [
    transaction(1, content),
    transaction(2, content, { refusal: "REFUSED" }),
    transaction(3, { kind: "closing", to: 20 }, { closed }),
  ];
  const { events } = summaryOf({ from: 23, to: 24, transactions }, { from: 47, to: 48, transactions });
  const [closing, ...others] = events;
  assert.equal([closing.kind, closing.place], ["late", 2]);
  assert.equal(others, [{ ...PAYMENT, height: 9, takenAt: 25, sequence: 1 }]);
});

test("a member's meter swap and a list of metering points are events, and other transactions are not", () => {
  const roster = (kind) => ({ kind: "roster", change: { kind, listed: ["flat"] } });
  for (const [signer, content, events] of [
    [FLAT_1, { kind: "meter-swap" }, [{ kind: "meter-swap", height: 9, point: FLAT_1 }]],
    ["grid-admin", roster("points"), [{ kind: "listing", height: 9, at: 31, points: ["flat"] }]],
    ["grid-admin", { kind: "meter-swap" }, []],
    ["grid-admin", roster("revoke"), []],
    [FLAT_1, { kind: "bid" }, []],
  ])
    assert.equal(eventsIn({ signer, content }, 9, 30), events);
});

test("a new merged summary begins with a month, a move, a list of points, and after a meter swap", () => {
  const events = [
    { kind: "listing", at: 200 },
    { kind: "meter-swap", swap: { interval: 300 } },
  ];
  const keyOf = mergeKeyOf(inventedSite({ tenancies: [tenancy(FLAT_1, "0001", 100)], events }));
  const hours = Array.from({ length: 800 }, (_, at) => at + 1);
  assert.equal(
    hours.filter((at) => keyOf(at) !== keyOf(at - 1)),
    [100, 200, 301, 31 * 24],
  );
});

test("a merged summary adds up its days, and has the last known metering difference", () => {
  const day = (from, wh, more) =>
    summary(from, from + 24, {
      posted: { "0001": -30n, fees: undefined },
      charged: { [FLAT_1]: [-30n, -4n] },
      events: [from],
      ...tallyOf(
        { local: sum(wh, -26), gap: sum(0, 0) },
        { runs: [{ from, to: from + 24, start: [1n], end: [1n] }] },
      ),
      ...more,
    });
  const { tallies, ...head } = mergeSummaries([
    day(0, 1, { ...OPENS, carry: 2n }),
    day(24, 2, { carry: 3n }),
    day(48, 4),
  ]);
  assert.equal(head, {
    from: 0,
    to: 72,
    first: 1,
    last: 72,
    blockHash: "hash 72",
    ...OPENS,
    carry: 3n,
    hasPrices: true,
    posted: { "0001": -90n, fees: 0n },
    charged: { [FLAT_1]: [-90n, -12n] },
    events: [0, 24, 48],
  });
  assert.equal(tallies()[FLAT_1], {
    sums: { local: sum(7, -78), gap: sum(0, 0) },
    runs: [{ from: 0, to: 72, start: [1n], end: [1n] }],
  });
});

test("merged late energy counts as sold by its sold part, or else by the sign of each day", () => {
  const days = [
    tallyOf({ late: sum(-9, 9) }, { prices: { late: { sold: sum(-20, 40) } } }),
    tallyOf({ late: sum(-1, 2) }),
    tallyOf({ late: sum(0, -5) }),
    tallyOf({ late: sum(7, -30) }),
  ];
  const merged = mergeSummaries(days.map((day) => summary(0, 24, day)));
  assert.equal(merged.tallies()[FLAT_1].prices, { late: { sold: sum(-21, 42) } });
});

test("a saved summary is loaded with all its amounts", () =>
  withTemporaryDirectory(async (directory) => {
    const { tallies, ...head } = summary(0, 24, {
      ...OPENS,
      events: [PAYMENT],
      ...tallyOf({ local: sum(1, -2) }),
    });
    await saveDailySummary(directory, { ...head, tallies });
    const [{ files: _, tallies: loaded, ...loadedHead }] = await loadDailySummaries(directory, 0);
    assert.equal([loadedHead, loaded()], [head, tallies()]);
    assert.is((await stat(pathOf(directory))).mode & 0o777, 0o700);
  }));

test("the series that is loaded is the oldest that the blocks can continue, or else the newest", () =>
  withTemporaryDirectory(async (directory) => {
    assert.is(await loadedSpans(directory, 0), "");
    const days = [
      [0, 8],
      [8, 24, OPENS],
      [16, 24, OPENS],
      [24, 48],
      [72, 96],
      [96, 120, OPENS],
      [120, 144],
    ];
    for (const day of days) await saveDailySummary(directory, summary(...day));
    for (const [base, expected] of [
      [0, "8..24 24..48"],
      [48, "8..24 24..48"],
      [49, "96..120 120..144"],
      [999, "96..120 120..144"],
    ])
      assert.is(await loadedSpans(directory, base), expected, `base ${base}`);
    assert.is(await loadedSpans(directory, 0, [summary(0, 72)]), "0..72 72..96 96..120 120..144");
    await writeFile(pathOf(directory, "24.1.gz"), "torn");
    assert.is(await loadedSpans(directory, 0), "8..24");
  }));

test("a merged summary is used only while it is intact and all its days are unchanged", async () => {
  const day = (from, more) => summary(from, from + 24, { ...OPENS, ...more });
  for (const [damage, expected] of [
    [() => {}, "0..48"],
    [(directory) => writeFile(pathOf(directory, "0.merged-1.gz"), "torn"), "0..24 24..48"],
    [(directory) => saveDailySummary(directory, day(24, { carry: 1n })), "0..24 24..48"],
    [(directory) => rm(pathOf(directory, "24.1.gz")), "0..24"],
    [
      async (directory) => {
        await copyFile(pathOf(directory, "0.merged-1.gz"), pathOf(directory, "24.merged-1.gz"));
        await rm(pathOf(directory, "0.merged-1.gz"));
      },
      "0..24 24..48",
    ],
  ])
    await withTemporaryDirectory(async (directory) => {
      const days = [await saveDailySummary(directory, day(0)), await saveDailySummary(directory, day(24))];
      await saveMergedSummary(directory, days);
      await damage(directory);
      assert.is(await loadedSpans(directory, 0), expected);
    });
});

test("a summary belongs to the owner of the data directory, even if root writes it", () =>
  withTemporaryDirectory(async (directory) => {
    if (process.geteuid() === 0) await chown(directory, 4_242, 4_242);
    await saveDailySummary(directory, summary(0, 24));
    const { uid } = await stat(directory);
    for (const name of ["..", "", "0.1.gz"]) assert.is((await stat(pathOf(directory, name))).uid, uid, name);
  }));

test.run();
