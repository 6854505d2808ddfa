/** Tests what is specific to LevelDB: its lock, its files and corrupted bytes. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmod, copyFile, mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Level } from "level";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withChecksum } from "../../../../agent/adapters/store/checksummedValue.ts";
import {
  AUDITED_KEY,
  blockKey,
  certificateKey,
  changeKey,
  encodeHeight,
  FORMAT_KEY,
  HEAD_KEY,
  VERIFIED_KEY,
} from "../../../../agent/adapters/store/keySpace.ts";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import { placeOf } from "../../../../agent/adapters/store/storeChanges.ts";
import { joinBytes } from "../../../../agent/core/bytes.ts";
import { isAgentError } from "../../../../agent/core/errors.ts";
import { hashBytes } from "../../../../agent/core/hash.ts";
import { height } from "../../../../agent/core/units.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { unprivileged } from "../../../support/base/unprivileged.ts";
import { stateAfter, storedBlock } from "../../../support/storage/storedBlocks.ts";

const CHILD = fileURLToPath(new URL("./storeChild.ts", import.meta.url));
const BLOCKS = 12;
type Raw = Level<Uint8Array, Uint8Array>;

const test = suite("levelStore");

const withLedger = (use: (directory: string) => Promise<void>) => () =>
  withTemporaryDirectory(async (parent) => {
    const directory = join(parent, "data", "ledger");
    const store = await openStore(directory);
    for (let at = 1; at <= BLOCKS; at += 1) await store.commit(storedBlock(at), stateAfter(at));
    await store.close();
    await use(directory);
  });

async function alter(directory: string, change: (raw: Raw) => Promise<unknown>): Promise<void> {
  const raw: Raw = new Level(directory, { keyEncoding: "view", valueEncoding: "view" });
  await raw.open();
  await change(raw);
  await raw.close();
}

async function flipByte(raw: Raw, key: Uint8Array, position: number): Promise<void> {
  const value = Uint8Array.from((await raw.get(key))!);
  value.set([value.at(position)! ^ 1], position < 0 ? value.length + position : position);
  await raw.put(key, value);
}

test(
  "one changed byte of a stored block or certificate is damage of that height; the others are read",
  withLedger(async (directory) => {
    await alter(directory, (raw) => flipByte(raw, blockKey(height(5)), -1));
    await alter(directory, (raw) => flipByte(raw, certificateKey(height(6)), 50));
    const store = await openStore(directory);
    for (const [at, what] of [
      [5, "block"],
      [6, "certificate"],
    ] as const) {
      const error = await failsWith(() => store.block(height(at)), "STORE_DAMAGED");
      assert.equal([error.detail.height, error.detail.what], [at, what]);
    }
    await failsWith(() => store.blocks(height(4), 2), "STORE_DAMAGED");
    assert.equal(await store.block(height(7)), storedBlock(7));
    await store.close();
  }),
);

for (const [what, change] of [
  ["a changed head", (raw: Raw) => flipByte(raw, HEAD_KEY, 20)],
  ["a head that is gone", (raw: Raw) => raw.del(HEAD_KEY)],
  ["a format that is gone", (raw: Raw) => raw.del(FORMAT_KEY)],
  ["a newest block that is gone", (raw: Raw) => raw.del(blockKey(height(BLOCKS)))],
  ["a newest certificate that is gone", (raw: Raw) => raw.del(certificateKey(height(BLOCKS)))],
  ["a changed newest block", (raw: Raw) => flipByte(raw, blockKey(height(BLOCKS)), 30)],
  [
    "an entry of the membership history above the head",
    (raw: Raw) => {
      const key = changeKey(height(BLOCKS + 1));
      return raw.put(key, withChecksum(key, Uint8Array.of(1)));
    },
  ],
  [
    "a head that went back",
    async (raw: Raw) => {
      const older = Buffer.concat([
        blockKey(height(3)).subarray(1),
        Buffer.from(storedBlock(3).blockHash, "hex"),
      ]);
      await raw.put(HEAD_KEY, withChecksum(HEAD_KEY, older));
    },
  ],
] as const) {
  test(
    `${what} fails the opening`,
    withLedger(async (directory) => {
      await alter(directory, change);
      const error = await failsWith(() => openStore(directory), "STORE_DAMAGED");
      assert.is(error.detail.directory, directory);
      assert.type(error.detail.fix, "string");
    }),
  );
}

test(
  "a changed entry of the membership history is damage",
  withLedger(async (directory) => {
    const key = changeKey(height(4));
    await alter(directory, (raw) => raw.put(key, withChecksum(key, Uint8Array.of(1, 2, 3))));
    await alter(directory, (raw) => flipByte(raw, key, 9));
    const store = await openStore(directory);
    await failsWith(() => store.changeAbove(height(0)), "STORE_DAMAGED");
    await store.close();
  }),
);

test(
  "a certificate of another block is damage",
  withLedger(async (directory) => {
    await alter(directory, async (raw) => {
      const other = (await raw.get(certificateKey(height(3))))!.subarray(8);
      await raw.put(certificateKey(height(4)), withChecksum(certificateKey(height(4)), other));
    });
    const store = await openStore(directory);
    await failsWith(() => store.block(height(4)), "STORE_DAMAGED");
    await store.close();
  }),
);

test(
  "a block missing in the middle is damage, alone and in a run",
  withLedger(async (directory) => {
    await alter(directory, async (raw) => {
      await raw.del(blockKey(height(4)));
      await raw.del(certificateKey(height(4)));
      await raw.del(certificateKey(height(5)));
    });
    const store = await openStore(directory);
    await failsWith(() => store.block(height(4)), "LEDGER_DAMAGED");
    await failsWith(() => store.blocks(height(2), 3), "LEDGER_DAMAGED");
    await failsWith(() => store.blocks(height(5), 3), "STORE_DAMAGED");
    await failsWith(() => store.block(height(5)), "STORE_DAMAGED");
    await store.close();
  }),
);

test(
  "a mark that is damaged, of another block or above the head counts as absent",
  withLedger(async (directory) => {
    const marksWith = async (sound: Uint8Array, audited: Uint8Array) => {
      await alter(directory, (raw) => raw.batch().put(VERIFIED_KEY, sound).put(AUDITED_KEY, audited).write());
      const store = await openStore(directory);
      await store.close();
      return [store.verified, store.audited];
    };
    const sound = (at: number, variant = 0) => withChecksum(VERIFIED_KEY, placeOf(storedBlock(at, variant)));
    const audited = (at: number) => withChecksum(AUDITED_KEY, encodeHeight(height(at)));
    assert.equal(await marksWith(sound(7), audited(5)), [7, 5]);
    assert.equal(await marksWith(sound(7, 1), audited(5).subarray(1)), [0, 0]);
    assert.equal(await marksWith(sound(7).subarray(1), audited(BLOCKS + 1)), [0, 0]);
    assert.equal(await marksWith(sound(BLOCKS + 1), withChecksum(AUDITED_KEY, Uint8Array.of(1))), [0, 0]);
  }),
);

test(
  "a scan gives the same blocks and the same damage, and leaves no table mapped",
  withLedger(async (directory) => {
    const large = { ...storedBlock(3), block: Uint8Array.from(randomBytes(500_000)) };
    await alter(directory, async (raw) => {
      await flipByte(raw, blockKey(height(9)), -1);
      // The kernel maps 64 KiB around each access, so this block must be larger than that.
      await raw.put(
        blockKey(height(3)),
        withChecksum(blockKey(height(3)), joinBytes(hashBytes(large.blockHash), large.block)),
      );
    });
    const store = await openStore(directory);
    const mapped = async () =>
      (await readFile("/proc/self/smaps", "utf8"))
        .split(/^(?=[\da-f]+-)/m)
        .filter((one) => one.includes(directory))
        .map((one) => /^Rss:.*$/m.exec(one)?.[0]);
    const before = await mapped();
    const readBefore = store.blocksRead;
    assert.equal(await store.blocks(height(2), 3, true), [storedBlock(2), large, storedBlock(4)]);
    assert.equal([await mapped(), store.blocksRead], [before, readBefore + 3]);
    await failsWith(() => store.blocks(height(8), 3, true), "STORE_DAMAGED");
    await store.commit(storedBlock(BLOCKS + 1), stateAfter(BLOCKS + 1));
    assert.equal(await store.blocks(height(BLOCKS), 3, true), [storedBlock(BLOCKS), storedBlock(BLOCKS + 1)]);
    await store.close();
  }),
);

test(
  "a read of blocks or of a snapshot leaves no value in its iterator, whose native memory V8 does not count",
  withLedger(async (directory) => {
    const store = await openStore(directory);
    await store.adopt(storedBlock(BLOCKS + 5), stateAfter(BLOCKS + 5), []);
    type Native = { _nextv(size: number): Promise<readonly unknown[]> };
    const prototype = Level.prototype as unknown as { _iterator(options: object): Native };
    const { _iterator: open } = prototype;
    const lastChunks = new Map<Native, number>();
    prototype._iterator = function (options) {
      const iterator = open.call(this, options);
      const next = iterator._nextv.bind(iterator);
      iterator._nextv = async (size) => {
        const chunk = await next(size);
        lastChunks.set(iterator, chunk.length);
        return chunk;
      };
      return iterator;
    };
    try {
      assert.is((await store.blocks(height(2), 8)).length, 8);
      assert.ok(await store.snapshot(height(BLOCKS + 5)));
    } finally {
      prototype._iterator = open;
      await store.close();
    }
    assert.equal([...lastChunks.values()], [0, 0, 0]);
  }),
);

test(
  "a store of another format is refused, not read",
  withLedger(async (directory) => {
    await alter(directory, (raw) => raw.put(FORMAT_KEY, withChecksum(FORMAT_KEY, Uint8Array.of(3))));
    await failsWith(() => openStore(directory), "STORE_FORMAT");
  }),
);

test(
  "a manifest that LevelDB rejects is damage",
  withLedger(async (directory) => {
    const name = (await readdir(directory)).find((file) => file.startsWith("MANIFEST")) ?? "";
    await writeFile(join(directory, name), withOtherComparator(await readFile(join(directory, name))));
    const error = await failsWith(() => openStore(directory), "STORE_DAMAGED");
    assert.match((error.cause as Error).message, /comparator/);
  }),
);

/**
 * Changes the comparator's name in a manifest.
 * @source LevelDB, doc/log_format.md for the checksum, length and type before each record, and util/crc32c.h for the
 * mask
 */
