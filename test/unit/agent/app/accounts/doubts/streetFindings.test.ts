/** Which of a street's bills wait, what is proposed, and what a decision does. The supplier sells at 0.32 and buys at 0.08. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { unreadBefore } from "../../../../../../agent/app/accounts/doubts/blockScan.ts";
import { planDecision } from "../../../../../../agent/app/accounts/doubts/planDecision.ts";
import { planUndo } from "../../../../../../agent/app/accounts/history/planUndo.ts";
import { streetAccounting } from "../../../../../../agent/app/accounts/street/streetAccounting.ts";
import { withMoves } from "../../../../../../agent/app/accounts/street/tenancies.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import { adjustmentOf } from "../../../../../support/accounts/inventedAccounting.ts";
import {
  ASH,
  CONTEXT,
  correction,
  day,
  days,
  ELM,
  HOUSEHOLDS,
  inventedStreet,
  lateReading,
  OAK,
  supplied,
  writeFiles,
} from "../../../../../support/accounts/inventedStreet.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { measuredFrom } from "../../../../../support/ledger/chainBuilder.ts";
import { euroPolicy } from "../../../../../support/ledger/testTariff.ts";
import { keepMismatches } from "../../../../../support/storage/keptMismatches.ts";

const policyFrom = (first) =>
  euroPolicy({ supplierPaidBy: "street", timeZone: "UTC" }, { intervalMs: DAY_MS, earliest: day(first) });
/** Oak and elm each buy 10 kWh for 3.00. */
const USUAL = { residuals: [supplied(OAK, 10_000n), supplied(ELM, 10_000n)] };
const TRADE = {
  from: ELM,
  to: OAK,
  wh: 8_000n,
  fuels: [],
  price: 200_000n,
  paid: 1_600_000n,
  received: 1_600_000n,
  fee: 0n,
  carbon: 0n,
};
const SIGNAL = { excess: 0n, deficit: 0n, unmet: 0n, unsold: 0n };

/** Returns a day on which a plausibility limit has applied to oak. */
function limited({ overRating = 0n, generated = 0n, consumed = 0n }, at = 1) {
  const basis = { since: day(at), met: 0n, apart: { generated, consumed }, overRating };
  return { ...USUAL, adjustments: [{ ...correction(OAK, 0n), basis }] };
}

/** Returns a day on which oak's counter is settled for the days `[from, to)`. */
function counted(from, to, start, end) {
  const late = lateReading(days(from, to), correction(OAK, end - start));
  late.signed.reading.content.meters = [{ meter: 0, resolutionMilliWh: 1, start: [start], end: [end] }];
  return { late: [late] };
}

function withStreet(name, plan, use) {
  test(name, () =>
    withTemporaryDirectory((directory) => {
      const { policy = policyFrom(1), head, ...rest } = plan;
      const open = async (more) =>
        streetAccounting(
          await inventedStreet(directory, { head: { policies: [{ policy }], ...head }, ...rest, ...more }),
        );
      const change = (more) => Object.assign(rest, more);
      const run = async (from, to, order = {}, more = {}) => {
        const planned = await (await open(more)).planBills({
          period: days(from, to),
          corrects: false,
          ...order,
        });
        const bills = planned.bills.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
        const { doubts } = planned.preview;
        return {
          ...planned,
          bills,
          ids: doubts.map(({ id }) => id),
          doubts: doubts.map(
            ({ account, cause, wh, proposedCents }) => `${account} ${cause} ${wh} ${proposedCents}`,
          ),
          totals: bills.map(({ number, account, figures }) => `${number}: ${account} ${figures.totalCents}`),
        };
      };
      const decide = async (from, to, amount, more = {}) => {
        const order = { period: days(from, to), corrects: false };
        await (await planDecision(await open(), { order, amount, isAlways: false, ...more })).commit();
      };
      return use({ directory, open, run, decide, change });
    }),
  );
}

withStreet(
  "a doubtful bill waits and takes no number, and then states the decision",
  { blocks: [limited({ overRating: 5_000n })] },
  async ({ run, decide }) => {
    const first = await run(1, 2);
    assert.equal([first.doubts, first.totals], [["0001 above-rating 5000 -160"], ["1: 0002 300"]]);
    await first.commit();

    await decide(1, 2, "accept");
    const second = await run(1, 2);
    assert.equal([second.doubts, second.totals], [[], ["2: 0001 140"]]);
    assert.match(
      documentOf(second.bills[0]).remarks.join(),
      /The meter counted more .* concerns 5\.000.kWh .* decided to credit €1\.60/,
    );
    await second.commit();

    assert.equal((await run(1, 2, { corrects: true })).totals, [], "the bill stays valid");
    assert.equal((await run(1, 2, { corrects: true, cancels: 2 })).totals, ["3: 0001 0"]);
  },
);

withStreet(
  "a later period does not bypass a first bill that waits",
  { blocks: [limited({ overRating: 5_000n }), USUAL] },
  async ({ run }) => {
    assert.equal((await run(2, 3)).doubts, ["0001 above-rating 5000 -160"]);
  },
);

withStreet(
  "another amount decides one doubt, and an undone decision lets the bill wait again",
  { blocks: [limited({ overRating: 5_000n, generated: 20_000n })] },
  async ({ open, run, decide }) => {
    const { ids, doubts } = await run(1, 2);
    assert.equal(doubts, ["0001 export-above-rating 20000 -160", "0001 above-rating 5000 -160"]);
    await failsWith(() => decide(1, 2, 10_000n), "ENTRY_INVALID");
    await failsWith(() => decide(1, 2, 1n, { ids: [ids[0]] }), "ENTRY_INVALID");
    await failsWith(() => decide(1, 2, "accept", { ids: [ids[0], "other"] }), "DOUBT_UNKNOWN");

    await decide(1, 2, -500_000n, { ids: [ids[0]] });
    assert.equal((await run(1, 2)).totals, ["1: 0002 300"]);
    await decide(1, 2, "keep");
    const { totals, bills } = await run(1, 2);
    assert.equal([totals[0], bills[0].figures.lines.at(-1).isSale], ["1: 0001 250", true]);

    await (await planUndo(await open(), { target: "2" })).commit();
    assert.equal((await run(1, 2)).ids, [ids[1]]);
  },
);

