/** On an island every Wh that was drawn is paid, whatever the members bid or restrict. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { statementLines } from "../../../../../agent/core/ledger/reports/statementLine.ts";
import { balanceOf } from "../../../../../agent/core/market/accounts.ts";
import { maxOf } from "../../../../../agent/core/market/curtail.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import { microCoins, pricePerKwh } from "../../../../../agent/core/units.ts";
import type { Did } from "../../../../support/ledger/chainBuilder.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";

const test = suite("an island pays for what was drawn");
const HOMES = { roof: "solar", mill: "wind", plain: "solar", picky: "solar" } as const;
const AUCTION = { pricing: "auction", floor: pricePerKwh(100_000n), cap: pricePerKwh(400_000n) } as const;
const ENOUGH = { roof: [2_000, 0], plain: [0, 1_000], picky: [0, 1_000] } as const;
const SHORTAGE = { ...ENOUGH, roof: [1_000, 0] } as const;

/** Neighbours pay 0.200 and a fee of 0.003 for a kWh; the supplier's price is 0.300. */
function island(version: number, policy: Partial<Policy> = {}): GridStreet {
  return new GridStreet(HOMES, policy, { mode: "islanded", contracts: contractsOf(version) });
}

/** Returns the thousandths of a coin that roof, mill, plain and picky gain in one interval, and its orders. */
function outcomeOf(street: GridStreet, did: Readonly<Record<string, Did>>) {
  street.pass();
  const before = street.chain.state.money;
  const { orders } = street.pass(did).outcome;
  const gain = (name: string) =>
    balanceOf(street.chain.state.money, street.idOf(name)) - balanceOf(before, street.idOf(name));
  return {
    gains: Object.keys(HOMES).map((name) => Number(gain(name)) / 1_000),
    orders: orders.map((order) => `${street.nameOf(order.member)} ${maxOf(order)}`).sort(),
  };
}

test("a source restriction that nobody meets makes energy free under version 4, and changes nothing under version 5", () => {
  const [old, now] = [4, 5].map((version) => outcomeOf(island(version).condition("picky", ["wind"]), ENOUGH));
  assert.equal(old, { gains: [200, 0, -203, 0], orders: ["picky 0"] });
  assert.equal(now, { gains: [400, 0, -203, -203], orders: [] });
});

test("a buyer with a source restriction chooses first, and pays the other sellers for the rest", () => {
  const street = island(5).condition("picky", ["wind"]);
  street.pass();
  const { outcome, grid } = street.pass({ ...ENOUGH, mill: [300, 0] });
  const trades = outcome.trades.map(
    ({ from, to, wh }) => `${street.nameOf(from)} ${street.nameOf(to)} ${wh}`,
  );
  assert.equal(trades.sort(), ["mill picky 300", "roof picky 700", "roof plain 1000"]);
  assert.equal(grid?.conditions, [{ member: street.idOf("picky"), met: 300n, rest: 700n }]);
});

test("in a shortage a buyer with a source restriction pays and is curtailed like its neighbour", () => {
  const street = island(5).condition("picky", ["wind"]);
  assert.equal(outcomeOf(street, SHORTAGE), {
    gains: [200, 0, -203, -203],
    orders: ["picky 500", "plain 500"],
  });
  const lines = statementLines(street.chain.blocks.at(-1)!.block, new Set([street.idOf("picky")]));
  assert.equal(
    lines.map(({ kind, received, isRestOfCondition }) => [kind, received, isRestOfCondition]),
    [
      ["bought", 500n, undefined],
      ["imbalance", 500n, undefined],
    ],
  );
});

for (const [what, limit, capWh] of [
  ["low limit", 0, 5_000],
  ["small cap", 400_000, 1],
] as const)
  test(`a buyer's ${what} moves neither the price nor its bill`, () => {
    const bidding = (version: number) => island(version, AUCTION).bid("picky", "buy", limit, capWh);
    assert.ok(outcomeOf(bidding(4), ENOUGH).gains[3]! > -1);
    assert.equal(outcomeOf(bidding(5), ENOUGH), { gains: [500, 0, -253, -253], orders: [] });
    assert.equal(outcomeOf(bidding(5), SHORTAGE).gains, [250, 0, -253, -253]);
  });

test("a seller's limit above the cap counts as the cap, and orders nobody to use less", () => {
  const [old, now] = [4, 5].map((version) =>
    outcomeOf(island(version, AUCTION).bid("roof", "sell", 900_000, 5_000), ENOUGH),
  );
  assert.equal(old, { gains: [0, 0, 0, 0], orders: ["picky 0", "plain 0"] });
  assert.equal(now, { gains: [800, 0, -403, -403], orders: [] });
});

test("a seller's cap in Wh holds nothing back, and its limit still puts it behind a cheaper seller", () => {
  const street = island(5, AUCTION).bid("roof", "sell", 300_000, 1);
  assert.equal(outcomeOf(street, { ...ENOUGH, mill: [1_000, 0] }), {
    gains: [350, 350, -353, -353],
    orders: [],
  });
});

test("a member beyond its credit limit pays the supplier's price, and the seller gets the usual one", () => {
  const [old, now] = [4, 5].map((version) => outcomeOf(inDebt(version), ENOUGH));
  assert.equal(old, { gains: [200, 0, -203, -300], orders: [] });
  assert.equal(now, { gains: [400, 0, -203, -300], orders: [] });
});

test("in a shortage a member beyond its credit limit is served last and curtailed first", () => {
  assert.equal(outcomeOf(inDebt(5), { ...ENOUGH, roof: [1_400, 0] }), {
    gains: [280, 0, -203, -300],
    orders: ["picky 400"],
  });
});

test("debt is no discount where the supplier's price is below the neighbours'", () => {
  const street = inDebt(5, { ...AUCTION, floor: pricePerKwh(400_000n) });
  assert.equal(outcomeOf(street, SHORTAGE).gains, [400, 0, -403, -403]);
});

test("energy from a silent seller costs the usual price, which the imbalance account receives", () => {
  const silent = { ...ENOUGH, roof: "silent" } as const;
  assert.equal(outcomeOf(island(4), silent).gains, [0, 0, 0, 0]);
  assert.equal(outcomeOf(island(5, AUCTION), silent).gains, [0, 0, -253, -253]);
  const street = island(5);
  assert.equal(outcomeOf(street, silent).gains, [0, 0, -203, -203]);
  assert.is(balanceOf(street.chain.state.money, "imbalance"), 406_000n);
});

function inDebt(version: number, policy: Partial<Policy> = {}): GridStreet {
  const street = island(version, { ...policy, creditLimit: microCoins(100_000n) });
  street.pass({ roof: [1_000, 0], picky: [0, 1_000] });
  return street;
}

test.run();
