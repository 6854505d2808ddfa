import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encode } from "../../../../../agent/core/codec.ts";
import { bodyPaths } from "../../../../../agent/core/ledger/blocks/bodyTree.ts";
import { filteredBlockLines } from "../../../../../agent/core/ledger/reports/filteredBlock.ts";
import {
  encodeInclusionProof,
  inclusionProofOf,
  isInclusionProofValid,
  readInclusionProof,
} from "../../../../../agent/core/ledger/reports/inclusionProof.ts";
import { changeOf, statementLines } from "../../../../../agent/core/ledger/reports/statementLine.ts";
import { openStreetHistory, supplierFuelIn } from "../../../../../agent/core/ledger/reports/streetHistory.ts";
import { rootAlong } from "../../../../../agent/core/ledger/state/merkle.ts";
import { balanceOf } from "../../../../../agent/core/market/accounts.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { keyOf } from "../../../../support/ledger/governedChain.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";
import { energyWh, testStep } from "../../../../support/ledger/testPolicy.ts";

const test = suite("feed-in requests and dispatch");
const HOMES = { sun: "solar", store: "battery", engine: "diesel" } as const;

/** Returns a street with a feed-in request for 1,000 Wh in the third interval from now. */
function called(policy = {}): GridStreet {
  const street = new GridStreet(HOMES, policy);
  street
    .offer("store", "discharge", { wh: 800, price: 250_000 })
    .offer("engine", "run", { wh: 2_000, price: 340_000 });
  street.call(3, 4, 1_000).pass();
  return street;
}

test("a request is met from excess, then by the cheapest offer, as block, statement and inclusion proof show", () => {
  const street = called();
  assert.is(street.pass({ sun: [400, 0] }).grid?.promised, 1_000n);
  street.pass();
  assert.equal([street.dispatched("store", "discharge"), street.dispatched("engine", "run")], [600, 0]);
  const before = street.chain.state.money;
  const { interval } = street.pass({ sun: [300, 0], store: [600, 0] });
  const { block, state } = street.chain.blocks.at(-1)!;
  const leaf = encode(["answer", interval, [1_000, 1_000, 900, 350_000, 243_000]]);
  assert.is(rootAlong(leaf, bodyPaths(block)(leaf)), block.header.bodyRoot);
  const book = openStreetHistory(street.chain.context.genesis, state);
  for (const [name, market, reward] of [
    ["sun", 24_000n, 81_000n],
    ["store", 48_000n, 162_000n],
  ] as const) {
    const id = street.idOf(name);
    const keys = new Set([street.idOf(name)]);
    const lines = statementLines(block, keys, supplierFuelIn(book));
    assert.equal(lines.map(changeOf), [market, reward]);
    assert.is(balanceOf(state.money, id) - balanceOf(before, id), market + reward);
    const read = readInclusionProof(encodeInclusionProof(inclusionProofOf(block, keys)));
    assert.ok(read.kind === "accept" && isInclusionProofValid(read.value));
    assert.equal(filteredBlockLines(read.value, keys, book), lines);
  }
});

test("the street's own deficit does not raise the cost of a request", () => {
  const planned = (lackingWh: number) => {
    const { promised, dispatches } = called().pass({ sun: [0, lackingWh] }).grid!;
    return [promised, dispatches.reduce((sum, dispatch) => sum + dispatch.called, 0n)];
  };
  assert.equal(
    [planned(300), planned(1_000)],
    [
      [700n, 1_000n],
      [0n, 0n],
    ],
  );
});

test("what a battery gives its own home is neither replaced by a generator nor promised", () => {
  const quiet = new GridStreet(HOMES).offer("engine", "run", { wh: 900, price: 0 });
  quiet.offer("store", "discharge", { wh: 800, price: 300_000 }).pass();
  assert.is(quiet.pass({ store: [300, 300] }).grid, undefined);
  const { dispatches } = called().pass({ store: [300, 300] }).grid!;
  assert.equal(dispatches.map((one) => `${one.fuel} ${one.wh} ${one.called}`).sort(), [
    "battery 800 500",
    "diesel 500 500",
  ]);
});

