/** The curtailment orders of a street with critical members, a fuel mix, or dispatched devices. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Dispatch } from "../../../../../agent/core/grid/deviceOffer.ts";
import { gridOrders, type OrdersInput } from "../../../../../agent/core/grid/orders.ts";
import { type BalanceInput, balance } from "../../../../../agent/core/market/balance.ts";
import { maxOf } from "../../../../../agent/core/market/curtail.ts";
import type { FuelAmounts } from "../../../../../agent/core/market/provenance.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import {
  balanceInput,
  callOf,
  delivered,
  dispatchOf,
  drawing,
  feeding,
  fuelsOf,
  mixWanting,
  planInput,
} from "../../../../support/market/paperMarket.ts";
import { A, B, C, inWh } from "../../../../support/market/plainFigures.ts";

const test = suite("orders under a plan");
const TIED = { mode: "grid-tied", physicalFlows: true } as const;
const ISLAND = { mode: "islanded", physicalFlows: true } as const;
const VERSION_4 = { physicalFlows: false };

type Street = Partial<BalanceInput> & { readonly nets?: readonly number[] };
const limits = (input: BalanceInput, changes: Partial<OrdersInput>, fuels: readonly FuelAmounts[] = []) =>
  gridOrders({
    ...planInput(input, {}, fuels),
    split: null,
    critical: new Set(),
    outcome: balance(input),
    plan: { promised: null, dispatches: [] },
    misses: [],
    ...changes,
  })
    .map(
      (order) =>
        `${"ABCD"[input.tieOrder.indexOf(order.member)]} ${maxOf(order)}/${order.wanted}${order.interval === 14 ? "" : " at another time"}`,
    )
    .join(", ");
/** A has 60 Wh for B and C, which draw 40 and 80 Wh. */
const onIsland = (changes: Partial<OrdersInput>, { nets = [60, -40, -80], ...street }: Street = {}) =>
  limits(balanceInput(nets, { ...ISLAND, ...street }), changes);
/** A and B have 60 and 40 Wh, C draws 20 Wh, and the street may feed in 30 Wh. */
const onGrid = (
  changes: Partial<OrdersInput>,
  { nets = [60, 40, -20], ...street }: Street = {},
  fuels: readonly FuelAmounts[] = [],
) => limits(balanceInput(nets, { ...TIED, feedInLimit: inWh(30), ...street }), changes, fuels);
const planning = (...dispatches: Dispatch[]) => ({ plan: { promised: null, dispatches } });
const gave = (amount: number) => ({ deliveries: [delivered(dispatchOf(A, "discharge", amount))] });
const gives = (amount: number) => planning(dispatchOf(A, "discharge", amount));

test("an island limits each home to what it bought, and to a share of what devices will give more or less", () => {
  assert.is(onIsland({}), "B 20/40, C 40/80");
  assert.is(onIsland(gives(30)), "B 30/40, C 60/80");
  assert.is(onIsland({ ...gives(30), split: "equal" }), "B 35/40, C 55/80");
  assert.is(onIsland(gave(30)), "B 10/40, C 20/80");
  assert.is(onIsland(gave(90)), "B 0/40, C 0/80");
});

test("a critical home is limited last, and by what it wanted before an order held it back", () => {
  assert.is(onIsland({ critical: new Set([B]) }), "C 20/80");
  assert.is(onIsland({ critical: new Set([C]) }), "B 0/40, C 60/80");
  assert.is(onIsland({ critical: new Set([B]), ...gives(30) }), "C 50/80");
  assert.is(
    onIsland({ critical: new Set([B]) }, { standingOrders: [drawing(C, 5, 90), drawing(B, 40, 70)] }),
    "B 60/70, C 0/90",
  );
  assert.is(onIsland({ critical: new Set([A]) }), "B 20/40, C 40/80");
});

