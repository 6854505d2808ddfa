/**
 * Tests which ledger the agent chooses at a start, among real ones that are in use, moved aside, damaged or of another
 * chain.
 */
import { mkdir, readdir, rename, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openDamagedLedgers } from "../../../agent/adapters/store/damagedLedgers.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import { height } from "../../../agent/core/units.ts";
import type { EnteredEpoch } from "../../../agent/ports/voteJournal.ts";
import { ledgerAtStart } from "../../../agent/services/ledgerAtStart.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { ChainBuilder, testContext } from "../../support/ledger/chainBuilder.ts";

const test = suite("ledgerAtStart");
const context = testContext(2);
const chain = chainOf(context, 5);
const OLDEST = "ledger.damaged-20261126T104820Z";
const NEWEST = "ledger.damaged-20261127T104820Z";

function chainOf(of: LedgerContext, blocks: number): ChainBuilder {
  const built = new ChainBuilder(of);
  for (let count = 0; count < blocks; count += 1) built.settle([{}]);
  return built;
}

/** Stores the first blocks of a chain. */
async function store(
  directory: string,
  blocks: number,
  { entries, blocks: validated }: ChainBuilder = chain,
) {
  const made = await openStore(directory);
  for (const [index, entry] of entries.slice(0, blocks).entries()) {
    const state = validated[index]?.state;
    if (state !== undefined) await made.commit(entry, encodeState(state));
  }
  await made.close();
}

type Known = { readonly released?: number; readonly setAside?: number; readonly entered?: EnteredEpoch };

/**
 * Starts in a data directory. Returns the height of the ledger in use, the names of the entries beside it, and the log.
 */
async function start(data: string, { released = 5, setAside = 0, entered }: Known = {}) {
  const directory = join(data, "ledger");
  const logger = eventLog();
  const last = chain.entries[released - 1];
  const opened = await ledgerAtStart({
    context,
    store: await openStore(directory),
    voteJournal: { epoch: () => entered ?? null, votes: () => [], returnedAt: () => null },
    released: last === undefined ? null : { ...last, sequence: 1 },
    damagedLedgers: openDamagedLedgers(directory),
    setAside,
    logger,
  });
  const head = await opened.head();
  await opened.close();
  const beside = (await readdir(data)).filter((name) => name !== "ledger").sort();
  return { height: Number(head?.height ?? 0), beside, events: logger.events.map(({ event }) => event) };
}

test("restores the highest intact ledger when the current one is empty, or shorter than the outbox expects", async () => {
  for (const inUse of [0, 2])
    await withTemporaryDirectory(async (data) => {
      await store(join(data, "ledger"), inUse);
      await store(join(data, OLDEST), 5);
      await store(join(data, NEWEST), 3);
      assert.equal(await start(data), { height: 5, beside: [NEWEST], events: ["ledger.put-back"] });
      assert.equal(await start(data), { height: 5, beside: [NEWEST], events: [] });
    });
});

test("leaves them alone beside a complete ledger, and after damage that this process has found", () =>
  withTemporaryDirectory(async (data) => {
    await store(join(data, "ledger"), 2);
    await store(join(data, OLDEST), 5);
    assert.is((await start(data, { released: 2 })).height, 2);
    assert.is((await start(data, { setAside: 1 })).height, 2);
  }));

test("examines a damaged ledger only once", () =>
  withTemporaryDirectory(async (data) => {
    await store(join(data, OLDEST), 5);
    for (const name of await readdir(join(data, OLDEST)))
      if (name.startsWith("MANIFEST")) await truncate(join(data, OLDEST, name));
    assert.equal(await start(data), { height: 0, beside: [OLDEST], events: ["ledger.stays-aside"] });
    assert.equal(await start(data), { height: 0, beside: [OLDEST], events: [] });
  }));

test("restores an intact ledger each time, even if an earlier release has marked it as examined", () =>
  withTemporaryDirectory(async (data) => {
    await store(join(data, OLDEST), 5);
    await writeFile(join(data, OLDEST, "examined"), "");
    assert.is((await start(data)).height, 5);
    await rename(join(data, "ledger"), join(data, OLDEST));
    assert.equal(await start(data), { height: 5, beside: [], events: ["ledger.put-back"] });
  }));

test("deletes all but the newest three only when the ledger in use has every block that the outbox knows of", () =>
  withTemporaryDirectory(async (data) => {
    const names = [1, 2, 3, 4].map((day) => `ledger.damaged-2026110${day}T104820Z`);
    for (const name of names) await mkdir(join(data, name));
    assert.equal((await start(data, { released: 0 })).beside, names, "the ledger in use is empty");
    await store(join(data, "ledger"), 4);
    assert.equal((await start(data, { released: 5 })).beside, names, "it lacks a block");
    assert.equal((await start(data, { released: 4 })).beside, names.slice(1));
  }));

test("restores none that is of another chain, contradicts what was committed here, or was emptied", () =>
  withTemporaryDirectory(async (data) => {
    const other = testContext(2, { mode: "grid-tied" });
    await store(join(data, OLDEST), 5, chainOf(other, 5));
    await mkdir(join(data, NEWEST));
    assert.equal(await start(data), {
      height: 0,
      beside: [OLDEST, NEWEST],
      events: ["ledger.stays-aside"],
    });
    const fork = new ChainBuilder(context);
    for (let count = 0; count < 5; count += 1) fork.settle([{}, {}]);
    await store(join(data, OLDEST.replace("2026", "2025")), 5, fork);
    const { height: inUse, events } = await start(data);
    assert.equal([inUse, events.length], [0, 2]);
  }));

test("finds both ledgers after a power cut between the two renames", () =>
  withTemporaryDirectory(async (data) => {
    await store(join(data, NEWEST), 2);
    await store(join(data, OLDEST), 5);
    assert.equal(await start(data), { height: 5, beside: [NEWEST], events: ["ledger.put-back"] });
  }));

test("refuses another genesis before it looks at any", () =>
  withTemporaryDirectory(async (data) => {
    await store(join(data, OLDEST), 5);
    const entered = { number: 0, chainId: testContext(3).epoch.chainId, base: height(0) };
    await failsWith(() => start(data, { entered }), "EPOCH_OTHER_GENESIS");
    assert.ok((await readdir(data)).includes(OLDEST));
  }));

test.run();