for (const [isAlways, later] of [
  [true, ["3: 0001 108", "4: 0002 300"]],
  [false, ["3: 0002 300"]],
])
  withStreet(
    `a decision ${isAlways ? "for a cause covers" : "for one doubt does not cover"} the next month`,
    { blocks: [limited({ overRating: 5_000n }), limited({ overRating: 6_000n }, 2)] },
    async ({ run, decide }) => {
      await decide(1, 2, "accept", { isAlways });
      await (await run(1, 2)).commit();
      assert.equal((await run(2, 3)).totals, later);
    },
  );

withStreet(
  "less than one euro is settled in the household's favour and stated",
  { blocks: [limited({ overRating: 3_100n }), limited({ overRating: 3_125n }, 2)] },
  async ({ run }) => {
    const { totals, bills, commit } = await run(1, 2);
    assert.equal([totals[0], bills[0].doubts[0].decidedBy], ["1: 0001 201", "threshold"]);
    await commit();
    assert.equal((await run(2, 3)).doubts, ["0001 above-rating 3125 -100"]);
  },
);

withStreet(
  "an impossible advance always waits",
  { blocks: [limited({ consumed: 10n })] },
  async ({ run }) => {
    assert.equal((await run(1, 2)).doubts, ["0001 implausible 10 0"]);
  },
);

const AROUND_GAP = [USUAL, counted(1, 2, 0n, 1_000n), USUAL, counted(3, 4, 11_000n, 12_000n), USUAL, USUAL];
const OPEN_GAP = {
  coverage: { gaps: [{ from: day(2), to: day(2), before: {} }] },
  totals: { corrected: {} },
};

withStreet(
  "a gap is doubted once it is given up, with the energy between its counters, and only once",
  { blocks: AROUND_GAP },
  async ({ run, decide }) => {
    assert.equal((await run(1, 5)).doubts, ["0001 unsettled-gap 10000 320"]);
    const whileOpen = await run(1, 5, {}, { head: { members: new Map([[OAK, OPEN_GAP]]) } });
    assert.equal(whileOpen.doubts, []);
    await whileOpen.commit();

    await decide(5, 6, "accept");
    const next = await run(5, 6);
    assert.is(next.totals[0], "3: 0001 620");
    await next.commit();
    assert.is((await run(6, 7)).totals[0], "5: 0001 300");
  },
);

withStreet(
  "a gap that an adjustment of release 0.5.0 has charged waits, and is not charged twice",
  { blocks: AROUND_GAP },
  async ({ directory, run }) => {
    const corrected = { date: "2027-01-04", days: { from: "2027-01-02", to: "2027-01-03" } };
    await writeFiles(directory, {
      "accounts/adjustments.json": { adjustments: [adjustmentOf(1, 320, corrected)] },
    });
    assert.equal((await run(1, 5)).doubts, ["0001 unsettled-gap null 0"]);
  },
);

for (const [amount, proposed] of [
  ["accept", "10000 320"],
  [3_200_000n, "null 0"],
])
  withStreet(
    `a gap is ${amount === "accept" ? "proposed if no" : "not charged again if an"} amount was entered for its reported meter`,
    { blocks: AROUND_GAP },
    async ({ directory, run, decide, change }) => {
      await keepMismatches(directory, [[OAK, { role: "consumption", factorPpm: 0, ...days(2, 3) }]]);
      change({ head: { members: new Map([[OAK, OPEN_GAP]]) } });
      await decide(1, 5, amount);
      await (await run(1, 5)).commit();

      change({ head: { policies: [{ policy: policyFrom(1) }] } });
      assert.equal((await run(5, 6)).doubts, [`0001 unsettled-gap ${proposed}`]);
    },
  );

withStreet(
  "a decided gap that the ledger settles afterwards is taken back, once",
  { blocks: AROUND_GAP.slice(0, 4) },
  async ({ run, decide, change }) => {
    await decide(1, 5, "accept");
    await (await run(1, 5)).commit();

    change({ blocks: [...AROUND_GAP.slice(0, 4), counted(2, 3, 1_000n, 11_000n), USUAL] });
    assert.equal((await run(5, 6)).doubts, ["0001 settled-gap null -320"]);
    await decide(5, 6, "accept");
    await (await run(5, 6)).commit();
    assert.equal((await run(6, 7)).doubts, []);
  },
);

withStreet(
  "a small credit for a gap that the ledger settles afterwards is taken back too",
  { blocks: AROUND_GAP.slice(0, 4) },
  async ({ run, decide, change }) => {
    await decide(1, 5, -500_000n);
    await (await run(1, 5)).commit();

    change({ blocks: [...AROUND_GAP.slice(0, 4), counted(2, 3, 1_000n, 11_000n)] });
    const [bill] = (await run(5, 6)).bills;
    assert.is(bill.doubts[0].cents, 50);
    assert.match(documentOf(bill).remarks.join(), /charge €0\.50/);
  },
);

const CROWNS = {
  supplierPaidBy: "street",
  timeZone: "UTC",
  currency: "CZK",
  supplierSells: "8",
  supplierBuys: "2",
};

