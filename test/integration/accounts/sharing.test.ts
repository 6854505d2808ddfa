/** Bills a real ledger whose street changes its answer about sharing, by command and over HTTP. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { LedgerQueries } from "../../../agent/app/statements/ledgerQueries.ts";
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import { paidIn, withoutPostings } from "../../../agent/ui/home/dueAmounts.ts";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { type BilledStreet, HOUR_MS, hourAt, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { dated, euros, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

/** The street has not answered on 1 March, and each later answer lasts one day. */
const ANSWERS = ["unregistered", "registered", "joint"] as const satisfies TariffRequest["sharing"][];
const day = (number: number) => `2026-03-0${number}`;
const transactions = answered(...ANSWERS.map((sharing, at) => [at + 2, sharing] as const));
const PLAN = { from: day(1), until: day(5), tariff: { supplierPaidBy: "homes" }, transactions } as const;

test("each day is billed, warned of or refused by the answer that it had", () =>
  withTemporaryDirectory((directory) =>
    withBilledStreet(PLAN, async (billed) => {
      const run = await billed.serve(directory);
      await writeFile(join(directory, "bill.yaml"), "issuer: Elm Street\n");
      const out = join(directory, "out");
      const bill = (from: number, to: number, ...options: string[]) =>
        run(["bill", "--all", "--from", day(from), "--to", day(to), ...options]);
      const api = agentClient(join(directory, "agent.sock"));
      await withWebUi(billed.street, { api, directory }, async ({ manager }) => {
        const review = async (from: number, to: number) => {
          const change = { kind: "bills", days: { from: day(from), to: day(to) }, corrects: false };
          const { code, preview } = await manager.job("review", change);
          return code ?? preview.sharingWarnings;
        };
        assert.equal(
          [
            await review(1, 2),
            await review(2, 3),
            await review(1, 3),
            await review(3, 4),
            await review(2, 5),
          ],
          [["unanswered"], "BILL_UNREGISTERED", "BILL_UNREGISTERED", "BILL_REGISTERED", "BILL_REGISTERED"],
        );
        const refused = await bill(1, 5, "--out", out, "--yes");
        assert.match(refused.error, /from 2026-03-03.* to 2026-03-04.*edso community.*BILL_REGISTERED/s);
        assert.is(refused.exit, 65);

        assert.match(
          (await run(["dues", "--month", "2026-03"])).out,
          /note: the homes do not owe these amounts/,
        );

        const first = await bill(1, 2, "--out", out, "--yes");
        assert.match(first.error, /warning: the street had not said.*--sharing/s);
        assert.match((await bill(2, 3, "--out", out)).error, /pay\s+for\s+it\s+twice.*BOOKS_UNCONFIRMED/s);
        const { bills } = (await bill(2, 3, "--out", out, "--yes", "--json")).json() as BillsView;
        assert.ok(bills.length > 0 && bills.every(({ bill }) => bill.isUnregistered));
        assert.match(await readFile(join(out, "all.html"), "utf8"), "your supplier also bills this energy");
        assert.equal(await review(2, 3), [], "issued bills stay available");

        assert.equal(await review(4, 5), ["followsCommunity"]);
        const last = (await bill(4, 5, "--draft", "--json")).json() as BillsView;
        const starts = last.bills.map(({ bill }) => bill.figures.fromMs / HOUR_MS);
        assert.equal([...new Set(starts)], [hourAt(day(4))], "the registered day gets no bill");
        for (const { bill } of last.bills) {
          const before = bills.find((one) => one.bill.account === bill.account)?.bill;
          assert.is(
            BigInt(bill.figures.dueMicroCoins),
            BigInt(before?.figures.dueMicroCoins ?? 0) + chargesOf(bill),
            "the next bill does not charge it either",
          );
        }
      });
    }),
  ));

