/** When a street adopts a newer protocol version, and what that changes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NO_HOLDING } from "../../../../../../agent/core/consensus/item.ts";
import { encodeBlock } from "../../../../../../agent/core/ledger/blocks/block.ts";
import {
  blockProtocolVersion,
  encodedBlockProtocolVersion,
  readKnownBlock,
} from "../../../../../../agent/core/ledger/blocks/blockProtocolVersion.ts";
import { namedAtCutOff } from "../../../../../../agent/core/ledger/blocks/completeness.ts";
import { holdingAfter } from "../../../../../../agent/core/ledger/blocks/heldItems.ts";
import { validateBlock } from "../../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { evidenceOfReadings } from "../../../../../../agent/core/ledger/state/evidence.ts";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import {
  lastSequence,
  validateTransactions,
} from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { keptDays } from "../../../../../../agent/core/market/policy.ts";
import {
  contractLabel,
  contractsOf,
  NEWEST_PROTOCOL_VERSION,
  validateContracts,
} from "../../../../../../agent/core/membership/contracts.ts";
import { encodeGenesis } from "../../../../../../agent/core/membership/genesis.ts";
import { readGenesis } from "../../../../../../agent/core/membership/readGenesis.ts";
import { policyFault } from "../../../../../../agent/core/membership/validatePolicy.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { reject } from "../../../../../../agent/core/verdict.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  measured,
  memberNamed,
  signTransaction,
  testContext,
  testEnrolment,
  testGenesis,
  testReading,
  verify,
} from "../../../../../support/ledger/chainBuilder.ts";
import {
  byAdmin,
  nextWith,
  outcomeOf,
  rulesFrom,
  successionOf,
} from "../../../../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../../../../support/ledger/testPolicy.ts";

const test = suite("a change of protocol version");
const ALL = [2, 2, 2, 2];
const chainOf = (edition = 1) => new ChainBuilder(testContext(4, { contracts: contractsOf(edition) }));
const editions = ({ blocks }: ChainBuilder) => blocks.map(({ block }) => block.header.rules);
const named = (chain: ChainBuilder, edition: number, from: number) =>
  byAdmin(chain.context, lastSequence(chain.state, GRID_ADMIN) + 1, rulesFrom(edition, from));

test("version 1 is that of the first release, and version 2 has three newer rule sets", () => {
  const labels = (edition: number) => contractsOf(edition).map(contractLabel).join(" ");
  assert.is(labels(1), "auction/1 balancing/1 curtailment/1 membership/1 policy/1 provenance/1 settlement/1");
  assert.is(labels(2), "auction/1 balancing/1 curtailment/1 membership/2 policy/2 provenance/1 settlement/2");
  const mixed = [...contractsOf(1).slice(0, -1), ["settlement", 2] as const];
  assert.is(outcomeOf(validateContracts(mixed)), "reject GENESIS_CONTRACT_UNKNOWN");
});

test("needs the GridAdmin's transaction, and applies from the height that it names", () => {
  const chain = chainOf();
  for (let block = 1; block <= 6; block += 1) nextWith(chain, block === 3 ? [named(chain, 2, 5)] : [], ALL);
  assert.equal(editions(chain), [1, 1, 1, 1, 2, 2]);
  assert.equal(
    chain.blocks.map(({ block }) => blockProtocolVersion(block)),
    [0, 0, 1, 0, 2, 2],
  );
  assert.equal(
    chain.blocks.map(({ block }) => encodedBlockProtocolVersion(encodeBlock(block))),
    [0, 0, 1, 0, 2, 2],
  );
  assert.equal(chain.state.rules, { inForce: { edition: 2, from: 5 }, coming: null });
});

test("waits for a quorum that supports the version, in which guests do not count", () => {
  const chain = chainOf();
  const guest = { kind: "admit", enrolment: testEnrolment("dep5"), isVoter: false } as const;
  nextWith(chain, [named(chain, 2, 1), byAdmin(chain.context, 2, { kind: "roster", change: guest })]);
  for (const knows of [[], [2, 2], [2, 2, 1, 0, 2], [2, 3, 2, 0], []]) nextWith(chain, [], knows);
  assert.equal(editions(chain), [1, 1, 1, 1, 1, 2]);
});

test("waits for a change of the voters, and counts those after it", () => {
  const chain = chainOf();
  const change = { kind: "admit", enrolment: testEnrolment("dep5"), isVoter: true } as const;
  nextWith(chain, [named(chain, 2, 1), byAdmin(chain.context, 2, { kind: "roster", change })], [2, 2, 2, 1]);
  for (const knows of [[2, 2, 2, 1], [2, 2, 2, 1, 1], [2, 2, 2, 1, 2], []]) nextWith(chain, [], knows);
  assert.equal(editions(chain), [1, 1, 1, 1, 2]);
});

test("can be withdrawn until it applies, but not afterwards", () => {
  const chain = chainOf();
  const asked = [
    [1, 1],
    [2, 4],
    [1, 1],
    [2, 5],
    [1, 6],
    [2, 9],
  ] as const;
  const outcomes = asked.flatMap(([edition, from]) => nextWith(chain, [named(chain, edition, from)], ALL));
  assert.equal(outcomes, ["RULES_NOT_NEWER", null, null, null, "RULES_NOT_NEWER", "RULES_NOT_NEWER"]);
  assert.equal(editions(chain), [1, 1, 1, 1, 2, 2]);
});

test("to an unknown version is followed up to its first block, which is refused without blame or required items", () => {
  const chain = chainOf(NEWEST_PROTOCOL_VERSION);
  const future = NEWEST_PROTOCOL_VERSION + 1;
  nextWith(chain, [named(chain, future, 2)], [future, future, future, NEWEST_PROTOCOL_VERSION]);
  const { context, state } = chain;
  const readings = chain.readings(state.nextInterval, { dep1: [1, 1] });
  const block = encodeBlock(chain.assembleOf([readings]).block);
  assert.is(outcomeOf(validateBlock(context, state, block, null)), "ignore RULES_UNKNOWN");
  assert.is(
    outcomeOf(readKnownBlock(block.subarray(0, -9), NEWEST_PROTOCOL_VERSION)),
    "ignore RULES_UNKNOWN",
  );
  assert.equal(holdingAfter(context, state, { readings, transactions: [] }), NO_HOLDING);
});

test("cannot be made by a block's own claim or by a member", () => {
  const chain = chainOf();
  const { context, state } = chain;
  const { block } = chain.assembleOf([[]]);
  const early = encodeBlock({ ...block, header: { ...block.header, rules: 2 } });
  assert.equal(validateBlock(context, state, early, null), reject("RECOMPUTED_OTHERWISE", "header: rules"));
  const own = signTransaction(context, {
    signer: memberNamed(context, "dep1").id,
    sequence: 1,
    content: rulesFrom(2, 1),
  });
  assert.is(outcomeOf(validateTransactions(context, state, [own])), "reject TRANSACTION_NOT_GRID_ADMIN");
});

test("the features of version 2 are refused in a block or genesis of version 1", () => {
  const signed = signPolicy({ ...testPolicy(intervalIndex(2_000)), keepDays: 90 });
  const outcomes = [1, 2].map((edition) => {
    const { context, state } = chainOf(edition);
    const contents = [
      { kind: "policy", signed } as const,
      successionOf(context, 1, "regulator", "regulator", "next"),
    ];
    const genesis = testGenesis([testEnrolment("dep1")], {
      contracts: contractsOf(edition),
      policies: [signed],
    });
    const judged = contents.map((content) =>
      validateTransactions(context, state, [byAdmin(context, 1, content)]),
    );
    return [...judged, readGenesis(encodeGenesis(genesis), verify)].map(outcomeOf);
  });
  const early = "ignore TRANSACTION_NEEDS_RULES";
  assert.equal(outcomes, [
    [early, early, "reject POLICY_RANGE"],
    ["accept", "accept", "accept"],
  ]);
});

test("blocks are kept as long as the latest policy says, even after it has ended, and for at least 60 days", () => {
  const keeping = (from: number, keepDays: number) =>
    signPolicy({ ...testPolicy(intervalIndex(from)), to: intervalIndex(from + 5), keepDays });
  const policies = [keeping(20, 60), keeping(10, 3_650)];
  assert.equal(
    [5, 19, 20].map((at) => keptDays(policies, intervalIndex(at))),
    [3_650, 3_650, 60],
  );
  assert.equal(policyFault(keeping(10, 59).policy), reject("POLICY_RANGE", "keepDays"));
});

test("a street's first upgrade is never a required item, nor are the GridAdmin's later transactions", () => {
  const held = [1, 2].map((edition) => {
    const { context, state } = chainOf(edition);
    const contents = [{ kind: "present" }, rulesFrom(3, 9), { kind: "present" }] as const;
    const transactions = contents.map((content, place) => byAdmin(context, place + 1, content));
    const holding = holdingAfter(context, state, { readings: [], transactions });
    const since = { readings: [], transactions: transactions.map((signed) => ({ signed, sinceMs: 0 })) };
    assert.equal(namedAtCutOff(context, state, since, 1), holding.list);
    return holding.items.length;
  });
  assert.equal(held, [1, 3]);
});

test("evidence from the future shields a Byzantine voter under version 1, but not under version 2", () => {
  const chain = chainOf();
  const { context } = chain;
  const reporter = memberNamed(context, "dep2").id;
  const report = (at: number) => {
    const said = (wattHours: number) =>
      testReading(context, "dep1", measured([wattHours, 0]), { interval: intervalIndex(at) });
    const content = { kind: "evidence", evidence: evidenceOfReadings(said(1), said(2)) } as const;
    const sequence = lastSequence(chain.state, reporter) + 1;
    return nextWith(chain, [signTransaction(context, { signer: reporter, sequence, content })]);
  };
  const attempt = () => [Number.MAX_SAFE_INTEGER, FIRST_INTERVAL, FIRST_INTERVAL].flatMap(report);
  assert.equal(attempt(), [null, "EVIDENCE_KNOWN", "EVIDENCE_KNOWN"]);
  nextWith(chain, [named(chain, 2, 1)], ALL);
  assert.equal(attempt(), ["EVIDENCE_AHEAD", null, "EVIDENCE_KNOWN"]);
});

test.run();
