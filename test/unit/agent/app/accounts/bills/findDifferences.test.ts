/** The list of the bills that no longer match their inputs, and how the next bill settles it. A period has four days. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  differenceFindings,
  differenceList,
} from "../../../../../../agent/app/accounts/bills/differenceTexts.ts";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import {
  commitAdjustment,
  planAdjustment,
} from "../../../../../../agent/app/accounts/books/planAdjustment.ts";
import { accountItemsViews } from "../../../../../../agent/app/accounts/books/readBooks.ts";
import { planDetails } from "../../../../../../agent/app/accounts/planDetails.ts";
import { NO_BANK_DETAILS } from "../../../../../../agent/config/stored/bankDetailsFile.ts";
import { withChangingAccounts } from "../../../../../support/accounts/changingAccounts.ts";
import { adjustmentOf } from "../../../../../support/accounts/inventedAccounting.ts";
import {
  FEBRUARY,
  holding,
  JANUARY,
  shared,
  withOakRoad,
} from "../../../../../support/accounts/inventedCommunity.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const MEMBER = { holdings: [holding("AT1")], gateway: null };
const NEW_PRICE = { buyerPrice: "0.30", changeFrom: "2027-01-04" };

/** Bill 1 charges 40 kWh for 8.00, and bill 2 credits them for 4.00. */
const afterFirstBills = (use, yaml = "") =>
  withChangingAccounts("community", yaml, async (accounts) => {
    await accounts.bill(0);
    await use(accounts);
  });
const save = (accounts, typed) => accounts.commit((accounting) => planDetails(accounting, typed));
const linesOf = ({ figures }) => figures.lines.map(({ cents, taxPercent }) => `${cents} at ${taxPercent} %`);

async function listed({ open }, reach = "recent") {
  const differences = await (await open()).differences(reach);
  return differences.map(
    ({ bill, kind, cents, taxCents }) => `bill ${bill.number}: ${kind} ${cents}, VAT ${taxCents}`,
  );
}

test("a price from the middle of a billed period counts for its days, and a correction shows both prices", () =>
  afterFirstBills(async (accounts) => {
    await save(accounts, NEW_PRICE);
    assert.equal(await listed(accounts), ["bill 1: charges 100, VAT 0"]);

    const { lines } = documentOf((await accounts.bill(0, true)).bills[0].bill);
    assert.equal(
      lines.map(({ quantity, price, cents }) => ({ wh: quantity.wh, price: price.microCoins, cents })),
      [
        { wh: 30_000, price: 200_000, cents: 600 },
        { wh: 10_000, price: 300_000, cents: 300 },
      ],
    );
    assert.equal(await listed(accounts), []);
  }));

test("late VAT on net prices is taken back at the old rate and charged at the new one", () =>
  afterFirstBills(async (accounts) => {
    await save(accounts, { taxPercent: "20", changeFrom: "2027-01-01" });
    assert.equal(await listed(accounts), ["bill 1: charges 160, VAT 160"]);

    const { bills, preview } = await accounts.bill(1);
    assert.equal(linesOf(bills[0].bill), ["960 at 20 %", "960 at 20 %", "-800 at 0 %"]);
    assert.match(
      preview.differences.texts[0],
      "by +1.60 and its VAT by +1.60; a new bill of this run settles that",
    );
    assert.equal(preview.differences.periods, [{ from: "2027-01-01", to: "2027-01-05" }]);
    assert.not.match(preview.warnings.join(), "carry no VAT");
    assert.equal(await listed(accounts), []);
  }, "netPrices: true\n"));

test("a tax rate that changes no cent is neither listed nor put on the next bill", () =>
  afterFirstBills(async (accounts) => {
    await save(accounts, { taxPercent: "20.01", changeFrom: "2027-01-01" });
    assert.equal(await listed(accounts), []);
    assert.equal(linesOf((await accounts.bill(1)).bills[0].bill), ["800 at 20.01 %"]);
  }, "taxPercent: { usual: 20 }\n"));

test("an undone opening balance leaves the balance and the open items with the next bill", () =>
  withChangingAccounts("community", "", async (accounts) => {
    await accounts.change("0001", { member: { ...MEMBER, openingBalance: "1200" } });
    const entry = await accounts.lastEntry();
    await accounts.bill(0);
    await accounts.undo(entry);
    assert.equal(await listed(accounts), ["bill 1: opening-balance -120000, VAT 0"]);

    await accounts.bill(1);
    await accounts.bill(2);
    assert.is((await accountItemsViews(await accounts.open(), ["0001"]))[0].billedCents, 2_400);
    assert.equal(await listed(accounts), []);
  }));

