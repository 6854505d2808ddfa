/** Who pays the supplier, and what a household saves. @source docs/reference/protocol/tariffs.md */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encode, MAX_PRICE, MAX_WH } from "../../../../../../agent/core/codec.ts";
import {
  filteredBlockLines,
  filteredBlockOf,
} from "../../../../../../agent/core/ledger/reports/filteredBlock.ts";
import { savedBy } from "../../../../../../agent/core/ledger/reports/savings.ts";
import { openStreetHistory } from "../../../../../../agent/core/ledger/reports/streetHistory.ts";
import {
  cborCorrection,
  MAX_CORRECTION_BYTES,
} from "../../../../../../agent/core/ledger/settlement/correction.ts";
import { supplierPayerUnder } from "../../../../../../agent/core/ledger/state/policyInForce.ts";
import { balanceOf } from "../../../../../../agent/core/market/accounts.ts";
import type { GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import type { MeteringPoint } from "../../../../../../agent/core/membership/meteringPoints.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import { intervalIndex, pricePerKwh, wh } from "../../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL as FIRST,
  memberNamed,
  testContext,
} from "../../../../../support/ledger/chainBuilder.ts";
import { correctionWith } from "../../../../../support/ledger/paperSettlement.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { weeklyPolicy } from "../../../../../support/ledger/weeklyPolicy.ts";

const HOMES = weeklyPolicy(FIRST, { supplierPaidBy: "homes" });
const STREET = weeklyPolicy(FIRST);
/** dep2 buys 1 kWh from dep1 and 1 kWh from the supplier. */
const SHORT = { dep1: [1_000, 0], dep2: [0, 2_000] } as const;
/** dep1 sells 1 kWh to dep2 and feeds in 1 kWh. */
const SUNNY = { dep1: [2_000, 0], dep2: [0, 1_000] } as const;

function chainOf(policies: readonly Policy[], mode: GenesisBody["mode"] = "grid-tied"): ChainBuilder {
  return new ChainBuilder(testContext(2, { mode, policies: policies.map((policy) => signPolicy(policy)) }));
}

function balances({ context, state }: ChainBuilder): readonly bigint[] {
  const members = ["dep1", "dep2"].map((name) => memberNamed(context, name).id);
  return [...members, "supplier" as const, "carbon" as const].map((account) =>
    balanceOf(state.money, account),
  );
}

/** Returns a household's lines of the newest block, from its own part of the block only. */
function linesOf({ context, state, blocks }: ChainBuilder, name: string) {
  const keys = new Set([memberNamed(context, name).id]);
  const history = openStreetHistory(context.genesis, state);
  return filteredBlockLines(filteredBlockOf(blocks.at(-1)!.block, keys), keys, history);
}

/** Settles an interval without dep2, whose reading of 1 kWh arrives with the next block. */
function withLateKwh(chain: ChainBuilder) {
  const late = chain.readings(chain.state.nextInterval, { dep2: [0, 1_000] });
  chain.settle([{}]);
  chain.append(chain.assembleOf([[]], 0, [], late));
  return chain.blocks.at(-1)!.block.body.late[0]!.correction;
}

const payer = suite("who pays the supplier");

payer("is the street as without a tariff, if the policy says so", () => {
  for (const policy of [STREET, testPolicy(FIRST)]) {
    const chain = chainOf([policy]);
    chain.settle([SHORT]);
    // 1 kWh costs 0.30, and its 400 g of CO₂ cost 0.02. The trade costs 0.20 and a fee of 0.003.
    assert.equal(balances(chain), [200_000n, -523_000n, 300_000n, 20_000n]);
  }
});

