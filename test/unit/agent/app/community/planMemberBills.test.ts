/** Which bills a community's run plans from the operator's values, and when it refuses. */
import { rmSync } from "node:fs";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { issuedBillPath } from "../../../../../agent/config/stored/accountsFiles.ts";
import { monthlyBill } from "../../../../support/accounts/inventedBooks.ts";
import {
  APRIL,
  FEBRUARY,
  holding,
  JANUARY,
  MARCH,
  shared,
  storeBill,
  storedPayment,
  withOakRoad,
  writeIn,
} from "../../../../support/accounts/inventedCommunity.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const PROVISIONAL = { quality: "provisional" };
const BUYER = { named: ["1"] };
const ACCEPTED = { ...BUYER, isAccepted: true };
const doubtsOf = async (plan) =>
  (await plan).preview.doubts.map(({ account, cause, fromMs, wh }) =>
    [account, cause, new Date(fromMs).toISOString().slice(5, 10), wh].join(" "),
  );
const months = (...all) => all.flatMap((month) => shared(month, 10));
const startsOf = (bills) =>
  bills.map((one) => new Date((one.bill ?? one).figures.fromMs).toISOString().slice(5, 10));
const namesOf = ({ operator }) => operator.files.map(({ name }) => name);

test("a bill prices the member's energy, and states its metering points and their files", () =>
  withOakRoad(async ({ load, bill, setMembers }) => {
    setMembers([holding("AT1", "2026-01-01"), holding("AT3", null, "2027-01-01")], [holding("AT2")]);
    await load(shared(JANUARY, 10), "january.csv");
    await load(shared(FEBRUARY, 10), "february.csv");
    const [buyer, seller] = await bill(JANUARY);
    const [fromMs, toMs] = JANUARY.map(Date.parse);
    assert.equal(buyer.prices, [
      { kind: "local", priceMicroCoins: 200_000, wh: 10_000, microCoins: "2000000" },
    ]);
    assert.equal(seller.prices, [
      { kind: "sold", isSale: true, priceMicroCoins: 100_000, wh: -10_000, microCoins: "-1000000" },
    ]);
    const { meteredWh, gapWh, totalCents, dueCents, stays } = buyer.figures;
    assert.equal(
      [meteredWh, gapWh, totalCents, dueCents, seller.figures.dueCents],
      [10_000, 0, 200, 200, -100],
    );
    assert.equal(stays, [{ point: "AT1", fromMs, toMs }]);
    assert.equal(buyer.operator.points, [{ point: "AT1", direction: "consumption", wh: 10_000 }]);
    assert.equal([namesOf(buyer), buyer.operator.doubts], [["january.csv"], []]);
  }));

test("a first bill opens with what was paid in advance, and lists the payments of its own time", () =>
  withOakRoad(async ({ data, load, bill }) => {
    const payments = [
      ["2026-12-31", 1],
      ["2027-01-01", 20],
      ["2027-02-01", 400],
    ];
    writeIn(
      data,
      "accounts/payments/1.json",
      payments.map(([date, cents]) => storedPayment(date, cents)),
    );
    await load(months(JANUARY));
    const [{ figures }] = await bill(JANUARY, BUYER);
    assert.equal(
      [figures.openingCents, figures.payments.map(({ cents }) => cents), figures.dueCents],
      [-1, [-20], 179],
    );
  }));

test("a correction lists the payments of its time after that time was closed", () =>
  withOakRoad(async ({ data, load, bill, planBills }) => {
    writeIn(data, "accounts/payments/1.json", [storedPayment("2027-01-10", 20)]);
    await load(months(JANUARY, FEBRUARY, MARCH));
    await bill(MARCH, BUYER);
    await load(shared(JANUARY, 20));
    const { bills } = await planBills(JANUARY, { ...BUYER, corrects: true });
    assert.equal(
      bills.map(({ bill }) => bill.figures.dueCents),
      [380, 580, 780],
    );
  }));

