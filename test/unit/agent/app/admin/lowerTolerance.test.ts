import { suite } from "uvu";
import * as assert from "uvu/assert";
import { leavingMembers, toleranceWithout } from "../../../../../agent/app/admin/lowerTolerance.ts";

const test = suite("the tolerance after a removal");

test("it falls with the third and the fourth voter, but not with the second, the fifth or a guest", () => {
  const members = (voters: number) => [..."abcde"].map((address, at) => ({ address, isVoter: at < voters }));
  assert.equal(toleranceWithout(members(4), "a"), { voters: 4, before: 1, after: 0 });
  assert.equal(toleranceWithout(members(3), "a"), { voters: 3, before: 1, after: 0, isOffline: true });
  assert.is(toleranceWithout(members(2), "a"), null);
  assert.is(toleranceWithout(members(5), "a"), null);
  assert.is(toleranceWithout(members(4), "e"), null);
});

test("the other members that are leaving no longer count as voters", () => {
  const members = [..."abcde"].map((address) => ({ address, isVoter: true }));
  for (const leaving of [["b"], ["a", "b"]])
    assert.equal(toleranceWithout(members, "a", leaving), { voters: 4, before: 1, after: 0 });
  assert.is(toleranceWithout(members, "a", [..."bcde"]), null);
});

test("a member is leaving if its removal is pending or waits for a block", () => {
  const roster = (kind, member) => ({ content: { kind: "roster", change: { kind, member } } });
  const waiting = [roster("revoke", "b"), roster("reinstate", "c"), { content: { kind: "payment" } }];
  assert.equal(leavingMembers({ pendingChange: roster("revoke", "a").content }, waiting), ["a", "b"]);
  assert.equal(leavingMembers(null, []), []);
});

test.run();
