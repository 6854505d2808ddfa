/** The rules of protocol version 5 about critical members and inquiries. Every block is validated from its bytes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { criticalOf } from "../../../../../../agent/core/council/council.ts";
import { stateRoot } from "../../../../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { validateTransaction } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { chainIdOf, type GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import type { RosterChange } from "../../../../../../agent/core/membership/rosterDelta.ts";
import {
  inquirySignBytes,
  inquiryState,
  isOpenToInquiry,
} from "../../../../../../agent/core/records/inquiry.ts";
import { settledSeconds } from "../../../../../../agent/core/records/register.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { signTransaction, testEnrolment } from "../../../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../../../support/ledger/fixtureSignatures.ts";
import { keyOf, nextWith, outcomeOf, rulesFrom } from "../../../../../support/ledger/governedChain.ts";
import { homeId, proposing, VotingStreet, type Word } from "../../../../../support/ledger/votingStreet.ts";
import { secretKeyOf } from "../../../../../support/streets/memoryStreet.ts";

const test = suite("critical members and inquiries");
const DAY = 86_400;
const critical = (name: string, isCritical = true, by: string = GRID_ADMIN): Word => [
  by,
  { kind: "critical", member: homeId(name), isCritical },
];
const change = (asked: RosterChange): Word => [GRID_ADMIN, { kind: "roster", change: asked }];
const nowOf = ({ context, state }: VotingStreet) => settledSeconds(context.genesis, state);
const statesOf = (street: VotingStreet) =>
  (street.state.inquiries ?? []).map((one) => inquiryState(one, nowOf(street)));

/** Returns a street in which each block settles one day, and whose Regulator may read two days back. */
function dailyStreet(changes: Partial<GenesisBody> = {}): VotingStreet {
  const records = { keepers: null, copies: 1, inquiryDays: 2 };
  return new VotingStreet(3, null, {
    intervalMs: DAY * 1_000,
    firstInterval: intervalIndex(20_000),
    policies: [],
    records,
    ...changes,
  });
}

/** Returns dep2's transaction with an inquiry. `days` and `at` count from the ledger's time before the block. */
function inquiry(
  street: VotingStreet,
  { days = [-1, 0], at = 60, by = "regulator", owner = "dep1" } = {},
): Word {
  const [from = 0, to = 0] = days.map((day) => nowOf(street) + day * DAY);
  const asked = { owner: homeId(owner), span: { from, to }, atSeconds: nowOf(street) + at };
  const signature = signMessage(secretKeyOf(by), inquirySignBytes(asked, chainIdOf(street.context.genesis)));
  return ["dep2", { kind: "records", act: { kind: "inquiry", signed: { inquiry: asked, signature } } }];
}

function answer(street: VotingStreet, by = "dep1", place = 0): Word {
  const askedSeconds = street.state.inquiries?.[place]?.atSeconds ?? 0;
  return [by, { kind: "records", act: { kind: "answer", askedSeconds, records: 1 } }];
}

function verdictOn(street: VotingStreet, [name, content]: Word): string {
  const signer = name === GRID_ADMIN ? name : homeId(name);
  const sequence = (street.state.sequences.get(signer) ?? 0) + 1;
  return outcomeOf(
    validateTransaction(
      street.context,
      street.state,
      signTransaction(street.next, { signer, sequence, content }),
    ),
  );
}

test("version 4 accepts none of the new transactions, and a street that upgrades accepts them from that height", () => {
  const street = dailyStreet({ contracts: contractsOf(4) });
  const verdicts = () =>
    [critical("dep1"), inquiry(street), answer(street)].map((word) => verdictOn(street, word));
  street.say([GRID_ADMIN, rulesFrom(5, 4)]);
  nextWith(street, [], [5, 5, 5]);
  assert.equal(verdicts(), Array(3).fill("ignore TRANSACTION_NEEDS_RULES"));
  nextWith(street, [], [5, 5, 5]);
  assert.equal(street.say(critical("dep1"), inquiry(street)), [null, null]);
  assert.equal([street.blocks.at(-1)?.block.header.rules, statesOf(street)], [5, ["waiting"]]);
});

