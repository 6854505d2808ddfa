/** A household's own day, against the accounts that the ledger held at its two midnights. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { SummaryView } from "../../../../../agent/api/printed/statement.ts";
import { householdBalance } from "../../../../../agent/core/ledger/reports/archive.ts";
import { ledgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../../../agent/core/ledger/state/state.ts";
import { encodeGenesis } from "../../../../../agent/core/membership/genesis.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { stopped } from "../../../../support/commands/cliStreet.ts";
import { type CliOverrides, edso, NOW_MS, writeConfig } from "../../../../support/commands/cliWorld.ts";
import {
  ChainBuilder,
  memberNamed,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";

const HOUR_MS = 3_600_000;
const LONGEST_AREA = "the-long-house-behind-the-church";
const hourOf = (instant: string) => Date.parse(instant) / HOUR_MS;

/** In its n-th hour dep1 consumes 400 + n Wh, 300 of them from its neighbour. */
function streetFrom(instant: string, hours: number) {
  const first = intervalIndex(hourOf(instant));
  const genesis = testGenesis(
    [testEnrolment("dep1"), testEnrolment("dep2", undefined, { area: LONGEST_AREA })],
    {
      intervalMs: HOUR_MS,
      firstInterval: first,
      mode: "grid-tied",
      policies: [signPolicy(testPolicy(first))],
    },
  );
  const chain = new ChainBuilder(ledgerContext(genesis, verify));
  for (let hour = 0; hour < hours; hour++) chain.settle([{ dep1: [0, 400 + hour], dep2: [500, 200] }]);
  const keys = new Set([memberNamed(chain.context, "dep1").id]);
  const balances = new Map<number, string>(
    chain.blocks.map(({ state }) => [state.nextInterval, String(householdBalance(state, keys))]),
  );
  const disk = { blocks: chain.entries, state: encodeState(chain.state) };
  const statement = (words: string, overrides: CliOverrides = {}) =>
    withTemporaryDirectory(async (data) => {
      await writeConfig(data);
      await mkdir(join(data, "ledger"));
      await writeFile(join(data, "genesis.cbor"), encodeGenesis(genesis));
      const surroundings = { ...stopped(disk, null), env: { TZ: "Europe/Vienna" }, ...overrides };
      return edso(["statement", "--data", data, ...words.split(" ")], surroundings);
    });
  return { statement, balanceAt: (at: string) => balances.get(hourOf(at)) };
}

const autumn = streetFrom("2026-10-24T20:00Z", 34);
const spring = streetFrom("2026-03-28T22:00Z", 26);
const AUTUMN_DAY = "--from 2026-10-25 --to 2026-10-26";
const total = (amounts: readonly string[]) => String(amounts.reduce((sum, one) => sum + BigInt(one), 0n));

const test = suite("edso statement by the local day");

for (const [zone, street, day, from, to, consumedWh] of [
  ["Africa/Johannesburg", autumn, AUTUMN_DAY, "2026-10-24T22:00Z", "2026-10-25T22:00Z", 9_924],
  ["Europe/Vienna", autumn, AUTUMN_DAY, "2026-10-24T22:00Z", "2026-10-25T23:00Z", 10_350],
  [
    "Europe/Vienna",
    spring,
    "--from 2026-03-29 --to 2026-03-30",
    "2026-03-28T23:00Z",
    "2026-03-29T22:00Z",
    9_476,
  ],
  ["America/New_York", autumn, AUTUMN_DAY, "2026-10-25T04:00Z", "2026-10-26T04:00Z", 10_068],
  ["Asia/Kolkata", autumn, "--from 2026-10-26", "2026-10-25T19:00Z", "2026-10-26T06:00Z", 4_708],
] as const)
  test(`sums ${hourOf(to) - hourOf(from)} hours in ${zone} to what the ledger's account moved by`, async () => {
    const view = (
      await street.statement(`--summary --json ${day}`, { env: { TZ: zone } })
    ).json() as SummaryView;
    assert.equal([view.fromInterval, view.toInterval, view.parts.length], [hourOf(from), hourOf(to), 1]);
    assert.equal([view.openingMicroCoins, view.closingMicroCoins], [from, to].map(street.balanceAt));
    assert.is(total([view.openingMicroCoins, ...Object.values(view.microCoins)]), street.balanceAt(to));
    assert.is(view.energyWh.consumed, consumedWh);
  });

