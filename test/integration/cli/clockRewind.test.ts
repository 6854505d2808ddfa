/**
 * Tests `edso clock rewind` on real files. It shortens a ledger that is ahead of time, and the gateway continues from
 * there.
 */

import { mkdir, readdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { commitRewind, completeRewind } from "../../../agent/adapters/store/rewindFiles.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { lastUsedNumber } from "../../../agent/config/stored/billNumberFiles.ts";
import { changeFile } from "../../../agent/config/stored/changeFile.ts";
import { noteCopyMade, readCopyLineage } from "../../../agent/config/stored/copyLineageFile.ts";
import { readPendingTransactions } from "../../../agent/config/stored/pendingTransactions.ts";
import { hashOf, ZERO_HASH } from "../../../agent/core/hash.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { headFor } from "../../../agent/core/records/backupCopy.ts";
import { height, microCoins, unixMs } from "../../../agent/core/units.ts";
import { openRewind } from "../../../agent/rewind/openRewind.ts";
import { openChain } from "../../../agent/services/ledger/ledgerOpening.ts";
import { pruneOldest } from "../../../agent/services/ledger/pruning.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { stopped, writeStreet } from "../../support/commands/cliStreet.ts";
import { edso, NOW_MS } from "../../support/commands/cliWorld.ts";
import { emptyStoreDisk, memoryStore, type StoreDisk } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { commitPaper, paperLedger } from "../../support/ledger/paperLedger.ts";
import { readDisks, readLedger, writeDisks, writeLedger } from "../../support/storage/gatewayFiles.ts";
import { agedStreet, headStateOf } from "../../support/streets/agedStreet.ts";
import { longChain } from "../../support/streets/longChain.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { paidBy, steps } from "../../support/streets/prepaidSite.ts";
import { tenantSite } from "../../support/streets/tenantSite.ts";

const COPY_HEAD = headFor(
  {
    chainId: ZERO_HASH,
    ownerKey: new Uint8Array(33),
    order: 7,
    madeAtMs: 0,
    height: 9,
    code: "AAAA",
    endedCodes: [],
  },
  { blocks: [], sealed: new Uint8Array() },
);

const test = suite("edso clock rewind");
const HOUR_MS = 3_600_000;
const AHEAD_MS = 10 * 24 * HOUR_MS;

test("the tenant pays for the energy and the days that really passed, and a payment made meanwhile counts once", () =>
  withTemporaryDirectory(async (directory) => {
    const payment = steps(paidBy(1, 5_000_000n));
    const undisturbed = await tenantSite();
    await undisturbed.site.submit(payment);
    await undisturbed.pass(10);

    const { site, pass, state, balance, intervalsAhead } = await tenantSite();
    const before = state();
    const { next: context } = site.agent!.ledger;
    // Ten days at a start look like an outage, so the gateway closes them.
    site.cutPower("gateway");
    site.clock.stepWall(AHEAD_MS);
    await site.start("gateway");
    await pass(2);
    await site.submit(payment);
    await pass(1);
    const period = { from: before.nextInterval, to: state().nextInterval };
    await site.submit(
      steps({
        kind: "bill",
        number: 1,
        account: accountNumbered(1),
        ...period,
        hash: hashOf(Uint8Array.of(1)),
        corrects: null,
      }),
    );
    await pass(1);
    site.clock.stepWall(-AHEAD_MS);
    assert.is(intervalsAhead(), 960);
    const ahead = state();
    await changeFile(directory).keep(site.agent!.changes.accepted());
    site.cutPower("gateway");

    await writeDisks(site.gateways.gateway.disks, directory);
    const rewind = await openRewind(directory, context, site.clock.nowMs());
    assert.equal(
      [rewind.plan.repeated.length, rewind.plan.undone.length],
      [1, 1],
      "the bill is not repeated",
    );
    await noteCopyMade(directory, COPY_HEAD);
    const copy = await rewind.apply();
    assert.is(readCopyLineage(directory).continuesOrder, COPY_HEAD.order, "a stick's copy may be shortened");
    assert.is(lastUsedNumber(directory), 1, "the bill's number stays used");
    const [repeated, bill] = await changeFile(directory).load();
    assert.equal([repeated?.outcome, bill?.outcome?.code], [null, "CHANGE_REWOUND"]);
    await readDisks(site.gateways.gateway.disks, directory);
    await site.start("gateway");
    assert.equal([state().height, state().head], [before.height, before.head]);
    for (const { read } of await readPendingTransactions(directory))
      if (read.kind === "accept") await site.agent!.view.governance.take(read.value);
    await pass(6);
    assert.equal(
      [intervalsAhead(), balance(), state().offences.size, site.faults],
      [0, undisturbed.balance(), 0, []],
    );
    assert.is(headStateOf(await readLedger(copy)).head, ahead.head);
  }));

/** A lone gateway's ledger of 513 hourly blocks, with ledger units issued in blocks 280 and 512. */
const lone = agedStreet({ gateways: 1, newcomers: [] });
// Checking signatures would take most of this file's time, and the first test checks them.
const context = { ...lone.context, voters: { ...lone.context.voters, verify: () => true } };
const whole = emptyStoreDisk();
const paper = await paperLedger(context, memoryStore(whole));
for (let at = 1; at <= 513; at += 1) {
  const content = {
    kind: "issue",
    to: memberNamed(context, "dep1").id,
    amount: microCoins(BigInt(at) * 1_000_000n),
  } as const;
  await commitPaper(paper, { intervals: [[]], wish: at === 280 || at === 512 ? { content } : undefined });
}

/** Runs the command as if the true time were the end of that block. */
const rewoundAfter = (block: number, directory: string, answers = "y") =>
  edso(["clock", "rewind", "--data", directory, "--time", new Date(NOW_MS).toISOString()], {
    answers,
    rememberClockSet: async () => {},
    openRewind: (data) =>
      openRewind(data, context, unixMs((context.genesis.firstInterval + block) * HOUR_MS)),
  });

async function writeGateway(disk: StoreDisk, directory: string): Promise<void> {
  await writeStreet({ street: lone, disk, release: null }, directory);
  await writeLedger(disk, directory);
}

/** Writes the ledger with the blocks below 512 pruned. */
async function writePruned(directory: string): Promise<void> {
  const disk = structuredClone(whole);
  const statements = statementFiles(join(directory, "statements"));
  const modules = {
    context,
    store: memoryStore(disk),
    statements,
    enrolled: memberNamed(context, "dep1"),
  };
  const later = {
    ...paper.state,
    height: height(2_000),
    nextInterval: laterInterval(paper.state.nextInterval, 2_000),
  };
  for (const lowest of [256, 512]) assert.is(await pruneOldest(modules, later), lowest);
  await writeGateway(disk, directory);
}

const openedHeight = async (directory: string) =>
  (await openChain({ context, store: memoryStore(await readLedger(directory)) })).state.height;

test("says what it will do, changes nothing without a yes, and keeps every block up to the present", () =>
  withTemporaryDirectory(async (directory) => {
    await writeGateway(whole, directory);
    const refused = await rewoundAfter(300, directory, "n");
    assert.match(refused.out, /at block 513.*rolled back to block 300.*submitted again.*512 units/s);
    assert.match(refused.error, "REWIND_UNCONFIRMED");
    assert.is(headStateOf(await readLedger(directory)).height, 513);
    assert.is((await rewoundAfter(300, directory)).exit, 0);
    assert.equal((await readLedger(directory)).blocks, whole.blocks.slice(0, 300));
    assert.is(await openedHeight(directory), 300);
    assert.match((await rewoundAfter(300, directory)).error, "REWIND_NOT_AHEAD");
  }));

test("where the blocks before the step were pruned, returns to the newest state in the statements", () =>
  withTemporaryDirectory(async (directory) => {
    await writePruned(directory);
    const statements = join(directory, "statements");
    await rename(statements, `${statements}.away`);
    assert.match((await rewoundAfter(300, directory)).error, "REWIND_NO_STATE");
    await rename(`${statements}.away`, statements);
    const { out } = await rewoundAfter(300, directory);
    assert.match(
      out,
      /rolled back to block 256.*has been pruned.*will be undone.*512 units.*pruned blocks will also be undone \(1\)/s,
    );
    assert.is(await openedHeight(directory), 256);
    const shown = await edso(
      ["ledger", "show", "256", "--data", directory],
      stopped(await readLedger(directory), null),
    );
    assert.match(shown.error, "LEDGER_NO_BLOCK", "only the header of that block is left, which is no damage");
    assert.equal(
      (await statementFiles(statements).ranges()).map(({ last }) => last),
      [256],
    );
  }));

test("refuses where other voters exist", () =>
  withTemporaryDirectory(async (directory) => {
    const street = new MemoryStreet({ gateways: 2 });
    await writeLedger(longChain(street, 2), directory);
    await failsWith(() => openRewind(directory, street.context, street.clock.nowMs()), "REWIND_OTHER_VOTERS");
  }));

test("a rewind that was interrupted between any two renames is completed, and one that failed leaves nothing", async () => {
  const order = { paths: ["a", "b"], nowMs: 0 };
  const committed = "ledger.rewind-committed";
  const renames = order.paths.flatMap((path) => [
    [path, join(committed, path)],
    [join(committed, "replacements", path), path],
  ]);
  const fill = async (directory: string, mark: string) => {
    for (const path of order.paths) {
      await mkdir(join(directory, path));
      await writeFile(join(directory, path, mark), "");
    }
  };
  for (let done = 0; done <= renames.length; done += 1)
    await withTemporaryDirectory(async (directory) => {
      await fill(directory, "old");
      await failsWith(
        () => commitRewind(directory, order, () => Promise.reject(new Error("full"))),
        "STORE_WRITE",
      );
      assert.equal([await completeRewind(directory), await readdir(directory)], [null, ["a", "b"]]);
      await commitRewind(directory, order, (staged) => fill(staged, "new"));
      for (const [from = "", to = ""] of renames.slice(0, done))
        await rename(join(directory, from), join(directory, to));
      const copy = (await completeRewind(directory)) ?? "";
      const found = [directory, copy].flatMap((parent) =>
        order.paths.map((path) => readdir(join(parent, path))),
      );
      assert.equal((await Promise.all(found)).flat(), ["new", "new", "old", "old"]);
    });
});

test("a damaged order that names a file outside the data directory moves nothing", () =>
  withTemporaryDirectory(async (parent) => {
    const directory = join(parent, "data");
    await writeFile(join(parent, "outside"), "");
    await commitRewind(directory, { paths: ["../outside"], nowMs: 0 }, async () => {});
    await failsWith(() => completeRewind(directory), "STORE_WRITE");
    assert.equal((await readdir(parent)).sort(), ["data", "outside"]);
  }));

test.run();
