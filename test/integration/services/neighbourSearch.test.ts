/** What a restored gateway signs and reports while its ledger lacks blocks that its neighbours hold. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { onlyGatewayOf } from "../../../agent/core/ledger/state/onlyGateway.ts";
import { enrolmentSignBytes } from "../../../agent/core/membership/enrolment.ts";
import { type Height, height } from "../../../agent/core/units.ts";
import { readSnapshotRequest } from "../../../agent/core/wire/snapshotRequest.ts";
import type { UnknownCaller, UnknownCallerHandler } from "../../../agent/ports/transport.ts";
import {
  NeighbourSearch,
  type NeighbourSearchModules,
} from "../../../agent/services/network/neighbourSearch.ts";
import { answerRosterHistory } from "../../../agent/services/network/rosterHistoryAnswerer.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { commitPaper, paperLedger } from "../../support/ledger/paperLedger.ts";
import { enrolmentOf, MemoryStreet, secretKeyOf } from "../../support/streets/memoryStreet.ts";
import { adminRecover, adoptGenesis, loseVoteJournal, reportsOf } from "../../support/streets/recovery.ts";

/** Longer than a gateway waits for its first contact. */
const SILENT_INTERVALS = 14;

/** Starts a street in which dep1 keeps a note of its neighbours, and can be called by an unknown peer. */
async function streetOf(gateways: number) {
  const dep1 = { movedAside: 0, noted: null as Height | null, handler: null as UnknownCallerHandler | null };
  const modules = {
    neighboursNote: {
      read: () => dep1.noted,
      keep: async (at: Height | null) => {
        dep1.noted = at;
      },
    },
    unknownCallers: {
      serveUnknown: (given: UnknownCallerHandler | null) => {
        dep1.handler = given;
      },
    },
  };
  const street = new MemoryStreet({
    gateways,
    ledgersSetAside: (name) => (name === "dep1" ? dep1.movedAside : 0),
    moreModules: (name) => (name === "dep1" ? modules : {}),
  });
  await street.start();
  await street.pass(3, {});
  return { street, dep1 };
}

/** Switches all gateways off, and starts dep1 with the files that the restore of a backup leaves. */
async function restore(street: MemoryStreet, kind: "small" | "full"): Promise<void> {
  for (const { name } of street.gateways) street.cutPower(name);
  const gateway = street.gateway("dep1");
  loseVoteJournal(gateway);
  for (const disk of [gateway.outboxDisk, gateway.transactionDisk]) Object.assign(disk, emptyOutboxDisk());
  if (kind === "small") Object.assign(gateway.storeDisk, emptyStoreDisk());
  await street.restart("dep1");
}

/** Returns a neighbour that has joined in block 2, and serves only the membership history. */
async function laterNeighbour({ context }: MemoryStreet): Promise<UnknownCaller> {
  const store = memoryStore(emptyStoreDisk());
  const ledger = await paperLedger(context, store);
  const enrolment = enrolmentOf("dep2");
  const content = { kind: "roster", change: { kind: "admit", enrolment, isVoter: true } } as const;
  for (const wish of [undefined, { content }, undefined, undefined])
    await commitPaper(ledger, { intervals: [[]], wish });
  return {
    peerId: enrolment.body.peerId,
    request: async (bytes, { maxAnswerBytes }) => {
      const read = readSnapshotRequest(bytes, context.roster);
      if (read.kind !== "accept" || read.value.kind !== "trail") throw new Error("another request");
      return (await answerRosterHistory({ context, store, maxAnswerBytes }, read.value)) ?? bytes;
    },
  };
}

async function adviceOf(street: MemoryStreet): Promise<readonly string[]> {
  await street.gateway("dep1").agent.status();
  await street.pass(SILENT_INTERVALS, {});
  const { health } = await street.gateway("dep1").agent.status();
  return (health?.faults ?? []).map(({ code }) => code).filter((code) => /^(NEIGHBOURS|QUORUM)_/.test(code));
}

const continueAlone = async (street: MemoryStreet) =>
  (await street.gateway("dep1").agent.continueAlone()).kind;

test("the proof of a neighbour outlasts a restart before the first block has arrived", async () => {
  const { street, dep1 } = await streetOf(1);
  await restore(street, "small");
  assert.equal(await adviceOf(street), ["NEIGHBOURS_UNKNOWN"]);
  await Promise.all([dep1.handler?.meet(await laterNeighbour(street)), street.pass(1, {})]);
  street.cutPower("dep1");
  await street.restart("dep1");
  assert.equal([await continueAlone(street), await adviceOf(street)], ["reject", ["NEIGHBOURS_AWAITED"]]);
  await street.stop();
});

