import { suite } from "uvu";
import * as assert from "uvu/assert";
import { compareUnderLoad } from "../../../../../agent/core/metering/loadCounters.ts";

const test = suite("counters under a known load");

/** A home draws `baseW`, and a kettle adds 2,000 W from ten seconds before the first sample. */
function kindsOf({ everyS = 1, forS = 130, scale = 1, stepWh = 1, boilsAtS = Infinity, baseW = 150 }) {
  const trueWh = (s: number) => (baseW * s + 2_000 * Math.max(0, Math.min(s, boilsAtS) + 10)) / 3_600;
  const kinds = Array.from({ length: everyS }, (_, phaseS) => {
    const samples = Array.from({ length: forS + 1 }, (_, s) => ({
      atMs: s * 1_000,
      activePowerW: baseW + (s < boilsAtS ? 2_000 : 0),
      importWh: stepWh * Math.floor((5_000 + scale * trueWh(s - ((s + phaseS) % everyS))) / stepWh),
      exportWh: 0,
      stepWh,
    }));
    return compareUnderLoad(samples, baseW).kind;
  });
  return [...new Set(kinds)].sort();
}

for (const everyS of [1, 30, 60]) {
  test(`a sound counter that advances every ${everyS} s agrees, whenever its period ends`, () =>
    assert.equal(kindsOf({ everyS }), ["agrees"]));

  test(`a wrong scale is found in a counter that advances every ${everyS} s`, () => {
    for (const scale of [0.1, 0.5, 2, 10])
      assert.equal(kindsOf({ everyS, scale }), ["disagrees"], `${scale}`);
  });
}

test("a counter that advances every five minutes is not blamed, and agrees in a longer test", () => {
  assert.equal(kindsOf({ everyS: 300 }), ["agrees", "late"]);
  assert.equal(kindsOf({ everyS: 300, forS: 600 }), ["agrees"]);
});

test("a late counter may still add the export from before the kettle", () => {
  for (const plan of [
    { everyS: 300, baseW: -1_500 },
    { everyS: 60, forS: 60, baseW: -1_980 },
  ])
    assert.not.ok(kindsOf(plan).includes("disagrees"));
});

test("a standing counter disagrees once it cannot be late", () =>
  assert.equal([kindsOf({ scale: 0 }), kindsOf({ scale: 0, forS: 600 })], [["late"], ["disagrees"]]));

test("a kettle that switches itself off does not fail the meter", () =>
  assert.equal(kindsOf({ boilsAtS: 20 }), ["agrees"]));

test("a coarse counter decides nothing", () => assert.equal(kindsOf({ stepWh: 100 }), ["too-little"]));

test.run();
