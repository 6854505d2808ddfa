/** The steps around the market in one interval: what readings state, which market trades, and what the state keeps. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_COINS } from "../../../../../../agent/core/codec.ts";
import { newCouncil } from "../../../../../../agent/core/council/council.ts";
import type { GridRecord } from "../../../../../../agent/core/grid/gridRecord.ts";
import { NO_GRID } from "../../../../../../agent/core/grid/gridState.ts";
import { countedIn } from "../../../../../../agent/core/ledger/settlement/correct.ts";
import { withGrid } from "../../../../../../agent/core/ledger/settlement/gridInterval.ts";
import type { SettledInterval } from "../../../../../../agent/core/ledger/settlement/intervalParts.ts";
import {
  type SettledStep,
  settleInterval,
} from "../../../../../../agent/core/ledger/settlement/settleInterval.ts";
import { statedEnergy } from "../../../../../../agent/core/ledger/settlement/statedEnergy.ts";
import type { LedgerContext } from "../../../../../../agent/core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../../../../../agent/core/ledger/state/memberState.ts";
import type { LedgerState } from "../../../../../../agent/core/ledger/state/stateParts.ts";
import { balanceOf } from "../../../../../../agent/core/market/accounts.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import { NOTHING_CLOSED } from "../../../../../../agent/core/metering/coverage.ts";
import { NOT_READ } from "../../../../../../agent/core/metering/energy.ts";
import { pieceOf } from "../../../../../../agent/core/metering/piece.ts";
import type { Measured, SignedReading } from "../../../../../../agent/core/metering/reading.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { measured } from "../../../../../support/ledger/chainBuilder.ts";
import {
  contextWith,
  holding,
  household,
  intervalWith,
  NOW,
  readingOf,
  sitePoint,
  stateWith,
  underVersion,
  withOpenGaps,
} from "../../../../../support/ledger/paperSettlement.ts";
import { bidOf, callOf } from "../../../../../support/market/paperMarket.ts";
import { A, B, C, D, inMicroCoins, inWh, perKwh } from "../../../../../support/market/plainFigures.ts";

const test = suite("the steps of an interval");
const at = intervalIndex;
const HOMES = [household(A), household(B), household(C)];
const TIED = contextWith(HOMES);
const ISLAND = contextWith(HOMES, { mode: "islanded" });
const CRITICAL = { council: { ...newCouncil({ share: [1, 2], period: 4 }), critical: [B] } };
const NO_RECORD: GridRecord = {
  tariff: null,
  answer: null,
  promised: null,
  dispatches: [],
  deliveries: [],
  rewards: [],
  conditions: [],
};
const netReadings = (...nets: number[]) =>
  nets.map((net, index) => readingOf(HOMES[index]!.id, measured([Math.max(net, 0), Math.max(-net, 0)])));
const settled = (
  readings: readonly SignedReading[],
  changes: Partial<LedgerState> = {},
  policy: Partial<Policy> = {},
  context = TIED,
) => {
  const state = stateWith(context, changes, policy);
  return settleInterval(context, state, readings, state.money);
};
const bought = (step: SettledStep) => step.settled.outcome.trades.map(({ to, wh }) => [to, Number(wh)]);
const unread = (content: Measured) => ({
  ...content,
  meters: content.meters.map((meter) => ({ ...meter, resolutionMilliWh: NOT_READ })),
});

test("a street gets a grid state only when it splits equally, has a critical member, or reaches a mix", () => {
  const usesGrid = (changes: Partial<LedgerState>, policy: Partial<Policy> = {}) =>
    settled(netReadings(20, -10, -30), changes, policy).state.grid !== null;
  assert.equal([usesGrid({}), usesGrid({}, { split: "pro-rata" })], [false, false]);
  assert.equal(
    [usesGrid({}, { split: "equal" }), usesGrid(CRITICAL), usesGrid({}, { reachMix: true })],
    [true, true, true],
  );
});

test("a member that the GridAdmin has named is settled exactly like one that the households voted critical", () => {
  const readings = netReadings(20, -15, -15);
  const inDebt = holding([B, -1_000_000_000]);
  for (const context of [TIED, ISLAND]) {
    const named = settled(readings, { ...inDebt, namedCritical: [B] }, {}, context);
    assert.equal(bought(named), [
      [B, 15],
      [C, 5],
    ]);
    assert.equal(named.settled, settled(readings, { ...inDebt, ...CRITICAL }, {}, context).settled);
  }
});

test("a member without credit buys nothing from neighbours, or on an island last, unless it is critical or a point", () => {
  const inDebt = holding([B, -1_000_000_000]);
  const readings = netReadings(20, -15, -15);
  const onGrid = settled(readings, inDebt);
  assert.equal(
    [bought(onGrid), onGrid.settled.settlement?.ineligible, onGrid.state.grid],
    [[[C, 15]], [B], null],
  );
  assert.equal(
    [bought(settled(readings, inDebt, {}, ISLAND)), settled(readings, {}, {}, ISLAND).state.grid],
    [
      [
        [B, 5],
        [C, 15],
      ],
      null,
    ],
  );
  assert.equal(bought(settled(readings, { ...inDebt, ...CRITICAL })), [
    [B, 15],
    [C, 5],
  ]);
  assert.equal(
    bought(settled(readings, inDebt, {}, contextWith([household(A), sitePoint(B), household(C)]))),
    [
      [B, 10],
      [C, 10],
    ],
  );
  assert.equal(
    [0, 1].map((net) => settled(netReadings(0, net), inDebt).settled.settlement?.ineligible),
    [[], []],
  );
});

test("a low bid keeps a buyer out of an auction, except on an island from version 5 on", () => {
  const bids = { bids: [{ member: B, bid: bidOf("buy", { limit: perKwh(1) }) }] };
  const trades = (context: LedgerContext, changes: Partial<LedgerState> = {}) =>
    bought(settled(netReadings(9, -9), { ...bids, ...changes }, { pricing: "auction" }, context));
  assert.equal(
    [trades(TIED), trades(ISLAND, underVersion(4)), trades(ISLAND), trades(ISLAND, { policies: [] })],
    [[], [], [[B, 9]], [[B, 9]]],
  );
});

test("the block records the response to a feed-in request, and pays its rewards", () => {
  const grid = { ...NO_GRID, calls: [{ ...callOf(1_000, 300_000), from: NOW, to: at(971) }] };
  const { settled: interval, state } = settled(netReadings(1_000), { grid });
  assert.equal([interval.grid?.answer?.paid, balanceOf(state.money, A)], [220_000n, 300_000n]);
  assert.not.ok("grid" in settled(netReadings(1_000), { grid: NO_GRID }).settled);
});

test("rewards stay unpaid when the interval moved no coin, or when 64 bits would be left", () => {
  const { settled: paidInterval } = settled([]);
  const after = (interval: SettledInterval, paid: bigint, changes: Partial<LedgerState> = {}) => {
    const answer = {
      asked: inWh(1),
      promised: null,
      given: inWh(1),
      price: perKwh(1),
      paid: inMicroCoins(paid),
    };
    const record = {
      ...NO_RECORD,
      answer,
      rewards: [{ member: A, wh: inWh(1), rate: perKwh(1), amount: inMicroCoins(1) }],
    };
    const step = withGrid(
      { settled: interval, state: stateWith(TIED, changes) },
      { outcome: interval.outcome, price: null, fuels: [], record, grid: NO_GRID },
      null,
    );
    return [
      step.settled.grid?.answer?.paid,
      step.settled.grid?.rewards.length,
      balanceOf(step.state.money, "supplier"),
    ];
  };
  assert.equal(after(paidInterval, 1n), [1n, 1, -1n]);
  for (const unpaid of [
    after(intervalWith(), 1n),
    after(paidInterval, MAX_COINS + 1n),
    after(paidInterval, 1n, holding([A, MAX_COINS])),
  ])
    assert.equal(unpaid, [0n, 0, 0n]);
  assert.not.ok("grid" in settled([], { grid: NO_GRID, policies: [] }).settled);
});

test("no coin moves in an interval in which an account would leave 64 bits", () => {
  const full = holding([A, MAX_COINS]);
  const { settled: interval, state } = settled(netReadings(1_000), full);
  assert.equal([interval.settlement, state.money], [null, full.money]);
});

test("totals and sequence numbers go on from interval to interval, and a silent member's stay as they are", () => {
  const totals = {
    ...NEW_MEMBER.totals,
    generated: inWh(1),
    consumed: inWh(2),
    sold: inWh(3),
    bought: inWh(4),
  };
  const members = new Map(HOMES.map(({ id }) => [id, { ...NEW_MEMBER, totals, sequence: id === C ? 0 : 5 }]));
  const readings = [
    readingOf(A, measured([70, 20]), { sequence: 6 }),
    readingOf(B, measured([0, 30]), { sequence: 4 }),
  ];
  const after = [...settled(readings, { members }).state.members.values()];
  assert.equal(
    after.map(({ totals: { generated, consumed, sold, bought }, sequence }) =>
      [generated, consumed, sold, bought, sequence].map(Number),
    ),
    [
      [71, 22, 33, 4, 6],
      [1, 32, 3, 34, 5],
      [1, 2, 3, 4, 0],
    ],
  );
});

test("a member that has left keeps its totals, and from version 2 on loses its gaps", () => {
  const departed = { ...withOpenGaps([960, 961]), sequence: 3 };
  const after = (version: number) =>
    settled([], { members: new Map([[D, departed]]), ...underVersion(version) }).state.members.get(D);
  assert.equal([after(1), after(2)], [departed, { ...NEW_MEMBER, sequence: 3 }]);
});

test("energy above the rating is quarantined before version 3, and adjusted from then on", () => {
  const after = (version: number) => settled(netReadings(11_000), underVersion(version));
  assert.equal(
    [after(2).settled.outcome.missing[0], after(2).state.members.get(A)?.totals.quarantined],
    [
      { member: A, reason: "quarantined" },
      { generated: 11_000n, consumed: 0n },
    ],
  );
  const { generated, quarantined } = after(3).state.members.get(A)!.totals;
  assert.equal(
    [generated, quarantined.generated, after(3).settled.adjustments?.length],
    [10_000n, 1_000n, 1],
  );
});

test("what an unread generator reports is paid as late energy, and is no part of the interval's fuels", () => {
  const { settled: interval, state } = settled([readingOf(A, unread(measured([1_000, 0])))]);
  assert.equal(
    [interval.adjustments?.[0]?.amount, balanceOf(state.money, A), interval.totals?.fuels],
    [80_000n, 80_000n, []],
  );
  assert.is(state.members.get(A)?.coverage.edge?.unreadSince, NOW);
});

test("a member's excess is unknown when its generator was not read and it has no grid meter", () => {
  const meters = [
    { serial: "1", role: "generation", fuel: "solar" },
    { serial: "2", role: "grid", fuel: null },
  ] as const;
  const street = contextWith([household(A), household(B), household(C, { meters })]);
  const readings = new Map(
    [
      [A, unread(measured([9, 0]))] as const,
      [B, measured([9, 0])] as const,
      [C, unread(measured([9, 9]))] as const,
    ].map(([id, content]) => [id, readingOf(id, content)]),
  );
  const { unseen, sources } = statedEnergy(street, stateWith(street), readings);
  assert.equal(
    [[...unseen], sources.get(A)?.generated, sources.get(B)?.generated],
    [[A], [], [["solar", 9n]]],
  );
});

test("a catch-up reading is netted only up to the policy's netting hours", () => {
  const met = (hours: number, policy: Partial<Policy> = {}) => {
    const from = at(961 - hours);
    const edge = { registers: [], carry: inWh(0), met: inWh(10) };
    const gap = { from, to: at(960), before: edge, after: edge, swaps: [] };
    const { reading } = readingOf(
      A,
      { kind: "spanning", from, meters: measured([500, 500]).meters },
      { interval: at(960) },
    );
    const state = stateWith(
      TIED,
      { members: new Map([[A, { ...NEW_MEMBER, coverage: { ...NOTHING_CLOSED, gaps: [gap] } }]]) },
      policy,
    );
    return countedIn(TIED.genesis, state, {
      reading,
      member: household(A),
      piece: pieceOf(reading, household(A), gap)!,
    }).met;
  };
  assert.equal([met(6), met(7), met(7, { nettingHours: 7 })], [60n, 0n, 70n]);
});

test("an interval omits adjustments, metering difference and totals when it has none", () => {
  const parts = ["compliance", "interval", "outcome", "readings", "settlement"];
  assert.equal(Object.keys(settled(netReadings(5, -5), underVersion(1)).settled).sort(), parts);
});

test.run();
