/** What protocol version 5 does with energy that a member drew without buying it from a neighbour. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_PRICE, MAX_WH } from "../../../../../agent/core/codec.ts";
import { type BalanceInput, balance, takesPart } from "../../../../../agent/core/market/balance.ts";
import { islandBids } from "../../../../../agent/core/market/islandBids.ts";
import { generatedByFuel } from "../../../../../agent/core/market/provenance.ts";
import { settle } from "../../../../../agent/core/market/settle.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { intervalIndex, type PricePerKwh } from "../../../../../agent/core/units.ts";
import { measured } from "../../../../support/ledger/chainBuilder.ts";
import { testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { balanceInput, bidOf, feeding, fuelsOf } from "../../../../support/market/paperMarket.ts";
import { A, B, C, inWh, perKwh, unsigned } from "../../../../support/market/plainFigures.ts";

const test = suite("unbought energy");
const at = intervalIndex;
type Step = readonly [from: number, trade: number, supplierSells: number, supplierBuys: number];
/** A policy without fee and carbon premium, which does not run on. */
const policy = (version: number, to: number, steps: readonly Step[], changes: Partial<Policy> = {}) =>
  unsigned(
    testPolicy(steps[0]![0], {
      version,
      to: at(to),
      afterEnd: "free",
      fee: perKwh(0),
      carbon: { grams: [], rate: perKwh(0) },
      floor: perKwh(5),
      cap: perKwh(90),
      prices: steps.map(([from, trade, sells, buys]) =>
        testStep(from, { trade: BigInt(trade), supplierSells: BigInt(sells), supplierBuys: BigInt(buys) }),
      ),
      ...changes,
    }),
  );
const TWO = [
  policy(1, 20, [
    [10, 20, 30, 8],
    [15, 40, 35, 12],
  ]),
  policy(2, 30, [[20, 24, 60, 28]]),
];

const ISLAND = { physicalFlows: true, ineligible: new Set([C]) };

test("on an island in version 5 every deficit takes part, and what was not bought is an imbalance", () => {
  const imbalances = (nets: readonly number[], street: Partial<BalanceInput> = ISLAND) =>
    balance(balanceInput(nets, street)).residuals.map(({ member, wh }) => [member, Number(wh)]);
  assert.equal(
    [imbalances([3, -2, -4]), imbalances([6, -2, -4]), imbalances([0, -1])],
    [
      [
        [B, 1],
        [C, 2],
      ],
      [],
      [[B, 1]],
    ],
  );
  assert.equal(imbalances([3, -2, -4], { ...ISLAND, physicalFlows: false }), [[C, 4]]);
  assert.equal(
    [ISLAND, { ...ISLAND, mode: "grid-tied" } as const].map((street) =>
      takesPart(balanceInput([0, 0, 0], street), C),
    ),
    [true, false],
  );
});

test("an imbalance costs what a trade costs, and at least the supplier's price for a member without credit", () => {
  const outcome = balance(balanceInput([0, -1_000, -1_000], ISLAND));
  const prices = (price?: PricePerKwh | null, changes: Partial<Policy> = {}) =>
    settle({
      outcome,
      policy: testPolicy(0, changes),
      ineligible: [C],
      isAllCharged: true,
      price,
    })?.residuals.map((entry) => entry.price);
  assert.equal(
    [prices(), prices(null), prices(perKwh(299_000))],
    [
      [203_000n, 300_000n],
      [228_000n, 300_000n],
      [302_000n, 302_000n],
    ],
  );
  assert.equal(prices(perKwh(MAX_PRICE)), [MAX_PRICE, MAX_PRICE]);
  assert.equal(
    settle({ outcome, policy: testPolicy(0), ineligible: [] })?.residuals.map((entry) => entry.price),
    [300_000n, 300_000n],
  );
});

test("on an island a bid loses its cap in Wh, a buyer its limit, and a seller what is above the policy's cap", () => {
  const bids = [
    bidOf("sell", { limit: perKwh(20) }),
    bidOf("sell", { limit: perKwh(91) }),
    bidOf("buy", { limit: perKwh(20) }),
  ];
  const adapted = islandBids(
    bids.map((bid) => ({ member: A, bid })),
    TWO[0]!.policy,
  );
  assert.equal(
    adapted.map(({ bid }) => [bid.limit, bid.cap]),
    [
      [20n, MAX_WH],
      [90n, MAX_WH],
      [90n, MAX_WH],
    ],
  );
});

test("from version 5 on the feed-in limit is held against what leaves the street", () => {
  const nothingTraded = { sold: new Map(), bought: new Map(), trades: [] };
  const orders = (nets: readonly number[], physicalFlows: boolean) =>
    balance(
      balanceInput(nets, {
        mode: "grid-tied",
        feedInLimit: inWh(5),
        physicalFlows,
        standingOrders: [feeding(A, 10, 99)],
      }),
      undefined,
      nothingTraded,
    ).orders;
  assert.equal(
    [orders([10, -8], true), orders([10, -8], false)],
    [[feeding(A, 13, 99, 14)], [feeding(A, 5, 99, 14)]],
  );
});

test("export beyond what the generation meters counted is of no declared fuel", () => {
  const meters = [
    { serial: "1", role: "generation", fuel: "solar" },
    { serial: "2", role: "grid", fuel: null },
  ] as const;
  const counted = (meter: number, ...end: number[]) => ({
    meter,
    start: end.map(() => inWh(0)),
    end: end.map(inWh),
    resolutionMilliWh: 1,
  });
  const stating = (generated: number) =>
    generatedByFuel({ meters }, measured([generated, 0], { meters: [counted(0, 30), counted(1, 0, 50)] }));
  assert.equal([stating(50), stating(30)], [fuelsOf({ solar: 30, undeclared: 20 }), fuelsOf({ solar: 30 })]);
});

test.run();
