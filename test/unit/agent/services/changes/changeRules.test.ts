/** Which later transactions count as a repetition of refused ones. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { accountNumbered } from "../../../../../agent/core/market/siteAccount.ts";
import type { AccountStep } from "../../../../../agent/core/site/accountSteps.ts";
import { intervalIndex, microCoins } from "../../../../../agent/core/units.ts";
import type { Change } from "../../../../../agent/ports/changeStore.ts";
import {
  canSignAgain,
  withRepeats,
  withReplaced,
} from "../../../../../agent/services/changes/changeRules.ts";
import { payment, queued, REFUSED, removal } from "../../../../support/accounts/queuedChanges.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";

const test = suite("a refused change");

const account = accountNumbered(1);
const at = intervalIndex(1);
const paid = (amount: bigint) =>
  ({ kind: "book", reason: "payment", from: "cash", to: account, amount: microCoins(amount), at }) as const;
const bill = (content: number) =>
  ({
    kind: "bill",
    number: 1,
    account,
    from: at,
    to: at,
    hash: hashOf(Uint8Array.of(content)),
    corrects: null,
  }) as const;
const signedOf = (steps: readonly AccountStep[]) =>
  ({
    transaction: {
      signer: "grid-admin",
      sequence: 7,
      content: { kind: "accounts", byCashier: false, steps },
    },
    signature: new Uint8Array(),
  }) as const;

for (const [name, refused, added, expected] of [
  ["is closed by the same import", [paid(100n)], [paid(100n)], [true, true]],
  [
    "is repeated by an overlapping import, and keeps its notice",
    [paid(100n), paid(5n)],
    [paid(100n), paid(2_000n)],
    [true, false],
  ],
  ["is repeated by another bill for the same period", [bill(1)], [bill(2)], [true, false]],
  ["is not repeated by another amount", [paid(100n)], [paid(101n)], [false, false]],
] as const)
  test(name, () => {
    const outcome = { height: null, code: "CHANGE_EPOCH_ENDED" };
    const change: Partial<Change> = {
      signed: signedOf(refused),
      outcome,
      isSeen: false,
      isSignedAgain: false,
    };
    const [after] = withReplaced([change as Change], [signedOf(added)]);
    assert.equal([after?.isSignedAgain, after?.isSeen], expected);
  });

function refusedPrices(version: number, code = "POLICY_PAST"): Change {
  const content = { kind: "policy", signed: signPolicy(testPolicy(version, { version })) } as const;
  const signed = { ...signedOf([]), transaction: { ...signedOf([]).transaction, content } };
  const change: Partial<Change> = { id: `${version}`, signed, outcome: { height: 3, code } };
  return change as Change;
}

test("of prices cannot be signed again after newer prices", () => {
  const offered = (...replaces: string[]) =>
    withReplaced([refusedPrices(2), refusedPrices(3)], [refusedPrices(4).signed], replaces).map(canSignAgain);
  assert.equal(offered(), [false, false]);
  assert.equal(offered("3"), [false, false]);
  assert.equal(offered("2"), [false, true]);
});

const withContent = (content) => ({ ...signedOf([]), transaction: { ...signedOf([]).transaction, content } });
const marksOf = (changes) => changes.map(({ isSignedAgain }) => isSignedAgain === true);

test("is repeated by a payment with another reason, but not by the removal of another member", () => {
  const changes = [payment(5), payment(5), removal("dep1")].map((one) => queued(withContent(one), REFUSED));
  const added = [{ ...payment(5), reason: "imported" }, removal("dep2"), payment(5)].map(withContent);
  assert.equal(marksOf(withReplaced(changes, added)), [true, true, false]);
});

test("of prices is repeated by any new prices, and a waiting one only by prices of its version", () => {
  const waiting = (version) => queued(refusedPrices(version).signed);
  const changes = [refusedPrices(2), waiting(3), waiting(4), queued(withContent(payment(5)), REFUSED)];
  const after = (content) => marksOf(withRepeats(changes, [withContent(content)], () => true));
  const prices = { kind: "policy", signed: signPolicy(testPolicy(99, { version: 4 })) };
  assert.equal(after(prices), [true, false, true, false]);
  assert.equal(after(payment(6)), [false, false, false, false]);
});

test("of another kind neither replaces earlier prices nor is replaced by later ones", () => {
  const lost = queued(withContent(payment(5)), REFUSED, { id: "payment" });
  const changes = [refusedPrices(2), lost, refusedPrices(3)];
  assert.equal(marksOf(withReplaced(changes, [], ["payment"])), [false, true, false]);
  assert.equal(marksOf(withReplaced(changes, [], ["3"])), [true, false, true]);
});

test("whose fixed period has passed is not offered for signing again", () => {
  assert.not(canSignAgain(refusedPrices(2, "WORD_PAST")));
});

test.run();
