/** Uploads of blocks that the ledger's own code has built, or that a release has stored. */

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import type { Block } from "../../../../agent/core/ledger/blocks/block.ts";
import { verifyNext } from "../../../../agent/core/ledger/chain/chain.ts";
import { rosterHistoryEntry } from "../../../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import {
  chainContext,
  contextOfNext,
  genesisState,
  ledgerContext,
} from "../../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import type { TransactionContent } from "../../../../agent/core/ledger/state/transaction.ts";
import { enrolledMember } from "../../../../agent/core/membership/enrolment.ts";
import type { RecoveryBody } from "../../../../agent/core/membership/epoch.ts";
import { chainIdOf, encodeGenesis } from "../../../../agent/core/membership/genesis.ts";
import { encodeGenesisFile, openGenesisFile } from "../../../../agent/core/membership/genesisFile.ts";
import { NO_DELTA } from "../../../../agent/core/membership/rosterDelta.ts";
import { type BlockTotals, blockTotalsOf } from "../../../../agent/core/region/blockTotals.ts";
import { streetStatusOf } from "../../../../agent/core/region/streetStatus.ts";
import {
  encodeUpload,
  encodeUploadBody,
  type Upload,
  uploadSignBytes,
} from "../../../../agent/core/region/upload.ts";
import { height } from "../../../../agent/core/units.ts";
import { receiveOpened, receiveUpload } from "../../../../agent/region/ingest/receiveUpload.ts";
import { streetIdOf } from "../../../../agent/region/region.ts";
import { addStreet } from "../../../../agent/region/streets/addStreet.ts";
import { removeStreet } from "../../../../agent/region/streets/changeStreet.ts";
import { accepted } from "../../../released/formats/vector.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import {
  ChainBuilder,
  type Did,
  memberNamed,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { byAdmin, keyOf, successionOf } from "../../../support/ledger/governedChain.ts";
import { signRecovery } from "../../../support/ledger/recoveryCases.ts";
import type { RegionTest } from "../../../support/region/regionSuite.ts";
import { expectedRows, storedRows } from "../../../support/region/storedRows.ts";
import type { TestRegion } from "../../../support/region/testRegion.ts";
import { secretKeyOf } from "../../../support/streets/memoryStreet.ts";

const NAMES = ["dep1", "dep2", "dep3", "dep4", "dep5"];
const GENESIS = testGenesis(
  NAMES.map((name) => testEnrolment(name)),
  { mode: "grid-tied" },
);
const STREET = { chainId: chainIdOf(GENESIS.body) };
const FIVE = Object.fromEntries(NAMES.map((name, place): [string, Did] => [name, [place * 90, 170]]));
const RELEASED = join(import.meta.dirname, "../../../released");
const ARCHIVES = {
  "b4f8edfa/street": "street/dep1",
  "version5/street": "street/dep1",
  "version6/street": "street/dep1",
  "formats/site": ".",
  "formats/dispatch": ".",
};

export function realBlockTests(test: RegionTest): void {
  test("the voters follow the membership history", followsRosters);
  test(
    "each block around a change of the roster is verified against the voters of its own height",
    changesVoters,
  );
  test("a recovery replaces the rows above its base, unless a retired key has signed it", recovers);
  test("the history of an earlier epoch is asked for and taken after that of a later one", takesEarlierEpoch);
  test("the stored streets and the site of the releases are taken", async (region) => {
    for (const [archive, data] of Object.entries(ARCHIVES))
      await withTemporaryDirectory((directory) => {
        execFileSync("tar", [
          "-xzf",
          join(RELEASED, `${archive}.tar.gz`),
          "--no-same-owner",
          "-C",
          directory,
        ]);
        return uploadStored(region, join(directory, data));
      });
  });
}

async function begin(region: TestRegion): Promise<ChainBuilder> {
  region.clock.nowMs = (GENESIS.body.firstInterval + 50) * 900_000;
  await addStreet(region, { genesis: encodeGenesis(GENESIS), area: "north" });
  return new ChainBuilder(ledgerContext(GENESIS, verify));
}

/** Appends a block with a transaction of the GridAdmin, and returns its entry of the membership history, if any. */
function decide(
  chain: ChainBuilder,
  sequence: number,
  content: TransactionContent,
  key?: string,
): Uint8Array[] {
  const readings = chain.readings(chain.state.nextInterval, FIVE);
  const { block, certificate } = chain.append(
    chain.assembleOf([readings], 0, [byAdmin(chain.context, sequence, content, key)]),
  );
  assert.is(chain.blocks.at(-1)?.block.body.transactions[0]?.refusal, null);
  return [rosterHistoryEntry(block, certificate, chain.state)].filter((entry) => entry !== null);
}

function totalsOf({ blocks, context }: ChainBuilder): readonly BlockTotals[] {
  return blocks.map(({ block }: { block: Block }) => blockTotalsOf(block, context.roster));
}

