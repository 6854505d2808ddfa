import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionSigner,
  transactionOrder,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import {
  validateTransaction,
  validateTransactions,
} from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { memberIdFromBytes } from "../../../../../../agent/core/membership/address.ts";
import {
  memberNamed,
  signTransaction,
  testContext,
  testEnrolment,
} from "../../../../../support/ledger/chainBuilder.ts";

const test = suite("validateTransaction");

const context = testContext(3);
const [first, second] = ["dep1", "dep2"].map((name) => memberNamed(context, name).id).sort() as [
  TransactionSigner,
  TransactionSigner,
];
const state = { ...genesisState(context), sequences: new Map([[first, 5]]) };
const ballot = (signer: TransactionSigner, sequence: number) =>
  signTransaction(context, { signer, sequence, content: { kind: "ballot", candidate: null } });
const alone = (signed: SignedTransaction) => {
  const judged = validateTransaction(context, state, signed);
  return judged.kind === "accept" ? "accept" : `${judged.kind} ${judged.code}`;
};
const listed = (...list: readonly SignedTransaction[]) => {
  const judged = validateTransactions(context, state, list);
  return judged.kind === "accept" ? "accept" : `${judged.kind} ${judged.code}`;
};

test("accepts a signer's next sequence numbers, up to the pending limit", () => {
  assert.equal(
    [5, 6, 9, 10].map((sequence) => alone(ballot(first, sequence))),
    ["ignore TRANSACTION_REPLAYED", "accept", "accept", "ignore TRANSACTION_AHEAD"],
  );
  assert.is(alone(ballot(second, 1)), "accept");
});

test("accepts a GridAdmin transaction only with the signature of the genesis GridAdmin", () => {
  assert.is(alone(ballot(GRID_ADMIN, 1)), "accept");
  const forged = { ...ballot(first, 6), transaction: { ...ballot(GRID_ADMIN, 1).transaction } };
  assert.is(alone(forged), "reject BAD_SIGNATURE");
});

test("refuses non-members and altered transactions", () => {
  const stranger = memberIdFromBytes(new Uint8Array(20));
  const good = ballot(first, 6);
  assert.is(
    alone({ ...good, transaction: { ...good.transaction, signer: stranger, sequence: 1 } }),
    "ignore TRANSACTION_STRANGER",
  );
  assert.is(alone({ ...good, transaction: { ...good.transaction, sequence: 7 } }), "reject BAD_SIGNATURE");
  assert.is(alone({ ...good, signature: new Uint8Array(64) }), "reject BAD_SIGNATURE");
});

test("accepts a block's transactions when they are ordered by signer and have consecutive sequence numbers", () => {
  const right = [ballot(GRID_ADMIN, 1), ballot(first, 6), ballot(first, 7), ballot(second, 1)];
  assert.equal([...right].sort(transactionOrder), right);
  assert.is(listed(), "accept");
  assert.is(listed(...right), "accept");
});

test("refuses a block's transactions in another order, with a gap, twice, replayed, forged or too many", () => {
  const forged = { ...ballot(second, 1), signature: new Uint8Array(64) };
  const rows: readonly (readonly [string, readonly SignedTransaction[]])[] = [
    ["TRANSACTION_ORDER", [ballot(second, 1), ballot(first, 6)]],
    ["TRANSACTION_ORDER", [ballot(first, 6), ballot(first, 6)]],
    ["TRANSACTION_ORDER", [ballot(first, 6), ballot(GRID_ADMIN, 1)]],
    ["TRANSACTION_GAP", [ballot(first, 7)]],
    ["TRANSACTION_GAP", [ballot(first, 5)]],
    ["TRANSACTION_GAP", [ballot(first, 6), ballot(first, 8)]],
    ["TRANSACTIONS_TOO_MANY", [6, 7, 8, 9, 10].map((sequence) => ballot(first, sequence))],
    ["BAD_SIGNATURE", [ballot(first, 6), forged]],
  ];
  for (const [code, list] of rows) assert.is(listed(...list), `reject ${code}`);
});

test("a member's transaction that would crowd a block is refused", () => {
  const street = testContext(4);
  const addresses = Array.from({ length: 8 }, (_, port) => `/dns4/${"a".repeat(200)}/tcp/${port}`);
  const change = {
    kind: "admit",
    enrolment: testEnrolment("long", undefined, { addresses }),
    isVoter: false,
  } as const;
  const long = signTransaction(street, {
    signer: memberNamed(street, "dep1").id,
    sequence: 1,
    content: { kind: "roster", change },
  });
  const verdict = validateTransaction(street, genesisState(street), long);
  assert.is(verdict.kind === "reject" && verdict.code, "TRANSACTION_TOO_LONG");
});

test.run();