payer("is each home, so that only trades move money and the supplier's prices are recorded", () => {
  const chain = chainOf([HOMES]);
  chain.settle([SHORT, SUNNY]);
  assert.equal(balances(chain), [400_000n, -406_000n, 0n, 0n]);
  const [short, sunny] = chain.blocks[0]!.block.body.intervals.map(({ settlement }) => settlement);
  assert.equal(short?.residuals, [{ price: 300_000n, amount: 0n, carbon: 0n }]);
  assert.equal(sunny?.residuals, [{ price: 80_000n, amount: 0n, carbon: 0n }]);
  assert.equal(sunny?.supplier, { supplierSells: 300_000n, supplierBuys: 80_000n, paidBy: "homes" });
});

payer("has no effect on an island, where energy that nobody sold is still charged", () => {
  const [homes, plain] = [HOMES, testPolicy(FIRST)].map((policy) => {
    const chain = chainOf([policy], "islanded");
    chain.settle([SHORT]);
    return [chain.blocks[0]!.block.body.intervals[0]?.settlement, withLateKwh(chain), balances(chain)];
  });
  assert.equal(homes, plain);
});

payer("is the street if it has metering points", () => {
  const { context, state } = chainOf([HOMES]);
  const roster = { ...state.roster, points: [{ name: "flat-1" } as MeteringPoint] };
  assert.is(supplierPayerUnder(context.genesis, state, HOMES), "homes");
  assert.is(supplierPayerUnder(context.genesis, { roster }, HOMES), "street");
});

payer("of late energy follows the policy of the energy's interval, not that of its block", () => {
  const changing = (first: Policy, { tariff }: typeof HOMES) =>
    chainOf([
      { ...first, to: intervalIndex(FIRST + 1) },
      weeklyPolicy(FIRST + 1, { supplierPaidBy: tariff.supplierPaidBy }, { version: 2 }),
    ]);
  const direct = changing(HOMES, STREET);
  const joint = changing(STREET, HOMES);
  const ofHome = withLateKwh(direct);
  const ofStreet = withLateKwh(joint);
  assert.equal([ofHome.isDirect, ofHome.amount, ofHome.prices.consumed], [true, 0n, 320_000n]);
  assert.equal([ofStreet.isDirect, ofStreet.amount], [undefined, -320_000n]);
  assert.equal([balances(direct)[1], balances(joint)[1]], [0n, -320_000n]);
  assert.equal(
    linesOf(direct, "dep2").map((line) => [line.direct, savedBy(line)]),
    [[-320_000n, 0n]],
  );
});

payer("leaves the largest direct correction within its size bound", () => {
  const most = wh(MAX_WH);
  const price = pricePerKwh(MAX_PRICE);
  const since = intervalIndex(Number.MAX_SAFE_INTEGER);
  const largest = correctionWith({
    generated: most,
    consumed: most,
    policyVersion: Number.MAX_SAFE_INTEGER,
    prices: { consumed: price, generated: price },
    basis: { since, met: most, apart: { generated: most, consumed: most }, overRating: most },
    isDirect: true,
  });
  assert.ok(encode(cborCorrection(largest)).length <= MAX_CORRECTION_BYTES);
});

payer.run();

const savings = suite("savings");

function savedUnder(policy: Policy, did: typeof SHORT | typeof SUNNY, name: string) {
  const chain = chainOf([policy]);
  chain.settle([did]);
  return linesOf(chain, name).map((line) => [savedBy(line), line.direct]);
}

savings("are the difference to the supplier's price, less the fee", () => {
  assert.equal(savedUnder(HOMES, SHORT, "dep2"), [
    [97_000n, undefined],
    [0n, -300_000n],
  ]);
  assert.equal(savedUnder(HOMES, SUNNY, "dep1"), [
    [120_000n, undefined],
    [0n, 80_000n],
  ]);
});

savings("count a carbon premium on the supplier's energy as a loss", () => {
  assert.equal(savedUnder(STREET, SHORT, "dep2"), [
    [97_000n, undefined],
    [-20_000n, undefined],
  ]);
});

savings("are 0 without a tariff", () => {
  assert.equal(savedUnder(testPolicy(FIRST), SHORT, "dep2"), [
    [0n, undefined],
    [0n, undefined],
  ]);
});

savings.run();
