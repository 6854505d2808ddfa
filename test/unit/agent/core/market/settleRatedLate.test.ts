/**
 * From protocol version 6 on, late energy gets the result of the worst profile that its connection can carry.
 * @source docs/reference/protocol/late-energy.md, "Price"
 */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { policiesOver } from "../../../../../agent/core/market/runOn.ts";
import { settleRatedLate } from "../../../../../agent/core/market/settleRatedLate.ts";
import type { GenesisBody } from "../../../../../agent/core/membership/genesis.ts";
import { intervalIndex, pricePerKwh, wh } from "../../../../../agent/core/units.ts";
import { testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

/** The supplier's selling and buying price in one interval, in cents per kWh. */
type Hour = readonly [sells: number, buys: number];

const test = suite("late energy within the rating");
const seed = propertySeed("settleRatedLate.test.ts");
const CENT = 10_000;

/** Settles kWh over one interval for each entry of `hours`. Neighbours trade at the supplier's buying price. */
function settled(
  hours: readonly Hour[],
  generated: number,
  consumed: number,
  rated: number,
  mode: GenesisBody["mode"] = "grid-tied",
) {
  const prices = hours.map(([sells, buys], at) => {
    const supplierSells = BigInt(sells * CENT);
    const supplierBuys = BigInt(buys * CENT);
    return testStep(at, { supplierSells, supplierBuys, trade: supplierBuys });
  });
  const free = pricePerKwh(0n);
  const policy = testPolicy(0, { prices, fee: free, carbon: { grams: [], rate: free } });
  const from = intervalIndex(0);
  const to = intervalIndex(hours.length - 1);
  return settleRatedLate(
    (first, last) => policiesOver([{ policy }], first, last, 3_600_000),
    mode,
    { generated: BigInt(generated * 1_000), consumed: BigInt(consumed * 1_000), since: from, from, to },
    wh(BigInt(rated * 1_000)),
  );
}

/** Returns the result in cents of every profile of whole kWh that imports and exports at most the rating. */
function resultsOnTime(
  [hour, ...later]: readonly Hour[],
  generated: number,
  consumed: number,
  rated: number,
): number[] {
  // The home itself used whatever was neither imported nor exported.
  if (hour === undefined) return generated === consumed ? [0] : [];
  const upTo = (left: number) => Array.from({ length: Math.min(left, rated) + 1 }, (_, kwh) => kwh);
  return upTo(generated).flatMap((exported) =>
    upTo(consumed).flatMap((imported) =>
      resultsOnTime(later, generated - exported, consumed - imported, rated).map(
        (rest) => rest + exported * hour[1] - imported * hour[0],
      ),
    ),
  );
}

test("one extreme hour in each direction prices only the energy that the connection carries in it", () => {
  const hours = Array.from(
    { length: 72 },
    (_, at): Hour => (at === 20 ? [87, 59] : at === 37 ? [-3, -16] : [25, 7]),
  );
  // 11 · 0.87 + 25 · 0.25 = 15.82 for 36 kWh, and 79 · 0.07 − 11 · 0.16 = 3.77 for 90 kWh.
  assert.equal(settled(hours, 90, 36, 11), {
    policyVersion: 1,
    prices: { consumed: 439_445n, generated: 41_888n },
    amount: 3_769_920n - 15_820_020n,
    netted: 0n,
  });
});

test("energy that would earn more than it costs counts as used in the home", () => {
  const { amount, netted } = settled(
    [
      [87, 59],
      [0, -16],
    ],
    20,
    20,
    10,
  );
  assert.equal([amount, netted], [-8_700_000n - 1_600_000n, 10_000n]);
});

test("consumption that the connection cannot have carried costs the highest price", () => {
  assert.is(
    settled(
      [
        [40, 5],
        [20, 5],
      ],
      0,
      25,
      10,
    ).amount,
    -(15n * 400_000n + 10n * 200_000n),
  );
});

test("generation earns no more than it would have saved at home, and nothing on an island", () => {
  assert.is(settled([[4, 9]], 1, 0, 10).amount, 40_000n);
  assert.is(settled([[30, 9]], 1, 0, 10, "islanded").amount, 0n);
});

test("a main meter's reversals are limited by the rating too", () => {
  const hours: readonly Hour[] = [
    [40, 10],
    [20, 4],
    [30, 6],
  ];
  assert.is(settled(hours, 0, -20, 10).amount, 10n * 200_000n + 10n * 300_000n);
  assert.is(settled(hours, -20, 0, 10).amount, -(10n * 100_000n + 10n * 60_000n));
});

test("the result is no better than any profile on time, and no worse than the worst", async () => {
  const hour = fc
    .tuple(fc.integer({ min: -20, max: 60 }), fc.nat(30))
    .map(([buys, more]): Hour => [buys + more, buys]);
  const hours = fc.array(hour, { minLength: 1, maxLength: 4 });
  const property = fc.property(hours, fc.nat(8), fc.nat(8), fc.integer({ min: 1, max: 3 }), (...drawn) => {
    const results = resultsOnTime(...drawn);
    fc.pre(results.length > 0);
    const worst = CENT * results.reduce((one, other) => Math.min(one, other));
    const lost = worst - Number(settled(...drawn).amount);
    // Each price is rounded against the member by less than a micro-coin per kWh.
    assert.ok(lost >= 0 && lost <= drawn[1] + drawn[2], `${lost} micro-coins below the worst profile`);
  });
  await fc.assert(property, { seed, numRuns: 1_000 });
});

test.run();