test("gives each settled day or month a row, however long the period", async () => {
  const partsBy = async (unit: string) =>
    (
      (await autumn.statement(`--by ${unit} --json --from 1970-01 --to 9999-12-31`)).json() as SummaryView
    ).parts.map(({ date, closingMicroCoins }) => [date, closingMicroCoins]);
  const last = autumn.balanceAt("2026-10-26T06:00Z");
  assert.equal(await partsBy("day"), [
    ["2026-10-24", autumn.balanceAt("2026-10-24T22:00Z")],
    ["2026-10-25", autumn.balanceAt("2026-10-25T23:00Z")],
    ["2026-10-26", last],
  ]);
  assert.equal(await partsBy("month"), [["2026-10", last]]);
});

test("is of today without --from, and says so when nothing of it is settled", async () => {
  const { from, to } = (await spring.statement("--summary --json")).json() as SummaryView;
  assert.ok(Date.parse(from) <= NOW_MS && NOW_MS < Date.parse(to) && hourOf(to) - hourOf(from) <= 25);
  assert.match((await spring.statement("--summary")).out, "Nothing in this period is settled");
});

test("uses UTC days without --summary, and says how to get local days", async () => {
  const plain = await autumn.statement(`--json ${AUTUMN_DAY}`);
  assert.is(plain.json().from, "2026-10-25T00:00:00.000Z");
  assert.match(plain.error, "add --time-zone local to use Europe/Vienna");
  for (const words of [`${AUTUMN_DAY} --time-zone local`, "--from 2026-10-25T00:00:00+02:00"]) {
    const run = await autumn.statement(`--json ${words}`);
    assert.equal([run.json().from, run.error], ["2026-10-24T22:00:00.000Z", ""]);
  }
});

test("fits 80 columns, and prints what is paid with a minus", async () => {
  const summary = await autumn.statement(`--summary ${AUTUMN_DAY}`);
  assert.match(summary.out, /bought from neighbours +-1\.500000\n.*\n +fees +-0\.022500\n/);
  const lines = await autumn.statement(AUTUMN_DAY, { columns: 80 });
  assert.match(lines.out, "-0.060000, fee -0.000900, balance");
  assert.equal(`${summary.out}${lines.out}`.match(/.{81}/), null);
  assert.match((await autumn.statement(AUTUMN_DAY)).out, /-0\.060000 +-0\.000900 /);
});

test("writes the decimal comma with the semicolon", async () => {
  const lines = await autumn.statement("--separator ; --time-zone local");
  assert.match(
    lines.out,
    ";2026-10-24 22:00:00;0,200000;-0,060000;-0,000900;0,000000;-0,060900;-0,060900;\r\n",
  );
  const days = await autumn.statement(`--summary --separator semicolon ${AUTUMN_DAY}`);
  assert.match(
    days.out,
    /^day \(Europe\/Vienna\);consumed \(Wh\);.*\r\n2026-10-25;10350;.*;-1,500000;.*\r\n$/,
  );
});

test("names what is wrong with a day or a zone", async () => {
  for (const [words, told] of [
    ["--from 2026-02-30", "there is no such day"],
    ["--to 2026-11-31T00:00Z", "there is no such day"],
    ["--from 2026", "use 2026-01-01"],
    ["--from 20261218", "use 2026-12-18"],
    ["--from 2026-10-25T09:00", "is not a valid time"],
    ["--from 2026-10-25 --to 2026-10-25", "for a single day, use the next day"],
    ["--from 2027-01-01", "nothing has been settled"],
    ["--time-zone Johannesburg", "Africa/Johannesburg"],
  ] as const) {
    const run = await autumn.statement(words);
    assert.is(run.exit, 64, words);
    assert.match(run.error, told);
  }
});

test("the CSV keeps its released headings, by which spreadsheets find the columns", async () => {
  const released = [
    "day (Europe/Vienna),consumed (Wh),own generation (Wh),from neighbours (Wh),from the supplier (Wh)",
    "beyond the credit limit (Wh),not covered by anybody (Wh),generated (Wh),to neighbours (Wh)",
    'fed in to the supplier (Wh),not sold (Wh),"stated late, consumed (Wh)","stated late, generated (Wh)"',
    "intervals without a reading,opening balance (coins),sold to neighbours (coins)",
    "fed in to the supplier (coins),bought from neighbours (coins),bought from the supplier (coins)",
    "drawn beyond the credit limit (coins),fees (coins),carbon (coins),stated late (coins)",
    "coins issued (coins),paid in or out (coins),closing balance (coins)",
  ];
  const { out } = await autumn.statement(`--summary ${AUTUMN_DAY} --csv`);
  assert.is(out.split(/\r?\n/)[0], released.join(","));
});

test.run();
