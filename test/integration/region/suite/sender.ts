/** A gateway's own uploads against the real service, across an outage, a fork and a recovery, and as files. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { systemClock } from "../../../../agent/adapters/clock/systemClock.ts";
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { chainContext, ledgerContext, newestEpoch } from "../../../../agent/core/ledger/state/context.ts";
import { encodeState, readState } from "../../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../../agent/core/ledger/state/transaction.ts";
import { encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { openGenesisFile } from "../../../../agent/core/membership/genesisFile.ts";
import { blockTotalsOf } from "../../../../agent/core/region/blockTotals.ts";
import { openUpload, publicGenesisFile } from "../../../../agent/core/region/upload.ts";
import { encodeUploadAnswer } from "../../../../agent/core/region/uploadAnswer.ts";
import { height } from "../../../../agent/core/units.ts";
import { reject } from "../../../../agent/core/verdict.ts";
import type { PostResult } from "../../../../agent/ports/region.ts";
import type { Send } from "../../../../agent/region/cli/send.ts";
import { receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import type { Region } from "../../../../agent/region/region.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import { AnswerIntake } from "../../../../agent/services/region/answerIntake.ts";
import { contact } from "../../../../agent/services/region/contact.ts";
import { UploadBuilder } from "../../../../agent/services/region/uploadBuilder.ts";
import { accepted } from "../../../released/formats/vector.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { memoryStore, type StoreDisk } from "../../../support/fakes/memoryStore.ts";
import {
  ChainBuilder,
  signTransaction,
  testEnrolment,
  testGenesis,
} from "../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../support/ledger/testPolicy.ts";
import { addedStreet } from "../../../support/region/addedStreet.ts";
import { regionCommand, sendTo } from "../../../support/region/regionCli.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { expectedRows, storedRows } from "../../../support/region/storedRows.ts";
import type { TestRegion } from "../../../support/region/testRegion.ts";
import { MemoryStreet, signerOf } from "../../../support/streets/memoryStreet.ts";
import { recoveredStreet } from "../../../support/streets/recoveredStreet.ts";

const MINUTE_MS = 60_000;

/** Has dep1 upload its ledger, and returns the failure with the service's epoch and height. */
async function upload(region: Region, genesis: Uint8Array, disk: StoreDisk) {
  const file = openGenesisFile(genesis, region.verify);
  const state = readState(disk.state);
  assert.ok(file.kind === "accept" && state.kind === "accept");
  const modules = { context: chainContext(file.value, region.verify), logger: region.log };
  const builder = new UploadBuilder({
    ...modules,
    ledger: { state: state.value },
    store: memoryStore(disk),
    signer: signerOf("dep1"),
    clock: systemClock({ trust: "assume" }),
    region: { publicGenesis: async () => publicGenesisFile(file.value) },
    stopped: new AbortController().signal,
  });
  const intake = new AnswerIntake({ ...modules, submit: async () => reject("UNEXPECTED") });
  const post = async (bytes: Uint8Array) => {
    assert.equal(intake.refused, [], "the gateway refuses nothing that waits from an earlier epoch");
    const answer = await receiveUpload(region, bytes);
    const isEarlier = (answer.wanted?.epoch ?? 0) < newestEpoch(modules.context).number;
    const waiting = signTransaction(modules.context, {
      signer: GRID_ADMIN,
      sequence: 9,
      content: { kind: "present" },
    });
    return { kind: "answered", answer: isEarlier ? { ...answer, transactions: [waiting] } : answer } as const;
  };
  const plan = { due: disk.blocks.length, wanted: null, maySkip: false };
  const { failure, wanted } = await contact({ ...modules, builder, intake, post }, plan);
  return [failure?.code ?? null, wanted?.epoch, (wanted?.next ?? 0) - 1];
}

export function senderTests(test: RegionTest): void {
  test("running agents settle every interval during an outage, and send all of them afterwards", outlasts);
  test("a gateway on a shorter branch reveals the fork, and the block at which it begins", revealsFork);
  test("files wait for a rate limit, and are not posted if the answer's file exists", postsFiles);
  test("a gateway brings the genesis of a recovery by itself, and one that lacks it is told so", (region) =>
    withTemporaryDirectory(async (directory) => {
      const { old, next, before, disk, base } = await recoveredStreet(directory);
      region.clock.nowMs = Date.UTC(2026, 0, 1, 1);
      await addStreet(region, { genesis: old, area: "north" });
      assert.equal(await upload(region, old, before), [null, 0, base]);
      assert.ok(disk.blocks.length > base);
      assert.equal(await upload(region, next, disk), [null, 1, disk.blocks.length]);
      assert.is((await upload(region, old, before))[0], "SENDER_REFUSED");
    }));
}

