/** Who buys which fuel from whom when an interval is traded by lots, and the order of fuels under a mix. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_WH } from "../../../../../agent/core/codec.ts";
import { mixOrder, tallied } from "../../../../../agent/core/grid/mix.ts";
import type { Restriction } from "../../../../../agent/core/grid/restriction.ts";
import { type LotRules, needsLots, tradeLots } from "../../../../../agent/core/grid/tradeLots.ts";
import type { BalanceInput } from "../../../../../agent/core/market/balance.ts";
import type { Provenance } from "../../../../../agent/core/market/provenance.ts";
import type { TradeInput } from "../../../../../agent/core/market/tradeInterval.ts";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import type { Fuel } from "../../../../../agent/core/membership/meterRoles.ts";
import { testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { balanceInput, bidOf, fuelsOf, mixWanting } from "../../../../support/market/paperMarket.ts";
import { A, B, C, D, inWh, perKwh } from "../../../../support/market/plainFigures.ts";

const test = suite("who gets which lot");
const NO_RULES: LotRules = {
  split: null,
  critical: new Set(),
  conditions: new Map(),
  mix: null,
  last: new Set(),
};
const AUCTION = testPolicy(0, { pricing: "auction" });
const ISLAND = { mode: "islanded", physicalFlows: true } as const;
type Home = number | Partial<Record<Provenance, number>>;
type Terms = Partial<Pick<TradeInput, "policy" | "bids">> & { readonly street?: Partial<BalanceInput> };

/**
 * Trades one interval. Each home is given as a negative deficit or as its excess by fuel. A is in the north, and the
 * others are in the south.
 */
function trade(homes: readonly Home[], rules: Partial<LotRules> = {}, { street, ...terms }: Terms = {}) {
  const nets = homes.map((home) =>
    typeof home === "number" ? home : Object.values(home).reduce((sum, amount) => sum + amount),
  );
  const input = balanceInput(nets, { mode: "grid-tied", ...street });
  const sources = new Map(
    homes.map((home, index) => [
      input.tieOrder[index]!,
      { area: index === 0 ? "north" : "south", generated: fuelsOf(typeof home === "number" ? {} : home) },
    ]),
  );
  const { outcome, price, fuels } = tradeLots(
    { input, policy: testPolicy(0), bids: [], sources, ...terms },
    { ...NO_RULES, ...rules },
  );
  const name = (member: MemberId) => "ABCD"[input.tieOrder.indexOf(member)];
  const trades = outcome.trades.map(
    ({ from, to, wh }, index) =>
      `${name(from)}${name(to)} ${wh} ${fuels[index]?.map(([fuel]) => fuel).join("+")}`,
  );
  return [...trades, ...(price === undefined ? [] : [`at ${price}`])].join(", ");
}
const only = (fuels: readonly Fuel[], area: string | null = null): Restriction => ({ fuels, area });
const conditions = (ofC: Restriction, ofD?: Restriction) => ({
  conditions: new Map([[C, ofC], ...(ofD === undefined ? [] : [[D, ofD] as const])]),
});
/** The limits of A and B as sellers and of C and D as buyers, in thousandths of a coin. */
const limits = (...thousandths: number[]): Terms => ({
  policy: AUCTION,
  bids: thousandths.map((limit, index) => ({
    member: [A, B, C, D][index]!,
    bid: bidOf(index < 2 ? "sell" : "buy", { limit: perKwh(limit * 1_000) }),
  })),
});
const EVEN: readonly Home[] = [{ solar: 10 }, { wind: 10 }, -10, -10];

test("any one of the rules asks for lots, but a pro-rata split does not", () => {
  const asking: Partial<LotRules>[] = [
    { split: "equal" },
    { critical: new Set([A]) },
    conditions(only(["wind"])),
    { mix: mixWanting() },
    { last: new Set([A]) },
  ];
  for (const rules of asking) assert.ok(needsLots({ ...NO_RULES, ...rules }));
  assert.not.ok(needsLots({ ...NO_RULES, split: "pro-rata" }));
});

