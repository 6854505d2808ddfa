/**
 * Protocol version 3, worked out from the specification. 11 kW carry 2,750 Wh in a quarter of an hour. The supplier
 * charges 320 µcoin a Wh with carbon, and pays 80.
 */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeBlock, readBlock } from "../../../../../../agent/core/ledger/blocks/block.ts";
import { encodedBlockProtocolVersion } from "../../../../../../agent/core/ledger/blocks/blockProtocolVersion.ts";
import { filteredBlockLines } from "../../../../../../agent/core/ledger/reports/filteredBlock.ts";
import {
  encodeInclusionProof,
  inclusionProofOf,
  isInclusionProofValid,
  readInclusionProof,
} from "../../../../../../agent/core/ledger/reports/inclusionProof.ts";
import { formatLineRef } from "../../../../../../agent/core/ledger/reports/lineRef.ts";
import { openStreetHistory } from "../../../../../../agent/core/ledger/reports/streetHistory.ts";
import { validateForSettlement } from "../../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { energySum } from "../../../../../../agent/core/ledger/state/memberState.ts";
import { balanceOf } from "../../../../../../agent/core/market/accounts.ts";
import { stepAt, stillDeployed } from "../../../../../../agent/core/market/policy.ts";
import { policiesOver } from "../../../../../../agent/core/market/runOn.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import type { GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import type { MeterRole } from "../../../../../../agent/core/membership/meterRoles.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import type { Measured } from "../../../../../../agent/core/metering/reading.ts";
import { intervalIndex, pricePerKwh, wh } from "../../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  measured,
  measuredFrom,
  memberNamed,
  testContext,
  testReading,
} from "../../../../../support/ledger/chainBuilder.ts";
import { appendValidated, outcomeOf } from "../../../../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy, testStep } from "../../../../../support/ledger/testPolicy.ts";
import { propertySeed } from "../../../../../support/runner/propertySeed.ts";
import { type Flows, MeteredStreet } from "../../../../../support/streets/meteredStreet.ts";

const test = suite("late and unusual energy");
const SOLAR = ["generation", "consumption"] as const;
const at = (steps: number) => intervalIndex(FIRST_INTERVAL + steps);
const under = (changes: Partial<Policy> = {}) => ({
  policies: [signPolicy(testPolicy(FIRST_INTERVAL, changes))],
});
const chainOf = (changes: Partial<Policy> = {}) =>
  new ChainBuilder(testContext(2, { mode: "grid-tied", ...under(changes) }));
const idIn = (chain: ChainBuilder, name = "dep1") => memberNamed(chain.context, name).id;
const coinsIn = (chain: ChainBuilder, name = "dep1") =>
  Number(balanceOf(chain.state.money, idIn(chain, name)));

/** Returns the home's balance after these intervals, when its gateway is off in all but the first and the last. */
async function afterOutage(
  roles: readonly MeterRole[],
  flows: readonly Flows[],
  changes: Partial<GenesisBody> = {},
  isOff = true,
) {
  const street = await new MeteredStreet({ a: roles }, changes).start();
  for (const [index, a] of flows.entries()) {
    if (isOff && index === 1) street.switchOff("a");
    if (isOff && index === flows.length - 2) street.switchOn("a");
    await street.pass(1, { a });
  }
  await street.pass(1);
  return street.standing("a").coins;
}
const times = (count: number, flows: Flows) => Array.from({ length: count }, () => flows);

