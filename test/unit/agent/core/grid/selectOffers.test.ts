/** No device is dispatched for less than its minimum energy. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { pricePerKwh } from "../../../../../agent/core/units.ts";
import { type Ability, dueOffer } from "../../../../../agent/services/grid/dueOffer.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";

const test = suite("minimum dispatch");
const ENGINE = { wh: 1_500, least: 500, price: 150_000 };

/** Neighbours pay 0.20 for a kWh. */
function withEngine(mode: "grid-tied" | "islanded" = "grid-tied"): GridStreet {
  return new GridStreet({ engine: "diesel", store: "battery", lamp: "solar" }, {}, { mode }).offer(
    "engine",
    "run",
    ENGINE,
  );
}

function asked(street: GridStreet, lackWh: number, runningWh = 0): string {
  street.pass();
  const { grid } = street.pass({ lamp: [0, lackWh], engine: [runningWh, runningWh] });
  return (grid?.dispatches ?? [])
    .map(({ fuel, wh }) => `${fuel} ${wh}`)
    .sort()
    .join(", ");
}

test("a grid-tied street buys a deficit below the minimum run from the supplier", () => {
  assert.equal(
    [5, 499, 500, 1_600].map((lackWh) => asked(withEngine(), lackWh)),
    ["", "", "diesel 500", "diesel 1500"],
  );
});

test("a more expensive battery covers a deficit that is too small for the generator", () => {
  assert.is(asked(withEngine().offer("store", "discharge", { wh: 300, price: 190_000 }), 100), "battery 100");
});

test("a cheaper battery delivers less, so that the generator reaches its minimum run", () => {
  const both = (lackWh: number) =>
    asked(withEngine().offer("store", "discharge", { wh: 300, price: 0 }), lackWh);
  assert.equal([499, 500, 600, 900].map(both), [
    "battery 300",
    "diesel 500",
    "battery 100, diesel 500",
    "battery 300, diesel 600",
  ]);
});

test("what a generator makes for its own home counts towards its minimum run", () => {
  assert.equal([asked(withEngine(), 100, 400), asked(withEngine(), 99, 400)], ["diesel 500", ""]);
});

test("an island starts a minimum run for a smaller deficit only if that deficit pays the owner's price for all of it", () => {
  assert.equal(
    [374, 375].map((lackWh) => asked(withEngine("islanded"), lackWh)),
    ["", "diesel 500"],
  );
});

test("an offer whose total is below its minimum run is not dispatched", () => {
  const street = withEngine("islanded");
  street.pass();
  assert.is(asked(street.offer("engine", "run", { ...ENGINE, total: 499 }), 450), "");
});

test("a feed-in request does not start a generator for less than its minimum run", () => {
  const calling = (calledWh: number) => asked(withEngine().call(3, 4, calledWh), 0);
  assert.equal([499, 500].map(calling), ["", "diesel 500"]);
});

test("an offer whose minimum is above its maximum is refused", () => {
  const street = withEngine()
    .offer("engine", "run", { ...ENGINE, least: 1_501 })
    .offer("engine", "run", { ...ENGINE, least: 1_500 });
  street.pass();
  assert.equal(street.refusals, [null, "OFFER_LEAST", null]);
});

test("a generator's own offer states its minimum run once the protocol version allows it", () => {
  const able: Ability = {
    action: "run",
    fuel: "diesel",
    price: pricePerKwh(150_000n),
    intervalWh: 1_500,
    leastWh: 500,
    store: null,
  };
  const old = dueOffer(able, undefined, FIRST_INTERVAL, false)!;
  assert.equal([old.least, dueOffer(able, old, FIRST_INTERVAL, false)], [undefined, null]);
  const renewed = dueOffer(able, old, FIRST_INTERVAL, true)!;
  assert.equal([renewed.least, dueOffer(able, renewed, FIRST_INTERVAL, true)], [500n, null]);
  assert.is(dueOffer({ ...able, leastWh: 3_000 }, old, FIRST_INTERVAL, true)?.least, 1_500n);
});

test.run();