test("unsold and planned energy raise a standing limit", () => {
  const street = { nets: [60, -20], standingOrders: [drawing(B, 20, 100)] };
  assert.equal([onIsland({}, street), onIsland(gives(30), street)], ["B 60/100", "B 90/100"]);
});

test("from version 5 on, more energy from a member with a miss lifts no limit", () => {
  const missed = (member: MemberId) => ({ misses: [{ member, count: 1, last: intervalIndex(11) }] });
  assert.is(onIsland({ ...gives(30), ...missed(A) }), "B 20/40, C 40/80");
  assert.is(onIsland({ ...gave(30), ...missed(A) }), "B 10/40, C 20/80");
  assert.is(onIsland({ ...gives(30), ...missed(B) }), "B 30/40, C 60/80");
  assert.is(onIsland({ ...gives(30), ...missed(A) }, VERSION_4), "B 30/40, C 60/80");
});

test("before version 5 a home without credit gets no order", () => {
  assert.is(onIsland({}, { ...VERSION_4, ineligible: new Set([B]) }), "C 60/80");
});

test("sellers share the feed-in limit, which a larger feed-in request raises", () => {
  assert.is(onGrid({}), "A 30/60, B 20/40");
  assert.is(onGrid({ call: callOf(55, 1) }), "A 45/60, B 30/40");
  assert.is(onGrid({ call: callOf(5, 1) }, { feedInLimit: null }), "");
  assert.is(onGrid({}, { feedInLimit: inWh(0) }), "A 12/60, B 8/40");
});

test("a discharge that ends frees capacity, and a planned charge does so only before version 5", () => {
  const charge = planning(dispatchOf(C, "charge", 25));
  assert.equal([onGrid(gave(25)), onGrid(gave(25), VERSION_4)], ["A 45/60, B 30/40", "A 45/60, B 30/40"]);
  assert.equal(
    [onGrid(charge), onGrid(planning(dispatchOf(A, "charge", 25)), VERSION_4)],
    ["A 30/60, B 20/40", "A 45/60, B 30/40"],
  );
});

test("from version 5 on, unsold energy that a neighbour drew does not count as fed in", () => {
  const outcome = balance(balanceInput([60, 40, -20], TIED), undefined, {
    sold: new Map(),
    bought: new Map(),
    trades: [],
  });
  assert.equal(
    [onGrid({ outcome }), onGrid({ outcome }, VERSION_4)],
    ["A 30/60, B 20/40", "A 18/60, B 12/40"],
  );
  assert.is(onGrid({}, { nets: [10, -15], standingOrders: [feeding(A, 10, 100)] }), "A 45/100");
});

test("an order allows for its member's additional dispatch; before version 5 it is dropped", () => {
  const held = { standingOrders: [feeding(A, 30, 100)] };
  assert.equal(
    [1, 39, 40].map((amount) => onGrid(gives(amount), held)),
    ["A 61/100, B 20/40", "A 99/100, B 20/40", "B 20/40"],
  );
  assert.is(onGrid({ ...gives(10), ...gave(10) }, held), "A 30/100, B 20/40");
  assert.is(onGrid(gives(10), { nets: [10], standingOrders: [feeding(A, 50, 100)] }), "A 70/100");
  assert.is(onGrid(gives(10), { ...held, ...VERSION_4 }), "B 20/40");
});

test("under a mix the home with the least wanted fuel, or with none, is limited first", () => {
  const mix = mixWanting("solar", "wind", "diesel");
  for (const ofA of [fuelsOf({ solar: 59, diesel: 1 }), []])
    assert.is(onGrid({ mix }, {}, [ofA, fuelsOf({ wind: 40 })]), "A 12/60, B 38/40");
  assert.is(onGrid({ mix }, {}, [fuelsOf({ solar: 60 }), fuelsOf({ wind: 40 })]), "A 42/60, B 8/40");
  assert.is(onGrid({}, {}, [[], fuelsOf({ wind: 40 })]), "A 30/60, B 20/40");
});

test.run();