withStreet(
  "a gap in a former currency is converted, and a correction and a cancellation keep its amount once",
  {
    blocks: AROUND_GAP,
    settings: { changes: [{ from: "2027-01-05", formerCurrency: "CZK", exchangeRate: "25" }] },
  },
  async ({ run, decide, change }) => {
    const inCrowns = euroPolicy({ ...CROWNS, trade: "5" }, { intervalMs: DAY_MS, earliest: day(1) });
    const policies = [{ policy: inCrowns }, { policy: { ...policyFrom(5), version: 2 } }];
    change({ head: { policies, members: new Map([[OAK, OPEN_GAP]]) } });
    await (await run(1, 5, { named: ["1"] })).commit();
    change({ head: { policies } });
    assert.equal((await run(5, 6)).doubts, ["0001 unsettled-gap 10000 320"]);
    await decide(5, 6, "accept");

    const issued = async (from, order) => {
      const { totals, commit } = await run(from, from + 1, { named: ["1"], ...order });
      await commit();
      return totals;
    };
    assert.equal(await issued(5), ["2: 0001 620"]);
    change({ tenants: { "0001": { name: "Oak", address: "" } } });
    assert.equal(await issued(5, { corrects: true }), ["3: 0001 620"]);
    assert.equal(await issued(5, { corrects: true, cancels: 3 }), ["4: 0001 0"]);
    assert.equal(await issued(5, { corrects: true, cancels: 4 }), ["5: 0001 620"]);
    assert.equal(await issued(6), ["6: 0001 300"]);
  },
);

const REGISTERED = euroPolicy(
  { sharing: "registered", timeZone: "UTC" },
  { intervalMs: DAY_MS, earliest: day(3) },
);

withStreet(
  "a gap that has begun in a community is doubted from the day of the joint contract",
  { blocks: [{}, counted(1, 2, 0n, 5_000n), {}, {}, counted(4, 5, 25_000n, 30_000n)] },
  async ({ run, change }) => {
    const policies = [
      { policy: { ...REGISTERED, from: day(1) } },
      { policy: { ...policyFrom(3), version: 2 } },
    ];
    change({ head: { policies } });
    assert.equal((await run(3, 6)).doubts, ["0001 unsettled-gap 10000 320"]);
  },
);

withStreet(
  "the last bills before a community wait while a reading of their time is missing",
  { blocks: [USUAL, USUAL, {}], households: [...HOUSEHOLDS.slice(0, 2), { ...HOUSEHOLDS[2], to: day(2) }] },
  async ({ run, change }) => {
    const policies = [{ policy: policyFrom(1) }, { policy: { ...REGISTERED, version: 2 } }];
    change({ head: { policies } });
    assert.equal((await run(1, 3)).doubts, []);

    const head = { policies, members: new Map([[OAK, OPEN_GAP]]) };
    change({ head });
    assert.equal((await run(1, 3)).doubts, ["0001 awaited-readings null 0", "0002 awaited-readings null 0"]);
    assert.equal((await run(1, 2)).doubts, [], "a later bill follows");

    change({ blocks: [USUAL, USUAL, Array(36).fill({})] });
    assert.equal((await run(1, 3)).doubts, ["0001 awaited-readings null 0"], "the trades are final");
  },
);

withStreet(
  "a run without doubts reads its blocks once",
  { blocks: Array(20).fill(USUAL) },
  async ({ open }) => {
    const accounting = await open();
    await accounting.planBills({ period: days(1, 21), corrects: false });
    assert.is(accounting.street.ledger.source.heightsRead.filter((at) => at === 7).length, 1);
  },
);

for (const side of ["before", "after"])
  withStreet(
    `a gap with a reset ${side} it is doubted at once, and a jump of its counter is not proposed`,
    { blocks: AROUND_GAP.with(3, counted(3, 4, 47_000n, 48_000n)) },
    async ({ run }) => {
      const gaps = [{ ...OPEN_GAP.coverage.gaps[0], [side]: null }];
      const members = new Map([[OAK, { ...OPEN_GAP, coverage: { gaps } }]]);
      const head = { members, policies: [{ policy: policyFrom(1) }] };
      assert.equal((await run(1, 5, {}, { head })).bills[0].doubts[0].wh, 1_000);
    },
  );

/** Returns a day on which oak's meters are settled for the days `[from, to)`. Each meter has its kWh at both ends. */
function read(from, to, ...meters) {
  const late = lateReading(days(from, to), correction(OAK, 0n));
  late.signed.reading.content.meters = meters.map((ends, meter) => {
    const [start, end] = ends.map((kWh) => [BigInt(kWh) * 1_000n]);
    return { meter, resolutionMilliWh: 1, start, end };
  });
  return late;
}

/** Returns a street in which oak has meters with these roles, and the late readings of the days 1 to 8 arrive on day 9. */
function withMeters(roles, ...late) {
  const [oak, ...others] = CONTEXT.genesis.members;
  const meters = roles.map((role, at) => ({
    serial: `${at}`,
    role,
    fuel: role === "generation" ? "solar" : null,
  }));
  const genesis = { ...CONTEXT.genesis, members: [{ ...oak, body: { ...oak.body, meters } }, ...others] };
  const blocks = [USUAL, {}, {}, { late: late.slice(0, 1) }, {}, {}, {}, {}, { late: late.slice(1) }, USUAL];
  return { blocks, context: { ...CONTEXT, genesis } };
}

const NEVER_READ_KWH = 2 ** 30;
const HOME = ["consumption"];
const HEAT_PUMP = ["consumption", "consumption"];
const SOLAR = ["consumption", "generation"];
const sinceDay4 = (late) => ({
  ...late,
  correction: { ...late.correction, basis: { ...NO_LIMIT, since: day(4) } },
});
const NO_LIMIT = limited({}).adjustments[0].basis;

