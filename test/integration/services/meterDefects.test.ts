/** Homes of the rig `meter-defects`, whose ledger and faults are compared with their true energy. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { runHome } from "../../rigs/meterDefects/oracle.ts";
import { drawPlan } from "../../rigs/meterDefects/plan.ts";

const test = suite("homes with imperfect meters");

for (const [seed, days, what] of [
  [173, 8, "a jump of 103 kWh while an inverter sleeps is named"],
  [390, 6, "a jump of 86 kWh before a power cut is named"],
  [250, 30, "too much export beside a diverter is not also named as too little import"],
  [286, 30, "a diverter's pulses at three boundaries in a row are no loss"],
])
  test(what, async () => {
    const { failures, unnamedWh } = await runHome(drawPlan(seed, days));
    assert.equal([failures, unnamedWh], [[], 0]);
  });

test.run();
