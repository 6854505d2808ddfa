/** A site's bills when amounts are dated into periods that are already billed. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { type BilledHouse, HOUR_MS, withBilledHouse } from "../../support/accounts/billedHouse.ts";

const SETTINGS = `issuer: Elm House
iban: DE89370400440532013000
creditorId: DE98ZZZ09999999999
currency: EUR
timeZone: Europe/Berlin
`;
const DECEMBER = "--from 2025-12-30 --to 2026-01-01";
const JANUARY = "--from 2026-01-01 --to 2026-01-02";

test("the supplier's invoice and a payment for a billed period appear once on the next bill", () =>
  withHouse(
    "taxPercent: { usual: 10 }\nchanges: [{ from: 2026-01-01, taxPercent: { usual: 20 } }]",
    async (house) => {
      const { ok, until } = house;
      const debit = async () => JSON.parse(await ok("sepa debits 1 --json")).batch.orders[0].cents;
      const [december] = (await newBills(house, DECEMBER)) as [Bill];
      await ok("site book 2 --from cash --to 1 --on 2025-12-31");
      await ok(`site invoice 300 ${DECEMBER} --yes`);
      await until("2026-01-02 06:00");
      assert.is(await debit(), december.figures.dueCents - 200);
      assert.match(await ok(`bill 1 ${JANUARY} --draft`), /no\s+longer\s+matches/);
      const [{ figures }] = (await newBills(house, JANUARY)) as [Bill];
      const carried = figures.lines.filter(({ forBill }) => forBill === 1);
      assert.equal(
        carried.map(({ kind, taxPercent }) => [kind, taxPercent]),
        [["difference", 10]],
      );
      assert.equal([figures.openingCents, figures.payments[0]?.cents], [december.figures.dueCents, -200]);
      assert.is(await debit(), december.figures.totalCents + figures.totalCents - 200);
      assert.equal(await newBills(house, `${JANUARY} --correct`), []);

      const [first, second] = (await newBills(house, `${DECEMBER} --correct`)) as [Bill, Bill];
      assert.equal(
        [first.corrects, second.corrects, second.figures.openingCents],
        [1, 2, first.figures.dueCents],
      );
      assert.equal([second.figures.dueCents, await debit()], [figures.dueCents, figures.dueCents]);
      assert.not.ok(second.figures.lines.some(({ forBill }) => forBill !== undefined));
    },
  ));

test("a cancelled bill is not collected before its block, and an invoice for its time charges nothing", () =>
  withHouse("memberFee: 31", async (house) => {
    const { ok, until } = house;
    await newBills(house, DECEMBER);
    await ok("books undo bill-1 --yes");
    const { batch, skipped } = JSON.parse(await ok("sepa debits 1 --json"));
    assert.equal([batch, skipped[0].reason], [null, "waiting"]);
    await ok(`site invoice 300 ${DECEMBER} --yes`);
    for (const day of [2, 3]) {
      await until(`2026-01-0${day} 06:00`);
      const [{ figures }] = (await newBills(house, `--from 2026-01-0${day - 1} --to 2026-01-0${day}`)) as [
        Bill,
      ];
      const earlier = figures.lines.filter(({ forBill }) => forBill !== undefined);
      assert.equal(
        [earlier.length, earlier.reduce((sum, { cents }) => sum + cents, 0)],
        [day === 2 ? 2 : 0, 0],
      );
    }
    const [corrected] = (await newBills(house, `${DECEMBER} --correct`)) as [Bill];
    assert.equal([corrected.cancels, corrected.figures.dueCents], [1, 0]);
  }));

test("a correction keeps the fixed price and the fee of its period, and the fee reaches the ledger", () =>
  withHouse("basis: registers\nprice: 0.30\nmemberFee: 31", async (house) => {
    const [before] = (await newBills(house, DECEMBER)) as [Bill];
    assert.is(before.figures.lines.at(-1)?.cents, 200);
    await writeFile(join(house.directory, "bill.yaml"), `${SETTINGS}basis: registers\nprice: 0.36\n`);
    await house.ok("site tenant 1 --address Elsewhere");
    const [after] = (await newBills(house, `${DECEMBER} --correct`)) as [Bill];
    assert.equal([after.corrects, after.figures], [1, before.figures]);
    await house.until("2026-01-03 06:00");
    const [next] = (await newBills(house, "--from 2026-01-01 --to 2026-01-03")) as [Bill];
    assert.equal(
      [next.prices?.[0]?.priceMicroCoins, next.figures.openingCents],
      [360_000, before.figures.dueCents],
    );
    assert.equal([next.figures.payments, next.offLedgerMicroCoins], [[], undefined]);
  }));

test("a move that is recorded after the bill takes its charges and its fee to a bill of the new tenant", () =>
  withHouse("taxPercent: { usual: 10 }\nmemberFee: 31", async (house) => {
    await newBills(house, DECEMBER);
    await house.ok("site move flat-1 --to 7 --on 2025-12-31 --yes");
    await house.until("2026-01-02 06:00");
    const feesOf = ({ figures }: Bill) =>
      figures.lines.flatMap(({ kind, cents, forBill }) => (kind === "member-fee" ? [[cents, forBill]] : []));
    assert.equal((await newBills(house, JANUARY)).map(feesOf), [[[-100, 1]]]);
    const bills = await newBills(house, JANUARY, "7");
    assert.equal(bills.map(feesOf), [[[100, undefined]], [[100, undefined]]]);
    assert.equal(
      bills.map(({ figures }) => figures.openingCents),
      [0, bills[0]?.figures.dueCents],
    );
  }));

test("a stay that is recorded late is billed once, also if it has ended or precedes the tenant's first bill", () =>
  withHouse("memberFee: 31", async (house) => {
    const all = (words: string) => newBills(house, words, "--all");
    await all(DECEMBER);
    await house.ok("site move flat-2 --to 8 --on 2026-01-01 --yes");
    await house.until("2026-01-02 06:00");
    await all(JANUARY);
    await house.ok("site move flat-1 --to 7 --on 2025-12-30T12:00 --yes");
    await house.ok("site move flat-1 --to 8 --on 2025-12-31 --yes");
    await house.until("2026-01-03 06:00");
    const bills = await all("--from 2026-01-02 --to 2026-01-03");
    const of = (account: string) => bills.filter((bill) => bill.account === account);
    assert.is(of("0007").length, 1);
    assert.equal(
      of("0008").map(({ corrects, figures }) => [corrects !== null, figures.openingCents]),
      [
        [false, 0],
        [true, of("0008")[0]?.figures.dueCents],
        [false, of("0008")[1]?.figures.dueCents],
      ],
    );
    assert.not.ok(bills.some(({ figures }) => figures.lines.some(({ kind }) => kind === "other")));
    await house.until("2026-01-03 08:00");
    assert.equal(await all("--from 2025-12-30 --to 2026-01-03"), []);
  }));

test("a move that is backdated over two billed periods corrects the tenant's first bill once", () =>
  withHouse("memberFee: 31", async (house) => {
    const all = (words: string) => newBills(house, words, "--all");
    await all(DECEMBER);
    await house.ok("site move flat-1 --to 7 --on 2026-01-02 --yes");
    await house.until("2026-01-04 06:00");
    await all(JANUARY);
    await all("--from 2026-01-02 --to 2026-01-03");
    await house.ok("site move flat-1 --to 7 --on 2025-12-31 --yes");
    const bills = (await all("--from 2026-01-03 --to 2026-01-04")).filter(
      ({ account }) => account === "0007",
    );
    assert.equal(
      bills.map(({ corrects }) => corrects !== null),
      [false, false, true, false],
    );
    assert.equal(await all("--from 2025-12-30 --to 2026-01-04"), []);
  }));

test("a run over a longer period does not bill a former tenant's share of the invoice again", () =>
  withHouse("", async (house) => {
    await house.ok("site move flat-1 --to 7 --on 2026-01-01 --yes");
    await newBills(house, DECEMBER);
    await house.ok(`sepa debits 1 --out ${house.directory}/out`);
    await house.until("2026-01-03 06:00");
    await house.ok(`site invoice 300 ${DECEMBER} --yes`);
    const next = "--from 2026-01-02 --to 2026-01-03";
    assert.match(await house.ok(`bill 1 ${next} --draft`), /last\s+direct\s+debit\s+of\s+account\s+0001/);
    const [carried] = await newBills(house, next);
    assert.equal(
      carried?.figures.lines.map(({ kind }) => kind),
      ["difference"],
    );
    assert.equal(await newBills(house, "--from 2025-12-30 --to 2026-01-03"), []);
  }));

test("a time that was left out gets one bill for each earlier run, and only the last asks for money", () =>
  withHouse("memberFee: 31", async (house) => {
    await newBills(house, DECEMBER, "--all");
    await house.until("2026-01-04 06:00");
    await newBills(house, JANUARY, "2");
    await newBills(house, "--from 2026-01-02 --to 2026-01-03", "2");
    const bills = await newBills(house, "--from 2026-01-03 --to 2026-01-04");
    const page = ({ number }: Bill) =>
      readFile(join(house.directory, "out", `0001-bill-${number}.html`), "utf8");
    const advice = (await Promise.all(bills.map(page))).map((html) =>
      html.match(/make no payment|will collect|Due date/g)?.join(),
    );
    assert.equal(advice, ["make no payment", "make no payment", "Due date,will collect"]);
    assert.equal(await newBills(house, `${JANUARY} --correct`), []);
  }));

test("a correction applies a later dated rate to adjustments, and a change within a bill is reported", () =>
  withHouse("taxPercent: { usual: 19 }", async (house) => {
    const change = (from: string) =>
      writeFile(
        join(house.directory, "bill.yaml"),
        `${SETTINGS}changes: [{ from: ${from}, taxPercent: { usual: 7 } }]\n`,
      );
    const ratesOf = ({ figures }: Bill) =>
      figures.lines.flatMap((line) => (line.adjustment ? line.taxPercent : []));
    await newBills(house, DECEMBER);
    await house.ok("books adjust 1 --credit 4.20 --bill 1 --text Price --yes");
    await house.until("2026-01-02 06:00");
    assert.equal((await newBills(house, JANUARY)).map(ratesOf), [[19]]);
    await change("2025-12-31");
    assert.match(await house.ok(`bill 1 ${DECEMBER} --draft`), /no\s+longer\s+matches/);
    await change("2025-12-01");
    assert.equal((await newBills(house, "--from 2025-12-30 --to 2026-01-02 --correct")).map(ratesOf), [
      [],
      [7],
    ]);
  }));

test("a late move takes back the tax that was billed, and charges what remains at the period's new rate", () =>
  withHouse("taxPercent: { usual: 7 }", async (house) => {
    await newBills(house, DECEMBER);
    await writeFile(
      join(house.directory, "bill.yaml"),
      `${SETTINGS}changes: [{ from: 2025-12-01, taxPercent: { usual: 10 } }]\n`,
    );
    await house.ok("site move flat-1 --to 7 --on 2025-12-31 --yes");
    await house.until("2026-01-02 06:00");
    const [{ figures }] = (await newBills(house, JANUARY)) as [Bill];
    assert.equal(
      [...new Set(figures.lines.map(({ taxPercent, forBill }) => `${taxPercent} % for ${forBill}`))],
      ["10 % for 1", "7 % for 1"],
    );
  }));

test("a site's first SEPA file after a restore warns of the files that the backup lacks", () =>
  withHouse("", async (house) => {
    const warnings = async (words = "") =>
      JSON.parse(await house.ok(`sepa debits --json${words}`)).warnings.join();
    await newBills(house, DECEMBER);
    assert.not.match(await warnings(), "backup");
    await writeFile(join(house.directory, "restored"), "0");
    assert.match(
      await warnings(` --out ${house.directory}/out`),
      "do not upload orders that the bank already has",
    );
    await house.until("2026-01-02 06:00");
    await newBills(house, JANUARY);
    assert.match(await warnings(), /^[^,]*reduced by SEPA file 1/);
    assert.not.match(await warnings(), "backup");
  }));

test("a first run names the earlier time that it leaves out, and the advised run bills its former tenant", () =>
  withHouse("", async (house) => {
    await house.ok("site move flat-1 --to 7 --on 2025-12-31 --yes");
    await house.until("2026-01-02 06:00");
    const adviceFor = async (period: string) =>
      /bill it first with (.*)/.exec(
        (await house.ok(`bill --all ${period} --draft`)).replace(/\n +/g, " "),
      )?.[1];
    const advised = (await adviceFor(JANUARY)) ?? "";
    assert.is(advised, "--from 2025-12-29 --to 2026-01-01");
    assert.equal([await adviceFor(advised), await adviceFor(DECEMBER)], [undefined, undefined]);

    const bills = await newBills(house, advised, "--all");
    assert.ok(bills.some(({ account, figures }) => account === "0001" && figures.totalCents > 0));
    assert.is(await adviceFor(JANUARY), undefined);
  }));

test.run();

function withHouse(settings: string, act: (house: BilledHouse) => Promise<void>): Promise<void> {
  return withBilledHouse(
    async (house) => {
      await writeFile(join(house.directory, "bill.yaml"), `${SETTINGS}${settings}\n`);
      await house.ok("sepa details 1 --iban AT611904300234573201 --mandate-id M-1 --mandate-date 2025-01-01");
      await house.until("2026-01-01 06:00");
      await act(house);
    },
    { firstDay: "2025-12-30", intervalMs: HOUR_MS },
  );
}

async function newBills(
  { ok, directory }: BilledHouse,
  words: string,
  account = "1",
): Promise<readonly Bill[]> {
  const { bills }: BillsView = JSON.parse(
    await ok(`bill ${account} ${words} --json --yes --out ${directory}/out`),
  );
  return bills.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
}