function statusOf(state: LedgerState) {
  return streetStatusOf({ state, oldest: 1, blocks: [], heldPolicies: [], refused: [] });
}

function send(region: TestRegion, chain: ChainBuilder, sender: string, changes: Partial<Upload> = {}) {
  const upload = {
    ...STREET,
    genesis: null,
    rosterHistory: [],
    blocks: totalsOf(chain),
    status: statusOf(chain.state),
  };
  const body = encodeUploadBody({
    ...upload,
    certificate: chain.headCertificate ?? new Uint8Array(),
    ...changes,
  });
  const signature = signMessage(secretKeyOf(sender), uploadSignBytes(STREET.chainId, body));
  return receiveUpload(region, encodeUpload(keyOf(sender), body, signature));
}

async function followsRosters(region: TestRegion) {
  const chain = await begin(region);
  const admitted = decide(chain, 1, {
    kind: "roster",
    change: { kind: "admit", enrolment: testEnrolment("dep6"), isVoter: true },
  });
  chain.settle([FIVE, FIVE]);
  chain.settle([{ ...FIVE, dep5: "silent" }]);
  const early = { blocks: totalsOf(chain), certificate: chain.headCertificate ?? new Uint8Array() };
  const revoked = decide(chain, 2, {
    kind: "roster",
    change: { kind: "revoke", member: memberNamed(chain.context, "dep1").id },
  });
  for (const _ of [1, 2]) chain.settle([{}]);
  assert.is((await send(region, chain, "dep6")).result, "UPLOAD_UNKNOWN_SENDER");
  assert.is((await send(region, chain, "dep6", { rosterHistory: revoked })).result, "UPLOAD_UNKNOWN_SENDER");
  const incomplete = await send(region, chain, "dep2", { rosterHistory: revoked });
  assert.equal([incomplete.result, incomplete.wanted?.rosterHeight], ["TRAIL_GAP", 0]);
  const probe = await send(region, chain, "dep6", { blocks: [], rosterHistory: [...admitted, ...revoked] });
  assert.is(probe.wanted?.rosterHeight, 4);
  assert.is((await send(region, chain, "dep6", early)).result, "stored");
  assert.is((await send(region, chain, "dep1")).result, "UPLOAD_UNKNOWN_SENDER");
  assert.is((await send(region, chain, "dep2")).result, "stored");
  const rows = await storedRows(region.database, STREET);
  assert.equal(rows, expectedRows(totalsOf(chain)));
  assert.equal(
    rows.map(({ measured, base_load }) => (base_load === undefined ? null : measured)),
    [5, 5, 5, null, 5, 0, 0],
  );
}

async function changesVoters(region: TestRegion) {
  const chain = await begin(region);
  const changes = [
    { kind: "admit", enrolment: testEnrolment("guest"), isVoter: false },
    { kind: "admit", enrolment: testEnrolment("dep6"), isVoter: true },
    { kind: "reinstate", member: enrolledMember(testEnrolment("dep6").body) },
    { kind: "revoke", member: memberNamed(chain.context, "dep1").id },
  ] as const;
  for (const [place, change] of changes.entries()) {
    const rosterHistory = decide(chain, place + 1, { kind: "roster", change });
    assert.is((await send(region, chain, "guest", { rosterHistory })).result, "stored");
    for (const _ of [1, 2]) {
      const certificate = chain.headCertificate ?? new Uint8Array();
      chain.settle([{}]);
      assert.ok((await send(region, chain, "guest", { certificate })).refusal);
      assert.is((await send(region, chain, "guest")).result, "stored", `height ${chain.state.height}`);
    }
  }
}

async function recovers(region: TestRegion) {
  const chain = await begin(region);
  const naming = successionOf(chain.context, 1, "grid-admin", "grid-admin", "next");
  decide(chain, 1, naming);
  decide(chain, 2, successionOf(chain.context, 2, "grid-admin", "next", "next"), "next");
  const base = chain.state;
  const kept = totalsOf(chain);
  const head = { height: base.height, hash: base.head, stateRoot: kept[1]?.header.stateRoot ?? base.head };
  const lost = [memberNamed(chain.context, "dep5").id];
  chain.settle([FIVE, FIVE, FIVE]);
  await send(region, chain, "dep1");
  const recovery: RecoveryBody = {
    epoch: 1,
    previous: STREET.chainId,
    head,
    prepared: null,
    reporters: [],
    lost,
    roster: { ...NO_DELTA, removed: lost },
    isProven: false,
  };
  const fileOf = (body: RecoveryBody, key?: string) => ({
    genesis: GENESIS,
    recoveries: [signRecovery(body, key)],
    adopted: null,
  });
  const entitled = { ...recovery, line: [naming.deed] };
  const next = new ChainBuilder(chainContext(fileOf(entitled, "next"), verify));
  next.state = base;
  next.settle([{}]);
  const sendWith = async (body: RecoveryBody, key?: string) =>
    (await send(region, next, "dep1", { genesis: encodeGenesisFile(fileOf(body, key)) })).result;
  assert.is((await send(region, next, "dep1")).result, "GENESIS_OUTDATED");
  assert.is(await sendWith(recovery), "UPLOAD_RETIRED_KEY");
  assert.is(await sendWith(entitled, "dep1"), "BAD_SIGNATURE");
  assert.equal(await storedRows(region.database, STREET), expectedRows(totalsOf(chain)));
  assert.is(await sendWith(entitled, "next"), "stored");
  assert.is(await sendWith({ ...entitled, isProven: true }, "next"), "RECOVERED_OTHERWISE");
  assert.is((await send(region, chain, "dep1")).result, "RECOVERED_OTHERWISE");
  assert.is((await send(region, chain, "dep5")).result, "UPLOAD_UNKNOWN_SENDER");
  assert.equal(await storedRows(region.database, STREET), expectedRows([...kept, ...totalsOf(next)]));
}

