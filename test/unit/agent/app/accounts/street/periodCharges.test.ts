/** A household's statement lines add up to the figures of its bill. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { sumParts } from "../../../../../../agent/app/accounts/street/periodCharges.ts";
import { streetFigures } from "../../../../../../agent/app/accounts/street/streetFigures.ts";
import { streetRoundingShares } from "../../../../../../agent/app/accounts/street/streetRounding.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import {
  correction,
  day,
  days,
  ELM,
  GENESIS,
  HOUSEHOLDS,
  inventedStreet,
  lateReading,
  OAK,
  payment,
  SETTINGS,
  supplied,
} from "../../../../../support/accounts/inventedStreet.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const [oak, elm] = HOUSEHOLDS;
const STREET = { genesis: GENESIS, settings: SETTINGS };
const buying = (wh) => ({ residuals: [supplied(OAK, wh)] });

function sumsOf(plan, period, household = oak) {
  return withTemporaryDirectory(async (directory) => {
    const street = await inventedStreet(directory, plan);
    const { sums } = await sumParts(street, period, [{ ...period, household }]);
    const rows = [...sums[0].charges.values()].map(
      ({ kind, isSale, wh, amount }) => `${kind}${isSale ? " sale" : ""} ${wh} ${amount}`,
    );
    return { ...sums[0], rows, heightsRead: street.ledger.source.heightsRead };
  });
}

function trade(wh, price, fee = 0n, carbon = 0n) {
  const paid = (wh * price) / 1_000n;
  return { from: OAK, to: ELM, wh, price, paid, received: paid, fee, carbon, fuels: [["solar", wh]] };
}

test("charges are added up by kind, direction and price, with fees and carbon charges apart", async () => {
  const blocks = [
    { trades: [trade(1_000n, 200_000n, 50n, 7n)], residuals: [supplied(ELM, 100n)] },
    { trades: [trade(2_000n, 200_000n, 100n), trade(500n, 0n)] },
    { residuals: [supplied(OAK, 10n, { kind: "fed-in" }), supplied(ELM, 20n, { kind: "imbalance" })] },
  ];
  const buyer = await sumsOf({ blocks }, days(1, 4), elm);
  const energy = ["supplier 100 -30000", "local 500 0", "imbalance 20 -6000"];
  assert.equal(buyer.rows, ["local 3000 -600000", "fee 0 -150", "carbon 0 -7", ...energy]);
  assert.is(buyer.closing, -636_157n);
  assert.equal(buyer.months, [
    { ...days(1, 4), date: "2027-01", localWh: 3_500, supplierWh: 100, lateWh: 0 },
  ]);
  const seller = await sumsOf({ blocks }, days(1, 4));
  assert.equal(seller.rows, ["sold sale -3000 600000", "sold sale -500 0", "fed-in sale -10 3000"]);
});

test("earlier days of a block count for the opening balance, and later days for nothing", async () => {
  const blocks = [[buying(1n), buying(10n), buying(100n)]];
  const { opening, closing, rows } = await sumsOf({ blocks }, days(2, 3));
  assert.equal([opening, closing, rows], [-300n, -3_300n, ["supplier 10 -3000"]]);
});

test("a payment changes only the balance, and energy that a home pays directly is left out", async () => {
  const supplier = { supplierSells: 300_000n, supplierBuys: 100_000n, paidBy: "homes" };
  const direct = { residuals: [supplied(OAK, 10n, { amount: 0n })], supplier };
  const blocks = [direct, { posted: [payment(OAK, 5)] }, buying(1n)];
  const { closing, rows, heightsRead } = await sumsOf({ blocks }, days(1, 3));
  assert.equal([closing, rows, heightsRead], [50_000n, [], [1, 2]]);
});

test("late energy is divided into a purchase and a sale, wherever its block has it", async () => {
  const corrected = correction(OAK, 100n, 40n);
  const late = lateReading(days(1, 2), corrected);
  const closed = { catchUp: late.signed.reading.content, correction: corrected };
  for (const entries of [
    { late: [late] },
    { adjustments: [corrected] },
    { posted: [{ kind: "closing", member: OAK, to: day(1), meters: [], closed }] },
  ]) {
    const { rows, months } = await sumsOf({ blocks: [[{}, entries]] }, days(1, 3));
    assert.equal([rows, months[0].lateWh], [["late 100 -30000", "late sale -40 4000"], 100]);
  }
});

test("late energy is counted even if the home settles it with its own supplier", async () => {
  const basis = { since: day(1), met: 10n, apart: { generated: 0n, consumed: 0n }, overRating: 0n };
  const direct = { ...correction(OAK, 110n, 50n), basis, amount: 0n, isDirect: true };
  const { rows, late } = await sumsOf(
    { blocks: [[{}, { late: [lateReading(days(1, 2), direct)] }]] },
    days(1, 3),
  );
  assert.equal([rows, late], [[], { consumed: 100n, generated: 40n }]);
});

test("quarantined energy does not count as settled late", async () => {
  const quarantined = {
    ...correction(OAK, 900n, 50n),
    against: "quarantined",
    policyVersion: null,
    amount: 0n,
  };
  const blocks = [[{}, { late: [lateReading(days(1, 2), quarantined)] }]];
  const { late } = await sumsOf({ blocks }, days(1, 3));
  assert.equal(late, { consumed: 0n, generated: 0n });
});

test("energy counts for the month in which it was posted", async () => {
  const blocks = [[...Array(30).fill({}), buying(1n), buying(10n)]];
  const { months } = await sumsOf({ blocks }, days(31, 33));
  assert.equal(
    months.map(({ supplierWh }) => supplierWh),
    [1, 10],
  );
});

test("a period can be added up only from the first block that the gateway has", async () => {
  const plan = { blocks: [buying(1n), buying(10n)], pruned: 1 };
  assert.equal((await sumsOf(plan, days(2, 3))).rows, ["supplier 10 -3000"]);
  assert.match((await failsWith(() => sumsOf(plan, days(1, 3)), "BOOKS_GONE")).detail.why, "2027-01-02");
  assert.equal((await sumsOf({ ...plan, pruned: 0 }, days(0, 2))).rows, ["supplier 1 -300"]);
});

/** Returns the sums of a household from 10 to 20 January. */
function partSums(household, charges, more = {}) {
  const closing = charges.reduce((sum, { amount }) => sum + amount, 0n);
  const byKey = new Map(charges.map((charge, at) => [at, { price: null, ...charge }]));
  return { part: { ...days(10, 20), household }, opening: 0n, closing, charges: byKey, months: [], ...more };
}