function withOtherComparator(manifest: Buffer): Buffer {
  const changed = Buffer.from(manifest);
  changed.write("X", changed.indexOf("BytewiseComparator"));
  const crc = crc32c(changed.subarray(6, 7 + changed.readUInt16LE(4)));
  changed.writeUInt32LE((((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0);
  return changed;
}

/** @source RFC 3720, appendix B.4 */
function crc32c(bytes: Uint8Array): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return ~crc >>> 0;
}

test(
  "no ledger is started beside data whose CURRENT is gone",
  withLedger(async (directory) => {
    await rm(join(directory, "CURRENT"));
    await failsWith(() => openStore(directory), "STORE_DAMAGED");
    assert.not.ok((await readdir(directory)).includes("CURRENT"));
  }),
);

test(
  "whatever byte of its files changes, a block is read as committed or not at all",
  withLedger(async (directory) => {
    const copy = join(directory, "..", "copy");
    const names = (await readdir(directory)).filter((name) => /\.(log|ldb)$|^MANIFEST/.test(name));
    let noticed = 0;
    for (let round = 0; round < 40; round += 1) {
      await rm(copy, { recursive: true, force: true });
      await mkdir(copy);
      for (const name of await readdir(directory)) await copyFile(join(directory, name), join(copy, name));
      const name = names[round % names.length]!;
      const bytes = await readFile(join(copy, name));
      if (bytes.length === 0) continue;
      bytes[(round * 7_919) % bytes.length]! ^= 1 << (round % 8);
      await writeFile(join(copy, name), bytes);
      noticed += await readsSoundOrNot(copy);
    }
    assert.ok(noticed > 10, `${noticed} noticed`);
  }),
);

/** Returns 1 if anything was missing or refused, and otherwise 0. Fails if it reads bytes that were never committed. */
async function readsSoundOrNot(directory: string): Promise<0 | 1> {
  let store: Awaited<ReturnType<typeof openStore>>;
  try {
    store = await openStore(directory);
  } catch (error) {
    assert.ok(isAgentError(error), String(error));
    return 1;
  }
  let noticed: 0 | 1 = 0;
  for (let at = 1; at <= BLOCKS; at += 1) {
    try {
      const block = await store.block(height(at));
      if (block === null) noticed = 1;
      else assert.equal(block, storedBlock(at));
    } catch (error) {
      if (!isAgentError(error)) throw error;
      noticed = 1;
    }
  }
  await store.close();
  return noticed;
}

/** Runs `use` with the database's batch replaced; the real one is handed to the replacement. */
async function withBatch(
  replacement: (real: () => Promise<void>, operations: unknown[], options: unknown) => Promise<void>,
  use: () => Promise<void>,
): Promise<void> {
  type Owner = { batch(operations: unknown[], options: unknown): Promise<void> };
  let owner = Level.prototype as unknown as Owner;
  while (!Object.hasOwn(owner, "batch")) owner = Object.getPrototypeOf(owner);
  const { batch } = owner;
  owner.batch = function (this: Owner, operations, options) {
    return replacement(() => batch.call(this, operations, options), operations, options);
  };
  try {
    await use();
  } finally {
    owner.batch = batch;
  }
}

test(
  "without a tail a commit is one synced batch",
  withLedger(async (directory) => {
    const store = await openStore(directory, async () => false);
    const batches: unknown[] = [];
    await withBatch(
      (real, operations, options) => {
        batches.push([operations.length, options]);
        return real();
      },
      () => store.commit(storedBlock(BLOCKS + 1), stateAfter(BLOCKS + 1)),
    );
    await store.close();
    assert.equal(batches, [[4, { sync: true }]]);
  }),
);

test(
  "after a failed write nothing more is written, and the head is still reported",
  withLedger(async (directory) => {
    const store = await openStore(directory, async () => false);
    const refuse = async () => {
      throw Object.assign(new Error("IO error: no space left on device"), { code: "LEVEL_IO_ERROR" });
    };
    const commit = () => store.commit(storedBlock(BLOCKS + 1), stateAfter(BLOCKS + 1));
    await withBatch(refuse, async () => {
      await failsWith(commit, "STORE_WRITE");
    });
    await failsWith(commit, "STORE_WRITE");
    assert.is((await store.head())?.height, BLOCKS);
    await store.close();
  }),
);

test(
  "a second opening is refused with the directory and the reason, and the first keeps working",
  withLedger(async (directory) => {
    const store = await openStore(directory);
    const error = await failsWith(() => openStore(directory), "STORE_LOCKED");
    assert.is(error.detail.directory, directory);
    await store.commit(storedBlock(BLOCKS + 1), stateAfter(BLOCKS + 1));
    await store.close();
  }),
);

test("another process holds it until it is killed, and what it committed is there", () =>
  withTemporaryDirectory(async (parent) => {
    const directory = join(parent, "ledger");
    let committed = 0;
    for (const killAt of [40, 90]) {
      const child = spawn(process.execPath, ["--import", "tsx", CHILD, directory], {
        stdio: ["ignore", "pipe", "inherit"],
      });
      const exited = once(child, "exit");
      for await (const line of createInterface({ input: child.stdout })) {
        committed = Number(line);
        if (committed !== killAt) continue;
        const error = await failsWith(() => openStore(directory), "STORE_LOCKED");
        assert.match(String(error.detail.fix), "running agent");
        child.kill("SIGKILL");
      }
      await exited;
      const store = await openStore(directory);
      const head = await store.head();
      assert.ok(head !== null && head.height >= committed);
      for (let at = 1; at <= head.height; at += 1)
        assert.equal(await store.block(height(at)), storedBlock(at));
      assert.equal(head.state, stateAfter(head.height));
      await store.close();
    }
  }));

test("only the owner can read its directory, and a file in its place is a path error", () =>
  withTemporaryDirectory(async (parent) => {
    const directory = join(parent, "a", "ledger");
    await (await openStore(directory)).close();
    assert.is((await stat(directory)).mode & 0o777, 0o700);
    await writeFile(join(parent, "file"), "");
    await failsWith(() => openStore(join(parent, "file")), "STORE_WRITE");
  }));

test("a ledger that this user may not read is not treated as damaged", () =>
  withTemporaryDirectory(async (directory) => {
    await (await openStore(directory)).close();
    await chmod(directory, 0o777);
    await chmod(join(directory, "LOCK"), 0);
    await failsWith(() => unprivileged(() => openStore(directory)), "STORE_READ");
  }));

test.run();
