/**
 * Tests processes that end while they open a ledger. Kills leave an intact ledger in use, and real damage is still
 * found.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { open, readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { ClassicLevel } from "classic-level";
import { build } from "esbuild";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import { startCrashWatch } from "../../../../agent/adapters/store/openingMark.ts";
import { trialRead } from "../../../../agent/adapters/store/trialRead.ts";
import { encodeState } from "../../../../agent/core/ledger/state/state.ts";
import { height } from "../../../../agent/core/units.ts";
import type { LedgerStore } from "../../../../agent/ports/ledgerStore.ts";
import { unpackStreet } from "../../../released/storedStreet.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { ChainBuilder, testContext } from "../../../support/ledger/chainBuilder.ts";
import { buildProgram, edso } from "../../../support/processes/demoProcess.ts";

const ROOT = resolve(import.meta.dirname, "../../../..");
const BLOCKS = 5;
const ZEROED_BYTES = 512;
/** Opens the ledger and reads every block. Then it prints the height or the failure, and is killed. */
const START = `
import { writeSync } from "node:fs";
import { openStore } from "./agent/adapters/store/levelStore.ts";
try {
  const store = await openStore(process.argv[2]);
  const { height } = await store.head();
  for (let at = 1; at <= height; at++) await store.block(at);
  writeSync(1, "height " + height);
} catch (error) {
  writeSync(1, error.code + ": " + error.detail.reason);
}
process.kill(process.pid, "SIGKILL");`;

const test = suite("starts that end before a block");

/** Gives the test a ledger whose blocks are in a table file, and a function that runs one start on it. */
function withLedger(use: (ledger: string, start: () => Promise<string>) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const ledger = join(directory, "ledger");
    const program = join(directory, "start.mjs");
    const store = await openStore(ledger, async () => false);
    const chain = new ChainBuilder(testContext(4));
    for (let at = 0; at < BLOCKS; at++) await store.commit(chain.settle([{}]), encodeState(chain.state));
    await store.close();
    // The next opening moves the log into a table.
    await (await openStore(ledger)).close();
    await symlink(join(ROOT, "node_modules"), join(directory, "node_modules"));
    const stdin = { contents: START, resolveDir: ROOT };
    await build({
      stdin,
      outfile: program,
      bundle: true,
      format: "esm",
      platform: "node",
      packages: "external",
    });
    await use(ledger, async () => {
      const child = spawn(process.execPath, [program, ledger], { stdio: ["ignore", "pipe", "ignore"] });
      const [printed, [, signal]] = await Promise.all([child.stdout.toArray(), once(child, "close")]);
      return printed.join("") || signal;
    });
  });
}

/** LevelDB checks no checksum when it reads, so zeros in an uncompressed block become an entry with an empty key. */
async function zeroFirstEntry(ledger: string): Promise<void> {
  const database = new ClassicLevel<Uint8Array, Uint8Array>(ledger, {
    compression: false,
    keyEncoding: "view",
    valueEncoding: "view",
  });
  for (const [key, value] of await database.iterator().all()) await database.put(key, value);
  await database.compactRange(Uint8Array.of(0), Uint8Array.of(255));
  await database.close();
  for (const name of (await readdir(ledger)).filter((file) => file.endsWith(".ldb"))) {
    const table = await open(join(ledger, name), "r+");
    await table.write(Buffer.alloc(ZEROED_BYTES), 0, ZEROED_BYTES, 0).finally(() => table.close());
  }
}

test("an intact ledger stays in use after repeated kills", () =>
  withLedger(async (_, start) => {
    for (let count = 1; count <= 10; count++) assert.is(await start(), `height ${BLOCKS}`, `start ${count}`);
  }));

test("a ledger that crashes LevelDB is reported as damaged at the fourth start", () =>
  withLedger(async (ledger, start) => {
    await zeroFirstEntry(ledger);
    assert.equal([await start(), await start(), await start()], ["SIGABRT", "SIGABRT", "SIGABRT"]);
    assert.match(await start(), "STORE_DAMAGED: LevelDB reports LEVEL_CORRUPTION");
  }));

/** Records that three processes ended unexpectedly, either before or after they had started. */
async function markThreeEnds(ledger: string, early: number): Promise<void> {
  const bootId = (await readFile("/proc/sys/kernel/random/boot_id", "utf8")).trim();
  await writeFile(`${ledger}.opening`, `${bootId} ${early} 3`);
}

