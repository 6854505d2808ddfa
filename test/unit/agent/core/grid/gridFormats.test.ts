/**
 * Time spans, the order of devices, and how blocks and states store feed-in requests, offers and source restrictions.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Cbor, MAX_PRICE } from "../../../../../agent/core/codec.ts";
import { byDevice, isSameDevice, offerProtocolVersion } from "../../../../../agent/core/grid/deviceOffer.ts";
import {
  cborGridRecord,
  feedInLeaves,
  type GridRecord,
  gridEntries,
  gridLeaves,
  gridPartOf,
  gridRecordDecoder,
  unlessEmpty,
} from "../../../../../agent/core/grid/gridRecord.ts";
import {
  cborGridState,
  dispatchesFor,
  type GridState,
  gridRekeyed,
  gridStateDecoder,
  NO_GRID,
} from "../../../../../agent/core/grid/gridState.ts";
import { partyOf, signedInstructionDecoder } from "../../../../../agent/core/grid/instruction.ts";
import { areInSequence, gridEnergy, gridPeriodAt, overlaid } from "../../../../../agent/core/grid/periods.ts";
import {
  namesNothing,
  type Restriction,
  restrictionDecoder,
} from "../../../../../agent/core/grid/restriction.ts";
import { type MemberId, memberIdBytes } from "../../../../../agent/core/membership/address.ts";
import { height, intervalIndex } from "../../../../../agent/core/units.ts";
import { delivered, dispatchOf, offerOf } from "../../../../support/market/paperMarket.ts";
import {
  A,
  atAndAbove,
  B,
  C,
  inMicroCoins,
  inWh,
  isDecoded,
  perKwh,
} from "../../../../support/market/plainFigures.ts";

const test = suite("the grid's spans and records");
const span = (from: number, to: number) => ({ from: intervalIndex(from), to: intervalIndex(to) });
const EMPTY: GridRecord = {
  tariff: null,
  answer: null,
  promised: null,
  dispatches: [],
  deliveries: [],
  rewards: [],
  conditions: [],
};
const TARIFF = { supplierSells: perKwh(2), supplierBuys: perKwh(1) };
const ANSWER = { asked: inWh(1), promised: null, given: inWh(1), price: perKwh(1), paid: inMicroCoins(0) };
const entriesOf = (...members: MemberId[]) => ({
  dispatches: members.map((member) => dispatchOf(member, "run", 1)),
  deliveries: members.map((member) => delivered(dispatchOf(member, "run", 1))),
  rewards: members.map((member) => ({ member, wh: inWh(1), rate: perKwh(1), amount: inMicroCoins(1) })),
  conditions: members.map((member) => ({ member, met: inWh(1), rest: inWh(1) })),
});

test("a span holds from its first interval until just before its end", () => {
  assert.equal(
    [1, 2, 4, 5].map((at) => gridPeriodAt([span(2, 5)], at)),
    [null, span(2, 5), span(2, 5), null],
  );
});

test("spans are in sequence when there are some, none is empty and none overlaps the one before", () => {
  assert.ok(areInSequence([span(0, 2)]) && areInSequence([span(0, 2), span(2, 3), span(5, 6)]));
  for (const spans of [[], [span(2, 2)], [span(0, 2), span(1, 3)], [span(0, 2), span(2, 5), span(4, 6)]])
    assert.not.ok(areInSequence(spans));
});

test("a newer span replaces the part of an older one that it covers", () => {
  assert.equal(overlaid([span(0, 10)], [span(3, 5)]), [span(0, 3), span(3, 5), span(5, 10)]);
  assert.equal(overlaid([span(0, 2), span(4, 6), span(9, 10)], [span(4, 7)]), [
    span(0, 2),
    span(4, 7),
    span(9, 10),
  ]);
});

test("devices are listed by member, then fuel, then action, and differ in any of the three", () => {
  const devices = [
    dispatchOf(A, "discharge", 1),
    dispatchOf(A, "charge", 1),
    { ...dispatchOf(A, "run", 1), fuel: "battery" } as const,
    dispatchOf(B, "discharge", 1),
  ];
  assert.equal(devices.toReversed().sort(byDevice), devices);
  assert.equal(devices.toSorted(byDevice), devices);
  const solar = { ...dispatchOf(A, "run", 1), fuel: "solar" } as const;
  const wind = { ...dispatchOf(A, "run", 1), fuel: "wind" } as const;
  assert.equal([byDevice(solar, wind) < 0, byDevice(wind, solar) > 0, byDevice(wind, wind)], [true, true, 0]);
  assert.equal(
    [solar, wind, { ...solar, member: B }, { ...solar, action: "charge" } as const].map((other) =>
      isSameDevice(solar, other),
    ),
    [true, false, false, false],
  );
});

test("an offer with a minimum amount needs protocol version 5", () => {
  assert.equal(
    [offerOf(A, "run", 9, 1), offerOf(A, "run", 9, 1, { least: inWh(1) })].map(offerProtocolVersion),
    [4, 5],
  );
});

test("a source restriction is empty only when it has neither a fuel nor an area", () => {
  const conditions: Restriction[] = [
    { fuels: [], area: null },
    { fuels: ["wind"], area: null },
    { fuels: [], area: "north" },
  ];
  assert.equal(conditions.map(namesNothing), [true, false, false]);
});

test("a record is omitted only when it is empty, and a block may not contain an empty record", () => {
  const saying = [
    { tariff: TARIFF },
    { answer: ANSWER },
    { promised: inWh(0) },
    ...Object.entries(entriesOf(A)).map(([name, list]) => ({ [name]: list })),
  ];
  for (const part of saying) assert.ok(unlessEmpty({ ...EMPTY, ...part }));
  assert.is(unlessEmpty(EMPTY), undefined);
  assert.not.ok(isDecoded(gridRecordDecoder, cborGridRecord(EMPTY)));
  assert.equal([gridEntries(undefined), gridEntries({ ...EMPTY, ...entriesOf(A, B) })], [0, 2 + 8]);
});

test("a household's part of a record has the tariff and its own entries", () => {
  const record = { tariff: TARIFF, answer: ANSWER, promised: inWh(1), ...entriesOf(A, B) };
  assert.equal(gridPartOf(record, new Set([B])), { ...EMPTY, tariff: TARIFF, ...entriesOf(B) });
  assert.equal(
    [gridPartOf({ ...record, tariff: null }, new Set([C])), gridPartOf(undefined, new Set([B]))],
    [undefined, undefined],
  );
});

test("a record has leaves only for the parts that it uses", () => {
  const counts = (changes: Partial<GridRecord>) =>
    [gridLeaves, feedInLeaves].map((leaves) => leaves(intervalIndex(1), { ...EMPTY, ...changes }).length);
  assert.equal(
    [counts(entriesOf(A)), counts({ tariff: TARIFF, answer: ANSWER }), counts({ promised: inWh(0) })],
    [
      [4, 0],
      [1, 1],
      [0, 1],
    ],
  );
});

test("a member's dispatches are those of the plan for that interval", () => {
  const plan = (interval: number, amount: number) => ({
    interval: intervalIndex(interval),
    givenAt: height(1),
    promised: null,
    dispatches: [dispatchOf(A, "run", amount), dispatchOf(B, "run", 9)],
  });
  const state = { grid: { ...NO_GRID, plans: [plan(1, 5), plan(2, 6)] } };
  assert.equal(
    [dispatchesFor(state, A, intervalIndex(2)), dispatchesFor({ grid: null }, A, intervalIndex(2))],
    [[dispatchOf(A, "run", 6)], []],
  );
});

test("a new key takes over its household's source restriction and misses", () => {
  const gridOf = (...members: MemberId[]): GridState => ({
    ...NO_GRID,
    conditions: members.map((member) => ({ member, fuels: ["wind"], area: null })),
    misses: members.map((member) => ({ member, count: 1, last: intervalIndex(1) })),
  });
  assert.equal([gridRekeyed(gridOf(A, B), A, C), gridRekeyed(null, A, C)], [gridOf(B, C), null]);
});

test("a state holds at most 672 requests, 1,000 misses and two plans, and begins before each party's first instruction", () => {
  const stateWith = (place: number, entry: Cbor) => (size: number) =>
    (cborGridState(NO_GRID) as readonly Cbor[]).with(place, Array(size).fill(entry));
  assert.equal(atAndAbove(672, gridStateDecoder, stateWith(3, [1, 2, 3, 4])), [true, false]);
  assert.equal(atAndAbove(2, gridStateDecoder, stateWith(6, [1, 2, null, []])), [true, false]);
  assert.equal(atAndAbove(1_000, gridStateDecoder, stateWith(7, [memberIdBytes(A), 1, 1])), [true, false]);
  assert.equal(NO_GRID.words, { regulator: 0, supplier: 0 });
});

test("an instruction has at most 168 spans of at most 2^40 Wh, an area 32 characters, and a reward a rate above 0", () => {
  assert.equal(
    atAndAbove(168, signedInstructionDecoder, (size) => [
      ["call", 1, Array(size).fill([1, 2, 0, 4])],
      new Uint8Array(64),
    ]),
    [true, false],
  );
  assert.equal(
    atAndAbove(2 ** 40, gridEnergy, (amount) => amount),
    [true, false],
  );
  assert.equal(
    atAndAbove(32, restrictionDecoder, (size) => [[], "x".repeat(size)]),
    [true, false],
  );
  const isRead = (rate: bigint) =>
    isDecoded(gridRecordDecoder, [null, null, null, [], [], [[memberIdBytes(A), 1, rate, 1]], []]);
  assert.equal([0n, 1n, 2n * MAX_PRICE, 2n * MAX_PRICE + 1n].map(isRead), [false, true, true, false]);
});

test("the supplier signs supply instructions, and the Regulator signs all others", () => {
  assert.equal(
    [partyOf({ kind: "supply", spans: [] }), partyOf({ kind: "call", spans: [] })],
    ["supplier", "regulator"],
  );
});

test.run();
