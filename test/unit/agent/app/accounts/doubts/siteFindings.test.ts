/** Which of a site's bills wait, according to its daily summaries. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planBills } from "../../../../../../agent/app/accounts/bills/planBills.ts";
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

/** A flat counts 100 kWh, and buys them and its share of the metering difference at 0.30. */
const flat = (shareWh, runs) => ({
  metered: sum(100_000),
  gap: sum(shareWh),
  supplier: sum(100_000 + shareWh, 3_000 + (shareWh * 3) / 100),
  runs,
});

/** Plans the bills of some days. `issued` are the earlier bills, and `always` the causes whose proposals are accepted. */
function planOf(used, { issued = [], always = [], order = {}, settings = {}, keeper = {}, ...more } = {}) {
  const siteAccounts = siteOf(
    used.map((one, index) => ({ ...days(index + 1), used: one })),
    more,
  );
  const accounts = ["0001", "0002"];
  const doubts = accounts.flatMap((account) => always.map((cause) => ({ id: "", account, cause, cents: 0 })));
  return withTemporaryDirectory(async (dataDirectory) => {
    const decisions = [{ number: 1, always: "accept", doubts }];
    writeIn(dataDirectory, "accounts/decisions.json", JSON.stringify({ decisions }));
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
      assert.equal(
        Object.fromEntries(added.map(({ account, figures }) => [account, figures.dueCents])),
        dueCents,
      );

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

test.run();
