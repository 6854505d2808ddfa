import { test } from "uvu";
import * as assert from "uvu/assert";
import { fewestLost, stageOf } from "../../../../../agent/core/wire/recoveryStage.ts";

const sound = (count) => Array(count).fill({ isSound: true });

/** The figures follow by hand from the table of reports in docs/guides/recovery.md, and from the quorums in it. */
test("the fewest voters are declared lost with which the reports are a proof and the rest is a quorum", () => {
  // biome-ignore format: voters, gone, declared lost
  const cases = [[2, 1, 1], [3, 2, null], [4, 1, 0], [4, 2, 1], [4, 3, null], [5, 2, 1], [6, 3, null], [7, 3, 1], [10, 4, 1], [10, 5, 3]];
  for (const [voters, gone, lost] of cases)
    assert.is(fewestLost(voters, gone, sound(voters - gone)), lost, `${gone} of ${voters}`);
});

test("a gateway that has forgotten votes counts for the new quorum, but not for the proof", () => {
  assert.is(fewestLost(5, 2, [...sound(2), { isSound: false }]), 1);
  assert.is(fewestLost(4, 2, [...sound(1), { isSound: false }]), null);
});

test("a request pauses while a quorum could vote, or while a home that it declares lost is online", () => {
  const answer = (member, more = {}) => ({ member, isAble: true, isSound: true, isConfirmed: true, ...more });
  const stage = (online, answers) =>
    stageOf({
      request: { number: 1, coordinator: "a", lost: ["c"], absent: ["d"], height: 7 },
      height: 7,
      voters: ["a", "b", "c", "d"],
      online: new Set(online),
      answers,
    } as never);
  const both = [answer("a"), answer("b")];
  const reported = (coordinator) => ({ hasRenounced: true, report: { coordinator } });

  assert.is(stage("ab", both), "renouncing");
  assert.is(stage("abd", both), "paused");
  assert.is(stage("abd", [...both, answer("d", { isSound: false })]), "renouncing");
  assert.is(stage("abd", [answer("a", reported("a")), answer("b")]), "renouncing");
  assert.is(stage("ab", [answer("a", reported("a")), answer("b", reported("a"))]), "signable");
  assert.is(stage("ab", [answer("a", reported("a")), answer("b", reported("b"))]), "renouncing");
  assert.is(stage("abc", [answer("a", reported("a")), answer("b", reported("a"))]), "paused");
});

test("a request needs an able coordinator, and is insufficient once the answers show that too few can take part", () => {
  const answer = (member, more = {}) => ({ member, isAble: true, isSound: true, isConfirmed: true, ...more });
  const stage = (answers, absent = ["d"]) =>
    stageOf({
      request: { number: 1, coordinator: "a", lost: ["c"], absent, height: 7 },
      height: 7,
      voters: ["a", "b", "c", "d"],
      online: new Set(["a", "b", "d", "guest"]),
      answers,
    } as never);
  const others = [answer("b", { hasRenounced: true }), answer("d")];
  const unsound = answer("b", { isSound: false });

  assert.is(stage([answer("a", { isConfirmed: false }), ...others]), "renouncing");
  assert.is(stage(others), "confirming");
  assert.is(stage([answer("a", { isAble: false }), ...others]), "insufficient");
  assert.is(stage([answer("a"), unsound, answer("guest")]), "insufficient");
  assert.is(stage([answer("a"), unsound, answer("guest")], []), "confirming");
});

test.run();
