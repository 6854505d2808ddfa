/** What follows from the parts of a settled interval: its size, its protocol version, its postings and its totals. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Cbor, decode, encode } from "../../../../../../agent/core/codec.ts";
import { gridEntries } from "../../../../../../agent/core/grid/gridRecord.ts";
import type { CorrectionBasis } from "../../../../../../agent/core/ledger/settlement/correction.ts";
import type {
  IntervalPart,
  IntervalParts,
  SettledInterval,
} from "../../../../../../agent/core/ledger/settlement/intervalParts.ts";
import { INTERVAL_PARTS } from "../../../../../../agent/core/ledger/settlement/intervalParts.ts";
import { missingDecoder } from "../../../../../../agent/core/ledger/settlement/outcomeCodec.ts";
import {
  cborInterval,
  intervalBytesAtMost,
  intervalDecoder,
  intervalPostings,
  intervalProtocolVersion,
  partsOf,
} from "../../../../../../agent/core/ledger/settlement/settledInterval.ts";
import { settlementDecoder } from "../../../../../../agent/core/ledger/settlement/settlementCodec.ts";
import {
  complianceIn,
  ordersAfter,
  ordersBinding,
  resolutionsOf,
} from "../../../../../../agent/core/ledger/settlement/standingOrders.ts";
import { fuelMix, intervalSums } from "../../../../../../agent/core/ledger/settlement/streetTotals.ts";
import { applyPostings, NO_MONEY } from "../../../../../../agent/core/market/accounts.ts";
import type { IntervalOutcome, Residual } from "../../../../../../agent/core/market/balance.ts";
import type { StandingOrder } from "../../../../../../agent/core/market/curtail.ts";
import { positionOf } from "../../../../../../agent/core/market/position.ts";
import type { Settlement } from "../../../../../../agent/core/market/settle.ts";
import { HOUSE } from "../../../../../../agent/core/market/siteAccount.ts";
import { type MemberId, memberIdBytes } from "../../../../../../agent/core/membership/address.ts";
import { FIRST_RELEASE } from "../../../../../../agent/core/membership/contracts.ts";
import { MAIN_METERING_POINT } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { height, intervalIndex } from "../../../../../../agent/core/units.ts";
import { INTERVAL_PARTS as SAMPLE } from "../../../../../released/formats/samples/interval.ts";
import { measured } from "../../../../../support/ledger/chainBuilder.ts";
import {
  basisWith,
  contextWith,
  correctionWith,
  household,
  intervalWith,
  NOW,
  readingOf,
  sitePoint,
  stateWith,
} from "../../../../../support/ledger/paperSettlement.ts";
import { testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import {
  A,
  atAndAbove,
  B,
  C,
  inMicroCoins,
  inWh,
  perKwh,
} from "../../../../../support/market/plainFigures.ts";

const test = suite("the contents of an interval");
const TRADE = {
  price: perKwh(1),
  paid: inMicroCoins(7),
  received: inMicroCoins(7),
  fee: inMicroCoins(0),
  carbon: inMicroCoins(0),
  fuels: [["wind", inWh(20)]],
} as const;
const SETTLED: Settlement = { policyVersion: 3, price: perKwh(1), ineligible: [], trades: [], residuals: [] };
const written = (name: keyof IntervalParts) =>
  (INTERVAL_PARTS[name] as IntervalPart<unknown>).write(partsOf(SAMPLE)[name]) as readonly Cbor[];
const did = (member: MemberId, generated: number, consumed: number) =>
  positionOf({ member, generated: inWh(generated), consumed: inWh(consumed) });
const signal = (unmet: number, unsold: number) => ({
  excess: inWh(0),
  deficit: inWh(0),
  unmet: inWh(unmet),
  unsold: inWh(unsold),
});
const residual = (member: MemberId, kind: Residual["kind"], amount: number) => ({
  member,
  kind,
  wh: inWh(amount),
});

test("the size bound of an interval grows by a fixed amount for each entry", () => {
  const added = (parts: Partial<SettledInterval>, outcome: Partial<IntervalOutcome> = {}) =>
    intervalBytesAtMost(intervalWith(parts, outcome)) - 128;
  const { readings, totals, adjustments, main, settlement, outcome } = SAMPLE;
  assert.equal(
    [added({}), added({ readings }), added({ totals }), added({ adjustments }), added({ main })],
    [0, 2 * 512, 320, 2 * 144, 3 * 96],
  );
  // Two trades and three residuals, each with its money, and two members without credit.
  assert.is(
    added({ settlement }, { trades: outcome.trades, residuals: outcome.residuals }),
    5 * (96 + 192) + 2 * 96,
  );
  assert.is(added({ grid: SAMPLE.grid }), gridEntries(SAMPLE.grid) * 96);
});

test("the size bound is above the encoded size of an interval with every part", () => {
  assert.ok(encode(cborInterval(SAMPLE)).length < intervalBytesAtMost(SAMPLE));
});

test("an interval needs the protocol version of its newest part", () => {
  const { totals, main, charges, cuts } = SAMPLE;
  const needs = (parts: Partial<SettledInterval>) => intervalProtocolVersion(intervalWith(parts));
  assert.equal([{}, { settlement: SETTLED }, { totals }, { main }, { charges }, { cuts }].map(needs), [
    FIRST_RELEASE,
    FIRST_RELEASE,
    2,
    4,
    4,
    4,
  ]);
  assert.equal(
    [correctionWith(), correctionWith({ against: "house" })].map((one) => needs({ adjustments: [one] })),
    [3, 4],
  );
  assert.equal(
    [{ totals: { ...totals, price: perKwh(-1) } }, { settlement: { ...SETTLED, price: perKwh(-1) } }].map(
      needs,
    ),
    [3, 3],
  );
});

test("an interval is read with at most 2,000 trades and 1,000 entries of any other list", () => {
  const repeated = (entry: unknown) => (size: number) => Array(size).fill(entry);
  assert.equal(atAndAbove(2_000, INTERVAL_PARTS.trades.read, repeated(written("trades")[0])), [true, false]);
  assert.equal(atAndAbove(1_000, INTERVAL_PARTS.missing.read, repeated(written("missing")[0])), [
    true,
    false,
  ]);
  assert.equal(
    atAndAbove(2_000, settlementDecoder, (size) => [1, 1, [], repeated([1, 1, 1, 0, 0, []])(size), []]),
    [true, false],
  );
  assert.equal(
    atAndAbove(1_000, settlementDecoder, (size) => [1, 1, [], [], repeated([1, 1, 0])(size)]),
    [true, false],
  );
  assert.equal(
    atAndAbove(32, missingDecoder, (size) => [memberIdBytes(A), "x".repeat(size)]),
    [true, false],
  );
});

test("positions are read back for measured members that are not listed as missing, less their adjustments", () => {
  const readings = [
    readingOf(A, measured([5, 7])),
    readingOf(B, measured([1, 2])),
    readingOf(C, { kind: "missing", reason: "meter-timeout" }),
  ];
  const read = (basis: CorrectionBasis) => {
    const interval = intervalWith(
      { readings, adjustments: [correctionWith({ basis })] },
      { missing: [{ member: B, reason: "quarantined" }] },
    );
    const verdict = decode(encode(cborInterval(interval)), intervalDecoder, 9_999);
    return verdict.kind === "accept" ? verdict.value.outcome.positions : verdict.code;
  };
  assert.equal([basisWith(5, 7), basisWith(6, 0), basisWith(0, 8)].map(read), [
    [did(A, 0, 0)],
    "BAD_SHAPE",
    "BAD_SHAPE",
  ]);
});

test("the postings of an interval are those of its trades, adjustments and charges", () => {
  const adjustments = [correctionWith({ amount: inMicroCoins(3) })];
  const charges = [{ point: B, account: HOUSE, amount: inMicroCoins(-7), standing: inMicroCoins(0) }];
  const interval = intervalWith(
    { settlement: { ...SETTLED, trades: [TRADE] }, adjustments, charges },
    { trades: [{ from: A, to: B, wh: inWh(20) }] },
  );
  assert.equal(
    [...applyPostings(NO_MONEY, intervalPostings(interval))!.accounts],
    [
      [A, 10n],
      ["supplier", -3n],
      [HOUSE, -7n],
    ],
  );
  assert.equal(intervalPostings({ ...interval, settlement: null, adjustments: [], charges: [] }), []);
});

test("unmet energy is uncovered only where nothing passed the supplier's connection", () => {
  const sums = (...residuals: Residual[]) => {
    const { baseLoad, fedIn, uncovered, unsold } = intervalSums(
      intervalWith({}, { signal: signal(9, 8), residuals }),
    );
    return [baseLoad, fedIn, uncovered, unsold].map(Number);
  };
  assert.equal(sums(residual(A, "imbalance", 4)), [0, 0, 9, 8]);
  assert.equal(sums(residual(A, "bought", 1)), [1, 0, 0, 8]);
  assert.equal(sums(residual(A, "fed-in", 1), residual(B, "fed-in", 2)), [0, 3, 0, 5]);
});

test("the sums count the orders that were obeyed and those that were exceeded", () => {
  const results = ["complied", "exceeded", "unknown", "unknown", "complied"] as const;
  const { complied, exceeded } = intervalSums(
    intervalWith({ compliance: results.map((result) => ({ ...SAMPLE.compliance[0]!, result })) }),
  );
  assert.equal([complied, exceeded], [2, 1]);
});

test("the fuel mix has the sellers' fuels, the house's excess as undeclared, and the supplier's fuel once it is paid", () => {
  const { byId } = contextWith([household(A), household(B), sitePoint(MAIN_METERING_POINT, "main")]).roster;
  const readings = [
    readingOf(A, measured([1, 0])),
    readingOf(B, measured([0, 7])),
    readingOf(MAIN_METERING_POINT, measured([9, 0])),
  ];
  const outcome = {
    positions: [did(A, 1, 0), did(B, 0, 7), did(MAIN_METERING_POINT, 2, 0)],
    signal: signal(7, 3),
    residuals: [
      residual(A, "fed-in", 1),
      residual(B, "bought", 7),
      residual(MAIN_METERING_POINT, "fed-in", 2),
    ],
  };
  const mix = (settlement: Settlement | null) =>
    Object.fromEntries(fuelMix(intervalWith({ readings, settlement }, outcome), byId, testPolicy(0)));
  assert.equal(
    [mix(SETTLED), mix(null)],
    [
      { solar: 1n, "grid-mix": 7n, undeclared: 2n },
      { solar: 1n, undeclared: 2n },
    ],
  );
});

test("where excess is left unsold, the fuel mix follows the fuels that the paid trades chose", () => {
  const outcome = {
    positions: [did(A, 30, 0)],
    signal: signal(0, 10),
    trades: [{ from: A, to: B, wh: inWh(20) }],
  };
  const mix = (settlement: Settlement | null) =>
    fuelMix(
      intervalWith({ readings: [readingOf(A, measured([30, 0]))], settlement }, outcome),
      contextWith([household(A)]).roster.byId,
      null,
    );
  assert.equal([mix({ ...SETTLED, trades: [TRADE] }), mix(null)], [[["wind", 20n]], [["solar", 20n]]]);
});

test("an order binds only its own interval, and stands until that interval is settled", () => {
  const street = contextWith([household(A)]);
  const order = (member: MemberId, interval: number) =>
    ({
      kind: "consumption",
      member,
      interval: intervalIndex(interval),
      maxDeficit: inWh(1),
      wanted: inWh(5),
      acknowledged: true,
      givenAt: height(1),
    }) as const;
  const state = stateWith(street, { orders: [order(A, 970), order(B, 970), order(A, 971)] });
  assert.equal(ordersBinding(street, state, NOW), [order(A, 970)]);
  assert.equal(ordersAfter(state, intervalWith({}, { orders: [order(A, 972)] }).outcome), [
    order(A, 971),
    { ...order(A, 972), acknowledged: false, givenAt: 10 },
  ]);
});

test("with an unread generator, compliance is unknown for a generation order but known for a consumption order", () => {
  const given = { interval: NOW, wanted: inWh(50), acknowledged: true, givenAt: height(1) };
  const { outcome } = intervalWith({}, { positions: [did(A, 0, 9), did(B, 9, 0)] });
  const results = (...orders: StandingOrder[]) =>
    complianceIn(stateWith(contextWith([household(A)])), orders, outcome, [], new Set([A])).map(
      ({ result }) => result,
    );
  assert.equal(
    results(
      ...[A, B].map((member) => ({ ...given, member, kind: "generation", maxExcess: inWh(1) }) as const),
    ),
    ["unknown", "exceeded"],
  );
  assert.equal(results({ ...given, member: A, kind: "consumption", maxDeficit: inWh(1) }), ["exceeded"]);
});

test("a member's resolution is the sum over its meters", () => {
  assert.equal(
    [
      ...resolutionsOf([
        readingOf(A, measured([1, 2])),
        readingOf(B, { kind: "missing", reason: "meter-timeout" }),
      ]),
    ],
    [[A, 63 + 63]],
  );
});

test.run();
