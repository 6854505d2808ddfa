/** Streets of every size that the rules treat differently pass; four gateways, and more seeds: `seeds.test.ts`. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { runChunk } from "../../../rigs/sim/chunk.ts";

const sizes = suite("simulated streets");

/** Large ones send many more messages. */
const SEEDS_BY_SIZE = [
  [1, 10],
  [2, 10],
  [3, 10],
  [5, 4],
  [6, 4],
  [7, 4],
] as const;

for (const [members, seeds] of SEEDS_BY_SIZE)
  for (const mode of ["safety", "liveness"] as const)
    sizes(`of ${members} in mode ${mode} end in one chain`, () => {
      const { failures, tallies } = runChunk({ mode, from: 0, to: seeds - 1, members, byzantine: null });
      assert.equal(failures, []);
      assert.is(tallies[0]?.passed, seeds);
      assert.ok((tallies[0]?.heights ?? 0) >= seeds, "heights were committed");
      if (members > 1) assert.ok((tallies[0]?.counts.recalls ?? 0) > 0, "some DSO was recalled");
    });

sizes.run();
