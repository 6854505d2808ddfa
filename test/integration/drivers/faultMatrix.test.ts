/**
 * Injects each fault into a single meter and into one of three. No wrong value is accepted, and no reading is lost
 * after the fault.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { MeterDefinition } from "../../../drivers/definition/definition.ts";
import { THREE_MAKES } from "../../bench/threeMakes.ts";
import { faultCases } from "../../support/devices/faultCases.ts";
import { isHarmless, type MatrixOptions, runCase } from "../../support/devices/faultMatrix.ts";
import { QUICK_TUNING } from "../../support/devices/simulatedLine.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const TIMEOUT_MS = 150;
const OPTIONS: MatrixOptions = {
  definitions: THREE_MAKES.map((definition) => ({
    ...definition,
    timing: { ...definition.timing, thinkTimeMs: 0, answerTimeoutMs: TIMEOUT_MS, gapMs: 5 },
  })),
  tuning: QUICK_TUNING,
};

const test = suite("fault matrix");
simulateTimers(test);

for (const fault of faultCases({ lateByMs: 2 * TIMEOUT_MS }))
  for (const meters of [1, THREE_MAKES.length])
    test(`${fault.name}, ${meters} on the bus: no wrong data, and no reading lost afterwards`, async () => {
      const row = await runCase(fault, meters, OPTIONS);
      assert.ok(isHarmless(row), JSON.stringify(row));
    });

for (const [what, name] of [
  ["samples that the registers did not hold", "noise"],
  ["intervals with energy that never was", "stuck-counter"],
] as const)
  test(`the check finds ${what}`, async () => {
    const fault = faultCases({ lateByMs: 0 }).find((candidate) => candidate.name === name);
    assert.ok(fault);
    const row = await runCase(fault, 1, { ...OPTIONS, readAs: doubled });
    assert.ok(row.wrong > 0, JSON.stringify(row));
    assert.not.ok(isHarmless(row));
  });

test.run();

/** A definition with a wrong scale. */
function doubled(definition: MeterDefinition): MeterDefinition {
  const registers = definition.registers.map((register) =>
    register.quantity === "activeEnergyImport" ? { ...register, toUnit: 2000 } : register,
  );
  return { ...definition, registers };
}