test("a bill's total follows from its rounded balances and the payments of its period", () => {
  const charges = [
    { kind: "sold", isSale: true, wh: -100n, amount: 20_000n },
    { kind: "local", wh: 500n, amount: -103_000n },
  ];
  const paid = (date, account = "0001") => ({
    kind: "payment",
    account,
    interval: day(date),
    amount: 50_000n,
    reason: "",
  });
  const posted = [paid(9), paid(10), paid(12, "0002"), paid(20)];
  const sums = partSums(oak, charges, { opening: -204_000n, closing: -237_000n });
  const { figures } = streetFigures(STREET, sums, posted);
  assert.equal(figures.payments, [{ kind: "payment", atMs: day(10) * DAY_MS, cents: -5 }]);
  assert.equal(
    figures.lines.map(({ kind, cents, isSale }) => [kind, cents, isSale]),
    [
      ["local", 10, undefined],
      ["sold", -2, true],
    ],
  );
  // The debt rises from 20.4 to 23.7 cents.
  const { openingCents, totalCents, roundingCents, dueCents, dueMicroCoins, meteredWh, gapWh } = figures;
  assert.equal([openingCents, totalCents, roundingCents, dueCents, dueMicroCoins], [20, 9, 1, 24, "237000"]);
  assert.equal([meteredWh, gapWh], [400, 0]);
});

test("a bill states the days on which the household was a member, and the months with energy", () => {
  const figuresOf = (stay, more) =>
    streetFigures(STREET, partSums({ ...oak, ...stay }, [], more), []).figures;
  const stay = (from, to) => [{ point: "oak", fromMs: day(from) * DAY_MS, toMs: day(to) * DAY_MS }];
  assert.equal(figuresOf({}).stays, stay(10, 20));
  assert.equal(figuresOf(days(12, 15)).stays, stay(12, 15));
  assert.equal(figuresOf(days(1, 10)).stays, []);
  const months = [
    [0, 0, 0],
    [1, 1, 0],
    [0, 1, 1],
  ].map(([localWh, supplierWh, lateWh]) => ({ localWh, supplierWh, lateWh }));
  assert.equal(figuresOf({}, { months }).months, months.slice(1));
});

test("the cent that rounding leaves goes to the open bill that lost most", async () => {
  // The homes owe 10.4, 20.3 and 30.2 cents, which the ledger rounds to 61.
  const sums = HOUSEHOLDS.map((one, at) =>
    partSums(one, [{ kind: "local", wh: 1n, amount: -104_000n - BigInt(at) * 99_000n }]),
  );
  const lines = [
    { kind: "local", microCoins: "104000" },
    { kind: "member-fee", microCoins: "500000" },
  ];
  for (const [billOfOak, expected] of [
    [{ ...days(10, 20), figures: { lines } }, [0, 1, 0]],
    [{ ...days(10, 20), figures: { lines, balanceRoundingCents: -1 } }, [0, 0, 0]],
    [{ ...days(10, 15), figures: { lines: [{ kind: "local", microCoins: "1000" }] } }, [1, 0, 0]],
    [{ ...days(9, 20), figures: { lines } }, [1, 0, 0]],
    [{ ...days(10, 21), figures: { lines } }, [1, 0, 0]],
  ]) {
    const issued = {
      current: (account) => (account === "0001" ? [billOfOak] : []),
      load: async (bill) => bill,
    };
    const shares = await streetRoundingShares(STREET, issued, {
      ...days(10, 20),
      sums,
      posted: [],
      ledgerCents: 61,
    });
    assert.equal([...shares.values()], expected);
  }
});

test.run();
