/** How many of the GridAdmin's transactions wait, enter a block and are listed in a sync request. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { namedAtCutOff, omittedFrom } from "../../../../../../agent/core/ledger/blocks/completeness.ts";
import { holdingAfter } from "../../../../../../agent/core/ledger/blocks/heldItems.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import {
  encodeTransaction,
  type SignedTransaction,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import {
  validateTransaction,
  validateTransactions,
} from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import {
  cborTransactionsHeld,
  isHeld,
  transactionsHeld,
  transactionsHeldDecoder,
} from "../../../../../../agent/core/wire/transactionsHeld.ts";
import { transactionPool } from "../../../../../../agent/services/pools/transactionPool.ts";
import { paymentsOf, signBatch } from "../../../../../support/ledger/batchCases.ts";
import { ChainBuilder, memberNamed, testContext } from "../../../../../support/ledger/chainBuilder.ts";

const test = suite("a batch");

const context = testContext(4);
const state = genesisState(context);
const short = signBatch(context, paymentsOf(context, 200, "May"));
const long = signBatch(context, paymentsOf(context, 200, "€".repeat(140)));
const codeOf = ({ kind, code }: { kind: string; code?: string }) => code ?? kind;

function proposed(batch: readonly SignedTransaction[]): readonly SignedTransaction[] {
  const pool = transactionPool(context, () => 0);
  for (const signed of batch) pool.add(signed);
  return pool.next(state);
}

for (const [version, most] of [
  [5, 4],
  [6, 256],
] as const) {
  test(`has at most ${most} transactions under protocol version ${version}`, () => {
    const street = testContext(4, { contracts: contractsOf(version) });
    const first = genesisState(street);
    const batch = signBatch(street, paymentsOf(street, most + 1, "May"));
    assert.equal(
      batch.slice(-2).map((signed) => codeOf(validateTransaction(street, first, signed))),
      ["accept", "TRANSACTION_AHEAD"],
    );
    assert.is(codeOf(validateTransactions(street, first, batch.slice(0, most))), "accept");
    assert.is(codeOf(validateTransactions(street, first, batch)), "TRANSACTIONS_TOO_MANY");
  });
}

test("ends at 64 KiB, in a proposal and in its validation", () => {
  const { length } = proposed(long);
  const bytesOf = (count: number) => Buffer.concat(long.slice(0, count).map(encodeTransaction)).length;
  assert.ok(bytesOf(length) <= 65_536 && bytesOf(length + 1) > 65_536);
  assert.is(codeOf(validateTransactions(context, state, long.slice(0, length))), "accept");
  assert.is(codeOf(validateTransactions(context, state, long.slice(0, length + 1))), "TRANSACTIONS_TOO_MANY");
});

test("ends before the fifth transaction of another kind", () => {
  const batch = signBatch(
    context,
    paymentsOf(context, 6).flatMap((payment) => [payment, { kind: "present" } as const]),
  );
  assert.is(proposed(batch).length, 9);
  assert.is(codeOf(validateTransactions(context, state, batch.slice(0, 10))), "TRANSACTIONS_TOO_MANY");
});

test("must be in the block in full, unless other transactions with its numbers fill the block", () => {
  const omitted = (listed: readonly SignedTransaction[], held: readonly SignedTransaction[]) =>
    omittedFrom(context, state, new ChainBuilder(context).assembleOf([[]], 0, listed).block, {
      self: memberNamed(context, "dep1").id,
      readings: () => [],
      transactions: proposed(held).map((signed) => ({ signed, sinceMs: 0 })),
      times: { middleOfGraceMs: 10, cutOffMs: 20, arrivedMs: 20, holdingAgeMs: 1 },
    });
  assert.is(omitted(short.slice(0, 199), short), "transaction 200 of grid-admin");
  assert.is(omitted(proposed(long), [...short.slice(0, 50), ...long.slice(50)]), null);
});

test("is fetched from its first gap on, and not again once it is complete", () => {
  for (const gap of [1, 2, 4, 5, 6, 150, 200, undefined]) {
    const held = transactionsHeld(
      short.filter(({ transaction }) => transaction.sequence !== gap),
      state.sequences,
    );
    const received = transactionsHeldDecoder(context.roster)(cborTransactionsHeld(held, context.roster));
    assert.is(short.find((signed) => !isHeld(received, signed))?.transaction.sequence, gap);
  }
});

test("is listed in a vote, and stored with it, only up to its fourth transaction", () => {
  const holding = (transactions: readonly SignedTransaction[]) =>
    holdingAfter(context, state, { readings: [], transactions });
  assert.is(holding(short).items.length, 4);
  assert.equal(holding(short), holding(short.slice(0, 4)));
  const transactions = short.map((signed) => ({ signed, sinceMs: 0 }));
  assert.equal(namedAtCutOff(context, state, { readings: [], transactions }, 1), holding(short).list);
});

test("of the cashier may take only the next four numbers", () => {
  const content = { kind: "accounts", byCashier: true, steps: [] } as const;
  const codes = signBatch(context, [content, content], 4).map((one) =>
    codeOf(validateTransaction(context, state, one)),
  );
  assert.equal(codes, ["TRANSACTION_OTHER_KEY", "TRANSACTION_AHEAD"]);
});

test.run();