// The home uses 10 kWh a day, its heat pump 20, and its roof generates 25. Days 4 to 7 have no readings.
// biome-ignore format: a row a case
for (const [what, doubts, roles, ...late] of [
  ["a dead meter", ["0001 missing-counter 39000 1248"], HOME, read(1, 4, [100, 130]), read(8, 9, [1, 11]), read(4, 8, [130, 131])],
  ["a replaced meter with a closing reading", [], HOME, read(1, 4, [100, 130]), read(8, 9, [1, 11]), read(4, 8, [130, 160])],
  ["an empty home", [], HOME, read(1, 4, [100, 130]), read(8, 9, [130, 140]), read(4, 8, [130, 130])],
  ["a removed meter", ["0001 missing-counter 80000 2560"], HEAT_PUMP, read(1, 4, [500, 560], [100, 130]), read(8, 9, [170, 180]), read(4, 8, [130, 170])],
  ["meters in another order", [], HEAT_PUMP, read(1, 4, [500, 560], [100, 130]), read(8, 9, [170, 180], [640, 660]), read(4, 8, [130, 170], [560, 640])],
  ["an added meter", [], HOME, read(1, 4, [100, 130]), read(8, 9, [170, 180], [0, 25]), read(4, 8, [130, 170], [0, 0])],
  ["a forgotten generator", ["0001 missing-counter 100000 -800"], SOLAR, read(1, 4, [100, 130], [500, 575]), read(8, 9, [170, 180], [NEVER_READ_KWH, NEVER_READ_KWH]), read(4, 8, [130, 170], [NEVER_READ_KWH, NEVER_READ_KWH])],
  ["a dead generation meter", ["0001 missing-counter 100000 -800"], SOLAR, read(1, 4, [100, 130], [500, 575]), read(8, 9, [170, 180], [0, 25]), read(4, 7, [130, 160], [575, 575]), sinceDay4(read(7, 8, [160, 170], [575, 575]))],
  ["a generator that is forgotten in one gap and found in the next", ["0001 missing-counter 100000 -800"], SOLAR, read(1, 4, [100, 130], [500, 575]), read(6, 7, [150, 160], [NEVER_READ_KWH, NEVER_READ_KWH]), read(8, 9, [170, 180], [675, 700]), read(4, 6, [130, 150], [NEVER_READ_KWH, NEVER_READ_KWH]), sinceDay4(read(7, 8, [160, 170], [675, 675]))],
])
  withStreet(`a catch-up reading ${doubts.length > 0 ? "lacks the" : "has all"} energy of ${what}`, withMeters(roles, ...late), async ({ run, decide }) => {
    // The first bill is issued while the gap is open, so the next one answers for all of it.
    const members = new Map([[OAK, { ...OPEN_GAP, coverage: { gaps: [{ from: day(4), to: day(5), before: {} }] } }]]);
    const whileOpen = { blocks: withMeters(roles, ...late).blocks.slice(0, 5), head: { members } };
    await (await run(1, 6, {}, whileOpen)).commit();

    assert.equal((await run(6, 10)).doubts, doubts);
    if (doubts.length > 0) await decide(6, 10, "accept");
    await (await run(6, 10)).commit();
    assert.equal((await run(10, 11)).doubts, []);
  });

/** Returns a street in which oak buys 10 kWh on each of the days 4 to 7, and its generator has these arrears on day 8. */
function withArrears(wh) {
  const arrears = sinceDay4({ correction: correction(OAK, 0n, wh) }).correction;
  return { blocks: [{}, {}, {}, USUAL, USUAL, USUAL, USUAL, { adjustments: [arrears] }] };
}

withStreet(
  "own use waits without a proposal if no week shows the generation, unless less than a euro can be lost",
  withArrears(100_000n),
  async ({ run, decide }) => {
    assert.equal((await run(1, 9, {}, withArrears(4_000n))).doubts, []);
    assert.equal((await run(1, 9)).doubts, ["0001 own-use null 0"]);

    await decide(1, 9, -5_000_000n);
    assert.is((await run(1, 9)).totals[0], "1: 0001 -300");
  },
);

/** Returns a difference of oak. The cents are positive for a charge. */
function difference(cause, kind, at, booked, cents, more) {
  const place = { ref: { place: 0 }, interval: day(at), booked: day(booked), counterparty: "supplier" };
  const money = { price: null, amount: BigInt(cents) * -10_000n, fee: 0n, carbon: 0n };
  return { member: OAK, cause, kind, ...place, ...money, received: 0n, given: 0n, fuels: [], ...more };
}

/** On day 3, oak generates 25 kWh and uses 10 kWh. */
const SUNNY_DAY = lateReading(days(3, 4), correction(OAK, 0n));
SUNNY_DAY.signed.reading.content = measuredFrom([0n, 0n], [25_000, 10_000]);

const ARREARS = withArrears(125_000n).blocks.at(-1);
const LATE_PURCHASES = {
  late: [read(4, 8, [25, 25], [10, 50])],
  final: {
    differences: [4, 5, 6, 7].map((at) =>
      difference("estimate", "supplier-bought", at, 11, 300, { received: 10_000n }),
    ),
  },
};

/** The ledger has forgotten the first prices of these 40 days, so only the final settlement pays for their energy. */
const [UNPAID] = withArrears(1_000_000n).blocks.at(-1).adjustments;
const PAID = { given: 1_000_000n, soldWh: 1_000_000n, soldAmount: 100_000_000n };
const RESPONSE = lateReading(days(43, 44), UNPAID).signed;
// With registers, the days before it would be a gap, because they have no invented readings.
RESPONSE.reading.content = { ...measuredFrom([0n, 0n], [1_000_000, 0]), meters: [] };
const OLD_ARREARS = {
  readings: [RESPONSE],
  adjustments: [{ ...UNPAID, prices: { consumed: 0n, generated: 0n }, amount: 0n }],
  final: { differences: [difference("remainder", "correction", 43, 43, -10_000, PAID)] },
};

// On each of the days 4 to 7, oak has paid 0.30 and earned 0.10 for 10 kWh of its own energy.
for (const [when, later] of [
  ["on time", [...Array(4).fill(USUAL), ARREARS]],
  ["several blocks after the generation", [...Array(4).fill({}), ARREARS, {}, {}, LATE_PURCHASES]],
  ["more than 35 days before the generation", [...Array(4).fill(USUAL), ...Array(35).fill({}), OLD_ARREARS]],
])
  withStreet(
    `own use that was settled ${when} is taken back at the prices that the bill has`,
    { blocks: [{}, {}, { late: [SUNNY_DAY] }, ...later] },
    async ({ run }) => {
      const { doubts } = await run(1, 4 + later.length);
      assert.equal(doubts, ["0001 own-use 40000 -1200", "0001 own-use 40000 400"]);
    },
  );

const selling = (generatedWh) => ({
  blocks: [
    {},
    {},
    { late: [SUNNY_DAY] },
    ...Array(4).fill({ trades: [TRADE] }),
    withArrears(generatedWh).blocks.at(-1),
  ],
});

