/** The contract of a ledger store, tested on the fake and on LevelDB. */
import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openStore } from "../../agent/adapters/store/levelStore.ts";
import { hashOf } from "../../agent/core/hash.ts";
import { height } from "../../agent/core/units.ts";
import type { LedgerStore } from "../../agent/ports/ledgerStore.ts";
import { failsWith } from "../support/base/failure.ts";
import { emptyStoreDisk, memoryStore } from "../support/fakes/memoryStore.ts";
import { stateAfter, storedBlock } from "../support/storage/storedBlocks.ts";

/** Opens the store of one test. After a close, it reopens the same storage. */
type Open = () => Promise<LedgerStore>;

const subjects: readonly (readonly [
  name: string,
  withDisk: (use: (open: Open) => Promise<void>) => Promise<void>,
])[] = [
  [
    "in memory",
    async (use) => {
      const disk = emptyStoreDisk();
      await use(async () => memoryStore(disk));
    },
  ],
  [
    "in LevelDB",
    async (use) => {
      const directory = await mkdtemp(join(tmpdir(), "edso-store-"));
      try {
        await use(() => openStore(join(directory, "ledger")));
      } finally {
        await rm(directory, { recursive: true });
      }
    },
  ],
];

async function commitUpTo(store: LedgerStore, last: number): Promise<void> {
  for (let at = 1; at <= last; at += 1) await store.commit(storedBlock(at), stateAfter(at));
}

async function findsAll(store: LedgerStore): Promise<void> {
  for (const at of [1, 2, 255, 256, 257, 300]) {
    assert.equal(await store.block(height(at)), storedBlock(at));
    assert.is(await store.heightOf(storedBlock(at).blockHash), height(at));
  }
  assert.is((await store.head())?.height, height(300));
}

