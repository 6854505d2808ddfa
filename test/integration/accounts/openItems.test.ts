/** A street's accounts after returns, moves, changed settings and pruning. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { hourAt, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { dated, euros, SETTINGS, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { memoryStatements } from "../../support/fakes/memoryStatements.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";

const returned = (day: string, cents: number, id: string) =>
  dated(day, entryOf(euros(cents), transactionOf(id, "<RtrInf/>")));

test("a debit and a payout that come back after the last bill are open again, and are settled", () =>
  withTreasurer(
    async ({ ok, sign, use, jumpTo, bills, order, pay, items, owed, configure, edso }) => {
      await configure(`${SETTINGS}dueDays: 1\n`);
      await use("2026-06-30", { dep2: 150, dep3: -250 });
      await jumpTo("2026-07-01");
      await bills("2 3 --from 2026-06 --to 2026-07");
      const debits = await order("debits");
      const payouts = await order("payouts");
      const debit = debits.orders[0]!;
      const payout = payouts.orders[0]!;
      await use("2026-07-02", { dep2: 10 });
      await pay(dated("2026-07-02", [...debits.entries, ...payouts.entries].join("")));
      await sign("admin revoke dep2", 4);
      await jumpTo("2026-07-03");
      const [last] = await bills("2 3 --from 2026-07-01 --to 2026-07-03");
      await pay(returned("2026-07-03", -debit.cents, debit.id));
      await pay(returned("2026-07-03", payout.cents, payout.id));
      const buyer = await items("2");
      const seller = await items("3");
      assert.equal(
        [buyer.billedCents, seller.billedCents],
        [debit.cents + last!.figures.totalCents, -payout.cents],
      );
      assert.equal([buyer.billedCents, seller.billedCents], owed().slice(0, 2));
      assert.equal(
        buyer.items.filter(({ openCents }) => openCents !== 0).map(({ id }) => id),
        ["bill-1", "bill-3"],
      );
      assert.equal([buyer.orders[0]?.state, seller.orders[0]?.state], ["returned", "returned"]);
      assert.match(await ok("books items"), /bill 1 +due 2026-07-02/);
      assert.is(JSON.parse(await ok("sepa debits --json")).batch.orders[0].cents, last!.figures.totalCents);

      const again = [await order("debits --retry"), await order("payouts --retry")];
      assert.equal(
        again.map(({ total }) => total),
        [euros(buyer.billedCents), euros(payout.cents)],
      );
      await jumpTo("2026-07-06");
      // The former household also pays by transfer, so it gets one more document.
      const transfer = entryOf("5.00", transactionOf(last!.terms!.reference));
      await pay(dated("2026-07-06", [...again.flatMap(({ entries }) => entries), transfer].join("")));
      assert.equal([(await items("2")).billedCents, (await items("2")).balanceCents], [0, -500]);
      await jumpTo("2026-07-07");
      const [refund] = await bills("2 --from 2026-07-06 --to 2026-07-07");
      assert.equal([refund?.figures.openingCents, refund?.figures.dueCents], [last!.figures.dueCents, -500]);
      assert.is((await order("payouts")).total, "5.00");
      assert.match(
        (await edso("sepa cancel 3 --yes".split(" "))).error,
        /account 0002 is already\s+recorded/,
      );
    },
    { from: "2026-06-29", until: "2026-06-29 02:00" },
  ));

test("each period keeps its own tax rate and time zone, and a period that was left out is billed", () =>
  withTreasurer(
    async ({ ok, sign, bills, configure }) => {
      const rates = (all: Awaited<ReturnType<typeof bills>>) =>
        all.filter(({ standing }) => standing === "new").map(({ figures }) => figures.taxes[0]?.percent);
      await configure(`${SETTINGS}taxPercent: { usual: 10 }\n`);
      await bills("--all --from 2026-03 --to 2026-04");
      await configure(
        `${SETTINGS}taxPercent: { usual: 20 }\nchanges: [{ from: 2026-04-03, taxPercent: { usual: 25 } }]\n`,
      );
      await sign("tariff set --time-zone Europe/Vienna", 2);
      await ok("street recipient 2 --name Household --address Elsewhere");
      const corrected = await bills("--all --correct --from 2026-03 --to 2026-04");
      assert.equal([rates(corrected), corrected[1]?.style.timeZone], [[10], "UTC"]);

      const april = await bills("2 --from 2026-04-02 --to 2026-04-04");
      assert.equal(rates(april), [20, 20, 25]);
      for (const [at, { figures }] of april.entries()) {
        const before = (april[at - 1] ?? corrected[1])?.figures;
        assert.equal([figures.fromMs, figures.openingCents], [before?.toMs, before?.dueCents]);
      }
      await configure(`${SETTINGS}changes: [{ from: 2026-01-01, taxPercent: { usual: 13 } }]\n`);
      assert.equal(rates(await bills("2 --correct --from 2026-03 --to 2026-04")), [13]);
    },
    { from: "2026-03-31", until: "2026-04-04 04:00", tariff: { timeZone: "UTC" } },
  ));

test("a debt in crowns is billed in crowns, and is converted once before it is collected in euros", () =>
  withTreasurer(
    async ({ ok, edso, sign, jumpTo, bills, order, pay, items, owed, configure }) => {
      await sign(
        "tariff set --from 2026-12-02 --currency EUR --supplier-sells 0.28 --supplier-buys 0.08 --trade 0.16",
        2,
      );
      const [crowns] = await bills("2 --from 2026-11 --to 2026-12");
      assert.is(crowns?.style.currency, "CZK");
      await jumpTo("2026-12-03");
      assert.match(await ok("sepa debits"), "not in euros");
      const december = "2 --from 2026-12-01 --to 2026-12-03";
      assert.match((await edso(`bill ${december} --draft`.split(" "))).error, "BILL_CURRENCY");
      await configure(
        `${SETTINGS}dueDays: 0\nchanges: [{ from: 2026-12-02, formerCurrency: CZK, exchangeRate: 25 }]\n`,
      );
      await pay(`date,amount,currency,reference\n2026-12-01,50.00,CZK,${crowns?.terms?.reference}\n`);
      const [lastInCrowns, first] = await bills(december);
      const debt = lastInCrowns!.figures.dueCents;
      assert.equal([lastInCrowns?.style.currency, first?.style.currency], ["CZK", "EUR"]);
      assert.equal([first?.converted?.cents, first?.figures.openingCents], [debt, Math.round(debt / 25)]);
      const due = Math.round(debt / 25) + first!.figures.totalCents - 200;
      assert.is((await items("2")).billedCents, due);
      const debits = await order("debits");
      assert.is(debits.total, euros(due));
      await jumpTo(debits.day);
      await pay(dated(debits.day, debits.entries.join("")));
      assert.equal([(await items("2")).balanceCents, owed()[0]], [0, 0]);
    },
    {
      from: "2026-11-29",
      until: "2026-12-01 06:00",
      tariff: { currency: "CZK", supplierSells: "7", supplierBuys: "2", trade: "4", periods: undefined },
    },
  ));

test("a fee and adjustments are taxed lines, and reach the ledger with the payment", () =>
  withTreasurer(
    async ({ ok, sign, use, jumpTo, bills, order, pay, owed, configure, directory }) => {
      await configure(`${SETTINGS}dueDays: 0\ntaxPercent: { usual: 20 }\nmemberFee: 3.00\n`);
      await sign("tariff set --from 2026-06-22 --supplier-sells 0.62", 2);
      await use("2026-06-23", { dep2: 100 });
      await jumpTo("2026-06-24");
      const period = "2 --from 2026-06-20 --to 2026-06-24";
      const [first] = await bills(period);
      const fee = first?.figures.lines.find(({ kind }) => kind === "member-fee");
      assert.equal([fee?.cents, fee?.taxPercent], [40, 20]);
      const said = (await ok(`bill ${period} --draft`)).replace(/\s+/g, " ");
      assert.match(
        said,
        /100\.0+ kWh of consumption and 0\.0+ kWh of generation were settled late.*account 0002/,
      );
      await ok("books adjust 2 --credit 5.00 --bill 1 --yes --text", "Wrong price");
      await ok("books adjust 2 --charge 1.20 --yes --text", "Key <b>");
      await jumpTo("2026-06-25");
      const [second] = await bills("2 --from 2026-06-24 --to 2026-06-25");
      assert.equal(
        second?.figures.lines.map(({ cents }) => cents),
        [10, -500, 120],
      );
      assert.equal(
        second?.figures.taxes.map(({ percent }) => percent),
        [20],
      );
      assert.is(second?.figures.dueCents, first!.figures.dueCents + 130 - 500);
      const debits = await order("debits");
      await jumpTo(debits.day);
      await pay(dated(debits.day, debits.entries.join("")));
      assert.is(owed()[0], 0);
      await jumpTo("2026-06-27");
      const all = await bills("2 --from 2026-06-20 --to 2026-06-27");
      assert.equal(
        all.map(({ standing }) => standing),
        ["issued", "issued", "new"],
      );
      assert.equal([all[2]?.figures.dueCents, all[2]?.figures.payments.length], [20, 1]);
      for (const { number } of all)
        assert.match(
          await ok(`street check-bill ${directory}/bills/0002-bill-${number}.json`),
          "matches the ledger",
        );
    },
    { from: "2026-06-20", until: "2026-06-20 02:00", tariff: { periods: undefined } },
  ));

test("issued bills, their open amounts and a correction of the address need no blocks", () =>
  withTreasurer(
    async ({ ok, edso, bills, items, state, directory, billed: { street } }) => {
      const period = "--all --from 2026-01-01 --to 2026-01-06";
      const issued = await bills(period);
      const head = state();
      const nextInterval = hourAt("2028-06-01");
      const modules = {
        context: street.context,
        store: memoryStore(street.gateway("dep1").storeDisk),
        statements: memoryStatements(),
        enrolled: { id: memberIdOfKey("dep1"), name: "dep1" },
      };
      await pruneOldest(
        modules as never,
        { ...head, nextInterval, height: head.height + nextInterval - head.nextInterval } as never,
      );
      assert.match(
        (await edso("bill 2 --draft --from 2026-01-06 --to 2026-01-07".split(" "))).error,
        "BOOKS_GONE",
      );
      const checked = join(directory, "checked.json");
      await writeFile(checked, JSON.stringify(issued[1]));
      assert.match((await edso(["street", "check-bill", checked])).error, /deputy's\s+gateway.*BOOKS_GONE/s);
      assert.equal(
        await bills(period),
        issued.map((bill) => ({ ...bill, standing: "issued" })),
      );
      assert.is((await items("2")).billedCents, issued[1]?.figures.dueCents);
      await ok("street recipient 2 --name Household --address Elsewhere");
      const correction = (await bills(`${period} --correct`))[1];
      assert.equal([correction?.corrects, correction?.figures], [2, issued[1]?.figures]);
    },
    { from: "2026-01-01", until: "2026-01-12", hoursPerBlock: 1 },
  ));

test.run();