withStreet(
  "a neighbour keeps its sales if the home's own use is too small to be taken back",
  selling(4_000n),
  async ({ run }) => {
    const { doubts, bills } = await run(1, 9);
    assert.equal([doubts, bills.flatMap((bill) => bill.doubts ?? [])], [[], []]);
    assert.match((await run(1, 9, {}, selling(125_000n))).doubts.at(-1), "0002 neighbour-meter 32000");
  },
);

test("a search that begins between the generation and the late purchases still finds that generation", () =>
  withTemporaryDirectory(async (directory) => {
    const blocks = [{}, {}, { late: [SUNNY_DAY] }, ...Array(4).fill({}), ARREARS, {}, {}, LATE_PURCHASES];
    const street = await inventedStreet(directory, { blocks });
    const found = async (firstDay, catchUps) =>
      (await unreadBefore(street, { from: day(firstDay), catchUps })).map(({ wh }) => wh);
    assert.equal(await found(10, [days(4, 8)]), [125_000n]);
    assert.equal([await found(8, [days(4, 8)]), await found(10, [days(10, 11)])], [[], []]);
  }));

const FORGOTTEN = [NEVER_READ_KWH, NEVER_READ_KWH];
const LOST_GENERATION = withMeters(
  SOLAR,
  read(1, 4, [100, 130], [500, 575]),
  read(8, 9, [170, 180], FORGOTTEN),
  read(4, 8, [130, 170], FORGOTTEN),
);

withStreet(
  "the purchases of a time whose generation is missing are doubted too",
  { ...LOST_GENERATION, blocks: LOST_GENERATION.blocks.with(5, USUAL) },
  async ({ run }) => {
    assert.equal((await run(1, 10)).doubts, ["0001 missing-counter 100000 -800", "0001 own-use null 0"]);
  },
);

for (const [what, endKwh, report, proposed] of [
  ["has lost the energy of its standstill", 131, {}, ["0001 missing-counter 39000 1248"]],
  ["has caught up", 165, {}, []],
  ["has a finding that outlasts the gap", 131, { to: null }, []],
  ["belongs to another meter", 131, { meter: 1 }, []],
])
  withStreet(
    `a reported counter that ${what} gets ${proposed.length > 0 ? "an" : "no"} estimate`,
    withMeters(HOME, read(1, 4, [100, 130]), read(8, 9, [endKwh, endKwh + 10]), read(4, 8, [130, endKwh])),
    async ({ directory, run }) => {
      await keepMismatches(directory, [
        [OAK, { role: "consumption", factorPpm: 0, ...days(4, 8), ...report }],
      ]);
      assert.equal((await run(1, 10)).doubts, [...proposed, "0001 uncounted null 0"]);
    },
  );

withStreet(
  "a gap that is settled after the period is not doubted",
  { blocks: [...AROUND_GAP, counted(2, 3, 1_000n, 11_000n)] },
  async ({ run }) => {
    assert.equal((await run(1, 5)).doubts, []);
  },
);

const missing = (at) => ({
  outcome: {
    interval: day(at),
    missing: [{ member: OAK, reason: "no-reading" }],
    orders: [],
    signal: SIGNAL,
    stop: "balanced",
    trades: [],
    residuals: [],
  },
});

withStreet(
  "a gap that a removal has ended is estimated from the usual use",
  { blocks: [{}, { ...counted(1, 2, 0n, 4_000n), ...missing(2) }, missing(3)] },
  async ({ run }) => {
    assert.equal((await run(1, 4)).doubts, ["0001 unsettled-gap 8000 256"]);
  },
);

for (const [what, blocks, says] of [
  ["credit", [limited({ overRating: 1_000n }), {}, {}], /small, so it is settled in your favour/],
  ["charge", [{}, { ...counted(1, 2, 0n, 1_000n), ...missing(2) }, missing(3)], /so the bill is unchanged/],
])
  withStreet(`a bill says what became of a small ${what}`, { blocks }, async ({ run }) => {
    assert.match(documentOf((await run(1, 4)).bills[0]).remarks.join(), says);
  });

/** Ash's household follows oak's, which has left after day 1 with its counter at 50 kWh. */
const FORMER = { ...HOUSEHOLDS[0], to: day(2), hasLeft: true };
const NEXT = { ...HOUSEHOLDS[2], name: "oak", from: day(6) };

function ofAsh(oneDay) {
  oneDay.late[0].signed.reading.member = ASH;
  oneDay.late[0].correction.member = ASH;
  return oneDay;
}

/** Returns a street in which the next household uses 4 kWh on day 6, from a counter that shows `startWh`. */
function withNextHousehold(startWh, secondDay = {}) {
  const first = ofAsh(counted(6, 7, startWh, startWh + 4_000n));
  return {
    blocks: [counted(1, 2, 40_000n, 50_000n), secondDay, {}, {}, {}, {}, first, {}],
    households: [FORMER, HOUSEHOLDS[1], NEXT],
  };
}

withStreet(
  "the energy between two households of a home is billed from its counter, once",
  withNextHousehold(70_000n),
  async ({ run, decide }) => {
    await (await run(1, 4)).commit();
    assert.equal((await run(4, 8)).doubts, ["0003 between-households 20000 640"]);

    await decide(4, 8, "accept");
    const { totals, commit } = await run(4, 8);
    assert.equal(totals, ["2: 0003 760"]);
    await commit();
    assert.equal((await run(8, 9)).doubts, []);
  },
);

withStreet(
  "the day of the move divides the energy between two households",
  withNextHousehold(70_000n),
  async ({ run }) => {
    const move = { former: "0001", next: "0003", atMs: day(3) * DAY_MS };
    const households = withMoves([FORMER, HOUSEHOLDS[1], NEXT], [move], DAY_MS);
    assert.equal((await run(1, 8, {}, { households })).doubts, [
      "0001 between-households 5000 160",
      "0003 between-households 15000 480",
    ]);
  },
);

