/** What each kind of motion does to the state, and when it is refused. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Bylaws, NO_BYLAWS } from "../../../../../../../agent/core/council/bylaws.ts";
import type { Council, StopState } from "../../../../../../../agent/core/council/council.ts";
import type { Motion } from "../../../../../../../agent/core/council/motion.ts";
import type { LedgerState } from "../../../../../../../agent/core/ledger/state/stateParts.ts";
import { enactMotion } from "../../../../../../../agent/core/ledger/transactions/council/enactMotion.ts";
import { intervalIndex, pricePerKwh } from "../../../../../../../agent/core/units.ts";
import { testEnrolment } from "../../../../../../support/ledger/chainBuilder.ts";
import {
  about,
  accepted,
  changing,
  codeOf,
  feeOf,
  home,
  pending,
  rosterMotion,
  stateOf,
  stops,
  streetOf,
} from "../../../../../../support/ledger/councilCases.ts";
import { signPolicy, testPolicy } from "../../../../../../support/ledger/testPolicy.ts";

const test = suite("enacting a motion");
const TWO = streetOf(2);
const THREE = streetOf(3);
const SIX = streetOf(6);
const enact = (
  motion: Motion,
  council: Partial<Council> = {},
  changes: Partial<LedgerState> = {},
  context = THREE,
) => enactMotion(context, stateOf(context, council, changes), motion);
const dated = (from: number, changes: Partial<Bylaws> = {}) => ({
  from: intervalIndex(from),
  bylaws: { ...NO_BYLAWS, ...changes },
});
const priceOf = (price: bigint) => changing({ price: pricePerKwh(price) });

test("new bylaws begin two intervals ahead, keep the other bylaws, and replace those of the same interval", () => {
  const bylaws = [dated(990, { split: "equal" }), dated(1_002, { pricing: "auction" })];
  assert.equal(accepted(enact(feeOf(7), { bylaws })).council.bylaws, [
    dated(990, { split: "equal" }),
    dated(1_002, { pricing: "auction", fee: pricePerKwh(7n) }),
  ]);
  assert.is(codeOf(enact(changing({ pricing: "auction" }), { bylaws })), "PROPOSAL_NO_CHANGE");
});

test("old bylaws are dropped once their successors began more than 35 days ago", () => {
  // 35 days are 3,360 intervals, so interval 1,640 is the oldest that is still open before interval 5,000.
  const kept = (...froms: number[]) =>
    accepted(
      enact(feeOf(7), { bylaws: froms.map((from) => dated(from)) }, { nextInterval: intervalIndex(5_000) }),
    ).council.bylaws.map(({ from }) => from);
  assert.equal(kept(1_000, 1_639, 1_640, 4_000), [1_639, 1_640, 4_000, 5_002]);
  assert.equal(kept(1_000, 1_100), [1_100, 5_002]);
});

test("the 64th change of bylaws within 35 days is the last", () => {
  const after = (count: number) =>
    codeOf(enact(feeOf(7), { bylaws: Array.from({ length: count }, (_, from) => dated(from)) }));
  assert.equal([63, 64].map(after), ["accept", "BYLAWS_TOO_OFTEN"]);
});

test("a price may equal the floor or the cap, and a fee may equal the cap", () => {
  const within = [priceOf(50_000n), priceOf(400_000n), feeOf(400_000), changing({ split: "equal" })];
  for (const motion of within) assert.is(codeOf(enact(motion)), "accept");
  for (const motion of [priceOf(49_999n), priceOf(400_001n), feeOf(400_001)])
    assert.is(codeOf(enact(motion)), "PROPOSAL_OUT_OF_BOUNDS");
});

test("before the first policy begins, bylaws are held to the bounds of that policy", () => {
  const policies = [
    signPolicy(testPolicy(3_000, { version: 2 })),
    signPolicy(testPolicy(2_000, { cap: pricePerKwh(250_000n) })),
  ];
  assert.equal(
    [250_000n, 250_001n].map((price) => codeOf(enact(priceOf(price), {}, { policies }))),
    ["accept", "PROPOSAL_OUT_OF_BOUNDS"],
  );
  assert.is(codeOf(enact(feeOf(1), {}, { policies: [] })), "PROPOSAL_NO_POLICY");
});

test("two of six households can be critical, and either can become ordinary again", () => {
  const after = (motion: Motion, ...critical: number[]) =>
    enact(motion, { critical: critical.map(home) }, {}, SIX);
  assert.equal(accepted(after(about("critical", 2), 1)).council.critical, [home(1), home(2)]);
  assert.equal(accepted(after(about("ordinary", 1), 1, 2)).council.critical, [home(2)]);
  assert.equal(
    [after(about("critical", 3), 1, 2), after(about("critical", 1), 1), after(about("ordinary", 2), 1)].map(
      codeOf,
    ),
    ["CRITICAL_TOO_MANY", "PROPOSAL_NO_CHANGE", "PROPOSAL_NO_CHANGE"],
  );
});

test("a stop is confirmed at once, and removes only that key's ballot for a DSO", () => {
  const ballots = new Map([
    [home(1), home(2)],
    [home(2), home(1)],
  ]);
  const after = accepted(enact(about("stop", 2), {}, { ballots }));
  assert.equal([after.council.stops, [...after.ballots.keys()]], [stops({ 2: "confirmed" }), [home(1)]]);
  assert.is(codeOf(enact(about("stop", 2), after.council)), "PROPOSAL_NO_CHANGE");
});

test("only a confirmed stop can be ended by a motion", () => {
  const resumed = (stop: StopState) => enact(about("resume", 2), { stops: stops({ 2: stop }) });
  assert.equal(accepted(resumed("confirmed")).council.stops, stops({ 2: "undone" }));
  assert.equal([resumed("provisional"), resumed("undone")].map(codeOf), [
    "PROPOSAL_NO_CHANGE",
    "PROPOSAL_NO_CHANGE",
  ]);
});

test("the last household that can vote is neither stopped nor removed", () => {
  for (const motion of [about("stop", 1), rosterMotion("revoke", 1)]) {
    const whileOther = (kind: "revoke" | "reinstate") =>
      enact(motion, {}, pending(rosterMotion(kind, 2).change), TWO);
    assert.equal(
      [
        enact(motion, { stops: stops({ 2: "confirmed" }) }, {}, TWO),
        whileOther("revoke"),
        whileOther("reinstate"),
      ].map(codeOf),
      ["ROSTER_TOO_FEW_VOTERS", "ROSTER_TOO_FEW_VOTERS", "accept"],
    );
  }
});

test("the last household that can vote may still get a new key", () => {
  const change = { kind: "rekey", member: home(1), enrolment: testEnrolment("successor") } as const;
  const after = accepted(enact({ kind: "roster", change }, { stops: stops({ 2: "confirmed" }) }, {}, TWO));
  assert.equal(after.pendingChange, { change, activeAt: 2 });
});

test("the households suspend nobody, and reinstate no stopped key, but can remove one", () => {
  const stopped = { stops: stops({ 2: "confirmed" }) };
  const motions = [
    rosterMotion("suspend", 1),
    rosterMotion("reinstate", 2),
    rosterMotion("reinstate", 1),
    rosterMotion("revoke", 2),
  ];
  assert.equal(
    motions.map((motion) => codeOf(enact(motion, stopped))),
    ["ROSTER_NOT_ENTITLED", "ROSTER_NOT_ENTITLED", "ROSTER_IS_VOTER", "accept"],
  );
});

test("a motion about a non-member is refused", () => {
  assert.is(codeOf(enact(about("critical", 4))), "ROSTER_UNKNOWN_MEMBER");
});

test("a new required majority applies at once, unless it is below a half", () => {
  const constitution = { share: [3, 4], period: 8 } as const;
  assert.equal(accepted(enact({ kind: "share", constitution })).council.constitution, constitution);
  assert.is(codeOf(enact({ kind: "share", constitution: { share: [1, 3], period: 8 } })), "SHARE_RANGE");
});

test.run();
