/** Policies with a tariff, and policies that replace others. @source docs/reference/protocol/tariffs.md */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { policyInForce } from "../../../../../../agent/core/ledger/state/policyInForce.ts";
import type { LedgerState } from "../../../../../../agent/core/ledger/state/state.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applyPolicy } from "../../../../../../agent/core/ledger/transactions/applyPolicy.ts";
import { validateTransaction } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { sortedByStart, stillDeployed } from "../../../../../../agent/core/market/policy.ts";
import { FUELS } from "../../../../../../agent/core/membership/enrolment.ts";
import type { Policy } from "../../../../../../agent/core/membership/policy.ts";
import { intervalIndex as at } from "../../../../../../agent/core/units.ts";
import {
  FIRST_INTERVAL as FIRST,
  signTransaction,
  testContext,
} from "../../../../../support/ledger/chainBuilder.ts";
import { underVersion } from "../../../../../support/ledger/paperSettlement.ts";
import { signPolicy, testPolicy, testStep } from "../../../../../support/ledger/testPolicy.ts";
import { datedTerms, weekEntry, weeklyPolicy } from "../../../../../support/ledger/weeklyPolicy.ts";
import { testMember } from "../../../../../support/market/marketCases.ts";
import { propertySeed } from "../../../../../support/runner/propertySeed.ts";

const signing = testContext(3);
/** Other tests check the Regulator's signature, and signing would take most of these tests' time. */
const context = { ...signing, voters: { ...signing.voters, verify: () => true } };
const empty = genesisState(context);

function deploy(state: LedgerState, policy: Policy) {
  return applyPolicy(context, state, GRID_ADMIN, { policy, signature: new Uint8Array(64) });
}

function refusalOf(state: LedgerState, policy: Policy): string | null {
  const verdict = deploy(state, policy);
  return verdict.kind === "accept" ? null : verdict.code;
}

/** Deploys a policy for each period, whose intervals are counted from the street's first. */
function deployed(...periods: readonly (readonly [from: number, to: number])[]): LedgerState {
  return periods.reduce((state, [from, to], index) => {
    const verdict = deploy(state, weeklyPolicy(FIRST + from, {}, { version: index + 1, to: at(FIRST + to) }));
    if (verdict.kind !== "accept") throw new Error(verdict.code);
    return verdict.value;
  }, empty);
}

const versionAt = (state: LedgerState, k: number) =>
  policyInForce(context.genesis, state, at(FIRST + k))?.version;
const versionsOf = (policies: LedgerState["policies"]) => policies.map(({ policy }) => policy.version);

const replaced = suite("a replaced policy");

replaced("ends where the newer one starts, and does not resume after it", () => {
  const state = deployed([2, 100], [10, 20]);
  assert.equal(
    [1, 9, 10, 19, 20, 200].map((k) => versionAt(state, k)),
    [undefined, 1, 2, 2, 2, 2],
  );
});

replaced("leaves the state if none of its intervals remains, and one that is not overlapped stays", () => {
  assert.equal(versionsOf(deployed([2, 100], [10, 50], [60, 70], [10, 60]).policies), [1, 3, 4]);
});

replaced("does not count towards the limit of 16 policies", () => {
  const sixteen = Array.from({ length: 16 }, (_, k) => [2 + k, 100] as const);
  assert.is(deployed(...sixteen, [17, 100]).policies.length, 16);
  assert.throws(() => deployed(...sixteen, [18, 100]), /POLICY_TOO_MANY/);
});

replaced("is kept for late energy until its last interval can no longer be corrected", () => {
  const { policies } = deployed([2, 100_000], [10, 20]);
  assert.equal(versionsOf(stillDeployed(policies, at(FIRST + 9), true)), [1, 2]);
  assert.equal(versionsOf(stillDeployed(policies, at(FIRST + 10), true)), [2]);
});

replaced("never returns, whichever policies have left the state since", async () => {
  const period = fc.tuple(fc.integer({ min: 2, max: 20 }), fc.integer({ min: 1, max: 20 }));
  const holds = fc.property(fc.array(period, { maxLength: 8 }), fc.nat(30), (drawn, oldest) => {
    const periods = drawn.map(([from, length]) => [from, from + length] as const);
    // Each interval has an owner. A new policy takes its own intervals, and frees the later ones of their owners.
    const owners = Array<number | undefined>(45).fill(undefined);
    for (const [index, [from, to]] of periods.entries()) {
      const overlapped = periods.flatMap((old, k) =>
        k < index && old[0] < to && from < old[1] ? [k + 1] : [],
      );
      for (let k = from; k < owners.length; k++)
        if (k < to || overlapped.includes(owners[k] ?? 0)) owners[k] = k < to ? index + 1 : undefined;
    }
    const state = deployed(...periods);
    const pruned = { ...state, policies: stillDeployed(state.policies, at(FIRST + oldest), true) };
    for (let k = oldest; k < owners.length; k++)
      assert.is(
        versionAt(pruned, k),
        owners.slice(0, k + 1).findLast((owner) => owner !== undefined),
      );
  });
  await fc.assert(holds, { seed: propertySeed("replacePolicy.test.ts"), numRuns: 300 });
});

