/** Compares the bills and reports of a street in which a reading is late with those of a punctual twin. */

import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { documentOf } from "../../../agent/app/accounts/bills/documentOf.ts";
import { issueBills } from "../../../agent/app/accounts/bills/issueBills.ts";
import { differencesIn } from "../../../agent/app/accounts/street/billedBlocks.ts";
import { streetAccounting } from "../../../agent/app/accounts/street/streetAccounting.ts";
import { readStreetAccounts } from "../../../agent/app/accounts/street/streetAccounts.ts";
import { agentSource } from "../../../agent/app/ledger/source.ts";
import { parseLineRef } from "../../../agent/core/ledger/reports/lineRef.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { updateTotals } from "../../../agent/history/totals/updateTotals.ts";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { hourAt, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { dated, euros, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { dashboardQueries } from "../../support/accounts/dashboardQueries.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

const day = (number) => `2026-03-0${number}`;
const days = (from, to) => `--from ${day(from)} --to ${day(to)}`;
/** The last hour of 2 March. Its late reading arrives with the first block of 3 March. */
const HOUR = `${day(2)} 23:00`;
/** In that hour, dep2 uses 3 kWh and generates 1 kWh, and dep3 has 4 kWh to sell. */
const planted = { [`dep2 ${hourAt(HOUR)}`]: [1_000, 3_000], [`dep3 ${hourAt(HOUR)}`]: [4_000, 0] };
const PUNCTUAL = { from: day(1), until: day(5), planted };
const LATE = { ...PUNCTUAL, late: HOUR };

const chargesOf = (bills) =>
  bills.map(({ account, figures }) => [account, figures.lines, figures.dueMicroCoins]);
const closingsOf = async ({ ok }) =>
  JSON.parse(await ok("dues --month 2026-03 --json")).accounts.map(({ name, closing }) => [name, closing]);
const summaryOf = async ({ ok }, member) =>
  JSON.parse(await ok(`statement --summary ${days(1, 5)} --member ${member} --json`));

async function checked({ edso, directory }, { standing: _, ...bill }) {
  await writeFile(join(directory, "checked.json"), JSON.stringify(bill));
  return edso(["street", "check-bill", join(directory, "checked.json")]);
}

/** Pays a bill, which also posts what the bills have beyond the ledger. */
function payBill({ pay }, { figures, terms }) {
  return pay(dated(day(5), entryOf(euros(figures.dueCents), transactionOf(terms.reference))));
}

async function accountingOf({ billed, directory }) {
  const agent = agentClient(join(directory, "agent.sock"));
  const place = { context: billed.street.context, dataDirectory: directory, env: {}, nowMs: Date.now };
  return streetAccounting(await readStreetAccounts({ ...place, agent, ledger: agentSource(agent) }));
}

/** Issues the bill of account 1 in the form of release 0.5.0. */
async function issuedEarlier(treasurer, billedDays) {
  const accounting = await accountingOf(treasurer);
  const period = accounting.periodOf(billedDays);
  const [{ bill }] = (await accounting.planBills({ period, named: ["1"], corrects: false })).bills;
  const { finalSettlement: _, ...earlier } = bill;
  await issueBills(accounting, bill.ledger.chainId, [{ standing: "new", bill: earlier }]);
  return earlier;
}

const twin = {};
test.before(() =>
  withTreasurer(async (treasurer) => {
    const bills = await treasurer.bills(`--all ${days(1, 5)}`);
    const summaries = [await summaryOf(treasurer, "dep2"), await summaryOf(treasurer, "dep3")];
    Object.assign(twin, { bills, summaries, dues: await closingsOf(treasurer) });
    await payBill(treasurer, bills[1]);
    Object.assign(twin, { paidDues: await closingsOf(treasurer), owed: treasurer.owed() });
  }, PUNCTUAL),
);