test("the first bills after a community open without its charges, and the ledger follows them", () =>
  withTreasurer(
    async ({ bills, pay, owed, ok, billed, directory }) => {
      const issued = await bills(`--all --from ${day(5)} --to ${day(6)}`);
      const starts = (account: string) =>
        issued.flatMap((bill) => (bill.account === account ? bill.figures.fromMs / HOUR_MS : []));
      assert.equal(starts("0002"), [hourAt(day(4)), hourAt(day(5))], "the first joint day is billed too");
      const own = issued.filter(({ account }) => account === "0002");
      assert.is(own[0]?.figures.openingCents, 0);
      assert.is(BigInt(own[1]?.figures.dueMicroCoins ?? 0), chargesOf(own[0]!) + chargesOf(own[1]!));
      assert.ok(BigInt(own[1]?.offLedgerMicroCoins ?? 0) < 0n, "the ledger has charged more");

      // The time before the community is billed afterwards, and the later bills then open with its balance.
      const earlier = await bills(`2 --from ${day(1)} --to ${day(2)}`);
      const charged = earlier.reduce((sum, bill) => sum + chargesOf(bill), 0n);
      assert.equal([earlier.length, BigInt(earlier[2]?.figures.dueMicroCoins ?? 0)], [3, charged]);

      const { figures, terms } = earlier[2]!;
      const listed = async () => /^ *0002 .*/m.exec(await ok("street households"))?.[0] ?? "";
      const whole = [0, hourAt(day(7))];
      const dashboard = () => dashboardOf(billed, directory, earlier);
      const leftOut = async () => (await dashboard().communityTrades(whole)).amounts[0];
      assert.match(await listed(), ` ${euros(figures.dueCents)}`);
      assert.is(await leftOut(), earlier[2]?.offLedgerMicroCoins);

      // The payment takes the community's time out of the ledger, so it must not be left out a second time.
      await pay(dated(day(6), entryOf(euros(figures.dueCents), transactionOf(terms?.reference ?? ""))));
      assert.is(owed()[0], 0);
      assert.not.match(await listed(), /\d\.\d\d/);
      assert.is(await leftOut(), "0");
      const withoutBills = await dashboardOf(billed, directory, []).communityTrades(whole);
      assert.equal([withoutBills.amounts, withoutBills.takenOut], [["0"], [earlier[2]?.offLedgerMicroCoins]]);

      // The household has paid its bill, and not the posting that came with the payment.
      const days = [hourAt(day(5)), hourAt(day(6)), hourAt(day(7))];
      const { amounts } = await dashboard().postings(days);
      const { periods } = await dashboard().sums(days);
      const paid = periods.map((sums, at) => paidIn(withoutPostings(sums, amounts[at]!)));
      assert.equal(paid, [0, figures.dueCents * 10_000]);
    },
    { ...PLAN, until: day(6) },
  ));

