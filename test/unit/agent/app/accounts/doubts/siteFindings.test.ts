/** Which of a site's bills wait, according to its daily summaries. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planBills } from "../../../../../../agent/app/accounts/bills/planBills.ts";
import { undividedShares } from "../../../../../../agent/app/accounts/doubts/movesInOutages.ts";
import { meteringPointIdOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import {
  at,
  days,
  lateEnergy,
  move,
  prunedLedger,
  seriesOf,
  siteOf,
  sum,
} from "../../../../../support/accounts/billedSite.ts";
import { settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { writeIn } from "../../../../../support/accounts/inventedCommunity.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";
import { testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { keepMismatches } from "../../../../../support/storage/keptMismatches.ts";

/** A flat counts 100 kWh, and buys them and its share of the metering difference at 0.30. */
const flat = (shareWh, runs) => ({
  metered: sum(100_000),
  gap: sum(shareWh),
  supplier: sum(100_000 + shareWh, 3_000 + (shareWh * 3) / 100),
  runs,
});

/** Plans the bills of some days. `issued` are the earlier bills, and `always` the causes whose proposals are accepted. */
function planOf(
  used,
  { issued = [], always = [], order = {}, settings = {}, keeper = {}, report, ...more } = {},
) {
  const siteAccounts = siteOf(
    used.map((one, index) => ({ ...days(index + 1), used: one })),
    more,
  );
  const accounts = ["0001", "0002"];
  const doubts = accounts.flatMap((account) => always.map((cause) => ({ id: "", account, cause, cents: 0 })));
  return withTemporaryDirectory(async (dataDirectory) => {
    const decisions = [{ number: 1, always: "accept", doubts }];
    writeIn(dataDirectory, "accounts/decisions.json", JSON.stringify({ decisions }));
    if (report) await keepMismatches(dataDirectory, [[meteringPointIdOf("main"), report]]);
    const ledger = { ...prunedLedger(siteAccounts), ...keeper.ledger };
    const opened = { place: { dataDirectory }, states: async () => ledger, splitAt: async (site) => site };
    return planBills(
      {
        keeper: { ...opened, ...keeper },
        siteAccounts,
        settings: { ...settingsOf(), ...settings },
        tenants: {},
      },
      seriesOf(issued),
      { accounts, period: days(1, used.length), corrects: false, nowMs: 0, ...order },
    );
  });
}

async function doubtsOf(used, more) {
  const { doubts } = await planOf(used, more);
  return doubts.map(({ account, cause, wh, proposedCents }) => `${account} ${cause} ${wh} ${proposedCents}`);
}

const newBills = ({ bills }) => bills.flatMap(({ standing, bill }) => (standing === "new" ? bill : []));
const dueOf = (bills) => Object.fromEntries(bills.map(({ account, figures }) => [account, figures.dueCents]));

test("the shares of a day's metering difference are doubted above a tenth, in both directions", async () => {
  const both = (shareWh) => ({ "flat-1": flat(shareWh), "flat-2": flat(shareWh) });
  assert.equal(await doubtsOf([both(10_000), both(-10_000)]), []);
  assert.equal(await doubtsOf([both(0), both(10_100), both(0)]), [
    "0001 metering-difference 10100 -303",
    "0002 metering-difference 10100 -303",
  ]);
  assert.equal(await doubtsOf([{ "flat-1": flat(-20_000) }]), ["0001 metering-difference 20000 600"]);
});

test("a difference that the house bears holds no bill", async () => {
  assert.equal(await doubtsOf([{ "flat-1": flat(0), main: { gap: sum(90_000) } }]), []);
});

test("excluded energy and a gap that was given up hold the bill of the flat's tenant", async () => {
  const run = (day, start) => [{ ...days(day), start: [start], end: [start + 100_000n] }];
  const used = [{ "flat-1": flat(0, run(1, 0n)) }, {}, { "flat-1": flat(0, run(3, 107_000n)) }];
  const limited = {
    kind: "limited",
    member: meteringPointIdOf("flat-2"),
    ...days(2),
    booked: at(2),
    overRating: 0n,
    excludedGenerated: 0n,
    excludedConsumed: 50_000n,
  };
  assert.equal(await doubtsOf(used, { events: [limited] }), [
    "0001 unsettled-gap 7000 null",
    "0002 implausible 50000 0",
  ]);
});

