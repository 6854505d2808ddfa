/** Which adjustments edso accepts, and which tax rate each one gets. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { taxedAdjustments } from "../../../../../../agent/app/accounts/books/adjustmentTax.ts";
import { planAdjustment } from "../../../../../../agent/app/accounts/books/planAdjustment.ts";
import { readAdjustments } from "../../../../../../agent/config/stored/adjustmentsFile.ts";
import { adjustmentOf, withAccounting } from "../../../../../support/accounts/inventedAccounting.ts";
import { monthlyBill, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const REQUEST = { account: "0001", amount: -4_200_000n, text: "Wrong price", isSale: false };
const taxed = (usual, more = {}) => ({ rates: { taxPercent: { usual } }, ...more });
const BILLS = [
  monthlyBill(1, 100, taxed(10)),
  monthlyBill(2, 100, taxed(13)),
  monthlyBill(3, 100, { account: "0002" }),
];
const TAXABLE = { "bank-details": { "0001": { taxStatus: "taxable", taxFrom: "2027-04-10" } } };
const ratesWith = (...changes) => settingsOf({ taxPercent: { usual: 20, sold: 7 }, changes });
const rateFrom = (day, usual) => ({ from: `2027-${day}`, taxPercent: { usual } });
const days = (from, to) => ({ days: { from: `2027-${from}`, to: `2027-${to}` } });

const preview = (request, given = {}) =>
  withAccounting(
    { bills: BILLS, settings: ratesWith(), ...given },
    async (accounting) => (await planAdjustment(accounting, { ...REQUEST, ...request })).preview,
  );
const rateOf = async (...input) => (await preview(...input)).taxPercent;
const refusal = async (...input) => {
  const { field, why } = (await failsWith(() => preview(...input), "ENTRY_INVALID")).detail;
  return `${field}: ${why}`;
};

test("an adjustment is stored under the next number, for a bill after the newest one", async () => {
  const earlier = { adjustments: { adjustments: [1, 2, 4].map((number) => adjustmentOf(number, 5)) } };
  for (const [given, number, afterBill] of [
    [{}, 1, 0],
    [{ bills: BILLS, files: earlier }, 5, 3],
  ])
    await withAccounting({ settings: ratesWith(), ...given }, async (accounting) => {
      const plan = await planAdjustment(accounting, { ...REQUEST, text: " Cafe\u0301 " });
      assert.equal(plan.preview, { account: "0001", cents: -420, taxPercent: 20, repeats: 0 });
      await plan.commit();
      const tax = { kind: "adjustment", day: "2027-06-20", rates: { usual: 20, sold: 7 } };
      assert.equal(
        (await readAdjustments(accounting.dataDirectory)).at(-1),
        adjustmentOf(number, -420, {
          afterBill,
          date: tax.day,
          text: "Café",
          tax,
          isAdditional: true,
          decidesNoDoubt: true,
        }),
      );
      assert.equal(accounting.committed, [{ kind: "adjustment", number, undoes: undefined }]);
    });
});

test("an adjustment needs whole cents, one line of text, and a bill and days that belong together", async () => {
  for (const [request, expected] of [
    [{ amount: 0n }, "amount: the amount must be above 0"],
    [{ amount: 10_001n }, "at most 2 decimal places"],
    [{ text: " " }, "text: "],
    [{ text: "two\nlines" }, "text: "],
    [{ forBill: 3 }, "bill: account 0001 has no bill 3"],
    [{ forBill: 9 }, "bill: account 0001 has no bill 9"],
    [days("04-05", "04-05"), "lastDay: the period must have at least one day"],
    [days("06-20", "06-22"), "lastDay: the period must not end in the future"],
    [{ forBill: 2, ...days("01-31", "02-01") }, "bill: bill 2 is for other days"],
    [{ forBill: 1, ...days("02-01", "02-02") }, "bill: bill 1 is for other days"],
  ])
    assert.match(await refusal(request), expected);
});

test("the days may end today, or as late as the ledger has settled", async () => {
  const overview = async () => ({ settled: { to: "2027-06-25" } });
  assert.equal(
    [await rateOf(days("06-20", "06-21")), await rateOf(days("06-20", "06-26"), { overview })],
    [20, 20],
  );
});

test("an adjustment has the rate of the bill that it names, or of the bill for its days", async () => {
  for (const [request, percent] of [
    [{ forBill: 1 }, 10],
    [{ forBill: 2, ...days("02-01", "02-02") }, 13],
    [days("01-31", "02-01"), 10],
    [days("02-01", "02-02"), 13],
    [days("03-01", "03-02"), 20],
  ])
    assert.is(await rateOf(request), percent, JSON.stringify(request));
  assert.is(await rateOf({}, { bills: [monthlyBill(6, 100, taxed(10))] }), 20);
});

test("the days of an adjustment may include a dated change only if it leaves the rate as it is", async () => {
  const given = { settings: ratesWith(rateFrom("04-05", 20), rateFrom("04-10", 22), rateFrom("04-20", 25)) };
  assert.equal(
    [
      await rateOf(days("04-01", "04-10"), given),
      await rateOf(days("04-10", "04-20"), given),
      await rateOf({}, given),
    ],
    [20, 22, 25],
  );
  assert.match(await refusal(days("04-01", "04-30"), given), "lastDay: the tax rate changes on 2027-04-10");
});

test("a sale is taxed only from the day on which the seller is taxable", async () => {
  const sale = (more) => [{ isSale: true, ...more }, { files: TAXABLE }];
  assert.equal([await rateOf(...sale(days("04-01", "04-10"))), await rateOf(...sale({}))], [0, 7]);
  assert.match(await refusal(...sale(days("04-01", "04-11"))), "changes on 2027-04-10");
});

test("the tax status for a bill is that of the day on which the recipient moved in", async () => {
  const rateSince = (fromMs, files) => {
    const bills = [monthlyBill(4, 100, taxed(10, { figures: { stays: [{ fromMs }] } }))];
    return rateOf({ isSale: true, forBill: 4 }, { bills, files });
  };
  assert.equal(
    [await rateSince(Date.UTC(2027, 3, 9), TAXABLE), await rateSince(Date.UTC(2027, 3, 10), TAXABLE)],
    [0, 10],
  );
  const fromApril = { "bank-details": { "0001": { taxStatus: "taxable", taxFrom: "2027-04-01" } } };
  assert.is(await rateSince(Date.UTC(2027, 2, 31, 23), fromApril), 10);
});

test("a stored adjustment keeps its rate, unless a dated change covers its day", async () => {
  const on = (number, day, rates) => adjustmentOf(number, 5, { tax: { kind: "adjustment", day, rates } });
  const adjustments = [
    on(1, "2027-02-10", { usual: 10 }),
    on(2, "2027-04-10", { usual: 10 }),
    on(3, "2027-02-10", {}),
  ];
  const found = await withAccounting({ files: { adjustments: { adjustments } } }, ({ dataDirectory }) =>
    taxedAdjustments(dataDirectory, ratesWith(rateFrom("04-10", 22))),
  );
  assert.equal(
    found.map(({ taxPercent }) => taxPercent),
    [10, 22, 0],
  );
});

test.run();