test("critical buyers are served first, those beyond their credit last, and the others by the street's split", () => {
  const homes = [{ solar: 20 }, -10, -30];
  assert.is(trade(homes), "AB 5 solar, AC 15 solar");
  assert.is(trade(homes, { split: "equal" }), "AB 10 solar, AC 10 solar");
  assert.is(trade(homes, { critical: new Set([C]) }), "AC 20 solar");
  assert.is(trade(homes, { last: new Set([B]) }), "AC 20 solar");
});

test("a mix splits equally only where the supplier's energy is fossil and the street has chosen no split", () => {
  const homes = [{ solar: 20 }, -10, -30];
  const mix = mixWanting();
  assert.is(trade(homes, { mix }), "AB 10 solar, AC 10 solar");
  for (const terms of [
    { street: ISLAND },
    { policy: null },
    { policy: testPolicy(0, { supplierFuel: "wind" }) },
  ])
    assert.is(trade(homes, { mix }, terms), "AB 5 solar, AC 15 solar");
  assert.is(trade(homes, { mix, split: "pro-rata" }), "AB 5 solar, AC 15 solar");
});

test("sellers share the demand as sellers, whatever their number of fuels, and a mix sells its first fuel first", () => {
  const homes = [{ solar: 15, wind: 15 }, { solar: 10 }, -20];
  assert.is(trade(homes), "AC 15 solar+wind, BC 5 solar");
  assert.is(trade(homes, { split: "equal" }), "AC 10 solar+wind, BC 10 solar");
  assert.is(trade(homes, { mix: mixWanting("wind") }), "AC 18 solar+wind, BC 2 solar");
});

test("a buyer with a source restriction gets a share only of the energy that meets it", () => {
  // C counts with the 10 Wh of wind, so the 40 Wh are split 10 to 60.
  assert.is(
    trade([{ solar: 30 }, { wind: 10 }, -20, -60], conditions(only(["wind"]))),
    "BC 6 wind, AD 30 solar, BD 4 wind",
  );
  assert.is(
    trade([{ solar: 30 }, { wind: 10 }, -20, -5], conditions(only([], "south"))),
    "BC 10 wind, AD 5 solar",
  );
});

test("on an island a buyer with a source restriction chooses first, and buys the rest of its share from the others", () => {
  assert.is(
    trade([{ solar: 36 }, { wind: 4 }, -20, -60], conditions(only(["wind"])), { street: ISLAND }),
    "BC 4 wind, AC 6 solar, AD 30 solar",
  );
});

test("the narrower source restriction chooses first, but after a critical buyer", () => {
  const homes = [{ wind: 10 }, { solar: 10 }, -10, -10];
  const wide = only(["solar", "wind"]);
  const narrow = only(["wind"]);
  assert.is(trade(homes, conditions(wide, narrow)), "AD 10 wind, BC 10 solar");
  assert.is(trade(homes, conditions(only([], "north"), wide)), "AD 10 wind");
  assert.is(trade(homes, conditions(narrow, only(["wind"], "north"))), "AD 10 wind");
  assert.is(trade(homes, { ...conditions(narrow, wide), critical: new Set([D]) }), "AD 10 wind");
});

test("in an auction only the limits that meet the price trade, and under a schedule limits do not count", () => {
  assert.is(
    trade([{ solar: 10 }, { wind: 10 }, -15, -10], {}, limits(100, 300, 200, 60)),
    "AC 10 solar, at 150000",
  );
  assert.is(
    trade([{ solar: 15 }, { wind: 10 }, -10, -10], {}, limits(100, 300, 200, 60)),
    "AC 10 solar, at 150000",
  );
  assert.is(trade(EVEN, {}, limits(200, 200, 200, 200)), "AC 10 solar, BD 10 wind, at 200000");
  assert.is(trade(EVEN, {}, limits(300, 300, 100, 100)), "at null");
  assert.is(
    trade(EVEN, {}, { ...limits(300, 300, 100, 100), policy: testPolicy(0) }),
    "AC 10 solar, BD 10 wind",
  );
});

test("better limits are served first", () => {
  assert.is(
    trade([{ solar: 10 }, { wind: 10 }, -15], {}, limits(200, 100, 200)),
    "BC 10 wind, AC 5 solar, at 200000",
  );
  assert.is(
    trade([{ solar: 15 }, 0, -10, -10], {}, limits(200, 200, 200, 300)),
    "AC 5 solar, AD 10 solar, at 200000",
  );
});