replaced("loses the price steps after its new end", () => {
  const older = testPolicy(0, { prices: [testStep(0), testStep(10)] });
  const [cut] = sortedByStart([{ policy: older }, { policy: testPolicy(10, { version: 2 }) }]);
  assert.equal([cut?.to, cut?.prices], [10, [testStep(0)]]);
});

replaced.run();

const tariffs = suite("a policy with a tariff");

tariffs("can follow a policy without one, but not the other way round", () => {
  const plain = (version: number) => testPolicy(FIRST + 5, { version });
  const inUnits = { ...empty, policies: [signPolicy(plain(1))] };
  assert.is(refusalOf(inUnits, weeklyPolicy(FIRST + 9, {}, { version: 2 })), null);
  assert.is(refusalOf(deployed([2, 4]), plain(2)), "POLICY_NO_CURRENCY");
});

tariffs("is refused if its tariff is inconsistent", () => {
  const from = FIRST + 2;
  const offset = (k: number) => ({ from: at(from + k), minutes: 60 });
  const steps = { prices: [testStep(from)] };
  const rows: readonly (readonly [Policy, string | null])[] = [
    [weeklyPolicy(from, { week: [] }, steps), null],
    [weeklyPolicy(from, { offsets: [] }), "POLICY_RANGE"],
    [weeklyPolicy(from, { offsets: [offset(1)] }), "POLICY_RANGE"],
    [weeklyPolicy(from, { offsets: [offset(0), offset(0)] }), "POLICY_RANGE"],
    [weeklyPolicy(from, { week: [weekEntry(1)] }), "POLICY_RANGE"],
    [weeklyPolicy(from, { week: [weekEntry(0), weekEntry(100), weekEntry(20)] }), "POLICY_RANGE"],
    [weeklyPolicy(from, { week: [], dated: datedTerms(testMember(1)) }, steps), "POLICY_RANGE"],
    [weeklyPolicy(from, { mix: [{ minute: 60, target: [] }] }), "POLICY_RANGE"],
    [
      weeklyPolicy(from, {
        mix: [
          {
            minute: 0,
            target: [
              ["solar", 600],
              ["wind", 401],
            ],
          },
        ],
      }),
      "POLICY_RANGE",
    ],
    [weeklyPolicy(from, { week: [] }), "POLICY_PRICES"],
    [weeklyPolicy(from, {}, steps), "POLICY_PRICES"],
    [weeklyPolicy(from, { week: [weekEntry(0, { trade: 49_999n })] }), "POLICY_PRICES"],
    [weeklyPolicy(from, { week: [weekEntry(0), weekEntry(1, { trade: 400_001n })] }), "POLICY_PRICES"],
  ];
  assert.equal(
    rows.map(([policy]) => refusalOf(empty, policy)),
    rows.map(([, code]) => code),
  );
});

tariffs(
  "fits in a transaction with full lists and prices up to 4,000 units, but needs protocol version 5",
  () => {
    const price = 4_000_000_000n;
    const listOf = <Entry>(length: number, entry: (k: number) => Entry) =>
      Array.from({ length }, (_, k) => entry(k));
    const policy = weeklyPolicy(2 ** 31, {
      offsets: listOf(64, (k) => ({ from: at(2 ** 31 + k), minutes: -600 })),
      week: listOf(168, (k) =>
        weekEntry(k * 60, { trade: price, supplierSells: price, supplierBuys: price }),
      ),
      mix: listOf(24, (k) => ({ minute: k * 60, target: FUELS.map((fuel) => [fuel, 142] as const) })),
      dated: datedTerms(testMember(1)),
    });
    const content = { kind: "policy", signed: signPolicy(policy) } as const;
    const signed = signTransaction(signing, { signer: GRID_ADMIN, sequence: 1, content });
    assert.ok(encodeTransaction(signed).length <= MAX_TRANSACTION_BYTES);
    const verdict = validateTransaction(signing, { ...empty, ...underVersion(4) }, signed);
    assert.is(verdict.kind !== "accept" && verdict.code, "TRANSACTION_NEEDS_RULES");
  },
);

tariffs.run();
