/** `edso estimate` on made-up homes. Every expected amount follows from the rows, or from the sum in this file. */
import { readFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { EstimateView } from "../../../../agent/api/printed/estimate.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import {
  csv,
  estimateOf,
  PRICES,
  refusalOf,
  runEstimate,
  withFiles,
} from "../../../support/commands/estimateRun.ts";

/** A Friday. In the first quarter hour, a's 3 kWh meet a need of 6 kWh. In the second, 4 kWh meet 1 kWh. */
const HOMES = {
  "homes.csv": csv(
    "start,a_used,a_made,b_used,c_used",
    "2026-06-12T15:45Z,1000,4000,2000,4000",
    "2026-06-12T16:00Z,0,4000,1000,0",
  ),
};
const POLICY = `microgrid: oak-road
version: 1
timeZone: Europe/Vienna
from: 2030-01-01
to: 2030-02-01
tariff:
  - { from: "00:00", trade: 0.20, supplierSells: 0.30, supplierBuys: 0.10 }
  - { from: "18:00", trade: 0.40, supplierSells: 0.50, supplierBuys: 0.05 }
floor: 0.10
cap: 0.40
creditLimit: 100
fee: 0.01
carbonRate: 0
`;

function costs({ homes }: EstimateView) {
  return homes.map(({ name, cost, costAlone }) => [name, cost, costAlone]);
}

function withPolicy(policy: string, ...args: readonly string[]) {
  return estimateOf({ ...HOMES, "policy.yaml": policy }, "--policy", "policy.yaml", ...args);
}

test("three prices give each home's cost with and without the street", async () => {
  const view = await estimateOf(HOMES);
  assert.equal(costs(view), [
    ["a", -1.1, -0.7],
    ["b", 0.7, 0.9],
    ["c", 1, 1.2],
  ]);
  assert.equal(
    [view.sharedWh, view.cost, view.costAlone, view.saving, view.currency],
    [4_000, 0.6, 1.4, 0.8, null],
  );
  assert.equal(
    view.homes.map(({ boughtWh, soldWh }) => [boughtWh, soldWh]),
    [
      [0, 4_000],
      [2_000, 0],
      [2_000, 0],
    ],
  );
});

test("the buyer pays the fee and the network charge, and the saving ends at the break-even charge", async () => {
  const view = await estimateOf(HOMES, "--fee", "0.01", "--network-charge", "0.05");
  assert.equal(costs(view), [
    ["a", -1.1, -0.7],
    ["b", 0.82, 0.9],
    ["c", 1.12, 1.2],
  ]);
  assert.equal([view.fees, view.networkCharges, view.breakEvenNetworkCharge], [0.04, 0.2, 0.19]);
  const even = await estimateOf(HOMES, "--fee", "0.01", "--network-charge", "0.19");
  assert.is(even.saving, 0);
  assert.match(even.warnings.join(), "b and c would pay more");
});

test("a policy's tariff applies by local time, whatever its dates", async () => {
  assert.equal(costs(await withPolicy(POLICY)), [
    ["a", -1.15, -0.5],
    ["b", 0.92, 1.1],
    ["c", 1.02, 1.2],
  ]);
  assert.equal(costs(await withPolicy(POLICY, "--time-zone", "UTC"))[0], ["a", -1.1, -0.7]);
});

test("prices may have a decimal comma or a unit, and the trade price may be halfway", async () => {
  const typed = [
    "--trade",
    "halfway",
    "--supplier-sells",
    "30ct",
    "--supplier-buys",
    "0,10 €",
    "--currency",
    "EUR",
  ];
  assert.equal(costs(await estimateOf(HOMES, ...typed)), costs(await estimateOf(HOMES)));
});

test("a policy's currency is used, and who pays the supplier does not change the costs", async () => {
  const inEuros = (payer: string) =>
    `${POLICY.replace("creditLimit: 100", "creditLimit: 0.9")}currency: EUR\nsupplierPaidBy: ${payer}\n`;
  const homes = await withPolicy(inEuros("homes"));
  const street = await withPolicy(inEuros("street"));
  assert.is(homes.currency, "EUR");
  for (const view of [homes, street]) assert.equal(costs(view), costs(await withPolicy(POLICY)));
  assert.not.match(homes.warnings.join(), "credit limit");
  assert.match(street.warnings.join(), "b and c would owe the street more than the credit limit of 0.90");
  const files = { ...HOMES, "policy.yaml": inEuros("homes") };
  assert.match(
    await refusalOf(files, "--policy", "policy.yaml", "--currency", "USD"),
    /^CLI_USAGE the policy's prices are in EUR/,
  );
});

