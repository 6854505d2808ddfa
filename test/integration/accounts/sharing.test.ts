/** Bills a real ledger whose street changes its answer about sharing, by command and over HTTP. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import type { Doubt } from "../../../agent/api/printed/doubts.ts";
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { type BilledStreet, HOUR_MS, hourAt, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import { dated, euros, withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { dashboardQueries } from "../../support/accounts/dashboardQueries.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

/** The street has not answered on 1 March, and each later answer lasts one day. */
const ANSWERS = ["unregistered", "registered", "joint"] as const satisfies TariffRequest["sharing"][];
const day = (number: number) => `2026-03-0${number}`;
const transactions = answered(...ANSWERS.map((sharing, at) => [at + 2, sharing] as const));
const PLAN = { from: day(1), until: day(5), tariff: { supplierPaidBy: "homes" }, transactions } as const;

/** The first day is billed without a doubt. */
const ANSWERED = { ...PLAN, tariff: {} };
/** The first day's trades are worth more than a euro, so that its bills wait. */
const TRADING = {
  ...PLAN,
  planted: {
    [`dep1 ${hourAt(`${day(1)} 02:00`)}`]: [10_000, 0],
    [`dep2 ${hourAt(`${day(1)} 02:00`)}`]: [0, 10_000],
  },
} as const;

