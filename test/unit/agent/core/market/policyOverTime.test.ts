/** Which policy holds or runs on in an interval, which ones the state keeps, and what a policy allows a member. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type DatedBylaws, NO_BYLAWS } from "../../../../../agent/core/council/bylaws.ts";
import {
  connectionBounds,
  keptDays,
  mayBuy,
  policyAt,
  stepAt,
  stillDeployed,
} from "../../../../../agent/core/market/policy.ts";
import { policiesOver, policiesUnder } from "../../../../../agent/core/market/runOn.ts";
import type { Policy, SignedPolicy } from "../../../../../agent/core/membership/policy.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { A, B, inMicroCoins, perKwh, unsigned } from "../../../../support/market/plainFigures.ts";

const test = suite("policies over time");
const HOUR_MS = 3_600_000;
const at = intervalIndex;
/** A policy for the intervals `[from, to)`, with a trade price from each interval in `steps` on. */
const policy = (
  version: number,
  from: number,
  to: number,
  steps: Record<number, number> = { [from]: 1 },
  changes: Partial<Policy> = {},
) =>
  unsigned(
    testPolicy(from, {
      version,
      to: at(to),
      floor: perKwh(0),
      prices: Object.entries(steps).map(([begins, trade]) =>
        testStep(Number(begins), { trade: BigInt(trade) }),
      ),
      ...changes,
    }),
  );
const FIRST = policy(1, 10, 20);
const SECOND = policy(2, 30, 40);
const THIRD = policy(3, 40, 50);
const shown = ({ version, from, to, prices }: Policy) =>
  `v${version} ${from}-${to} ${prices.map((step) => `${step.trade}@${step.from}`).join(" ")}`;
const over = (deployed: readonly SignedPolicy[], from: number, to: number, intervalMs = HOUR_MS) =>
  policiesOver(deployed, at(from), at(to), intervalMs).map(shown);
const spans = (from: number, to: number) =>
  policiesOver([SECOND, FIRST], at(from), at(to), HOUR_MS).map((one) => [one.version, one.from, one.to]);

test("a policy holds from its first interval until just before its end", () => {
  assert.equal(
    [9, 10, 19, 20, 30].map((interval) => policyAt([SECOND, FIRST], at(interval))?.version),
    [undefined, 1, 1, undefined, 2],
  );
  assert.throws(() => stepAt(FIRST.policy, at(9)), /no price for interval 9/);
});

test("a policy runs on from its end until the next one begins", () => {
  assert.equal(spans(0, 9), []);
  assert.equal(spans(0, 10), [[1, 10, 20]]);
  assert.equal(spans(19, 19), [[1, 10, 20]]);
  assert.equal(spans(20, 20), [[1, 20, 21]]);
  assert.equal(spans(22, 25), [[1, 22, 26]]);
  assert.equal(spans(15, 45), [
    [1, 10, 20],
    [1, 20, 30],
    [2, 30, 40],
    [2, 40, 46],
  ]);
  assert.equal(over([policy(1, 10, 20, { 10: 1 }, { afterEnd: "free" })], 20, 25), []);
});

test("a policy that runs on repeats its last week, or else its last day, or else all of itself", () => {
  assert.equal(over([policy(1, 0, 168, { 0: 1, 10: 2, 150: 3 })], 168, 180), ["v1 168-181 1@168 2@178"]);
  assert.equal(over([policy(1, 0, 167, { 0: 1, 10: 2, 150: 3 })], 167, 180), ["v1 167-181 2@167 3@174"]);
  assert.equal(over([policy(1, 0, 10, { 0: 1, 4: 2 })], 10, 13), ["v1 10-14 1@10"]);
  assert.equal(over([policy(1, 0, 10, { 0: 1, 4: 2 })], 35, 44), ["v1 35-45 2@34 1@40 2@44"]);
});

test("with last-price a policy runs on with the price of its last interval", () => {
  assert.equal(over([policy(1, 0, 48, { 0: 1, 47: 2 }, { afterEnd: "last-price" })], 60, 60), [
    "v1 60-61 2@60",
  ]);
});

test("bylaws divide a policy where they begin, and each part keeps the steps that hold in it", () => {
  const deployed = [policy(1, 10, 30, { 10: 1, 15: 2, 20: 3, 25: 4, 28: 5 }, { afterEnd: "free" })];
  const under = (history: readonly DatedBylaws[], from: number, to: number) =>
    policiesUnder(history, deployed, at(from), at(to), HOUR_MS).map(shown);
  const history = [{ from: at(20), bylaws: { ...NO_BYLAWS, price: perKwh(9) } }];
  assert.equal(under(history, 16, 27), ["v1 16-20 2@15", "v1 20-28 9@20 9@25"]);
  assert.equal(under(history, 5, 35), ["v1 10-20 1@10 2@15", "v1 20-30 9@20 9@25 9@28"]);
  assert.equal(under([], 16, 27), ["v1 10-30 1@10 2@15 3@20 4@25 5@28"]);
});

test("the state keeps the policies that can still be corrected, the newest, and the one that runs on", () => {
  const deployed = [FIRST, SECOND, THIRD];
  const kept = (oldest: number, doRunOn?: boolean) =>
    stillDeployed(deployed, at(oldest), doRunOn).map((one) => one.policy.version);
  assert.is(stillDeployed(deployed, at(19)), deployed);
  assert.equal([kept(20), kept(99)], [[2, 3], [3]]);
  assert.equal(
    [kept(29, true), kept(30, true)],
    [
      [1, 2, 3],
      [2, 3],
    ],
  );
});

test("blocks are kept as long as the policy that began last says, or else the first to come", () => {
  const deployed = [
    policy(2, 30, 40, { 30: 1 }, { keepDays: 70 }),
    policy(1, 10, 20, { 10: 1 }, { keepDays: 60 }),
  ];
  assert.equal(
    [0, 29, 30, 99].map((interval) => keptDays(deployed, at(interval))),
    [60, 60, 70, 70],
  );
  assert.is(keptDays([], at(0)), undefined);
});

test("a meter is believed up to four times the connection's rating, and at least up to 100 kW", () => {
  const bounds = (connectionRatingW: number) =>
    connectionBounds({ intervalMs: HOUR_MS, timeLapse: 1 }, null, { id: A, connectionRatingW });
  assert.equal(
    [bounds(11_000), bounds(30_000)],
    [
      { rated: 11_000n, believed: 100_000n },
      { rated: 30_000n, believed: 120_000n },
    ],
  );
});

test("a member buys until its debt reaches its own credit limit, and always without a policy", () => {
  const limited = testPolicy(0, { creditLimit: inMicroCoins(10), creditLimits: [[B, inMicroCoins(20)]] });
  assert.equal(
    [-9, -10].map((balance) => mayBuy(limited, A, inMicroCoins(balance))),
    [true, false],
  );
  assert.equal(
    [-19, -20].map((balance) => mayBuy(limited, B, inMicroCoins(balance))),
    [true, false],
  );
  assert.ok(mayBuy(null, A, inMicroCoins(-99)));
});

test.run();