test("only a price that a bill needs must be set, and a run warns of a loss", () =>
  withOakRoad(async ({ load, bill, planBills, setSettings }) => {
    await load(months(JANUARY));
    const warningsWith = async (sellerPrice) => {
      setSettings({ sellerPrice });
      return (await planBills(JANUARY, BUYER)).preview.warnings.join();
    };
    assert.equal([await warningsWith(undefined), await warningsWith("0.20")], ["", ""]);
    assert.match(await warningsWith("0.21"), /makes a loss/);
    await bill(JANUARY, BUYER);
    assert.is(await warningsWith("0.21"), "");
    setSettings({ sellerPrice: undefined });
    const { detail } = await failsWith(() => planBills(JANUARY), "COMMUNITY_NO_PRICE");
    assert.match(detail.why, /no sellerPrice from 2027-01-01 to 2027-01-31/);
  }));

test("bills cover whole days that have ended", () =>
  withOakRoad(async ({ load, planBills }) => {
    const yesterday = ["2027-06-19", "2027-06-20"];
    await load(shared(yesterday, 1));
    await planBills(yesterday);
    for (const dates of [
      ["2027-06-19", "2027-06-21"],
      ["2027-06-19T00:15Z", "2027-06-20"],
      ["2027-06-18", "2027-06-19T00:15Z"],
    ])
      await failsWith(() => planBills(dates), "COMMUNITY_PERIOD");
  }));

test("missing values prevent the bills, and the refusal names five faults at most", () =>
  withOakRoad(async ({ planBills, setMembers }) => {
    for (const [count, end] of [
      [1, /^[^;]*P0 [^;]*$/],
      [5, /P4 [^;]*$/],
      [7, /P4 [^;]*; and 2 more$/],
    ]) {
      setMembers(Array.from({ length: count }, (_, at) => holding(`P${at}`)));
      assert.match((await failsWith(() => planBills(JANUARY), "COMMUNITY_INCOMPLETE")).detail.why, end);
    }
  }));

test("the first run also bills the earlier months, and its totals are those of its own period", () =>
  withOakRoad(async ({ load, planBills }) => {
    await load(months(["2027-01-15", "2027-02-01"], FEBRUARY, MARCH));
    const { bills, preview } = await planBills(MARCH);
    assert.equal(startsOf(bills), ["01-15", "01-15", "02-01", "02-01", "03-01", "03-01"]);
    assert.equal(preview.check, { billedCents: 100, ledgerCents: 100, billRoundingCents: 0, unbilledWh: 0 });
    assert.equal([preview.warnings, preview.unbilledBefore], [[], null]);
    const { allocation } = (await planBills(MARCH, BUYER)).preview;
    assert.equal(allocation, { boughtWh: 10_000, soldWh: 10_000, billedBoughtWh: 10_000, billedSoldWh: 0 });
  }));

test("a later run only warns of the members' imported days before the first bills", () =>
  withOakRoad(async ({ load, bill, planBills, setMembers }) => {
    await load(months(MARCH, APRIL));
    await bill(MARCH);
    await load([...shared(JANUARY, 0), ...months(FEBRUARY)]);
    const since = async (day) => {
      setMembers([holding("AT1", day)], [holding("AT2", day)]);
      const { bills, preview } = await planBills(APRIL, BUYER);
      return `${startsOf(bills)} ${preview.warnings}`;
    };
    assert.match(
      await since("2027-02-01"),
      /^04-01 the imported energy from 2027-02-01 to 2027-02-28 has no bills/,
    );
    assert.is(await since("2027-03-01"), "04-01 ");
  }));

test("a member who is added late also gets bills for the periods that the others have bills for", () =>
  withOakRoad(async ({ load, bill, planBills, setMembers }) => {
    await load(months(JANUARY, FEBRUARY, MARCH));
    await bill(FEBRUARY, BUYER);
    for (const [from, expected] of [
      [null, ["01-01", "02-01", "03-01"]],
      ["2027-02-01", ["02-01", "03-01"]],
    ]) {
      setMembers([holding("AT1")], [holding("AT2", from)]);
      assert.equal(startsOf((await planBills(MARCH, { named: ["2"] })).bills), expected);
    }
  }));

