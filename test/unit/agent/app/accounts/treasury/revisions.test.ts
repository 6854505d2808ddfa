/** The treasurer's agent makes a revision of the stored accounts, with a copy for the neighbours. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { hasCopy, packCopy, unpackCopy } from "../../../../../../agent/app/accounts/treasury/copy.ts";
import { revisionsOf } from "../../../../../../agent/app/accounts/treasury/revisions.ts";
import { digestOf, StoredAccounts } from "../../../../../../agent/app/accounts/treasury/storedAccounts.ts";
import { pieceId } from "../../../../../../agent/app/backup/copyBlocks.ts";
import { readCopyIndex } from "../../../../../../agent/core/records/accountsCopy.ts";
import {
  ADMIN,
  CHAIN_ID,
  keyNamed,
  memoryCopies,
  numberedFiles,
  writeFiles,
} from "../../../../../support/accounts/inventedStreet.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const readers = [ADMIN.publicKey];
const digest = (number) => `${number}`.padStart(64, "0");

/** Runs a test on accounts that have a `bill.yaml`. `next` returns the revision after a given one. */
function testWithAccounts(name, use) {
  test(name, () =>
    withTemporaryDirectory(async (directory) => {
      const accounts = new StoredAccounts(directory, CHAIN_ID);
      const store = memoryCopies();
      const write = (files) => writeFiles(directory, files);
      await write({ "bill.yaml": "issuer: A" });
      const nextRevision = revisionsOf(accounts, store);
      const next = (newest, more) => nextRevision({ newest, readers, isNumbersOnly: false, ...more });
      await use({ directory, accounts, store, write, next });
    }),
  );
}

testWithAccounts(
  "a file is cut into pieces of 250,000 bytes, and an empty file has one",
  async ({ accounts, write }) => {
    await write({ "bill.yaml": "", "accounts/a": "a".repeat(250_000), "accounts/b": "b".repeat(250_001) });
    const pieces = await accounts.pieces();
    assert.equal(pieces.map(({ path, offset, size }) => `${path} ${offset} ${size}`).sort(), [
      "accounts/a 0 250000",
      "accounts/b 0 250000",
      "accounts/b 250000 1",
      "bill.yaml 0 0",
    ]);
    accounts.read = () => assert.unreachable("an unchanged file was read again");
    assert.equal(await accounts.pieces(), pieces);
  },
);

testWithAccounts(
  "a directory keeps its secret and the newest 64 digests, each once",
  async ({ accounts }) => {
    const { secret } = await accounts.remember(digest(1), digest(2));
    assert.equal(await accounts.remember(digest(1)), { secret, digests: [digest(2), digest(1)] });
    const many = Array.from({ length: 64 }, (_, at) => digest(at + 3));
    assert.equal((await accounts.remember(...many)).digests, many);
  },
);

testWithAccounts(
  "accounts continue a noted revision if they have its bills and SEPA files",
  async ({ accounts, write }) => {
    await write(numberedFiles(2, 1));
    const continues = (more) =>
      accounts.continues({ number: 1, digest: digest(1), lastBill: 2, lastSepaFile: 1, ...more });
    assert.is(await continues({ number: 0 }), false);
    await accounts.remember(digest(1));
    for (const more of [{}, { lastBill: 1, lastSepaFile: 0 }, { number: 0, digest: digest(2) }])
      assert.is(await continues(more), true);
    for (const more of [{ lastBill: 3 }, { lastSepaFile: 2 }, { digest: digest(2) }, { digest: digest(2) }])
      assert.is(await continues(more), false);
  },
);

testWithAccounts(
  "a backup with the content of a revision continues it, also after a write",
  async ({ accounts, write }) => {
    const revision = { number: 4, digest: digest(1), lastBill: 0, lastSepaFile: 0 };
    assert.is(await accounts.digestNow(revision), null);
    const known = await accounts.remember();
    assert.is(await accounts.digestNow(revision), null);
    revision.digest = digestOf(known, 4, await accounts.pieces());
    await write({ "accounts/payments.json": "The archive does not count." });
    assert.is(await accounts.digestNow(revision), revision.digest);
    assert.ok(await accounts.continues(revision));
    await write({ "bill.yaml": "issuer: Another" });
    assert.is(await accounts.digestNow(revision), digestOf(known, 4, await accounts.pieces()));
  },
);

testWithAccounts(
  "each change of claimed accounts gets the next revision",
  async ({ accounts, write, next }) => {
    assert.is(await next(null), null);
    await accounts.remember();
    const first = await next(null);
    assert.equal([first.number, first.lastBill, typeof first.copy], [1, 0, "string"]);
    assert.is(await next(first), null);
    await write({ "bill.yaml": "issuer: Another" });
    assert.is(
      await next({ ...first, digest: digest(1) }),
      null,
      "the accounts do not continue that revision",
    );
    const second = await next(first);
    assert.equal([second.number, (await accounts.remember()).digests], [2, [first.digest, second.digest]]);
  },
);

testWithAccounts(
  "while transactions wait, only a new number gets a revision",
  async ({ accounts, write, next }) => {
    await accounts.remember();
    const first = await next(null);
    const busy = { isNumbersOnly: true };
    await write({ "bill.yaml": "issuer: Another" });
    assert.is(await next(first, busy), null);
    await write(numberedFiles(1, 0));
    const second = await next(first, busy);
    await write(numberedFiles(1, 1));
    const third = await next(second, busy);
    assert.equal([second.lastBill, third.lastSepaFile], [1, 1]);
    assert.is((await next({ ...third, lastBill: 0 })).lastBill, 1);
  },
);

