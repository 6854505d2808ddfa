/** The price of a feed-in request includes what the market already paid for the energy. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStreetHistory } from "../../../../../agent/core/ledger/reports/streetHistory.ts";
import { streetReport } from "../../../../../agent/core/ledger/reports/streetReport.ts";
import { balanceOf } from "../../../../../agent/core/market/accounts.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { pricePerKwh } from "../../../../../agent/core/units.ts";
import type { Did } from "../../../../support/ledger/chainBuilder.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";

const test = suite("rewards");
const EVENING = { home: [0, 2_400] } as const;

/**
 * The battery is dispatched for all 2,500 Wh of a request at 0.35. Neighbours pay 0.20, and the supplier buys at 0.08.
 */
function answered(version: number, did: Readonly<Record<string, Did>>, policy: Partial<Policy> = {}) {
  const street = new GridStreet({ store: "battery", home: "solar" }, policy, {
    contracts: contractsOf(version),
  });
  street.offer("store", "discharge", { wh: 2_500, price: 340_000 }).call(3, 4, 2_500).pass();
  street.pass(EVENING);
  street.pass();
  const settled = street.pass(did);
  const { context, state } = street.chain;
  return {
    rewards: settled.grid?.rewards.map(({ wh, rate }) => `${wh} at ${rate}`),
    earned: balanceOf(state.money, street.idOf("store")),
    answer: streetReport([settled], openStreetHistory(context.genesis, state), context.genesis.intervalMs)
      .intervals[0]?.answer,
  };
}

test("requested energy that neighbours bought earns the request's price; under version 4 it earns more", () => {
  const [old, now] = [4, 5].map((version) => answered(version, { ...EVENING, store: [2_500, 0] }));
  assert.equal([old?.rewards, old?.earned], [["2500 at 270000"], 1_163_000n]);
  assert.equal([now?.rewards, now?.earned], [["100 at 270000", "2400 at 150000"], 875_000n]);
  assert.equal([now?.answer?.given, now?.answer?.rewarded, now?.answer?.paid], [100n, 2_500n, 387_000n]);
});

test("the auction's price counts as what the market paid", () => {
  const policy = { pricing: "auction", floor: pricePerKwh(100_000n), cap: pricePerKwh(500_000n) } as const;
  const { rewards } = answered(5, { ...EVENING, store: [2_500, 0] }, policy);
  assert.equal(rewards, ["100 at 270000", "2400 at 50000"]);
});

for (const version of [4, 5])
  test(`under version ${version} requested energy that the home used itself is not rewarded`, () => {
    assert.equal(answered(version, { store: [2_500, 1_500] }).rewards, ["1000 at 270000"]);
    assert.equal(answered(version, { store: [2_500, 3_000] }).rewards, []);
  });

test.run();