test("each day is billed, held or refused by the answer that it had", () =>
  withTemporaryDirectory((directory) =>
    withBilledStreet(TRADING, async (billed) => {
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
          return code ?? [...new Set(preview.doubts.map(({ cause }: Doubt) => cause))];
        };
        assert.equal(
          [
            await review(1, 2),
            await review(2, 3),
            await review(1, 3),
            await review(3, 4),
            await review(2, 5),
          ],
          [["no-answer"], "BILL_UNREGISTERED", "BILL_UNREGISTERED", "BILL_REGISTERED", "BILL_REGISTERED"],
        );
        const refused = await bill(1, 5, "--out", out, "--yes");
        assert.match(refused.error, /from 2026-03-03.* to 2026-03-04.*edso community.*BILL_REGISTERED/s);
        assert.is(refused.exit, 65);

        assert.match(
          (await run(["dues", "--month", "2026-03"])).out,
          /note: the homes do not owe these amounts/,
        );

        assert.match((await bill(1, 2, "--out", out, "--yes")).error, "BILLS_WAIT");
        await run(["books", "decide", "--all", "--from", day(1), "--to", day(2), "--keep", "--yes"]);
        const { bills } = (await bill(1, 2, "--out", out, "--yes", "--json")).json() as BillsView;
        assert.match(await readFile(join(out, "all.html"), "utf8"), "had not said whether its homes share");
        assert.ok(bills.every(({ bill }) => bill.savedCents === undefined));
        assert.match((await bill(2, 3, "--out", out, "--yes")).error, "BILL_UNREGISTERED");
        assert.equal(await review(1, 2), [], "issued bills stay available");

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

test("a joint street bills the supplier's energy of the time before its answer, also if it arrives later", () =>
  withTreasurer(
    async ({ ok, bills, billed }) => {
      const words = `2 --from ${day(1)} --to ${day(4)}`;
      await ok(`books decide --all --from ${day(1)} --to ${day(4)} --accept --yes`);
      const [bill] = await bills(words);

      // No home generates, so dep2 has bought all its energy at 0.32.
      const hours = Array.from({ length: 72 }, (_, hour) => hourAt(day(1)) + hour);
      const usedWh = hours.reduce((sum, hour) => sum + billed.flows.get(`dep2 ${hour}`)![1], 0);
      assert.ok(
        Math.abs(bill!.figures.totalCents - usedWh * 0.032) <= 1,
        `${bill?.figures.totalCents} for ${usedWh} Wh`,
      );
    },
    {
      ...PLAN,
      until: day(4),
      solarPeakW: 0,
      transactions: answered([3, "joint"]),
      outages: [{ name: "dep2", from: `${day(2)} 06:00`, to: `${day(3)} 06:00` }],
    },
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
      const shown = (bills: readonly Bill[]) => dashboardOf(billed, directory, bills).balance();
      assert.match(await listed(), ` ${euros(figures.dueCents)}`);
      assert.is((await shown(earlier)).balance, `-${figures.dueMicroCoins}`);

      // The payment takes the community's time out of the ledger, so it must not be left out a second time.
      await pay(dated(day(6), entryOf(euros(figures.dueCents), transactionOf(terms?.reference ?? ""))));
      assert.is(owed()[0], 0);
      assert.not.match(await listed(), /\d\.\d\d/);
      const rest = `${BigInt(figures.dueCents * 10_000) - BigInt(figures.dueMicroCoins)}`;
      assert.equal([(await shown(earlier)).balance, (await shown([])).balance], [rest, rest]);

      // The household has paid its bill, and not the posting that came with the payment.
      assert.is((await shown(earlier)).bill?.paidSince, `${figures.dueCents * 10_000}`);
    },
    { ...ANSWERED, until: day(6) },
  ));

test("balances leave out a time as a community, and a joint day's bill states its saving", () =>
  withTemporaryDirectory((directory) =>
    withBilledStreet(
      { ...ANSWERED, transactions: answered([2, "unregistered"], [4, "joint"]) },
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
        const joint = await billsOf(4, 5, "--draft");
        const charged = (account: string, ...runs: (readonly Bill[])[]) =>
          runs.flat().reduce((sum, bill) => (bill.account === account ? sum + chargesOf(bill) : sum), 0n);
        const api = agentClient(join(directory, "agent.sock"));

        const { balance, notDue } = await dashboardOf(billed, directory, []).balance();
        assert.is(-BigInt(balance), charged("0002", early, joint));
        assert.ok(-BigInt(notDue) > 10_000n);

        await withWebUi(billed.street, { api, directory }, async ({ manager }) => {
          const state = await manager.job("state", {});
          assert.equal(state.unbillable, [{ from: day(2), to: day(4) }]);
          for (const { account, dueCents } of state.accounts)
            assert.is(dueCents, Math.round(Number(charged(account, early, joint)) / 10_000) + 0, account);
        });

        // A buyer saves the difference to the supplier's price of 0.32 on each kWh from a neighbour.
        const buyer = (await billsOf(4, 5, "--out", out, "--yes")).find(({ account }) => account === "0002")!;
        const bought = buyer.figures.lines.find(({ kind }) => kind === "local")!;
        assert.is(buyer.savedCents, Math.round((bought.wh * 320 - Number(bought.microCoins)) / 10_000));
        const sentence = `saved you €${euros(buyer.savedCents!)}, compared`;
        assert.match(await readFile(join(out, "all.html"), "utf8"), sentence);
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
      const before = await dashboard().balance();
      assert.ok(BigInt(before.notDue) < 0n);

      const { figures, terms } = issued[0]!;
      await pay(dated(day(5), entryOf(euros(figures.dueCents), transactionOf(terms?.reference ?? ""))));
      assert.is((await dashboard().sums([0, hourAt(day(7))])).periods[0]?.posted, "-5000000");
      const after = await dashboard().balance();
      assert.is(after.notDue, before.notDue);
      assert.is(Number(after.balance) - Number(before.balance), figures.dueCents * 10_000);
    },
    { ...ANSWERED, transactions: answered([2, "unregistered"], [4, "joint"]) },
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
      const owed = async () => -BigInt((await dashboardOf(billed, directory, received).balance()).balance);
      const lastDay = chargesOf((await bills(`2 --from ${day(4)} --to ${day(5)} --draft`)).at(-1)!);

      await issue(1);
      const firstDay = chargesOf(received[0]!);
      assert.is(await owed(), firstDay + lastDay);
      await post("1.00");
      assert.is(
        await owed(),
        firstDay + lastDay - 1_000_000n,
        "the posting has taken out the unregistered days",
      );

      await issue(4);
      await post("2.00");
      await cancel(4);
      assert.is(await owed(), firstDay - 3_000_000n, "the replaced bill's posting is still on the ledger");
    },
    { ...ANSWERED, transactions: answered([2, "unregistered"], [4, "joint"]) },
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

test("a joint day between the last bill and the community is billed, and states its late energy", () =>
  withTreasurer(
    async ({ bills }) => {
      await bills(`2 --from ${day(1)} --to ${day(2)}`);
      const words = `2 --from ${day(4)} --to ${day(5)}`;
      const issued = await bills(words);
      assert.equal(
        issued.map(({ figures, doubts }) => [figures.fromMs / HOUR_MS, doubts?.map(({ cause }) => cause)]),
        [
          [hourAt(day(2)), ["after-community"]],
          [hourAt(day(4)), undefined],
        ],
      );
    },
    {
      from: day(1),
      until: day(5),
      late: `${day(2)} 23:00`,
      transactions: answered([3, "registered"], [4, "joint"]),
    },
  ));

test("a bill leaves out the part of a gap in which the street was a community", () =>
  withTreasurer(
    async ({ bills, use, jumpTo }) => {
      await use(day(6), { dep2: 40 });
      await jumpTo(day(8));
      const [bill] = await bills(`2 --from ${day(6)} --to ${day(7)} --draft`);

      // The ledger has charged 12.80 for the three days. Only the gap's last hours had the joint connection.
      const cents = bill?.figures.totalCents ?? 0;
      assert.ok(cents > 0 && cents < 100, `${cents}`);
    },
    { ...PLAN, until: day(3), transactions: answered([2, "registered"], [6, "joint"]) },
  ));

test("the dashboard and the treasurer count a late reading's differences once, with or without the bills", () =>
  withTreasurer(
    async ({ ok, bills, pay, owed, billed, directory }) => {
      const drafts = await bills(`2 --from ${day(1)} --to ${day(3)} --draft`);
      const { figures } = drafts[0]!;
      assert.is.not(owed()[0], figures.dueCents, "the ledger has only its correction");
      const assertOwed = async (received: readonly Bill[], paidCents = 0) => {
        const { balance } = await dashboardOf(billed, directory, received).balance();
        assert.is(Number(balance), paidCents * 10_000 - Number(figures.dueMicroCoins));
        assert.match(
          /^ *0002 .*/m.exec(await ok("street households"))?.[0] ?? "",
          ` ${euros(figures.dueCents - paidCents)}`,
        );
      };
      await assertOwed([]);

      // The reading is settled on the second day, so the first day's bill lacks its differences.
      const first = await bills(`2 --from ${day(1)} --to ${day(2)}`);
      await assertOwed(first);
      const both = [...first, ...(await bills(`2 --from ${day(2)} --to ${day(3)}`))];
      await pay(dated(day(3), entryOf("0.10", transactionOf(first[0]?.terms?.reference ?? ""))));
      await assertOwed(both, 10);
      await assertOwed([], 10);
    },
    {
      from: day(1),
      until: day(3),
      late: `${day(1)} 23:00`,
      planted: {
        [`dep2 ${hourAt(`${day(1)} 23:00`)}`]: [0, 2_000],
        [`dep1 ${hourAt(`${day(1)} 23:00`)}`]: [5_000, 0],
      },
    },
  ));

/** Returns the queries of account 2's dashboard, whose gateway has received its own ones of these bills. */
function dashboardOf(billed: BilledStreet, directory: string, issued: readonly Bill[]) {
  return dashboardQueries(
    billed,
    directory,
    "dep2",
    issued.filter(({ account }) => account === "0002"),
  );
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
