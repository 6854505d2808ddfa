/** What a street's delegate may do. Every block is validated from its bytes. @source docs/reference/protocol/delegation.md */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decode, encode } from "../../../../../../agent/core/codec.ts";
import { NO_BYLAWS } from "../../../../../../agent/core/council/bylaws.ts";
import { type Instruction, instructionSignBytes } from "../../../../../../agent/core/grid/instruction.ts";
import { transactionText } from "../../../../../../agent/core/ledger/reports/transactionText.ts";
import { regionLinkOf } from "../../../../../../agent/core/ledger/state/regionState.ts";
import { encodeState, readState } from "../../../../../../agent/core/ledger/state/state.ts";
import {
  cborTransaction,
  DELEGATE,
  GRID_ADMIN,
  signedTransaction,
  type TransactionContent,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applyRegionLink } from "../../../../../../agent/core/ledger/transactions/applyRegionLink.ts";
import { withinOneBlock } from "../../../../../../agent/core/ledger/transactions/batchLimit.ts";
import { requirableTransactions } from "../../../../../../agent/core/ledger/transactions/firstUpgrade.ts";
import {
  lastSequence,
  validateTransaction,
  validateTransactions,
} from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { changedTerm, overriddenVote } from "../../../../../../agent/core/market/delegatedPolicy.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { chainIdOf } from "../../../../../../agent/core/membership/genesis.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import type { PolicyTariff } from "../../../../../../agent/core/membership/tariff.ts";
import {
  cborStreetStatus,
  streetStatusDecoder,
  streetStatusOf,
} from "../../../../../../agent/core/region/streetStatus.ts";
import { verifyStatus } from "../../../../../../agent/core/region/verifyUpload.ts";
import {
  intervalIndex as at,
  DAY_MS,
  microCoins,
  pricePerKwh,
  wh,
} from "../../../../../../agent/core/units.ts";
import {
  cborTransactionsHeld,
  transactionsHeld,
  transactionsHeldDecoder,
} from "../../../../../../agent/core/wire/transactionsHeld.ts";
import { transactionPool } from "../../../../../../agent/services/pools/transactionPool.ts";
import { CONTENTS } from "../../../../../released/formats/samples/transactions.ts";
import { FIRST_INTERVAL, signTransaction } from "../../../../../support/ledger/chainBuilder.ts";
import { delegatedPolicy, delegating, REGIONAL, REVOKING } from "../../../../../support/ledger/delegation.ts";
import { signMessage } from "../../../../../support/ledger/fixtureSignatures.ts";
import { keyOf } from "../../../../../support/ledger/governedChain.ts";
import { signPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { homeId, VotingStreet } from "../../../../../support/ledger/votingStreet.ts";
import { datedTerms, weekEntry, weeklyPolicy } from "../../../../../support/ledger/weeklyPolicy.ts";
import { secretKeyOf } from "../../../../../support/streets/memoryStreet.ts";

const test = suite("a street's delegate");
const OWN = weeklyPolicy(FIRST_INTERVAL);

/** A street with member voting and its own prices, which has delegated unless a test says otherwise. */
class Street extends VotingStreet {
  readonly genesis = this.context.genesis;

  constructor(delegates = true) {
    super(5, [1, 2], { policies: [signPolicy(OWN)] });
    if (delegates) assert.equal(this.say([GRID_ADMIN, delegating(this.genesis)]), [null]);
  }

  /** Returns the next policy, which starts some intervals ahead. */
  policy(changes: Partial<Policy> = {}, ahead = 4, tariff: Partial<PolicyTariff> = {}): Policy {
    const version = this.state.policies.at(-1)!.policy.version + 1;
    return weeklyPolicy(this.state.nextInterval + ahead, tariff, { version, ...changes });
  }

  deploy(policy: Policy): string | null | undefined {
    return this.say([DELEGATE, delegatedPolicy(this.genesis, policy)])[0];
  }

  instruct(word: Instruction, key = REGIONAL): string | null | undefined {
    const signature = signMessage(secretKeyOf(key), instructionSignBytes(chainIdOf(this.genesis), word));
    return this.say([DELEGATE, { kind: "grid", request: { kind: "word", signed: { word, signature } } }])[0];
  }

  signed(content: TransactionContent, sequence = lastSequence(this.state, DELEGATE) + 1) {
    return signTransaction(this.next, { signer: DELEGATE, sequence, content });
  }

  admits(signed: ReturnType<Street["signed"]>): string {
    const verdict = validateTransaction(this.context, this.state, signed);
    return verdict.kind === "accept" ? verdict.kind : `${verdict.kind} ${verdict.code}`;
  }
}

test("a delegation needs version 6, the GridAdmin, the Regulator's consent and keys of no member", () => {
  const street = new Street(false);
  const { genesis } = street;
  const { consent: _, ...unsigned } = delegating(genesis);
  const refused = [unsigned, delegating(genesis, { by: GRID_ADMIN }), delegating(genesis, { admin: "dep1" })];
  assert.equal(street.say(...refused.map((content) => [GRID_ADMIN, content] as const)), [
    "REGION_LINK_CONSENT",
    "REGION_LINK_CONSENT",
    "REGION_LINK_KEY",
  ]);
  assert.is(regionLinkOf(street.state), null);
  const byMember = signTransaction(street.next, { signer: homeId("dep1"), sequence: 1, content: REVOKING });
  assert.is(street.admits(byMember), "reject TRANSACTION_NOT_GRID_ADMIN");
  assert.is(
    street.admits(street.signed(delegatedPolicy(genesis, street.policy()))),
    "ignore DELEGATE_NOT_NAMED",
  );
  assert.equal(street.say([GRID_ADMIN, delegating(genesis)], [GRID_ADMIN, unsigned]), [null, null]);
  assert.equal(regionLinkOf(street.state), unsigned.link);
  assert.is(
    transactionText(unsigned, String, null),
    "uploads go to https://region.example.org, which may set prices and request feed-in",
  );

  const consents = Array.from({ length: 64 }, () => street.state.region!.consents[0]!);
  const full = { ...street.state, region: { link: null, consents } };
  assert.is(applyRegionLink(street.next, full, delegating(genesis)).kind, "accept");
  assert.is(applyRegionLink(street.next, full, delegating(genesis, { regulator: "other" })).kind, "reject");

  const old = new VotingStreet(3, null, { contracts: contractsOf(5) });
  for (const [signer, content] of [
    [GRID_ADMIN, REVOKING],
    [DELEGATE, delegatedPolicy(genesis, OWN)],
  ] as const) {
    const verdict = validateTransaction(
      old.context,
      old.state,
      signTransaction(old.next, { signer, sequence: 1, content }),
    );
    assert.is(verdict.kind === "accept" ? null : verdict.code, "TRANSACTION_NEEDS_RULES");
  }
});

test("a link with plain HTTP to another host, or with too long a certificate, cannot be decoded", () => {
  const street = new Street(false);
  const kindOf = (url: string, caPem: string | null = null) => {
    const signed = street.signed({
      kind: "region",
      link: { kind: "connected", url, caPem, delegates: null },
    });
    return decode(encode(cborTransaction(signed)), signedTransaction, 8_192).kind;
  };
  assert.equal(
    [kindOf("http://127.0.0.1:8080"), kindOf("https://a.example", "A".repeat(4_096))],
    ["accept", "accept"],
  );
  assert.equal(
    [kindOf("http://a.example"), kindOf("https://a.example", "A".repeat(4_097))],
    ["reject", "reject"],
  );
});

test("no pool and no block takes a payment, a removal or any other kind from the delegated key", () => {
  const street = new Street();
  const others = Object.values<Record<string, TransactionContent>>(CONTENTS)
    .flatMap((samples) => Object.values(samples))
    .filter((one) => one.kind !== "policy" && !(one.kind === "grid" && one.request.kind === "word"));
  assert.ok(["payment", "roster", "region", "grid"].every((kind) => others.some((one) => one.kind === kind)));
  for (const content of others) {
    const signed = street.signed(content);
    assert.is(street.admits(signed), "reject DELEGATE_NOT_ALLOWED", content.kind);
    assert.is(validateTransactions(street.context, street.state, [signed]).kind, "reject", content.kind);
  }
  const payment = Object.values(CONTENTS.payment)[0]!;
  const asAdmin = { signer: GRID_ADMIN, sequence: 2, content: payment } as const;
  const { signature } = street.signed(payment, 2);
  assert.is(street.admits({ transaction: asAdmin, signature }), "reject BAD_SIGNATURE");
});

test("it sets prices, emission factors and the target mix under numbers of its own", () => {
  const street = new Street();
  const changes = {
    cap: pricePerKwh(OWN.cap + 1n),
    mixTarget: [["solar", 500]],
    carbon: { ...OWN.carbon, grams: [["grid-mix", 123]] },
  } as const;
  const policy = street.policy(changes, 4, { week: [weekEntry(0, { supplierSells: 340_000n })] });
  assert.equal(
    street.say([GRID_ADMIN, { kind: "present" }], [DELEGATE, delegatedPolicy(street.genesis, policy)]),
    [null, null],
  );
  assert.equal([lastSequence(street.state, GRID_ADMIN), lastSequence(street.state, DELEGATE)], [2, 1]);
  assert.equal(street.state.policies.at(-1)?.policy, policy);
  assert.equal(readState(encodeState(street.state)), { kind: "accept", value: street.state });
  const next = street.policy();
  const wrong = [
    { kind: "policy", signed: signPolicy(next) } as const,
    { kind: "policy", signed: signPolicy(next, REGIONAL) } as const,
    delegatedPolicy({ ...street.genesis, termMax: street.genesis.termMax + 1 }, next),
  ];
  assert.equal(
    street.say(...wrong.map((one) => [DELEGATE, one] as const)),
    wrong.map(() => "POLICY_BAD_SIGNATURE"),
  );
});

test("it changes none of the street's other terms", () => {
  const street = new Street();
  assert.is(street.deploy(street.policy({ fee: pricePerKwh(OWN.fee + 1n) })), "DELEGATE_TERMS");
  const member = homeId("dep1");
  const terms: readonly Partial<Policy>[] = [
    ...[
      { pricing: "auction" as const },
      { feedInLimit: wh(1n) },
      { creditLimit: microCoins(1n) },
      { keepDays: 60 },
    ],
    ...[{ creditLimits: [[member, microCoins(1n)] as const] }, { connectionRatings: [[member, 1] as const] }],
    ...[
      { reachMix: true as const },
      { nettingHours: 1 },
      { gap: "house" as const },
      { afterEnd: "free" as const },
    ],
    ...[
      { standingCharge: microCoins(1n) },
      { carbon: { ...OWN.carbon, rate: pricePerKwh(OWN.carbon.rate + 1n) } },
    ],
  ];
  const tariffs: readonly Partial<PolicyTariff>[] = [
    ...[{ currency: "CHF" }, { supplierPaidBy: "homes" as const }, { timeZone: "Europe/Vienna" }],
    ...[{ community: { isRegistered: true, networkCharge: pricePerKwh(0n) } }, { dated: datedTerms(member) }],
  ];
  for (const policy of [
    ...terms.map((one) => street.policy(one)),
    ...tariffs.map((one) => street.policy({}, 4, one)),
  ])
    assert.type(changedTerm(policy, [OWN]), "string");
  assert.is(changedTerm(street.policy(), [OWN]), null);
  assert.match(changedTerm(street.policy(), [])!, "has not set its own prices");
});

test("it cannot undo terms that the street has scheduled, or bring back former ones", () => {
  const street = new Street();
  const fee = { fee: pricePerKwh(OWN.fee + 1n) };
  assert.equal(street.say([GRID_ADMIN, { kind: "policy", signed: signPolicy(street.policy(fee, 20)) }]), [
    null,
  ]);
  const tried = [
    () => street.policy(),
    () => street.policy(fee),
    () => street.policy({}, 30),
    () => street.policy(fee, 30),
  ];
  assert.equal(
    tried.map((policy) => street.deploy(policy())),
    ["DELEGATE_TERMS", "DELEGATE_TERMS", "DELEGATE_TERMS", null],
  );
});

test("its floor and cap cannot change a price or a fee that the households voted for", () => {
  const street = new Street();
  const price = pricePerKwh(OWN.cap - 1n);
  street.carry({ kind: "bylaws", changes: { price } });
  assert.is(street.deploy(street.policy({ cap: pricePerKwh(price - 1n) })), "DELEGATE_TERMS");
  assert.is(street.deploy(street.policy({ cap: price })), null);
  const votedFee = [{ from: at(0), bylaws: { ...NO_BYLAWS, fee: OWN.cap } }];
  assert.match(overriddenVote(street.policy({ cap: price }), [OWN], votedFee)!, "the fee");
});

test("it cannot block the street with far times, high versions or a full list of policies", () => {
  const street = new Street();
  const year = (367 * DAY_MS) / street.genesis.intervalMs;
  assert.is(street.deploy(street.policy({}, year)), "DELEGATE_TOO_FAR");
  assert.is(street.deploy(street.policy({ to: at(Number.MAX_SAFE_INTEGER) })), "DELEGATE_TOO_FAR");
  assert.is(street.deploy(street.policy({ version: 2 ** 50 })), "POLICY_VERSION");
  assert.is(
    street.admits(street.signed(delegatedPolicy(street.genesis, OWN), 8)),
    "ignore TRANSACTION_AHEAD",
  );
  const outcomes = Array.from({ length: 12 }, () => street.deploy(street.policy({}, 40)));
  assert.equal(outcomes, [...Array(11).fill(null), "POLICY_TOO_MANY"]);
  const own = signPolicy(street.policy({ to: at(FIRST_INTERVAL + year) }));
  assert.equal(street.say([GRID_ADMIN, REVOKING], [GRID_ADMIN, { kind: "policy", signed: own }]), [
    null,
    null,
  ]);
  assert.equal(
    street.state.policies.map(({ policy }) => policy.version),
    [1, 13],
  );
});

test("it names the supplier and requests feed-in, with the delegated Regulator key only", () => {
  const street = new Street();
  const call = (ahead: number, number: number): Instruction => {
    const from = at(street.state.nextInterval + ahead);
    return { kind: "call", number, spans: [{ from, to: at(from + 1), wh: wh(10n), price: pricePerKwh(1n) }] };
  };
  assert.is(street.instruct(call(5, 1), "regulator"), "WORD_BAD_SIGNATURE");
  assert.is(street.instruct(call((367 * DAY_MS) / street.genesis.intervalMs, 1)), "DELEGATE_TOO_FAR");
  assert.is(street.instruct(call(5, 1)), null);
  assert.is(street.instruct({ kind: "supplier", number: 2, key: keyOf(REGIONAL) }), "SUPPLIER_KEY");
  assert.is(street.instruct({ kind: "supplier", number: 2, key: keyOf("supplier") }), null);
  assert.equal([street.state.grid?.calls.length, street.state.grid?.supplierKey], [1, keyOf("supplier")]);
});

test("a revocation or a new key counts within its block, and a new delegation replays nothing", () => {
  const street = new Street();
  const content = () => delegatedPolicy(street.genesis, street.policy({}, 20));
  const first = street.signed(content());
  assert.equal(street.say([DELEGATE, first.transaction.content]), [null]);
  assert.equal(street.say([DELEGATE, content()], [GRID_ADMIN, REVOKING]), ["DELEGATE_NOT_NAMED", null]);
  assert.is(street.admits(street.signed(content())), "ignore DELEGATE_NOT_NAMED");
  street.say([GRID_ADMIN, delegating(street.genesis)]);
  assert.is(street.admits(first), "ignore TRANSACTION_REPLAYED");
  const replacing = delegating(street.genesis, { admin: "other" });
  assert.equal(street.say([DELEGATE, content()], [GRID_ADMIN, replacing]), ["DELEGATE_NOT_NAMED", null]);
});

test("a pool offers no transaction of a revoked key, because that would make its block invalid", () => {
  const street = new Street();
  const pool = transactionPool(street.context, () => 0);
  pool.add(street.signed(delegatedPolicy(street.genesis, street.policy())));
  assert.is(pool.next(street.state).length, 1);
  street.say([GRID_ADMIN, REVOKING]);
  assert.equal(pool.next(street.state), []);
  pool.forgetSettled(street.state);
  assert.equal(pool.held(), []);
});

test("its transactions get the room that the GridAdmin leaves, are never owed, and are listed in a sync", () => {
  const street = new Street();
  const content = delegatedPolicy(street.genesis, street.policy());
  const own = [2, 3, 4].map((sequence) =>
    signTransaction(street.next, { signer: GRID_ADMIN, sequence, content }),
  );
  const all = [...own, street.signed(content, 1), street.signed(content, 2)];
  assert.equal(withinOneBlock(all), all.slice(0, 4));
  assert.equal(requirableTransactions(street.next, street.state, all), own);
  const held = transactionsHeld(all, street.state.sequences);
  const { roster } = street.next;
  assert.equal(
    [...transactionsHeldDecoder(roster)(cborTransactionsHeld(held, roster))],
    [
      [GRID_ADMIN, [2, 3, 4]],
      [DELEGATE, [1, 2]],
    ],
  );
});

test("a region verifies a former delegate's policy by the Regulator's consent", () => {
  const statusOf = ({ state }: Street, heldPolicies: number[] = []) =>
    streetStatusOf({ state, oldest: 1, blocks: [], heldPolicies, refused: [] });
  assert.is((cborStreetStatus(statusOf(new Street(false))) as unknown[]).length, 6);
  const street = new Street();
  street.deploy(street.policy());
  street.say([GRID_ADMIN, REVOKING]);
  const status = streetStatusDecoder(cborStreetStatus(statusOf(street)));
  assert.equal(
    [status.delegation, statusOf(street, [1, 2]).consents],
    [{ delegates: null, sequence: 1 }, undefined],
  );
  assert.is(verifyStatus(street.context, status).kind, "accept");
  const forged = {
    regulatorKey: keyOf(REGIONAL),
    signature: delegating(street.genesis, { by: "dep1" }).consent!,
  };
  for (const consents of [[], [forged]])
    assert.is(verifyStatus(street.context, { ...status, consents }).kind, "reject");
});

test.run();
