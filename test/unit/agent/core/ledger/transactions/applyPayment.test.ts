import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decode, MAX_COINS } from "../../../../../../agent/core/codec.ts";
import { addToDues, duesByHousehold, openDues } from "../../../../../../agent/core/ledger/reports/dues.ts";
import { openStreetHistory, withBlock } from "../../../../../../agent/core/ledger/reports/streetHistory.ts";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  signedTransaction,
  type TransactionContent,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applyPayment } from "../../../../../../agent/core/ledger/transactions/applyPayment.ts";
import {
  lastSequence,
  validateTransaction,
} from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { NO_MONEY, type StreetAccount } from "../../../../../../agent/core/market/accounts.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import { encodeGenesis, type GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import { readGenesis } from "../../../../../../agent/core/membership/readGenesis.ts";
import { laterInterval } from "../../../../../../agent/core/metering/interval.ts";
import { microCoins, pricePerKwh } from "../../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  memberNamed,
  signTransaction,
  testContext,
  testEnrolment,
  testGenesis,
} from "../../../../../support/ledger/chainBuilder.ts";
import { byAdmin, nextWith, outcomeOf } from "../../../../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("transactions of protocol version 3");
const chainOf = (changes: Partial<GenesisBody> = {}) => new ChainBuilder(testContext(2, changes));
const DEP1 = memberNamed(testContext(2), "dep1").id;
const payment = (amount: bigint, booksBack: number | null = null, account: StreetAccount = DEP1) =>
  ({ kind: "payment", account, amount: microCoins(amount), reason: "Jänner", booksBack }) as const;
const book = (chain: ChainBuilder, content: TransactionContent) =>
  nextWith(chain, [byAdmin(chain.context, lastSequence(chain.state, GRID_ADMIN) + 1, content)])[0];
const TWO_INVERTERS = testEnrolment("renewed", ["generation", "consumption", "generation"]);

test("a payment can be reversed once, by the opposite payment", () => {
  const chain = chainOf();
  const asked = [
    payment(5n),
    payment(-4n, 1),
    payment(-5n, 1, "fees"),
    payment(-5n, 1),
    payment(-5n, 1),
    payment(5n, 4),
  ];
  assert.equal(
    asked.map((content) => book(chain, content)),
    [null, "PAYMENT_DIFFERS", "PAYMENT_DIFFERS", null, "PAYMENT_NOT_OPEN", "PAYMENT_NOT_OPEN"],
  );
  assert.equal(chain.state.money, NO_MONEY);
});

test("a payout may exceed what came in, but cannot go to a non-member or exceed 64 bits", () => {
  const chain = chainOf();
  const asked = [
    payment(-7n, null, "supplier"),
    payment(1n, null, enrolledMember(TWO_INVERTERS.body)),
    payment(0n),
    payment(-MAX_COINS),
  ];
  assert.equal(
    asked.map((content) => book(chain, content)),
    [null, "PAYMENT_NO_ACCOUNT", "PAYMENT_RANGE", "PAYMENT_RANGE"],
  );
  assert.is(chain.state.money.issued, -7n);
});

test("a payment can be reversed for a hundred days", () => {
  const chain = chainOf();
  book(chain, payment(5n));
  const after = (intervals: number) => ({
    ...chain.state,
    nextInterval: laterInterval(chain.state.nextInterval, intervals),
  });
  assert.equal(
    [9_600, 9_601].map((intervals) =>
      outcomeOf(applyPayment(chain.context, after(intervals), 2, payment(-5n, 1))),
    ),
    ["accept", "reject PAYMENT_NOT_OPEN"],
  );
});

test("a home that enrols again with a second inverter keeps its payments and its dues, but not its old registers", () => {
  const chain = chainOf();
  const renewed = enrolledMember(TWO_INVERTERS.body);
  chain.settle([{ dep1: [1, 1] }]);
  book(chain, payment(5n));
  book(chain, { kind: "roster", change: { kind: "rekey", member: DEP1, enrolment: TWO_INVERTERS } });
  nextWith(chain);
  assert.is(book(chain, payment(-5n, 1, renewed)), null);
  assert.equal(
    chain.state.members.get(renewed)?.coverage.gaps.map(({ before }) => before),
    [null],
  );
  const dues = openDues({ from: laterInterval(FIRST_INTERVAL, 2), to: chain.state.nextInterval }, NO_MONEY);
  const blocks = chain.blocks.map(({ block }) => block);
  for (const block of blocks) addToDues(dues, block);
  const names = blocks.reduce(
    withBlock,
    openStreetHistory(chain.context.genesis, genesisState(chain.context)),
  );
  assert.equal([...duesByHousehold(dues, names)], [[renewed, { before: 5n, energy: 0n, booked: -5n }]]);
});

test("a member cannot record a payment", () => {
  const { context, state } = chainOf();
  const signed = signTransaction(context, { signer: DEP1, sequence: 1, content: payment(5n) });
  assert.is(outcomeOf(validateTransaction(context, state, signed)), "reject TRANSACTION_NOT_GRID_ADMIN");
});

test("a reason is one visible line", () => {
  const { context } = chainOf();
  const read = (reason: string) =>
    decode(encodeTransaction(byAdmin(context, 1, { ...payment(1n), reason })), signedTransaction, 8_192).kind;
  for (const reason of ["", " ", "a\nb", "\u001b[2J", "\u202eevil", "\u009b", "x".repeat(141)])
    assert.is(read(reason), "reject", reason);
  for (const reason of ["Jänner €", "ינואר", "☀️🔋", "x".repeat(140)])
    assert.is(read(reason), "accept", reason);
});

test("a street on protocol version 2 accepts none of these", () => {
  const chain = chainOf({ contracts: contractsOf(2) });
  const policies = [{ floor: pricePerKwh(-1n) }, { afterEnd: "free" }, { nettingHours: 0 }] as const;
  const asked = policies.map(
    (changes) => ({ kind: "policy", signed: signPolicy(testPolicy(2_000, changes)) }) as const,
  );
  for (const content of [payment(5n), ...asked])
    assert.is(
      outcomeOf(validateTransaction(chain.context, chain.state, byAdmin(chain.context, 1, content))),
      "ignore TRANSACTION_NEEDS_RULES",
    );
  assert.is(
    book(chain, { kind: "roster", change: { kind: "admit", enrolment: TWO_INVERTERS, isVoter: true } }),
    "ENROLMENT_ROLES",
  );
  const genesis = encodeGenesis(testGenesis([TWO_INVERTERS], { contracts: contractsOf(2) }));
  assert.is(outcomeOf(readGenesis(genesis, chain.context.voters.verify)), "reject ENROLMENT_ROLES");
});

test.run();