test("a flat's dead meter is estimated, unless it is replaced before a euro is at stake, but not one that stands still", async () => {
  const doubts = (from, nextWh, more) => {
    const before = [{ from: at(1), to: from, start: [0n], end: [BigInt(from - at(1)) * 500n] }];
    const after = [{ ...days(4), start: [nextWh], end: [nextWh + 12_000n] }];
    const late = lateEnergy(3, 0, 0, { from, start: before[0].end, end: before[0].end });
    const used = [{ "flat-1": flat(0, before) }, {}, {}, { "flat-1": flat(0, after) }];
    return doubtsOf(used, { events: [late], ...more });
  };
  const fixed = { settings: { basis: "registers", price: "0.45" } };

  // The flat uses 500 Wh in each hour.
  assert.equal(await doubts(at(2), 0n, fixed), ["0001 missing-counter 24000 1080"]);
  assert.equal(await doubts(at(2), 12_000n), []);
  assert.equal(await doubts(at(3, 19), 0n, fixed), ["0001 missing-counter 2500 113"]);
  assert.equal(await doubts(at(3, 20), 0n, fixed), []);
});

test("a fixed price leaves no metering difference to credit, and prices energy above the rating", async () => {
  const excess = { overRating: 10_000n, excludedGenerated: 0n, excludedConsumed: 0n };
  const limited = {
    kind: "limited",
    member: meteringPointIdOf("flat-1"),
    ...days(1),
    booked: at(1),
    ...excess,
  };
  const settings = { basis: "registers", price: "0.45" };
  assert.equal(await doubtsOf([{ "flat-1": flat(50_000) }], { settings, events: [limited] }), [
    "0001 above-rating 10000 -450",
  ]);
});

test("a day that an earlier release has summarised gets its excluded energy from its blocks", async () => {
  const member = meteringPointIdOf("flat-1");
  const correction = { member, against: "quarantined", generated: 0n, consumed: 50_000n };
  const intervals = [{ interval: at(1, 5), adjustments: [correction] }];
  const keeper = {
    ledger: { base: { height: 1, nextInterval: at(2), policies: [] } },
    async *blocks() {
      yield { block: { header: {}, body: { late: [], transactions: [], intervals } } };
    },
  };
  assert.equal(await doubtsOf([{ "flat-1": flat(0) }], { keeper }), ["0001 implausible 50000 0"]);
});

/** Flat 1 has a share of 15.00 on each of the first three days. The bills are for those days, and for the fourth. */
const DOUBTFUL = [50_000, 50_000, 50_000, 0].map((shareWh) => ({ "flat-1": flat(shareWh) }));
const ACCEPTED = ["metering-difference", "moved"];

for (const [name, moves, late, dueCents] of [
  [
    "leaves earlier",
    [move("flat-1", "0001", 0)],
    move("flat-1", "0002", at(2)),
    { "0001": 3_000, "0002": 9_000 },
  ],
  ["comes earlier", [move("flat-1", "0001", at(3))], move("flat-1", "0001", at(1)), { "0001": 12_000 }],
])
  for (const corrects of [false, true])
    test(`a tenant who ${name} than billed pays only the metered energy, ${corrects ? "with" : "without"} a correction`, async () => {
      const issued = newBills(
        await planOf(DOUBTFUL, { moves, always: ACCEPTED, order: { period: days(1, 3) } }),
      );
      const later = { moves, issued, events: [{ ...late, height: 11, sequence: 1 }], state: { height: 12 } };
      const order = { period: corrects ? days(1, 4) : days(4), corrects };

      const waiting = await doubtsOf(DOUBTFUL, { ...later, order, always: ["metering-difference"] });
      assert.equal(waiting, [`0001 moved null ${-issued[0].doubts[0].cents}`]);

      const added = newBills(await planOf(DOUBTFUL, { ...later, order, always: ACCEPTED }));
      assert.equal(dueOf(added), dueCents);

      // The move is judged once.
      const next = { ...later, issued: [...issued, ...added], order: { period: days(5) } };
      assert.equal(await doubtsOf([...DOUBTFUL, { "flat-1": flat(0) }], next), []);
    });

