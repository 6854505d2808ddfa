/** How dispatches are checked against the meters, and what a feed-in request pays. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Delivery, deliveryOf, isBarred, missesAfter } from "../../../../../agent/core/grid/delivery.ts";
import { givenWh, rewardPostings, rewardsOf } from "../../../../../agent/core/grid/feedInResponse.ts";
import { balance } from "../../../../../agent/core/market/balance.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import {
  balanceInput,
  callOf,
  delivered,
  dispatchOf,
  fuelsOf,
} from "../../../../support/market/paperMarket.ts";
import { A, B, C, D, inMicroCoins, inWh, perKwh } from "../../../../support/market/plainFigures.ts";

const test = suite("deliveries and rewards");
const at = intervalIndex;
const TIED = { mode: "grid-tied", physicalFlows: true } as const;
const misses = (member: MemberId, count: number, last: number) => ({ member, count, last: at(last) });
/** The supplier pays 0.080 and neighbours pay 0.200. */
const rewards = (
  nets: readonly number[],
  deliveries: readonly Delivery[],
  call = callOf(100, 300_000),
  neighboursPay = 200_000,
) =>
  rewardsOf({
    call,
    outcome: balance(balanceInput(nets, TIED)),
    deliveries,
    supplierBuys: perKwh(80_000),
    neighboursPay: perKwh(neighboursPay),
    order: [A, B, C],
  }).map(({ member, wh, rate }) => [member, Number(wh), Number(rate)]);
const called = (amount: number, ofCall: number, given = amount) =>
  delivered(dispatchOf(A, "discharge", amount, ofCall), given);

test("a dispatch is fulfilled when it is short by at most a tenth plus the meters' resolution", () => {
  const judged = (made: number, resolutionMilliWh = 0) => {
    const metered = {
      ...balanceInput([made]).positions[0]!,
      fuels: fuelsOf({ diesel: made, solar: 500 }),
      resolutionMilliWh,
    };
    const { result, delivered: amount } = deliveryOf(dispatchOf(A, "run", 1_000), metered);
    return `${result} ${amount}`;
  };
  assert.equal(
    [judged(1_200), judged(900), judged(899), judged(898, 2_000), judged(897, 2_000)],
    ["kept 1000", "kept 900", "short 899", "kept 898", "short 897"],
  );
  assert.equal(
    deliveryOf(dispatchOf(A, "run", 100), undefined),
    delivered(dispatchOf(A, "run", 100), 0, "unknown"),
  );
});

test("a charge never counts as fulfilled, and from version 5 on it is short when the home consumed too little", () => {
  const result = (consumed: number, physicalFlows?: boolean) =>
    deliveryOf(
      dispatchOf(A, "charge", 100),
      { ...balanceInput([-consumed]).positions[0]!, fuels: [], resolutionMilliWh: 0 },
      physicalFlows,
    ).result;
  assert.equal([result(90, true), result(89, true), result(89)], ["unknown", "short", "unknown"]);
});

test("misses accumulate, are reset by a fulfilled dispatch, and expire after 96 intervals", () => {
  const judged = (member: MemberId, result: Delivery["result"]) =>
    delivered(dispatchOf(member, "run", 9), 0, result);
  const before = [misses(B, 2, 50), misses(C, 1, 50), misses(D, 1, 5)];
  const after = missesAfter(
    before,
    [judged(A, "short"), judged(B, "short"), judged(C, "kept"), judged(D, "unknown")],
    at(100),
  );
  assert.equal(after, [misses(A, 1, 100), misses(B, 3, 100), misses(D, 1, 5)]);
  assert.equal(missesAfter([misses(D, 1, 5)], [], at(101)), []);
  assert.equal([isBarred(before, B), isBarred(after, B), isBarred(after, A)], [false, true, false]);
});

test("the street delivers its net feed-in, from 0 up to the requested energy", () => {
  assert.equal(
    [
      [60, -20],
      [160, -20],
      [10, -20],
    ].map((nets) => givenWh(callOf(100, 1), balance(balanceInput(nets, TIED)))),
    [40n, 100n, 0n],
  );
});

test("dispatched devices are rewarded first, and other feed-in shares the rest of the request", () => {
  // A is 5 Wh short, which reduces its requested part to 35 Wh. It feeds in another 25 Wh.
  assert.equal(rewards([60, 50], [called(50, 40, 45)], callOf(50, 300_000)), [
    [A, 35 + 5, 220_000],
    [B, 10, 220_000],
  ]);
  assert.equal(rewards([60, 1], [called(50, 40, 5)]), [
    [A, 60, 220_000],
    [B, 1, 220_000],
  ]);
  assert.equal(rewards([60, 50], [called(50, 40)], callOf(30, 300_000)), [[A, 40, 220_000]]);
});

test("requested energy that neighbours bought earns only the difference to the request's price", () => {
  assert.equal(rewards([60, -40], [called(50, 50)]), [
    [A, 20, 220_000],
    [A, 30, 100_000],
  ]);
  assert.equal(rewards([60, -40], [called(50, 50)], undefined, 80_000), [[A, 50, 220_000]]);
  assert.equal(
    [200_000, 200_001].map((price) => rewards([60, -70], [called(50, 50)], callOf(100, price))),
    [[], [[A, 50, 1]]],
  );
});

test("a reward is limited to the home's excess, and to the requested energy that was delivered", () => {
  assert.equal(rewards([10], [called(50, 50)]), [[A, 10, 220_000]]);
  assert.equal([rewards([-5], [called(50, 50)]), rewards([5, -9], [called(50, 10, 5)])], [[], []]);
});

test("the supplier pays the rewards", () => {
  const reward = { member: A, wh: inWh(1), rate: perKwh(1), amount: inMicroCoins(7) };
  assert.equal(rewardPostings([reward]), [
    { account: A, amount: 7n },
    { account: "supplier", amount: -7n },
  ]);
});

test("energy bought from the supplier takes no share of a request, and a single watt-hour is rewarded", () => {
  const outcome = balance(balanceInput([60, -40], TIED), undefined, {
    sold: new Map(),
    bought: new Map(),
    trades: [],
  });
  const prices = { supplierBuys: perKwh(1), neighboursPay: perKwh(2) };
  assert.equal(
    rewardsOf({ call: callOf(100, 3), outcome, deliveries: [], ...prices, order: [A, B] }).map(
      ({ member, wh }) => [member, wh],
    ),
    [[A, 20n]],
  );
  assert.equal(rewards([1, 0], []), [[A, 1, 220_000]]);
  assert.equal(rewards([50, 10], [called(50, 50)], callOf(52, 300_000)), [
    [A, 50, 220_000],
    [B, 2, 220_000],
  ]);
});

test.run();
