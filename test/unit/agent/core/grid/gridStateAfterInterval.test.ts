/**
 * What an interval records about feed-in requests and source restrictions, and how it updates offers, plans and misses.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Dispatch, StandingOffer } from "../../../../../agent/core/grid/deviceOffer.ts";
import {
  type GridInput,
  type GridInterval,
  gridMarket,
  openOffers,
  tariffAt,
} from "../../../../../agent/core/grid/gridMarket.ts";
import { type GridState, NO_GRID, type StandingPlan } from "../../../../../agent/core/grid/gridState.ts";
import type { SupplyPeriod } from "../../../../../agent/core/grid/periods.ts";
import type { BalanceInput } from "../../../../../agent/core/market/balance.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { height, intervalIndex } from "../../../../../agent/core/units.ts";
import { testPolicy } from "../../../../support/ledger/testPolicy.ts";
import {
  balanceInput,
  bidOf,
  callOf,
  delivered,
  dispatchOf,
  fuelsOf,
  offerOf,
} from "../../../../support/market/paperMarket.ts";
import { A, B, C, D, inWh, memberNumbered, perKwh } from "../../../../support/market/plainFigures.ts";

const test = suite("the grid's state after an interval");
const at = intervalIndex;
const TIED = { mode: "grid-tied", physicalFlows: true } as const;
const STRANGER = memberNumbered(9);
const POLICY = testPolicy(0);
const misses = (member: MemberId, count: number, last: number) => ({ member, count, last: at(last) });
const standing = (interval: number, givenAt: number, ...dispatches: Dispatch[]) => ({
  interval: at(interval),
  givenAt: height(givenAt),
  promised: null,
  dispatches,
});
const supply = (sells: number | null, buys: number | null, to = 15): SupplyPeriod => ({
  from: at(12),
  to: at(to),
  deficit: inWh(0),
  sells: sells === null ? null : perKwh(sells),
  buys: buys === null ? null : perKwh(buys),
});

/** Trades interval 12 at height 5. All generation comes from batteries. */
function market(
  nets: readonly number[],
  grid: Partial<GridState>,
  changes: Partial<GridInput> = {},
  street: Partial<BalanceInput> = {},
): GridInterval {
  const input = balanceInput(nets, { ...TIED, ...street });
  const sources = new Map(
    input.positions.map(({ member, generated }) => [
      member,
      { area: "street", generated: fuelsOf({ battery: Number(generated) }) },
    ]),
  );
  const sharing = { split: null, critical: new Set<MemberId>() };
  return gridMarket({
    input,
    policy: POLICY,
    policyAhead: POLICY,
    bids: [],
    sources,
    grid: { ...NO_GRID, ...grid },
    sharing,
    height: height(5),
    resolutions: new Map(),
    ...changes,
  });
}

test("an offer is open within its intervals, for what is left of its total, unless its member is barred", () => {
  const open = (changes: Partial<StandingOffer>, grid: Partial<GridState> = {}) =>
    openOffers({ ...NO_GRID, offers: [offerOf(A, "run", 50, 1, changes)], ...grid }, at(14))[0]?.wh;
  assert.equal(
    [open({ from: at(14), to: at(15) }), open({ from: at(15) }), open({ to: at(14) })],
    [50n, undefined, undefined],
  );
  const plans = [standing(13, 4, dispatchOf(A, "run", 30), dispatchOf(B, "run", 7))];
  assert.equal(
    [99, 31, 30].map((total) => open({ total: inWh(total) }, { plans })),
    [50n, 1n, undefined],
  );
  assert.is(open({}, { misses: [misses(A, 3, 11)] }), undefined);
});

test("the supplier's own prices hold only where they are better for households", () => {
  const tariff = (...spans: SupplyPeriod[]) => tariffAt(POLICY, { ...NO_GRID, supply: spans }, at(12));
  assert.equal(tariff(supply(250_000, 70_000)), { supplierSells: 250_000n, supplierBuys: 80_000n });
  assert.equal(tariff(supply(null, 90_000)), { supplierSells: 300_000n, supplierBuys: 90_000n });
  assert.equal([tariff(supply(350_000, null)), tariff()], [null, null]);
});

test("an interval checks the dispatches that an earlier block planned for it", () => {
  const dispatch = dispatchOf(A, "discharge", 9);
  const judged = (...plans: StandingPlan[]) => market([8], { plans }).record.deliveries;
  assert.equal(
    judged(
      standing(13, 4, dispatchOf(A, "run", 1)),
      standing(12, 4, dispatch, dispatchOf(STRANGER, "run", 1)),
    ),
    [delivered(dispatch, 8, "short")],
  );
  assert.equal(judged(standing(12, 5, dispatch)), []);
});