test("bills, dues and statements are those of a punctual street, also after the posting", () =>
  withTreasurer(async (treasurer) => {
    const bills = await treasurer.bills(`--all ${days(1, 5)}`);
    assert.equal(chargesOf(bills), chargesOf(twin.bills));
    assert.equal(await closingsOf(treasurer), twin.dues, "the supplier's account is right too");
    for (const [at, member] of ["dep2", "dep3"].entries()) {
      const { microCoins, energyWh, closingMicroCoins, differencesMicroCoins } = await summaryOf(
        treasurer,
        member,
      );
      const punctual = twin.summaries[at];
      assert.equal({ correction: "0", ...microCoins }, { correction: "0", ...punctual.microCoins });
      assert.equal(energyWh, punctual.energyWh);
      assert.is(BigInt(closingMicroCoins), treasurer.state().money.accounts.get(memberIdOfKey(member)));
      assert.is(
        BigInt(closingMicroCoins) + BigInt(differencesMicroCoins),
        BigInt(punctual.closingMicroCoins),
      );
    }

    const dashboard = dashboardQueries(treasurer.billed, treasurer.directory, "dep2", []).queries;
    const arrival = { from: hourAt(day(3)), to: hourAt(day(3)) + 1 };
    const shown = (await dashboard.lines(arrival)).lines.find(({ cause }) => cause === "own-reading");
    assert.equal((await dashboard.proof(parseLineRef(shown.reference))).line, shown);

    assert.not.equal(treasurer.owed()[1], twin.owed[1]);
    await payBill(treasurer, bills[1]);
    assert.equal(treasurer.owed(), twin.owed, "the posting brings the differences to the ledger");
    assert.equal(await closingsOf(treasurer), twin.paidDues, "the dues do not count them twice");

    await treasurer.jumpTo(day(6));
    const next = await treasurer.bills(`2 ${days(5, 6)}`);
    assert.equal(
      next.map(({ figures, offLedgerMicroCoins }) => [figures.lines, figures.dueCents, offLedgerMicroCoins]),
      [[[], 0, undefined]],
    );
  }, LATE));

test("a statement's text gives the total and the balance of the punctual street's bill", () =>
  withTreasurer(async ({ billed, directory }) => {
    const home = join(directory, "home");
    await mkdir(home);
    const edso = await billed.serve(home, "dep2");
    const owed = euros(twin.bills[1].figures.dueCents);
    for (const form of [[], ["--summary"]]) {
      const { out, error } = await edso(["statement", ...form, "--from", "2026-02-28"]);
      const text = (out + error).replace(/\s+/g, " ");
      assert.match(text, `this period come to -${owed} EUR`);
      assert.match(text, `Your current balance is -${owed} EUR`);
      assert.not.match(text, `closing balance -${owed}`);
    }
  }, LATE));

test("a provisional bill stays valid, and the next one says why its amount changed", () =>
  withTreasurer(async (treasurer) => {
    const { bills, ok, directory } = treasurer;
    const first = await bills(`--all ${days(1, 3)}`);
    assert.ok(first.every(({ finalSettlement }) => finalSettlement.isProvisional));
    assert.match(await readFile(join(directory, "bills", "all.html"), "utf8"), "This bill is provisional");

    const second = await bills(`--all ${days(3, 5)}`);
    const dueOf = (all) => all.map(({ figures }) => figures.dueMicroCoins);
    assert.equal(dueOf(second), dueOf(twin.bills));
    assert.ok(second.every(({ finalSettlement }) => !finalSettlement.isProvisional));
    assert.ok((await bills(`--all ${days(1, 3)} --correct`)).every(({ standing }) => standing === "issued"));

    const remarksOf = (bill, language) =>
      documentOf({ ...bill, style: { ...bill.style, language } }).remarks.join();
    assert.match(remarksOf(second[1], "en"), "your gateway reported late");
    assert.match(remarksOf(second[2], "en"), /neighbours arrived late.*changed the total by .*0\.\d\d/);
    assert.match(remarksOf(second[2], "de"), /Nachbarn kamen verspätet.*0,\d\d/);

    for (const bill of [first[1], second[1], second[2]])
      assert.match((await checked(treasurer, bill)).out, /matches the ledger.*revision 1/s);
    const { finalSettlement, ...withoutRevision } = second[2];
    assert.match((await checked(treasurer, withoutRevision)).error, /lines.*BILL_DIFFERS/s);
    const newer = { ...second[2], finalSettlement: { ...finalSettlement, revision: 2 } };
    assert.match((await checked(treasurer, newer)).error, /not checked.*BILL_NOT_CHECKED/s);

    const { lines } = JSON.parse(await ok(`statement ${days(2, 4)} --member dep3 --json`));
    const sold = lines.find(({ cause, kind }) => cause === "neighbour-reading" && kind === "sold");
    assert.equal([sold.interval, sold.bookedInterval], [hourAt(HOUR), hourAt(day(3))]);
    assert.match(
      await ok(`explain ${sold.reference}`),
      /a neighbour's reading arrived late.*reading from dep2/s,
    );
    assert.match(await ok(`statement ${days(2, 4)} --member dep3`), "final: neighbour's late reading");
  }, LATE));

