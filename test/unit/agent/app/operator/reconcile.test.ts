/** Reconciliation of an invented community, whose official figures come from the formula in this file. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  type ReconciliationView,
  reconciliationView,
} from "../../../../../agent/api/printed/reconciliation.ts";
import type { PointSeries } from "../../../../../agent/app/operator/operatorFile.ts";
import { type ReconcileInput, reconcile } from "../../../../../agent/app/operator/reconcile/reconcile.ts";
import { reconciliationHtml } from "../../../../../agent/app/operator/reconcile/reportHtml.ts";
import type { SignedReadings } from "../../../../../agent/app/operator/reconcile/signedReadings.ts";
import { total } from "../../../../../agent/app/operator/schemes/proportional.ts";
import { SCHEMES } from "../../../../../agent/app/operator/schemes/schemes.ts";
import { withoutPauses } from "../../../../../agent/base/pausable.ts";
import { seededRandom } from "../../../../../drivers/simulator/seededRandom.ts";

const QUARTER_MS = 900_000;
/** Midnight in Vienna. The third day has 25 hours. */
const START_MS = Date.parse("2026-10-22T22:00Z");
const DAYS = ["2026-10-23", "2026-10-24", "2026-10-25", "2026-10-26"];
const QUARTERS = 4 * 96 + 4;
const edgesMs = Float64Array.from({ length: QUARTERS + 1 }, (_, at) => START_MS + at * QUARTER_MS);
const isSecondDay = (at: number) => at >= 96 && at < 192;

/** The Wh of each metering point in a quarter hour. Anna has the two points that begin with A. */
type Meters = Record<"A1" | "A2" | "B1" | "C1", (at: number) => number>;
const load = (home: number) => (at: number) =>
  Math.round(40 + 600 * seededRandom(home, (at + 96) >> 2)() ** 2);
const sun = (at: number) => Math.max(0, Math.round(-1_500 * Math.cos((at * Math.PI) / 48) - 300));
const TRUE: Meters = {
  A1: (at) => Math.max(0, load(1)(at) - sun(at)),
  A2: (at) => Math.max(0, sun(at) - load(1)(at)),
  B1: load(2),
  C1: load(3),
};

/** Returns the operator's series for what its meters read. */
function officialOf(changes: Partial<Meters> = {}): PointSeries[] {
  const meters = { ...TRUE, ...changes };
  const demand = (at: number) => meters.A1(at) + meters.B1(at) + meters.C1(at);
  return Object.entries(meters).map(([point, whAt]) => {
    const metered = Float64Array.from({ length: QUARTERS }, (_, at) => 1_000 * whAt(at));
    const part = (at: number) =>
      Math.min(1, point === "A2" ? demand(at) / meters.A2(at) : meters.A2(at) / demand(at));
    return {
      point,
      direction: point === "A2" ? "generation" : "consumption",
      holder: null,
      edgesMs,
      metered,
      eligible: null,
      shared: metered.map((value, at) => Math.round(value * part(at))),
      quality: new Uint8Array(QUARTERS),
    };
  });
}

function signedOf(
  importAt: Meters["A1"],
  exportAt: Meters["A1"] = () => 0,
  changes: Partial<SignedReadings> = {},
): SignedReadings {
  const hours = (whAt: Meters["A1"]) =>
    Float64Array.from({ length: QUARTERS / 4 + 4 }, (_, hour) =>
      total([0, 1, 2, 3].map((at) => whAt(4 * hour - 8 + at))),
    );
  return {
    basis: "registers",
    fromMs: START_MS - 8 * QUARTER_MS,
    importWh: hours(importAt),
    exportWh: hours(exportAt),
    resolutionMilliWh: 1_000,
    ...changes,
  };
}

/** Anna and Ben have gateways, and Cleo has none. A kWh costs 0.20. */
function check(
  series: readonly PointSeries[],
  gateways: Record<string, SignedReadings> = {},
  changes: Partial<ReconcileInput> = {},
) {
  const view = withoutPauses(
    reconcile({
      series,
      scheme: SCHEMES.at,
      timeZone: "Europe/Vienna",
      currency: "EUR",
      priceAt: () => 200_000n,
      members: [
        { name: "Anna", points: ["A1", "A2"], gateway: "a" },
        { name: "Ben", points: ["B1"], gateway: "b" },
        { name: "Cleo <b>", points: ["C1"], gateway: null },
      ],
      readings: new Map(Object.entries({ a: signedOf(TRUE.A1, TRUE.A2), b: signedOf(TRUE.B1), ...gateways })),
      ...changes,
    }),
  );
  assert.equal(reconciliationView.parse(JSON.parse(JSON.stringify(view))), view);
  return view;
}

function causes({ findings }: ReconciliationView): string[] {
  return findings.map(
    (one) =>
      `${one.date} ${one.kind === "reading" ? [one.member, ...Object.values(one.cause)].join(" ") : one.kind}`,
  );
}

/** Noon on the second day, when Anna's export covers both neighbours. */
const NOON = 96 + 48;