testWithAccounts(
  "a new reader gets a copy at once, and a lost copy is replaced within a day",
  async ({ accounts, store, next }) => {
    await accounts.remember();
    const first = await next(null);
    assert.is((await next(first, { readers: [keyNamed("successor").publicKey] })).number, 2);
    const packed = await next(first);
    assert.is(await next(packed), null);
    store.disk.clear();
    for (let blocks = 0; blocks < 96; blocks += 1) assert.is(await next(packed), null);
    assert.is((await next(packed)).number, 3);
    assert.is((await next(packed)).number, 3, "the revision is offered until the ledger has it");
  },
);

testWithAccounts(
  "a change gets a revision without a copy if the disk is full",
  async ({ accounts, store, next }) => {
    await accounts.remember();
    const { write } = store.files;
    const full = new Error("the disk is full");
    store.files.write = () => Promise.reject(full);
    const first = await next(null);
    assert.is(first.copy, null);
    assert.is(await next(first).catch((error) => error), full);
    store.files.write = write;
    const restarted = revisionsOf(accounts, store);
    assert.type((await restarted({ newest: first, readers })).copy, "string");
  },
);

testWithAccounts(
  "accounts that are too large are packed again only after a change",
  async ({ accounts, store, write, next }) => {
    await accounts.remember();
    let attempts = 0;
    store.packing.pack = async () => {
      attempts += 1;
      return null;
    };
    const first = await next(null);
    assert.equal([first.copy, await next(first), attempts], [null, null, 1]);
    assert.is(await revisionsOf(accounts, store)({ newest: first, readers }), null, "after a restart");
    await write({ "bill.yaml": "issuer: Another" });
    assert.is((await next(first)).number, 2);
  },
);

testWithAccounts(
  "a copy restores every file, but only with the right key and blocks",
  async ({ directory, accounts, store, write }) => {
    const large = `${"a".repeat(250_000)}end`;
    await write({ "accounts/bills/large": large, "accounts/unreconciled": "" });
    const copy = await packCopy(store, accounts, await accounts.pieces(), readers);
    const source = { fetch: store.files.read, packing: store.packing };
    const unpack = (more, key = ADMIN) =>
      unpackCopy({ ...source, ...more }, copy, key, join(directory, "out"));
    assert.is(await unpack(), true);
    assert.is(await readFile(join(directory, "out/accounts/bills/large"), "utf8"), large);
    assert.is(await readFile(join(directory, "out/bill.yaml"), "utf8"), "issuer: A");
    assert.is(await readFile(join(directory, "out/accounts/unreconciled"), "utf8"), "");
    assert.is((await stat(join(directory, "out/bill.yaml"))).mode & 0o777, 0o600);
    assert.is(await unpack({}, keyNamed("another")), false);
    const other = await packCopy(store, accounts, [], readers);
    for (const more of [
      { fetch: async () => null },
      { fetch: async () => store.disk.get(other) },
      { fetch: async (name) => (name === copy ? store.disk.get(copy) : null) },
      { packing: { unpack: async () => null } },
      { packing: { unpack: async () => Uint8Array.of(1) } },
    ])
      assert.is(await unpack(more), false);
  },
);

/** Packs the accounts, and returns the copy with its blocks. */
async function packed(store, accounts) {
  const copy = await packCopy(store, accounts, await accounts.pieces(), readers);
  return { copy, blocks: readCopyIndex(store.disk.get(copy)).blocks.map(({ digest }) => digest) };
}

testWithAccounts(
  "a block is used again unless it has changed or is lost",
  async ({ accounts, store, write }) => {
    await write({ "accounts/a": "a".repeat(300_000) });
    const first = await packed(store, accounts);
    await write({ "accounts/b": "b" });
    const second = await packed(store, accounts);
    assert.equal(second.blocks.slice(0, -1), first.blocks);

    store.disk.delete(first.blocks[0]);
    await packed(store, accounts);
    assert.ok(store.disk.has(first.blocks[0]));

    await write({ "accounts/b": "c" });
    assert.not.ok((await packed(store, accounts)).blocks.includes(second.blocks.at(-1)));
  },
);

testWithAccounts(
  "a gateway has a copy only with its index and all blocks, for the same readers",
  async ({ accounts, store }) => {
    const { copy, blocks } = await packed(store, accounts);
    const held = [hasCopy(store, copy, readers), hasCopy(store, null, readers), hasCopy(store, copy, [])];
    assert.equal(await Promise.all(held), [true, false, false]);
    for (const lost of [copy, blocks[0]]) {
      const names = async () => [...store.disk.keys()].filter((name) => name !== lost);
      assert.is(await hasCopy({ files: { ...store.files, names } }, copy, readers), false);
    }
  },
);

testWithAccounts(
  "no copy is made of more than 128 MiB, or of a file that changes meanwhile",
  async ({ accounts, store, write }) => {
    const pieces = await accounts.pieces();
    const huge = { ...store, packing: { pack: async () => new Uint8Array(128 * 1_048_576 + 1) } };
    assert.is(await packCopy(huge, accounts, pieces, readers), "too-large");
    await write({ "bill.yaml": "issuer: B" });
    assert.is(await packCopy(store, accounts, pieces, readers), "changed");
  },
);

testWithAccounts("a copy cannot write outside the accounts", async ({ directory, store }) => {
  const accounts = { read: async () => ({ content: Uint8Array.of(1) }) };
  const piece = {
    path: "keys/ledger.key",
    offset: 0,
    size: 1,
    id: pieceId(["keys/ledger.key", 0, Uint8Array.of(1)]),
  };
  const copy = await packCopy(store, accounts, [piece], readers);
  assert.is(
    await unpackCopy({ fetch: store.files.read, packing: store.packing }, copy, ADMIN, directory),
    false,
  );
});

test.run();
