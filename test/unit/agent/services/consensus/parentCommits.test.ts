import { test } from "uvu";
import * as assert from "uvu/assert";
import { emptyKeeper, keepVote } from "../../../../../agent/core/consensus/voteKeeper.ts";
import { parentCommits } from "../../../../../agent/services/consensus/parentCommits.ts";
import { block, commitBy, HEIGHT_1, prepareBy, voterIds } from "../../../../support/ledger/consensusNodes.ts";

const DECIDED = block("a").blockHash;
const OTHER = block("b").blockHash;

test("a voter that has voted only for another block does not support the decided one", () => {
  let keeper = emptyKeeper(HEIGHT_1, voterIds(4));
  for (const vote of [prepareBy("v1", 0, OTHER), prepareBy("v2", 1, DECIDED), commitBy("v3", 1, DECIDED)])
    keeper = keepVote(keeper, vote).keeper;
  const commits = parentCommits();
  commits.decided(DECIDED, keeper);

  assert.equal(commits.supporters(DECIDED).toSorted(), ["v2", "v3"]);
  assert.equal(commits.supporters(OTHER), []);
});

test.run();