test("balances leave out a time as a community until it has bills, and a joint day's bill states its saving", () =>
  withTemporaryDirectory((directory) =>
    withBilledStreet(
      { ...PLAN, transactions: answered([2, "unregistered"], [4, "joint"]) },
      async (billed) => {
        const run = await billed.serve(directory);
        await writeFile(join(directory, "bill.yaml"), "issuer: Elm Street\n");
        const out = join(directory, "out");
        const billsOf = async (from: number, to: number, ...options: string[]) => {
          const days = ["--from", day(from), "--to", day(to)];
          const { bills } = (await run(["bill", "--all", ...days, ...options, "--json"])).json() as BillsView;
          return bills.map(({ bill }) => bill);
        };
        const early = await billsOf(1, 2, "--draft");
        const unregistered = await billsOf(2, 4, "--draft");
        const joint = await billsOf(4, 5, "--draft");
        const charged = (account: string, ...runs: (readonly Bill[])[]) =>
          runs.flat().reduce((sum, bill) => (bill.account === account ? sum + chargesOf(bill) : sum), 0n);
        const api = agentClient(join(directory, "agent.sock"));

        const edges = [0, hourAt(day(2)), hourAt(day(4)), hourAt(day(5))];
        assert.ok(charged("0002", unregistered) > 10_000n);
        const leftOut = async (bills: readonly Bill[]) =>
          (await dashboardOf(billed, directory, bills).communityTrades(edges)).amounts;
        assert.equal(await leftOut([]), ["0", `${-charged("0002", unregistered)}`, "0"]);

        await withWebUi(billed.street, { api, directory }, async ({ manager }) => {
          const assertOwed = async (unbillable: unknown, ...runs: (readonly Bill[])[]) => {
            const state = await manager.job("state", {});
            assert.equal(state.unbillable, unbillable);
            for (const { account, dueCents } of state.accounts)
              assert.is(dueCents, Math.round(Number(charged(account, ...runs)) / 10_000) + 0, account);
          };
          await assertOwed([{ from: day(2), to: day(4) }], early, joint);
          const issued = await billsOf(2, 4, "--out", out, "--yes");
          await assertOwed(undefined, early, unregistered, joint);
          assert.equal(await leftOut(issued), ["0", "0", "0"], "the household owes what was billed");
        });

        // A buyer saves the difference to the supplier's price of 0.32 on each kWh from a neighbour.
        const buyer = (await billsOf(4, 5, "--out", out, "--yes")).find(({ account }) => account === "0002")!;
        const bought = buyer.figures.lines.find(({ kind }) => kind === "local")!;
        assert.is(buyer.savedCents, Math.round((bought.wh * 320 - Number(bought.microCoins)) / 10_000));
        const sentence = `saved you €${euros(buyer.savedCents!)}, compared`;
        assert.match(await readFile(join(out, "all.html"), "utf8"), sentence);
        assert.ok([...early, ...unregistered].every(({ savedCents }) => savedCents === undefined));
      },
    ),
  ));

test("the posting of an earlier bill's adjustment does not make a later time as a community due", () =>
  withTreasurer(
    async ({ ok, bills, pay, billed, directory }) => {
      await ok(`books adjust 2 --charge 5 --text Repair --yes`);
      // A neighbour's posting is in the same block, and must not count.
      await ok(`books adjust 4 --charge 7 --text Repair --yes`);
      const issued = await bills(`2 4 --from ${day(1)} --to ${day(2)}`);
      const dashboard = () => dashboardOf(billed, directory, issued);
      const whole = [0, hourAt(day(7))];
      const { amounts } = await dashboard().communityTrades(whole);
      assert.ok(BigInt(amounts[0]!) < 0n);

      const { figures, terms } = issued[0]!;
      await pay(dated(day(5), entryOf(euros(figures.dueCents), transactionOf(terms?.reference ?? ""))));
      assert.equal((await dashboard().postings(whole)).amounts, ["-5000000"]);
      assert.equal((await dashboard().communityTrades(whole)).amounts, amounts);
    },
    { ...PLAN, transactions: answered([2, "unregistered"], [4, "joint"]) },
  ));

test("a time as a community is left out only once, also when bills are cancelled after a posting", () =>
  withTreasurer(
    async ({ ok, bills, pay, billed, directory }) => {
      const received: Bill[] = [];
      const issue = async (from: number) => {
        received.push(...(await bills(`2 --from ${day(from)} --to ${day(from + 1)}`)));
      };
      const cancel = async (from: number) => {
        await ok(`books undo bill-${received.at(-1)?.number} --yes`);
        await issue(from);
      };
      const post = (amount: string) =>
        pay(dated(day(5), entryOf(amount, transactionOf(received[0]?.terms?.reference ?? ""))));
      const days = [2, 3, 4].map((number) => hourAt(day(number)));
      const isLeftOut = async () =>
        (await dashboardOf(billed, directory, received).communityTrades(days)).amounts
          .map(Number)
          .map(Boolean);

      // The treasurer bills the first of two unregistered days by mistake.
      await issue(1);
      await issue(2);
      await cancel(2);
      assert.equal(await isLeftOut(), [true, true]);
      await post("1.00");
      assert.equal(await isLeftOut(), [false, true], "the posting has taken out the cancelled day");

      await issue(4);
      await post("2.00");
      await cancel(4);
      assert.equal(await isLeftOut(), [false, false], "the replaced bill's posting is still on the ledger");
    },
    { ...PLAN, transactions: answered([2, "unregistered"], [4, "joint"]) },
  ));