test("a member who has left gets a bill for a changed opening balance alone", () =>
  withChangingAccounts("community", "", async (accounts) => {
    await accounts.change("0003", { member: { holdings: [], gateway: null, openingBalance: "5" } });
    await accounts.bill(0);
    await accounts.change("0003", { member: { holdings: [], gateway: null } });
    await accounts.bill(1);
    assert.is((await accounts.totals())["0003"], 0);
  }));

test("a price without a day leaves the issued bills, until a day alone dates it back", () =>
  afterFirstBills(async (accounts) => {
    await failsWith(() => save(accounts, { changeFrom: "2027-01-01" }), "ENTRY_INVALID");
    await save(accounts, { taxPercent: "10", changeFrom: "2027-01-03" });
    await accounts.bill(0, true);
    await save(accounts, { buyerPrice: "0.02" });
    assert.equal(await listed(accounts), []);

    // The tax rate was meant for its own day, so only the price is dated back.
    await save(accounts, { changeFrom: "2027-01-01" });
    assert.equal(await listed(accounts), ["bill 3: charges -720, VAT -33"]);
  }));

test("two undated prices can be undone in turn, each after a bill", () =>
  afterFirstBills(async (accounts) => {
    const entries = [];
    for (const [at, buyerPrice] of ["0.30", "0.40"].entries()) {
      await save(accounts, { buyerPrice });
      entries.unshift(await accounts.lastEntry());
      await accounts.bill(at + 1);
    }
    await accounts.undo(entries[0]);
    assert.equal(await listed(accounts), ["bill 5: charges -400, VAT 0"]);
    await accounts.undo(entries[1]);
    assert.equal(await listed(accounts), ["bill 3: charges -400, VAT 0", "bill 5: charges -800, VAT 0"]);
  }));

test("a dated change that is removed from bill.yaml no longer applies to its bills", () =>
  afterFirstBills(async (accounts) => {
    accounts.setYaml(accounts.yaml().replace(/changes.*/, ""));
    assert.equal(await listed(accounts), ["bill 1: charges -400, VAT 0"]);
  }, "changes: [{ from: 2027-01-01, buyerPrice: 0.30 }]\n"));

test("a cancelled bill stays uncharged when its values change, and says so", () =>
  afterFirstBills(async (accounts) => {
    await accounts.undo("bill-1");
    assert.equal(await listed(accounts), []);
    await accounts.load(0, 4, 12);
    assert.equal(await listed(accounts), ["bill 3: cancelled 0, VAT 0", "bill 2: charges -80, VAT 0"]);

    const [{ number, totalCents, isCancelled }] = (await accounts.bill(0, true)).preview.bills;
    assert.equal({ totalCents, isCancelled }, { totalCents: 0, isCancelled: true });
    await accounts.undo(`bill-${number}`);
    assert.is((await accounts.totals())["0001"], 960);
  }));

test("a tax status that changes no amount is listed until the bill is corrected", () =>
  afterFirstBills(async (accounts) => {
    await accounts.change("0002", {
      bank: { ...NO_BANK_DETAILS, taxStatus: "exempt", taxFrom: "2027-01-01" },
    });
    assert.equal(await listed(accounts), ["bill 2: tax-status 0, VAT 0"]);
    await accounts.bill(1);
    assert.equal(await listed(accounts, "all"), ["bill 2: tax-status 0, VAT 0"]);
    await accounts.bill(0, true);
    assert.equal(await listed(accounts), []);
  }));

const TAXABLE = {
  bank: { ...NO_BANK_DETAILS, taxStatus: "taxable", taxFrom: "2027-01-04", taxNumber: "ATU1" },
};
const TAX = "taxPercent: { usual: 25 }\n";
const salesOf = ({ bills }) =>
  bills
    .filter(({ bill }) => bill.account === "0002")
    .map(({ bill }) => [bill.taxDetails.status, bill.taxDetails.recipientNumber, ...linesOf(bill)]);

for (const kind of ["community", "street"]) {
  test(`in a ${kind}, a seller's new bill ends where its tax status changes, and a buyer's does not`, () =>
    withChangingAccounts(kind, TAX, async (accounts) => {
      for (const account of ["0001", "0002"]) await accounts.change(account, TAXABLE);
      const plan = await accounts.bill(0);
      assert.equal(salesOf(plan), [
        ["private", "", "-300 at 0 %"],
        ["taxable", "ATU1", "-100 at 25 %"],
      ]);
      assert.equal([plan.bills.length, await listed(accounts, "all")], [3, []]);
    }));

  test(`in a ${kind}, a tax status from the middle of a billed period counts for its days`, () =>
    withChangingAccounts(kind, TAX, async (accounts) => {
      await accounts.bill(0);
      await accounts.change("0002", TAXABLE);
      assert.equal(await listed(accounts), ["bill 2: charges 0, VAT 20"]);
      assert.equal(salesOf(await accounts.bill(0, true)), [
        ["taxable", "ATU1", "-300 at 0 %", "-100 at 25 %"],
      ]);
      assert.equal(await listed(accounts, "all"), []);
      assert.equal(
        (await accounts.bill(0)).bills.map(({ standing }) => standing),
        ["issued", "issued"],
      );
    }));
}