test("a first bill opens with the differences of the time before it", () =>
  withTreasurer(async ({ bills }) => {
    for (const standing of ["new", "issued"])
      assert.equal(
        (await bills(`--all ${days(4, 5)}`)).map((bill) => [bill.standing, bill.figures.dueMicroCoins]),
        twin.bills.map(({ figures }) => [standing, figures.dueMicroCoins]),
      );

    // The differences were booked on 3 March, which still has no bill.
    await bills(`--all ${days(1, 2)}`);
    assert.equal(
      (await bills(`--all ${days(4, 5)} --correct`)).map((bill) => [
        bill.standing,
        bill.figures.dueMicroCoins,
      ]),
      twin.bills.map(({ figures }) => ["issued", figures.dueMicroCoins]),
    );
  }, LATE));

test("the daily totals name the blocks with an account's differences", () =>
  withTreasurer(async (treasurer) => {
    const accounting = await accountingOf(treasurer);
    const { source, context, head } = accounting.street.ledger;
    const files = new TotalsFiles(treasurer.directory);
    const ledger = { ...source, context, head: { height: head.height, base: 0 } };
    await updateTotals({
      ...ledger,
      files,
      self: "dep1",
      nextInterval: head.nextInterval,
      pace: async () => {},
    });

    const owed = async () => (await accounting.overview()).accounts.map(({ dueCents }) => dueCents);
    const punctual = twin.bills.map(({ figures }) => figures.dueCents);
    assert.equal(await owed(), punctual);

    // The second block is the first of 2 March. It has no difference, so nothing reads it.
    const { block } = source;
    Object.assign(source, {
      blocks: undefined,
      block: (at) => (at === 2 ? assert.unreachable() : block(at)),
    });
    const unconcerned = { keys: new Set(), from: hourAt(day(1)), to: head.nextInterval };
    assert.equal(await differencesIn(accounting.street, [unconcerned]), []);
  }, LATE));

test("a period that was billed without the final settlement is not repriced anywhere", () =>
  withTreasurer(
    async (treasurer) => {
      const { bills, ok, state } = treasurer;

      const received = [];
      const dashboard = dashboardQueries(treasurer.billed, treasurer.directory, "dep3", received);
      const shownDifferences = async () =>
        (await dashboard.sums([hourAt(day(1)), hourAt(day(4))])).periods[0].differences;
      assert.ok(await shownDifferences());

      // The home of account 1 has no difference in the hour.
      const earlier = await issuedEarlier(treasurer, { from: day(1), to: day(4) });
      assert.match(
        (await checked(treasurer, earlier)).out,
        /matches the ledger.*does not include the final/s,
      );

      const issued = await bills(`2 3 ${days(1, 4)}`);
      assert.ok(issued[0].figures.lines.some(({ kind }) => kind === "late"));
      assert.equal(
        (await bills(`2 3 ${days(1, 4)} --correct`)).map(({ standing }) => standing),
        ["issued", "issued"],
      );

      received.push(issued[1]);
      await treasurer.billed.nextBlock();
      assert.is(await shownDifferences(), undefined, "the dashboard follows a bill without a restart");

      const balances = ["dep2", "dep3"].map((name) => state().money.accounts.get(memberIdOfKey(name)));
      const next = await bills(`2 3 ${days(4, 5)}`);
      assert.equal(
        next.map(({ figures }) => -BigInt(figures.dueMicroCoins)),
        balances,
      );
      assert.equal(
        (await closingsOf(treasurer)).slice(1, 3).map(([, closing]) => BigInt(closing)),
        balances,
      );
      assert.is((await summaryOf(treasurer, "dep3")).differencesMicroCoins, undefined);
      assert.not.match(await ok(`statement ${days(1, 5)} --member dep2`), "final:");
    },
    { ...LATE, planted: { ...planted, [`dep1 ${hourAt(HOUR)}`]: [0, 0] } },
  ));

test("late energy before the start of the final settlement is a doubt of a bill that ends after it", () =>
  withTreasurer(
    async (treasurer) => {
      const { sign, use, jumpTo, ok } = treasurer;
      await sign("tariff set --from 2026-06-22 --supplier-sells 0.62", 2);
      await use("2026-06-23", { dep2: 100 });
      await jumpTo("2026-06-25");
      await issuedEarlier(treasurer, { from: "2026-06-20", to: "2026-06-24" });
      const { doubts } = JSON.parse(await ok("bill 2 --from 2026-06-20 --to 2026-06-25 --draft --json"));

      // A third of the outage had the price of 0.62 instead of 0.32, so the mean is about 0.42.
      const { proposedCents } = doubts.find(({ cause }) => cause === "late-price");
      assert.ok(Math.abs(proposedCents + 2_000) < 150, `${proposedCents}`);
    },
    { from: "2026-06-20", until: "2026-06-20 02:00" },
  ));