/** Returns the transactions with which each answer starts at the beginning of its day. */
function answered(...answers: readonly (readonly [day: number, TariffRequest["sharing"]])[]) {
  const entries = answers.map(([number, sharing], at) => {
    const earliest = intervalIndex(hourAt(day(number)));
    const policy = euroPolicy({ sharing }, { microgridId: "test-street", intervalMs: HOUR_MS, earliest });
    const signed = signPolicy({ ...policy, version: at + 2 }, "grid-admin");
    return [`${day(Math.min(number - 1, at + 1))} 12:00`, { kind: "policy", signed }] as const;
  });
  return Object.fromEntries(entries);
}

test("a joint day between the last bill and the community is billed, and its late energy is named", () =>
  withTreasurer(
    async ({ ok, bills }) => {
      await bills(`2 --from ${day(1)} --to ${day(2)}`);
      const words = `2 --from ${day(4)} --to ${day(5)}`;
      assert.match(
        (await ok(`bill ${words} --draft`)).replace(/\s+/g, " "),
        /no bill will include 0\.\d+ for late energy from 2026-03-02.23:00/,
      );
      assert.equal(
        (await bills(words)).map(({ figures }) => figures.fromMs / HOUR_MS),
        [hourAt(day(2)), hourAt(day(4))],
      );
    },
    {
      from: day(1),
      until: day(5),
      late: `${day(2)} 23:00`,
      transactions: answered([3, "registered"], [4, "joint"]),
    },
  ));

test("a bill warns of late energy from the time as a community", () =>
  withTreasurer(
    async ({ ok, use, jumpTo }) => {
      await use(day(6), { dep2: 40 });
      await jumpTo(day(8));
      const out = await ok(`bill 2 --from ${day(6)} --to ${day(7)} --draft`);
      assert.match(
        out.replace(/\s+/g, " "),
        /includes 12\.80 for late energy from 2026-03-03.*when the street was a community/,
      );
    },
    { ...PLAN, until: day(3), transactions: answered([2, "registered"], [6, "joint"]) },
  ));

/** Returns the queries of account 2's dashboard, whose gateway has received its own ones of these bills. */
function dashboardOf({ street }: BilledStreet, directory: string, issued: readonly Bill[]) {
  const agent = agentClient(join(directory, "agent.sock"));
  const standing = async () => {
    const { ledger } = await agent.status();
    return { context: street.context, head: { name: "dep2", ...ledger, blockHash: ledger.head } };
  };
  const bills = async () => issued.filter(({ account }) => account === "0002");
  const queries = new LedgerQueries({ agent, totals: new TotalsFiles(directory), standing, bills });

  const completed =
    <View extends { readonly isComplete: boolean }>(ask: (edges: readonly number[]) => Promise<View>) =>
    async (edges: readonly number[]) => {
      for (;;) {
        const view = await ask(edges);
        if (view.isComplete) return view;
      }
    };
  return {
    communityTrades: completed((edges) => queries.communityTrades(edges)),
    postings: completed((edges) => queries.postings(edges)),
    sums: completed((edges) => queries.sums(edges)),
  };
}

/** Adds up a bill's own lines. A line for an earlier bill fails the test. */
function chargesOf({ figures: { lines } }: Bill): bigint {
  assert.equal(
    lines.filter(({ forBill }) => forBill !== undefined),
    [],
  );
  return lines.reduce((sum, { microCoins }) => sum + BigInt(microCoins), 0n);
}

test.run();
