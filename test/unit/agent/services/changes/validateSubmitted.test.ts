/** Which submitted transactions a gateway refuses, and how it explains that. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { DELEGATE, placeOf } from "../../../../../agent/core/ledger/state/transaction.ts";
import { FIRST_RELEASE } from "../../../../../agent/core/membership/contracts.ts";
import { validateSubmitted, withoutEffect } from "../../../../../agent/services/changes/validateSubmitted.ts";
import { QueueStreet, removal } from "../../../../support/accounts/queuedChanges.ts";
import { signTransaction, testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import { delegatedPolicy, delegating } from "../../../../support/ledger/delegation.ts";
import { testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { homeId } from "../../../../support/ledger/votingStreet.ts";

const textOf = (verdict) => (verdict?.code ? `${verdict.code}: ${verdict.detail}` : "accepted");
const NO_FORECAST = { bySequence: new Map() };

function verdictOn(ledger, batch, waiting = [], releases = { isReadable: () => true }) {
  return textOf(
    validateSubmitted({ ledger, releases }, batch, new Map(waiting.map((one) => [placeOf(one), one]))),
  );
}

test("only the GridAdmin's numbers may go beyond the next block, and only without a gap", () => {
  const street = new QueueStreet(5);
  const paid = (...sequences) => sequences.map((sequence) => street.paid(sequence));
  assert.is(verdictOn(street, paid(1, 2, 3, 4, 5)), "accepted");
  assert.is(verdictOn(street, paid(5), paid(4)), "accepted");
  assert.match(verdictOn(street, paid(6), paid(4)), "TRANSACTION_AHEAD");
  assert.match(verdictOn(street, [street.byHome(5)], [street.byHome(4)]), "TRANSACTION_AHEAD");
  assert.match(verdictOn(street.commit(...paid(1, 2)), paid(2), paid(1)), "TRANSACTION_REPLAYED: sequence 2");
});

test("a number that is waiting cannot be taken again", () => {
  const street = new QueueStreet();
  const first = street.paid(1);
  const second = street.paid(2);
  assert.match(verdictOn(street, [first], [first]), "TRANSACTION_DUPLICATE");
  assert.match(verdictOn(street, [street.paid(1, 99)], [first]), "TRANSACTION_CONTRADICTED");
  assert.match(verdictOn(street, [first, street.paid(1, 99)]), "TRANSACTION_CONTRADICTED");
  assert.match(verdictOn(street, [first, second], [second]), "CHANGE_STUCK: transaction 2 waits");
});

test("a bad signature under the GridAdmin's name points to the key or the genesis", () => {
  const street = new QueueStreet();
  assert.match(
    verdictOn(street, [street.paid(1, 1, "stranger")]),
    /^BAD_SIGNATURE: .*another street's genesis/,
  );
  const forged = { ...street.byHome(1), signature: street.byHome(2).signature };
  assert.is(verdictOn(street, [forged]), `BAD_SIGNATURE: ${homeId("dep1")}`);
});

test("a region's prices are refused under a version that the street has used", () => {
  const street = new QueueStreet();
  const { genesis } = street.context;
  street.commit(street.byAdmin(1, delegating(genesis)));
  const content = delegatedPolicy(genesis, testPolicy(1_100));
  const signed = signTransaction(street.context, { signer: DELEGATE, sequence: 1, content });
  assert.match(verdictOn(street, [signed]), "POLICY_VERSION");
});

test("a transaction that too few gateways can read names this gateway's trial or the outdated voters", () => {
  const street = new QueueStreet();
  const members = [..."dcbae"].map((name) => ({ id: name, name, isVoter: name !== "e" }));
  const ledger = { state: street.state, next: { ...street.next, roster: { members } } };
  const stated = () =>
    new Map([
      ["a", FIRST_RELEASE],
      ["b", 6],
      ["c", 2],
    ]);
  const verdictWith = (own) =>
    verdictOn(ledger, [street.paid(1)], [], { isReadable: () => false, own, newest: 6, stated });
  assert.match(verdictWith(5), /^RULES_NOT_READY: .*health check/);
  assert.match(verdictWith(6), /^RULES_NOT_READY: 3 of 4 voters .* for a, d$/);
});

test("a batch with a transaction without effect is refused with the place or the id of that transaction", () => {
  const street = new QueueStreet();
  const first = street.paid(1);
  const second = street.paid(2);
  const refusalOf = (batch, replaces, detail) => {
    const bySequence = new Map([
      [1, { refusal: null }],
      [2, { refusal: { code: "PAYMENT_RANGE", detail } }],
    ]);
    return textOf(withoutEffect(street, { bySequence }, batch, replaces));
  };
  assert.is(refusalOf([first, street.byHome(2)], []), "accepted");
  assert.is(refusalOf([second], [], "0"), "PAYMENT_RANGE: 0");
  assert.match(
    refusalOf([first, second], [], "0"),
    /^PAYMENT_RANGE: .*entry 2 of 2 would have no effect \(0\)$/,
  );
  assert.match(
    refusalOf([first, second], ["a", "b"]),
    /change b, which you can dismiss, would have no effect$/,
  );
});

test("a transaction that names a removed key is refused, also while the removal is pending", () => {
  const street = new QueueStreet();
  const refusalOf = (content, head = street) =>
    textOf(withoutEffect(head, NO_FORECAST, [street.byAdmin(9, content)], []));
  const issue = (name) => ({ kind: "issue", to: homeId(name), amount: 1n });
  const enrolment = testEnrolment("new-key", undefined, { name: "dep2" });
  const rekey = { kind: "roster", change: { kind: "rekey", member: homeId("dep2"), enrolment } };
  street
    .commit(street.byAdmin(1, rekey))
    .commit()
    .commit(street.byAdmin(2, removal("dep3")));
  assert.is(refusalOf(issue("dep3")), "ISSUE_NOT_MEMBER: dep3 is no longer a member");
  assert.match(
    refusalOf(removal("dep2")),
    RegExp(`^ROSTER_UNKNOWN_MEMBER: .*former key of dep2.*${homeId("new-key")}`),
  );
  const admission = { kind: "roster", change: { kind: "admit", enrolment, isVoter: true } };
  for (const content of [issue("dep1"), issue("stranger"), admission])
    assert.is(refusalOf(content), "accepted");
  street.commit().commit(street.byAdmin(3, removal("new-key")));
  assert.match(refusalOf(issue("new-key")), `${homeId("new-key")} is no longer a member`);
});

test.run();
