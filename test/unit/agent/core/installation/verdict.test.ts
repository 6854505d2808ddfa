/** The verdict on an installation, for wrong installations and for the sound ones that resemble them. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { inverted, observationOf } from "../../../../../agent/core/installation/observation.ts";
import type { Installation } from "../../../../../agent/core/installation/rules.ts";
import { judgeInstallation } from "../../../../../agent/core/installation/verdict.ts";
import type { MeterReadOut } from "../../../../../agent/ports/meter.ts";
import { threePhases } from "../../../../support/devices/threePhases.ts";

const GRID: Installation = { role: "grid", home: [{ role: "grid" }] };
const LOADS: Installation = { role: "consumption", home: [{ role: "consumption" }] };
const PLANT: Installation = { role: "generation", home: [{ role: "generation" }] };
const BEHIND_GRID: Installation = { role: "generation", home: [{ role: "grid" }, { role: "generation" }] };
const WITH_HYDRO: Installation = {
  role: "grid",
  home: [{ role: "grid" }, { role: "generation", fuel: "hydro" }],
};
const IDLE = threePhases([0, 0, 0]);
const DEAD = threePhases([500, 0, 500], { voltageL2: 0, currentL2: 13 });
/** A meter in a grid of 3 × 230 V, with L2 on its neutral terminal. */
const aron = (l1W: number, l3W: number, [currentL1, currentL2, currentL3]: [number, number, number]) =>
  threePhases([l1W, 0, l3W], { voltageL2: 0, currentL1, currentL2, currentL3 });
const REVERSED = threePhases([-3_000, 3_000, -3_000]);
const EXPORT = threePhases([-1_000, -1_000, -1_000]);
const UNCOUNTED_EXPORT = threePhases([-1_000, -1_000, -1_000], { activeEnergyExport: null });
const MODE_A = { ...IDLE, unfitSettings: [{ rulesOut: ["grid" as const], means: "Mode A." }] };

const test = suite("the verdict on an installation");

for (const [name, meter, readOut, expected] of [
  ["one reversed phase of an inverter", BEHIND_GRID, REVERSED, "fatal phase-reversed L2"],
  [
    "a reversed phase among unequal generators",
    PLANT,
    threePhases([-2_000, -900, 400]),
    "warning phase-reversed L3",
  ],
  ["a battery that shifts power between phases", BEHIND_GRID, threePhases([-2_000, -900, 400]), ""],
  ["an inverter on one phase", PLANT, threePhases([-3_000, 4, 0]), ""],
  ["an inverter on standby", PLANT, threePhases([12, 12, 12]), ""],
  ["a current without a voltage", GRID, DEAD, "fatal phase-dead L2"],
  ["the utility's meter in a three-wire grid", { ...GRID, isUtility: true }, DEAD, ""],
  ["a kettle between L1 and L2 of a three-wire grid", GRID, aron(2_300, 0, [10, 10, 0]), ""],
  ["a three-phase inverter in a three-wire grid", PLANT, aron(-2_590, -2_590, [13, 13, 13]), ""],
  [
    "a three-phase inverter with a dead phase",
    PLANT,
    aron(-2_990, -2_990, [13, 13, 13]),
    "fatal phase-dead L2",
  ],
  [
    "a split-phase supply",
    GRID,
    threePhases([900, 400, 0], { voltageL1: 120, voltageL2: 120, voltageL3: 0 }),
    "",
  ],
  ["a three-phase meter on one phase", GRID, threePhases([500, 0, 0], { voltageL2: 0, voltageL3: 0 }), ""],
  [
    "a meter without phase voltages",
    GRID,
    threePhases([500, 500, 500], { voltageL1: 0, voltageL2: 0, voltageL3: 0 }),
    "",
  ],
  ["a kettle under three-phase solar power", GRID, threePhases([1_000, -1_000, -1_000]), ""],
  ["solar power on one phase", GRID, threePhases([300, -3_000, 200]), ""],
  ["a battery on one phase", GRID, threePhases([300, -500, 200]), ""],
  [
    "a phase that exports while the home imports",
    LOADS,
    threePhases([500, -400, 300]),
    "question phase-exports L2",
  ],
  ["the same beside a water turbine", WITH_HYDRO, threePhases([500, -400, 300]), ""],
  ["a setting that rules out the role", GRID, MODE_A, "fatal setting"],
  ["the same setting in another role", LOADS, MODE_A, ""],
  ["236 Hz", GRID, threePhases([900, 0, 0], { frequency: 236 }), "fatal impossible-value"],
  ["a wrong frequency on standby", PLANT, threePhases([0, 0, 0], { frequency: 2 }), ""],
  ["an unknown frequency", GRID, threePhases([900, 0, 0], { frequency: 0 }), ""],
  ["4 GW", GRID, threePhases([0, 0, 0], { activePower: 4e9 }), "fatal impossible-value"],
  ["another master", GRID, { ...IDLE, otherMaster: "same-meter" }, "fatal other-master"],
  ["the master of another device", GRID, { ...IDLE, otherMaster: "same-bus" }, "warning other-master"],
  ["export at a grid meter", GRID, EXPORT, ""],
  ["export at a grid meter without that counter", GRID, UNCOUNTED_EXPORT, "warning unsettled-export"],
  [
    "the same with an enrolled plant",
    { ...BEHIND_GRID, role: "grid" },
    UNCOUNTED_EXPORT,
    "warning unsettled-export",
  ],
  ["export at a consumption meter", LOADS, EXPORT, "warning unsettled-export"],
  ["export that the installer has declared", { ...LOADS, generationBehind: true }, EXPORT, ""],
  ["a load behind a generation meter", PLANT, threePhases([900, 0, 0]), "warning unsettled-import"],
  ["a battery that charges behind a grid meter", BEHIND_GRID, threePhases([900, 900, 900]), ""],
] as const)
  test(name, () => assert.is(verdictOf(meter, times(3, readOut)), expected));