for (const [name, withDisk] of subjects) {
  const test = suite(`ledger store ${name}`);

  const withStore = (use: (store: LedgerStore, reopen: Open) => Promise<void>) => () =>
    withDisk(async (open) => {
      let store = await open();
      try {
        await use(store, async () => {
          await store.close();
          store = await open();
          return store;
        });
      } finally {
        await store.close();
      }
    });

  test(
    "is empty at first, also when opened again",
    withStore(async (store, reopen) => {
      assert.is(await store.head(), null);
      assert.is(await store.block(height(1)), null);
      assert.is(await store.heightOf(storedBlock(1).blockHash), null);
      assert.is(await (await reopen()).head(), null);
    }),
  );

  test(
    "a committed block is the head, with the state after it",
    withStore(async (store) => {
      await commitUpTo(store, 2);
      const { blockHash } = storedBlock(2);
      assert.equal(await store.head(), { height: height(2), blockHash, state: stateAfter(2) });
    }),
  );

  test(
    "every block is found by height and by hash, byte for byte, also when opened again",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 300);
      await findsAll(store);
      await findsAll(await reopen());
    }),
  );

  test(
    "there is no block at 0, above the head, or of another hash",
    withStore(async (store) => {
      await commitUpTo(store, 2);
      assert.is(await store.block(height(0)), null);
      assert.is(await store.block(height(3)), null);
      assert.is(await store.block(height(Number.MAX_SAFE_INTEGER)), null);
      assert.is(await store.heightOf(hashOf(Uint8Array.of(1))), null);
    }),
  );

  test(
    "refuses a block that is not the next and stays as it was",
    withStore(async (store) => {
      await failsWith(() => store.commit(storedBlock(2), stateAfter(2)), "STORE_NOT_NEXT");
      assert.is(await store.head(), null);
      await commitUpTo(store, 2);
      for (const at of [0, 1, 2, 4])
        await failsWith(() => store.commit(storedBlock(at, 9), stateAfter(at)), "STORE_NOT_NEXT");
      assert.equal(await store.block(height(2)), storedBlock(2));
      assert.equal((await store.head())?.state, stateAfter(2));
      await store.commit(storedBlock(3), stateAfter(3));
    }),
  );

  test(
    "knows the next height when opened again",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 2);
      const again = await reopen();
      await failsWith(() => again.commit(storedBlock(2), stateAfter(2)), "STORE_NOT_NEXT");
      await again.commit(storedBlock(3), stateAfter(3));
    }),
  );

  test(
    "of two concurrent commits at one height, exactly one is taken",
    withStore(async (store) => {
      const commits = [0, 1].map((fill) => store.commit(storedBlock(1, fill), stateAfter(1)));
      const results = await Promise.allSettled(commits);
      assert.equal(results.map((result) => result.status).sort(), ["fulfilled", "rejected"]);
      const taken = results.findIndex((result) => result.status === "fulfilled");
      assert.equal(await store.block(height(1)), storedBlock(1, taken));
      assert.is(await store.heightOf(storedBlock(1, 1 - taken).blockHash), null);
    }),
  );

  test(
    "a reader beside a commit sees all of it or nothing",
    withStore(async (store) => {
      for (let at = 1; at <= 20; at += 1) {
        const commit = store.commit(storedBlock(at), stateAfter(at));
        const [head, block] = await Promise.all([store.head(), store.block(height(at)), commit]);
        assert.ok(head === null || String(head.state) === String(stateAfter(head.height)));
        assert.ok(block === null || block.certificate.length > 0);
      }
    }),
  );

  test(
    "stores empty and large values",
    withStore(async (store, reopen) => {
      const empty = new Uint8Array();
      const large = new Uint8Array(1_000_000).fill(7);
      await store.commit({ ...storedBlock(1), block: empty, certificate: large }, empty);
      await store.commit({ ...storedBlock(2), block: large, certificate: empty }, large);
      const again = await reopen();
      assert.is((await again.block(height(1)))?.block.length, 0);
      assert.equal((await again.block(height(2)))?.block, large);
      assert.equal((await again.head())?.state, large);
    }),
  );

  test(
    "keeps the state of every 256th block, also when opened again",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 256 * 3 + 3);
      const again = await reopen();
      assert.equal(
        again.snapshotHeights(),
        [3, 2, 1].map((count) => height(256 * count)),
      );
      const { blockHash } = storedBlock(768);
      const snapshot = { height: height(768), blockHash, state: stateAfter(768) };
      assert.equal(await again.snapshot(height(768)), snapshot);
      assert.is(await again.snapshot(height(767)), null);
      assert.is(again.base, height(0));
    }),
  );

  test(
    "begins with an adopted block, and keeps its state while that block is the first",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 3);
      await failsWith(() => store.adopt(storedBlock(3, 9), stateAfter(3), []), "STORE_NOT_NEXT");
      await store.adopt(storedBlock(512), stateAfter(512), []);
      assert.equal([store.base, store.snapshotHeights()], [height(512), [height(512)]]);
      assert.equal((await store.head())?.state, stateAfter(512));
      await failsWith(() => store.commit(storedBlock(4), stateAfter(4)), "STORE_NOT_NEXT");
      const again = await reopen();
      assert.equal(await again.block(height(512)), storedBlock(512));
      assert.equal(await again.block(height(3)), storedBlock(3), "stays readable");
      assert.is(await again.block(height(4)), null);
      for (let at = 513; at <= 768; at += 1) await again.commit(storedBlock(at), stateAfter(at));
      const kept = [3, 2].map((count) => height(256 * count));
      assert.equal((await reopen()).snapshotHeights(), kept);
    }),
  );

  test(
    "stores a membership history entry with its block, and finds the next entry above any height",
    withStore(async (store, reopen) => {
      const entryOf = (at: number) => new TextEncoder().encode(`entry ${at}`);
      const found = async (from: LedgerStore, above: number) => await from.changeAbove(height(above));
      assert.is(await found(store, 0), null);
      const given = entryOf(2);
      for (let at = 1; at <= 300; at += 1)
        await store.commit(
          storedBlock(at),
          stateAfter(at),
          at === 2 ? given : at === 257 ? entryOf(at) : null,
        );
      given.fill(0);
      for (const isLater of [false, true]) {
        const one = isLater ? await reopen() : store;
        assert.equal(await found(one, 0), { height: height(2), entry: entryOf(2) });
        assert.equal(await found(one, 1), { height: height(2), entry: entryOf(2) });
        assert.equal(await found(one, 2), { height: height(257), entry: entryOf(257) });
        assert.is(await found(one, 257), null);
        assert.is(await found(one, Number.MAX_SAFE_INTEGER), null);
      }
    }),
  );

  test(
    "appends the membership history of an adopted block to its own, and continues it",
    withStore(async (store, reopen) => {
      const change = (at: number) => ({ height: height(at), entry: new TextEncoder().encode(`entry ${at}`) });
      await store.commit(storedBlock(1), stateAfter(1), change(1).entry);
      await store.adopt(storedBlock(512), stateAfter(512), [300, 512].map(change));
      await store.commit(storedBlock(513), stateAfter(513));
      await store.commit(storedBlock(514), stateAfter(514), change(514).entry);
      for (const isLater of [false, true]) {
        const one = isLater ? await reopen() : store;
        const history: unknown[] = [];
        let at = height(0);
        for (let next = await one.changeAbove(at); next !== null; next = await one.changeAbove(at)) {
          history.push(next);
          at = next.height;
        }
        assert.equal(history, [1, 300, 512, 514].map(change));
      }
    }),
  );

  test(
    "keeps the verified height through later commits, and does not record one on closing",
    withStore(async (store, reopen) => {
      await store.markVerified();
      const filled = await reopen();
      assert.is(filled.verified, 0);
      await commitUpTo(filled, 2);
      assert.is(filled.verified, 2);
      const cut = await reopen();
      assert.is(cut.verified, 0);
      await cut.markVerified();
      await (await reopen()).commit(storedBlock(3), stateAfter(3));
      const later = await reopen();
      await later.markVerified(height(1));
      assert.equal([later.verified, (await reopen()).verified], [2, 2]);
    }),
  );

  test(
    "records the verified height with each snapshot, but never above unverified blocks",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 258);
      const cut = await reopen();
      assert.is(cut.verified, 256);
      for (let at = 259; at <= 513; at += 1) await cut.commit(storedBlock(at), stateAfter(at));
      const again = await reopen();
      assert.is(again.verified, 256);
      await again.markVerified(height(512));
      assert.is((await reopen()).verified, 512);
    }),
  );

  test(
    "keeps the audit's height with the next commit, and reads blocks in runs",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 2);
      store.noteAudited(height(1));
      const lost = await reopen();
      assert.is(lost.audited, 0);
      lost.noteAudited(height(2));
      await lost.commit(storedBlock(3), stateAfter(3));
      assert.equal(await lost.blocks(height(2), 5), [storedBlock(2), storedBlock(3)]);
      const kept = await reopen();
      assert.is(kept.audited, 2);
      const before = kept.blocksRead;
      assert.equal(await kept.blocks(height(1), 2), [storedBlock(1), storedBlock(2)]);
      assert.is(kept.blocksRead - before, 2);
    }),
  );

  test(
    "remembers the highest protocol version that was required, even while it is empty",
    withStore(async (store, reopen) => {
      assert.is(store.rules, 0);
      await Promise.all([2, 1, 0].map((rules) => store.requireProtocolVersion(rules)));
      assert.is(store.rules, 2);
      await commitUpTo(await reopen(), 1);
      assert.is((await reopen()).rules, 2);
    }),
  );

  test(
    "drops the blocks below a height, and keeps the membership history",
    withStore(async (store, reopen) => {
      await store.adopt(storedBlock(2), stateAfter(2), [{ height: height(1), entry: Uint8Array.of(1) }]);
      for (const at of [3, 4, 5]) await store.commit(storedBlock(at), stateAfter(at));
      await failsWith(() => store.dropBelow(height(9), stateAfter(9)), "STORE_NOT_NEXT");
      await failsWith(() => store.dropBelow(height(4), null), "STORE_NOT_NEXT");
      await Promise.all([
        store.dropBelow(height(4), stateAfter(4)),
        store.commit(storedBlock(6), stateAfter(6)),
      ]);
      for (const open of [async () => store, reopen]) {
        const one = await open();
        assert.equal([one.base, one.snapshotHeights(), await one.blockAbove(height(0))], [4, [4], 4]);
        assert.equal(
          [await one.block(height(3)), await one.heightOf(storedBlock(3).blockHash)],
          [null, null],
        );
        assert.equal((await one.snapshot(height(4)))?.state, stateAfter(4));
        assert.is((await one.changeAbove(height(0)))?.height, 1);
      }
    }),
  );

  test(
    "replaces a block and its state only if there is no other",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 3);
      const block = { ...storedBlock(3), block: Uint8Array.of(7) };
      await failsWith(() => store.replaceOnlyBlock(block, stateAfter(9)), "STORE_NOT_NEXT");
      await store.dropBelow(height(3), stateAfter(3));
      await store.replaceOnlyBlock(block, stateAfter(9));
      const again = await reopen();
      assert.equal(
        [await again.block(height(3)), (await again.head())?.state, (await again.snapshot(height(3)))?.state],
        [block, stateAfter(9), stateAfter(9)],
      );
    }),
  );

  test(
    "begins with an adopted block, whatever is dropped at the same time",
    withStore(async (store, reopen) => {
      await commitUpTo(store, 3);
      await Promise.all([
        store.adopt(storedBlock(9), stateAfter(9), []),
        store.dropBelow(height(2), stateAfter(2)),
      ]);
      const again = await reopen();
      assert.equal([again.base, again.snapshotHeights(), await again.blockAbove(height(3))], [9, [9, 2], 9]);
    }),
  );

  test(
    "frees the space of dropped blocks",
    withStore(async (store) => {
      for (let at = 1; at <= 20; at += 1)
        await store.commit({ ...storedBlock(at), block: randomBytes(500_000) }, stateAfter(at));
      // A compaction can replace files while they are counted, so one count may be too low.
      const sizes: number[] = [];
      while (sizes.length < 20) sizes.push(await store.sizeBytes());
      assert.ok(Math.max(...sizes) >= 10_000_000, sizes.join());
      await store.dropBelow(height(19), stateAfter(19));
      assert.ok((await store.sizeBytes()) < 2_000_000, `${await store.sizeBytes()}`);
    }),
  );

  test(
    "prepends only blocks that lead up to its base",
    withStore(async (store, reopen) => {
      const blocksOf = (...heights: number[]) => heights.map((at) => storedBlock(at));
      const first = { blocks: blocksOf(1, 2), snapshot: null, changes: [] };
      await store.adopt(storedBlock(4), stateAfter(4), []);
      await store.prepend(first);
      assert.is(store.base, 4);
      await store.prepend({
        blocks: blocksOf(2, 3, 4),
        snapshot: { ...storedBlock(2), state: stateAfter(2) },
        changes: [],
      });
      const again = await reopen();
      assert.equal([again.base, again.snapshotHeights(), (await again.head())?.height], [2, [4, 2], 4]);
      await again.prepend(first);
      const whole = await reopen();
      assert.equal([whole.base, await whole.block(height(1))], [0, storedBlock(1)]);
    }),
  );

  test(
    "keeps its own copy of the bytes",
    withStore(async (store) => {
      const block = storedBlock(1);
      const state = stateAfter(1);
      const commit = store.commit(block, state);
      block.block.fill(0);
      state.fill(0);
      await commit;
      assert.equal((await store.block(height(1)))?.block, storedBlock(1).block);
      assert.equal((await store.head())?.state, stateAfter(1));
    }),
  );

  test(
    "refuses calls after it is closed, and can be closed twice",
    withStore(async (store) => {
      await store.close();
      await store.close();
      await failsWith(() => store.head(), "STORE_CLOSED");
      await failsWith(() => store.block(height(1)), "STORE_CLOSED");
      await failsWith(() => store.commit(storedBlock(1), stateAfter(1)), "STORE_CLOSED");
    }),
  );

  test.run();
}
