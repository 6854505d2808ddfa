/** Which changes need attention, which are withdrawn, and which leave the list. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { accountNumbered } from "../../../../../agent/core/market/siteAccount.ts";
import {
  canSignAgain,
  isOpen,
  isReported,
  isUnseenRefusal,
  withoutOld,
  withoutOvertaken,
  withoutUncompared,
  withRepeats,
  withReplaced,
} from "../../../../../agent/services/changes/changeRules.ts";

const APPLIED = { outcome: { height: 1, code: null } };
const refused = (code = "CHANGE_EPOCH_ENDED") => ({ outcome: { height: null, code } });
const signed = (content, signer = "grid-admin") => ({ transaction: { signer, sequence: 7, content } });
const booked = (amount, at = 1) =>
  signed({
    kind: "accounts",
    byCashier: false,
    steps: [{ kind: "book", reason: "payment", from: "cash", to: accountNumbered(1), amount, at }],
  });
const OF_HOUSEHOLD = { signed: signed({ kind: "bid" }, "household") };

function change(...parts) {
  const usual = { signed: booked(1n), outcome: null, origin: "submitted", batch: 1 };
  return Object.assign(usual, { isSent: false, isSeen: false, isSignedAgain: false }, ...parts);
}

const codesOf = (changes) =>
  changes.map(({ outcome }) => outcome?.code.replace("CHANGE_", "") ?? "-").join(" ");

test("a refusal and money that was booked twice need attention until somebody has seen them", () => {
  const twice = { ...APPLIED, isSignedAgain: true };
  for (const [one, expected] of [
    [change(), [false, true]],
    [change({ isSignedAgain: true }), [false, true]],
    [change(APPLIED), [false, false]],
    [change({ outcome: { height: 1, code: "PUT_TO_VOTE" } }), [false, false]],
    [change(refused()), [true, true]],
    [change(refused(), { isSeen: true }), [true, false]],
    [change(twice), [true, true]],
    [change(twice, { signed: signed({ kind: "roster" }) }), [false, false]],
  ])
    assert.equal([isReported(one), isOpen(one)], expected);
  assert.equal([change(refused()), change(refused(), { isSeen: true })].map(isUnseenRefusal), [true, false]);
});

test("only a GridAdmin's change that is certainly lost, and not bound to its moment, can be signed again", () => {
  assert.ok(canSignAgain(change(refused())));
  const bound = [
    { kind: "succession" },
    { kind: "treasurer" },
    { kind: "accounts", steps: [{ kind: "book" }, { kind: "bill" }] },
  ];
  for (const other of [
    APPLIED,
    { outcome: null },
    refused("CHANGE_OUTCOME_UNKNOWN"),
    OF_HOUSEHOLD,
    { isSignedAgain: true },
    ...bound.map((content) => ({ signed: signed(content) })),
  ])
    assert.not(canSignAgain(change(refused(), other)));
});

test("each effect of another transaction repeats one change, and an identical one first", () => {
  const repeated = (changes, ...others) =>
    withRepeats(changes, others, ({ batch }) => batch === 1).map(({ isSignedAgain }) => isSignedAgain);
  const [first, second] = [1, 2].map((at) => change({ signed: booked(5n, at) }));
  assert.equal(repeated([first, second], booked(5n, 2)), [false, true]);
  assert.equal(repeated([first, second], booked(5n, 3)), [true, false]);
  assert.equal(repeated([first, second], booked(5n, 3), booked(5n, 4)), [true, true]);
  assert.equal(repeated([{ ...first, isSignedAgain: true }, second], booked(5n, 3)), [true, true]);
  assert.equal(repeated([{ ...first, batch: 2 }, second], booked(5n, 1)), [false, true]);
});

test("signing a change again closes only that change, and a waiting one is never replaced", () => {
  const changes = [change(refused(), { id: "a" }), change(refused(), { id: "b" })];
  const marks = (all) => all.map(({ isSignedAgain, isSeen }) => [isSignedAgain, isSeen]);
  assert.equal(marks(withReplaced(changes, [booked(1n)], ["b"])), [
    [false, false],
    [true, true],
  ]);
  assert.equal(marks(withReplaced([change()], [booked(1n)])), [[false, false]]);
});

test("a change that a skipped block may repeat is neither sent nor offered again", () => {
  const changes = [
    change({ origin: "adopted" }),
    change(refused()),
    change({ isSent: true }),
    change(refused("WORD_PAST")),
  ];
  const after = withoutUncompared(
    [...changes.map((one) => ({ ...one, id: "a" })), change({ id: "b" })],
    new Set("a"),
  );
  assert.equal(
    [codesOf(after), after[0].origin],
    ["OUTCOME_UNKNOWN OUTCOME_UNKNOWN - WORD_PAST -", "submitted"],
  );
});

test("unsent changes are withdrawn from the first that is repeated or whose batch has lost a number", () => {
  const sent = change({ isSent: true });
  const other = change({ batch: 2 });
  const after = (...changes) => codesOf(withoutOvertaken(changes));
  assert.is(
    after(change(refused("CHANGE_DISPLACED")), sent, other, change(), other, sent),
    "DISPLACED - - OVERTAKEN OVERTAKEN -",
  );
  assert.is(after(change({ isSignedAgain: true }), other), "OVERTAKEN OVERTAKEN");
  assert.is(after(change(refused()), { ...sent, isSignedAgain: true }, change()), "EPOCH_ENDED - -");
});

test("the list keeps what is open, and the newest of what is finished", () => {
  const firstKept = (...parts) =>
    withoutOld(Array.from({ length: 300 }, (_, id) => change(...parts, { id })))[0]?.id;
  assert.equal(
    [firstKept(), firstKept(OF_HOUSEHOLD), firstKept(refused()), firstKept(APPLIED)],
    [0, 0, 0, 300 - 256],
  );
  assert.equal(
    [{}, { isSeen: true }].map((seen) => firstKept(OF_HOUSEHOLD, refused(), seen)),
    [300 - 100, 300 - 20],
  );
  const mixed = [
    change(APPLIED, OF_HOUSEHOLD),
    ...Array.from({ length: 256 }, () => change(APPLIED)),
    change(APPLIED, OF_HOUSEHOLD),
  ];
  assert.is(withoutOld(mixed).length, mixed.length);
  const unknown = refused("CHANGE_OUTCOME_UNKNOWN");
  const [heard, adopted] = ["heard", "adopted"].map((origin) => ({ origin }));
  assert.equal(
    [
      firstKept(heard),
      firstKept(heard, refused()),
      firstKept(adopted, unknown),
      firstKept(adopted, refused()),
      firstKept(unknown),
    ],
    [0, undefined, undefined, 0, 0],
  );
});

test.run();