for (const [did, coins, seen] of [
  [[0, 2_750], -880_000, undefined],
  [[0, 2_751], -880_320, [1n, 0n, 0n]],
  [[0, 25_000], -8_000_000, [22_250n, 0n, 0n]],
  [[0, 4_000_000], -880_000, [0n, 0n, 3_997_250n]],
  [[2_751, 0], 220_000, [0n, 1n, 0n]],
  [[4_000, 3_000], 80_000, undefined],
  [[4_000_000, 100], -32_000, [0n, 4_000_000n, 0n]],
] as const)
  test(`${did[0]} Wh generated and ${did[1]} consumed come to ${coins}, in time and late`, () => {
    const timely = chainOf();
    const late = chainOf();
    appendValidated(timely, timely.assemble([{ dep1: did }]));
    late.settle([{}]);
    appendValidated(late, late.assembleOf([[]], 0, [], late.readings(at(0), { dep1: did })));
    assert.equal([coinsIn(timely), coinsIn(late)], [coins, coins]);
    const basis = timely.blocks[0]?.block.body.intervals[0]?.adjustments?.[0]?.basis;
    assert.equal(basis && [basis.overRating, basis.apart.generated, basis.apart.consumed], seen);
    const { totals } = timely.state.members.get(idIn(timely))!;
    assert.equal(Object.values(energySum(totals, totals.quarantined)), did.map(BigInt));
  });

test("an adjustment is a statement line that a stored inclusion proof proves, and is not sent to older releases", () => {
  const chain = chainOf();
  const { block } = chain.assemble([{ dep1: [0, 3_000], dep2: [0, 3_000] }]);
  const keys = new Set([chain.context.roster.members[1]!.id]);
  const kept = readInclusionProof(encodeInclusionProof(inclusionProofOf(block, keys)));
  assert.ok(kept.kind === "accept" && isInclusionProofValid(kept.value));
  const line = filteredBlockLines(kept.value, keys, openStreetHistory(chain.context.genesis, chain.state)).at(
    -1,
  )!;
  assert.equal([line.kind, formatLineRef(line.ref)], ["beyond-rating", "1-1000-a1"]);
  const body = { ...block.body, intervals: block.body.intervals.map(({ disclosure: _, ...older }) => older) };
  assert.is(encodedBlockProtocolVersion(encodeBlock({ body, header: { ...block.header, rules: 2 } })), 3);
});

test("a block that adjusts more than its reading states is refused without an exception", () => {
  const { block } = chainOf().assemble([{ dep1: [0, 3_000] }]);
  const intervals = block.body.intervals.map((one) => ({
    ...one,
    adjustments: [{ ...one.adjustments![0]!, generated: wh(1n) }],
  }));
  assert.is(
    outcomeOf(readBlock(encodeBlock({ ...block, body: { ...block.body, intervals } }))),
    "reject BAD_SHAPE",
  );
});

for (const [what, roles, flows] of [
  ["own use", SOLAR, [500, 100]],
  ["what never passed the grid meter", ["generation", "grid"], [500, [0, 400]]],
  ["what a meter counts in on one phase and out on another", ["grid"], [[100, 500]]],
] as const)
  test(`three hours without the gateway do not charge ${what}`, async () => {
    assert.is(await afterOutage(roles, times(14, flows)), 14 * 400 * 80);
    const before = await afterOutage(roles, times(14, flows), { contracts: contractsOf(2) });
    assert.is(before, 14 * 400 * 80 - 1_200 * 240);
  });

test("the grid cannot be used as a free battery, within a day or across days", async () => {
  const toDusk = [...times(6, [1_000, 100]), ...times(6, [0, 900])];
  const overNight = [...times(3, [1_000, 100]), ...times(21, [0, 100]), ...times(3, [1_000, 100])];
  for (const flows of [toDusk, overNight])
    assert.ok((await afterOutage(SOLAR, flows)) < (await afterOutage(SOLAR, flows, {}, false)));
});

test("netting gains at most the own use at the ends of a gap, and nothing with nettingHours 0", async () => {
  const inTurns = [
    [100, 100],
    [1_000, 0],
    [0, 1_000],
    [100, 100],
  ];
  const timely = await afterOutage(SOLAR, inTurns, {}, false);
  assert.is((await afterOutage(SOLAR, inTurns)) - timely, 2 * 100 * 240);
  assert.is(await afterOutage(SOLAR, inTurns, under({ nettingHours: 0 })), timely);
});

