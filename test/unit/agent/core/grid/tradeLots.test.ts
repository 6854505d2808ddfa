import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { SettledInterval } from "../../../../../agent/core/ledger/settlement/settledInterval.ts";
import { maxOf } from "../../../../../agent/core/market/curtail.ts";
import { serve } from "../../../../../agent/core/market/sharing.ts";
import { PRICINGS } from "../../../../../agent/core/membership/policy.ts";
import { microCoins } from "../../../../../agent/core/units.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";
import { energyWh } from "../../../../support/ledger/testPolicy.ts";
import { shortage } from "../../../../support/market/islandShortage.ts";

const test = suite("who gets which energy");
const HOMES = { sun: "solar", engine: "diesel", anna: "solar", ben: "solar" } as const;
const ISLAND = { mode: "islanded", constitution: { share: [1, 2], period: 8 } } as const;

function tradesOf(street: GridStreet, { outcome }: SettledInterval): readonly string[] {
  return outcome.trades.map(({ from, to, wh }) => `${street.nameOf(from)} ${street.nameOf(to)} ${wh}`).sort();
}

test("an equal split fills small amounts first, and gives the odd Wh to the first that wants more", () => {
  const claims = [10, 50, 120].map((amount) => ({ wh: energyWh(amount) }));
  const shares = (total: bigint) => [...serve(total, [claims], "equal").values()].join();
  assert.equal([2n, 90n, 91n, 999n].map(shares), ["1,1,0", "10,40,40", "10,41,40", "10,50,120"]);
});

for (const pricing of PRICINGS)
  test(`a solar-only buyer gets no diesel under ${pricing} pricing, and the block states the rest`, () => {
    const street = new GridStreet(HOMES, { pricing });
    street.condition("anna", ["solar"]).pass();
    const settled = street.pass({ sun: [60, 0], engine: [60, 0], anna: [0, 100], ben: [0, 90] });
    assert.equal(tradesOf(street, settled), ["engine ben 60", "sun anna 48", "sun ben 12"]);
    assert.equal(settled.grid?.conditions, [{ member: street.idOf("anna"), met: 48n, rest: 52n }]);
  });

test("the narrower source restriction chooses first, wherever the tie order begins", () => {
  const street = new GridStreet(HOMES);
  street.condition("anna", ["solar", "diesel"]).condition("ben", ["solar"], "sun").pass();
  for (const _ of Object.keys(HOMES)) {
    const settled = street.pass({ sun: [50, 0], engine: [50, 0], anna: [0, 50], ben: [0, 50] });
    assert.equal(tradesOf(street, settled), ["engine anna 50", "sun ben 50"]);
  }
});

test("under a fuel mix diesel is sold last, goes to the largest consumer, and is limited first", () => {
  const street = new GridStreet(HOMES, { reachMix: true, feedInLimit: energyWh(100) });
  const evening = street.pass({ sun: [300, 0], engine: [300, 0], anna: [0, 100], ben: [0, 300] });
  assert.equal(tradesOf(street, evening), ["engine ben 100", "sun anna 100", "sun ben 200"]);
  const { orders } = street.pass({ sun: [100, 0], engine: [300, 0] }).outcome;
  assert.equal(
    orders.map((order) => [street.nameOf(order.member), maxOf(order)]),
    [["engine", 0n]],
  );
});

test("a target alone moves nothing, and leaves nothing in block or state", () => {
  const street = new GridStreet(HOMES);
  const settled = street.pass({ sun: [300, 0], engine: [300, 0], ben: [0, 400] });
  assert.equal(tradesOf(street, settled), ["engine ben 200", "sun ben 200"]);
  assert.equal([settled.grid, street.chain.state.grid], [undefined, null]);
});

test("a clinic is served first, curtailed last, and released first", () => {
  const rows = shortage();
  for (const { served } of rows) assert.ok(served[0] === 600 || served.slice(1).every((wh) => wh === 0));
  assert.equal(rows[3], { supply: 1_000, served: [600, 300, 100], curtailed: [0, 600, 200] });
  assert.equal(rows[7], { supply: 400, served: [400, 0, 0], curtailed: [200, 900, 300] });
  assert.equal(rows[11]?.curtailed, [0, 600, 200]);
  assert.equal(rows[13]?.curtailed, [0, 0, 0]);
});

test("neither debt nor its own source restriction keeps energy from an island's critical home", () => {
  const street = new GridStreet(HOMES, { creditLimit: microCoins(0n) }, ISLAND);
  street.condition("anna", ["solar"]).makeCritical("anna");
  const settled = street.pass({ engine: [100, 0], anna: [0, 100], ben: [0, 100] });
  assert.equal(tradesOf(street, settled), ["engine anna 100"]);
});

test.run();
