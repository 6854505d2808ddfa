/** A short run of the model of imperfect meters, with each defect alone and some in combination. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { runHome } from "../../rigs/meterDefects/oracle.ts";
import { drawPlan, planText } from "../../rigs/meterDefects/plan.ts";

const test = suite("imperfect meters: each difference above the threshold is named");

for (let seed = 1; seed <= 31; seed++)
  test(`seed ${seed}`, async () => {
    const plan = drawPlan(seed, 6);
    assert.equal((await runHome(plan)).failures, [], planText(plan));
  });

test("a sound battery that charges day after day does not count in the wrong direction", async () => {
  const plan = drawPlan(278, 30);
  assert.equal((await runHome(plan)).failures, [], planText(plan));
});

test.run();
