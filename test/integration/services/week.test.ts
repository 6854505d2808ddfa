import { suite } from "uvu";
import * as assert from "uvu/assert";
import { HOMES, week } from "../../support/streets/meteredWeek.ts";

const test = suite("a week of six homes");

test("with sleep, dips, outages and a swap, every Wh is counted and no balance is off by half a ledger unit", async () => {
  const perfect = await week(false);
  const field = await week(true);
  for (const name of Object.keys(HOMES)) {
    const { coins } = perfect.standing(name);
    assert.equal({ ...field.standing(name), coins }, perfect.standing(name), name);
    assert.ok(Math.abs(field.standing(name).coins - coins) < 500_000, name);
  }
  const prices = field.blocks.map(({ body }) => body.intervals[0]?.settlement?.price);
  const mornings = prices.flatMap((price, at) =>
    price === 180_000n && prices[at - 1] !== price ? [at % 96] : [],
  );
  assert.equal(mornings, [24, 24, 24, 20, 20, 20, 20], "the day's price begins at six by the local clock");
});

test.run();
