/** Orders follow the street's measured net flow, not its trades or its offers. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { maxOf } from "../../../../../agent/core/market/curtail.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { microCoins } from "../../../../../agent/core/units.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";
import { energyWh } from "../../../../support/ledger/testPolicy.ts";

const test = suite("orders and the net flow");
const HOMES = { roof: "solar", store: "battery", home: "solar" } as const;

function limited(version: number, limitWh: number, policy: Partial<Policy> = {}): GridStreet {
  return new GridStreet(
    HOMES,
    { ...policy, feedInLimit: energyWh(limitWh) },
    { contracts: contractsOf(version) },
  );
}

/** Returns how much of the wanted energy remains when a home obeys its order in the next interval. */
function obeying(street: GridStreet, name: string, wantedWh: number): number {
  const { orders, nextInterval } = street.chain.state;
  const order = orders.find(
    ({ member, interval }) => member === street.idOf(name) && interval === nextInterval,
  );
  return order === undefined ? wantedWh : Math.min(wantedWh, Number(maxOf(order)));
}

/** Returns the street's net feed-in in eight intervals in which the roof could make 2,700 Wh and obeys. */
function sunnyDay(street: GridStreet, storeUses: () => number): readonly number[] {
  street.offer("store", "charge", { wh: 2_000, price: 400_000 }).pass();
  return Array.from({ length: 8 }, () => {
    const made = obeying(street, "roof", 2_700);
    const used = storeUses();
    street.pass({ roof: [made, 0], store: [0, used] });
    return made - used;
  });
}

for (const [what, policy, prepare] of [
  ["a condition", {}, (street: GridStreet) => street.condition("home", ["wind"]).pass()],
  ["a low bid", { pricing: "auction" }, (street: GridStreet) => street.bid("home", "buy", 0, 5_000).pass()],
  ["no credit", { creditLimit: microCoins(0n) }, () => {}],
] as const)
  test(`energy that a buyer with ${what} draws does not count as fed in`, () => {
    const limits = [4, 5].map((version) => {
      const street = limited(version, 100, policy);
      prepare(street);
      return street.pass({ roof: [1_500, 0], home: [0, 1_000] }).outcome.orders.map(maxOf);
    });
    assert.equal(limits, [[100n], [1_100n]]);
  });

test("a charge offer that is never fulfilled lifts the feed-in limit under version 4 only, and bars its member", () => {
  const old = limited(4, 1_000);
  const now = limited(5, 1_000);
  assert.equal(
    sunnyDay(old, () => 0),
    Array(8).fill(2_700),
  );
  assert.equal(
    sunnyDay(now, () => 0),
    [2_700, 2_700, ...Array(6).fill(1_000)],
  );
  assert.equal([old.grid.misses, now.dispatched("store", "charge")], [[], 0]);
});

test("ordinary consumption that looks like a charge lifts the limit by no more than it consumes", () => {
  assert.equal(
    sunnyDay(limited(5, 0), () => 2_000),
    [700, 700, 0, 0, 0, 0, 0, 0],
  );
});

test("a fulfilled charge releases the roof once the meters show it", () => {
  const street = limited(5, 1_000);
  assert.equal(
    sunnyDay(street, () => street.dispatched("store", "charge")),
    [2_700, 2_700, -1_000, -1_000, 700, 700, 700, 700],
  );
  assert.equal([street.grid.misses, street.chain.state.orders], [[], []]);
});

test("a battery is not charged from what an order held back once the sun has gone", () => {
  const askedAfter = (madeWh: number) => {
    const street = limited(5, 1_000);
    street.pass({ roof: [2_700, 0] });
    street.offer("store", "charge", { wh: 2_500, price: 400_000 }).pass();
    return street.pass({ roof: [madeWh, 0] }).grid?.dispatches[0]?.wh;
  };
  assert.equal([askedAfter(500), askedAfter(499)], [2_200n, 499n]);
});

test("a charge is short when the whole consumption is more than a tenth below it", () => {
  const results = [899, 898].map((usedWh) => {
    const street = new GridStreet(HOMES).offer("store", "charge", { wh: 1_000, price: 400_000 });
    street.pass();
    street.pass({ roof: [1_000, 0] });
    street.pass();
    return street.pass({ store: [0, usedWh] }).grid?.deliveries[0]?.result;
  });
  assert.equal(results, ["unknown", "short"]);
});

test("a dispatch to deliver raises its member's order by that dispatch only", () => {
  const limits = [4, 5].map((version) => {
    const street = limited(version, 0);
    street.pass({ store: [9_000, 0], home: [0, 1_000] });
    street.offer("store", "discharge", { wh: 500, price: 0 }).pass();
    return street.pass({ store: [100, 0], home: [0, 300] }).outcome.orders.map(maxOf);
  });
  assert.equal(limits, [[], [1_200n]]);
});

test("an order never forbids what a dispatch asks for", () => {
  const street = limited(5, 0);
  street.pass({ store: [9_000, 0], roof: [9_000, 0], home: [0, 200] });
  street.offer("store", "discharge", { wh: 500, price: 0 }).pass();
  const { orders } = street.pass({ home: [0, 400] }).outcome;
  assert.equal(orders.map((order) => `${street.nameOf(order.member)} ${maxOf(order)}`).sort(), [
    "roof 300",
    "store 400",
  ]);
});

test("roofs are not curtailed for requested energy that ends with the request", () => {
  const street = limited(5, 500).offer("store", "discharge", { wh: 2_000, price: 250_000 });
  street.call(3, 4, 2_500).pass();
  street.pass({ roof: [500, 0] });
  street.pass();
  assert.equal(street.pass({ roof: [500, 0], store: [2_000, 0] }).outcome.orders, []);
});

test("on an island a generator that fell short no longer lifts the neighbours' orders", () => {
  const drawn = [4, 5].map((version) => {
    const street = new GridStreet(HOMES, {}, { mode: "islanded", contracts: contractsOf(version) });
    street.offer("store", "discharge", { wh: 900, price: 0 }).pass();
    return Array.from({ length: 7 }, () => {
      const usedWh = obeying(street, "home", 500);
      street.pass({ roof: [100, 0], home: [0, usedWh] });
      return usedWh;
    });
  });
  assert.equal(drawn, [
    [500, 500, 500, 500, 500, 500, 100],
    [500, 500, 500, 500, 100, 100, 100],
  ]);
});

test("an island asks its devices for what the orders held back, too", () => {
  const street = new GridStreet(HOMES, {}, { mode: "islanded" });
  street.pass({ roof: [100, 0], home: [0, 500] });
  street.offer("store", "discharge", { wh: 900, price: 0 }).pass();
  const { grid, outcome } = street.pass({ roof: [100, 0], home: [0, 100] });
  assert.equal([grid?.dispatches.map(({ wh }) => wh), outcome.orders], [[400n], []]);
});

test.run();