test("figures that follow the rule and the gateways give no finding", () => {
  const view = check(officialOf());
  assert.equal([view.findings, view.rule, view.uncheckedIntervals, view.amount], [[], "proportional", 0, 0]);
  assert.equal(
    view.days.map(({ date }) => date),
    DAYS,
  );
  assert.equal(
    view.members.map(({ hours, comparedHours }) => [hours, comparedHours]),
    [
      [97, 97],
      [97, 97],
      [97, 0],
    ],
  );
  assert.equal(check([]).days, []);
});

test("energy that is allocated to the wrong buyer is found, with its price and its points", () => {
  const series = officialOf();
  series[2]!.shared[NOON]! += 30_000;
  series[3]!.shared[NOON]! -= 30_000;
  const [finding, ...others] = check(series).findings;
  assert.ok(finding?.kind === "allocation" && finding.purchasesDiffer && others.length === 0);
  assert.equal(
    [finding.date, finding.intervals, finding.energyWh, finding.amount, finding.isUnbalanced],
    [DAYS[1], 1, 60, 0.012, false],
  );
  assert.equal(
    finding.points.map(({ member, officialWh, expectedWh }) => [member, officialWh - expectedWh]),
    [
      ["Ben", 30],
      ["Cleo <b>", -30],
    ],
  );
});

test("sales that exceed purchases are found even without readings or shares", () => {
  const series = officialOf();
  series[1]!.shared[NOON]! += 500_000;
  const bare = series.map((one) => ({ ...one, metered: null }));
  for (const [view, rule] of [
    [check(series), "proportional"],
    [check(bare), "no-readings"],
    [check(series, {}, { scheme: SCHEMES.cz }), "no-shares"],
  ] as const) {
    const found = view.findings.map(
      (one) =>
        one.kind === "allocation" && [
          one.isUnbalanced,
          one.purchasesDiffer,
          one.soldWh - one.boughtWh,
          one.amount,
        ],
    );
    assert.equal([view.rule, found], [rule, [[true, false, 500, 0.1]]]);
  }
});

test("values that the operator rounded to 1 or 10 Wh follow the rule", () => {
  for (const step of [1_000, 10_000]) {
    const series = officialOf().map((one) => ({
      ...one,
      shared: one.shared.map((value) => step * Math.round(value / step)),
    }));
    assert.equal(check(series).findings, []);
  }
});

test("the rule uses the eligible energy and the fixed shares", () => {
  const halved = officialOf({ B1: (at) => TRUE.B1(at) / 2 });
  const metered = officialOf()[2]!.metered;
  assert.is(check(halved.with(2, { ...halved[2]!, metered })).findings.length, 4);
  assert.equal(check(halved.with(2, { ...halved[2]!, metered, eligible: halved[2]!.metered })).findings, []);
  const toBen = Float64Array.from({ length: QUARTERS }, (_, at) =>
    Math.min(1_000 * TRUE.B1(at), 400 * TRUE.A2(at)),
  );
  const fixed = officialOf().map((one) => ({
    ...one,
    shared: /A2|B1/.test(one.point) ? toBen : toBen.map(() => 0),
  }));
  const withShare = (ppm: number) => check(fixed, {}, { shares: [{ buyer: "B1", seller: "A2", ppm }] });
  assert.equal(
    [withShare(400_000).rule, causes(withShare(400_000)), withShare(300_000).findings.length],
    ["fixed", [], 4],
  );
});

test("a gap in the operator's values is counted and is no finding, and a member may join later", () => {
  const series = officialOf({ C1: (at) => (at < 96 ? 0 : TRUE.C1(at)) });
  for (const values of [series[3]!.metered!, series[3]!.shared]) values.fill(Number.NaN, 0, 96);
  series[2]!.shared[NOON] = Number.NaN;
  series[2]!.metered![NOON + 1] = Number.NaN;
  const view = check(series);
  assert.equal([view.findings, view.uncheckedIntervals, view.members[1]!.comparedHours], [[], 2, 96]);
});

test("meters that differ by 1 % raise no alarm, and by 10 % they do", () => {
  const gatewaysOff = (factor: number) => ({
    a: signedOf(
      (at) => load(1)(at) * factor,
      (at) => sun(at) / factor,
      { basis: "net" },
    ),
    b: signedOf((at) => TRUE.B1(at) * factor),
  });
  assert.equal(
    [0.99, 1.01].flatMap((factor) => check(officialOf(), gatewaysOff(factor)).findings),
    [],
  );
  assert.equal(
    causes(check(officialOf(), gatewaysOff(1.1))),
    DAYS.flatMap((day) => [`${day} Anna unknown`, `${day} Ben unknown`]),
  );
});

test("a gateway's gap and its coarse registers raise no alarm", () => {
  const view = check(officialOf(), { b: signedOf((at) => (isSecondDay(at) ? Number.NaN : TRUE.B1(at))) });
  assert.equal([view.findings, view.members[1]!.comparedHours], [[], 73]);
  const fine = signedOf(TRUE.B1);
  const coarse = { ...fine, importWh: fine.importWh.map((wh) => 1_000 * Math.round(wh / 1_000)) };
  assert.is(check(officialOf(), { b: coarse }).findings.length, 4);
  assert.equal(check(officialOf(), { b: { ...coarse, resolutionMilliWh: 1_000_000 } }).findings, []);
});

