import { suite } from "uvu";
import * as assert from "uvu/assert";
import { AFTER_END_TEXTS, policyWarning } from "../../../../../../agent/core/ledger/reports/policyWarning.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { euroPolicy, NEW_STREET } from "../../../../../support/ledger/testTariff.ts";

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
  assert.match(warned(27 * DAY, 2)?.says ?? "", "no prices apply");
});

const at = (day: number, ...policies: readonly Policy[]) =>
  policyWarning(
    policies.map((policy) => ({ policy })),
    intervalIndex(NEW_STREET.earliest + day * DAY),
    { intervalMs: 900_000, timeLapse: 1, edition: 5 },
  );
const until = (day: number, policy: Policy) => ({
  ...policy,
  to: intervalIndex(NEW_STREET.earliest + day * DAY),
});

test("a street is warned while it has no prices, unless they start within a day", () => {
  assert.equal(
    [at(0), at(-3, euroPolicy()), at(-1, euroPolicy())].map((warning) => warning?.code),
    ["PRICES_NOT_SET", "PRICES_NOT_SET", undefined],
  );
  assert.match(at(-3, euroPolicy())?.says ?? "", "Policy 1 starts in 3 days");
});

test("the end of a weekly policy is reported only if it changes something", () => {
  const flat = until(20, euroPolicy()) as ReturnType<typeof euroPolicy>;
  const week = flat.tariff.week.flatMap((entry) => [entry, { ...entry, minute: 360 }]);
  assert.equal([at(19, flat), at(21, flat)], [null, null]);
  assert.match(at(19, { ...flat, afterEnd: "free" })?.says ?? "", "no prices apply");
  const endingWith = (offsets: typeof flat.tariff.offsets) =>
    at(19, { ...flat, tariff: { ...flat.tariff, week, offsets } })?.says ?? "";
  assert.match(endingWith(flat.tariff.offsets.slice(0, 1)), "no longer follow clock changes");
  assert.match(endingWith(flat.tariff.offsets), AFTER_END_TEXTS.repeat);
});

test("a policy that was replaced before its end is not reported", () => {
  const old = until(20, testPolicy(NEW_STREET.earliest));
  const newer = { ...euroPolicy({}, { earliest: intervalIndex(old.from + 10 * DAY) }), version: 2 };
  assert.equal([at(9, old)?.code, at(9, old, newer), at(19, old, newer)], ["POLICY_ENDING", null, null]);
});

test.run();
