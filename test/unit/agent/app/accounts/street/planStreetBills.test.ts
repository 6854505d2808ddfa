/** A run of bills on a street's ledger: which periods it bills, what the bills say, and what it notes. */
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planDecision } from "../../../../../../agent/app/accounts/doubts/planDecision.ts";
import { assertBillable } from "../../../../../../agent/app/accounts/street/billedSharing.ts";
import { assertSettled, unreadIn } from "../../../../../../agent/app/accounts/street/planStreetBills.ts";
import { streetAccounting } from "../../../../../../agent/app/accounts/street/streetAccounting.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import {
  ASH,
  billFiles,
  correction,
  day,
  days,
  ELM,
  HOUSEHOLDS,
  inventedStreet,
  lateReading,
  OAK,
  payment,
  supplied,
  writeFiles,
} from "../../../../../support/accounts/inventedStreet.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const testInDirectory = (name, use) => test(name, () => withTemporaryDirectory(use));
/** On this day oak buys energy for 30 cents. */
const USUAL = { residuals: [supplied(OAK, 1_000n)] };
const blocks = [USUAL, USUAL, USUAL];
/** On this day the homes buy energy for 10.4, 10.3 and 10.2 cents, which the ledger rounds to 31. */
const UNEVEN = {
  residuals: [OAK, ELM, ASH].map((member, at) =>
    supplied(member, 1n, { amount: 104_000n - BigInt(at) * 1_000n }),
  ),
};

const dates = (from, to) => ({ from: `2027-01-0${from}`, to: `2027-01-0${to}` });
const accountingOf = async (directory, plan) => streetAccounting(await inventedStreet(directory, plan));

/** Plans a run. `rows` has the standing, the account, the first day and the total of each bill. */
async function planned(directory, plan, period, order = {}) {
  const run = await (await accountingOf(directory, plan)).planBills({ period, corrects: false, ...order });
  const rows = run.bills.map(({ standing, bill: { account, figures } }) =>
    [standing, account, figures.fromMs / DAY_MS - day(0), figures.totalCents].join(" "),
  );
  return { ...run, rows, first: run.bills[0]?.bill };
}

const issue = async (...asked) => (await planned(...asked)).commit();

testInDirectory(
  "a bill has its recipient, the home's display name and the later payments",
  async (directory) => {
    const paying = (...posted) => ({ ...USUAL, posted });
    const plan = {
      blocks: [paying(payment(OAK, 1)), paying(payment(OAK, 2), payment(ELM, 3))],
      tenants: { "0001": { name: "Ada", address: "1 Oak Lane" } },
    };
    const { first } = await planned(directory, plan, days(1, 2));
    assert.equal(
      [first.number, first.isStreet, first.letter.name, first.figures.dueCents],
      [1, true, "Ada", 29],
    );
    assert.equal(
      first.paymentsSince.map(({ cents }) => cents),
      [-2],
    );
    assert.equal(
      [first.labels, first.isUnregistered, first.followsCommunity],
      [undefined, undefined, undefined],
    );
    await writeFiles(directory, { "display-names.json": { names: { oak: "The Mill" } } });
    assert.equal((await planned(directory, plan, days(1, 2))).first.labels, { oak: "The Mill (oak)" });
  },
);

testInDirectory(
  "the totals add up to the ledger's, whether bills are issued alone or together",
  async (directory) => {
    const plan = { blocks: [UNEVEN] };
    const all = await planned(directory, plan, days(1, 2));
    assert.equal(all.rows, ["new 0001 1 11", "new 0002 1 10", "new 0003 1 10"]);
    assert.equal(all.preview.check, {
      billedCents: 31,
      ledgerCents: 31,
      billRoundingCents: 0,
      unbilledWh: 0,
    });
    assert.equal(
      all.bills.map(({ bill }) => bill.figures.balanceRoundingCents),
      [-1, undefined, undefined],
    );
    const alone = await planned(directory, plan, days(1, 2), { named: ["oak", "0001"] });
    assert.equal(alone.rows, ["new 0001 1 11"]);
    assert.equal(alone.preview.check, {
      billedCents: 11,
      ledgerCents: 31,
      billRoundingCents: 1,
      unbilledWh: 0,
    });
    await alone.commit();
    const renamed = { ...plan, households: HOUSEHOLDS.map((one) => ({ ...one, name: `new ${one.name}` })) };
    assert.equal((await planned(directory, renamed, days(1, 2))).rows, [
      "issued 0001 1 11",
      ...all.rows.slice(1),
    ]);
  },
);

