/**
 * Tests pruning: what is dropped, what a household keeps, and that a street continues when no gateway has the first
 * block.
 */

import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { StoreError } from "../../../agent/adapters/store/storeError.ts";
import type { ReadingProof, StatementView } from "../../../agent/api/printed/statement.ts";
import { encodeExportItem } from "../../../agent/app/ledger/exportFormat.ts";
import { statusText } from "../../../agent/cli/gateway/status.ts";
import { BILL_FILE_NAME } from "../../../agent/config/policy/billFileName.ts";
import { leastKeptDaysIn } from "../../../agent/config/stored/leastKeptDays.ts";
import { encode } from "../../../agent/core/codec.ts";
import { encodeBlock, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { proveState } from "../../../agent/core/ledger/chain/certifiedState.ts";
import { proveStoredState } from "../../../agent/core/ledger/chain/reducedState.ts";
import { encodeArchive, openArchive, readArchive } from "../../../agent/core/ledger/reports/archive.ts";
import type { InclusionProof } from "../../../agent/core/ledger/reports/inclusionProof.ts";
import { encodeInclusionProof, inclusionProofOf } from "../../../agent/core/ledger/reports/inclusionProof.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { height, intervalIndex } from "../../../agent/core/units.ts";
import { KEEPER_CHECK_MS, LedgerKeeper } from "../../../agent/services/duties/ledgerKeeper.ts";
import { LedgerAudit } from "../../../agent/services/ledger/ledgerAudit.ts";
import type { Unaudited } from "../../../agent/services/ledger/ledgerOpening.ts";
import { openChain } from "../../../agent/services/ledger/ledgerOpening.ts";
import { pruneNewest, pruneOldest, storedHeader } from "../../../agent/services/ledger/pruning.ts";
import { fetchBackfill } from "../../../agent/services/network/backfill.ts";
import { answerSnapshot } from "../../../agent/services/network/snapshotAnswerer.ts";
import { startAgent } from "../../../agent/services/startAgent.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { running, stopped, writeStreet } from "../../support/commands/cliStreet.ts";
import type { CliOverrides } from "../../support/commands/cliWorld.ts";
import { edso, SOUND_CONFIG, writeConfig } from "../../support/commands/cliWorld.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import type { StoreDisk } from "../../support/fakes/memoryStore.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { wrappedStore } from "../../support/fakes/wrappedStore.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { outcomeOf } from "../../support/ledger/governedChain.ts";
import { commitPaper, paperLedger } from "../../support/ledger/paperLedger.ts";
import {
  AGED_BLOCKS,
  agedLedger,
  agedStreet,
  FAST_AGEING,
  headStateOf,
  withArchives,
} from "../../support/streets/agedStreet.ts";
import { askerOf, servesAll } from "../../support/streets/askerOf.ts";
import { giveLedger } from "../../support/streets/longChain.ts";
import type { StreetGateway } from "../../support/streets/memoryStreet.ts";
import { enrolmentOf, type MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { adminRecover, adoptGenesis, loseVoteJournal, reportsOf } from "../../support/streets/recovery.ts";

const paper = agedStreet();
const { context } = paper;
const whole = await agedLedger();
const head = headStateOf(whole);
const enrolled = { name: "dep5", id: enrolledMember(enrolmentOf("dep5").body) };
const MEMBERS = ["dep1", "dep2", "dep4", "dep5"];

const modulesOf = (disk = withArchives(whole)) => ({
  ...FAST_AGEING,
  context,
  enrolled,
  store: memoryStore(disk),
  statements: disk.statements,
});

async function prunedOf(from: StoreDisk) {
  const disk = withArchives(from);
  while ((await pruneOldest(modulesOf(disk), head)) !== null);
  return disk;
}

const pruned = await prunedOf(whole);

const asked = (disk: StoreDisk, args: readonly string[], surroundings: CliOverrides = stopped(disk, null)) =>
  withTemporaryDirectory(async (data) => {
    await writeStreet({ street: paper, disk, release: null }, data);
    await writeConfig(data, SOUND_CONFIG.replace("dep1", "dep5"));
    return edso([...args, "--data", data], { ...surroundings, verify });
  });

const statementOf = async (disk: StoreDisk, ...args: readonly string[]) =>
  (await asked(disk, ["statement", "--json", ...args])).json() as StatementView;
const hour = (count: number) => String(context.genesis.firstInterval + count);
const exported = Buffer.from((await asked(pruned, ["ledger", "export", "--format", "cbor"])).out, "latin1");

/** Returns the gaps that the status of a gateway with this disk has. */
async function gapsOf(disk: ReturnType<typeof withArchives>) {
  const keeper = new LedgerKeeper({
    ...modulesOf(disk),
    ledger: { state: head, next: context },
    clock: new FakeClock(),
    disk: { status: async () => ({ freeBytes: 0 }) },
  } as never);
  await keeper.start();
  keeper.stop();
  return keeper.room!.gaps;
}

/** Returns a street just after its last block, in which every member has this ledger. */
async function streetWith(disk: StoreDisk): Promise<MemoryStreet> {
  const street = agedStreet();
  for (const name of MEMBERS)
    Object.assign(street.gateway(name).storeDisk, withArchives(disk), { isSound: true });
  await street.clock.advance(head.nextInterval * context.genesis.intervalMs - street.clock.nowMs());
  return street;
}

function emptyLedger({ storeDisk }: StreetGateway): void {
  Object.assign(storeDisk, emptyStoreDisk(), { base: 0, snapshots: [], changes: [], isSound: false });
}

const pruning = suite("pruning");

pruning(
  "drops up to a snapshot once all below it is 60 days behind the head, and not an hour before",
  async () => {
    const modules = modulesOf();
    const earlier = { ...head, nextInterval: intervalIndex(head.nextInterval - 1) };
    const steps: (number | null)[] = [];
    for (const state of [earlier, earlier, head, head]) steps.push(await pruneOldest(modules, state));
    assert.equal(steps, [256, null, 512, null]);
    assert.is((await openChain(modules)).state.height, AGED_BLOCKS);
  },
);

pruning(
  "keeps 800 days on a gateway that has bills or their settings, whatever the policy says",
  async () => {
    const stepAfter = (days: number, file: string) =>
      withTemporaryDirectory(async (data) => {
        await mkdir(dirname(join(data, file)), { recursive: true });
        await writeFile(join(data, file), "");
        const modules = { ...modulesOf(), leastKeptDays: () => leastKeptDaysIn(data) };
        const nextInterval = intervalIndex(
          (await storedHeader(modules.store, height(256))).to + 1 + days * 24,
        );
        return pruneOldest(modules, { ...head, nextInterval, height: height(head.height + days * 24) });
      });
    for (const file of [BILL_FILE_NAME, "accounts/bills/issued-1.json"])
      assert.equal([await stepAfter(799, file), await stepAfter(800, file)], [null, 256], file);
    assert.is(await stepAfter(60, "accounts/other"), 256);
  },
);

pruning("counts age in blocks too, so 60 days that were closed in 15 blocks drop nothing", async () => {
  const { agePerBlock: _, ...modules } = modulesOf();
  const steps: (number | null)[] = [];
  // 60 days have 1,440 hours, and a block counts for two of them.
  for (const at of [AGED_BLOCKS, 256 + 719, 256 + 720])
    steps.push(await pruneOldest(modules, { ...head, height: height(at) }));
  assert.equal(steps, [null, null, 256]);
});

pruning("gives the same result where an older release kept no old snapshots", async () => {
  const disk = await prunedOf({ ...whole, snapshots: whole.snapshots?.slice(0, 1) ?? [] });
  assert.equal(await disk.statements.archive(1), await pruned.statements.archive(1));
});

pruning("loses and doubles nothing when either of its two writes fails", async () => {
  const disk = withArchives(whole);
  const modules = modulesOf(disk);
  const fail = () => Promise.reject(new StoreError("STORE_WRITE"));
  for (const broken of [
    { statements: { ...disk.statements, keep: fail } },
    { store: wrappedStore(modules.store, { dropBelow: fail }) },
  ])
    await failsWith(() => pruneOldest({ ...modules, ...broken }, head), "STORE_WRITE");
  assert.equal(await statementOf(disk), await statementOf(whole));
  assert.is(await pruneOldest(modules, head), 256);
  assert.equal(await statementOf(disk), await statementOf(whole));
});

/** Returns the ledger with one block whose body does not match its header. */
function withOtherBody(at: number) {
  const disk = withArchives(whole);
  const stored = whole.blocks[at - 1]!;
  const read = readBlock(stored.block);
  if (read.kind !== "accept") throw new Error(read.code);
  disk.blocks[at - 1] = {
    ...stored,
    block: encodeBlock({ ...read.value, body: { ...read.value.body, parentCertificate: null } }),
  };
  return disk;
}

pruning("leaves a state that no peer would accept as a snapshot", async () => {
  const { closing } = readArchive(await pruned.statements.archive(1)).value;
  assert.is(outcomeOf(proveStoredState(context, closing, closing.state)), "accept");
  assert.is(outcomeOf(proveState(context, closing, closing.state)), "reject STATE_DIFFERS");
});

pruning("keeps no statement of a damaged block", async () => {
  const { detail } = await failsWith(() => pruneOldest(modulesOf(withOtherBody(9)), head), "LEDGER_DAMAGED");
  assert.equal([detail.height, detail.reason], [9, "BODY_OTHER"]);
});

pruning(
  "keeps the statement of blocks from before a snapshot was taken, and says where the gap is",
  async () => {
    const away = { ...withArchives(whole), base: height(512) };
    for (let at = 261; at < 512; at += 1) delete away.blocks[at - 1];
    const disk = await prunedOf(away);
    assert.is(await memoryStore(disk).blockAbove(height(0)), 512);
    assert.equal(await statementOf(disk, "--to", hour(300)), await statementOf(whole, "--to", hour(260)));
    assert.match((await asked(disk, ["statement"])).error, "the statement covers only");

    // The balance after the gap comes from the street's state, and not from the lines that the gateway has.
    assert.equal(await statementOf(disk), await statementOf(whole, "--from", hour(512)));
    assert.equal(await gapsOf(disk), [{ from: Number(hour(260)), to: Number(hour(511)) }]);
    assert.is(await gapsOf(pruned), undefined);
  },
);

pruning("is not damage to a running audit, but a broken membership history below the base is", async () => {
  const audited = async (disk: StoreDisk, unaudited: Unaudited | null) => {
    const clock = new FakeClock();
    const faults = [] as unknown[];
    const audit = new LedgerAudit({
      context,
      store: memoryStore(disk),
      clock,
      logger: eventLog(),
      onDamage: (error) => faults.push(error),
    });
    audit.start(unaudited);
    await clock.advance(1_000);
    return [audit.isDone, faults.length];
  };
  assert.equal(await audited(pruned, { from: height(0), head }), [true, 0]);
  assert.equal(await audited({ ...pruned, changes: [] }, { from: height(512), head }), [false, 1]);
});

pruning(
  "waits in a running agent until its update has passed its trial, and status and statement reflect it",
  async () => {
    const street = await streetWith(whole);
    const gateway = street.gateway("dep5");
    // An earlier release has left a shorter archive with a whole state.
    const { statements } = gateway.storeDisk;
    const short = { first: 1, last: 255, from: 0, to: 0 };
    const closing = { ...whole.blocks[255]!, state: whole.snapshots![1]!.state };
    const old = encodeArchive({ ...readArchive(await pruned.statements.archive(1)).value, closing });
    await statements.keep(short, old);
    await statements.keep({ ...short, last: 254 }, Uint8Array.of(0));
    let isProved = false;
    const agent = await startAgent({
      ...gateway.power.modules,
      statements: gateway.storeDisk.statements!,
      isUpdateProved: async () => isProved,
    });
    await street.clock.advance(3 * KEEPER_CHECK_MS);
    assert.equal([(await agent.view.status()).ledger.base, await statements.archive(1, 255)], [0, old]);
    isProved = true;
    await street.clock.advance(3 * KEEPER_CHECK_MS);
    const status = await agent.view.status();
    assert.equal([status.ledger.base, status.room?.heldDays, status.room?.keptDays], [512, 60, 60]);
    assert.equal(await statements.archive(1, 255), await pruned.statements.archive(1));
    assert.match(statusText(status, false), /disk +954 MiB free, enough for .+ years/);
    street.gateway("dep1").agent = agent.view;
    const viaAgent = await asked(
      pruned,
      ["statement", "--json"],
      running({ street, disk: gateway.storeDisk, release: null }),
    );
    await agent.stop();
    assert.equal(viaAgent.json(), await statementOf(whole));
  },
);

pruning.run();

const commands = suite("commands on a pruned ledger");

commands("the household's statement is unchanged, for any period and across a new key", async () => {
  for (const period of [[], ["--from", hour(9), "--to", hour(259)], ["--from", hour(511)]])
    assert.equal(await statementOf(pruned, ...period), await statementOf(whole, ...period));
});

commands("after a move, the statement is unchanged although only the last header is left", async () => {
  const disk = withArchives(whole);
  const present = intervalIndex(head.nextInterval + 60 * 24);
  while ((await pruneOldest(modulesOf(disk), head, present)) !== null);
  await pruneNewest(modulesOf(disk), head, present);
  assert.equal([...headStateOf(disk).members.keys()], [enrolled.id]);

  assert.is(await memoryStore(disk).blockAbove(height(0)), AGED_BLOCKS);
  assert.equal(await statementOf(disk), await statementOf(whole));
  assert.is((await asked(disk, ["ledger", "verify", "--json"])).json().statementBlocks, AGED_BLOCKS);
});

commands("a late period is stated without the early blocks, as it is with them", async () => {
  const early = whole.blocks.map((one) => (one.height === 3 ? { ...one, block: Uint8Array.of(0) } : one));
  for (const from of [256, 258, 511, 600]) {
    const period = ["--member", "dep3", "--from", hour(from)];
    assert.equal(
      await statementOf({ ...whole, blocks: early }, ...period),
      await statementOf({ ...whole, snapshots: [] }, ...period),
    );
  }
});

commands("a member that joined after the genesis is shown by name", async () => {
  const { out } = await asked(pruned, ["ledger", "show", "512"]);
  assert.match(out, /^dep5 +696 /m);
});

commands(
  "each kind of the household's lines is explained as before, without the neighbour's reading",
  async () => {
    const ofKind = new Map(
      (await statementOf(whole, "--to", hour(256))).lines.map((line) => [line.kind, line.reference]),
    );
    for (const kind of ["sold", "supplier-bought", "correction", "issued"]) {
      const args = ["explain", "--json", ofKind.get(kind) ?? kind];
      const before = (await asked(whole, args)).json();
      const readings = (before.readings as ReadingProof[]).filter(({ member }) => member === "dep3");
      assert.equal((await asked(pruned, args)).json(), {
        ...before,
        block: { ...(before.block as object), isDropped: true },
        readings,
      });
    }
  },
);

commands("say what is gone", async () => {
  const foreign = (await statementOf(whole, "--member", "dep2")).lines[0]?.reference ?? "";
  for (const args of [
    ["ledger", "show", "9"],
    ["ledger", "export", "--to", "9"],
    ["trades", "--interval", hour(9)],
    ["explain", foreign],
    ["statement", "--member", "dep2", "--to", hour(9)],
  ]) {
    const run = await asked(pruned, args);
    assert.is(run.exit, 66, String(args));
    assert.match(run.error, "this ledger starts at block 512");
  }
  assert.match((await asked(pruned, ["regulator", "report"])).error, "no longer stored");
  assert.is((await asked(pruned, ["trades", "--last", "100"])).exit, 0);
});

commands("verify proves the statements, and finds a line that was changed or left out", async () => {
  assert.is((await asked(pruned, ["ledger", "verify", "--json"])).json().statementBlocks, 512);
  const [span] = await pruned.statements.ranges();
  const sound = (await pruned.statements.archive(1))!;
  const opened = openArchive(context, sound);
  const ninth = readBlock(whole.blocks[8]!.block);
  if (opened.kind !== "accept" || ninth.kind !== "accept") return assert.unreachable();
  const { keys, inclusionProofs, closing } = opened.value;
  const stored = readArchive(sound).value;
  const archiveOf = (others: readonly InclusionProof[], state = closing) =>
    encodeArchive({
      keys,
      opening: null,
      inclusionProofs: others.map(encodeInclusionProof),
      closing: { ...stored.closing, state: encodeState(state) },
    });
  const withAccounts = (accounts) => ({
    ...closing,
    money: { ...closing.money, accounts: new Map(accounts) },
  });
  const richer = [...closing.money.accounts].map(([account, amount]) => [account, amount + 1n]);
  const changed = {
    ...inclusionProofs[9]!,
    block: { ...inclusionProofs[9]!.block, header: ninth.value.header },
  };
  for (const [reason, archive] of [
    ["VOLUME_UNPROVEN", archiveOf(inclusionProofs.with(8, changed))],
    ["VOLUME_UNBALANCED", archiveOf(inclusionProofs.with(8, inclusionProofOf(ninth.value, new Set())))],
    ["STATE_DIFFERS", archiveOf(inclusionProofs, withAccounts(richer))],
    ["STATE_DIFFERS", archiveOf(inclusionProofs, withAccounts([]))],
    ["BLOCK_WRONG_PARENT", archiveOf(inclusionProofs.toSpliced(8, 1))],
    ["BLOCK_WRONG_HASH", archiveOf(inclusionProofs.slice(0, -1))],
    ["VOLUME_MISNAMED", (await pruned.statements.archive(257))!],
    ["VOLUME_NEWER", encode([4])],
  ] as const) {
    const disk = withArchives(pruned);
    await disk.statements.keep(span!, archive);
    const run = await asked(disk, ["ledger", "verify", "--json"]);
    assert.equal([run.exit, run.json().reason], [65, reason]);
  }
});

commands("a short export of a whole ledger is that of a pruned one", async () => {
  const run = await asked(whole, ["ledger", "export", "--format", "cbor", "--short"]);
  assert.equal([run.error, run.out === exported.toString("latin1")], ["", true]);
});

commands.run();

const goingOn = suite("a street without its first blocks");

goingOn(
  "is recovered by the GridAdmin's successor, and an empty ledger that the quorum needs catches up",
  () =>
    withTemporaryDirectory(async (directory) => {
      const street = await streetWith(pruned);
      const left = ["dep1", "dep2", "dep5"];
      emptyLedger(street.gateway("dep2"));
      const given = {
        reports: await reportsOf(street, left),
        blocks: exported,
        rest: ["--lost", "dep4", "--json"],
      };
      assert.is(
        (await adminRecover(street, directory, { ...given, key: "stranger" })).errorJson().code,
        "RECOVERY_NOT_ADMIN",
      );
      const run = await adminRecover(street, directory, { ...given, key: "heir" });
      assert.is(run.exit, 0, run.error);
      adoptGenesis(street, await run.genesis());
      assert.equal([run.json().proven, run.json().chainId], [true, street.context.roster.chainId]);
      for (const name of ["dep1", "dep2"]) await street.restart(name);
      await street.pass(2, {});
      await street.stop();
      assert.ok(street.gateway("dep2").storeDisk.blocks.length > AGED_BLOCKS);
    }),
);

goingOn(
  "is not recovered from a state without its membership history, another state, or a truncated file",
  () =>
    withTemporaryDirectory(async (directory) => {
      const street = await streetWith(pruned);
      const reports = await reportsOf(street, ["dep1"]);
      const history = encodeExportItem({ kind: "change", ...whole.changes![0]! });
      const other = encodeExportItem({ kind: "state", ...whole.blocks[511]!, state: whole.state });
      for (const [why, blocks] of [
        ["TRAIL_INCOMPLETE", exported.subarray(history.length)],
        ["STATE_DIFFERS", Buffer.concat([history, other])],
        ["a second starting state", Buffer.concat([exported, exported])],
        ["is not a valid block", exported.subarray(0, -1)],
      ] as const)
        assert.match((await adminRecover(street, directory, { reports, blocks })).error, why);
    }),
);

goingOn(
  "restores the vote of a gateway whose SD card is replaced a second time, and the blocks that its neighbours have",
  async () => {
    const young = { ...whole, blocks: whole.blocks.slice(0, 512), state: whole.snapshots![0]!.state };
    await memoryStore(young).dropBelow(height(256), whole.snapshots![1]!.state);
    const street = agedStreet();
    for (const name of ["dep1", "dep4", "dep5"]) giveLedger(street, name, young);
    const replaced = street.gateway("dep2");
    loseVoteJournal(replaced);
    await street.clock.advance(513 * context.genesis.intervalMs);
    for (const name of MEMBERS) await street.restart(name);
    await street.clock.advance(KEEPER_CHECK_MS);
    assert.is(replaced.storeDisk.base, 512);
    await street.pass(3, {});
    const { participation, ledger } = await replaced.agent.status();
    await street.stop();
    assert.equal([participation, ledger.base], ["voter", 256]);
    assert.equal(replaced.storeDisk.blocks.slice(255, 512), young.blocks.slice(255));
  },
);

goingOn("fetches blocks beyond the policy's days as soon as the gateway needs them for bills", async () => {
  const street = await streetWith(pruned);
  const { storeDisk, power } = street.gateway("dep5");
  Object.assign(street.gateway("dep1").storeDisk, { base: 0 }, withArchives(whole), { isSound: true });
  const neighbour = await startAgent({ ...street.gateway("dep1").power.modules, leastKeptDays: () => 800 });
  let days = 0;
  const agent = await startAgent({ ...power.modules, ...FAST_AGEING, leastKeptDays: () => days });
  await street.clock.advance(11 * KEEPER_CHECK_MS);
  const before = storeDisk.base;
  days = 800;
  await street.clock.advance(KEEPER_CHECK_MS + 30_000);
  const { room } = await agent.view.status();
  for (const one of [agent, neighbour]) await one.stop();
  assert.equal([before, storeDisk.base, room?.keptDays], [512, 256, 800]);
});

goingOn("accepts no earlier blocks that do not lead to its own first block", async () => {
  const base = { height: height(260), head: whole.blocks[259]!.blockHash };
  const from = async (disk: StoreDisk, place = base) =>
    outcomeOf(await fetchBackfill(askerOf(context, memoryStore(disk)), place));
  assert.is(await from(whole), "accept");
  assert.is(await from(pruned), "ignore SNAPSHOT_UNANSWERED");
  assert.is(await from({ ...whole, blocks: whole.blocks.slice(0, 258) }), "ignore PAST_NOT_GIVEN");
  assert.is(await from(whole, { ...base, head: head.head }), "reject BLOCK_WRONG_HASH");
  assert.is(await from(withOtherBody(256)), "reject SYNC_BODY_OTHER");
  assert.match(await from(withOtherBody(258)), "reject");
});

goingOn("fetches the previous epoch's membership history with the first blocks from that epoch", () =>
  withTemporaryDirectory(async (directory) => {
    const street = await streetWith(pruned);
    const run = await adminRecover(street, directory, {
      reports: await reportsOf(street, MEMBERS),
      blocks: exported,
    });
    adoptGenesis(street, await run.genesis());
    const store = memoryStore({ ...withArchives(pruned), isSound: true });
    const ledger = await paperLedger(street.context, store);
    await commitPaper(ledger, { intervals: [[]] });
    const past = await fetchBackfill(askerOf(street.context, store), ledger.state);
    assert.equal(past.kind === "accept" ? past.value.changes : past.code, whole.changes);
  }),
);

goingOn("serves the previous epoch's snapshot to a home that may not have the first blocks", () =>
  withTemporaryDirectory(async (directory) => {
    const street = await streetWith(pruned);
    const reports = await reportsOf(street, MEMBERS);
    const run = await adminRecover(street, directory, { reports, blocks: exported });
    adoptGenesis(street, await run.genesis());
    const sources = { context: street.context, store: memoryStore(whole), maxAnswerBytes: 262_144 };
    const newest = { kind: "piece", height: null, offset: 0 } as const;

    assert.is(await answerSnapshot(sources, newest, servesAll), null);
    assert.ok(await answerSnapshot(sources, newest, async (at) => at >= 512));
  }),
);

goingOn.run();
