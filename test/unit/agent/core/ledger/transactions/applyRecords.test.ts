/** Records on the ledger. Every block is validated from its bytes, and its state is decoded again. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ZERO_HASH } from "../../../../../../agent/core/hash.ts";
import { GRID_ADMIN, type TransactionSigner } from "../../../../../../agent/core/ledger/state/transaction.ts";
import {
  lastSequence,
  validateTransaction,
} from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { type MemberId, memberIdFromBytes } from "../../../../../../agent/core/membership/address.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import { encodeGenesis, type GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import { readGenesis } from "../../../../../../agent/core/membership/readGenesis.ts";
import { MAX_DECISIONS, type RecordsAct } from "../../../../../../agent/core/records/act.ts";
import type { Decision } from "../../../../../../agent/core/records/decision.ts";
import { settledSeconds } from "../../../../../../agent/core/records/register.ts";
import {
  DAY_SECONDS,
  dayStart,
  LATEST_SECONDS,
  type TimeRange,
} from "../../../../../../agent/core/records/timeRange.ts";
import { verifySignature } from "../../../../../../agent/core/signature.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  memberNamed,
  signTransaction,
  testContext,
  testEnrolment,
  testGenesis,
} from "../../../../../support/ledger/chainBuilder.ts";
import { byAdmin, nextWith, outcomeOf } from "../../../../../support/ledger/governedChain.ts";

const test = suite("records on the ledger");
const OPEN = { keepers: null, copies: 3, inquiryDays: 0 };
const chainOf = (changes: Partial<GenesisBody> = { records: OPEN }) =>
  new ChainBuilder(testContext(2, { firstInterval: intervalIndex(2_000_000), ...changes }));
const [DEP1, DEP2] = ["dep1", "dep2"].map((name) => memberNamed(testContext(2), name).id) as [
  MemberId,
  MemberId,
];
const DAY = dayStart(settledSeconds(chainOf().context.genesis, chainOf().state));
const days = (from: number, to = from + 1) => ({
  from: DAY + from * DAY_SECONDS,
  to: DAY + to * DAY_SECONDS,
});
const record = (span: TimeRange): RecordsAct => ({
  kind: "record",
  entry: { span, digest: ZERO_HASH, bytes: 1 },
});
const keyNumber = (number: number) => `${number}`.padStart(66, "0");
const grant = (number: number): RecordsAct => ({
  kind: "grant",
  grant: {
    reader: { key: keyNumber(number), wrapTo: ZERO_HASH },
    span: days(0),
    untilSeconds: LATEST_SECONDS,
  },
});

function signed({ context, state }: ChainBuilder, signer: TransactionSigner, act: RecordsAct, place = 0) {
  return signTransaction(context, {
    signer,
    sequence: lastSequence(state, signer) + 1 + place,
    content: { kind: "records", act },
  });
}

function settle(chain: ChainBuilder, signer: TransactionSigner, ...acts: RecordsAct[]): (string | null)[] {
  const outcomes: (string | null)[] = [];
  while (acts.length > 0)
    outcomes.push(
      ...nextWith(
        chain,
        acts.splice(0, 4).map((act, place) => signed(chain, signer, act, place)),
      ),
    );
  return outcomes;
}

test("protocol version 3 accepts no terms, in a genesis or later", () => {
  const chain = chainOf({ contracts: contractsOf(3) });
  assert.is(
    outcomeOf(
      validateTransaction(
        chain.context,
        chain.state,
        signed(chain, GRID_ADMIN, { kind: "terms", terms: OPEN }),
      ),
    ),
    "ignore TRANSACTION_NEEDS_RULES",
  );
  const genesis = testGenesis(chain.context.genesis.members, { contracts: contractsOf(3), records: OPEN });
  assert.is(
    outcomeOf(readGenesis(encodeGenesis(genesis), verifySignature)),
    "reject GENESIS_CONTRACT_MISSING",
  );
});

test("the GridAdmin says once who keeps records, and that follows a household to its new key", () => {
  const chain = chainOf({});
  const terms: RecordsAct = { kind: "terms", terms: { ...OPEN, keepers: [DEP1] } };
  assert.equal(settle(chain, DEP1, terms, record(days(-1))), [
    "RECORDS_NOT_PERMITTED",
    "RECORDS_NOT_PERMITTED",
  ]);
  assert.equal(settle(chain, GRID_ADMIN, terms, grant(1)), [null, "RECORDS_NOT_PERMITTED"]);
  assert.equal(
    [DEP1, DEP2].flatMap((member) => settle(chain, member, record(days(-1)))),
    [null, "RECORDS_NOT_PERMITTED"],
  );
  const enrolment = testEnrolment("renewed");
  nextWith(chain, [
    byAdmin(chain.context, 3, { kind: "roster", change: { kind: "rekey", member: DEP1, enrolment } }),
  ]);
  for (const _ of [1, 2]) nextWith(chain);
  assert.equal(chain.state.records, {
    terms: { ...OPEN, keepers: [enrolledMember(enrolment.body)] },
    inquiryFrom: 0,
    pages: [],
  });
});

test("a record lies within a past day, after all before it", () => {
  const spans = [days(-3, -1), days(2), days(-2), days(-2), days(-3), days(-1)];
  assert.equal(settle(chainOf(), DEP1, ...spans.map(record)), [
    "RECORDS_SPAN",
    "RECORDS_SPAN",
    null,
    "RECORDS_SPAN",
    "RECORDS_SPAN",
    null,
  ]);
});

test("wider terms for the Regulator hold for days after a notice, narrower ones at once", () => {
  const chain = chainOf({ records: { ...OPEN, inquiryDays: 30 } });
  const begins = [10, 11, 5].map((inquiryDays) => {
    settle(chain, GRID_ADMIN, { kind: "terms", terms: { ...OPEN, inquiryDays } });
    return chain.state.records?.inquiryFrom;
  });
  assert.equal(begins, [0, days(31).from, days(31).from]);
});

test("grants and erased spans are bounded, and an ended grant or a wider span frees an entry", () => {
  const chain = chainOf();
  const revoke: RecordsAct = { kind: "revoke", reader: keyNumber(3) };
  const granted = settle(
    chain,
    DEP1,
    ...Array.from({ length: 17 }, (_, at) => grant(at)),
    revoke,
    revoke,
    grant(16),
  );
  assert.equal(granted.slice(15), [null, "RECORDS_TOO_MANY", null, "RECORDS_NO_GRANT", null]);
  const spans = [
    days(-500),
    ...Array.from({ length: 33 }, (_, at) => days(-2 - 2 * at)),
    days(-63, 0),
    days(0, 3),
  ];
  assert.equal(settle(chain, DEP1, ...spans.map((span) => ({ kind: "erase", span }) as const)).slice(32), [
    null,
    "RECORDS_TOO_MANY",
    null,
    "RECORDS_SPAN",
  ]);
  assert.equal(chain.state.records?.pages[0]?.erased, [days(-64, 0)]);
});

test("the longest decisions fit a transaction, and those on no member leave nothing in the state", () => {
  const chain = chainOf();
  const decisions = Array.from(
    { length: MAX_DECISIONS },
    (_, at): Decision => ({
      request: "ff".repeat(8),
      reader: keyNumber(1),
      owner: at === 0 ? memberIdFromBytes(new Uint8Array(20)) : DEP2,
      span: { from: LATEST_SECONDS - 1, to: LATEST_SECONDS },
      atSeconds: LATEST_SECONDS,
      outcome: "ACCESS_WRONG_GRID_ADMIN",
    }),
  );
  assert.equal(settle(chain, DEP1, { kind: "decisions", decisions }), [null]);
  assert.equal(
    chain.state.records?.pages.map(({ owner, decisions }) => [owner, decisions]),
    [[DEP2, MAX_DECISIONS - 1]],
  );
});

test.run();
