/** `edso estimate --scheme` on made-up homes. Every expected amount follows from the rows and the rule. */
import { readFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { EstimateView } from "../../../../agent/api/printed/estimate.ts";
import {
  edaWorkbook,
  edcCsv,
  type InventedFile,
  plainCsv,
  sdatXml,
} from "../../../support/accounts/operatorFiles.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import {
  csv,
  estimateOf,
  type Files,
  PRICES,
  refusalOf,
  runEstimate,
  withFiles,
} from "../../../support/commands/estimateRun.ts";

/** In the first quarter hour, a both imports and exports. In the second, it only imports. */
const ROWS = [
  "2026-06-12T10:00Z,1000,2000,3000",
  "2026-06-12T10:15Z,500,0,0",
  "2026-06-12T10:30Z,0,0,0",
  "2026-06-12T10:45Z,0,0,0",
];
const METERS = { "homes.csv": csv("start,a_import,a_export,b_import", ROWS) };

function trades({ homes }: EstimateView): string {
  return homes.map(({ name, boughtWh, soldWh }) => `${name} +${boughtWh} -${soldWh}`).join(", ");
}

function withShares(scheme: string, ...lines: string[]) {
  return estimateOf({ ...METERS, "shares.txt": csv(lines) }, "--scheme", scheme, "--shares", "shares.txt");
}

test("Austria keeps import and export apart, and sets the zone and the currency", async () => {
  const view = await estimateOf(METERS, "--scheme", "at", "--fee", "0.01", "--network-charge", "0.04");
  assert.is(trades(view), "a +500 -2000, b +1500 -0");
  assert.equal(
    view.homes.map(({ cost, costAlone }) => [cost, costAlone]),
    [
      [0.025, 0.25],
      [0.825, 0.9],
    ],
  );
  assert.equal(
    [view.scheme, view.timeZone, view.currency, view.fees, view.networkCharges],
    ["at", "Europe/Vienna", "EUR", 0.02, 0.08],
  );
  assert.match(view.assumptions[0]!, "as in Austria: every 15 minutes, in proportion");
  const street = await estimateOf(METERS);
  assert.equal([street.scheme, trades(street)], [null, "a +0 -1000, b +1000 -0"]);
});

test("a home's own use of its generation never counts as sharing", async () => {
  const view = await estimateOf({ "homes.csv": csv("start,a_used,a_made,b_used", ROWS) }, "--scheme", "ch");
  assert.equal([trades(view), view.currency], ["a +0 -1000, b +1000 -0", "CHF"]);
  assert.match(view.assumptions.join(), "The data of a is consumption and generation");
});

test("fractions of a Wh add up over the period", async () => {
  const rows = Array.from(
    { length: 90 },
    (_, at) => `${new Date(1_781_258_400_000 + at * 900_000).toISOString()},1,100,200`,
  );
  const view = await estimateOf(
    { "homes.csv": csv("start,a_export,b_import,c_import", rows) },
    "--scheme",
    "at",
  );
  assert.is(trades(view), "a +0 -90, b +30 -0, c +60 -0");
});

test("Czechia and Spain give equal shares unless a file gives others", async () => {
  // b gets 1000 + 0 in Czechia, where a takes the other half, and half of the hour's net 500 in Spain.
  const czech = await estimateOf(METERS, "--scheme", "cz");
  const spanish = await estimateOf(METERS, "--scheme", "es");
  assert.equal([trades(czech), czech.currency], ["a +1000 -2000, b +1000 -0", "CZK"]);
  assert.equal([trades(spanish), spanish.intervalSeconds], ["a +0 -250, b +250 -0", 3_600]);
  assert.match(spanish.assumptions.join(), "has the same share");
  const given = await withShares("cz", "home,share", "B,50");
  assert.is(trades(given), "a +0 -1930, b +1930 -0");
  assert.match(given.assumptions.join(), "gives no share to a.");
});

test("a file gives Austria fixed shares or participation factors", async () => {
  assert.is(trades(await withShares("at", "home,share", "a,75", "b,25")), "a +1000 -1500, b +500 -0");
  assert.is(trades(await withShares("at", "home,factor", "b,20")), "a +1000 -1600, b +600 -0");
  assert.match(await refusalOf(METERS, "--shares", "shares.txt"), "CLI_USAGE --shares needs a scheme");
  const run = await runEstimate({ ...METERS, "shares.txt": "home,share\nx,50\n" }, [
    "--scheme",
    "at",
    "--shares",
    "shares.txt",
  ]);
  assert.match(run.error, /shares.txt:2.*"x" is not in the data/);
});