for (const [what, plan, doubts] of [
  ["a counter that has not advanced leaves no doubt", withNextHousehold(50_000n), []],
  ["a new meter leaves an estimate", withNextHousehold(0n), ["0003 between-households 16000 512"]],
  [
    "a gap before the removal is left out",
    withNextHousehold(70_000n, missing(2)),
    ["0001 unsettled-gap 10000 320", "0003 between-households 10000 320"],
  ],
  [
    "nothing is left if that gap's estimate exceeds the counter",
    withNextHousehold(55_000n, missing(2)),
    ["0001 unsettled-gap 10000 320"],
  ],
  [
    "a membership that ended a block later is followed to its end",
    withNextHousehold(70_000n, counted(2, 3, 50_000n, 64_000n)),
    ["0003 between-households 6000 192"],
  ],
  [
    "another home's energy is not compared",
    { ...withNextHousehold(70_000n), households: [FORMER, HOUSEHOLDS[1], { ...NEXT, name: "ash" }] },
    [],
  ],
])
  withStreet(`between two households, ${what}`, plan, async ({ run }) => {
    assert.equal((await run(1, 8)).doubts, doubts);
  });

// Oak uses 10 kWh a day for 14 days and 2 kWh a day for a week, and is then silent for the 10 days before its removal.
withStreet(
  "a gap before the removal and the time between two households add up to what the counter shows",
  {
    blocks: [
      ...Array(13).fill({}),
      counted(1, 15, 0n, 140_000n),
      ...Array(6).fill({}),
      counted(15, 22, 140_000n, 154_000n),
      ...Array.from({ length: 10 }, (_, at) => missing(22 + at)),
      ...Array(4).fill({}),
      ofAsh(counted(36, 37, 214_000n, 218_000n)),
    ],
    households: [{ ...FORMER, to: day(32) }, HOUSEHOLDS[1], { ...NEXT, from: day(36) }],
  },
  async ({ run }) => {
    assert.equal((await run(1, 37)).doubts, [
      "0001 unsettled-gap 20000 640",
      "0003 between-households 40000 1280",
    ]);
  },
);

withStreet(
  "the energy between two households is on the next bill if the first reading arrives after its own",
  { ...withNextHousehold(70_000n), settings: { memberFee: "31" } },
  async ({ run, change }) => {
    const { blocks } = withNextHousehold(70_000n);
    change({ blocks: blocks.with(6, {}) });
    await (await run(1, 8)).commit();

    change({ blocks: [...blocks.with(6, {}), blocks[6]] });
    assert.equal((await run(8, 10)).doubts, ["0003 between-households 20000 640"]);
  },
);

withStreet(
  "the next household's first day is charged once if its reading arrives after the bill",
  { ...withNextHousehold(70_000n), households: [FORMER, HOUSEHOLDS[1], { ...NEXT, from: day(5) }] },
  async ({ run, decide, change }) => {
    const firstDay = ofAsh(counted(5, 6, 58_000n, 70_000n));
    change({ blocks: [...withNextHousehold(70_000n).blocks.with(7, firstDay), {}] });
    await decide(1, 8, "accept");
    await (await run(1, 8)).commit();

    // The first bill had all 20 kWh, and the ledger now charges 12 of them.
    assert.equal((await run(8, 9)).doubts, ["0003 settled-gap null -384"]);
    await decide(8, 9, "accept");
    await (await run(8, 9)).commit();
    assert.equal((await run(9, 10)).doubts, []);
  },
);

withStreet(
  "a home that a recovery has removed pays for the time until it has joined again",
  { ...withNextHousehold(70_000n), households: [{ ...FORMER, to: null }, HOUSEHOLDS[1], NEXT] },
  async ({ run }) => {
    const recovery = { head: { height: 1 }, prepared: null, lost: [OAK] };
    const context = { ...CONTEXT, epochs: [...CONTEXT.epochs, { number: 1, recovery }] };
    const { doubts } = (await run(1, 8, {}, { context })).preview;
    assert.equal(
      doubts.map(({ account, fromMs, toMs, wh }) => [account, fromMs, toMs, wh]),
      [["0003", day(2) * DAY_MS, day(6) * DAY_MS, 20_000]],
    );
  },
);

/** Returns a street whose recovery has removed oak after day 1. */
function withLostHome(...next) {
  const recovery = { head: { height: 1 }, prepared: null, lost: [OAK] };
  return {
    ...withNextHousehold(70_000n),
    households: [{ ...FORMER, to: null }, HOUSEHOLDS[1], ...next],
    context: { ...CONTEXT, epochs: [...CONTEXT.epochs, { number: 1, recovery }] },
  };
}

withStreet(
  "a lost home pays the member fee only until its recovery",
  { ...withLostHome(), settings: { memberFee: "31" } },
  async ({ run, decide }) => {
    await decide(1, 4, "keep");
    const { bills, commit } = await run(1, 4);
    const fees = bills.map(({ figures }) => figures.lines.find(({ kind }) => kind === "member-fee").cents);
    assert.equal(fees, [100, 300]);

    await commit();
    assert.equal((await run(4, 5)).totals, ["3: 0002 100"]);
  },
);

for (const [when, from] of [
  ["within a period", 1],
  ["at the end of a billed period", 2],
])
  for (const [decision, waiting] of [
    ["keep", "0003 between-households 20000 640"],
    [3_000_000n, "0003 between-households 20000 0"],
  ])
    withStreet(
      `a home that was lost ${when} waits once, and after the decision ${decision} its energy is not billed twice`,
      withLostHome(),
      async ({ run, decide, change }) => {
        if (from > 1) await (await run(1, from)).commit();
        assert.equal((await run(from, 4)).doubts, ["0001 lost-home null 0"]);

        await decide(from, 4, decision);
        await (await run(from, 4)).commit();
        assert.equal((await run(4, 5)).doubts, []);

        change(withLostHome(NEXT));
        assert.equal((await run(4, 8)).doubts, [waiting]);
      },
    );

