/** Changes that do not fit the roster as it is. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { rosterOf } from "../../../../../agent/core/membership/roster.ts";
import { MAX_REMOVED, NO_DELTA, withChange } from "../../../../../agent/core/membership/rosterDelta.ts";
import { validateRosterChange } from "../../../../../agent/core/membership/validateRosterChange.ts";
import { memberNamed, testContext, verify } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("validateRosterChange");

const context = testContext(5);
const { id: member } = memberNamed(context, "dep1");
const suspension = { kind: "suspend", member } as const;
const revocation = { kind: "revoke", member } as const;

for (const [what, delta, change, code] of [
  ["suspending a voter twice", withChange(NO_DELTA, suspension), suspension, "ROSTER_NOT_VOTER"],
  ["revoking a member twice", withChange(NO_DELTA, revocation), revocation, "ROSTER_UNKNOWN_MEMBER"],
  [
    "revoking more keys than are remembered",
    { ...NO_DELTA, removed: Array(MAX_REMOVED).fill("gone") },
    revocation,
    "ROSTER_FULL",
  ],
] as const)
  test(`${what} is refused`, () => {
    const verdict = validateRosterChange(rosterOf(context.genesis, delta), delta, change, verify, []);
    assert.is(verdict.kind === "reject" && verdict.code, code);
  });

test.run();
