import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Figure } from "../../bench/targets/figure.ts";
import { merged, moved, targetTable } from "../../bench/targets/table.ts";

const COST: Figure = {
  id: "P10",
  what: "cost",
  unit: "ms",
  value: 10,
  target: { atMost: 20 },
  baseline: "a",
};
const RATE: Figure = { id: "P2", what: "rate", unit: "", value: 10, target: { atLeast: 20 }, baseline: "b" };
const both = (value: number | null) => [COST, RATE].map((figure) => ({ ...figure, value }));

const test = suite("table of targets");

test("says what moved by more than a fifth, and which way", () => {
  for (const value of [8, 12, null]) assert.equal(moved(both(value), both(10)), []);
  assert.equal(moved(both(13), both(10)), ["worse: P10 cost: 10 → 13 ms", "better: P2 rate: 10 → 13"]);
});

test("keeps each column while the other is stored, and marks a miss", () => {
  const rows = merged(merged(merged([], both(5), "before"), both(10), "value"), both(null), "value");
  assert.equal(targetTable(rows, rows).split("\n").slice(2), [
    "| P2 | rate | ≥ 20 | 5 | 10 | 2.00 missed | b |",
    "| P10 | cost | ≤ 20 ms | 5 ms | 10 ms | 0.50 | a |",
  ]);
});

test.run();
