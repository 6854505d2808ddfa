/** Who has a vote, how many votes a proposal needs, and what remains of the council when the roster changes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decode, encode } from "../../../../../agent/core/codec.ts";
import {
  councilAfterRosterChange,
  householdsOf,
  isStopped,
  maxCriticalMembers,
  neededVotes,
  newCouncil,
  provisionalStops,
  withStop,
} from "../../../../../agent/core/council/council.ts";
import { cborCouncil, councilDecoder } from "../../../../../agent/core/council/councilCodec.ts";
import type { Motion } from "../../../../../agent/core/council/motion.ts";
import { testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import {
  about,
  codeOf,
  councilWith,
  feeOf,
  home,
  MAJORITY,
  proposal,
  rosterMotion,
  stops,
  streetOf,
} from "../../../../support/ledger/councilCases.ts";
import { proposing, VotingStreet } from "../../../../support/ledger/votingStreet.ts";

const test = suite("the council's state");
const REKEY = { kind: "rekey", member: home(2), enrolment: testEnrolment("dep4") } as const;
const UNANIMOUS = { constitution: { share: [1, 1], period: 4 } } as const;

test("a new council has no proposals, bylaws or stops", () => {
  assert.equal(newCouncil(MAJORITY), {
    constitution: MAJORITY,
    proposed: 0,
    open: [],
    recent: [],
    bylaws: [],
    critical: [],
    stops: [],
  });
});

test("a third of the members can be critical, one of two, and not the only one", () => {
  assert.equal([1, 2, 3, 5, 6, 9, 200].map(maxCriticalMembers), [0, 1, 1, 1, 2, 3, 66]);
});

test("a key is stopped by a provisional or a confirmed stop, and never without a council", () => {
  const council = councilWith({ stops: stops({ 1: "provisional", 2: "confirmed", 3: "undone" }) });
  assert.equal(
    [1, 2, 3, 4].map((number) => isStopped({ council }, home(number))),
    [true, true, false, false],
  );
  assert.is(isStopped({ council: null }, home(1)), false);
  assert.is(provisionalStops(council), 1);
});

test("only a confirmed stop removes a household from the count", () => {
  const council = councilWith({ stops: stops({ 1: "provisional", 2: "confirmed", 3: "undone" }) });
  assert.equal(householdsOf(streetOf(3).roster, council).toSorted(), [home(1), home(3)].sort());
});

test("a stop replaces the key's earlier stop and removes its votes for and against", () => {
  const before = councilWith({
    stops: stops({ 2: "provisional", 3: "undone" }),
    open: [proposal(1, feeOf(1), { yes: [1, 2] }), proposal(2, feeOf(2), { yes: [1], no: [2, 3] })],
  });
  assert.equal(withStop(before, home(2), "confirmed"), {
    ...before,
    stops: [
      [home(3), "undone"],
      [home(2), "confirmed"],
    ],
    open: [proposal(1, feeOf(1), { yes: [1] }), proposal(2, feeOf(2), { yes: [1], no: [3] })],
  });
});

test("under unanimity a household cannot veto its own stop, removal or new key, but can veto anything else", () => {
  const needed = (motion: Motion) =>
    neededVotes(streetOf(3).roster, councilWith(UNANIMOUS), proposal(1, motion, { yes: [1] }));
  assert.equal(
    [about("stop", 2), rosterMotion("revoke", 2), { kind: "roster", change: REKEY } as const].map(needed),
    [2, 2, 2],
  );
  assert.equal([about("critical", 2), rosterMotion("reinstate", 2), feeOf(1)].map(needed), [3, 3, 3]);
});

test("ending a key needs only the usual majority", () => {
  assert.is(neededVotes(streetOf(5).roster, councilWith(), proposal(1, about("stop", 2), { yes: [1] })), 3);
});

test("one of two households ends the other's key only on the GridAdmin's proposal, and one vote is always needed", () => {
  const needed = (homes: number, yes: readonly number[]) =>
    neededVotes(streetOf(homes).roster, councilWith(), proposal(1, about("stop", homes), { yes }));
  assert.equal([needed(2, [1]), needed(2, []), needed(1, [])], [2, 1, 1]);
});

test("a household that has left loses its votes, its stop and its critical status", () => {
  const before = councilWith({
    open: [proposal(1, feeOf(1), { yes: [1, 4] }), proposal(2, feeOf(2), { yes: [1], no: [4, 2] })],
    critical: [home(4), home(2)],
    stops: stops({ 3: "undone", 4: "confirmed" }),
  });
  const after = {
    ...before,
    open: [proposal(1, feeOf(1), { yes: [1] }), proposal(2, feeOf(2), { yes: [1], no: [2] })],
    critical: [home(2)],
    stops: stops({ 3: "undone" }),
  };
  assert.equal(councilAfterRosterChange(before, streetOf(3).roster, rosterMotion("revoke", 4).change), after);
  assert.equal(councilAfterRosterChange(before, streetOf(3).roster, undefined), after);
});

test("critical status follows a household to its new key, and the other households keep theirs", () => {
  const before = councilWith({ critical: [home(1), home(2)] });
  assert.equal(councilAfterRosterChange(before, streetOf(5).roster, REKEY).critical, [home(1), home(4)]);
});

test("the vote of a household that has left does not help to carry a proposal", () => {
  const street = new VotingStreet(5, [1, 2], { constitution: { share: [1, 2], period: 20 } });
  street.say(["dep5", proposing(feeOf(1))]);
  street.carry(rosterMotion("revoke", 5));
  street.vote(1, true, 1, 2);
  assert.equal([street.decided, street.council.open[0]?.yes.length], [["2 carried"], 2]);
});

test("a state holds at most 448 open proposals: two for each of 200 members, 32 more, and the GridAdmin's 16", () => {
  const read = (count: number) => {
    const open = Array.from({ length: count }, (_, index) => proposal(index + 1, feeOf(1)));
    return codeOf(decode(encode(cborCouncil(councilWith({ open }))), councilDecoder, 100_000));
  };
  assert.equal([448, 449].map(read), ["accept", "BAD_SHAPE"]);
});

test.run();
