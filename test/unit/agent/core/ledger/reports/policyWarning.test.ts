import { suite } from "uvu";
import * as assert from "uvu/assert";
import { policyWarning } from "../../../../../../agent/core/ledger/reports/policyWarning.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { testPolicy } from "../../../../../support/testPolicy.ts";

const test = suite("the warning of a policy's end");
const DAY = 96;
/** Policies for days 0 to 20, 20 to 30 and 40 to 100. */
const deployed = [
  [0, 20],
  [20, 30],
  [40, 100],
].map(([from, to], index) => ({
  policy: testPolicy(from! * DAY, { to: intervalIndex(to! * DAY), version: index + 1 }),
}));
const warned = (at: number, edition = 3) =>
  policyWarning(deployed, intervalIndex(at), { intervalMs: 900_000, timeLapse: 1, edition });

test("begins two weeks before a time without a policy, and lasts until the next begins", () => {
  assert.equal(
    [16 * DAY - 1, 16 * DAY, 30 * DAY, 40 * DAY].map((at) => warned(at)?.code),
    [undefined, "POLICY_ENDING", "POLICY_ENDED", undefined],
  );
});

test("says what follows under the street's rules", () => {
  assert.is(
    warned(27 * DAY)?.says,
    "Policy 2 ends in 3 days. Until the next policy starts, its last tariff repeats.",
  );
  assert.match(warned(27 * DAY, 2)?.says ?? "", "all energy is free");
});

test.run();
