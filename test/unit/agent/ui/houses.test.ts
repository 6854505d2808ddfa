import { test } from "uvu";
import * as assert from "uvu/assert";
import { housesOf, rowsOf } from "../../../../agent/ui/home/charts/houses.ts";

function rows(homes: number, dso: number, pairs: readonly (readonly [number, number, number])[]) {
  const neighbours = Array.from({ length: homes - 1 }, (_, at) => ({
    name: `h${at + 2}`,
    isOnline: at + 2 !== 9,
  }));
  const trades = pairs.map(([from, to, wh]) => ({ from: `h${from}`, to: `h${to}`, wh }));
  const { large, small } = rowsOf(housesOf({ name: "h1", dso: `h${dso}`, neighbours }, trades));
  return { large: large.map(({ name }) => name).join(" "), small: small.length };
}

test("the houses of a small street keep their places, whoever trades or is the DSO", () => {
  assert.equal(rows(4, 4, [[1, 3, 50]]), { large: "h2 h1 h3 h4", small: 0 });
  assert.equal(rows(4, 1, [[4, 1, 50]]), { large: "h2 h1 h3 h4", small: 0 });
});

test("a large street shows the DSO, then the largest own trades, and then the homes that are offline", () => {
  const sales = [20, 30, 40, 50].map((home) => [1, home, home] as const);
  assert.equal(rows(60, 10, [...sales, [2, 3, 999]]), { large: "h10 h30 h1 h40 h50", small: 55 });
  assert.equal(rows(60, 10, sales.slice(0, 2)), { large: "h9 h10 h1 h20 h30", small: 55 });
});

test("a home that has traded and then left is still shown", () => {
  assert.equal(rows(2, 2, [[7, 1, 5]]), { large: "h2 h1 h7", small: 0 });
});

test.run();
