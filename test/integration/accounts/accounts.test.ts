/** Moves, payments and the cashier, from the command line to the ledger. */

import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bookingOf } from "../../../agent/app/accounts/site/balances.ts";
import { MAX_COINS } from "../../../agent/core/codec.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { applyAccountSteps } from "../../../agent/core/ledger/transactions/site/applyAccountSteps.ts";
import { validateTransaction } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { type AccountStep, CASH } from "../../../agent/core/site/accountSteps.ts";
import { cashierKeyOf, MAX_TENANCIES, NO_ACCOUNTS, tillOf } from "../../../agent/core/site/accountsRecord.ts";
import { agentOver, houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";

const test = suite("a site's accounts");
const at = houseInterval("2025-03-29");
const paid = (amount: bigint, account = 1) =>
  bookingOf("payment", [CASH, accountNumbered(account)], amount, at);

const STATEMENT = `Umsätze Girokonto
Buchungstag;Valuta;Auftraggeber;Verwendungszweck;Betrag (EUR);Info
31.03.25;31.03.25;J.;Rücklastschrift 0001;-1.060,50;
29.03.25;30.03.25;J.;Strom 0001 03/2025;1.060,50;
29.03.25;30.03.25;T.;Konto 0002;20,00;
29.03.25;30.03.25;T.;Konto 0002;20,00;
29.03.25;30.03.25;T.;Miete DE00 0001 0000 0000 0000 00;700,00;
30.03.25;30.03.25;T.;0002;5,00;Umsatz vorgemerkt
`;

test("a bank's statement is booked once, however often and in whatever form it comes", () =>
  withBilledHouse(async ({ ok, run, file, past }) => {
    const path = await file(STATEMENT);
    assert.match((await run(`site pay ${path}`, { answers: "" })).error, "BOOKS_UNCONFIRMED");
    assert.is(past.waiting.length, 1);
    assert.match(
      await ok(`site pay ${path}`),
      /bounced +-1060\.50 .*\n(.* payment .*\n){3}skipped: line 7 .*\nskipped: line 8 .*\n4 to record, total 40\.00/,
    );
    assert.match(await ok(`site pay ${path}`), "0 to record");
    await past.settle(1);
    const longer = await file(`account,date,amount\n${"2,2025-03-29,20\n".repeat(3)}2,2025-03-30,-7\n`);
    assert.equal(JSON.parse(await ok(`site pay ${longer} --yes --json`)).steps, [
      "payment of 20 units from cash to 0002",
      "refund of 7 units from 0002 to cash",
    ]);
    await past.settle(1);
    assert.is(past.state.money.issued, 53_000_000n);
  }));

test("an invalid row or value stops the whole import, and nothing is signed", () =>
  withBilledHouse(async ({ code, run, file, past }) => {
    for (const row of [
      "9,2025-03-29,5",
      "1,2025-03-29,5,50",
      "1,2025-03-29,1.250",
      "1,2999-01-01,5",
      "1,01/04/2025,5",
      "1,2025-03-29,0.001",
    ])
      assert.is(
        await code(`site pay ${await file(`account,date,amount\n2,2025-03-29,1\n${row}\n`)}`),
        "TABLE_INVALID",
        row,
      );
    for (const words of [
      "roof --to 3 --on 2025-04-01",
      "flat-3 --to x --on 2025-04-01",
      "flat-3 --to 3 --on 2025-04-01T10:07",
      "flat-3 --to 3 --on 2052-04-01",
      "flat-3 --to 1 --on 2025-04-01 --name Other",
    ])
      assert.is(await code(`site move ${words}`), "CLI_USAGE", words);
    assert.is(
      await code(
        `site move --file ${await file("flat,account,from\nflat-3,3,2025-04-01\nflat-3,4,2025-04-01\n")}`,
      ),
      "TABLE_INVALID",
    );
    assert.is(await code("site tenant 9"), "ACCOUNT_UNKNOWN");
    assert.is(past.waiting.length, 1);
    const before = await agentOver(past).charter();
    await past.submit({ kind: "present" });
    const agentClient = () => ({ ...agentOver(past), charter: async () => before });
    assert.match((await run("site book 5 --from cash --to 1", { agentClient })).error, "BOOKS_BUSY");
  }));

test("a move that is reported late, at first with a wrong time, has the same result as one reported in time", async () => {
  const outcomes: (readonly bigint[])[] = [];
  for (const isLate of [false, true])
    await withBilledHouse(async ({ ok, until, balance }) => {
      if (isLate) await until("2025-03-29 09:00");
      if (isLate) await ok("site move flat-1 --to 3 --on 2025-03-29T02:00");
      if (isLate) await ok("site move flat-1 --to 1 --on 2025-03-29T02:00");
      await ok("site move flat-1 --to 3 --on 2025-03-29T05:15");
      await until("2025-03-29 10:00");
      await ok("site book rest --from cash --to 1");
      await until("2025-03-29 11:00");
      outcomes.push([1, 2, 3, 0].map(balance));
    });
  assert.equal(outcomes[1], outcomes[0]);
  assert.equal(
    outcomes[0]?.slice(0, 3).map((held) => Math.sign(Number(held))),
    [0, -1, -1],
  );
});

test("the cashier can book only payments, up to the daily limit and until the right is revoked", () =>
  withBilledHouse(async ({ ok, run, code, past, directory, until, file }) => {
    const keys = join(directory, "cashier");
    const outcome = async (words: string) => {
      await ok(`site book ${words} --again --cashier-keys ${keys}`);
      return (await past.settle(1)).body.transactions.at(-1)?.refusal;
    };
    await ok(`site cashier --keys ${keys} --daily 50`);
    await past.settle(1);
    assert.is(await outcome("50 --from cash --to 1"), null);
    assert.is(await outcome("0,01 --from cash --to 2"), "CASHIER_OVER_DAILY");
    const refused = {
      changes: [{ signer: "grid-admin", state: "refused", id: "0a1b2c3d", what: "a payment" }],
    };
    const agentClient = () => ({ ...agentOver(past), changes: async () => refused as never });
    assert.match(
      (await run("site accounts", { agentClient })).error,
      /change 0a1b2c3d had no effect.*a payment/,
    );
    assert.is(tillOf(past.state, QUARTER_MS).transactions, 2);
    const { accounts = NO_ACCOUNTS } = past.state;
    assert.is(
      cashierKeyOf(
        { ...past.state, accounts: { ...accounts, till: { ...accounts.till, transactions: 192 } } },
        QUARTER_MS,
      ),
      undefined,
    );
    await until("2025-03-29 01:00");
    assert.is(await outcome("1 --from cash --to 2"), null);
    assert.is(await outcome("1 --from 2 --to cash"), "CASHIER_NOT_PAYMENT");
    const list = await file("date,account,amount\n2025-03-29,0001,2\n2025-03-29,0002,-1\n");
    assert.is(await code(`site pay ${list} --cashier-keys ${keys}`), "BANK_ANSWER");
    await ok("site cashier --none");
    assert.is(await outcome("1 --from cash --to 2"), "TRANSACTION_OTHER_KEY");
    assert.is(
      await code(`site book 1 --from cash --to 2 --again --cashier-keys ${keys}`),
      "ADMIN_KEYS_OTHER",
    );
    assert.is(past.state.money.issued, 51_000_000n);
  }));

test("steps take effect all together or not at all, and a gateway signs none", () =>
  withBilledHouse(async ({ past }) => {
    const { context, gateway } = past.modules;
    const account = accountNumbered(1);
    const tenancy = (name: string, later = 0): AccountStep => ({
      kind: "tenancy",
      point: meteringPointIdOf(name),
      account,
      from: laterInterval(at, later),
      register: null,
    });
    const bill = {
      kind: "bill",
      number: 1,
      account,
      from: at,
      to: at,
      hash: ZERO_HASH,
      corrects: null,
    } as const;
    const refused: readonly (readonly [string, readonly AccountStep[]])[] = [
      ["TENANCY_NO_FLAT", [tenancy("roof")]],
      ["BOOK_RANGE", paid(MAX_COINS)],
      ["BILL_NUMBER", [bill, bill]],
      ["BILL_NUMBER", [{ ...bill, corrects: 1 }]],
      ["ACCOUNTS_FULL", Array.from({ length: MAX_TENANCIES + 1 }, (_, later) => tenancy("flat-1", later))],
    ];
    for (const [expected, steps] of refused) {
      const applied = applyAccountSteps(context, past.state, {
        byCashier: false,
        steps: [...paid(1n), ...steps],
      });
      assert.is(applied.kind === "accept" || applied.code, expected);
    }
    await past.submit({ kind: "accounts", byCashier: false, steps: paid(1n) }, memberIdOf(gateway.publicKey));
    const validated = validateTransaction(context, past.state, past.waiting.at(-1)!);
    assert.is(validated.kind === "accept" || validated.code, "TRANSACTION_NOT_GRID_ADMIN");
  }));

test.run();