test("after three agents ended once they had started, the trial read runs alongside the next agent", () =>
  withLedger(async (ledger) => {
    const reported: unknown[] = [];
    const startedOn = async (isDone: (store: LedgerStore) => Promise<boolean>) => {
      await markThreeEnds(ledger, 0);
      const store = await openStore(ledger);
      await store.noteStarted((error) => reported.push(error));
      while (!(await isDone(store))) await pause(20);
      await store.close();
    };
    await startedOn(async () => (await readFile(`${ledger}.opening`, "utf8")).endsWith(" 0 1"));
    assert.not.ok((await readdir(ledger)).includes("trial"));
    assert.equal(reported, []);
    await addDamagedTable(ledger);
    await startedOn(async (store) => {
      if (reported.length === 0) return false;
      assert.is(await store.block(height(1)).catch((error) => error), reported[0]);
      return true;
    });
    assert.is((reported[0] as { code: string }).code, "STORE_DAMAGED");
  }));

/** Its keys lie above all that a start reads. */
async function addDamagedTable(ledger: string): Promise<void> {
  const before = await readdir(ledger);
  const database = new ClassicLevel(ledger, { compression: false });
  await database.batch(
    Array.from({ length: 200 }, (_, at) => ({ type: "put", key: `z${1_000 + at}`, value: "x".repeat(200) })),
  );
  await database.close();
  await database.open();
  await database.close();
  for (const name of (await readdir(ledger)).filter(
    (file) => file.endsWith(".ldb") && !before.includes(file),
  )) {
    const table = await open(join(ledger, name), "r+");
    await table.write(Buffer.alloc(16_384), 0, 16_384, 16_384).finally(() => table.close());
  }
}

test("a trial read before the start ends when the process is asked to stop, and leaves the ledger free", () =>
  withLedger(async (ledger) => {
    await markThreeEnds(ledger, 3);
    const stop = new AbortController();
    const note = () => {
      stop.signal.throwIfAborted();
      stop.abort();
    };
    const opening = openStore(ledger, undefined, { stopping: stop.signal, note });
    assert.is(await opening.catch((error: unknown) => error), stop.signal.reason);
    await (await openStore(ledger)).close();
  }));

test("the built program finds the LevelDB binding for its trial read", () =>
  withTemporaryDirectory(async (directory) => {
    await buildProgram();
    const data = (await unpackStreet("a8c1630", directory)).directoryOf("dep1");
    await zeroFirstEntry(join(data, "ledger"));
    for (let ended = 0; ended < 3; ended++) await startCrashWatch(join(data, "ledger"));
    const { stdout, stderr } = await edso("ledger", "verify", "--data", data, "--json");
    assert.match(stdout + stderr, "LevelDB reports LEVEL_CORRUPTION");
  }));

test("a ledger that another process holds is not reported as damaged", () =>
  withLedger(async (ledger) => {
    assert.equal(await trialRead(ledger), { kind: "readable" });
    const holder = new ClassicLevel(ledger);
    await holder.open();
    assert.equal(await trialRead(ledger).finally(() => holder.close()), { kind: "unknown" });
  }));

test("a child that cannot be started gives no result and no failure", async () => {
  // Node throws at once for an argument that is too long, as it does when memory is short.
  assert.equal(await trialRead("x".repeat(200_000)), { kind: "unknown" });
});

for (const [signal, expected] of [
  ["SIGKILL", { kind: "unknown" }],
  ["SIGABRT", { kind: "damaged", reason: "reading it crashes LevelDB with SIGABRT" }],
] as const)
  test(`a trial read that ends with ${signal} has the result "${expected.kind}"`, () =>
    withTemporaryDirectory(async (ledger) => {
      // The child blocks while it reads this pipe, and opening the other end waits until it has got that far.
      execFileSync("mkfifo", [join(ledger, "CURRENT")]);
      const result = trialRead(ledger);
      const pipe = await open(join(ledger, "CURRENT"), "w");
      const children = await readFile(`/proc/self/task/${process.pid}/children`, "utf8");
      process.kill(Number(children.trim().split(" ").at(-1)), signal);
      assert.equal(await result.finally(() => pipe.close()), expected);
    }));

test.run();