for (const corrects of [false, true])
  test(`a decision follows a late change of the tax rate, ${corrects ? "with" : "without"} a correction`, async () => {
    const first = { always: ACCEPTED, order: { period: days(1, 3) } };
    const issued = newBills(await planOf(DOUBTFUL, { ...first, settings: { taxPercent: { usual: 20 } } }));
    const settings = {
      taxPercent: { usual: 20 },
      changes: [{ from: "2027-01-01", taxPercent: { usual: 0 } }],
    };
    const order = { period: corrects ? days(1, 4) : days(4), corrects };
    const added = newBills(await planOf(DOUBTFUL, { issued, settings, order }));

    const taxes = [...(corrects ? [] : issued), ...added].flatMap(({ figures }) => figures.taxes);
    assert.is(issued[0].figures.taxes[0].taxCents, 1_500);
    assert.is(
      taxes.reduce((sum, { taxCents }) => sum + taxCents, 0),
      0,
    );
  });

/** The plant's energy costs 0.20, and the supplier's 0.30. */
const POLICY = testPolicy(at(1), { carbon: { grams: [], rate: 0n } });
const HEAD = { height: 10, nextInterval: at(9), members: new Map(), policies: [{ policy: POLICY }] };
const PRICED = { ledger: { base: HEAD, head: HEAD } };

/** Returns the registers of a point that has counted some kWh on some days. */
const counted = (time, ...kwh) => ({
  ...time,
  start: kwh.map(() => 0n),
  end: kwh.map((one) => BigInt(one * 1_000)),
});

/** Returns a point's catch-up reading. `netKwh` is what the ledger has settled with it, at 0.20. */
function catchUp(name, run, netKwh, more = {}) {
  const against = name === "main" ? "supplier" : "house";
  const point = meteringPointIdOf(name);
  return lateEnergy(1, netKwh * 1_000, netKwh * 20, { point, against, ...run, ...more });
}

/** The flats use 300 and 100 kWh. The plant makes 150 kWh, of which 50 are fed in, so the supplier delivers 300. */
function outageOf(time, scale = 1) {
  const kwh = (...all) => counted(time, ...all.map((one) => one * scale));
  return {
    main: catchUp("main", kwh(300, 50), 250 * scale, { sold: sum(-50_000 * scale) }),
    roof: catchUp("roof", kwh(150), -150 * scale, { sold: sum(-150_000 * scale) }),
    first: catchUp("flat-1", kwh(300), 300 * scale),
    second: catchUp("flat-2", kwh(100), 100 * scale),
  };
}

const TWO_DAYS = days(1, 2);
const OUTAGE = outageOf(TWO_DAYS);
const UNDERCHARGED = ["0001 outage-price 225000 2250", "0002 outage-price 75000 750"];

test("after an outage, the tenants pay the supplier's price for the supplier's energy", async () => {
  const doubts = (events, more) => doubtsOf([{}, {}], { events, keeper: PRICED, ...more });
  const { main, roof, first, second } = OUTAGE;
  assert.equal(await doubts([main, roof, first, second]), UNDERCHARGED);

  // A catch-up reading that is still missing changes no share, but nothing is known without the main meter's.
  assert.equal(await doubts([main, first, second]), UNDERCHARGED);
  assert.equal(await doubts([main, roof, first]), UNDERCHARGED.slice(0, 1));
  assert.equal(await doubts([roof, first, second]), []);

  const settings = { basis: "registers", price: "0.45" };
  assert.equal(await doubts([main, roof, first, second], { settings }), []);
  assert.equal(await doubts([main, first, second], { state: { members: new Map() } }), []);
});

test("a restart leaves no doubt on a site's bills", async () => {
  const events = Object.values(outageOf({ from: at(1, 3), to: at(1, 4) }, 0.01));
  const plan = await planOf([{}], { events, keeper: PRICED });
  assert.equal([plan.doubts, newBills(plan).map(({ doubts }) => doubts)], [[], [undefined, undefined]]);
});