testInDirectory("of an account's several bills, the first with charges takes the cent", async (directory) => {
  const plan = {
    blocks: [{ posted: [payment(OAK, 5)] }, UNEVEN, USUAL],
    settings: { changes: [{ from: "2027-01-02" }, { from: "2027-01-03" }] },
  };
  const { rows } = await planned(directory, plan, days(1, 4), { named: ["oak"] });
  assert.equal(rows, ["new 0001 1 0", "new 0001 2 11", "new 0001 3 30"]);
});

testInDirectory(
  "a run also bills a day that was left out, without the cent of its own period",
  async (directory) => {
    const plan = { blocks: [USUAL, USUAL, UNEVEN] };
    await issue(directory, plan, days(1, 2));
    const { rows, preview } = await planned(directory, plan, days(3, 4), { named: ["oak"] });
    assert.equal([rows, preview.unbilledBefore], [["new 0001 2 30", "new 0001 3 11"], null]);
  },
);

testInDirectory(
  "a first bill that opens with a balance is pointed out until it is issued",
  async (directory) => {
    const lacks = async (period) => (await planned(directory, { blocks }, period)).preview.unbilledBefore;
    assert.equal([await lacks(days(1, 2)), await lacks(days(2, 3))], [null, dates(1, 2)]);
    await issue(directory, { blocks }, days(2, 3));
    assert.equal([await lacks(days(2, 3)), await lacks(days(3, 4))], [null, null]);
  },
);

testInDirectory("the accounts of a pruned street begin with its first whole day", async (directory) => {
  const street = await inventedStreet(directory, { blocks });
  const firstDay = async (hour) => {
    const base = { ...street.ledger.base, height: 1, nextInterval: day(2) * 24 + hour };
    const genesis = { ...street.genesis, intervalMs: DAY_MS / 24 };
    const pruned = { ...street, genesis, households: [], ledger: { ...street.ledger, base } };
    return (await streetAccounting(pruned).overview()).settled.from;
  };
  assert.equal([await firstDay(0), await firstDay(5)], ["2027-01-02", "2027-01-03"]);
});

testInDirectory(
  "the time without bills that a run names begins after the pruned blocks",
  async (directory) => {
    const { preview } = await planned(directory, { blocks, pruned: 1 }, days(3, 4));
    assert.equal(preview.unbilledBefore, dates(2, 3));
  },
);

testInDirectory(
  "a lost bill counts as the previous one only for its own account and end",
  async (directory) => {
    const lacks = async (account, period) => {
      await writeFiles(directory, billFiles([{ account, isLost: true }]));
      return (await planned(directory, { blocks }, period, { named: ["oak"] })).preview.unbilledBefore;
    };
    assert.is(await lacks("0001", days(2, 3)), null);
    assert.equal(await lacks("0002", days(2, 3)), dates(1, 2));
    assert.equal(await lacks("0001", days(3, 4)), dates(2, 3));
  },
);

testInDirectory("a correction of an earlier bill also corrects the later one", async (directory) => {
  await issue(directory, { blocks }, days(1, 2));
  await issue(directory, { blocks }, days(2, 3));
  const changed = { blocks: [{ residuals: [supplied(OAK, 2_000n)] }, UNEVEN] };
  const { rows, preview } = await planned(directory, changed, days(1, 2), { corrects: true });
  assert.equal([rows, preview.check.ledgerCents], [["new 0001 1 60", "new 0001 2 10"], 60]);
});