test("a weekly tariff follows the clock change, with or without a currency", async () => {
  const rows = Array.from(
    { length: 96 },
    (_, hour) => `${new Date(Date.UTC(2026, 2, 27, hour)).toISOString()},1000`,
  );
  const weekend = `${POLICY}weekendTariff:\n  - { from: "00:00", trade: 0.1, supplierSells: 0.1, supplierBuys: 0 }\n`;
  for (const policy of [weekend, `${weekend}currency: EUR\n`]) {
    const view = await estimateOf(
      { "a.csv": csv("start,a_used", rows), "policy.yaml": policy },
      "--policy",
      "policy.yaml",
    );
    assert.equal(
      view.days.map(({ costAlone }) => costAlone),
      [8.1, 2.4, 2.3, 8.4, 0.6],
    );
  }
});

test("an auction without bids trades halfway between floor and cap", async () => {
  const view = await withPolicy(`${POLICY}pricing: auction\n`);
  assert.equal([view.homes[0]?.cost, view.prices.tariff[0]?.trade], [-1.15, 0.25]);
  assert.is(view.homes[2]?.cost, 1.12);
});

test("a credit limit below a month's costs is a warning and does not stop the sharing", async () => {
  const view = await withPolicy(POLICY.replace("creditLimit: 100", "creditLimit: 0.1"));
  assert.is(view.sharedWh, 4_000);
  assert.match(view.warnings.join(), "b and c would owe the street more than the credit limit of 0.10");
  assert.not.match((await withPolicy(POLICY)).warnings.join(), "credit limit");
});

test("the example agrees with a pro-rata sum in floating point to within a cent", async () => {
  const text = await readFile(new URL("../../../../docs/examples/oak-road.csv", import.meta.url), "utf8");
  const [headings = [], ...rows] = text
    .trim()
    .split("\n")
    .map((line) => line.split(","));
  const view = await estimateOf({ "oak-road.csv": text });
  const expected = view.homes.map(() => 0);
  for (const row of rows) {
    const kwh = (heading: string) => Number(row[headings.indexOf(heading)] ?? 0) / 1_000;
    const needs = view.homes.map(({ name }) => kwh(`${name}_used`) - kwh(`${name}_made`));
    const [demand = 0, supply = 0] = [1, -1].map((sign) =>
      needs.reduce((sum, need) => sum + Math.max(0, sign * need), 0),
    );
    const shared = Math.min(demand, supply);
    for (const [at, need] of needs.entries())
      if (need !== 0)
        expected[at]! += need * (need > 0 ? 0.3 - (0.1 * shared) / demand : 0.1 + (0.1 * shared) / supply);
  }
  for (const [at, { name, cost }] of view.homes.entries())
    assert.ok(Math.abs(cost - expected[at]!) < 0.01, `${name}: ${cost}, not ${expected[at]}`);
  assert.equal([view.homes.length, view.days.length, view.months.length], [6, 30, 1]);
});

test("homes that cover different periods are compared where they overlap, unless days are chosen", async () => {
  const days = (name: string, ...dates: readonly number[]) =>
    csv(
      `start,${name}`,
      dates.flatMap((day) => Array.from({ length: 24 }, (_, hour) => `2026-06-${day} ${hour}:00,100`)),
    );
  const files = { "a.csv": days("a_made", 13, 14, 15), "b.csv": days("b_used", 14, 15, 16) };
  const common = await estimateOf(files);
  assert.equal([common.from, common.to, common.sharedWh], ["2026-06-14 00:00", "2026-06-16 00:00", 4_800]);
  assert.match(common.warnings[0] ?? "", "the data of b starts later and the data of a ends earlier");
  const chosen = await estimateOf(files, "--from", "2026-06-13", "--to", "2026-06-14");
  assert.equal([chosen.sharedWh, chosen.homes.map((home) => home.missingIntervals)], [2_400, [0, 96]]);
  assert.match(
    await refusalOf({ ...files, "b.csv": days("b_used", 20) }),
    /^ESTIMATE_NO_PERIOD the data of a ends at 2026-06-16 00:00, and that of b starts at 2026-06-20/,
  );
  assert.match(
    await refusalOf({ ...files, "b.csv": days("a_used", 20) }),
    /^ESTIMATE_NO_PERIOD what a used covers/,
  );
  assert.match(
    await refusalOf(files, "--from", "2026-07-01"),
    /^ESTIMATE_NO_PERIOD the chosen period is outside/,
  );
});