test("a founder that has lost only its ledger admits callers, and does not say that it is alone", async () => {
  const { street, dep1 } = await streetOf(1);
  await street.pass(3, {});
  assert.is(dep1.handler?.isWanted(), false);
  street.cutPower("dep1");
  Object.assign(street.gateway("dep1").storeDisk, emptyStoreDisk());
  dep1.movedAside = 1;
  dep1.noted = height(2);
  await street.restart("dep1");
  const { health } = await street.gateway("dep1").agent.status();
  const blockers = health?.faults.filter(({ says }) => /not voting/.test(says)) ?? [];
  assert.equal(
    blockers.map(({ code }) => code),
    ["LEDGER_BEHIND_VOTES"],
  );
  assert.match(blockers[0]!.says, "no other gateway is connected");
  assert.equal([dep1.handler?.isWanted(), await continueAlone(street)], [true, "reject"]);
  await street.stop();
});

test("a caller that the membership history does not name proves no neighbour", async () => {
  const { street, dep1 } = await streetOf(1);
  await restore(street, "small");
  const stranger = { ...(await laterNeighbour(street)), peerId: "stranger" };
  await Promise.all([dep1.handler?.meet(stranger), street.pass(1, {})]);
  assert.equal([dep1.noted, await continueAlone(street)], [null, "accept"]);
  await street.stop();
});

test("a gateway whose genesis names a recovery does not continue alone below it", () =>
  withTemporaryDirectory(async (directory) => {
    const { street } = await streetOf(1);
    street.cutPower("dep1");
    const given = { reports: await reportsOf(street, ["dep1"]), blocks: street.gateway("dep1").storeDisk };
    adoptGenesis(street, await (await adminRecover(street, directory, given)).genesis());
    await restore(street, "small");
    assert.equal([await continueAlone(street), await adviceOf(street)], ["reject", ["NEIGHBOURS_AWAITED"]]);
    await street.stop();
  }));

test("a witness counts as soon as a block holds its admission", async () => {
  const { context } = new MemoryStreet({ gateways: 1 });
  const ledger = await paperLedger(context, memoryStore(emptyStoreDisk()));
  const change = { kind: "admit", enrolment: enrolmentOf("dep2"), isVoter: false } as const;
  await commitPaper(ledger, { intervals: [[]], wish: { content: { kind: "roster", change } } });
  assert.is(onlyGatewayOf(context, ledger.state), null);
});

test("a witness's answer counts only if a block was already overdue when it came", async () => {
  const { context } = new MemoryStreet({ gateways: 1 });
  const ledger = await paperLedger(context, memoryStore(emptyStoreDisk()));
  const self = onlyGatewayOf(context, ledger.state);
  const body = { ...enrolmentOf("dep2").body, meters: [] };
  const enrolment = { body, signature: signMessage(secretKeyOf("dep2"), enrolmentSignBytes(body)) };
  const content = { kind: "roster", change: { kind: "admit", enrolment, isVoter: false } } as const;
  await commitPaper(ledger, { intervals: [[]], wish: { content } });

  let missed = 1;
  const clock = { nowMs: () => (ledger.state.nextInterval + missed) * context.genesis.intervalMs };
  const modules = { context, ledger, self, clock, votingRight: { isAmnesiac: true } };
  const search = new NeighbourSearch(modules as unknown as NeighbourSearchModules);
  search.noteLevel(enrolment.body.peerId);
  missed = 2;
  assert.is(search.seemsAlone, false);
  search.noteLevel(enrolment.body.peerId);
  assert.is(search.seemsAlone, true);
});

test("the note is deleted if the ledger has reached its block and names no neighbour", async () => {
  const { street, dep1 } = await streetOf(1);
  dep1.noted = height((await street.gateway("dep1").agent.status()).ledger.height);
  await restore(street, "full");
  assert.equal([dep1.noted, await continueAlone(street)], [null, "accept"]);
  await street.stop();
});

for (const kind of ["small", "full"] as const)
  test(`after a ${kind} backup and a restart, it signs no reading before a neighbour has delivered all`, async () => {
    const { street } = await streetOf(3);
    await restore(street, kind);
    street.cutPower("dep1");
    await street.restart("dep1");
    await street.pass(SILENT_INTERVALS, {});
    const { outboxDisk } = street.gateway("dep1");
    assert.equal([outboxDisk.pending.size, outboxDisk.lastRelease], [0, null]);
    for (const name of ["dep2", "dep3"]) await street.restart(name);
    await street.pass(6, {});
    assert.ok(outboxDisk.lastRelease !== null, "a block holds one of its readings");
    await street.stop();
  });

test.run();
