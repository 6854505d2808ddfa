/**
 * Who pays for late energy, and the standing charge of an interval. The figures are worked out from the specification.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { totalOf } from "../../../../../agent/base/totalOf.ts";
import { decode } from "../../../../../agent/core/codec.ts";
import { ZERO_HASH } from "../../../../../agent/core/hash.ts";
import { greatest, least } from "../../../../../agent/core/integers.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
} from "../../../../../agent/core/ledger/state/transaction.ts";
import { accountNumbered } from "../../../../../agent/core/market/siteAccount.ts";
import { meteringPointIdOf } from "../../../../../agent/core/membership/meteringPoints.ts";
import { type AccountStep, MAX_STEPS } from "../../../../../agent/core/site/accountSteps.ts";
import { standingChargeOf } from "../../../../../agent/core/site/charge.ts";
import { latePeriodShares, withTenancy } from "../../../../../agent/core/site/tenancy.ts";
import { intervalIndex, wh } from "../../../../../agent/core/units.ts";
import { accept } from "../../../../../agent/core/verdict.ts";

const test = suite("tenancy");
const point = meteringPointIdOf("flat-1");
const span = {
  from: intervalIndex(10),
  to: intervalIndex(20),
  start: [1_000n],
  end: [1_300n],
  wh: 300n,
  amount: -100n,
};

type Moves = readonly (readonly [account: number, from: number, register?: bigint])[];

const CASES: readonly (readonly [string, Moves, string])[] = [
  ["of a vacant flat is the house's", [], "house 300 -100"],
  [
    "is charged to the tenant of that time, not the current one",
    [
      [1, 0],
      [2, 20],
    ],
    "0001 300 -100",
  ],
  [
    "is charged to the tenant who moved in when it began",
    [
      [1, 0],
      [2, 10],
    ],
    "0002 300 -100",
  ],
  [
    "over a move without a register is the house's",
    [
      [1, 0],
      [2, 15],
    ],
    "house 300 -100",
  ],
  [
    "is divided at a manually read register",
    [
      [1, 0],
      [2, 15, 1_100n],
    ],
    "0001 100 -33, 0002 200 -67",
  ],
  [
    "is the house's when the register cannot be",
    [
      [1, 0],
      [2, 15, 1_301n],
    ],
    "house 300 -100",
  ],
  [
    "is the house's only as far as nobody read",
    [
      [1, 0],
      [2, 12],
      [3, 15, 1_150n],
    ],
    "house 150 -50, 0003 150 -50",
  ],
  [
    "stays with a tenant whose move was taken back",
    [
      [1, 0],
      [2, 15],
      [1, 15],
    ],
    "0001 300 -100",
  ],
];

for (const [name, moves, expected] of CASES)
  test(`late energy ${name}`, () => {
    const tenancies = moves
      .map(([account, from, register]) => ({
        point,
        account: accountNumbered(account),
        from: intervalIndex(from),
        register: register === undefined ? null : wh(register),
      }))
      .reduce(withTenancy, []);
    assert.is(
      latePeriodShares(tenancies, point, span)
        .map((one) => `${one.account} ${one.wh} ${one.amount}`)
        .join(", "),
      expected,
    );
  });

test("any 96 quarter-hours come to the daily standing charge", () => {
  const parts = Array.from({ length: 96 }, (_, at) =>
    standingChargeOf(200_000n, intervalIndex(1_999_937 + at), 900_000),
  );
  assert.equal(
    [totalOf(parts, (part) => part), least(...parts), greatest(...parts)],
    [200_000n, 2_083n, 2_084n],
  );
});

test("the maximum number of the longest step fits a transaction, and round-trips", () => {
  const most = intervalIndex(Number.MAX_SAFE_INTEGER);
  const step: AccountStep = {
    kind: "bill",
    number: most,
    account: accountNumbered(999_999),
    from: most,
    to: most,
    hash: ZERO_HASH,
    corrects: most,
  };
  const content = { kind: "accounts", byCashier: false, steps: Array(MAX_STEPS).fill(step) } as const;
  const signed: SignedTransaction = {
    transaction: { signer: GRID_ADMIN, sequence: most, content },
    signature: new Uint8Array(64),
  };
  assert.equal(decode(encodeTransaction(signed), signedTransaction, MAX_TRANSACTION_BYTES), accept(signed));
});

test.run();
