/** hledger accepts a site's journal, and finds the balances of the open items and of the bank in it. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import {
  type BilledHouse,
  HOUR_MS,
  HOUSE_TIME,
  withBilledHouse,
} from "../../support/accounts/billedHouse.ts";
import { hledger, hledgerBalances } from "../../support/accounts/hledger.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const SETTINGS = `issuer: Elm House
iban: DE89370400440532013000
creditorId: DE98ZZZ09999999999
currency: EUR
timeZone: Europe/Berlin
dueDays: 1
taxPercent: { usual: 20 }
`;
const MANDATE = "--iban AT611904300234573201 --holder Holder --mandate-id M-1 --mandate-date 2025-01-01";
const euros = (cents: number) => (cents / 100).toFixed(2);

test("bills, corrections, returns, fees and unassigned rows add up to the open items and the bank", () =>
  withHouse(async ({ ok, run, file, directory }, { at, bill }) => {
    await ok(`sepa details 1 ${MANDATE}`);
    await ok(["site", "tenant", "2", "--name", "Zoë ; date:x | y"]);
    await at("2025-12-31 06:00");
    await bill("2025-12-30", "2025-12-31");
    const [order] = JSON.parse(await ok(`sepa debits --json --out ${directory}/bank`)).batch.orders;
    await at("2026-01-01 06:00");
    const rows = [
      `2025-12-31,${euros(order.cents)},${order.endToEndId} ${order.text.replace(",", "")}`,
      `2026-01-01,-${euros(order.cents + 300)},Returned ${order.endToEndId}`,
      "2025-12-31,-9.90,Account fee",
      "2025-12-31,25.00,No reference",
    ];
    await ok(`pay ${await file(["date,amount,reference", ...rows].join("\n"))} --yes`);
    await ok("site book 25 --from cash --to 2 --on 2026-01-01 --yes");
    await ok("books assign 2025-12-31.2 2 --yes");
    await ok("site book 1.50 --from 2 --to 1 --on 2026-01-01 --yes");
    await ok("site tenant 1 --address Elsewhere");
    await ok("books adjust 2 --credit 6 --text Goodwill --yes");
    const bills = await bill("2025-12-30", "2026-01-01", "--correct");
    await ok(`books journal --out ${directory}/out/edso.journal`);
    const journal = await readFile(join(directory, "out/edso.journal"), "utf8");

    assert.is(await ok("books journal"), journal);
    await ok(`books journal --out ${directory}/out/edso.journal`);
    const other = await file("the only copy of a key");
    assert.match((await run(`books journal --out ${other}`)).error, "CLI_FILE_EXISTS");
    assert.is(await readFile(other, "utf8"), "the only copy of a key");
    assert.match(await ok("books review"), /unassigned: -9.90 booked on 2025-12-31;.*^1 finding;/ms);
    assert.match(journal, `bill:${order.bill}, order:${order.endToEndId}, returns:payment-`);
    assert.match(journal, `Reversal of bill ${order.bill}, 0001`);
    if (!hasPrograms("the check of the journal", "hledger")) return;
    const balances = hledgerBalances(journal);
    for (const { account, balanceCents } of JSON.parse(await ok("books items --json")).accounts)
      assert.is(balances[`Assets:Receivable:${account}`], `${euros(balanceCents)} EUR`);
    const taxCents = bills
      .flatMap(({ figures }) => figures.taxes)
      .reduce((sum, one) => sum + one.taxCents, 0);
    assert.equal(
      ["Assets:Bank", "Assets:Suspense", "Expenses:Bank fees", "Liabilities:Output VAT:20%"].map(
        (one) => balances[one],
      ),
      ["12.10 EUR", "9.90 EUR", "3.00 EUR", `${euros(-taxCents)} EUR`],
    );
    assert.not.match(Object.keys(balances).join(), /Unbilled|Opening|Transfers/);
    assert.equal(hledger(journal, "tags").trim().split("\n"), [
      "bill",
      "first-day",
      "item",
      "last-day",
      "order",
      "replaced-by",
      "replaces",
      "returns",
    ]);
    assert.throws(
      () => hledger(journal.replace(/.*Transfer, 0001.*\n.*\n.*\n/, ""), "check"),
      /balance assertion/,
    );
  }));

test("the review finds a debit that the bank has executed twice", () =>
  withHouse(async ({ ok, run, file, directory }, { at, bill }) => {
    await ok(`sepa details 1 ${MANDATE}`);
    await at("2025-12-31 06:00");
    await bill("2025-12-30", "2025-12-31");
    const [order] = JSON.parse(await ok(`sepa debits --json --out ${directory}/bank`)).batch.orders;
    await at("2026-01-03 06:00");
    const rows = ["01", "02"].map(
      (day) => `2026-01-${day},${euros(order.cents)},${order.endToEndId} ${order.text.replace(",", "")}`,
    );
    await ok(`pay ${await file(["date,amount,reference", ...rows].join("\n"))} --yes`);
    const { findings } = JSON.parse((await run("books review --json")).out);
    assert.equal(
      findings.map(({ kind, cents }: { kind: string; cents: number }) => [kind, cents]),
      [["repeated-order", order.cents]],
    );
  }));

test.run();

type Steps = {
  at(local: string): Promise<void>;
  /** Bills both tenants, and returns their current bills of the period. */
  bill(from: string, to: string, ...more: string[]): Promise<Bill[]>;
};

function withHouse(act: (house: BilledHouse, steps: Steps) => Promise<void>): Promise<void> {
  let nowMs = HOUSE_TIME.instantOf("2025-12-30");
  const prepared = async (house: BilledHouse) => {
    await writeFile(join(house.directory, "bill.yaml"), SETTINGS);
    await act(house, {
      at: (local) => {
        nowMs = HOUSE_TIME.instantOf(local);
        return house.until(local);
      },
      bill: async (from, to, ...more) => {
        const words = ["bill", "1", "2", "--from", from, "--to", to, "--yes", "--json", ...more];
        const view: BillsView = JSON.parse(
          await house.ok([...words, "--out", join(house.directory, "bills")]),
        );
        return view.bills.map(({ bill }) => bill);
      },
    });
  };
  return withBilledHouse(prepared, { firstDay: "2025-12-30", intervalMs: HOUR_MS, nowMs: () => nowMs });
}
