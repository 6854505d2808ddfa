/**
 * Late energy on a site, with figures worked out from docs/reference/protocol/sites.md. In micro-coins per Wh, the
 * supplier sells at 320 with its carbon premium and buys at 80, and members trade at 200.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Block } from "../../../../../../agent/core/ledger/blocks/block.ts";
import { policiesOver } from "../../../../../../agent/core/market/runOn.ts";
import { settleAtHousePrice } from "../../../../../../agent/core/market/settleWithHouse.ts";
import { accountNumbered } from "../../../../../../agent/core/market/siteAccount.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import {
  type ListedMeteringPoint,
  MAIN_METERING_POINT,
  meteringPointIdOf,
} from "../../../../../../agent/core/membership/meteringPoints.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import { intervalIndex, microCoins, pricePerKwh, wh } from "../../../../../../agent/core/units.ts";
import { FIRST_INTERVAL, testEnrolment } from "../../../../../support/ledger/chainBuilder.ts";
import { type Flows, meterOf, RegisterChain } from "../../../../../support/ledger/registerChain.ts";
import { testPolicy, testStep } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("late energy on a site");

const GATEWAY = testEnrolment("gateway", []);
const gateway = enrolledMember(GATEWAY.body);
const ratingW = 20_000;
const MAIN: ListedMeteringPoint = { name: "main", kind: "main", meters: [meterOf("main", "grid")], ratingW };
const PLANT: ListedMeteringPoint = {
  name: "plant",
  kind: "plant",
  meters: [meterOf("plant", "generation")],
  ratingW,
};
const flat = (name: string): ListedMeteringPoint => ({
  name,
  kind: "flat",
  meters: [meterOf(name, "consumption")],
  ratingW,
});

/** The first interval after {@link siteOf}. */
const START = FIRST_INTERVAL + 3;
/** In the second interval after the start, the price between members is -50. */
const ONE_CHEAP: Partial<Policy> = {
  prices: [testStep(FIRST_INTERVAL), testStep(START + 1, { trade: -50_000n }), testStep(START + 2)],
  floor: pricePerKwh(-50_000n),
};

function siteOf(
  listed: readonly ListedMeteringPoint[],
  policy: Partial<Policy> = {},
  rules?: number,
): RegisterChain {
  const site = new RegisterChain([GATEWAY], rules, { fee: pricePerKwh(0n), ...policy });
  site.change({ kind: "points", gateway, listed, retired: [] });
  site.pass();
  return site;
}

/** Returns the block that settles the intervals in which those points were silent. */
function afterSilence(site: RegisterChain, silent: readonly string[], intervals: readonly Flows[]): Block {
  for (const flows of intervals) site.pass(flows, { silent });
  site.pass();
  return site.pass();
}

function amountOf({ body }: Block, name: string): number {
  return Number(
    body.late.find(({ correction }) => correction.member === meteringPointIdOf(name))?.correction.amount,
  );
}

const AT_NIGHT = { main: 1_000, a: 1_000 };
const IN_THE_SUN = { a: 1_000, plant: -1_000 };

test("is not priced by one cheap interval, as it is in protocol version 4", () => {
  const amountUnder = (rules: number) =>
    amountOf(
      afterSilence(siteOf([MAIN, PLANT, flat("a")], ONE_CHEAP, rules), ["a"], [AT_NIGHT, AT_NIGHT]),
      "a",
    );
  assert.equal([4, 5].map(amountUnder), [2_000 * 50, -2_000 * 320]);
});

test("costs a flat what the house paid for it, and the record ends with the gap", () => {
  const site = siteOf([MAIN, PLANT, flat("a")]);
  const block = afterSilence(site, ["a"], [AT_NIGHT, {}, { a: 3_000, plant: -3_000 }]);
  assert.is(amountOf(block, "a"), -(1_000 * 320 + 3_000 * 200));
  assert.is(site.chain.state.main?.covers, undefined);
});

test("earns a plant what the house earned for it", () => {
  const block = afterSilence(
    siteOf([MAIN, PLANT, flat("a")]),
    ["plant"],
    [IN_THE_SUN, { main: -3_000, plant: -3_000 }],
  );
  assert.is(amountOf(block, "plant"), 1_000 * 200 + 3_000 * 80);
});

test("is priced for each flat by its own gap", () => {
  const site = siteOf([MAIN, PLANT, flat("a"), flat("b")]);
  site.pass({ main: 1_000, b: 1_000 }, { silent: ["b"] });
  const block = afterSilence(site, ["a", "b"], [IN_THE_SUN]);
  assert.equal([amountOf(block, "a"), amountOf(block, "b")], [-1_000 * 200, -1_000 * 260]);
});

test("never earns a consumer money", () => {
  const site = siteOf([MAIN, PLANT, flat("a")], ONE_CHEAP);
  site.pass();
  assert.is(amountOf(afterSilence(site, ["a"], [IN_THE_SUN]), "a"), 0);
});

test("has the mean of the better prices where the house's trades say nothing", () => {
  for (const silent of [
    ["a", "plant"],
    ["a", "plant", "main"],
  ]) {
    const block = afterSilence(siteOf([MAIN, PLANT, flat("a")], ONE_CHEAP), silent, [AT_NIGHT, IN_THE_SUN]);
    assert.equal([amountOf(block, "a"), amountOf(block, "plant")], [-2_000 * 75, 1_000 * 140]);
  }
});

test("has the supplier's price after an outage on a site that generates nothing", () => {
  const block = afterSilence(siteOf([MAIN, flat("a")], ONE_CHEAP), ["a", "main"], [AT_NIGHT, AT_NIGHT]);
  assert.is(amountOf(block, "a"), -2_000 * 320);
});