testInDirectory("issued bills stay available after their blocks are pruned", async (directory) => {
  const pruned = { blocks, pruned: 2 };
  await failsWith(() => planned(directory, pruned, days(1, 2)), "BOOKS_GONE");
  await issue(directory, { blocks }, days(1, 2));
  const { rows, preview } = await planned(directory, pruned, days(1, 2));
  assert.equal([rows, preview.check.ledgerCents], [["issued 0001 1 30"], 30]);
  for (const period of [days(1, 3), days(0, 2)])
    await failsWith(() => planned(directory, pruned, period), "BOOKS_GONE");
  assert.equal((await planned(directory, pruned, days(3, 4))).rows.length, 1);
  const accounting = await accountingOf(directory, pruned);
  assert.equal(
    [await accounting.bill(1), await accounting.bill(2)],
    [...(await accounting.issuedBills(days(1, 2))), null],
  );
  assert.equal(
    (await accounting.overview()).accounts.map(({ billedTo }) => billedTo),
    ["2027-01-02", null, null],
  );
});

testInDirectory("a new IBAN outdates a household's newest bill", async (directory) => {
  await issue(directory, { blocks, settings: { iban: "DE89370400440532013000" } }, days(1, 2));
  const { rows } = await planned(
    directory,
    { blocks, settings: { iban: "AT611904300234573201" } },
    days(1, 2),
  );
  assert.equal(rows, ["outdated 0001 1 30"]);
});

testInDirectory("only a period that the ledger has settled is billed", async (directory) => {
  const street = await inventedStreet(directory, { blocks });
  for (const period of [days(0, 2), days(3, 4)]) assertSettled(street, period);
  await failsWith(() => assertSettled(street, days(0, 1)), "BILL_NOT_SETTLED");
  const { detail } = await failsWith(() => planned(directory, { blocks }, days(3, 5)), "BILL_NOT_SETTLED");
  assert.match(detail.why, "from 2027-01-01 to 2027-01-04");
});

testInDirectory("neither a registered nor an unregistered time is billed", async (directory) => {
  await failsWith(
    () => planned(directory, { blocks: [{}], sharing: { 1: "registered" } }, days(1, 2)),
    "BILL_REGISTERED",
  );
  const plan = { blocks, sharing: { 1: "unregistered" } };
  await failsWith(() => planned(directory, plan, days(1, 2)), "BILL_UNREGISTERED");
});

testInDirectory("a refusal names the time of the answer", async (directory) => {
  const street = await inventedStreet(directory);
  const answers = [
    { ...days(1, 3), sharing: null },
    { ...days(3, 5), sharing: "unregistered" },
    { ...days(5, 7), sharing: "registered" },
  ];
  for (const period of [days(1, 3), days(7, 9)]) assertBillable(street, answers, period);
  const why = async (period, code) =>
    (await failsWith(() => assertBillable(street, answers, period, false), code)).detail.why;
  assert.match(await why(days(1, 5), "BILL_UNREGISTERED"), /not registered from 2027-01-03$/);
  assert.match(
    await why(days(1, 8), "BILL_REGISTERED"),
    /registered community from 2027-01-05 to 2027-01-07$/,
  );
});

testInDirectory(
  "a bill after a time as a community leaves out the charges of that time",
  async (directory) => {
    const plan = { blocks, sharing: { 1: "joint", 2: "registered", 3: "joint" } };
    const before = await planned(directory, plan, days(1, 2));
    assert.equal(before.preview.warnings, []);
    await before.commit();
    const { first, preview } = await planned(directory, plan, days(3, 4));
    assert.is(first.figures.dueCents, 60);
    assert.match(preview.warnings.join(), "leave out the time");
  },
);

testInDirectory("a time that the gateway's community has billed is not billed again", async (directory) => {
  const figures = { toMs: day(2) * DAY_MS };
  await writeFiles(join(directory, "community"), billFiles([{ figures }]));
  await failsWith(() => planned(directory, { blocks }, days(1, 2)), "COMMUNITY_BILLED_TWICE");
  const { rows, bills } = await planned(directory, { blocks }, days(3, 4));
  assert.equal([rows, bills[1].bill.figures.dueCents], [["new 0001 2 30", "new 0001 3 30"], 60]);
});

testInDirectory("a time without an answer is no time as a community", async (directory) => {
  const { preview } = await planned(directory, { blocks, sharing: { 1: null, 2: "joint" } }, days(2, 3));
  assert.equal(preview.warnings, []);
});

