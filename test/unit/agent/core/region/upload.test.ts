/** Uploads of real blocks and of a simulated street, from their encoding to their verification. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { encode } from "../../../../../agent/core/codec.ts";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { ledgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN } from "../../../../../agent/core/ledger/state/transaction.ts";
import { memberIdBytes } from "../../../../../agent/core/membership/address.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { openGenesisFile } from "../../../../../agent/core/membership/genesisFile.ts";
import {
  areTotalsProven,
  blockTotalsOf,
  cborBlockTotals,
  unlessWithheld,
} from "../../../../../agent/core/region/blockTotals.ts";
import { streetStatusOf } from "../../../../../agent/core/region/streetStatus.ts";
import { openUpload } from "../../../../../agent/core/region/upload.ts";
import { encodeUploadAnswer, readUploadAnswer } from "../../../../../agent/core/region/uploadAnswer.ts";
import { verifyBlocks, verifySender, verifyStatus } from "../../../../../agent/core/region/verifyUpload.ts";
import { intervalIndex, pricePerKwh, wh } from "../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  type Did,
  measured,
  signTransaction,
  testContext,
  testEnrolment,
  testGenesis,
  testReading,
  verify,
} from "../../../../support/ledger/chainBuilder.ts";
import { outcomeOf } from "../../../../support/ledger/governedChain.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { weeklyPolicy } from "../../../../support/ledger/weeklyPolicy.ts";
import { PARTIES, TEST_START_MS, testStreet } from "../../../../support/region/testRegion.ts";

const DAY_MS = 86_400_000;
const FOUR: Record<string, Did> = { dep1: [900, 100], dep2: [0, 310], dep3: [0, 170], dep4: [50, 90] };
const FIVE: Record<string, Did> = { ...FOUR, dep5: [0, 40] };

function totalsOf(chain: ChainBuilder) {
  return chain.blocks.map(({ block }) => blockTotalsOf(block, chain.context.roster));
}

function verified(chain: ChainBuilder, blocks = totalsOf(chain)) {
  return verifyBlocks(chain.context, [], { blocks, certificate: chain.headCertificate ?? new Uint8Array() });
}

function threeBlocks() {
  const chain = new ChainBuilder(testContext(5, { mode: "grid-tied" }));
  for (const intervals of [[FIVE], [FIVE, FIVE, FIVE], [FIVE]]) chain.settle(intervals);
  return chain;
}

test("the last certificate proves the totals of all blocks", () => {
  const chain = threeBlocks();
  assert.is(verified(chain).kind, "accept");
  const { fedIn, measured } = totalsOf(chain)[1]?.proof?.intervals[2]?.totals ?? {};
  assert.equal([fedIn, measured], [240n, 5]);
});

test("a block carries no member's id except the DSO's", () => {
  const chain = threeBlocks();
  const [first] = totalsOf(chain);
  assert.ok(first);
  const sent = Buffer.from(encode(cborBlockTotals(first))).toString("hex");
  const named = chain.context.roster.members.filter(({ id }) =>
    sent.includes(Buffer.from(memberIdBytes(id)).toString("hex")),
  );
  assert.equal(
    named.map(({ id }) => id),
    [first.header.dso],
  );
});

test("an interval with four households is withheld, and one with none is not", () => {
  const chain = new ChainBuilder(testContext(5, { mode: "grid-tied" }));
  chain.settle([FIVE, FOUR, {}]);
  const intervals = totalsOf(chain)[0]?.proof?.intervals ?? [];
  assert.equal(
    intervals.map((one) => [unlessWithheld(one)?.fedIn, one.totals.fedIn, one.totals.measured]),
    [
      [240n, 240n, 5],
      [undefined, 0n, 4],
      [0n, 0n, 0],
    ],
  );
});

test("before version 6, one interval with four households withholds its block, even if all agree", () => {
  const chain = new ChainBuilder(testContext(5, { contracts: contractsOf(5) }));
  for (const intervals of [[FIVE, {}], [FIVE, FOUR], [{}]]) chain.settle(intervals);
  const { roster } = chain.context;
  assert.equal(
    chain.blocks.map(
      ({ block }) =>
        blockTotalsOf(block, roster, new Set(roster.byId.keys())).proof?.intervals.length ?? null,
    ),
    [2, null, 1],
  );
  assert.is(verified(chain).kind, "accept");
});

test("a gateway without meters, or with only a generator, is not the fifth household", () => {
  const idle = measured([0, 0]);
  for (const roles of [[], ["generation"]] as const) {
    const members = [...Object.keys(FOUR).map((name) => testEnrolment(name)), testEnrolment("dep5", roles)];
    const chain = new ChainBuilder(ledgerContext(testGenesis(members), verify));
    const own = testReading(chain.context, "dep5", { ...idle, meters: idle.meters.slice(0, roles.length) });
    const readings = chain
      .readings(chain.state.nextInterval, FIVE)
      .map((one) => (one.reading.member === own.reading.member ? own : one));
    chain.append(chain.assembleOf([readings]));
    assert.is(chain.blocks[0]?.block.body.intervals[0]?.totals?.measured, 5);
    assert.ok(totalsOf(chain)[0]?.proof?.intervals[0]?.terms?.hidden.includes("flows"));
  }
});

test("changed or shortened totals are refused, and so are missing or reordered blocks", () => {
  const chain = threeBlocks();
  const [first, second, third] = totalsOf(chain);
  assert.ok(first && second?.proof && third);
  const { proof, header } = second;
  const changed = proof.intervals.map((one) => ({ ...one, totals: { ...one.totals, fedIn: wh(241n) } }));
  for (const intervals of [changed, proof.intervals.slice(1)])
    assert.is(
      outcomeOf(verified(chain, [first, { header, proof: { ...proof, intervals } }, third])),
      "reject UPLOAD_UNPROVEN",
    );
  assert.is(outcomeOf(verified(chain, [first, third])), "reject UPLOAD_NOT_CHAINED");
  assert.is(outcomeOf(verified(chain, [second, first, third])), "reject UPLOAD_NOT_CHAINED");
  assert.is(verified(chain, [first, second]).kind, "reject");
});

test("the response to a feed-in request is proven, and cannot be left out", () => {
  const street = new GridStreet({
    dep1: "solar",
    dep2: "solar",
    dep3: "solar",
    dep4: "solar",
    dep5: "solar",
  });
  street.word({
    kind: "call",
    spans: [{ ...street.span(3, 9), wh: wh(200n), price: pricePerKwh(400_000n) }],
  });
  for (let block = 0; block < 5; block++) street.pass(FIVE);
  const last = totalsOf(street.chain).at(-1);
  const interval = last?.proof?.intervals[0];
  assert.ok(last?.proof && interval && areTotalsProven(last));
  assert.equal(
    [interval.answer?.asked, interval.answer?.given, interval.answer?.promised],
    [200n, 200n, 200n],
  );
  assert.not(
    areTotalsProven({ ...last, proof: { ...last.proof, intervals: [{ ...interval, answer: null }] } }),
  );
});

test("a status names the policies and instructions of its blocks, but no transaction of a household", () => {
  const street = new GridStreet({ dep1: "solar", dep2: "solar" });
  const signed = signPolicy(testPolicy(2_000, { version: 2 }));
  street.ask("dep1", { kind: "present" }).ask(GRID_ADMIN, { kind: "policy", signed });
  street.word({ kind: "call", spans: [{ ...street.span(0, 9), wh: wh(1n), price: pricePerKwh(1n) }] }).pass();
  const { state, blocks, context } = street.chain;
  const listed = blocks.map(({ block }) => ({
    height: block.header.height,
    transactions: block.body.transactions,
  }));
  const status = streetStatusOf({ state, oldest: 1, blocks: listed, heldPolicies: [1], refused: [] });
  assert.equal(
    status.outcomes.map(({ refusal }) => refusal),
    [null, "WORD_PAST"],
  );
  assert.equal([status.adminSequence, status.policies], [2, [signed]]);
  assert.is(verifyStatus(context, status).kind, "accept");
  const forged = signPolicy(testPolicy(2_000, { version: 2 }), "dep1");
  assert.is(outcomeOf(verifyStatus(context, { ...status, policies: [forged] })), "reject UPLOAD_UNPROVEN");
});

test("a simulated street has a valid genesis, and its energy adds up", async () => {
  const street = await testStreet("birch-road");
  assert.is(openGenesisFile(street.genesisFile, verify).kind, "accept");
  street.settleUntil(TEST_START_MS + DAY_MS);
  const all = street.blocks.flatMap(({ proof }) => proof?.intervals.map(({ totals }) => totals) ?? []);
  assert.is(all.length, 96);
  assert.ok(all.some(({ fedIn }) => fedIn > 0n) && all.some(({ baseLoad }) => baseLoad > 0n));
  for (const { generated, consumed, traded, fedIn, baseLoad, fuels } of all) {
    assert.is(generated - consumed, fedIn - baseLoad);
    assert.is(
      fuels.reduce((sum, [, amount]) => sum + amount, 0n),
      traded + fedIn + baseLoad,
    );
  }
});

test("an upload opens only unchanged, and only a gateway may send it", async () => {
  const street = await testStreet("birch-road");
  street.settleUntil(TEST_START_MS + DAY_MS);
  const upload = await street.uploadFrom(90);
  const bytes = await street.sign(upload);
  const opened = openUpload(bytes, verify);
  assert.ok(opened.kind === "accept");
  assert.is(verifySender(street.context, [], opened.value.senderKey).kind, "accept");
  const proven = verifyBlocks(street.context, [], opened.value);
  assert.equal(
    proven.kind === "accept" && proven.value.map(({ hash }) => hash),
    street.blocks.slice(89).map(({ hash }) => hash),
  );
  assert.is(
    outcomeOf(openUpload(bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1), verify)),
    "reject UPLOAD_SIGNATURE",
  );
  assert.is(
    outcomeOf(verifySender(street.context, [], PARTIES.gridAdmin.publicKey)),
    "reject UPLOAD_UNKNOWN_SENDER",
  );
});

test("a simulated street applies a policy from an answer, and reports the outcome", async () => {
  const street = await testStreet("birch-road");
  const from = intervalIndex(street.state.nextInterval + 4);
  const policy = weeklyPolicy(from, {}, { version: 2, microgridId: "birch-road" });
  const content = { kind: "policy", signed: signPolicy(policy) } as const;
  const transactions = [signTransaction(street.context, { signer: GRID_ADMIN, sequence: 1, content })];
  const answer = readUploadAnswer(encodeUploadAnswer({ refusal: null, wanted: null, transactions }));
  assert.ok(answer.kind === "accept");
  street.receive(answer.value);
  street.settleUntil(TEST_START_MS + DAY_MS);
  const versions = street.blocks.slice(2, 6).map(({ proof }) => proof?.intervals[0]?.totals.policyVersion);
  assert.equal(versions, [1, 1, 2, 2]);
  assert.equal(
    (await street.uploadFrom(1)).status.outcomes.map(({ height, refusal }) => [height, refusal]),
    [[1, null]],
  );
});

test("an answer's detail reaches a gateway's log as printable text", () => {
  const wanted = { chainId: hashOf(encode("a street")), next: 7, rosterHeight: 0, epoch: 0, policies: [1] };
  const refusal = { code: "UPLOAD_UNPROVEN", detail: `\u001b[2J${"x".repeat(300)}` };
  const read = readUploadAnswer(encodeUploadAnswer({ refusal, wanted, transactions: [] }));
  assert.ok(read.kind === "accept");
  assert.equal([read.value.refusal?.detail, read.value.wanted], [`?[2J${"x".repeat(196)}`, wanted]);
});

test.run();