test("only the GridAdmin names critical members, at most a third, and removes them without a trace in the state", () => {
  const street = new VotingStreet(6, null);
  assert.is(verdictOn(street, critical("dep1", true, "dep1")), "reject TRANSACTION_NOT_GRID_ADMIN");
  assert.equal(street.say(critical("dep1"), critical("dep1"), critical("dep2"), critical("dep3")), [
    null,
    "CRITICAL_NO_CHANGE",
    null,
    "CRITICAL_TOO_MANY",
  ]);
  assert.equal(criticalOf(street.state), [homeId("dep1"), homeId("dep2")]);
  assert.equal(
    street.say(critical("nobody"), critical("dep3", false), critical("dep1", false), critical("dep2", false)),
    ["ROSTER_UNKNOWN_MEMBER", "CRITICAL_NO_CHANGE", null, null],
  );
  assert.not.ok("namedCritical" in street.state);
});

test("the critical status follows a change of keys, and ends when the member leaves", () => {
  const street = new VotingStreet(5, null);
  street.say(
    critical("dep5"),
    change({ kind: "rekey", member: homeId("dep5"), enrolment: testEnrolment("anew") }),
  );
  street.pass(2);
  assert.equal(criticalOf(street.state), [homeId("anew")]);
  street.say(change({ kind: "revoke", member: homeId("anew") }));
  street.pass(2);
  assert.not.ok("namedCritical" in street.state);
});

test("once member voting is enabled, the named members stay critical and only a vote changes that", () => {
  const street = new VotingStreet(6, null);
  const constitute: Word = [
    GRID_ADMIN,
    { kind: "council", act: { kind: "constitute", constitution: { share: [1, 2], period: 4 } } },
  ];
  assert.equal(street.say(critical("dep5"), constitute, critical("dep4"), critical("dep5", false)), [
    null,
    null,
    "CRITICAL_NEEDS_VOTE",
    "CRITICAL_NEEDS_VOTE",
  ]);
  assert.equal([street.council.critical, street.state.namedCritical], [[homeId("dep5")], undefined]);
  street.say(["dep1", proposing({ kind: "ordinary", member: homeId("dep5") })]);
  street.vote(1, true, 2, 3, 4);
  assert.equal(criticalOf(street.state), []);
});

test("an inquiry waits for three days, is then unanswered, and only its owner can answer it, also late", () => {
  const street = dailyStreet();
  street.say(inquiry(street));
  street.pass(3);
  assert.equal(statesOf(street), ["waiting"]);
  assert.equal(
    [street.say(answer(street, "dep2")), statesOf(street)],
    [["INQUIRY_NOT_OPEN"], ["unanswered"]],
  );
  assert.equal(street.say(answer(street), answer(street)), [null, "INQUIRY_NOT_OPEN"]);
  assert.equal(
    [statesOf(street), street.state.inquiries?.[0]?.answer],
    [["answered"], { atSeconds: 20_006 * DAY, records: 1 }],
  );
});

test("an inquiry's days stay readable while it is open and for 30 days after the answer, unless the right ends", () => {
  const street = dailyStreet();
  street.say(inquiry(street));
  const isOpen = (fromDay: number, atDay: number, inquiryDays = 2, owner = "dep1") =>
    isOpenToInquiry(
      { owner: homeId(owner), span: { from: fromDay * DAY, to: 20_000 * DAY }, atSeconds: atDay * DAY },
      { terms: { keepers: null, copies: 1, inquiryDays }, inquiryFrom: 0, pages: [] },
      street.state.inquiries ?? [],
    );
  assert.equal(
    [
      isOpen(19_999, 20_100),
      isOpen(19_998, 20_100),
      isOpen(19_999, 20_100, 0),
      isOpen(19_999, 20_100, 2, "dep2"),
    ],
    [true, false, false, false],
  );
  street.say(answer(street));
  assert.equal([isOpen(19_999, 20_031), isOpen(19_999, 20_032)], [true, false]);
});