test("an interval counts totals down, and drops what has ended or belongs to nobody", () => {
  const dear = (member: MemberId, changes: Partial<StandingOffer>) =>
    offerOf(member, "discharge", 50, 999_000, changes);
  const running = dear(C, { to: at(14), total: inWh(1) });
  const next = standing(13, 4);
  const { grid } = market([30, 30, -60, 0], {
    offers: [
      dear(A, { total: inWh(100) }),
      dear(B, { total: inWh(20) }),
      running,
      dear(D, { to: at(13) }),
      dear(STRANGER, {}),
    ],
    plans: [standing(12, 4, dispatchOf(A, "discharge", 30), dispatchOf(B, "discharge", 30)), next],
    supply: [supply(null, null, 13)],
    calls: [{ ...callOf(1, 1), to: at(13) }],
    conditions: [{ member: STRANGER, fuels: ["wind"], area: null }],
    misses: [misses(D, 1, 11), misses(STRANGER, 1, 11)],
  });
  assert.equal(grid, {
    ...NO_GRID,
    offers: [dear(A, { total: inWh(70) }), running],
    plans: [next],
    misses: [misses(D, 1, 11)],
  });
});

test("a plan is for the interval after the next, and dispatches only measured members under a policy", () => {
  const offers = [offerOf(A, "run", 50, 0), offerOf(B, "run", 50, 0)];
  const silent = { tieOrder: [A, B], missing: [{ member: B, reason: "silent" }] };
  assert.equal(market([-80], { offers }, {}, silent).grid.plans, [standing(14, 5, dispatchOf(A, "run", 50))]);
  assert.equal(market([-80], { offers }, { policyAhead: null }).grid.plans, []);
  assert.equal(market([7], { calls: [callOf(100, 1)] }).grid.plans, [{ ...standing(14, 5), promised: 7n }]);
});

test("the going price is the schedule's, or the auction's, or else the middle between floor and cap", () => {
  const auction = testPolicy(0, { pricing: "auction" });
  const isAsked = (price: number, nets: readonly number[], policy: Policy) =>
    market(nets, { offers: [offerOf(A, "run", 5, price)] }, { policy, policyAhead: policy }).record.dispatches
      .length > 0;
  for (const [going, nets, policy] of [
    [200_000, [-9], POLICY],
    [225_000, [-9], auction],
  ] as const)
    assert.equal([isAsked(going, nets, policy), isAsked(going + 1, nets, policy)], [true, false]);
});

test("the response to a feed-in request states what was requested, promised, delivered and paid", () => {
  const grid = {
    calls: [callOf(100, 300_000)],
    supply: [supply(null, 100_000)],
    plans: [{ ...standing(12, 4, dispatchOf(A, "discharge", 50, 50)), promised: inWh(25) }],
  };
  const answer = { asked: 100n, promised: 25n, given: 20n, price: 300_000n };
  // 20 Wh earn 0.300 − 0.100, and the 30 Wh that B bought earn 0.300 − 0.200, or before version 5 the same as the others.
  assert.equal(market([60, -40], grid).record.answer, { ...answer, paid: 4_000n + 3_000n });
  assert.equal(market([60, -40], grid, {}, { physicalFlows: false }).record.answer, {
    ...answer,
    paid: 10_000n,
  });
  assert.equal(market([60, -40], grid, { policy: null }).record.answer, { ...answer, paid: 0n });
  assert.is(market([60, -40], {}).record.answer, null);
});

test("a block states for each source restriction how much of the buyer's deficit met it", () => {
  const conditions = [A, B, C, D].map((member) => ({
    member,
    fuels: [member === C ? "wind" : "battery"] as const,
    area: null,
  }));
  assert.equal(market([30, -40, -1, 0], { conditions }).record.conditions, [
    { member: B, met: 30n, rest: 10n },
    { member: C, met: 0n, rest: 1n },
  ]);
  assert.equal(market([30, -40], { conditions }, {}, { ineligible: new Set([B]) }).record.conditions, []);
  const island = market([30, -15, -15], { conditions }, {}, { mode: "islanded" });
  assert.equal(island.record.conditions, [
    { member: B, met: 15n, rest: 0n },
    { member: C, met: 0n, rest: 15n },
  ]);
});

test("on an island before version 5, a critical buyer's source restriction and bid do not count", () => {
  const sharing = { split: null, critical: new Set([A, B]) };
  const windOnly = { conditions: [{ member: B, fuels: ["wind"] as const, area: null }] };
  const oldIsland = { mode: "islanded", physicalFlows: false } as const;
  assert.equal(
    [{}, { mode: "islanded" } as const, oldIsland].map(
      (street) => market([9, -9], windOnly, { sharing }, street).record.conditions.length,
    ),
    [1, 1, 0],
  );
  const bids = [
    { member: A, bid: bidOf("sell", { limit: perKwh(300_000) }) },
    { member: B, bid: bidOf("buy", { limit: perKwh(60_000) }) },
  ];
  const price = (street: Partial<BalanceInput>) =>
    market([9, -9], {}, { sharing, bids, policy: testPolicy(0, { pricing: "auction" }) }, street).price;
  assert.equal([price({}), price(oldIsland)], [null, 350_000n]);
});

test("on an island a buyer beyond its credit limit is served last", () => {
  const { trades } = market([10, -10, -10], {}, {}, { mode: "islanded", ineligible: new Set([B]) }).outcome;
  assert.equal(trades, [{ from: A, to: C, wh: 10n }]);
});

test("on an island before version 5 the source restriction of a buyer that is not critical counts", () => {
  const conditions = [{ member: B, fuels: ["wind"] as const, area: null }];
  assert.equal(
    market([9, -9], { conditions }, {}, { mode: "islanded", physicalFlows: false }).outcome.trades,
    [],
  );
});

test.run();