withStreet(
  "a counter that was reported as wrong is corrected on the next bill, once",
  { blocks: [{}, counted(1, 2, 0n, 2_000n), USUAL, USUAL] },
  async ({ directory, run, decide }) => {
    await (await run(1, 3)).commit();
    await keepMismatches(directory, [
      [OAK, { role: "consumption", ...days(1, 2) }],
      [ASH, { factorPpm: 0, ...days(4, 5) }],
    ]);
    assert.equal((await run(3, 4)).doubts, ["0001 scale 18000 540"]);
    await decide(3, 4, "accept");
    await (await run(3, 4)).commit();
    assert.equal((await run(4, 5)).doubts, ["0003 uncounted null 0"]);

    writeFileSync(join(directory, "mismatch-reports.cbor"), "damaged");
    assert.equal((await run(4, 5, { named: ["1"] })).doubts, ["0001 unreadable-reports null 0"]);
  },
);

const jumped = counted(1, 2, 0n, 50_000n);
jumped.late[0].correction.basis = limited({ overRating: 30_000n }).adjustments[0].basis;

withStreet(
  "a jump that is both reported and above the rating is credited once",
  { blocks: [{}, jumped] },
  async ({ directory, run }) => {
    await keepMismatches(directory, [[OAK, { role: "consumption", factorPpm: 10_000_000, ...days(1, 2) }]]);
    assert.equal((await run(1, 3)).doubts.toSorted(), [
      "0001 above-rating 30000 -960",
      "0001 scale 15000 -450",
    ]);
  },
);

/** Elm's household follows oak's in the same home. The membership changes on the third day. */
const SUCCESSION = [
  { ...HOUSEHOLDS[0], to: day(3), hasLeft: true },
  { ...HOUSEHOLDS[1], from: day(3) },
];

withStreet(
  "a doubt after the day of a move holds the new household's bill",
  {
    blocks: [{}, { ...limited({ overRating: 5_000n }, 2), residuals: [supplied(OAK, 10_000n)] }],
    households: withMoves(SUCCESSION, [{ former: "0001", next: "0002", atMs: day(2) * DAY_MS }], DAY_MS),
  },
  async ({ run }) => {
    assert.equal((await run(1, 3)).doubts, ["0002 above-rating 5000 -160"]);
  },
);

for (const corrects of [false, true])
  withStreet(
    `a move that is dated afterwards takes a decision to the new household, by ${corrects ? "a correction" : "the next bill"}`,
    {
      blocks: [
        { residuals: [supplied(OAK, 10_000n)] },
        { ...limited({ overRating: 5_000n }, 2), residuals: [supplied(OAK, 10_000n)] },
        { residuals: [supplied(ELM, 10_000n)] },
        { residuals: [supplied(ELM, 10_000n)] },
        { residuals: [supplied(ELM, 10_000n)] },
      ],
      households: SUCCESSION,
    },
    async ({ run, decide, change }) => {
      await decide(1, 4, "accept");
      await (await run(1, 4)).commit();
      const moves = [{ former: "0001", next: "0002", atMs: day(2) * DAY_MS }];
      change({ households: withMoves(SUCCESSION, moves, DAY_MS) });

      const order = { period: corrects ? days(1, 4) : days(4, 5), corrects };
      assert.equal((await run(0, 0, order)).doubts, ["0001 moved null 160", "0002 above-rating 5000 -160"]);
      await decide(0, 0, "accept", { order });
      const { bills, commit } = await run(0, 0, order);
      assert.equal(
        bills.map(({ figures }) => figures.dueCents),
        [300, corrects ? 440 : 740],
      );
      await commit();
      assert.equal((await run(corrects ? 4 : 5, 6)).doubts, []);
    },
  );

for (const [what, overRating, credit] of [
  ["a decided", 5_000n, 160],
  ["a small", 2_000n, 64],
])
  withStreet(
    `${what} credit is given once when a move is dated and undone, each with a correction`,
    {
      blocks: [
        { residuals: [supplied(OAK, 10_000n)] },
        { ...limited({ overRating }, 2), residuals: [supplied(OAK, 10_000n)] },
        { residuals: [supplied(ELM, 10_000n)] },
      ],
    },
    async ({ run, decide, change }) => {
      const order = { period: days(1, 4), corrects: true };
      const duesWith = async (moves) => {
        change({ households: withMoves(SUCCESSION, moves, DAY_MS) });
        if ((await run(0, 0, order)).doubts.length > 0) await decide(0, 0, "accept", { order });
        const { bills, commit } = await run(0, 0, order);
        await commit();
        for (const bill of bills)
          for (const remark of documentOf(bill).remarks) assert.not.match(remark, /^A move.*in your favour/);
        return bills.map(({ figures }) => figures.dueCents);
      };

      const move = { former: "0001", next: "0002", atMs: day(2) * DAY_MS };
      assert.equal(await duesWith([]), [600 - credit, 300]);
      assert.equal(await duesWith([move]), [300, 600 - credit]);
      assert.equal(await duesWith([]), [600 - credit, 300]);
    },
  );

const lateJump = counted(1, 2, 0n, 50_000n);
lateJump.late[0].correction.basis = limited({ overRating: 5_000n }).adjustments[0].basis;

withStreet(
  "a doubt about late energy from before the day of a move holds the former household's bill",
  {
    blocks: [{}, lateJump],
    households: withMoves(SUCCESSION, [{ former: "0001", next: "0002", atMs: day(2) * DAY_MS }], DAY_MS),
  },
  async ({ run }) => {
    assert.equal((await run(1, 3)).doubts, ["0001 above-rating 5000 -160"]);
  },
);

withStreet(
  "the first prices cover the time before them",
  {
    blocks: [{ trades: [TRADE], residuals: [supplied(OAK, 10_000n)], settlement: null }, USUAL],
    policy: policyFrom(2),
  },
  async ({ run, decide }) => {
    assert.equal((await run(1, 3)).doubts, ["0001 no-prices 18000 480", "0002 no-prices 8000 -160"]);
    await decide(1, 3, "accept");
    assert.equal((await run(1, 3)).totals, ["1: 0001 780", "2: 0002 140"]);
  },
);