test("excluded generation does not count as delivered", () => {
  const street = called({
    from: intervalIndex(1_003),
    prices: [testStep(1_003)],
    connectionRatings: [[called().idOf("store"), 400]],
  });
  street.pass({}, 2);
  const { deliveries } = street.pass({ store: [800, 0] }).grid!;
  assert.is(deliveries.find(({ fuel }) => fuel === "battery")?.delivered, 100n);
});

test("a request raises the feed-in limit for its interval", () => {
  const street = called({ feedInLimit: energyWh(100) });
  const ordered = () => street.pass({ sun: [1_000, 0] }).outcome.orders.length;
  assert.equal([ordered(), ordered()], [0, 1]);
});

test("a plan that the settling block made promises nothing and blames nobody", () => {
  const { grid } = called().pass({}, 3);
  assert.equal([grid?.answer?.promised, grid?.deliveries], [null, []]);
});

test("a battery is asked for no more than its total, and charged from surplus alone", () => {
  const street = new GridStreet(HOMES);
  street.offer("store", "discharge", { wh: 500, price: 0, total: 700 });
  street.offer("store", "charge", { wh: 500, price: 200_000 }).pass();
  const moved = [0, 0, 0, 0, 500, 500, 500, 500, 500].map((sunWh) => {
    const store = [street.dispatched("store", "discharge"), street.dispatched("store", "charge")] as const;
    street.pass({ sun: [sunWh, 300], store });
    return store[0] - store[1];
  });
  assert.equal(moved, [0, 0, 300, 300, 100, 0, -200, -200, -200]);
});

test("an island starts a generator in place of curtailing, and keeps it running", () => {
  const street = new GridStreet(HOMES, {}, { mode: "islanded" });
  street.offer("engine", "run", { wh: 900, price: 200_000 }).pass();
  for (const runWh of [0, 0, 400, 400, 400]) {
    assert.is(street.dispatched("engine", "run"), runWh);
    assert.equal(street.pass({ sun: [100, 500], engine: [runWh, 0] }).outcome.orders, []);
  }
});

test("under a fuel mix the fuel that is below its target runs, not the cheapest", () => {
  const runs = (policy: object) => {
    const street = new GridStreet({ ...HOMES, farm: "biogas" }, { mixTarget: [["biogas", 500]], ...policy });
    street.offer("engine", "run", { wh: 900, price: 1 }).offer("farm", "run", { wh: 900, price: 2 });
    street.pass({ sun: [0, 500] });
    return street.pass({ sun: [0, 500] }).grid?.dispatches.map(({ fuel }) => fuel);
  };
  assert.equal([runs({}), runs({ reachMix: true })], [["diesel"], ["biogas"]]);
});

test("a member that falls short three times in a row is barred for 96 intervals, and the next offer is used", () => {
  const street = called();
  street.call(3, 200, 500).pass();
  const results = [0, 0, 450, 0, 0, 0].flatMap((givenWh) =>
    street
      .pass({ store: [givenWh, 0], engine: [street.dispatched("engine", "run"), 0] })
      .grid!.deliveries.filter(({ fuel }) => fuel === "battery"),
  );
  assert.equal(
    results.map(({ result }) => result),
    ["short", "kept", "short", "short", "short"],
  );
  const { grid } = street.offer("store", "discharge", { wh: 1, price: 0 }).pass();
  assert.equal([street.refusals, grid?.dispatches.map(({ fuel }) => fuel)], [["OFFER_NOT_KEPT"], ["diesel"]]);
  street.pass({ sun: "silent", store: "silent", engine: "silent" }, 94);
  const asked = () => street.pass({ engine: "silent" }).grid?.dispatches.length;
  assert.equal([asked(), asked()], [0, 1]);
});

test("the supplier's tariff holds only where it is better than the Regulator's", () => {
  const street = new GridStreet(HOMES);
  street
    .word({ kind: "supplier", key: keyOf("supplier") })
    .supply(3, 9, 0, 250_000n, 10_000n)
    .pass();
  const { grid, settlement } = street.pass({ sun: [0, 1_000] }, 3);
  assert.equal(grid?.tariff, { supplierSells: 250_000n, supplierBuys: 80_000n });
  assert.is(settlement?.residuals[0]?.amount, 250_000n);
});

test.run();
