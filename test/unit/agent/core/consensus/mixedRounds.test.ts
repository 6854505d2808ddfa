import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withPlantedBug } from "../../../../support/sources/plantedBug.ts";
import { type MixedRounds, playMixedRounds } from "./mixedRounds.ts";

const mixed = suite("COMMITs of mixed rounds");

mixed("reach a quorum for each of two blocks, although every voter is honest", () => {
  const { commits, hashes } = playMixedRounds();
  const [a, b] = hashes;
  assert.equal(commits, [
    [0, "v1", a],
    [1, "v2", b],
    [2, "v3", a],
    [3, "v4", b],
    [4, "v2", a],
    [5, "v1", b],
  ]);
});

mixed("decide nothing", () => {
  assert.equal(playMixedRounds().decided, [null, null]);
});

mixed("decide two blocks in a core that adds them up", async () => {
  const patch = {
    file: "agent/core/consensus/decision.ts",
    from: "const commits = commitsFor(keeper, round, blockHash);",
    to: "const commits = [0, 1, 2, 3, 4, 5].flatMap((at) => commitsFor(keeper, at, blockHash)).map((c) => ({ ...c, round }));",
  };
  await withPlantedBug(
    "test/unit/agent/core/consensus/mixedRounds.ts",
    [patch],
    (broken: { playMixedRounds: () => MixedRounds }) => {
      const { decided, hashes } = broken.playMixedRounds();
      assert.equal(decided, hashes);
    },
  );
});

mixed.run();
