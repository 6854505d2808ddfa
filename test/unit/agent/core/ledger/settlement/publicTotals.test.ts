/** What a block discloses to outsiders. Each case has one set of fewer than five households. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { publicTotalsOf } from "../../../../../../agent/core/ledger/settlement/publicTotals.ts";
import { changeLeaf } from "../../../../../../agent/core/ledger/state/governance.ts";
import { pathIn } from "../../../../../../agent/core/ledger/state/merkle.ts";
import { stateTree } from "../../../../../../agent/core/ledger/state/state.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import type { Fuel } from "../../../../../../agent/core/membership/meterRoles.ts";
import { blockTotalsOf, exposedMembers } from "../../../../../../agent/core/region/blockTotals.ts";
import { publicKeyOf } from "../../../../../support/ledger/fixtureSignatures.ts";
import { GridStreet } from "../../../../../support/ledger/gridStreet.ts";
import { secretKeyOf } from "../../../../../support/streets/memoryStreet.ts";

type Energy = readonly [number, number];
const times = <Item>(count: number, item: Item): Item[] => Array(count).fill(item);
const byName = <Item>(items: readonly Item[]) =>
  Object.fromEntries(items.map((item, place) => [`dep${place + 1}`, item]));
const SELLER: Energy = [900, 100];
const BUYER: Energy = [0, 200];

function shownOf(energies: readonly Energy[], fuels: readonly Fuel[] = times(energies.length, "solar")) {
  return publicTotalsOf(new GridStreet(byName(fuels)).pass(byName(energies)))!;
}

test("five sellers and five buyers show all their energies", () => {
  const { totals, terms } = shownOf([...times(5, SELLER), ...times(5, BUYER)]);
  assert.equal(
    [totals.generated, totals.consumed, totals.traded, totals.fedIn],
    [4_500n, 1_500n, 1_000n, 3_000n],
  );
  assert.equal(terms.hidden, ["orders", "compliance"]);
});

test("one producer shows only the feed-in, with the street's sole fuel", () => {
  const { totals } = shownOf([SELLER, ...times<Energy>(5, [0, 100])]);
  assert.equal([totals.generated, totals.consumed, totals.traded, totals.price], [300n, 0n, 0n, null]);
  assert.equal([totals.fedIn, totals.fuels], [300n, [["solar", 300n]]]);
});

test("four buyers hide the trade, but not the generation", () => {
  const { totals } = shownOf([...times(5, SELLER), ...times(4, BUYER)]);
  assert.equal([totals.generated, totals.traded, totals.fuels], [4_500n, 0n, [["solar", 3_200n]]]);
});

test("five producers of which only one uses energy hide the generation", () => {
  const { totals } = shownOf([SELLER, ...times<Energy>(4, [900, 0]), ...times(5, BUYER)]);
  assert.equal([totals.generated, totals.consumed], [4_400n, 1_000n]);
});

test("one generator of another fuel hides the fuels, also while it is idle", () => {
  for (const last of [SELLER, BUYER]) {
    const { totals } = shownOf(
      [...times(5, SELLER), ...times(5, BUYER), last],
      [...times<Fuel>(10, "solar"), "diesel"],
    );
    assert.equal(totals.fuels, [["undeclared", totals.traded + totals.fedIn]]);
  }
});

test("one order that keeps an earlier amount hides the curtailed energy, which would give that home's load", () => {
  const street = new GridStreet(byName(times<Fuel>(6, "solar")), { feedInLimit: 1_000n as never });
  const hidesOrders = (step: number, load: number) => {
    const energies = byName<Energy>([...times<Energy>(5, [1_200 + 90 * step, 80]), [1_500, load]]);
    return publicTotalsOf(street.pass(energies))!.terms.hidden.includes("orders");
  };
  assert.equal([hidesOrders(0, 100), hidesOrders(1, 100), hidesOrders(2, 437)], [false, false, true]);
});

test("one battery hides the rewards and a partial promise, and the prices of a deficit are shown", () => {
  const street = new GridStreet(byName<Fuel>(["battery", ...times<Fuel>(5, "solar")]));
  street.word({ kind: "supplier", key: publicKeyOf(secretKeyOf("supplier")) }).pass();
  street.offer("dep1", "discharge", { wh: 600, price: 300_000 });
  street.supply(4, 9, 2_000, 280_000n, 120_000n).call(4, 9, 2_000).pass();
  assert.equal(street.refusals, [null, null, null]);
  const resting = byName<Energy>([[0, 0], ...times<Energy>(5, [0, 20])]);
  for (let interval = 0; interval < 3; interval++) street.pass(resting);
  const settled = street.pass({ ...resting, dep1: [600, 0] });
  const { answer, terms } = publicTotalsOf(settled)!;
  assert.ok(settled.grid!.answer!.paid > 0n && settled.grid!.answer!.promised === 500n);
  assert.equal([answer!.given, answer!.paid, answer!.promised], [500n, 0n, null]);
  assert.equal(terms.tariff, { supplierSells: 280_000n, supplierBuys: 120_000n });
});

test("an older block is uploaded at night, and by day only if every exposed home agrees", () => {
  const street = new GridStreet(byName(times<Fuel>(6, "solar")), {}, { contracts: contractsOf(5) });
  for (const first of [BUYER, SELLER]) street.pass(byName([first, ...times(5, BUYER)]));
  const [night, day] = street.chain.blocks.map(({ block }) => block);
  const { roster } = street.chain.context;
  assert.equal([exposedMembers(night!, roster), exposedMembers(day!, roster)], [[], [street.idOf("dep1")]]);
  const isSent = (block: typeof day, ...names: string[]) =>
    blockTotalsOf(block!, roster, new Set(names.map((name) => street.idOf(name)))).proof !== null;
  assert.equal(
    [isSent(night), isSent(day), isSent(day, "dep2"), isSent(day, "dep1")],
    [true, false, false, true],
  );
});

test("from version 6, the path of a roster change is one hash, which depends on the readings' signatures", () => {
  const pathOf = (version: number, salt?: string) => {
    const street = new GridStreet(byName(times<Fuel>(6, "solar")), {}, { contracts: contractsOf(version) });
    street.pass(byName([SELLER, ...times(4, BUYER)]));
    const state = { ...street.chain.state, ...(salt && { salt: salt as never }) };
    return pathIn(stateTree(state), changeLeaf(state))!;
  };
  assert.ok(pathOf(5).length > 1);
  assert.is(pathOf(6).length, 1);
  assert.not.equal(pathOf(6), pathOf(6, "00".repeat(32)));
});

test.run();