/** A gateway that began from a snapshot after a recovery has only the history of the new epoch. */
async function takesEarlierEpoch(region: TestRegion) {
  const chain = await begin(region);
  const member = memberNamed(chain.context, "dep1").id;
  const revoked = decide(chain, 1, { kind: "roster", change: { kind: "revoke", member } });
  for (const _ of [1, 2, 3]) chain.settle([{}]);
  const early = { blocks: totalsOf(chain), certificate: chain.headCertificate ?? new Uint8Array() };
  chain.settle([{}]);
  const base = chain.state;
  const head = {
    height: base.height,
    hash: base.head,
    stateRoot: totalsOf(chain)[4]?.header.stateRoot ?? base.head,
  };
  const recovery = {
    epoch: 1,
    previous: STREET.chainId,
    head,
    prepared: null,
    reporters: [],
    lost: [],
    roster: base.roster,
    isProven: false,
  };
  const file = { genesis: GENESIS, adopted: null, recoveries: [signRecovery(recovery)] };
  const next = new ChainBuilder(chainContext(file, verify));
  next.state = base;
  next.settle([{}]);
  const change = { kind: "admit", enrolment: testEnrolment("dep6"), isVoter: false } as const;
  const { block, certificate } = next.append(
    next.assembleOf([[]], 0, [byAdmin(next.context, 2, { kind: "roster", change })]),
  );
  const admitted = [rosterHistoryEntry(block, certificate, next.state)].filter((entry) => entry !== null);
  const answerTo = async (changes: Partial<Upload>) => {
    const { refusal, wanted } = await send(region, next, "dep6", changes);
    return [refusal === null, wanted?.next, wanted?.rosterHeight];
  };
  assert.equal(await answerTo({ genesis: encodeGenesisFile(file), blocks: [], rosterHistory: admitted }), [
    true,
    1,
    7,
  ]);
  assert.equal(await answerTo(early), [false, 1, 0]);
  for (const _ of ["new", "known"])
    assert.equal(await answerTo({ ...early, rosterHistory: [...revoked, ...admitted] }), [true, 5, 7]);
}

/** Replays a data directory, and gives the region its blocks as an upload whose signature is verified already. */
async function uploadStored(region: TestRegion, data: string) {
  const genesis = new Uint8Array(readFileSync(join(data, "genesis.cbor")));
  const context = chainContext(accepted(openGenesisFile(genesis, verify)), verify);
  const { intervalMs } = context.genesis;
  const { chainId } = context.voters;
  const store = await openStore(join(data, "ledger"));
  const blocks: BlockTotals[] = [];
  const rosterHistory: Uint8Array[] = [];
  let state: LedgerState = genesisState(context);
  let certificate: Uint8Array = new Uint8Array();
  for (
    let entry = await store.block(height(1));
    entry !== null;
    entry = await store.block(height(state.height + 1))
  ) {
    const next = accepted(verifyNext(context, state, entry));
    blocks.push(blockTotalsOf(next.validated.block, contextOfNext(context, state).roster));
    [state, certificate] = [next.state, entry.certificate];
    rosterHistory.push(
      ...[rosterHistoryEntry(entry.block, certificate, state)].filter((one) => one !== null),
    );
  }
  await store.close();
  region.clock.nowMs = state.nextInterval * intervalMs;
  await addStreet(region, { genesis, area: "north" });
  const senderKey = contextOfNext(context, state).voters.voters[0]?.publicKey ?? new Uint8Array();
  const upload = {
    chainId,
    genesis: null,
    rosterHistory,
    blocks,
    certificate,
    status: statusOf(state),
    senderKey,
  };
  assert.is((await receiveOpened(region, upload)).result, "stored", data);
  assert.equal(await storedRows(region.database, { chainId }), expectedRows(blocks, intervalMs));
  // Several archives hold the same street at different heights.
  await removeStreet(region, { name: "admin", role: "grid-admin", areas: null }, streetIdOf(chainId));
}