test("a late reading does not trade with one that arrived in a period that release 0.5.0 has billed", async () => {
  const from = `${day(2)} 20:00`;
  const seller = { name: "dep3", from, to: `${day(2)} 21:00` };
  const buyer = { name: "dep2", from, to: `${day(3)} 02:00` };
  const evening = { [`dep2 ${hourAt(from)}`]: [0, 3_000], [`dep3 ${hourAt(from)}`]: [1_000, 0] };

  const owed = [];
  for (const outages of [[seller], [seller, buyer]])
    await withTreasurer(
      async (treasurer) => {
        await issuedEarlier(treasurer, { from: day(1), to: day(3) });
        // The earlier bill has only the form of that release, and not its amounts, so its account is left out.
        const bills = await treasurer.bills(`2 3 4 5 6 ${days(3, 5)}`);
        owed.push(bills.map(({ figures }) => figures.dueMicroCoins));
      },
      { ...PUNCTUAL, planted: evening, outages },
    );
  assert.equal(owed[1], owed[0]);
});

/** Returns the transaction that gives the street another answer about sharing from a time on. */
function answered(sharing, from = day(3)) {
  const earliest = intervalIndex(hourAt(from));
  const policy = euroPolicy({ sharing }, { microgridId: "test-street", intervalMs: 3_600_000, earliest });
  const signed = signPolicy({ ...policy, version: 2 }, "grid-admin");
  return { [`${day(1)} 12:00`]: { kind: "policy", signed } };
}

test("energy that flowed in a community is on no bill, although it arrives afterwards", async () => {
  const charges = [];
  for (const plan of [PUNCTUAL, LATE])
    await withTreasurer(
      async ({ bills }) => {
        charges.push(chargesOf(await bills(`--all ${days(3, 5)}`)));
      },
      {
        ...plan,
        tariff: { sharing: "registered", supplierPaidBy: undefined },
        transactions: answered("joint"),
      },
    );
  assert.equal(charges[1], charges[0]);
});

test("the last bills reach to a community's first hour, and get what arrives after it", async () => {
  const start = `${day(3)} 02:00`;
  const plan = {
    from: day(1),
    until: day(4),
    planted: { [`dep2 ${hourAt(HOUR)}`]: [0, 10_000], [`dep3 ${hourAt(HOUR)}`]: [11_000, 0] },
    transactions: answered("registered", start),
  };
  const runs = [];
  for (const outages of [[], [{ name: "dep2", from: HOUR, to: `${day(3)} 05:00` }]])
    await withTreasurer(
      async (treasurer) => {
        if (outages.length > 0) await treasurer.ok(`books decide --all ${days(1, 3)} --accept --yes`);
        runs.push(await treasurer.bills(`2 3 ${days(1, 3)}`));
        const accounting = await accountingOf(treasurer);
        assert.is(
          (await accounting.issuedBills(accounting.periodOf({ from: day(1), to: day(3) }))).length,
          2,
        );
      },
      { ...plan, outages },
    );

  const [punctual, late] = runs;
  for (const [at, { figures }] of late.entries()) {
    assert.is(figures.toMs, hourAt(start) * 3_600_000);
    // Each decision is in whole cents.
    const { dueCents } = punctual[at].figures;
    assert.ok(Math.abs(figures.dueCents - dueCents) <= 1, `${figures.dueCents} against ${dueCents}`);
  }
  assert.ok(late[1].figures.lines.at(-1).isSale, "the seller's amount has the tax of a sale");
});

test("arrears of an hour are billed like a timely reading, cause no doubt, and are explained by their reading", () =>
  withTreasurer(
    async (treasurer) => {
      const { ok, bills } = treasurer;
      const all = await bills(`--all ${days(1, 5)}`);
      assert.equal(chargesOf(all), chargesOf(twin.bills));
      assert.equal(
        all.flatMap(({ doubts = [] }) => doubts),
        [],
      );
      assert.equal((await summaryOf(treasurer, "dep2")).energyWh, twin.summaries[0].energyWh);

      const { lines } = JSON.parse(await ok(`statement ${days(2, 4)} --member dep3 --json`));
      const { reference } = lines.find(({ cause }) => cause === "neighbour-reading");
      assert.match(await ok(`explain ${reference}`), /reading from dep2/);
    },
    { ...PUNCTUAL, unread: [{ name: "dep2", from: HOUR, to: `${day(3)} 00:00` }] },
  ));

test.run();