test("faulty options are refused, and doubtful prices are named", async () => {
  const cases = [
    [["--trade", "0.2"], "missing --supplier-sells and --supplier-buys"],
    [[...PRICES.with(3, "30"), "--currency", "EUR"], "If it is in cents, write 30ct"],
    [PRICES.with(3, "€0.30"), "--currency is missing"],
    [PRICES.with(3, "22:00-06:00=0.24"), "use --policy"],
    [["--network-charge", "-0.1"], "--network-charge is negative"],
    [["--currency", "euro"], "ISO 4217"],
    [["--time-zone", "Europe/Viena"], "Europe/Vienna"],
    [["--unit", "kVA"], "invalid --unit"],
    [["--from", "2026-02-30"], "invalid --from"],
    [["--import-column", "x"], "columns for the time"],
  ] as const;
  for (const [args, cause] of cases)
    assert.match(await refusalOf(HOMES, ...args), new RegExp(`^CLI_USAGE .*${cause}`));
  const warnings = async (...args: readonly string[]) => (await estimateOf(HOMES, ...args)).warnings.join();
  assert.match(await warnings(...PRICES.with(3, "30")), "If it is in cents");
  assert.not.match(await warnings(...PRICES.with(3, "30"), "--currency", "JPY"), "cents");
  assert.match(await warnings(...PRICES.with(3, "0.05")), "not swapped");
});

test("the text says what was read and assumed, and fits a terminal", async () => {
  const { out } = await runEstimate(HOMES, ["--currency", "eur"], { columns: 80 });
  for (const part of [
    /homes.csv: plain CSV for 3 homes, 2 rows/,
    /period +2026-06-12 15:45 to 2026-06-12 16:15 \(UTC\)/,
    /no network charge/,
    /\nb +0.90 +0.70 +0.20 +2.0 +0.0\n/,
    /would have saved €0.80 \(57 %\)/,
  ])
    assert.match(out, part);
  assert.equal(
    out.split("\n").filter((line) => line.length > 80),
    [],
  );
});

test("the README, the text, the JSON and the report say that a saving needs the grid operator's allocation", () =>
  withFiles(HOMES, async () => {
    const args = ["estimate", "homes.csv", ...PRICES];
    for (const text of [
      await readFile(new URL("../../../../README.md", import.meta.url), "utf8"),
      (await edso([...args, "--out", "report.html"])).out,
      String((await edso([...args, "--json"])).json().condition),
      await readFile("report.html", "utf8"),
    ])
      assert.match(text.replace(/\s+/g, " "), /grid operator [^.]*allocates.{0,120}pay twice/);
  }));

test("the report escapes names, loads nothing, and is never overwritten", () =>
  withFiles({ "x.csv": HOMES["homes.csv"].replace("b_used", "<img src=x>\u001b[2J_used") }, async () => {
    const args = ["estimate", "x.csv", ...PRICES, "--currency", "GBP", "--out", "report.html"];
    const run = await edso(args);
    const html = await readFile("report.html", "utf8");
    assert.match(run.out, "wrote report.html");
    assert.not.match(run.out, "\u001b");
    assert.match(html, "<h1>Together, the 3 homes would have saved £0.80 (57\u00a0%).</h1>");
    assert.match(html, "&#60;img src=x&#62;");
    assert.not.match(html, /<img|<script|https?:|url\(|NaN|undefined/);
    assert.is((await edso([...args, "--json"])).errorJson().code, "CLI_FILE_EXISTS");
  }));

test("a terminal shows the progress, and the bar is erased", async () => {
  const shown: string[] = [];
  const { uptime } = process;
  let seconds = 0;
  process.uptime = () => ++seconds;
  const statusLine = {
    show: (text: string) => shown.push(text),
    clear: () => shown.push(""),
    width: () => 80,
    makeWayFor: () => {},
  };
  await runEstimate(HOMES, [], { statusLine }).finally(() => {
    process.uptime = uptime;
  });
  assert.match(shown.join("\n"), /Reading \[#+\] 1\/1 files.*\n\nSettling \[#+\] 2\/2 intervals/);
  assert.is(shown.at(-1), "");
});

test.run();