test("a seller above the cap and a buyer below the floor take no part, and other limits count as the bound", () => {
  assert.is(trade(EVEN, {}, limits(400, 401, 500, 600)), "AC 5 solar, AD 5 solar, at 400000");
  assert.is(trade(EVEN, {}, limits(10, 20, 50, 49)), "AC 5 solar, BC 5 wind, at 50000");
  assert.is(trade(EVEN, {}, limits()), "AC 10 solar, BD 10 wind, at 225000");
});

test("an auction in which source restrictions leave no trade has no price", () => {
  assert.is(
    trade([{ solar: 10 }, { wind: 10 }, -10], conditions(only(["wind"])), limits(100, 300, 200)),
    "at null",
  );
});

test("a buyer with a preference chooses first in an auction and under a fuel mix, but not otherwise", () => {
  const wishing = (fuel: Fuel | null, area: string | null) => ({
    bids: [{ member: D, bid: bidOf("buy", { wish: { fuel, area } }) }],
  });
  assert.is(
    trade(EVEN, {}, { ...wishing("solar", null), policy: AUCTION }),
    "AD 10 solar, BC 10 wind, at 225000",
  );
  assert.is(trade(EVEN, { mix: mixWanting("solar") }, wishing("wind", null)), "BD 10 wind, AC 10 solar");
  assert.is(trade(EVEN, { mix: mixWanting("wind") }, wishing(null, "north")), "AD 10 solar, BC 10 wind");
  assert.is(trade(EVEN, {}, wishing("solar", null)), "AC 10 solar, BD 10 wind");
});

test("under a mix fossil energy goes to the largest deficit first, and to critical buyers last", () => {
  const homes = [{ solar: 10 }, { diesel: 10 }, -8, -12];
  const mix = mixWanting("solar");
  assert.is(trade(homes, { mix }), "BD 10 diesel, AC 8 solar, AD 2 solar");
  assert.is(trade(homes, { mix, critical: new Set([D]) }), "BC 8 diesel, BD 2 diesel, AD 10 solar");
  assert.is(trade(homes), "AC 8 solar, AD 2 solar, BD 10 diesel");
});

const TARGET = testPolicy(0, {
  reachMix: true,
  mixTarget: [
    ["solar", 500],
    ["wind", 300],
    ["diesel", 200],
  ],
});
const tally = (amounts: Partial<Record<Provenance, number>>, policyVersion = 1) => ({
  policyVersion,
  fuels: fuelsOf(amounts),
});

test("a mix wants the fuel first that is furthest behind, and a fossil fuel last unless it is behind", () => {
  const order = (amounts: Partial<Record<Provenance, number>>) => {
    const { fuels, behind } = mixOrder(TARGET, tally(amounts))!;
    return [fuels.filter((fuel) => ["solar", "wind", "diesel"].includes(fuel)), [...behind].sort()];
  };
  assert.equal(order({ solar: 80, wind: 10, diesel: 10 }), [
    ["wind", "diesel", "solar"],
    ["diesel", "wind"],
  ]);
  assert.equal(order({ solar: 70, wind: 10, diesel: 20 }), [["wind", "solar", "diesel"], ["wind"]]);
  assert.equal(order({ solar: 5_000, wind: 3_001, diesel: 1_999 }), [
    ["diesel", "solar", "wind"],
    ["diesel"],
  ]);
  assert.equal([mixOrder(testPolicy(0), null), mixOrder(null, null)], [null, null]);
});

test("the tally adds up the intervals of one policy, within what a block can hold", () => {
  const more = fuelsOf({ solar: 2, wind: 3 });
  assert.equal(tallied(TARGET, tally({ solar: 5 }), more), tally({ solar: 7, wind: 3 }));
  assert.equal(tallied(TARGET, tally({ solar: 5 }, 0), more), tally({ solar: 2, wind: 3 }));
  assert.equal(tallied(TARGET, { policyVersion: 1, fuels: [["solar", inWh(MAX_WH)]] }, more)?.fuels[0], [
    "solar",
    MAX_WH,
  ]);
  assert.is(tallied(testPolicy(0), tally({ solar: 5 }), more), null);
});

test.run();
