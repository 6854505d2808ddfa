/** The prices of late energy over several policies and price steps. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { PoliciesOver } from "../../../../../agent/core/market/priceRuns.ts";
import { policiesOver } from "../../../../../agent/core/market/runOn.ts";
import {
  type LateEnergy,
  type LateMoney,
  latePrices,
  settleLateBeforeVersion3,
  settleNettedLate,
  stepsIn,
} from "../../../../../agent/core/market/settleLate.ts";
import {
  type HouseTrade,
  settleAtBestPrice,
  settleAtHousePrice,
} from "../../../../../agent/core/market/settleWithHouse.ts";
import type { GenesisBody } from "../../../../../agent/core/membership/genesis.ts";
import type { Policy, SignedPolicy } from "../../../../../agent/core/membership/policy.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { inMicroCoins, inWh, perKwh, unsigned } from "../../../../support/market/plainFigures.ts";

const test = suite("prices over spans");
const HOUR_MS = 3_600_000;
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
/** 1 kWh was generated and 2 kWh were consumed. */
const late = (from: number, to: number, since = from): LateEnergy => ({
  generated: 1_000n,
  consumed: 2_000n,
  since: at(since),
  from: at(from),
  to: at(to),
});
const shown = ({ policyVersion, prices, amount }: LateMoney) => [
  policyVersion,
  ...[prices.consumed, prices.generated, amount].map(Number),
];
const over =
  (deployed: readonly SignedPolicy[]): PoliciesOver =>
  (from, to) =>
    policiesOver(deployed, from, to, HOUR_MS);
const NO_MONEY_MOVES = [null, 0, 0, 0];
const houseTrade = (
  from: number,
  to: number,
  [boughtWh, paid]: readonly number[],
  [soldWh, earned]: readonly number[] = [0, 0],
): HouseTrade => ({
  from: at(from),
  to: at(to),
  boughtWh: inWh(boughtWh!),
  paid: inMicroCoins(paid!),
  soldWh: inWh(soldWh!),
  earned: inMicroCoins(earned!),
});
const withHouse = (
  energy: LateEnergy,
  trades: readonly HouseTrade[] = [],
  deployed = TWO,
  hasOwnSupply = true,
) => shown(settleAtHousePrice(over(deployed), { trades, hasOwnSupply }, energy));

test("the steps of a span are those that hold in at least one of its intervals", () => {
  const three = policy(1, 30, [
    [10, 1, 1, 1],
    [15, 2, 2, 2],
    [20, 3, 3, 3],
  ]).policy;
  const steps = (from: number, to: number) => stepsIn(three, at(from), at(to)).map((step) => step.from);
  assert.equal([steps(14, 15), steps(15, 19), steps(25, 29)], [[10, 15], [15], [20]]);
});

test("before version 3 late energy is priced by the policies that hold in its intervals", () => {
  const settled = (from: number, to: number, generated = 1_000n, consumed = 2_000n) =>
    shown(settleLateBeforeVersion3(TWO, at(from), at(to), { generated, consumed }));
  assert.equal(
    [settled(5, 9), settled(5, 10), settled(19, 20)],
    [NO_MONEY_MOVES, [1, 30, 8, 8 - 60], [2, 60, 12, 12 - 120]],
  );
  assert.equal(
    [settled(20, 20), settled(20, 20, 1_000n, 0n)],
    [
      [2, 60, 24, -60],
      [2, 60, 24, 24],
    ],
  );
});

test("late energy gets the worst prices of its span, and generation earns nothing where it might have moved no coin", () => {
  const settled = (energy: LateEnergy, mode: GenesisBody["mode"] = "grid-tied", deployed = TWO) =>
    shown(settleNettedLate(deployed, { mode, intervalMs: HOUR_MS }, energy));
  assert.equal(settled(late(15, 29)), [2, 60, 12, 12 - 120]);
  assert.equal(settled(late(16, 17, 14)), [1, 40, 8, 8 - 80]);
  assert.equal(
    [settled(late(15, 30)), settled(late(15, 29), "islanded")],
    [
      [2, 60, 0, -120],
      [2, 60, 0, -120],
    ],
  );
  assert.equal([settled(late(9, 12)), settled(late(1, 9))], [[1, 30, 0, -60], NO_MONEY_MOVES]);
});

