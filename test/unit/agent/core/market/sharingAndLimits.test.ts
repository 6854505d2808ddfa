/** Shares, auctions, orders and fuels at their limits: one watt-hour, equal claims, and bids outside the price bounds. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { clear, type Offer } from "../../../../../agent/core/market/auction.ts";
import { balance, sidesOf } from "../../../../../agent/core/market/balance.ts";
import { type Bid, validateBid, withBid } from "../../../../../agent/core/market/bid.ts";
import { complianceOf } from "../../../../../agent/core/market/compliance.ts";
import { curtail, curtailGeneration } from "../../../../../agent/core/market/curtail.ts";
import type { MarketError } from "../../../../../agent/core/market/marketError.ts";
import { generatedByFuel } from "../../../../../agent/core/market/provenance.ts";
import { postingsOf, settle } from "../../../../../agent/core/market/settle.ts";
import { serve, tiersOf } from "../../../../../agent/core/market/sharing.ts";
import { inOrder, shareOut } from "../../../../../agent/core/market/split.ts";
import { type Source, tradeInterval } from "../../../../../agent/core/market/tradeInterval.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import type { Split } from "../../../../../agent/core/membership/policy.ts";
import { NOT_READ } from "../../../../../agent/core/metering/energy.ts";
import { height, intervalIndex, type Wh } from "../../../../../agent/core/units.ts";
import { measured } from "../../../../support/ledger/chainBuilder.ts";
import { testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { balanceInput, bidOf, drawing, feeding } from "../../../../support/market/paperMarket.ts";
import { A, B, C, D, inWh, perKwh } from "../../../../support/market/plainFigures.ts";

const test = suite("the market at its limits");
const ORDER = [A, B, C, D];
const claims = (...amounts: number[]) => amounts.map((amount) => ({ wh: inWh(amount) }));
const served = (total: number, tiers: readonly (readonly { wh: Wh }[])[], way: Split) =>
  [...serve(BigInt(total), tiers, way).values()].map(Number);
const offer = (member: MemberId, amount: number, limit: number) => ({
  member,
  wh: inWh(amount),
  limit: perKwh(limit),
});
const cleared = (sells: readonly Offer[], buys: readonly Offer[]) => {
  const { price, sold, bought } = clear({
    bounds: { floor: perKwh(10), cap: perKwh(50) },
    sells,
    buys,
    order: ORDER,
  });
  return [price, [...sold], [...bought]];
};

test("items of one rank form a tier, and the first figure that differs orders the tiers", () => {
  const ranks = { a: [1, 2n], b: [0, 9n], c: [1, 1n], d: [1, 2n], e: [0, 9n] };
  assert.equal(
    tiersOf(["a", "b", "c", "d", "e"] as const, (name) => ranks[name]),
    [["b", "e"], ["c"], ["a", "d"]],
  );
});

test("earlier tiers are served in full, and the tier at which the energy ends splits the rest", () => {
  const tiers = [claims(10), claims(10, 30), claims(5)];
  assert.equal(served(30, tiers, "pro-rata"), [10, 5, 15, 0]);
  assert.equal(served(30, tiers, "equal"), [10, 10, 10, 0]);
  assert.equal(served(99, tiers, "equal"), [10, 10, 30, 5]);
});

test("an equal split fills small claims first, and gives the odd watt-hours to the first that want more", () => {
  assert.equal(served(25, [claims(40, 2, 30, 20)], "equal"), [8, 2, 8, 7]);
  assert.equal(served(16, [claims(5, 9, 9)], "equal"), [5, 6, 5]);
});

test("equal remainders favour the earlier place", () => {
  assert.equal(shareOut(inWh(2), [1, 1, 1, 1].map(inWh)), [1n, 1n, 0n, 0n]);
  assert.equal(shareOut(inWh(3), [1, 2, 4].map(inWh)), [0n, 1n, 2n]);
});

test("a single watt-hour is traded, and a member without a position is on neither side", () => {
  const one = inWh(1);
  assert.equal(sidesOf(balanceInput([1, 0, -1])), {
    excesses: [{ member: A, wh: one }],
    deficits: [{ member: C, wh: one }],
    unserved: [],
    order: [A, B, C],
  });
  assert.equal(cleared([offer(A, 1, 20)], [offer(B, 1, 30)]), [25n, [[A, 1n]], [[B, 1n]]]);
});

test("a single watt-hour that is left decides why the balancing stopped", () => {
  assert.equal(
    [
      [2, -1],
      [1, -2],
    ].map((positions) => balance(balanceInput(positions)).stop),
    ["no-deficit", "no-excess"],
  );
  assert.is(
    balance(balanceInput([1, -1]), undefined, { sold: new Map(), bought: new Map(), trades: [] }).stop,
    "limits",
  );
});

test("a single unmet watt-hour leads to an order, and a member without a deficit gets none", () => {
  assert.equal(balance(balanceInput([0, -1])).orders, [drawing(B, 0, 1, 14)]);
});

test("a fault of the roster names the member that causes it", () => {
  const detailOf = (call: () => unknown) => {
    try {
      return call();
    } catch (error) {
      return (error as MarketError).detail;
    }
  };
  assert.equal(
    detailOf(() =>
      sidesOf(balanceInput([1], { missing: [{ member: B, reason: "silent" }], tieOrder: [A, B, C] })),
    ),
    { member: C },
  );
  assert.equal(
    detailOf(() => sidesOf(balanceInput([1], { tieOrder: [A, A] }))),
    { inTieOrder: 1 },
  );
  assert.equal(
    detailOf(() => inOrder([offer(A, 1, 1), offer(B, 1, 1)], [A])),
    { member: B },
  );
});

test("a seller above the cap and a buyer below the floor take no part, and other limits are taken into the bounds", () => {
  assert.equal(cleared([offer(A, 5, 51)], [offer(B, 5, 99)]), [null, [], []]);
  assert.equal(cleared([offer(A, 5, 0)], [offer(B, 5, 9)]), [null, [], []]);
  // Both buyers count as bidding the cap, so they share equally.
  assert.equal(cleared([offer(A, 4, 50)], [offer(B, 4, 60), offer(C, 4, 70)]), [
    50n,
    [[A, 4n]],
    [
      [B, 2n],
      [C, 2n],
    ],
  ]);
});

test("the last watt-hour goes to the next limit, and a member whose share is 0 is not listed", () => {
  assert.equal(cleared([offer(A, 4, 10), offer(B, 9, 20), offer(C, 1, 20)], [offer(D, 5, 20)]), [
    20n,
    [
      [A, 4n],
      [B, 1n],
    ],
    [[D, 5n]],
  ]);
});

test("among the prices with the highest volume the auction takes those with the lowest imbalance", () => {
  assert.is(cleared([offer(A, 5, 10)], [offer(B, 5, 40), offer(C, 3, 19)])[0], 30n);
  assert.is(cleared([offer(A, 5, 10), offer(B, 3, 21)], [offer(C, 5, 40)])[0], 15n);
});

test("a member without credit gets no order for its deficit, and loses an old order once it draws nothing", () => {
  const barred = { ineligible: new Set([B]) };
  assert.equal(balance(balanceInput([0, -5], barred)).orders, []);
  for (const position of [0, 1])
    assert.equal(
      balance(balanceInput([9, position], { ...barred, standingOrders: [drawing(B, 0, 5)] })).orders,
      [],
    );
});

test("energy to spare raises only the limits of members that were measured and served", () => {
  const orders = curtail({
    interval: intervalIndex(12),
    deficits: new Map([
      [A, inWh(2)],
      [B, inWh(1)],
    ]),
    bought: new Map([[A, inWh(2)]]),
    unsold: inWh(4),
    standingOrders: [drawing(A, 2, 10), drawing(B, 2, 10), drawing(C, 2, 10)],
    tieOrder: ORDER,
  });
  assert.equal(orders, [drawing(A, 6, 10, 14), drawing(B, 0, 10, 14), drawing(C, 2, 10, 14)]);
});

test("a street that feeds in exactly its limit may generate what it still lacks, and one above it nothing more", () => {
  const orders = (excessOfB: number) =>
    curtailGeneration({
      interval: intervalIndex(12),
      excesses: new Map([
        [A, inWh(0)],
        [B, inWh(excessOfB)],
      ]),
      sold: new Map(),
      unmet: inWh(3),
      feedInLimit: inWh(5),
      standingOrders: [feeding(A, 0, 10)],
      tieOrder: ORDER,
    });
  assert.equal(orders(5), [feeding(A, 3, 10, 14)]);
  assert.equal(orders(6), [feeding(A, 0, 10, 14), feeding(B, 5, 6, 14)]);
});

test("without a known resolution an order of 0 Wh is exceeded by one watt-hour", () => {
  const orders = [{ ...drawing(A, 0, 5), acknowledged: false, givenAt: height(1) }];
  const [entry] = complianceOf({
    height: height(2),
    orders,
    positions: balanceInput([-1]).positions,
    resolutions: new Map(),
  });
  assert.equal([entry?.measured, entry?.result], [1n, "exceeded"]);
});

test("a member withdraws only its own bid, a seller has no preference, and bids stay sorted", () => {
  const standing = withBid(withBid(withBid([], A, bidOf("sell")), C, bidOf("buy")), B, bidOf("buy"));
  const judged = (asked: Bid, member: MemberId) =>
    validateBid(asked, standing, member, intervalIndex(0)).kind;
  assert.equal(
    standing.map(({ member }) => member),
    [A, B, C],
  );
  assert.equal(
    [A, B].map((member) => judged(bidOf("sell", { cap: inWh(0) }), member)),
    ["accept", "reject"],
  );
  assert.is(judged(bidOf("sell", { wish: { area: "north", fuel: null } }), A), "reject");
});

test("in an auction a buyer that prefers wind is paired with the seller whose excess is wind", () => {
  const source = (fuel: "solar" | "wind"): Source => ({ area: "street", generated: [[fuel, inWh(5)]] });
  const traded = tradeInterval({
    input: balanceInput([5, 5, -5, -5]),
    policy: testPolicy(0, { pricing: "auction" }),
    bids: [{ member: C, bid: bidOf("buy", { wish: { area: null, fuel: "wind" } }) }],
    sources: new Map([
      [A, source("solar")],
      [B, source("wind")],
    ]),
  });
  assert.equal(traded.outcome.trades, [
    { from: B, to: C, wh: 5n },
    { from: A, to: D, wh: 5n },
  ]);
  assert.equal([traded.price, traded.fuels], [225_000n, [[["wind", 5n]], [["solar", 5n]]]]);
});

test("what an unread generator reports later is no fuel of an adjusted interval, unless a grid meter saw it", () => {
  const reading = measured([30, 10]);
  const unread = {
    ...reading,
    meters: reading.meters.map((meter) => ({ ...meter, resolutionMilliWh: NOT_READ })),
  };
  const beside = (role: "consumption" | "grid") => ({
    meters: [
      { serial: "1", role: "generation", fuel: "solar" },
      { serial: "2", role, fuel: null },
    ] as const,
  });
  const solar = [["solar", 30n]];
  assert.equal(generatedByFuel(beside("consumption"), unread, true), []);
  assert.equal(generatedByFuel(beside("consumption"), unread), solar);
  assert.equal(generatedByFuel(beside("consumption"), reading, true), solar);
  assert.equal(generatedByFuel(beside("grid"), unread, true), solar);
});

test("a buyer pays price, fee and carbon premium, at the auction's price where there is one", () => {
  const outcome = balance(balanceInput([1_000_000, -1_000_000]));
  const settlement = settle({
    outcome,
    policy: testPolicy(0),
    ineligible: [],
    price: perKwh(100_000),
    fuels: [[["grid-mix", inWh(1_000_000)]]],
  })!;
  // 1,000 kWh at 0.100, a fee of 0.003, and 400 kg of CO₂ at 0.050.
  assert.equal(
    postingsOf(outcome, settlement).map(({ account, amount }) => [account, amount]),
    [
      [B, -123_000_000n],
      [A, 100_000_000n],
      ["rounding", 0n],
      ["fees", 3_000_000n],
      ["carbon", 20_000_000n],
    ],
  );
  assert.throws(() => postingsOf(outcome, { ...settlement, trades: [] }), /a trade has no settlement entry/);
  assert.throws(
    () => postingsOf(balance(balanceInput([1], { mode: "grid-tied" })), settlement),
    /a residual has no settlement entry/,
  );
});

test.run();
