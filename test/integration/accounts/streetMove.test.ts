/**
 * The membership of dep6 passes from account 0006 to 0007 at noon on 23 January, and the treasurer gives the move another
 * day. The expected amounts come from bills without any dated move, for the periods before and after that day.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { VIENNA } from "../../support/accounts/billedStreet.ts";
import { dated, euros, SETTINGS, withTreasurer } from "../../support/accounts/billedTreasurer.ts";

const test = suite("a dated move in a street");
const PLAN = { from: "2026-01-19", move: "2026-01-23 12:00", until: "2026-01-28 02:00" };
const PERIODS = [
  [19, 22],
  [22, 24],
  [24, 26],
  [26, 28],
];
/** The fee is 1.00 a day in January. */
const TAX_AND_FEE = `${SETTINGS}taxPercent: { usual: 20 }\nmemberFee: 31\n`;

const days = (from, to) => `--from 2026-01-${from} --to 2026-01-${to}`;
const energyOf = (bills) =>
  bills
    .flatMap(({ figures }) => figures.lines)
    .filter(({ kind }) => kind !== "member-fee")
    .reduce((sum, { microCoins }) => sum + Number(microCoins), 0);

/** Returns what the two accounts owe in the end if the households changed on a day, in millionths. */
async function expectedFor({ bills }, day) {
  const before = energyOf(await bills(`6 7 ${days(19, day)} --draft`));
  const after = energyOf(await bills(`6 7 ${days(day, 28)} --draft`));
  return [before + (day - 19) * 1e6, after + (28 - day) * 1e6];
}

/** Returns what `edso dues` says that each household of dep6 owes, in millionths. */
async function duesOfHome(ok) {
  const { accounts } = JSON.parse(await ok("dues --month 2026-01 --json"));
  return accounts.flatMap(({ name, closing }) => (name === "dep6" ? -Number(closing) : []));
}

/** Bills the periods in turn, runs `between` before one of them, and returns the closing balances and all new bills. */
async function story({ bills }, before, between) {
  const issued = [];
  for (const [at, period] of PERIODS.entries()) {
    if (at === before) issued.push(...((await between()) ?? []));
    issued.push(...(await bills(`--all ${days(...period)}`)));
  }
  const added = issued.filter(({ standing }) => standing === "new");
  const newest = (account) =>
    added
      .filter((bill) => bill.account === account)
      .toSorted((one, other) => one.figures.toMs - other.figures.toMs)
      .at(-1);
  assert.equal(
    added.flatMap(({ figures }) => figures.lines.filter(({ kind }) => kind === "other")),
    [],
  );
  return { added, owed: ["0006", "0007"].map((account) => Number(newest(account).figures.dueMicroCoins)) };
}

for (const [day, before, corrects] of [
  [21, 1, false],
  [21, 3, false],
  [21, 3, true],
  [25, 0, false],
  [25, 3, false],
])
  test(`day ${day} is entered after ${before} runs, which are ${corrects ? "corrected" : "kept"}`, () =>
    withTreasurer(async (treasurer) => {
      const { ok, bills, configure } = treasurer;
      await configure(TAX_AND_FEE);
      const expected = await expectedFor(treasurer, day);
      const { owed } = await story(treasurer, before, async () => {
        await ok(`street move dep6 --on 2026-01-${day} --yes`);
        const corrected = [];
        for (const period of PERIODS.slice(0, corrects ? before : 0))
          corrected.push(...(await bills(`--all ${days(...period)} --correct`)));
        return corrected;
      });
      assert.equal(owed, expected);
      assert.not.match(await ok("books review"), /no longer match/);
    }, PLAN));

test("the preview has the amount, a household can check its bill, and undoing the day restores the balances", () =>
  withTreasurer(async (treasurer) => {
    const { ok, edso, bills, directory } = treasurer;
    const cents = Math.round(energyOf(await bills(`6 ${days(21, 28)} --draft`)) / 1e4);
    const undated = (await bills(`6 7 ${days(19, 28)} --draft`)).map((bill) => energyOf([bill]));
    const out = await ok("street move 0007 --after 0006 --on 2026-01-21 --yes");
    assert.match(out, `account 0007 is charged ${euros(cents)}`);

    const { added, owed } = await story(treasurer, 2, async () => {
      const [, entry] = /(\d+) .*recorded or changed moves/.exec(await ok("books history"));
      await ok(`books undo ${entry} --yes`);
    });
    assert.equal(owed, undated);

    const first = added.find(({ account }) => account === "0007");
    assert.is(first.figures.stays[0].fromMs, VIENNA.instantOf("2026-01-21"));
    const path = join(directory, "bill.json");
    await writeFile(path, JSON.stringify(first));
    assert.match(
      await ok(`street check-bill ${path}`),
      /matches the ledger.*pays for the home from\s+2026-01-21/s,
    );
    await writeFile(path, JSON.stringify({ ...first, moves: [] }));
    assert.match((await edso(["street", "check-bill", path])).error, "BILL_DIFFERS");
  }, PLAN));