test("an inquiry cannot be renewed once its days are older than the terms allow", () => {
  const street = dailyStreet();
  street.say(inquiry(street));
  street.say(answer(street));
  assert.equal(street.say(inquiry(street, { days: [-3, -2] })), ["INQUIRY_NOT_PERMITTED"]);
});

test("a repeated request may add recent days to an inquiry's, but no old days and none before a notice period ends", () => {
  const street = dailyStreet();
  street.say(inquiry(street, { days: [-1, 1] }));
  const isMonthOpen = (atDay: number, inquiryFrom = 0) =>
    isOpenToInquiry(
      { owner: homeId("dep1"), span: { from: 19_999 * DAY, to: 20_029 * DAY }, atSeconds: atDay * DAY },
      { terms: { keepers: null, copies: 1, inquiryDays: 2 }, inquiryFrom, pages: [] },
      street.state.inquiries ?? [],
    );
  assert.equal(
    [isMonthOpen(20_003), isMonthOpen(20_004), isMonthOpen(20_003, 20_001 * DAY)],
    [true, false, false],
  );
});

test("a chain with a critical member, an answered inquiry and an open one keeps its state root", () => {
  const street = dailyStreet();
  assert.equal(street.say(critical("dep3"), inquiry(street)), [null, null]);
  assert.equal(street.say(answer(street), inquiry(street, { owner: "dep3" })), [null, null]);
  // The salt of version 6 depends on the signatures of the readings.
  const { salt: _, ...unsalted } = street.state;
  assert.is(stateRoot(unsalted), "01c9aa4930e80bcc7b47247747950bc4d37ddc7c10c0bfcaac73a17fd5e0d4ad");
});

test("an inquiry needs a separate Regulator's signature, days within the terms and a current time, and counts once", () => {
  const street = dailyStreet();
  for (const [wrong, code] of [
    [{ by: "dep2" }, "INQUIRY_NOT_PERMITTED"],
    [{ by: "grid-admin" }, "INQUIRY_NOT_PERMITTED"],
    [{ owner: "nobody" }, "INQUIRY_NOT_PERMITTED"],
    [{ days: [-3, 0] as number[] }, "INQUIRY_NOT_PERMITTED"],
    [{ days: [0, 2] as number[] }, "INQUIRY_NOT_PERMITTED"],
    [{ at: -1 }, "INQUIRY_OUTDATED"],
    [{ at: 2 * DAY + 1, days: [1, 2] as number[] }, "INQUIRY_OUTDATED"],
  ] as const)
    assert.equal(street.say(inquiry(street, wrong)), [code], JSON.stringify(wrong));
  assert.equal(street.say(inquiry(street, { days: [-2, 1] }), inquiry(street, { days: [-2, 1] })), [
    null,
    "INQUIRY_OUTDATED",
  ]);
  const oneKey = dailyStreet({ regulatorKey: keyOf("grid-admin") });
  assert.equal(oneKey.say(inquiry(oneKey, { by: "grid-admin" })), ["INQUIRY_NOT_PERMITTED"]);
});

test("the state keeps eight inquiries about a household, drops an answered one first, and forgets a former key", () => {
  const street = dailyStreet();
  const days = () => street.state.inquiries?.map(({ atSeconds }) => Math.floor(atSeconds / DAY) - 20_000);
  for (let made = 0; made < 8; made += 1) street.say(inquiry(street));
  street.say(answer(street, "dep1", 2));
  for (const _ of [1, 2]) street.say(inquiry(street));
  assert.equal(days(), [1, 3, 4, 5, 6, 7, 9, 10]);
  street.say(change({ kind: "rekey", member: homeId("dep1"), enrolment: testEnrolment("anew") }));
  street.pass(2);
  assert.is(days(), undefined);
});

test.run();
