/** Who may propose and vote, how many proposals can be open, and the GridAdmin's provisional stop. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Council } from "../../../../../../../agent/core/council/council.ts";
import { type CouncilAct, type Motion, motionHash } from "../../../../../../../agent/core/council/motion.ts";
import {
  GRID_ADMIN,
  type TransactionSigner,
} from "../../../../../../../agent/core/ledger/state/transaction.ts";
import type { TransactionContent } from "../../../../../../../agent/core/ledger/state/transactionKinds.ts";
import {
  applyCouncilAct,
  mayOpenProposal,
  motionInstead,
} from "../../../../../../../agent/core/ledger/transactions/council/applyCouncilAct.ts";
import type { Majority } from "../../../../../../../agent/core/membership/constitution.ts";
import {
  about,
  accepted,
  codeOf,
  councilWith,
  feeOf,
  home,
  proposal,
  rosterMotion,
  stateOf,
  stops,
  streetOf,
} from "../../../../../../support/ledger/councilCases.ts";

const test = suite("an act in the council");
const FIVE = streetOf(5);
const act = (signer: TransactionSigner, asked: CouncilAct, council: Partial<Council> = {}, context = FIVE) =>
  applyCouncilAct(context, stateOf(context, council), signer, asked);
const propose = (motion: Motion): CouncilAct => ({ kind: "propose", motion });
const vote = (number: number, isYes: boolean, motion = feeOf(1)): CouncilAct => ({
  kind: "vote",
  number,
  isYes,
  motion: motionHash(motion),
});
/** Open proposals of one home, or of the GridAdmin when `yes` is empty. */
const many = (count: number, ...yes: number[]) =>
  Array.from({ length: count }, (_, index) => proposal(index + 1, feeOf(100 + index), { yes }));

test("only the GridAdmin's change of the roster in a street with a council becomes a proposal", () => {
  const revoke = rosterMotion("revoke", 2);
  const instead = (council: Council | null, signer: TransactionSigner, content: TransactionContent) =>
    motionInstead({ council }, { signer, sequence: 1, content });
  assert.equal(instead(councilWith(), GRID_ADMIN, revoke), revoke);
  assert.is(instead(null, GRID_ADMIN, revoke), null);
  assert.is(instead(councilWith(), home(1), revoke), null);
  assert.is(instead(councilWith(), GRID_ADMIN, { kind: "council", act: propose(revoke) }), null);
});

test("the GridAdmin founds a council only with a required majority of at least a half", () => {
  const found = (share: Majority) =>
    applyCouncilAct(FIVE, { ...stateOf(FIVE), council: null }, GRID_ADMIN, {
      kind: "constitute",
      constitution: { share, period: 4 },
    });
  assert.equal(accepted(found([1, 2])).council, councilWith());
  assert.is(codeOf(found([1, 3])), "SHARE_RANGE");
});

test("a proposal gets the next number and a whole period, and counts as its household's yes", () => {
  const { council } = accepted(act(home(2), propose(feeOf(1)), { proposed: 6 }));
  assert.equal(
    council,
    councilWith({ proposed: 7, open: [proposal(7, feeOf(1), { yes: [2], ends: 1_004 })] }),
  );
});

test("the GridAdmin's proposal starts without a vote", () => {
  const revoke = rosterMotion("revoke", 2);
  assert.equal(accepted(act(GRID_ADMIN, propose(revoke))).council.open, [proposal(1, revoke)]);
});

test("a household whose stop is confirmed neither proposes nor votes", () => {
  const council = { stops: stops({ 2: "confirmed" }), open: [proposal(1, feeOf(1))] };
  for (const motion of [feeOf(2), about("stop", 1), rosterMotion("revoke", 1)])
    assert.is(codeOf(act(home(2), propose(motion), council)), "PROPOSAL_NOT_HOUSEHOLD");
  assert.is(codeOf(act(home(2), vote(1, true), council)), "VOTE_NOT_HOUSEHOLD");
});

