/** Member voting: the households decide, and the GridAdmin cannot take away a vote alone. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { hasEffect } from "../../../../../../agent/app/founding/invitations/admissions.ts";
import type { Admission } from "../../../../../../agent/app/founding/invitations/invitationFiles.ts";
import { type Bylaws, NO_BYLAWS } from "../../../../../../agent/core/council/bylaws.ts";
import { criticalOf, isStopped } from "../../../../../../agent/core/council/council.ts";
import { type Motion, motionHash } from "../../../../../../agent/core/council/motion.ts";
import { isBound } from "../../../../../../agent/core/ledger/blocks/bodyTree.ts";
import { filteredBlockOf } from "../../../../../../agent/core/ledger/reports/filteredBlock.ts";
import { openStreetHistory, withBlock } from "../../../../../../agent/core/ledger/reports/streetHistory.ts";
import { validateForSettlement } from "../../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { policyInForce } from "../../../../../../agent/core/ledger/state/policyInForce.ts";
import { stateRoot } from "../../../../../../agent/core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
  type TransactionSigner,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applyCouncilAct } from "../../../../../../agent/core/ledger/transactions/council/applyCouncilAct.ts";
import { enactMotion } from "../../../../../../agent/core/ledger/transactions/council/enactMotion.ts";
import { validateTransaction } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { type Majority, votesNeeded } from "../../../../../../agent/core/membership/constitution.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../../../../agent/core/membership/genesis.ts";
import { readGenesis } from "../../../../../../agent/core/membership/readGenesis.ts";
import type { RosterChange } from "../../../../../../agent/core/membership/rosterDelta.ts";
import { intervalIndex, pricePerKwh } from "../../../../../../agent/core/units.ts";
import { presenceDue } from "../../../../../../agent/services/duties/presence.ts";
import { councilApi } from "../../../../../../agent/services/views/councilApi.ts";
import { ownVoteOf } from "../../../../../../agent/services/views/councilOwnVote.ts";
import {
  signTransaction,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../../../support/ledger/chainBuilder.ts";
import { outcomeOf, successionOf } from "../../../../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { homeId, proposing, VotingStreet, type Word } from "../../../../../support/ledger/votingStreet.ts";

const test = suite("the council");
const bylaws = (changes: Partial<Bylaws>): Motion => ({ kind: "bylaws", changes });
const fee = (amount: number) => bylaws({ fee: pricePerKwh(BigInt(amount)) });
const about = (kind: "critical" | "ordinary" | "stop" | "resume", home: number): Motion => ({
  kind,
  member: homeId(`dep${home}`),
});
const roster = (change: RosterChange) => ({ kind: "roster", change }) as const;
const admit = (name: string) => roster({ kind: "admit", enrolment: testEnrolment(name), isVoter: true });
const revoke = (home: number) => roster({ kind: "revoke", member: homeId(`dep${home}`) });
const REKEY = roster({ kind: "rekey", member: homeId("dep5"), enrolment: testEnrolment("anew") });
const stop = (home: number): Word => [GRID_ADMIN, proposing(about("stop", home))];
const names = (street: VotingStreet) =>
  street.next.roster.members
    .map(({ name }) => name)
    .sort()
    .join(" ");

test("the required majority is rounded up, and is always more than half", () => {
  const needed = (share: Majority) => [1, 2, 3, 4, 5, 6, 200].map((homes) => votesNeeded(share, homes));
  assert.equal(needed([1, 2]), [1, 2, 2, 3, 3, 4, 101]);
  assert.equal(needed([2, 3]), [1, 2, 2, 3, 4, 4, 134]);
});

test("a genesis may set a majority only within its range, and under a version that supports it", () => {
  const judged = (share: Majority, period: number, edition = 4) =>
    outcomeOf(
      readGenesis(
        encodeGenesis(
          testGenesis([testEnrolment("dep1")], {
            constitution: { share, period },
            contracts: contractsOf(edition),
          }),
        ),
        verify,
      ),
    );
  assert.is(judged([2, 3], 2_880), "accept");
  const refused = [
    judged([1, 3], 4),
    judged([0, 0], 4),
    judged([3, 2], 4),
    judged([1, 2], 3),
    judged([1, 2], 2_881),
    judged([1, 2], 4, 3),
  ];
  assert.equal([...new Set(refused)], ["reject SHARE_RANGE"]);
});

test("a running street is handed over by its GridAdmin, once", () => {
  const street = new VotingStreet(3, null);
  const share = {
    kind: "council",
    act: { kind: "constitute", constitution: { share: [2, 3], period: 8 } },
  } as const;
  assert.equal(street.say(["dep1", proposing(fee(1))], ["dep2", share], stop(1)), [
    "SHARE_NONE",
    "SHARE_NOT_GRID_ADMIN",
    "SHARE_NONE",
  ]);
  assert.equal(street.say([GRID_ADMIN, share], [GRID_ADMIN, share], [GRID_ADMIN, revoke(1)]), [
    null,
    "SHARE_TAKEN",
    "PUT_TO_VOTE",
  ]);
});

test("bylaws price trades from the third interval after their block, and statements know of them", () => {
  const street = new VotingStreet(3);
  street.say(["dep1", proposing(bylaws({ price: pricePerKwh(100_000n), fee: pricePerKwh(0n) }))]);
  street.vote(1, true, 2);
  const { block } = street.blocks.at(-1)!;
  const did = { dep1: [1_000, 0], dep2: [0, 1_000] } as const;
  const trades = street
    .assemble([did, did, did])
    .block.body.intervals.map(({ settlement }) => settlement!.trades[0]!);
  assert.equal(
    trades.map(({ paid, fee }) => [paid, fee]),
    [
      [200_000n, 3_000n],
      [200_000n, 3_000n],
      [100_000n, 0n],
    ],
  );
  const book = openStreetHistory(street.context.genesis, genesisState(street.context));
  assert.equal(
    withBlock(book, filteredBlockOf(block, new Set([homeId("dep3")])).block).bylaws,
    street.council.bylaws,
  );
  assert.not.ok(isBound({ ...block, body: { ...block.body, decisions: [] } }));
  assert.is.not(
    stateRoot(street.state),
    stateRoot({ ...street.state, council: { ...street.council, bylaws: [] } }),
  );
});

test("a bylaw is limited by a later policy's bounds, and can be reset", () => {
  const street = new VotingStreet(1);
  street.say(["dep1", proposing(bylaws({ price: pricePerKwh(400_000n), fee: pricePerKwh(400_000n) }))]);
  street.say([
    GRID_ADMIN,
    { kind: "policy", signed: signPolicy(testPolicy(2_000, { version: 2, cap: pricePerKwh(250_000n) })) },
  ]);
  const later = () => policyInForce(street.context.genesis, street.state, intervalIndex(2_000))!;
  assert.equal([later().prices[0]?.trade, later().fee], [250_000n, 250_000n]);
  street.say(["dep1", proposing(bylaws({ price: null }))]);
  assert.equal([later().prices[0]?.trade, later().fee], [200_000n, 250_000n]);
});

test("a repeated or late vote, an unknown proposal and a voter that is not a household each have their own code", () => {
  const street = new VotingStreet();
  street.say(["dep1", proposing(revoke(5))]);
  assert.equal(street.vote(1, false, 1, GRID_ADMIN), ["VOTE_TWICE", "VOTE_NOT_HOUSEHOLD"]);
  const onOther = {
    kind: "council",
    act: { kind: "vote", number: 1, motion: motionHash(fee(1)), isYes: true },
  } as const;
  assert.equal(street.say(["dep2", onOther]), ["PROPOSAL_UNKNOWN"]);
  street.vote(1, true, 2, 3);
  assert.equal(
    [street.vote(1, true, 4), street.vote(2, true, 4)],
    [["VOTE_AFTER_END"], ["PROPOSAL_UNKNOWN"]],
  );
  const late = signTransaction(street.context, { signer: homeId("dep5"), sequence: 1, content: onOther });
  assert.is(
    outcomeOf(validateTransaction(street.context, street.state, late)),
    "ignore TRANSACTION_STRANGER",
  );
});

test("what could have no effect is not put to the vote", () => {
  const street = new VotingStreet();
  street.carry(about("critical", 5));
  street.say(["dep2", proposing(fee(1))]);
  const refused = (motion: Motion, of = street, signer: TransactionSigner = homeId("dep1")) =>
    outcomeOf(applyCouncilAct(of.next, of.state, signer, { kind: "propose", motion })).replace("reject ", "");
  for (const [motion, code] of [
    [bylaws({ price: pricePerKwh(400_001n) }), "PROPOSAL_OUT_OF_BOUNDS"],
    [bylaws({ price: pricePerKwh(49_999n) }), "PROPOSAL_OUT_OF_BOUNDS"],
    [fee(400_001), "PROPOSAL_OUT_OF_BOUNDS"],
    [fee(1), "PROPOSAL_OPEN_ALREADY"],
    [bylaws({}), "PROPOSAL_NO_CHANGE"],
    [about("resume", 2), "PROPOSAL_NO_CHANGE"],
    [about("critical", 4), "CRITICAL_TOO_MANY"],
    [about("critical", 9), "ROSTER_UNKNOWN_MEMBER"],
    [admit("dep2"), "ROSTER_DUPLICATE"],
    [roster({ kind: "suspend", member: homeId("dep2") }), "ROSTER_NOT_ENTITLED"],
  ] as const)
    assert.is(refused(motion), code);
  assert.is(refused(fee(2), street, GRID_ADMIN), "PROPOSAL_NOT_HOUSEHOLD");
  const alone = new VotingStreet(1, [1, 2], { policies: [] });
  assert.equal(
    [fee(2), about("critical", 1), about("stop", 1)].map((motion) => refused(motion, alone)),
    ["PROPOSAL_NO_POLICY", "CRITICAL_TOO_MANY", "ROSTER_TOO_FEW_VOTERS"],
  );
});

test("a household has four proposals open, a block ends four, and bylaws change 64 times in 35 days", () => {
  const street = new VotingStreet(3);
  street.say(...[1, 2, 3, 4].map((amount): Word => ["dep1", proposing(fee(amount))]), [
    "dep2",
    proposing(fee(5)),
  ]);
  assert.equal(street.say(["dep1", proposing(fee(6))]), ["PROPOSALS_TOO_MANY"]);
  street.pass(3);
  assert.equal([street.decided.length, street.council.open.length], [4, 1]);
  const history = Array.from({ length: 64 }, (_, at) => ({ from: intervalIndex(at), bylaws: NO_BYLAWS }));
  const enacted = (at: number) =>
    enactMotion(
      street.next,
      { ...street.state, nextInterval: intervalIndex(at), council: { ...street.council, bylaws: history } },
      fee(7),
    );
  assert.equal([1_005, 3_400].map(enacted).map(outcomeOf), ["reject BYLAWS_TOO_OFTEN", "accept"]);
});

test("the GridAdmin alone admits, revokes and rekeys nobody", () => {
  const street = new VotingStreet();
  const asked = [admit("puppet"), revoke(4), REKEY].map((content): Word => [GRID_ADMIN, content]);
  assert.equal(street.say(...asked), ["PUT_TO_VOTE", "PUT_TO_VOTE", "PUT_TO_VOTE"]);
  assert.ok(hasEffect(street, { enrolment: testEnrolment("puppet") } as Admission));
  street.vote(2, false, 1, 2, 3);
  street.pass(5);
  assert.equal(
    [street.decided, names(street)],
    [["2 rejected", "1 lapsed", "3 lapsed"], "dep1 dep2 dep3 dep4 dep5"],
  );
});

test("a new key cannot be kept out by naming it a successor, and stays critical", () => {
  const street = new VotingStreet();
  street.carry(about("critical", 5));
  assert.equal(street.say([GRID_ADMIN, successionOf(street.context, 1, "regulator", "regulator", "anew")]), [
    null,
  ]);
  street.carry(REKEY);
  assert.equal([names(street), criticalOf(street.state)], ["anew dep1 dep2 dep3 dep4", [homeId("anew")]]);
  assert.equal(street.say([GRID_ADMIN, successionOf(street.context, 2, "regulator", "anew", "anew")]), [
    "SUCCESSION_KEY_TAKEN",
  ]);
});

test("a stopped key counts for nothing from that block on, and again when the street does not confirm it", () => {
  const street = new VotingStreet();
  assert.equal(street.say(stop(5), stop(4), ["dep5", proposing(fee(1))]), [
    null,
    "STOPS_TOO_MANY",
    "KEY_STOPPED",
  ]);
  const [reading] = street.readings(street.state.nextInterval, { dep5: [0, 700] });
  const judged = () => outcomeOf(validateForSettlement(street.next, street.state, reading!));
  const asks = () => presenceDue(street.state, street.next.roster, homeId("dep5"))?.kind;
  street.pass(3);
  assert.equal([judged(), street.next.voters.voters.length, asks()], ["ignore KEY_STOPPED", 4, undefined]);
  street.pass(1);
  assert.equal(
    [street.decided, judged(), asks(), street.say(stop(5))],
    [["1 lapsed"], "accept", "roster", ["STOP_AGAIN"]],
  );
});

test("a stop neither lowers the votes that are needed, nor lets a proposal lapse that its household would carry", () => {
  const street = new VotingStreet(4);
  street.say(["dep1", proposing(fee(1))]);
  street.vote(1, true, 4);
  street.say(stop(4));
  street.vote(1, true, 2);
  street.pass(5);
  assert.equal(street.decided, ["2 lapsed"]);
  street.vote(1, true, 4);
  assert.equal(street.decided, ["2 lapsed", "1 carried"]);
});

test("a confirmed stop lasts until the street ends it, and a thief cannot shorten the time to confirm", () => {
  const street = new VotingStreet();
  street.say(["dep5", proposing(about("stop", 5))]);
  street.pass(3);
  street.say(stop(5));
  street.vote(1, true, 1, 2, 3);
  street.pass(4);
  assert.equal([street.decided, isStopped(street.state, homeId("dep5"))], [["1 carried"], true]);
  street.carry(about("resume", 5));
  assert.not.ok(isStopped(street.state, homeId("dep5")));
});

test("no key can veto its own end, but one of two households needs the GridAdmin against the other", () => {
  const three = new VotingStreet(3, [1, 1]);
  three.say(["dep1", proposing(revoke(3))]);
  three.vote(1, true, 2);
  const two = new VotingStreet(2);
  two.say(["dep1", proposing(revoke(2))]);
  two.say(stop(2));
  assert.equal([three.decided, two.decided], [["1 carried"], []]);
  two.vote(2, true, 1);
  assert.equal(two.decided, ["2 carried"]);
});

test("the API knows of a vote that waits for a block, and refuses a household that is leaving", async () => {
  const street = new VotingStreet();
  street.say(["dep1", proposing(revoke(5))]);
  const waiting: SignedTransaction[] = [];
  const submit = async (content: TransactionContent) => {
    waiting.push(signTransaction(street.next, { signer: homeId("dep5"), sequence: 1, content }));
    return waiting[0]!;
  };
  const modules = {
    enrolled: { id: homeId("dep5") },
    ledger: street,
    transactionPool: { next: () => waiting },
    submit,
  };
  const vote = async () => outcomeOf(await councilApi(modules).vote({ number: 1, isYes: false }));
  const due = () => ownVoteOf(modules).ownVote?.due;
  assert.equal([due(), await vote(), due(), await vote()], [[1], "accept", [], "reject VOTE_TWICE"]);
  assert.is(
    outcomeOf(await councilApi(modules).propose({ kind: "admit", enrolment: "AAAA" })),
    "reject ENROLMENT_REFUSED",
  );
  street.vote(1, true, 2, 3);
  assert.is(await vote(), "reject VOTE_NOT_HOUSEHOLD");
});

test.run();