test("flats that were read get back the energy of a plant that was silent with the main meter", async () => {
  const bought = (kwh) => ({ supplier: sum(kwh * 1_000, kwh * 30), runs: [counted(days(1), kwh)] });
  const used = [{ "flat-1": bought(300), "flat-2": bought(100) }];
  const { main, roof } = outageOf(days(1));
  const rest = { ...main, wh: main.wh - 400_000n };
  assert.equal(await doubtsOf(used, { events: [rest, roof], keeper: PRICED }), [
    "0001 outage-price 75000 -750",
    "0002 outage-price 25000 -250",
  ]);
  assert.equal(await doubtsOf(used, { events: [rest], keeper: PRICED }), []);
});

test("a flat's outage is judged by the main meter that was read, unless the plant was read too", async () => {
  const read = (...kwh) => ({ runs: [counted(days(1), ...kwh)] });
  const { roof, first } = outageOf(days(1));
  const used = { main: read(300, 50), "flat-2": read(100) };
  assert.equal(await doubtsOf([used], { events: [roof, first], keeper: PRICED }), UNDERCHARGED.slice(0, 1));
  assert.equal(await doubtsOf([{ ...used, roof: read(150) }], { events: [first], keeper: PRICED }), []);
});

test("a flat's energy is all the supplier's while the plant sleeps, although the day's mean import is less", async () => {
  // The flat uses 10 kWh in each hour. The plant sleeps for ten hours, and then covers all but 20 kWh.
  const night = { from: at(1), to: at(1, 10) };
  const used = {
    main: { runs: [counted(days(1), 120, 50)] },
    roof: { runs: [counted({ from: night.to, to: at(2) }, 170)] },
  };
  const events = [catchUp("roof", counted(night, 0), 0), catchUp("flat-1", counted(days(1), 240), 240)];
  assert.equal(await doubtsOf([used], { events, keeper: PRICED }), ["0001 outage-price 100000 1000"]);
});

test("the energy of a wrong counter gets no outage price, and changes no other tenant's", async () => {
  const doubts = (point, role, wrong) => {
    const report = { point, role, factorPpm: 10_000_000, ...TWO_DAYS };
    return doubtsOf([{}, {}], { events: Object.values({ ...OUTAGE, ...wrong }), keeper: PRICED, report });
  };
  const { main, roof, first } = outageOf(TWO_DAYS, 10);
  assert.equal(await doubts("flat-1", "consumption", { first }), [
    "0001 outage-price null 0",
    "0001 scale null 0",
    UNDERCHARGED[1],
  ]);
  const unknown = ["0001 outage-price null 0", "0002 outage-price null 0"];
  assert.equal(await doubts("roof", "generation", { roof }), unknown);
  assert.equal(await doubts("main", "grid", { main }), unknown);
});

test("a wrong counter in one flat leaves the other's credit for a silent plant to the manager", async () => {
  const bought = (kwh) => ({ supplier: sum(kwh * 1_000, kwh * 30), runs: [counted(days(1), kwh)] });
  const { main, roof } = outageOf(days(1));
  const report = { point: "flat-1", role: "consumption", factorPpm: 10_000_000, ...days(1) };
  const ofSecond = async (used, events) =>
    (await doubtsOf([{ ...used, "flat-2": bought(100) }], { events, keeper: PRICED, report })).at(-1);

  const late = [{ ...main, wh: main.wh - 100_000n }, roof, outageOf(days(1), 10).first];
  assert.is(await ofSecond({}, late), "0002 outage-price null 0");
  const read = [{ ...main, wh: main.wh - 3_100_000n }, roof];
  assert.is(await ofSecond({ "flat-1": bought(3_000) }, read), "0002 outage-price null 0");
});

test("an outage is proposed if the main meter or the plant returns more than 35 days after the flats", async () => {
  const doubts = async (firstDay, early, last) => {
    const used = [firstDay, ...Array(49).fill({})];
    const issued = newBills(await planOf(used.slice(0, -1), { events: early, keeper: PRICED }));
    return doubtsOf(used, { events: [...early, last], issued, keeper: PRICED, order: { period: days(50) } });
  };
  const { roof, first, second } = outageOf(days(1));
  const long = outageOf(days(1, 50));
  assert.equal(await doubts({}, [roof, first, second], long.main), UNDERCHARGED);
  assert.equal(
    await doubts({ main: { runs: [counted(days(1), 300, 50)] } }, [first, second], long.roof),
    UNDERCHARGED,
  );
});