test("late generation earns no more than the supplier's lowest price would have saved at home", () => {
  const cheapSupplier = [
    policy(1, 20, [
      [10, 20, 6, 8],
      [15, 20, 7, 8],
    ]),
  ];
  assert.is(
    settleNettedLate(cheapSupplier, { mode: "grid-tied", intervalMs: HOUR_MS }, late(10, 19)).prices
      .generated,
    6n,
  );
});

test("a late purchase includes the fee, and no premium where no fuel has one", () => {
  assert.is(latePrices({ ...TWO[0]!.policy, fee: perKwh(3) }, at(15), at(15)).consumed, 43n);
});

test("in version 4 a point gets the best prices of its span, and under an auction the floor and the cap", () => {
  const best = (energy: LateEnergy, deployed = TWO) => shown(settleAtBestPrice(over(deployed), energy));
  assert.equal(
    [best(late(10, 29)), best(late(15, 19)), best(late(20, 29))],
    [
      [2, 20, 40, 0],
      [1, 35, 40, -30],
      [2, 24, 28, -20],
    ],
  );
  assert.equal(
    best(late(10, 19), [policy(1, 20, [[10, 20, 30, 8]], { pricing: "auction" })]),
    [1, 5, 90, 80],
  );
  assert.equal(best(late(1, 9)), NO_MONEY_MOVES);
});

test("from version 5 on a point gets the mean of the policy's prices, with 0 for an interval without a policy", () => {
  // Purchases cost 20, 35 and 24, and sales earn 20, 40 and 28.
  assert.equal(withHouse(late(14, 21)), [
    2,
    (20 + 5 * 35 + 2 * 24 - 3) / 8,
    (20 + 5 * 40 + 2 * 28 - 4) / 8,
    34 - 60,
  ]);
  assert.equal(
    [withHouse(late(8, 11)), withHouse(late(28, 31)), withHouse(late(1, 9))],
    [[1, 10, 10, -10], [2, 12, 14, -10], NO_MONEY_MOVES],
  );
  assert.equal(
    [withHouse(late(15, 15)), withHouse(late(15, 15, 14))],
    [
      [1, 35, 40, -30],
      [1, 35, 30, -40],
    ],
  );
});

test("a site without its own supply charges the supplier's price with its carbon premium, and never less than 0", () => {
  const taxed = [
    policy(1, 20, [[10, 20, 30, 8]], { carbon: { grams: [["grid-mix", 500]], rate: perKwh(10) } }),
  ];
  assert.equal(withHouse(late(10, 11), [], taxed, false), [1, 35, 20, -50]);
  assert.equal(withHouse(late(10, 11), [], [policy(1, 20, [[10, -20, 30, -8]])]), [1, 0, -8, -8]);
});

test("intervals in which the house's own trades are recorded count with its mean prices", () => {
  const flat = [policy(1, 30, [[10, 100, 300, 8]])];
  const prices = (...trades: HouseTrade[]) => withHouse(late(12, 15), trades, flat).slice(1, 3);
  assert.equal(prices(houseTrade(13, 13, [2_000, 1_000], [1_000, 60])), [
    (3 * 100 + 500) / 4,
    (3 * 100 + 60) / 4,
  ]);
  assert.equal(
    prices(houseTrade(10, 10, [1, 9]), houseTrade(11, 12, [1, 1]), houseTrade(15, 20, [0, 0], [1_000, 60])),
    [315, 315],
  );
  assert.equal(
    [prices(houseTrade(12, 15, [0, 0])), prices(houseTrade(17, 20, [1, 1]))],
    [
      [100, 100],
      [100, 100],
    ],
  );
  assert.equal(prices(houseTrade(12, 15, [1, 1e12], [1, -1e12])), [1e12, -1e12]);
});

test("the house's mean price is exact for small amounts", () => {
  assert.equal(withHouse(late(12, 12), [houseTrade(12, 12, [1, 3])]).slice(1, 3), [3_000, 3_000]);
});

test("the mean price follows a policy that runs on through several of its cycles", () => {
  const { afterEnd: _free, ...runsOn } = policy(1, 14, [
    [10, 20, 99, 0],
    [11, 40, 99, 0],
    [13, 80, 99, 0],
  ]).policy;
  const repeating = [unsigned(runsOn)];
  // Each cycle of four intervals costs 20, 40, 40 and 80.
  assert.equal(withHouse(late(14, 33), [], repeating).slice(1, 3), [45, 45]);
});

test.run();
