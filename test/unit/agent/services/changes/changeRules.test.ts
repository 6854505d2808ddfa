/** Which later transactions count as a repetition of refused ones. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { accountNumbered } from "../../../../../agent/core/market/siteAccount.ts";
import type { AccountStep } from "../../../../../agent/core/site/accountSteps.ts";
import { intervalIndex, microCoins } from "../../../../../agent/core/units.ts";
import type { Change } from "../../../../../agent/ports/changeStore.ts";
import { withReplaced } from "../../../../../agent/services/changes/changeRules.ts";
import { signPolicy, testPolicy } from "../../../../support/testPolicy.ts";

const test = suite("a refused change");

const [account, at] = [accountNumbered(1), intervalIndex(1)];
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

test("of prices cannot be signed again after newer prices", () => {
  const pricesFrom = (from: number) => {
    const signed = signPolicy(testPolicy(from));
    return {
      ...signedOf([]),
      transaction: { ...signedOf([]).transaction, content: { kind: "policy", signed } },
    } as const;
  };
  const change: Partial<Change> = { signed: pricesFrom(1), outcome: { height: 3, code: "POLICY_PAST" } };
  assert.is(withReplaced([change as Change], [pricesFrom(9)])[0]?.isSignedAgain, true);
});

test.run();
