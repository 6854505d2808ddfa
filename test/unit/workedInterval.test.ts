/** The market computes the figures of the worked example in docs/concepts/how-it-works.md. */
import { readFileSync } from "node:fs";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { balance } from "../../agent/core/market/balance.ts";
import { postingsOf, settle } from "../../agent/core/market/settle.ts";
import { intervalIndex, pricePerKwh } from "../../agent/core/units.ts";
import { testPolicy, testStep } from "../support/ledger/testPolicy.ts";
import { measured, testMember } from "../support/market/marketCases.ts";

const PAGE = readFileSync(new URL("../../docs/concepts/how-it-works.md", import.meta.url), "utf8");

test("the trades and amounts of the worked interval follow from its readings", () => {
  const rows = [...PAGE.matchAll(/^\| oak-\d \|(.*)\|$/gm)].map(([, cells]) => cells!.split("|").map(Number));
  const readings = rows.slice(0, 4);
  const results = rows.slice(4);
  const members = readings.map((_, place) => testMember(place));
  const outcome = balance({
    interval: intervalIndex(7),
    mode: "grid-tied",
    positions: readings.map(([made, used], place) => measured(members[place]!, BigInt(made!), BigInt(used!))),
    missing: [],
    tieOrder: members,
    standingOrders: [],
    feedInLimit: null,
    ineligible: new Set(),
  });
  const prices = [testStep(0, { trade: 180_000n, supplierSells: 300_000n, supplierBuys: 80_000n })];
  const policy = testPolicy(0, { prices, fee: pricePerKwh(10_000n) });
  const postings = postingsOf(outcome, settle({ outcome, policy, ineligible: [] })!);
  const sum = (values: readonly bigint[]) => Number(values.reduce((all, one) => all + one, 0n));
  const computed = members.map((member, place) => {
    const position = readings[place]![2]!;
    const traded = sum(
      outcome.trades.map(({ from, to, wh }) => (from === member ? wh : to === member ? -wh : 0n)),
    );
    const amount = sum(postings.filter(({ account }) => account === member).map(({ amount }) => amount));
    return [traded, position - traded, amount / 1e6, (position * (position > 0 ? 80 : 300)) / 1e6];
  });
  assert.is(computed.length, 4);
  assert.equal(results, computed);
});

test.run();