test("an export counter shows what the sum of the phases hides", () => {
  const readOuts = [0, 30, 60, 90].map((activeEnergyExport) =>
    threePhases([200, 0, 0], { activeEnergyExport }),
  );
  assert.is(verdictOf(LOADS, readOuts), "warning unsettled-export");
});

test("the standby consumption of an inverter raises nothing, even in coarse steps", () => {
  const readOuts = [0, 100, 200, 300].map((activeEnergyImport) =>
    threePhases([5, 0, 0], { activeEnergyImport }),
  );
  assert.is(verdictOf(PLANT, readOuts), "");
});

test("a measured finding needs three observations that no other refutes", () => {
  assert.is(verdictOf(BEHIND_GRID, [REVERSED, REVERSED]), "");
  assert.is(verdictOf(BEHIND_GRID, [REVERSED, REVERSED, EXPORT, REVERSED]), "");
  assert.is(verdictOf(BEHIND_GRID, [REVERSED, REVERSED, IDLE, REVERSED]), "fatal phase-reversed L2");
});

test("a finding lasts through the night, and ends after a repair or a week", () => {
  const after = (later: readonly MeterReadOut[]) => verdictOf(BEHIND_GRID, [...times(3, REVERSED), ...later]);
  assert.is(after([...times(96, IDLE), ...times(2, EXPORT)]), "fatal phase-reversed L2");
  assert.is(after(times(3, EXPORT)), "");
  assert.is(after(times(7 * 96 + 1, IDLE)), "");
});

test("reversing a meter reverses its phases and exchanges its counters", () => {
  const seen = observationOf(threePhases([3_000, 3_000, -3_000], { activeEnergyImport: 7 }));
  assert.equal(
    inverted(seen),
    observationOf(threePhases([-3_000, -3_000, 3_000], { activeEnergyExport: 7 })),
  );
});

test.run();

function times(count: number, readOut: MeterReadOut): readonly MeterReadOut[] {
  return new Array(count).fill(readOut);
}

function verdictOf(meter: Installation, readOuts: readonly MeterReadOut[]): string {
  return judgeInstallation(readOuts.map(observationOf), meter)
    .map((one) => `${one.weight} ${one.kind}${"phase" in one ? ` ${one.phase}` : ""}`)
    .join();
}