async function outlasts(region: TestRegion) {
  const pending: Promise<unknown>[] = [];
  const failed: Set<string> = new Set();
  const informed: Set<string> = new Set();
  const repeatedPolicies: number[] = [];
  let isDown = false;
  const post = async (name: string, bytes: Uint8Array): Promise<PostResult> => {
    if (isDown) failed.add(name);
    // Only the first gateway learns of the outage. The requests of the others never end.
    if (isDown && failed.values().next().value !== name) return new Promise(() => {});
    if (isDown) return { kind: "failed", code: "SENDER_UNREACHABLE", says: "The service is down." };
    region.clock.nowMs = street.clock.nowMs();
    const { blocks, status } = accepted(openUpload(bytes, region.verify));
    if (blocks.length === 0 && informed.has(name)) repeatedPolicies.push(status.policies.length);
    informed.add(name);
    const receipt = receiveUpload(region, bytes);
    pending.push(receipt);
    return { kind: "answered", answer: await receipt };
  };
  const publicGenesis = async () => encodeGenesis(street.genesis);
  const street: MemoryStreet = new MemoryStreet({
    gateways: 5,
    intervalMs: MINUTE_MS,
    policiesFrom: (first) => [signPolicy(testPolicy(first))],
    moreModules: (name) => {
      const link = { url: "", post: post.bind(null, name) };
      return { region: { publicGenesis, link, linkTo: async () => link } };
    },
  });
  const pass = async (intervals: number) => {
    for (let count = 0; count < intervals; count++) {
      await street.pass(1, { dep1: [500, 200], dep2: [0, 400] });
      // The database does not run on the street's clock.
      while (pending.length > 0) await pending.shift()?.then(() => street.clock.advance(0));
    }
  };
  await addStreet(region, { genesis: await publicGenesis(), area: "north" });
  await street.start();
  await pass(2);
  isDown = true;
  await pass(3);
  isDown = false;
  await pass(5);
  await street.stop();
  const blocks = street.gateway("dep1").storeDisk.blocks.map(({ block }) => accepted(readBlock(block)));
  const settled = expectedRows(
    blocks.map((block) => blockTotalsOf(block, street.context.roster)),
    MINUTE_MS,
  );
  const rows = await storedRows(region.database, street.context.voters);
  assert.ok(
    failed.size > 1 && rows.length >= 8,
    `${failed.size} senders failed, and ${rows.length} rows came`,
  );
  // The service answers a probe without a transaction only if it has no policy.
  assert.equal([...new Set(repeatedPolicies)], [0]);
  assert.equal(rows, settled.slice(0, rows.length));
  assert.equal(
    settled.map(({ measured }) => measured),
    blocks.map(() => 5),
  );
}

/** A site that starts from an old copy of its card settles the time since then again, in fewer blocks. */
async function revealsFork(region: TestRegion) {
  const genesis = testGenesis([testEnrolment("dep1")]);
  const file = encodeGenesis(genesis);
  const context = ledgerContext(genesis, region.verify);
  const original = new ChainBuilder(context);
  const copy = new ChainBuilder(context);
  const diskOf = ({ entries, state }: ChainBuilder) => ({ blocks: entries, state: encodeState(state) });
  // The search for the first differing block takes more than one upload.
  while (original.entries.length < 252) original.settle([{}]);
  Object.assign(copy, { ...original, entries: [...original.entries] });
  for (let block = 0; block < 6; block++) original.settle([{}]);
  for (let block = 0; block < 3; block++) copy.settle([{}, {}, {}]);
  region.clock.nowMs = copy.state.nextInterval * genesis.body.intervalMs;
  await addStreet(region, { genesis: file, area: "north" });
  assert.equal(await upload(region, file, diskOf(original)), [null, 0, 258]);
  assert.is((await upload(region, file, { ...diskOf(copy), base: height(2) }))[0], "SENDER_REFUSED");
  assert.equal(await region.database.query("select forked_at_height as at from street"), [{ at: 253 }]);
}

async function postsFiles(region: TestRegion) {
  const street = await addedStreet(region, "birch-road");
  region.clock.nowMs += 60 * MINUTE_MS;
  street.settleUntil(region.clock.nowMs);
  const refusal = { code: "UPLOAD_TOO_FREQUENT", detail: "" };
  const bytes = encodeUploadAnswer({ refusal, wanted: null, transactions: [] });
  let requests = 0;
  const send: Send = async (outgoing) =>
    ++requests < 8 ? { status: 429, type: "", retryAfter: "0", bytes } : sendTo(region)(outgoing);
  await withTemporaryDirectory(async (directory) => {
    const file = join(directory, "upload");
    const answer = join(directory, "answer");
    await writeFile(file, await street.sign(await street.uploadFrom(1)));
    const run = () => regionCommand(region, { token: "" }, ["upload", file, "--answer", answer], { send });
    assert.match((await run()).error, "post this file and the following ones again");
    assert.match((await run()).out, "the region has the blocks up to 4");
    assert.equal([(await run()).code, requests], ["CLI_FILE_EXISTS", 8]);
  });
}