const { tariff, ...FIRST } = policyFrom(1);
const UNANSWERED = { ...FIRST, tariff: { ...tariff, supplierPaidBy: "homes" } };

withStreet(
  "shared energy without an answer is billed only if the next answer is a joint contract",
  { blocks: [{ trades: [TRADE] }, {}], policy: UNANSWERED },
  async ({ run }) => {
    assert.equal((await run(1, 2)).doubts, ["0001 no-answer 8000 -160", "0002 no-answer 8000 160"]);
    const policies = [{ policy: UNANSWERED }, { policy: { ...policyFrom(2), version: 2 } }];
    assert.equal((await run(1, 2, {}, { head: { policies } })).doubts, [
      "0001 no-answer 8000 0",
      "0002 no-answer 8000 0",
    ]);
  },
);

const OWN_SUPPLIERS = { supplierSells: 320_000n, supplierBuys: 80_000n, paidBy: "homes" };

/** Returns a day without trades on which oak buys from the supplier, and elm feeds in as much. */
const unanswered = (wh) => ({
  residuals: [supplied(OAK, wh, { amount: 0n }), supplied(ELM, wh, { kind: "fed-in", amount: 0n })],
  supplier: OWN_SUPPLIERS,
});

withStreet(
  "the supplier's energy waits for an answer, and a joint contract bills it despite a price change in between",
  { blocks: [unanswered(50_000n), {}, {}], policy: UNANSWERED },
  async ({ run, change }) => {
    assert.equal((await run(1, 2)).doubts, ["0001 no-answer 50000 0", "0002 no-answer 50000 0"]);

    const answered = (policy) => {
      const policies = [UNANSWERED, { ...UNANSWERED, version: 2, from: day(4) }, { ...policy, version: 3 }];
      change({ head: { policies: policies.map((one) => ({ policy: one })) } });
      return run(1, 2);
    };
    assert.equal((await answered(policyFrom(5))).doubts, [
      "0001 no-answer 50000 1600",
      "0002 no-answer 50000 -400",
    ]);
    assert.equal((await answered({ ...REGISTERED, from: day(5) })).doubts, []);
  },
);

const ANSWERED_LATER = { policies: [{ policy: UNANSWERED }, { policy: { ...policyFrom(3), version: 2 } }] };
const [ABOVE_RATING] = limited({ overRating: 5_000n }).adjustments;

withStreet(
  "energy above the rating before a street's answer is credited if a joint contract bills it",
  {
    blocks: [{ ...unanswered(50_000n), adjustments: [{ ...ABOVE_RATING, isDirect: true }] }],
    policy: UNANSWERED,
  },
  async ({ run }) => {
    const named = { named: ["1"] };
    assert.equal((await run(1, 2, named)).doubts, ["0001 no-answer 50000 0"]);
    assert.equal((await run(1, 2, named, { head: ANSWERED_LATER })).doubts, [
      "0001 above-rating 5000 -160",
      "0001 no-answer 50000 1600",
    ]);
  },
);

// Oak's meter counts 40 kWh for 10. A quarter of 16 kWh from elm and of 24 kWh from the supplier costs 2.72, and elm
// feeds in the other 12 kWh.
const TOO_MUCH = {
  trades: [{ ...TRADE, wh: 16_000n, paid: 3_200_000n, received: 3_200_000n }],
  residuals: [supplied(OAK, 24_000n, { amount: 0n })],
};
const ONLY_COUNTED = { late: [read(1, 2, [0, 40])] };

// biome-ignore format: a row a case
for (const [when, firstDay, head, totals] of [
  ["before a joint street's answer", { supplier: OWN_SUPPLIERS }, ANSWERED_LATER, ["1: 0001 272", "2: 0002 -176"]],
  ["before the first prices", { settlement: null }, { policies: [{ policy: policyFrom(2) }] }, ["1: 0001 272", "2: 0002 -176"]],
  ["in a street without an answer", { supplier: OWN_SUPPLIERS }, { policies: [{ policy: UNANSWERED }] }, ["1: 0001 0", "2: 0002 0"]],
])
  withStreet(`a wrong meter ${when} is corrected at the prices that the bills charge`, { blocks: [{ ...TOO_MUCH, ...firstDay }, ONLY_COUNTED], head }, async ({ directory, run, decide }) => {
    await keepMismatches(directory, [[OAK, { role: "consumption", factorPpm: 4_000_000, ...days(1, 2) }]]);
    await decide(1, 3, "accept");
    assert.equal((await run(1, 3)).totals, totals);
  });

withStreet(
  "a small purchase from the supplier is not credited for lack of an answer",
  { blocks: [unanswered(1_000n)], policy: UNANSWERED },
  async ({ run }) => {
    const { doubts, bills } = await run(1, 2);
    assert.equal([doubts, bills.filter(({ figures }) => figures.totalCents !== 0)], [[], []]);
  },
);

const dated = {
  publisher: ASH,
  zone: null,
  trade: null,
  supplierBuys: null,
  supplierSells: { permille: 1_000, markup: 0n },
};
const series = [{ publisher: ASH, from: day(1), step: 1, prices: [300_000n] }];

withStreet(
  "a day without its day-ahead prices is doubted, but not the trades that have none",
  {
    blocks: [USUAL, { residuals: [supplied(OAK, 10_000n)], trades: [TRADE] }],
    policy: { ...FIRST, tariff: { ...tariff, dated } },
    head: { series },
  },
  async ({ run }) => {
    assert.equal((await run(1, 3)).doubts, ["0001 no-market-prices 10000 0"]);
  },
);

const LATE = lateReading(days(-40, 1), correction(OAK, 100_000n));

withStreet(
  "energy that is estimated for over 35 days, or that lacks its blocks, waits",
  { blocks: [{ late: [LATE], final: { unchecked: [{ member: OAK, ...days(-40, 0) }] } }] },
  async ({ run }) => {
    assert.equal((await run(1, 2)).doubts, ["0001 long-gap 100000 0", "0001 missing-blocks null 0"]);
  },
);

test.run();
