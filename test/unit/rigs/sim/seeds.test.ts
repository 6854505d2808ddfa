/** A few seeds of every mode pass and repeat: more than that is `npm run rig -- sim`. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { runChunk, specOf } from "../../../rigs/sim/chunk.ts";
import { runSeed } from "../../../rigs/sim/runSeed.ts";
import { MODES, type Mode } from "../../../rigs/sim/scenario.ts";

const seeds = suite("simulated seeds");

const SEEDS = 20;
/** The seeds of these modes are long, so `sim:ci` runs them. `suspension.test.ts` also runs a few of its mode. */
const LONG_MODES: readonly Mode[] = ["suspension", "grid", "votes", "restart", "tariffs"];
const SHORT_MODES = MODES.filter((mode) => !LONG_MODES.includes(mode));

for (const mode of SHORT_MODES) {
  seeds(`of mode ${mode} pass, and their faults were real`, () => {
    const chunk = { mode, from: 0, to: SEEDS - 1, members: 4, byzantine: null };
    const { failures, tallies } = runChunk(chunk);
    assert.equal(failures, []);
    const [tally] = tallies;
    assert.is(tally?.passed, SEEDS);
    assert.ok((tally?.heights ?? 0) >= SEEDS, "heights were committed");
    assert.ok((tally?.settledReadings ?? 0) > SEEDS, "readings were settled");
    assert.ok((tally?.counts.recalls ?? 0) > 0, "some DSO was recalled");
    if (mode === "rules")
      for (const name of [
        "rollbacks",
        "updates of the left behind",
        "changes in force",
        "successors in office",
      ] as const)
        assert.ok(tally!.counts[name] > 0, name);
    if (mode === "safety") {
      const { equivocations, proposedAgain, highestRound } = tally!.counts;
      assert.ok(equivocations > 0, "someone was caught");
      assert.ok(proposedAgain > 0, "some block was proposed again");
      assert.ok(highestRound > 2, "some height took rounds");
    }
    if (mode === "safety" || mode === "liveness" || mode === "recovery")
      assert.ok((tally?.counts.restarts ?? 0) > 0, "some gateway was restarted");
  });
}

seeds("pass when a member replays a proposal that names a replaced voter", () => {
  const seed = 31_094_089;
  assert.equal(runChunk({ mode: "rules", from: seed, to: seed, members: 4, byzantine: null }).failures, []);
});

seeds("pass when a rollback meets a vote that later rounds have superseded", () => {
  const seed = 511_395_707;
  assert.equal(runChunk({ mode: "rules", from: seed, to: seed, members: 5, byzantine: null }).failures, []);
});

seeds("pass when the DSO after a standstill is online but cannot vote", () => {
  const seed = 388_189_800;
  assert.equal(
    runChunk({ mode: "liveness", from: seed, to: seed, members: 4, byzantine: null }).failures,
    [],
  );
});

seeds("give the same result again", () => {
  const spec = specOf({ mode: "safety", members: 4, byzantine: 1 }, 7);
  assert.equal(runSeed(spec), runSeed(spec));
});

seeds("differ from each other", () => {
  const [first, second] = [1, 2].map((seed) =>
    runSeed(specOf({ mode: "safety", members: 4, byzantine: 1 }, seed)),
  );
  assert.not.equal(first?.counts, second?.counts);
});

seeds.run();