test("a tax status is not settled again after an earlier release's adjustment of the bill's sales", () =>
  afterFirstBills(async (accounts) => {
    await accounts.change("0002", TAXABLE);
    const earlier = { account: "0002", forBill: 2, isSale: true, isAdditional: true };
    await commitAdjustment(await accounts.open(), adjustmentOf(0, -25, earlier));
    assert.equal(await listed(accounts), []);
  }, TAX));

test("only an adjustment of an earlier release takes the place of a change within a bill's period", () =>
  afterFirstBills(async (accounts) => {
    await save(accounts, NEW_PRICE);
    const request = { account: "0001", amount: 1_000_000n, text: "Key", isSale: false, forBill: 1 };
    await accounts.commit((accounting) => planAdjustment(accounting, request));
    assert.equal(await listed(accounts), ["bill 1: charges 100, VAT 0"]);
    await commitAdjustment(await accounts.open(), adjustmentOf(0, 100, { forBill: 1 }));
    assert.equal(await listed(accounts), []);
  }));

test("a member whose details are erased stays in the list, because the next run bills the change", () =>
  withChangingAccounts("community", "", async (accounts) => {
    await accounts.change("0001", { tenant: { name: "Ada", address: "1 Oak Road" } });
    await accounts.bill(0);
    await save(accounts, NEW_PRICE);
    await accounts.change("0001", { tenant: null });
    assert.is((await listed(accounts)).length, 1);
  }));

test("the advice names a bill by its printed number", () =>
  afterFirstBills(async (accounts) => {
    await accounts.undo("bill-2027-001");
    await accounts.load(0, 4, 12);
    const [{ commands }] = await differenceFindings(await accounts.open());
    assert.equal(commands, ["edso books undo bill-2027-003"]);

    await save(accounts, { buyerPrice: "0.30" });
    await accounts.bill(0, true);
    assert.match((await accounts.bill(0, true)).preview.warnings.join(), "bill 2027-004, 2027-005 keeps");
    const { warnings } = (await accounts.bill(1)).preview;
    assert.match(warnings.join(), "bill 2027-006 has other prices or tax rates than bill 2027-004");

    const overlapping = async (accounting) =>
      accounting.planBills({ period: accounting.periodOf({ from: "2027-01-01", to: "2027-01-03" }) });
    const { detail } = await failsWith(() => accounts.commit(overlapping), "BILL_OVERLAPS");
    assert.match(detail.why, "bill 2027-004 of account 0001");
  }, "yearlyNumbers: YYYY-001\n"));

test("a street leaves out a period whose blocks are pruned", () =>
  withChangingAccounts("street", "", async (accounts) => {
    await accounts.bill(0);
    await save(accounts, { taxPercent: "20", changeFrom: "2027-01-03" });
    assert.equal(await listed(accounts), ["bill 1: charges 0, VAT 100"]);
    assert.equal(await listed({ open: () => accounts.open({ pruned: 2 }) }, "all"), []);
  }));

test("a monthly total cannot be divided at a change, which concerns only the account whose price changes", () =>
  withOakRoad(async (world) => {
    await world.load([...shared(JANUARY, 100), ...shared(FEBRUARY, 100)]);
    await world.bill(JANUARY);
    world.setSettings({ changes: [{ from: "2027-01-16", buyerPrice: "0.30" }] });
    await world.bill(FEBRUARY);

    const { texts, periods } = differenceList(await (await world.open()).differences("recent"));
    assert.equal({ entries: texts.length, periods }, { entries: 1, periods: [] });
    assert.match(texts[0], /^bill 1 of account 0001 cannot be compared .* has only a total/);
  }));

test("a bill that is too old for the next one to settle is listed only in the review", () =>
  withOakRoad(async (world) => {
    const old = ["2025-01-01", "2025-02-01"];
    const since = ["2025-02-01", "2027-02-01"];
    await world.load([...shared(old, 100), ...shared(since, 100)]);
    await world.bill(old);
    await world.bill(since);
    await world.load(shared(old, 110), "corrected.csv");

    assert.equal(await listed(world), []);
    const { texts } = differenceList(await (await world.open()).differences("all"));
    assert.match(
      texts[0],
      "by +2.00 and its VAT by 0.00; correct the bill, because no later bill settles that",
    );
  }));

test.run();