test("is weighted by time across recorded runs and a tariff that repeats", () => {
  // One interval in four costs 600 and the others 200. The policy ends at 4 and repeats from then on.
  const prices = [testStep(0, { trade: 600_000n, supplierSells: 700_000n }), testStep(1)];
  const deployed = [{ policy: testPolicy(0, { to: intervalIndex(4), prices }) }];
  const from = intervalIndex(2);
  const to = intervalIndex(41);
  const late = { generated: 100n, consumed: 1_000n, since: from, from, to };
  const nothing = { boughtWh: wh(0n), paid: microCoins(0n), soldWh: wh(0n), earned: microCoins(0n) };
  const run = (first: number, last: number) => ({
    ...nothing,
    from: intervalIndex(first),
    to: intervalIndex(last),
  });
  const sold = { ...run(10, 29), soldWh: wh(10n), earned: microCoins(1_000n) };
  const pricesWith = (trades: readonly (typeof sold)[]) =>
    settleAtHousePrice(
      (first, last) => policiesOver(deployed, first, last, 900_000),
      { trades, hasOwnSupply: true },
      late,
    ).prices;
  assert.equal(pricesWith([]), { consumed: 300_000n, generated: 300_000n });
  assert.equal(pricesWith([{ ...sold, ...run(0, 1) }, run(4, 5), sold]), {
    consumed: 200_000n,
    generated: 200_000n,
  });
});

test("the energy of a generator that was not read is the house's meanwhile, and is paid as the house was", () => {
  const home: ListedMeteringPoint = {
    ...flat("a"),
    meters: [meterOf("a", "consumption"), meterOf("roof", "generation")],
  };
  const site = siteOf([MAIN, home, flat("b")]);
  const [unread] = site.pass({ main: -500, b: 500 }, { unread: ["roof"] }).body.intervals;
  assert.equal([unread?.main?.rule, unread?.main?.house, unread?.main?.shares], ["silence", -1_000n, []]);
  const [readAgain] = site.pass({ roof: -1_000, main: 30, b: 20 }, { unread: ["roof"] }).body.intervals;
  assert.equal([readAgain?.main?.rule, readAgain?.main?.house], ["consumption", 0n]);
  // The house sold half of it to the other flat and fed in the rest. The last interval counts with the trade price.
  assert.is(readAgain?.adjustments?.[0]?.amount, (1_000n * (140n + 200n)) / 2n);
});

test("reaches the house in the block that retires the main meter, which protocol version 4 leaves out", () => {
  const leftOnMain = (rules: number) => {
    const site = siteOf([MAIN, flat("a")], {}, rules);
    site.pass(AT_NIGHT, {
      silent: ["a"],
      byAdmin: [
        { kind: "roster", change: { kind: "points", gateway, listed: [], retired: [MAIN_METERING_POINT] } },
      ],
    });
    site.pass();
    assert.is(site.pass().body.late[0]?.correction.against, "house");
    return [site.balanceOf(MAIN_METERING_POINT), site.balanceOf("house")];
  };
  assert.equal([4, 5].map(leftOnMain), [
    [200_000n, -520_000n],
    [0n, -320_000n],
  ]);
});

test("is settled with the house after the main meter is retired if half of its gap had one", () => {
  const after = (intervalsWithout: number) => {
    const site = siteOf([MAIN, flat("a")]);
    site.pass(AT_NIGHT, { silent: ["a"] });
    site.change({ kind: "points", gateway, listed: [], retired: [MAIN_METERING_POINT] }, ["a"]);
    const { late } = afterSilence(site, ["a"], Array(intervalsWithout).fill({})).body;
    assert.equal([site.chain.state.main, site.balanceOf(MAIN_METERING_POINT)], [null, 0n]);
    return [late[0]?.correction.against, site.balanceOf("supplier")];
  };
  assert.equal([3, 4].map(after), [
    ["house", 300_000n],
    ["supplier", 620_000n],
  ]);
});

test("is settled with the house after the main meter is listed if half of its gap had one", () => {
  const againstAfter = (intervalsWith: number, rules?: number) => {
    const site = siteOf([flat("a")], {}, rules);
    site.change({ kind: "points", gateway, listed: [MAIN], retired: [] }, ["a"]);
    return afterSilence(site, ["a"], Array(intervalsWith).fill({})).body.late[0]?.correction.against;
  };
  assert.equal([againstAfter(1), againstAfter(2), againstAfter(1, 4)], ["supplier", "house", "house"]);
});

test("from closing registers is divided between the tenants of a point that is retired", () => {
  const site = siteOf([MAIN, flat("a")]);
  const point = meteringPointIdOf("a");
  const moveIn = (number: number, from: number, register: bigint | null) =>
    ({
      kind: "accounts",
      byCashier: false,
      steps: [
        {
          kind: "tenancy",
          point,
          account: accountNumbered(number),
          from: intervalIndex(from),
          register: register === null ? null : wh(register),
        },
      ],
    }) as const;
  const silent = ["a"];
  site.pass({}, { byAdmin: [moveIn(1, START + 1, null), moveIn(2, START + 2, 11_000n)] });
  site.pass(AT_NIGHT, { silent });
  site.pass(
    { main: 500, a: 500 },
    {
      silent,
      byAdmin: [{ kind: "roster", change: { kind: "points", gateway, listed: [], retired: [point] } }],
    },
  );
  const meters = [{ serial: "a", registers: [wh(11_500n)] }];
  site.pass(
    {},
    { silent, byAdmin: [{ kind: "closing", member: point, to: intervalIndex(START + 2), meters }] },
  );
  const balances = ["0001", "0002", "house", point, MAIN_METERING_POINT].map((account) =>
    site.balanceOf(account),
  );
  assert.equal(balances, [-320_000n, -160_000n, 0n, 0n, 0n]);
});

test.run();
