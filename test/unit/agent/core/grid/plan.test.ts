/** Which devices a plan dispatches, and for how much energy. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StandingOffer } from "../../../../../agent/core/grid/deviceOffer.ts";
import { changeBy, moreGivenBy, type PlanInput, planOf } from "../../../../../agent/core/grid/plan.ts";
import { selectMinimumRun, selectOffers } from "../../../../../agent/core/grid/selectOffers.ts";
import type { BalanceInput } from "../../../../../agent/core/market/balance.ts";
import type { CurtailmentOrder } from "../../../../../agent/core/market/curtail.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import {
  balanceInput,
  callOf,
  delivered,
  dispatchOf,
  drawing,
  feeding,
  fuelsOf,
  mixWanting,
  offerOf,
  planInput,
} from "../../../../support/market/paperMarket.ts";
import { A, B, C, D, inWh, memberNumbered } from "../../../../support/market/plainFigures.ts";

const test = suite("a plan");
const TIED = { mode: "grid-tied", physicalFlows: true } as const;
const ISLAND = { mode: "islanded", physicalFlows: true } as const;
const VERSION_4 = { physicalFlows: false };
/** A's position is the whole street's. The going price is 200. */
const plan = (
  net: number,
  offers: readonly StandingOffer[],
  changes: Partial<PlanInput> = {},
  street: Partial<BalanceInput> = {},
) => planOf(planInput(balanceInput([net, 0, 0, 0], { ...TIED, ...street }), { offers, ...changes }));
const asked = (...args: Parameters<typeof plan>) =>
  plan(...args).dispatches.map(({ member, wh }) => [member, Number(wh)]);
const atLeast = (member: MemberId, least: number, most: number, price = 100) =>
  offerOf(member, "run", most, price, { least: inWh(least) });
const found = (offers: readonly StandingOffer[]) => offers.map(({ member, wh }) => [member, Number(wh)]);

test("a deficit is covered by the cheapest offers in turn, up to the going price", () => {
  const offers = [
    offerOf(A, "run", 70, 200),
    offerOf(B, "discharge", 60, 150),
    offerOf(C, "run", 99, 201),
    offerOf(D, "charge", 99, 200),
  ];
  assert.equal(plan(-100, offers), {
    promised: null,
    dispatches: [dispatchOf(A, "run", 40), dispatchOf(B, "discharge", 60)],
  });
  assert.equal(
    [asked(-200, offers), asked(-1, offers), asked(0, offers)],
    [
      [
        [A, 70],
        [B, 60],
      ],
      [[B, 1]],
      [],
    ],
  );
});

test("a surplus charges the batteries that pay most, down to the going price", () => {
  const offers = [
    offerOf(A, "charge", 60, 200),
    offerOf(B, "charge", 70, 250),
    offerOf(C, "charge", 99, 199),
    offerOf(D, "discharge", 99, 200),
  ];
  assert.equal(
    [asked(100, offers), asked(200, offers), asked(1, offers)],
    [
      [
        [A, 30],
        [B, 70],
      ],
      [
        [A, 60],
        [B, 70],
      ],
      [[B, 1]],
    ],
  );
});

test("a feed-in request uses the offers up to its price for what the street's surplus does not cover", () => {
  const call = { call: callOf(100, 300) };
  const offers = [
    offerOf(A, "discharge", 50, 300),
    offerOf(B, "discharge", 50, 301),
    offerOf(C, "charge", 99, 300),
  ];
  assert.equal(plan(30, offers, call), { promised: 80n, dispatches: [dispatchOf(A, "discharge", 50, 50)] });
  assert.equal(plan(80, offers, call), { promised: 100n, dispatches: [dispatchOf(A, "discharge", 20, 20)] });
  assert.equal(plan(130, offers, call), { promised: 100n, dispatches: [dispatchOf(C, "charge", 30)] });
});

test("a device serves the street's deficit first, and the feed-in request with the rest of its offer", () => {
  const after = (most: number) => plan(-20, [offerOf(A, "discharge", most, 150)], { call: callOf(100, 300) });
  assert.equal(after(200), { promised: 100n, dispatches: [dispatchOf(A, "discharge", 120, 100)] });
  assert.equal(after(50), { promised: 30n, dispatches: [dispatchOf(A, "discharge", 50, 30)] });
});

test("a feed-in request dispatches no device when nothing would leave the street", () => {
  const after = (net: number) => plan(net, [offerOf(A, "discharge", 50, 300)], { call: callOf(100, 300) });
  assert.equal([after(-50), after(-49).promised], [{ promised: 0n, dispatches: [] }, 1n]);
});

test("under a fuel mix a generator runs only for a fuel below its target, unless there is a request or no grid", () => {
  const offers = [offerOf(A, "run", 10, 100), offerOf(B, "discharge", 10, 200)];
  const ahead = { mix: mixWanting("battery") };
  const both = [
    [A, 10],
    [B, 10],
  ];
  assert.equal(asked(-50, offers, { mix: mixWanting("solar") }), [[B, 10]]);
  assert.equal(asked(-50, offers, { mix: mixWanting("diesel") }), both);
  assert.equal(asked(-50, offers, { ...ahead, call: callOf(5, 0) }), both);
  // The more wanted fuel comes before the lower price.
  assert.equal(asked(-15, offers, ahead, ISLAND), [
    [A, 5],
    [B, 10],
  ]);
});