test("doubtful values make the bills wait for a decision, which they then state", () =>
  withOakRoad(async ({ load, bill, planBills }) => {
    await load(shared(JANUARY, 10, { sold: 11, ...PROVISIONAL }));
    assert.equal(await doubtsOf(planBills(JANUARY)), [
      "0001 provisional 01-01 10000",
      "0001 imbalance 01-01 10000",
      "0002 provisional 01-01 11000",
      "0002 imbalance 01-01 11000",
    ]);
    assert.equal(await bill(JANUARY), []);
    const [{ operator, doubts }] = await bill(JANUARY, { isAccepted: true });
    assert.equal(
      doubts.map(({ cause, cents }) => `${cause} ${cents}`),
      ["provisional 0", "imbalance 0"],
    );
    assert.equal(operator.doubts, ["provisional", "imbalance"]);
    assert.equal(await bill(JANUARY), []);
  }));

test("another member's provisional values do not prevent a bill", () =>
  withOakRoad(async ({ load, planBills }) => {
    await load([`AT1,${JANUARY},10,,`, `AT2,${JANUARY},,10,provisional`]);
    assert.equal((await planBills(JANUARY, BUYER)).bills[0].bill.operator.doubts, []);
  }));

test("a bill that makes up for earlier ones states the files and the doubts of their time", () =>
  withOakRoad(async ({ load, bill, planBills }) => {
    await load(months(JANUARY, FEBRUARY, MARCH), "quarter.csv");
    await bill(FEBRUARY, BUYER);
    await load(shared(FEBRUARY, 12), "february.csv");
    assert.equal(namesOf((await planBills(MARCH, BUYER)).bills[0].bill), ["quarter.csv", "february.csv"]);
    await load(shared(JANUARY, 16, PROVISIONAL), "january.csv");
    assert.equal(await doubtsOf(planBills(MARCH, BUYER)), ["0001 provisional 01-01 16000"]);
    const [march] = await bill(MARCH, ACCEPTED);
    assert.equal([march.figures.totalCents, march.operator.doubts], [360, ["provisional"]]);
    assert.equal(namesOf(march), ["quarter.csv", "january.csv", "february.csv"]);
  }));

test("a cancellation needs no acceptance, and undoing it needs none for the values that were accepted", () =>
  withOakRoad(async ({ load, bill, planBills }) => {
    const cancelling = (cancels) => ({ ...BUYER, corrects: true, cancels });
    await load(shared(JANUARY, 10, PROVISIONAL));
    await bill(JANUARY, ACCEPTED);
    await bill(JANUARY, cancelling(1));
    assert.is((await planBills(JANUARY, cancelling(2))).bills[0].bill.figures.totalCents, 200);
    await load([...shared(JANUARY, 20, PROVISIONAL), ...months(FEBRUARY)]);
    assert.equal(await doubtsOf(planBills(JANUARY, cancelling(2))), ["0001 provisional 01-01 20000"]);
    assert.is((await planBills(FEBRUARY, BUYER)).bills[0].bill.figures.totalCents, 200);
  }));

test("a correction waits only for other values, and a bill whose values have become doubtful can be cancelled", () =>
  withOakRoad(async ({ load, bill, planBills, setSettings }) => {
    await load(shared(JANUARY, 10, PROVISIONAL));
    await bill(JANUARY, ACCEPTED);
    setSettings({ changes: [{ from: "2027-01-01", buyerPrice: "0.30" }] });
    const [{ bill: corrected }] = (await planBills(JANUARY, { ...BUYER, corrects: true })).bills;
    assert.equal([corrected.figures.totalCents, corrected.doubts.length], [300, 1]);
    await load(shared(JANUARY, 20, PROVISIONAL));
    const waiting = await planBills(JANUARY, { ...BUYER, corrects: true });
    assert.equal(
      [waiting.bills[0].standing, await doubtsOf(waiting)],
      ["outdated", ["0001 provisional 01-01 20000"]],
    );
    const { bills } = await planBills(JANUARY, { ...BUYER, corrects: true, cancels: 1 });
    assert.is(bills[0].bill.figures.totalCents, 0);
  }));

