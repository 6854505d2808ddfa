import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Figure } from "../../bench/targets/figure.ts";
import { merged, moved, pageTable, targetTable, withEarlier } from "../../bench/targets/table.ts";

const COST: Figure = {
  id: "dues",
  what: "cost",
  unit: "ms",
  value: 10,
  target: { atMost: 20 },
  baseline: "a",
};
const RATE: Figure = {
  id: "round",
  what: "rate",
  unit: "",
  value: 10,
  target: { atLeast: 20 },
  baseline: "b",
};
const both = (value: number | null) => [COST, RATE].map((figure) => ({ ...figure, value }));

const test = suite("table of targets");

test("says what moved by more than a fifth, and which way", () => {
  for (const value of [8, 12, null]) assert.equal(moved(both(value), both(10)), []);
  assert.equal(moved(both(13), both(10)), ["worse: cost: 10 → 13 ms", "better: rate: 10 → 13"]);
});

test("keeps a stored figure that was not measured again, and marks a miss", () => {
  const rows = merged(merged(both(5), [RATE, COST]), both(null));
  assert.equal(targetTable(rows).split("\n").slice(2), [
    "| `dues` | cost | ≤ 20 ms | – | 10 ms | a |",
    "| `round` | rate | ≥ 20 | – | 10, **missed** | b |",
  ]);
});

test("gives the page only the comparison, the target and the result", () => {
  const ratio = { ...COST, what: "CPU time of a year, relative to a month", unit: "×" };
  assert.equal(pageTable([RATE, ratio]).split("\n").slice(2), [
    "| a year | a month | ≤ 20 × | 10 × |",
    "| rate | – | ≥ 20 | 10, **missed** |",
  ]);
});

test("shows the earlier release's figure of the same row", () => {
  const rows = withEarlier([COST], [RATE, { ...COST, value: 100 }]);
  assert.is(targetTable(rows).split("\n")[2], "| `dues` | cost | ≤ 20 ms | 100 ms | 10 ms | a |");
});

test.run();