test("a vote is added to its own proposal, once for each household", () => {
  const open = [proposal(1, feeOf(2)), proposal(2, feeOf(1), { yes: [1], no: [2] })];
  const after = (isYes: boolean) => accepted(act(home(3), vote(2, isYes), { open })).council.open;
  assert.equal(after(true), [open[0], proposal(2, feeOf(1), { yes: [1, 3], no: [2] })]);
  assert.equal(after(false), [open[0], proposal(2, feeOf(1), { yes: [1], no: [2, 3] })]);
  for (const voter of [1, 2]) assert.is(codeOf(act(home(voter), vote(2, true), { open })), "VOTE_TWICE");
});

test("a vote on an ended proposal is told apart from one on a number that was never used", () => {
  assert.equal(
    [0, 1, 3, 4].map((number) => codeOf(act(home(1), vote(number, true), { proposed: 3 }))),
    ["PROPOSAL_UNKNOWN", "VOTE_AFTER_END", "VOTE_AFTER_END", "PROPOSAL_UNKNOWN"],
  );
});

test("a household may have four proposals open, but only its first once the street has 32", () => {
  const hasRoom = (own: number, others: number) =>
    mayOpenProposal(councilWith({ open: [...many(own, 1), ...many(others, 2)] }), home(1));
  assert.equal([hasRoom(3, 0), hasRoom(4, 0)], [true, false]);
  assert.equal([hasRoom(1, 30), hasRoom(1, 31), hasRoom(0, 40)], [true, false, true]);
});

test("the GridAdmin may have 16 proposals open, however many the households have", () => {
  const hasRoom = (own: number) =>
    mayOpenProposal(councilWith({ open: [...many(own), ...many(40, 2)] }), null);
  assert.equal([15, 16].map(hasRoom), [true, false]);
});

test("no proposal is opened beyond the 448 that a state can hold", () => {
  const opened = (count: number) =>
    codeOf(act(home(1), propose(about("critical", 1)), { open: many(count, 2) }));
  assert.equal([447, 448].map(opened), ["accept", "PROPOSALS_TOO_MANY"]);
});

test("the GridAdmin's stop holds provisionally and opens a proposal, once for each key", () => {
  const { council } = accepted(act(GRID_ADMIN, propose(about("stop", 2))));
  assert.equal([council.stops, council.open], [stops({ 2: "provisional" }), [proposal(1, about("stop", 2))]]);
  assert.is(
    codeOf(act(GRID_ADMIN, propose(about("stop", 2)), { stops: stops({ 2: "undone" }) })),
    "STOP_AGAIN",
  );
  assert.is(codeOf(act(GRID_ADMIN, propose(about("stop", 6)))), "ROSTER_UNKNOWN_MEMBER");
});

test("the GridAdmin's stop takes over an open proposal of the same stop and gives it a whole period", () => {
  const open = [proposal(1, about("stop", 2), { yes: [2, 1], ends: 1_001 })];
  const { council } = accepted(act(GRID_ADMIN, propose(about("stop", 2)), { open }));
  assert.equal(council.open, [
    { ...proposal(1, about("stop", 2), { yes: [1], ends: 1_004 }), proposer: null },
  ]);
});

test("the GridAdmin stops one key at a time, or fewer than a third of them", () => {
  const stopAfter = (homes: number, earlier: Council["stops"]) =>
    codeOf(act(GRID_ADMIN, propose(about("stop", 1)), { stops: earlier }, streetOf(homes)));
  const one = stops({ 2: "provisional" });
  const two = stops({ 2: "provisional", 3: "provisional" });
  assert.equal([stopAfter(2, []), stopAfter(7, one)], ["accept", "accept"]);
  assert.equal([stopAfter(6, one), stopAfter(7, two)], ["STOPS_TOO_MANY", "STOPS_TOO_MANY"]);
});

test("two motions of one kind are different proposals, and the GridAdmin proposes no bylaws", () => {
  const open = [proposal(1, feeOf(1))];
  assert.equal(
    [feeOf(1), feeOf(2)].map((motion) => codeOf(act(home(1), propose(motion), { open }))),
    ["PROPOSAL_OPEN_ALREADY", "accept"],
  );
  assert.is(codeOf(act(GRID_ADMIN, propose(feeOf(1)))), "PROPOSAL_NOT_HOUSEHOLD");
});

test.run();