test("a home whose export is not registered is compared by its import", () => {
  const members = [{ name: "Anna", points: ["A1"], gateway: "a" }];
  assert.equal(check(officialOf(), {}, { members }).findings, []);
  const net = check(officialOf(), { a: signedOf(load(1), sun, { basis: "net" }) }, { members });
  assert.ok(
    net.findings.length === 0 && net.members[0]!.comparedHours > 40 && net.members[0]!.comparedHours < 60,
  );
});

test("swapped meters are named, even if only one of the homes has a gateway", () => {
  assert.equal(
    causes(check(officialOf({ B1: TRUE.C1, C1: TRUE.B1 }))),
    DAYS.map((day) => `${day} Ben swapped Cleo <b>`),
  );
  assert.equal(
    causes(check(officialOf({ A1: TRUE.B1, B1: TRUE.A1 }))),
    DAYS.flatMap((day) => [`${day} Anna swapped Ben`, `${day} Ben swapped Anna`]),
  );
});

test("a member whose readings are only similar is not named as swapped", () => {
  const series = officialOf({ B1: (at) => 20 * TRUE.B1(at) });
  assert.equal(
    causes(check(series)),
    DAYS.map((day) => `${day} Ben unknown`),
  );
});

test("a shift of an hour is named with its direction", () => {
  const late = check(officialOf({ B1: (at) => TRUE.B1(at < 292 ? at : at - 4) }));
  assert.equal(causes(late), [`${DAYS[3]} Ben shifted 1`]);
  assert.equal(
    causes(check(officialOf({ B1: (at) => TRUE.B1(at + 4) }))),
    DAYS.map((day) => `${day} Ben shifted -1`),
  );
});

test("a day of estimates is found, whether the operator marks it or not", () => {
  const mean = Math.round(total(Array.from({ length: 96 }, (_, at) => TRUE.B1(96 + at))) / 96);
  const series = officialOf({ B1: (at) => (isSecondDay(at) ? mean : TRUE.B1(at)) });
  assert.equal(causes(check(series)), [`${DAYS[1]} Ben redistributed`]);
  series[2]!.quality.fill(1, 96, 192);
  assert.equal(causes(check(series)), [`${DAYS[1]} Ben estimated`]);
});

test("reversed registers and phases that are not offset are named", () => {
  assert.is(causes(check(officialOf(), { a: signedOf(TRUE.A2, TRUE.A1) }))[0], `${DAYS[0]} Anna reversed`);
  const perPhase = signedOf(
    (at) => TRUE.A1(at) + 80,
    (at) => TRUE.A2(at) + 80,
  );
  assert.is(causes(check(officialOf(), { a: perPhase }))[0], `${DAYS[0]} Anna phases`);
});

test("a wrong reading puts money at stake only while energy is shared", () => {
  const stakeAt = (quarter: number) => {
    const series = officialOf({
      A2: (at) => (at >> 2 === NOON >> 2 ? 9_000 : TRUE.A2(at)),
      B1: (at) => TRUE.B1(at) + (at === quarter ? 1_000 : 0),
    });
    const { energyWh, amount, days } = check(
      series,
      {},
      { members: [{ name: "Ben", points: ["B1"], gateway: "b" }] },
    );
    return [energyWh, amount, days[1]!.readingWh];
  };
  assert.equal(
    [stakeAt(NOON), stakeAt(100)],
    [
      [1_000, 0.2, 1_000],
      [1_000, 0, 1_000],
    ],
  );
});

test("the report states the findings in English and German, and names stay text", () => {
  const series = officialOf({ B1: TRUE.C1, C1: TRUE.B1 });
  series[1]!.shared[NOON]! += 1_500_000;
  const [english, german] = (["en", "de"] as const).map((language) =>
    reconciliationHtml(check(series), "Oak <i>", language),
  );
  for (const part of [
    "differ on 4 of 4 days",
    "<td>1.500</td><td>€0.30</td>",
    "A2 (Anna, sold)",
    'role="img"',
  ])
    assert.match(english!, part);
  for (const part of ['lang="de"', "an 4 von 4 Tagen", "<td>1,500</td><td>0,30\u00a0€</td>"])
    assert.match(german!, part);
  assert.is(english!.split("swapped with that of Cleo &#60;b&#62;").length, 2, "the four days are one row");
  assert.not.match(english!, /Oak <i>|<script|https?:/);
});

test("a report without findings names the days that it covers, and those that lack values", () => {
  const series = officialOf();
  const reportOf = () => reconciliationHtml(check(series), "Oak", "en");
  assert.match(reportOf(), /found no difference on these days: \d/);
  assert.not.match(reportOf(), "lack values");
  for (const day of [0, 1, 2, 3]) series[2]!.metered![96 * day + 48] = Number.NaN;
  assert.match(reportOf(), /No day could be checked in full.*These days lack values/s);
});

test.run();
