/** Tests the ledger's tail file. A copy of an open ledger stands for what a killed process leaves. */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import { deltaOf, withDelta } from "../../../../agent/adapters/store/valueDelta.ts";
import { joinBytes } from "../../../../agent/core/bytes.ts";
import { height } from "../../../../agent/core/units.ts";
import type { LedgerStore } from "../../../../agent/ports/ledgerStore.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { stateAfter, storedBlock } from "../../../support/storage/storedBlocks.ts";

const tailIn = (directory: string) => join(directory, "tail.journal");

type World = {
  readonly store: LedgerStore;
  readonly directory: string;
  readonly update: { isProved: boolean };
  readonly killed: () => Promise<string>;
};

const withFiveBlocks = (use: (world: World) => Promise<void>) => () =>
  withTemporaryDirectory(async (parent) => {
    const directory = join(parent, "ledger");
    const copy = join(parent, "copy");
    const update = { isProved: true };
    const store = await openStore(directory, async () => update.isProved);
    for (let at = 1; at <= 5; at += 1) await store.commit(storedBlock(at), stateAfter(at));
    const killed = () => cp(directory, copy, { recursive: true }).then(() => copy);
    await use({ store, directory, update, killed }).finally(() => store.close());
  });

async function holdsUpTo(directory: string, top: number, state = stateAfter(top)): Promise<void> {
  const store = await openStore(directory);
  try {
    assert.equal(await store.head(), { height: top, blockHash: storedBlock(top).blockHash, state });
    for (let at = 1; at <= top; at += 1) assert.equal(await store.block(height(at)), storedBlock(at));
  } finally {
    await store.close();
  }
}

const test = suite("a ledger's tail");

test(
  "outlives its process",
  withFiveBlocks(async ({ killed }) => holdsUpTo(await killed(), 5)),
);

test(
  "is in the database after a stop",
  withFiveBlocks(async ({ store, directory }) => {
    await store.close();
    assert.not.ok(existsSync(tailIn(directory)));
    await holdsUpTo(directory, 5);
  }),
);

test(
  "holds nothing that the database lacks while an update is on trial",
  withFiveBlocks(async ({ store, update, killed }) => {
    update.isProved = false;
    await store.commit(storedBlock(6), stateAfter(6));
    const left = await killed();
    await rm(tailIn(left));
    await holdsUpTo(left, 6);
  }),
);

for (const reached of [3, 7])
  test(
    `is used again after a release without a tail continued to block ${reached}`,
    withFiveBlocks(async ({ killed }) => {
      const left = await killed();
      const tail = await readFile(tailIn(left));
      await rm(tailIn(left));
      const older = await openStore(left, async () => false);
      for (let at = 2; at <= reached; at += 1) await older.commit(storedBlock(at), stateAfter(at));
      await older.close();
      await writeFile(tailIn(left), tail);
      await holdsUpTo(left, Math.max(5, reached));
    }),
  );

test(
  "loses nothing when it is full, or a block is too long for it",
  withFiveBlocks(async ({ store, killed }) => {
    let state = stateAfter(5);
    for (let at = 6; at <= 14; at += 1) {
      state = Uint8Array.from(randomBytes(at === 12 ? 70_000 : 60_000));
      await store.commit(storedBlock(at), state);
    }
    await holdsUpTo(await killed(), 14, state);
  }),
);

test(
  "with one changed bit is a damaged ledger",
  withFiveBlocks(async ({ killed }) => {
    const left = await killed();
    const tail = await readFile(tailIn(left));
    tail[tail.indexOf("block 5")]! ^= 1;
    await writeFile(tailIn(left), tail);
    await failsWith(() => openStore(left), "STORE_DAMAGED");
  }),
);

test(
  "that cannot be written fails the commit, and every later one",
  withFiveBlocks(async ({ killed }) => {
    const left = await killed();
    const store = await openStore(left);
    const commit = () => store.commit(storedBlock(6), stateAfter(6));
    await mkdir(tailIn(left));
    await failsWith(commit, "STORE_WRITE");
    await rm(tailIn(left), { recursive: true });
    await failsWith(commit, "STORE_WRITE");
    await store.close();
    await holdsUpTo(left, 5);
  }),
);

test("stores little more than the changes of a large state", () => {
  const before = Uint8Array.from(randomBytes(100_000));
  const after = joinBytes(before.subarray(0, 500), randomBytes(100), before.subarray(510));
  const delta = deltaOf(before, after);
  assert.equal(withDelta(before, delta), after);
  assert.ok(joinBytes(...delta).length < 2_000);
});

test(
  "is erased with the pruned blocks and the earlier states, so that no file of an open ledger has them",
  withFiveBlocks(async ({ store, directory }) => {
    // Random bytes are not compressed.
    const secrets = Array.from({ length: 4 }, () => randomBytes(200));
    const found = async () => {
      const files = await Promise.all(
        (await readdir(directory)).map((name) => readFile(join(directory, name))),
      );
      return secrets.map((secret) => files.some((file) => file.includes(secret)));
    };
    await store.commit({ ...storedBlock(6), block: secrets[0] }, secrets[1]);
    await store.markVerified();
    await store.dropBelow(height(2), stateAfter(2));
    await store.commit({ ...storedBlock(7), block: secrets[2] }, secrets[3]);
    assert.equal((await found()).slice(0, 3), [true, true, true]);

    await store.dropBelow(height(7), secrets[3]);
    assert.equal(await found(), [false, false, true, true]);
    await store.replaceOnlyBlock(storedBlock(7), stateAfter(7));
    assert.equal(await found(), [false, false, false, false]);
  }),
);

test.run();