test("a bill whose values have become incomplete stays, and the next run compares it again", () =>
  withOakRoad(async ({ open, load, bill, planBills, setMembers }) => {
    await load(months(JANUARY, FEBRUARY));
    await bill(JANUARY);
    setMembers([holding("AT1"), holding("AT3", null, "2027-02-01")], [holding("AT2")]);
    const { warnings, differences } = (await planBills(JANUARY, { corrects: true })).preview;
    assert.match(warnings.join(), /from 2027-01-01 to 2027-01-31 are not compared .* AT3/);
    assert.match(differences.texts.join(), /^bill 1 of account 0001 cannot be compared .* AT3/);
    await bill(FEBRUARY);
    assert.equal(
      (await open()).issued.entries.map(({ basis }) => basis !== undefined),
      [true, true, false, true],
    );
  }));

test("a changed bill is compared again by the next run if its own file or a later one is lost", () =>
  withOakRoad(async ({ data, open, load, bill }) => {
    await load(months(JANUARY, FEBRUARY, MARCH, APRIL));
    await bill(MARCH);
    await load(shared(FEBRUARY, 20));
    const { entries } = (await open()).issued;
    rmSync(issuedBillPath(data, entries[0].hash));
    await bill(APRIL);
    assert.equal(
      (await open()).issued.entries.slice(-2).map(({ basis }) => basis !== undefined),
      [false, true],
    );
  }));

test("a time that the gateway's street has billed is left out and refused, and a later street bill is named", () =>
  withOakRoad(async ({ root, load, planBills }) => {
    const entry = storeBill(root, monthlyBill(2, 1_000, { number: 1 }));
    writeIn(root, "accounts/bills/issued-1.json", { chainId: "", bills: [entry] });
    writeIn(root, "genesis.cbor", "");
    await load(months(JANUARY, FEBRUARY, MARCH, APRIL));
    const { bills, preview } = await planBills(APRIL, BUYER);
    assert.equal(startsOf(bills), ["01-01", "03-01", "04-01"]);
    assert.match(preview.warnings.join(), /the street's bill 1 includes the ledger's charges/);
    await failsWith(() => planBills(FEBRUARY), "COMMUNITY_BILLED_TWICE");
  }));

test("a new price for an earlier time needs no new acceptance of its values, but one more Wh does", () =>
  withOakRoad(async ({ load, bill, planBills, setSettings }) => {
    await load([...shared(JANUARY, 10, PROVISIONAL), ...months(FEBRUARY)]);
    await bill(JANUARY, ACCEPTED);
    setSettings({ changes: [{ from: "2027-01-01", buyerPrice: "0.30" }] });
    assert.is((await planBills(FEBRUARY, BUYER)).bills[0].bill.figures.totalCents, 400);
    setSettings({});
    await load(shared(JANUARY, 15, PROVISIONAL));
    assert.equal(await doubtsOf(planBills(FEBRUARY, BUYER)), ["0001 provisional 01-01 15000"]);
  }));

test("doubtful energy that is worth less than 1.00 is billed as it is, and stated", () =>
  withOakRoad(async ({ load, bill, planBills }) => {
    await load([...shared(JANUARY, 5, PROVISIONAL), ...months(FEBRUARY)]);
    assert.equal(await doubtsOf(planBills(JANUARY)), ["0001 provisional 01-01 5000"]);
    const [seller] = await bill(JANUARY);
    const stated = ({ figures, doubts }) => [figures.totalCents, ...doubts.map((one) => one.decidedBy)];
    assert.equal(stated(seller), [-50, "threshold"]);

    // Only the difference is in question when a later bill makes up for other values.
    await bill(JANUARY, ACCEPTED);
    await load(shared(JANUARY, 9, PROVISIONAL));
    assert.equal(stated((await bill(FEBRUARY, BUYER))[0]), [280, "threshold"]);
  }));

test("a decision applies to one bill, even if a later bill has a doubt with the same figures", () =>
  withOakRoad(async ({ load, bill, planBills }) => {
    await load([...shared(JANUARY, 10, PROVISIONAL), ...months(FEBRUARY, MARCH)]);
    await bill(JANUARY, ACCEPTED);
    await load(shared(JANUARY, 20, PROVISIONAL));
    await bill(FEBRUARY, ACCEPTED);
    await load(shared(JANUARY, 10, PROVISIONAL));
    assert.equal(await doubtsOf(planBills(MARCH, BUYER)), ["0001 provisional 01-01 10000"]);
  }));

test.run();
