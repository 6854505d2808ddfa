import { suite } from "uvu";
import * as assert from "uvu/assert";
import { toleranceWithout } from "../../../../../agent/app/admin/lowerTolerance.ts";

const test = suite("the tolerance after a removal");

test("it falls with the third and the fourth voter, but not with the second, the fifth or a guest", () => {
  const members = (voters: number) => [..."abcde"].map((address, at) => ({ address, isVoter: at < voters }));
  assert.equal(toleranceWithout(members(4), "a"), { voters: 4, before: 1, after: 0 });
  assert.equal(toleranceWithout(members(3), "a"), { voters: 3, before: 1, after: 0, isOffline: true });
  assert.is(toleranceWithout(members(2), "a"), null);
  assert.is(toleranceWithout(members(5), "a"), null);
  assert.is(toleranceWithout(members(4), "e"), null);
});

test.run();
