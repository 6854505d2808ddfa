/** A quorum of voters that seem offline, because they are behind a neighbour. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { QuorumWatch } from "../../../../../agent/services/consensus/quorumWatch.ts";

const LONGEST_ROUND_MS = 60_000;

test("voters that have just decided a block are present in round 0, for one longest round", () => {
  const voters = ["a", "b", "c", "d"];
  const at = (height, round, inRound) => ({
    config: { self: "a", voters, height },
    round,
    roundOfVoter: new Map(inRound.map((id) => [id, round])),
  });
  let instance = at(4, 0, []);
  const watch = new QuorumWatch({ instance: () => instance, peerPresence: { peers: () => [] } } as never);
  const isPresent = (atMs) => watch.check(atMs, LONGEST_ROUND_MS).isPresent;
  assert.is(isPresent(0), false);

  instance = at(4, 1, voters);
  assert.is(isPresent(1_000), true);

  instance = at(5, 0, []);
  assert.equal([2_000, 61_000, 61_001].map(isPresent), [true, true, false]);
});

test.run();