test("being late never pays while own use is no less than at one end, at prices of either sign", async () => {
  const price = fc.integer({ min: -200, max: 400 }).map((milli) => BigInt(milli * 1_000));
  const step = fc.tuple(
    fc.nat(2_000),
    fc.nat(2_000),
    fc.record({ supplierSells: price, supplierBuys: price }),
  );
  await fc.assert(
    fc.property(fc.nat(500), fc.array(step, { minLength: 3, maxLength: 6 }), async (base, steps) => {
      const terms = under({ prices: steps.map(([, , prices], index) => testStep(at(index), prices)) });
      const flows = [[base, base], ...steps.map(([made, used]) => [base + made, base + used])];
      return (await afterOutage(SOLAR, flows, terms)) <= (await afterOutage(SOLAR, flows, terms, false));
    }),
    { numRuns: 30, seed: propertySeed("late energy") },
  );
});

test("on an island, excess that nobody wanted earns nothing by being late", async () => {
  assert.is(await afterOutage(SOLAR, times(4, [500, 0]), { mode: "islanded" }), 0);
});

test("registers from an old backup or a wrong clock are not paid a second time", () => {
  const chain = chainOf();
  chain.settle([{ dep1: [1_000, 0] }, {}, {}]);
  const old = measured([0, 0]);
  const unread = { ...old, meters: old.meters.map((meter) => ({ ...meter, resolutionMilliWh: 0 })) };
  const judged = (content: Measured, sequence: number, interval = at(3)) =>
    outcomeOf(
      validateForSettlement(
        chain.context,
        chain.state,
        testReading(chain.context, "dep1", content, { interval, sequence }),
      ),
    );
  assert.equal(
    [judged(old, 2), judged(old, 1), judged(unread, 2)],
    ["accept", "ignore READING_REGISTERS", "ignore READING_REGISTERS"],
  );
  chain.settle([{ dep1: [0, 0] }]);
  assert.is(judged(measuredFrom([124_456n, 123_456n], [1, 0]), 9, at(1)), "ignore READING_REGISTERS");
});

test("below zero the seller pays and the buyer is paid, and no rounding favours either", () => {
  const prices = [testStep(at(0), { trade: -20_001n, supplierBuys: -50_000n })];
  const chain = chainOf({ prices, floor: pricePerKwh(-50_000n) });
  appendValidated(chain, chain.assemble([{ dep1: [1_100, 0], dep2: [0, 100] }]));
  assert.equal([coinsIn(chain), coinsIn(chain, "dep2")], [-2_001 - 50_000, 2_000 - 300]);
  assert.is(balanceOf(chain.state.money, "rounding"), 1n);
});

for (const [afterEnd, coins] of [
  [undefined, -320_000],
  ["last-price", -520_000],
  ["free", 0],
] as const)
  test(`a kWh after the end of a policy with afterEnd ${afterEnd} comes to ${coins}`, () => {
    const prices = [testStep(at(0)), testStep(at(1), { supplierSells: 500_000n })];
    const chain = chainOf({ to: at(2), prices, ...(afterEnd && { afterEnd }) });
    appendValidated(chain, chain.assemble([{}, {}, { dep1: [0, 1_000] }]));
    assert.is(coinsIn(chain), coins);
  });

test("an ended policy repeats its last week for months, and is kept until the next one begins", () => {
  const prices = Array.from({ length: 10 }, (_, day) =>
    testStep(at(96 * day), { supplierBuys: BigInt(day) }),
  );
  const deployed = [testPolicy(at(0), { to: at(960), prices }), testPolicy(at(96_000), { version: 2 })].map(
    (policy) => signPolicy(policy),
  );
  const priceOn = (day: number) =>
    stepAt(policiesOver(deployed, at(96 * day), at(96 * day), 900_000)[0]!, at(96 * day)).supplierBuys;
  assert.equal([9, 10, 16, 17, 710, 1_000].map(priceOn), [9n, 3n, 9n, 3n, 3n, 80_000n]);
  assert.equal(
    [true, false].map((doRunOn) => stillDeployed(deployed, at(9_000), doRunOn).length),
    [2, 1],
  );
});

test.run();
