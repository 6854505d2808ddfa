/** Publishing market prices. @source docs/reference/protocol/tariffs.md, "Dated prices" */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decode, encode, MAX_PRICE } from "../../../../../../agent/core/codec.ts";
import { settleInterval } from "../../../../../../agent/core/ledger/settlement/settleInterval.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { policyInForce } from "../../../../../../agent/core/ledger/state/policyInForce.ts";
import {
  encodeState,
  type LedgerState,
  readState,
  stateRoot,
} from "../../../../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN, type TransactionSigner } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applyTransactions } from "../../../../../../agent/core/ledger/transactions/applyTransactions.ts";
import { validateTransaction } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { type PriceSeries, priceSeriesDecoder } from "../../../../../../agent/core/market/priceSeries.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import {
  FIRST_INTERVAL as FIRST,
  memberNamed,
  signTransaction,
  testContext,
} from "../../../../../support/ledger/chainBuilder.ts";
import { underVersion } from "../../../../../support/ledger/paperSettlement.ts";
import { signPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { datedTerms, testSeries, weeklyPolicy } from "../../../../../support/ledger/weeklyPolicy.ts";

const context = testContext(3);
const dep1 = memberNamed(context, "dep1").id;
const dep2 = memberNamed(context, "dep2").id;
/** dep1 publishes for the first ten intervals, and dep2 for those after them. */
const before: LedgerState = {
  ...genesisState(context),
  policies: [
    signPolicy(weeklyPolicy(FIRST, { dated: datedTerms(dep1) })),
    signPolicy(weeklyPolicy(FIRST + 10, { dated: datedTerms(dep2) }, { version: 2 })),
  ],
};

function signed(series: PriceSeries, signer: TransactionSigner = dep1) {
  return signTransaction(context, { signer, sequence: 1, content: { kind: "prices", series } });
}

function after(series: PriceSeries, signer: TransactionSigner = dep1, state = before) {
  const applied = applyTransactions(context, state, [signed(series, signer)]);
  return { state: applied.state, refusal: applied.settled[0]?.refusal };
}

const tradeAt = (state: LedgerState, at: number) =>
  policyInForce(context.genesis, state, intervalIndex(at))?.prices[0]?.trade;

const prices = suite("a series of market prices");

prices("sets the prices of its intervals", () => {
  const { state, refusal } = after(testSeries(FIRST + 2, [70_000n]));
  assert.is(refusal, null);
  assert.equal(
    [1, 2, 3].map((k) => tradeAt(state, FIRST + k)),
    [200_000n, 70_000n, 200_000n],
  );
});

prices("must start two intervals after its block, end within four days, and come from the publisher", () => {
  const rows: readonly (readonly [PriceSeries, TransactionSigner, string | null])[] = [
    [testSeries(FIRST + 1, [1n, 1n]), dep1, "PRICES_PAST"],
    [testSeries(FIRST + 2, [1n], 382), dep1, null],
    [testSeries(FIRST + 2, [1n], 383), dep1, "PRICES_TOO_FAR"],
    [testSeries(FIRST + 9, [1n]), dep2, "PRICES_NOT_PUBLISHER"],
    [testSeries(FIRST + 10, [1n]), dep1, "PRICES_NOT_PUBLISHER"],
    [testSeries(FIRST + 2, [1n]), GRID_ADMIN, "PRICES_NOT_PUBLISHER"],
  ];
  for (const [series, signer, code] of rows) {
    const { state, refusal } = after(series, signer);
    assert.is(refusal, code);
    assert.is(state.series?.length, code === null ? 1 : undefined);
  }
  assert.is(after(testSeries(FIRST + 2, [1n]), dep1, genesisState(context)).refusal, "PRICES_NOT_PUBLISHER");
});

prices("is refused when the state is full, unless it covers an older series completely", () => {
  const series = Array.from({ length: 256 }, (_, k) => ({
    ...testSeries(FIRST + 2 - k, [1n]),
    publisher: dep1,
  }));
  assert.is(after(testSeries(FIRST + 3, [2n]), dep1, { ...before, series }).refusal, "PRICES_TOO_MANY");
  assert.is(after(testSeries(FIRST + 3, [2n]), dep1, { ...before, series: series.slice(1) }).refusal, null);
  assert.is(after(testSeries(FIRST + 2, [2n]), dep1, { ...before, series }).state.series?.length, 256);
});

prices("of a former publisher neither removes nor overrides its successor's", () => {
  const first = after(testSeries(FIRST + 10, [70_000n]), dep2).state;
  const { state } = after(testSeries(FIRST + 9, [90_000n], 3), dep1, first);
  assert.equal(
    [9, 10, 11].map((k) => tradeAt(state, FIRST + k)),
    [90_000n, 70_000n, 200_000n],
  );
});

prices("is part of a snapshot and of the state root", () => {
  const [one, other] = [1n, 2n].map((price) => after(testSeries(FIRST + 2, [price])).state);
  const read = readState(encodeState(one!));
  assert.equal(read.kind === "accept" && read.value.series, one!.series);
  assert.not.equal(stateRoot(one!), stateRoot(other!));
});

prices("leaves the state 35 days after its end", () => {
  const { state } = after(testSeries(FIRST + 2, [1n]));
  const seriesAfter = (at: number) =>
    settleInterval(context, { ...state, nextInterval: intervalIndex(at) }, [], state.money).state.series;
  assert.equal(seriesAfter(FIRST + 2 + 35 * 96), state.series);
  assert.is(seriesAfter(FIRST + 3 + 35 * 96), undefined);
});

prices("of the largest size fits in a member's transaction, but needs protocol version 5", () => {
  const largest = signed(testSeries(2 ** 52, Array(120).fill(-MAX_PRICE), 86_400));
  assert.is(validateTransaction(context, before, largest).kind, "accept");
  const verdict = validateTransaction(context, { ...before, ...underVersion(4) }, largest);
  assert.is(verdict.kind !== "accept" && verdict.code, "TRANSACTION_NEEDS_RULES");
});

prices("cannot be decoded if it is empty, too long or out of range", () => {
  const isRead = (value: Parameters<typeof encode>[0]) =>
    decode(encode(value), priceSeriesDecoder, 4_096).kind === "accept";
  assert.ok(isRead([5, 1, [1]]));
  const faulty = [
    [5, 1, []],
    [5, 0, [1]],
    [5, 86_401, [1]],
    [5, 1, Array(121).fill(1)],
    [5, 1, [MAX_PRICE + 1n]],
    [Number.MAX_SAFE_INTEGER, 1, [1]],
  ];
  assert.equal(faulty.filter(isRead), []);
});

prices.run();