test("a home is unread if a gap in its readings touches the period", () => {
  const isUnread = (first, last, before = []) => {
    const members = new Map([[OAK, { coverage: { gaps: [{ ...days(first, last), before }] } }]]);
    return unreadIn({ state: { members } }, HOUSEHOLDS, days(5, 8)).join() === "oak";
  };
  assert.equal([isUnread(1, 4), isUnread(1, 5), isUnread(7, 9), isUnread(8, 9)], [false, true, true, false]);
  assert.not(isUnread(6, 6, null));
});

const LATE_READING = [lateReading(days(1, 2), correction(OAK, 1_000n))];

testInDirectory(
  "late energy without its blocks keeps the ledger's price once the treasurer has decided so",
  async (directory) => {
    const final = { unchecked: [{ member: OAK, from: day(1), to: day(1) }] };
    const plan = { blocks: [{}, { late: LATE_READING, final }] };
    const order = { period: days(1, 3), corrects: false };
    await (await planDecision(await accountingOf(directory, plan), { order, amount: "keep" })).commit();
    const { first } = await planned(directory, plan, days(1, 3));
    assert.equal([first.figures.totalCents, first.finalSettlement.isIncomplete], [30, true]);
  },
);

/** A difference that is booked on a day pays a home 20 cents for a kWh of the first day. */
function finalSale(member, booked) {
  const sale = { member, kind: "sold", counterparty: ASH, cause: "neighbour-reading", price: 200_000n };
  const ref = { height: booked, section: "d", interval: day(1), place: 0 };
  const amounts = { received: 0n, given: 1_000n, fuels: [], amount: 200_000n, fee: 0n, carbon: 0n };
  return { differences: [{ ...sale, ref, interval: day(1), booked: day(booked), ...amounts }] };
}

const CORRECTED = { corrected: { generated: 0n, consumed: 1_000n } };
const LATE_HEAD = { members: new Map([[OAK, { coverage: { gaps: [] }, totals: CORRECTED }]]) };

for (const [others, named] of [
  ["nobody", []],
  ["its neighbours", ["oak"]],
])
  testInDirectory(
    `a former member gets a bill for a later difference, in a time that was billed to ${others}`,
    async (directory) => {
      const households = HOUSEHOLDS.map((one) =>
        one.member === ELM ? { ...one, to: day(2), hasLeft: true } : one,
      );
      const arrival = { late: LATE_READING, final: finalSale(ELM, 3) };
      const plan = {
        households,
        head: LATE_HEAD,
        blocks: [{ residuals: [supplied(ELM, 1_000n)] }, {}, arrival, {}],
      };
      await issue(directory, plan, days(1, 3));
      if (named.length > 0) await issue(directory, plan, days(3, 4), { named });

      // The ledger's balance does not show that the third day was left out.
      assert.equal((await planned(directory, plan, days(4, 5), { named: ["elm"] })).rows, ["new 0002 3 -20"]);
    },
  );

testInDirectory("the next bill settles what a bill lacked without its blocks, once", async (directory) => {
  const planWith = (final) => ({
    head: LATE_HEAD,
    blocks: [{}, { late: LATE_READING, final }, USUAL, USUAL],
  });
  const lacking = planWith({ unchecked: [{ member: OAK, from: day(1), to: day(1) }] });
  const keep = { order: { period: days(1, 3), corrects: false }, amount: "keep", isAlways: false };
  await (await planDecision(await accountingOf(directory, lacking), keep)).commit();
  await issue(directory, lacking, days(1, 3));

  const fetched = planWith(finalSale(OAK, 2));
  const listed = async () =>
    (await (await accountingOf(directory, fetched)).differences("all")).map(({ cents }) => cents);
  assert.equal(await listed(), [-20]);

  const { first, commit } = await planned(directory, fetched, days(3, 4));
  assert.equal(
    first.figures.lines.map(({ kind, cents, forBill }) => [kind, cents, forBill]),
    [
      ["supplier", 30, undefined],
      ["sold", -20, 1],
    ],
  );
  await commit();
  assert.equal(await listed(), []);
  assert.is((await planned(directory, fetched, days(4, 5))).first.figures.dueCents, 70);

  const corrected = await planned(directory, fetched, days(1, 5), { corrects: true });
  assert.equal(corrected.rows, ["new 0001 1 10", "new 0001 3 30", "new 0001 4 30"]);
});

test.run();