test("a first bill after the move opens with the moved amount, and impossible moves are refused", () =>
  withTreasurer(async (treasurer) => {
    const { ok, edso, bills } = treasurer;
    const refusal = async (words) =>
      (await edso(`street move ${words} --yes`.split(" "))).error.replace(/\s+/g, " ");
    assert.match(await refusal("dep2 --on 2026-01-21"), "no earlier household had the name dep2");
    assert.match(await refusal("dep6 --after dep2 --on 2026-01-21"), "account 0002 had not left");
    assert.match(await refusal("dep6 --on 2026-01-18"), "account 0006 moved in only on 2026-01-19");

    const after = energyOf(await bills(`6 7 ${days(21, 28)} --draft`));
    await ok("street move dep6 --on 2026-01-21 --yes");
    const [bill] = await bills(`7 ${days(26, 28)}`);
    assert.is(Number(bill.figures.dueMicroCoins), after);
    assert.match(await refusal("dep6 --on 2026-01-22"), "cannot be computed on this gateway");
  }, PLAN));

test("the counters give the energy of the hours without a member, and the day of the move says who pays", () =>
  withTreasurer(
    async ({ ok }) => {
      const doubted = async () =>
        JSON.parse(await ok(`bill --all ${days(19, 28)} --draft --json`)).doubts.map(
          ({ account, cause, wh, fromMs, toMs }) => [account, cause, wh, fromMs, toMs],
        );
      const hours = ["12:00", "14:00"].map((time) => VIENNA.instantOf(`2026-01-23 ${time}`));
      assert.equal(await doubted(), [["0007", "between-households", 6_000, ...hours]]);

      await ok("street move dep6 --on 2026-01-25 --yes");
      assert.equal(await doubted(), [["0006", "between-households", 6_000, ...hours]]);
    },
    { ...PLAN, vacantWh: 6_000 },
  ));

test("with outages and a period that is left out, bills, balances and dues are those of a punctual street", async () => {
  const asleep = { name: "dep4", from: "2026-01-24 20:00", to: "2026-01-25 02:00", isOff: true };
  const late = [
    { name: "dep6", from: "2026-01-20 10:00", to: "2026-01-22 14:00" },
    { name: "dep3", from: "2026-01-21 09:00", to: "2026-01-24 15:00" },
  ];
  let expected = [];
  await withTreasurer(
    async (treasurer) => {
      const [before, after] = await expectedFor(treasurer, 21);
      expected = [before - 2e6, after - 7e6];
    },
    { ...PLAN, outages: [asleep] },
  );

  await withTreasurer(
    async ({ ok, bills, pay }) => {
      await ok("street move dep6 --on 2026-01-21 --yes");
      const issued = [...(await bills(`--all ${days(19, 22)}`)), ...(await bills(`--all ${days(26, 28)}`))];
      const newest = ["0006", "0007"].map((account) => issued.findLast((bill) => bill.account === account));
      assert.equal(
        newest.map(({ figures }) => Number(figures.dueMicroCoins)),
        expected,
      );

      // Any payment posts the moved amounts. The last two hours have no bill yet.
      const shown = async () => {
        const list = await ok("street households");
        return ["0006", "0007"].map((account) => new RegExp(`^ *${account} .*`, "m").exec(list)[0]);
      };
      const listed = await shown();
      assert.match(listed[0], ` ${euros(newest[0].figures.dueCents)}`);
      await pay(dated("2026-01-28", entryOf("1.00", transactionOf(issued[1].terms.reference))));
      assert.equal(await shown(), listed);
      assert.is((await duesOfHome(ok))[0], expected[0]);
    },
    { ...PLAN, outages: [asleep, ...late] },
  );
});

test("charges and differences that have all moved leave the former household's balance and dues", () =>
  withTreasurer(
    async ({ ok, bills, pay }) => {
      await ok("street move dep6 --on 2026-01-21 --yes");
      const [{ figures, terms }] = await bills(`6 ${days(19, 22)}`);
      await bills(`6 ${days(26, 28)}`);
      assert.match(/^ *0006 .*/m.exec(await ok("street households"))[0], ` ${euros(figures.dueCents)}`);

      await pay(dated("2026-01-28", entryOf("1.00", transactionOf(terms.reference))));
      assert.is((await duesOfHome(ok))[0], Number(figures.dueMicroCoins) - 1e6);
    },
    { ...PLAN, outages: [{ name: "dep6", from: "2026-01-21 10:00", to: "2026-01-22 14:00" }] },
  ));

test.run();