test("an outage is proposed once, also if the main meter returns after its time was billed", async () => {
  const { main, ...others } = OUTAGE;
  const used = [{}, {}, {}, {}];
  const bills = async (period, events, issued) =>
    newBills(
      await planOf(used, { events, issued, keeper: PRICED, always: ["outage-price"], order: { period } }),
    );
  const decided = (added) => added.map(({ doubts = [] }) => doubts.map(({ cents }) => cents));

  const first = await bills(TWO_DAYS, Object.values(others), []);
  const second = await bills(days(3), Object.values(OUTAGE), first);
  const third = await bills(days(4), Object.values(OUTAGE), [...first, ...second]);
  assert.equal([first, second].map(decided), [
    [[], []],
    [[2_250], [750]],
  ]);
  assert.equal(third, []);
});

/** Flat 1 uses 400 kWh at 0.20 in four silent days. Its tenant changes after three of them. */
const MOVE = move("flat-1", "0002", at(4));
const MOVED = {
  moves: [move("flat-1", "0001", 0), MOVE],
  events: [catchUp("flat-1", counted(days(1, 4), 400), 400)],
};
const FIVE_DAYS = [{}, {}, {}, {}, {}];

test("an outage with a move and without a meter reading is divided by the time of the tenancies", async () => {
  const used = FIVE_DAYS.slice(1);
  assert.equal(await doubtsOf(used, MOVED), [
    "0001 move-in-outage 300000 6000",
    "0002 move-in-outage 100000 2000",
  ]);
  assert.equal(await doubtsOf(used, { ...MOVED, settings: { basis: "registers", price: "0.45" } }), [
    "0001 move-in-outage 300000 13500",
    "0002 move-in-outage 100000 4500",
  ]);

  const withMove = (more) => doubtsOf(used, { ...MOVED, moves: [MOVED.moves[0], { ...MOVE, ...more }] });
  assert.equal(await withMove({ account: "house" }), ["0001 move-in-outage 300000 6000"]);
  assert.equal(await withMove({ register: 350_000n }), []);
});

for (const [name, used, dueCents] of [
  ["has had the last bill", { "flat-1": { standing: sum(0, 100) } }, 6_100],
  ["had nothing to bill", {}, 6_000],
])
  test(`a former tenant who ${name} before the catch-up reading still pays for the outage`, async () => {
    const issued = newBills(await planOf([used, {}, {}], { moves: MOVED.moves }));
    const later = { ...MOVED, issued, always: ["move-in-outage"], order: { period: days(4, 5) } };
    const added = newBills(await planOf([used, ...FIVE_DAYS.slice(1)], later));
    assert.equal(dueOf(added), { "0001": dueCents, "0002": 2_000 });
  });

test("the search for moves in outages does not divide the late energy of other times", () => {
  let reads = 0;
  const other = Object.defineProperty(lateEnergy(5, 0, 0), "wh", { get: () => BigInt(++reads) });
  const shares = undividedShares(siteOf([days(1, 5)], { ...MOVED, events: [...MOVED.events, other] }));
  assert.equal({ wh: shares.map(({ wh }) => wh), reads }, { wh: [400_000n], reads: 0 });
});

for (const [bill, first] of [
  ["of the tenancy", 1],
  ["after the tenancy", 4],
])
  for (const corrects of [false, true])
    test(`a meter reading that is entered later replaces the estimate on a bill ${bill}, ${corrects ? "with" : "without"} a correction`, async () => {
      const always = ["move-in-outage", "moved"];
      const issued = newBills(
        await planOf(FIVE_DAYS, { ...MOVED, always, order: { period: days(first, 4) } }),
      );
      const events = [...MOVED.events, { ...MOVE, register: 350_000n, height: 11, sequence: 1 }];
      const order = { period: corrects ? days(first, 5) : days(5), corrects };
      const later = { ...MOVED, events, issued, always, order, state: { height: 12 } };
      assert.equal(dueOf(issued), { "0001": 6_000, "0002": 2_000 });
      assert.equal(dueOf(newBills(await planOf(FIVE_DAYS, later))), { "0001": 7_000, "0002": 1_000 });
    });

test.run();
