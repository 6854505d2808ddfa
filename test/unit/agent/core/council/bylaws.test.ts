/** Which bylaws hold in an interval, and how they change the Regulator's policy. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { CodecError } from "../../../../../agent/core/codec.ts";
import {
  adoptedBylaws,
  type Bylaws,
  bylawPeriods,
  bylawsAt,
  bylawsDecoder,
  cborBylaws,
  datedBylawsDecoder,
  NO_BYLAWS,
  underBylaws,
} from "../../../../../agent/core/council/bylaws.ts";
import { intervalIndex, microCoins, pricePerKwh } from "../../../../../agent/core/units.ts";
import { home } from "../../../../support/ledger/councilCases.ts";
import { testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";

const test = suite("bylaws");
const dated = (from: number, changes: Partial<Bylaws>) => ({
  from: intervalIndex(from),
  bylaws: { ...NO_BYLAWS, ...changes },
});
const EQUAL = dated(10, { split: "equal" });
const AUCTION = dated(20, { pricing: "auction" });
const POLICY = testPolicy(0, {
  prices: [testStep(0), testStep(50, { trade: 250_000n, supplierSells: 350_000n })],
  split: "pro-rata",
  creditLimits: [[home(1), microCoins(5n)]],
});
const under = (changes: Partial<Bylaws>, policy = POLICY) =>
  underBylaws(policy, { ...NO_BYLAWS, ...changes });

test("bylaws hold from their first interval until the next ones begin", () => {
  assert.equal(
    [9, 10, 19, 20, 99].map((at) => bylawsAt([EQUAL, AUCTION], intervalIndex(at))),
    [NO_BYLAWS, EQUAL.bylaws, EQUAL.bylaws, AUCTION.bylaws, AUCTION.bylaws],
  );
});

test("a bylaw of 0 counts as decided, and one that is left to the policy does not", () => {
  assert.equal(adoptedBylaws({ ...NO_BYLAWS, split: "equal", fee: pricePerKwh(0n) }), {
    split: "equal",
    fee: 0n,
  });
});

test("each bylaw changes only its own part of the policy", () => {
  assert.is(underBylaws(POLICY, NO_BYLAWS), POLICY);
  assert.equal(under({}), POLICY);
  assert.equal(under({ pricing: "auction" }), { ...POLICY, pricing: "auction" });
  assert.equal(under({ split: "equal" }), { ...POLICY, split: "equal" });
  assert.equal(under({ fee: pricePerKwh(7n) }), { ...POLICY, fee: 7n });
  assert.equal(under({ credit: microCoins(9n) }), { ...POLICY, creditLimit: 9n, creditLimits: [] });
  assert.equal(under({ price: pricePerKwh(120_000n) }), {
    ...POLICY,
    prices: [testStep(0, { trade: 120_000n }), testStep(50, { trade: 120_000n, supplierSells: 350_000n })],
  });
});

test("a price outside the policy's bounds becomes the floor or the cap", () => {
  const trade = (price: bigint) => under({ price: pricePerKwh(price) }).prices[0]?.trade;
  assert.equal([49_999n, 50_001n, 400_001n].map(trade), [50_000n, 50_001n, 400_000n]);
});

test("a fee is limited to the cap, or to the policy's own fee when that is higher", () => {
  const fee = pricePerKwh(900_000n);
  assert.is(under({ fee }).fee, 400_000n);
  assert.is(under({ fee }, { ...POLICY, fee: pricePerKwh(500_000n) }).fee, 500_000n);
});

test("a span of intervals is divided wherever the bylaws change", () => {
  const spans = (from: number, to: number) =>
    bylawPeriods([EQUAL, AUCTION], intervalIndex(from), intervalIndex(to));
  assert.equal(spans(5, 20), [
    { from: 5, to: 9, bylaws: NO_BYLAWS },
    { ...EQUAL, to: 19 },
    { ...AUCTION, to: 20 },
  ]);
  assert.equal(spans(10, 19), [{ ...EQUAL, to: 19 }]);
  assert.equal(spans(25, 30), [{ from: 25, to: 30, bylaws: AUCTION.bylaws }]);
});

test("the encoding distinguishes an omitted bylaw from one that is reset to the policy", () => {
  const written = [null, ["equal"], [null], null, [9n]];
  const changes = { split: "equal", price: null, credit: microCoins(9n) } as const;
  assert.equal(cborBylaws(changes), written);
  assert.equal(bylawsDecoder(written), changes);
});

test("dated bylaws must name all five bylaws", () => {
  const written = [["auction"], ["equal"], [-5n], [7n], [null]];
  const bylaws = { pricing: "auction", split: "equal", price: -5n, fee: 7n, credit: null };
  assert.equal(datedBylawsDecoder([10, written]), { from: 10, bylaws });
  assert.throws(
    () => datedBylawsDecoder([10, [null, ...written.slice(1)]]),
    (error: CodecError) => error.code === "CODEC_SHAPE",
  );
});

test.run();