test("what devices just gave or took on dispatch is asked again", () => {
  const offers = [offerOf(A, "discharge", 99, 200), offerOf(A, "charge", 99, 200)];
  for (const dispatch of [dispatchOf(A, "discharge", 40), dispatchOf(A, "charge", 40)]) {
    const planned = planInput(balanceInput([0], TIED), { offers, deliveries: [delivered(dispatch)] }, [
      fuelsOf({ battery: 40 }),
    ]);
    assert.equal([planOf(planned).dispatches, changeBy(planned, planOf(planned))], [[dispatch], 0n]);
  }
});

test("what a battery supplies to its own home counts towards its maximum and minimum, but not for the street", () => {
  const planned = (net: number) =>
    planInput(
      balanceInput([net], TIED),
      { offers: [offerOf(A, "discharge", 50, 200, { least: inWh(40) }), offerOf(A, "charge", 50, 200)] },
      [fuelsOf({ battery: 30 })],
    );
  const after = (net: number) => [
    planOf(planned(net)).dispatches.map(({ wh }) => wh),
    changeBy(planned(net), planOf(planned(net))),
  ];
  assert.equal([-100, -10, -9, 100].map(after), [
    [[50n], 20n],
    [[40n], 10n],
    [[], 0n],
    [[50n], -50n],
  ]);
});

test("a plan counts on the energy that orders held back", () => {
  const offers = [offerOf(B, "discharge", 999, 200), offerOf(C, "charge", 999, 200)];
  const expected = (net: number, order: CurtailmentOrder, street: Partial<BalanceInput> = {}) =>
    asked(net, offers, {}, { standingOrders: [order], ...street }).map(([member, amount]) =>
      member === B ? -Number(amount) : amount,
    )[0];
  assert.equal(
    [-20, -60, 10].map((net) => expected(net, drawing(A, 20, 50))),
    [-50, -60, -40],
  );
  // Below half of its limit a roof is taken to have lost the sun.
  assert.equal(
    [9, 10, 20, 30, 60].map((net) => expected(net, feeding(A, 20, 50))),
    [9, 40, 50, 50, 60],
  );
  assert.is(expected(20, feeding(A, 20, 50), VERSION_4), 20);
  assert.is(expected(-20, drawing(memberNumbered(9), 20, 50)), -20);
});

test("an island starts a whole minimum run when the part that it needs pays for it", () => {
  const offers = [atLeast(A, 100, 150)];
  assert.equal(
    [asked(-50, offers, {}, ISLAND), asked(-49, offers, {}, ISLAND), asked(-50, offers)],
    [[[A, 100]], [], []],
  );
  const paid = (total: bigint, offer: StandingOffer) =>
    found(selectMinimumRun([offerOf(B, "run", 20, 0), offer], [offerOf(B, "run", 20, 0)], total, 200n));
  assert.equal([paid(21n, atLeast(A, 100, 150, 0)), paid(20n, atLeast(A, 100, 150, 0))], [[[A, 100]], []]);
  assert.equal(
    [paid(120n, atLeast(A, 100, 150)), paid(70n, atLeast(A, 100, 99)), paid(70n, atLeast(A, 100, 100))],
    [[], [], [[A, 100]]],
  );
});

test("earlier offers are reduced for a later one's minimum run only when that yields more energy", () => {
  const first = offerOf(A, "run", 30, 1);
  assert.equal(found(selectOffers([first, atLeast(B, 40, 40)], 50n)), [
    [B, 40],
    [A, 10],
  ]);
  assert.equal(found(selectOffers([first, atLeast(B, 50, 60)], 50n)), [[B, 50]]);
  assert.equal(found(selectOffers([first, atLeast(B, 51, 60)], 50n)), [[A, 30]]);
  assert.equal(found(selectOffers([first, atLeast(B, 20, 60)], 50n)), [
    [A, 30],
    [B, 20],
  ]);
  assert.equal(found(selectOffers([atLeast(A, 30, 30), atLeast(B, 30, 30)], 50n)), [[A, 30]]);
  assert.equal(found(selectOffers([offerOf(C, "run", 0, 1), first, atLeast(B, 25, 99)], 50n)), [
    [B, 25],
    [A, 25],
  ]);
  assert.equal(found(selectOffers([atLeast(A, 30, 30), atLeast(B, 25, 99), offerOf(C, "run", 5, 1)], 50n)), [
    [A, 30],
    [C, 5],
  ]);
});

test("a charge does not reduce the promise, and no energy is requested beside it", () => {
  const { promised, dispatches } = plan(101, [offerOf(A, "charge", 9, 200), offerOf(B, "run", 9, 0)], {
    call: callOf(100, 300),
  });
  assert.equal([promised, dispatches], [100n, [dispatchOf(A, "charge", 1)]]);
});

test("what a member is asked to give in addition leaves out its charges and the other members", () => {
  const deliveries = [dispatchOf(A, "run", 5), dispatchOf(A, "charge", 20), dispatchOf(B, "run", 40)].map(
    (one) => delivered(one),
  );
  const next = {
    promised: null,
    dispatches: [dispatchOf(A, "run", 8), dispatchOf(A, "charge", 100), dispatchOf(B, "run", 50)],
  };
  const planned = planInput(balanceInput([0, 0], TIED), { deliveries });
  assert.equal([moreGivenBy(planned, next, A), moreGivenBy(planned, next)], [3n, 13n]);
});

test("a battery that already gives its whole offer is asked for nothing more, and may still be asked to charge", () => {
  const offers = [offerOf(A, "discharge", 30, 200), offerOf(A, "charge", 50, 200)];
  const after = (net: number) =>
    planOf(planInput(balanceInput([net], TIED), { offers }, [fuelsOf({ battery: 30 })])).dispatches;
  assert.equal([after(-100), after(10)], [[], [dispatchOf(A, "charge", 10)]]);
});

test.run();