test("a policy's prices apply in the scheme's intervals", async () => {
  const policy = `{ microgrid: oak, version: 1, timeZone: Europe/Madrid, from: 2030-01-01, to: 2030-02-01, currency: EUR,
    floor: 0, cap: 1, creditLimit: 0, fee: 0, carbonRate: 0, tariff: [
    { from: "00:00", trade: 0.2, supplierSells: 0.3, supplierBuys: 0.1 },
    { from: "11:30", trade: 0.4, supplierSells: 0.8, supplierBuys: 0.1 }] }`;
  const view = await estimateOf(
    { ...METERS, "policy.yaml": policy },
    "--scheme",
    "es",
    "--policy",
    "policy.yaml",
  );
  assert.equal(
    view.homes.map(({ saving }) => saving),
    [0.075, 0.1],
  );
  assert.not.match(view.warnings.join(), "credit limit");
});

/** The operator's own allocation is zero, so that only the readings can give the result. */
const point = (id: number, direction: "consumption" | "generation", holder: string, wh: number) => ({
  point: `85918240000000000${id}`,
  direction,
  holder,
  metered: [wh * 1_000, 0],
  shared: [0, 0],
});
const OFFICIAL: InventedFile = {
  startMs: Date.parse("2026-06-12T10:00Z"),
  series: [
    point(1, "consumption", "Anna", 1_000),
    point(2, "generation", "Anna", 2_000),
    point(3, "consumption", "Ben", 3_000),
  ],
};

function estimateOfFile(content: Files[string], ...args: string[]) {
  return estimateOf({ "official.csv": content }, "--scheme", "at", ...args);
}

test("operators' files are read directly, and the points of one holder are one home", async () => {
  const view = await estimateOfFile(edaWorkbook(OFFICIAL));
  assert.equal(
    [trades(view), view.files[0]!.format, view.from],
    ["Anna +500 -2000, Ben +1500 -0", "operator", "2026-06-12 12:00"],
  );
  for (const content of [edcCsv(OFFICIAL), sdatXml(OFFICIAL), plainCsv(OFFICIAL)])
    assert.is(
      trades(await estimateOfFile(content)).replace(/8591824\d{10}/g, ""),
      "1 +500 -0, 2 +0 -2000, 3 +1500 -0",
    );
});

test("provisional zeros for a whole day are a gap, and other provisional days are named", async () => {
  const byDay = (...values: number[]) => values.flatMap((value) => Array<number>(96).fill(value));
  const values = {
    metered: byDay(1_000, 0, 1_000, 0),
    shared: byDay(0, 0, 0, 0),
    quality: byDay(0, 2, 2, 0),
  };
  const series = [{ ...point(1, "consumption", "Anna", 0), ...values }];
  const view = await estimateOfFile(edaWorkbook({ startMs: Date.parse("2026-06-01T00:00+02:00"), series }));
  assert.equal(
    view.homes[0]!.gaps.map(({ from, to }) => [from, to]),
    [["2026-06-02 00:00", "2026-06-03 00:00"]],
  );
  assert.match(view.files[0]!.notes.join(), /missing readings: 2026-06-02\..*provisional: 2026-06-03\./);
});

test("the export of a virtual point counts once, and causes a warning if it is in another file", async () => {
  const meter = { ...point(4, "generation", "Anna", 2_000), shared: [Number.NaN, Number.NaN] };
  const view = await estimateOfFile(plainCsv({ ...OFFICIAL, series: [...OFFICIAL.series, meter] }));
  assert.equal([view.madeWh, view.homes.length], [2_000, 3]);
  const files = { "a.csv": sdatXml(OFFICIAL), "b.csv": sdatXml({ ...OFFICIAL, series: [meter] }) };
  assert.match((await estimateOf(files, "--scheme", "ch")).warnings.join(), "virtual metering point");
});

test("an operator's file without readings of intervals is refused", async () => {
  const days = [0, 1, 2].map((day) => OFFICIAL.startMs + day * 86_400_000);
  for (const content of [
    plainCsv(OFFICIAL, days),
    sdatXml(OFFICIAL, { products: ["shared"] }),
    sdatXml(OFFICIAL, { status: 1 }),
  ])
    assert.match(
      await refusalOf({ "official.csv": content }),
      "ESTIMATE_DATA_INVALID official.csv has no import or export",
    );
});

test("the text, the JSON and the report of a scheme state the condition of the saving", () =>
  withFiles(METERS, async () => {
    const run = await edso(["estimate", "homes.csv", ...PRICES, "--scheme", "at", "--out", "report.html"]);
    const texts = [
      run.out,
      await readFile("report.html", "utf8"),
      (await estimateOf(METERS, "--scheme", "at")).condition,
    ];
    for (const text of texts)
      assert.match(text.replace(/\s+/g, " "), "your grid operator registers your community and allocates");
  }));

test.run();
