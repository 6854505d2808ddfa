/** Tests what is specific to the outbox on disk: rewriting, size limits and damaged files. */
import { copyFile, readFile, rm, stat, truncate, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openOutbox, readLastRelease } from "../../../../agent/adapters/journal/fileOutbox.ts";
import { readJournal } from "../../../../agent/adapters/journal/journalFile.ts";
import { OUTBOX_JOURNAL } from "../../../../agent/adapters/journal/outboxRecord.ts";
import { encode } from "../../../../agent/core/codec.ts";
import { hashOf } from "../../../../agent/core/hash.ts";
import { freePlaces } from "../../../../agent/core/metering/outboxLimits.ts";
import { height } from "../../../../agent/core/units.ts";
import type { Outbox } from "../../../../agent/ports/outbox.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { journalBytes } from "../../../support/storage/journalBytes.ts";

const CAPACITY_BYTES = 8_192;
const small = { capacityBytes: CAPACITY_BYTES };

const reading = (sequence: number, length = 200) => ({
  sequence,
  bytes: new Uint8Array(length).fill(1 + (sequence % 255)),
});
const taken = (sequence: number) => ({
  sequence,
  height: height(sequence),
  blockHash: hashOf(Uint8Array.of(sequence % 256)),
});
const sequences = (outbox: Outbox) => outbox.pending().map((entry) => entry.sequence);

const test = suite("fileOutbox");

const withPath = (use: (path: string) => Promise<void>) => () =>
  withTemporaryDirectory((directory) => use(join(directory, "outbox.journal")));

test(
  "a thousand readings pass through a file of 8 KiB, which keeps the pending ones and the count",
  withPath(async (path) => {
    let outbox = await openOutbox(path, small);
    await outbox.append(reading(1));
    for (let sequence = 2; sequence <= 1_000; sequence += 1) {
      await outbox.append(reading(sequence));
      if (sequence % 100 !== 0) await outbox.release(taken(sequence));
      if (sequence % 250 === 0) {
        await outbox.close();
        outbox = await openOutbox(path, small);
      }
    }
    await outbox.close();
    outbox = await openOutbox(path, small);
    await outbox.close();
    assert.equal(sequences(outbox), [1, 100, 200, 300, 400, 500, 600, 700, 800, 900, 1_000]);
    assert.equal(outbox.pending()[3], reading(300));
    assert.equal([outbox.nextSequence(), outbox.boot], [1_001, 6]);
    assert.equal(outbox.lastRelease(), taken(999));
    assert.is((await stat(path)).size, CAPACITY_BYTES);
  }),
);

test(
  "restarts alone never fill the file",
  withPath(async (path) => {
    for (let boot = 1; boot <= 300; boot += 1) {
      const outbox = await openOutbox(path, small);
      if (boot === 1) await outbox.append(reading(1));
      await outbox.close();
      assert.is(outbox.boot, boot);
      assert.equal(sequences(outbox), [1]);
    }
  }),
);

test(
  "reports that it is full before the file is, so that its readings can still be released",
  withPath(async (path) => {
    const outbox = await openOutbox(path, small);
    let sequence = 1;
    for (; sequence < 1_000; sequence += 1) {
      const isTaken = await outbox.append(reading(sequence)).then(
        () => true,
        () => false,
      );
      if (!isTaken) break;
    }
    await failsWith(() => outbox.append(reading(sequence)), "JOURNAL_FULL");
    // Three quarters of 8,192 bytes hold 24 readings of 200 bytes, each with 48 bytes around it.
    assert.is(sequence - 1, 24);
    for (let released = 1; released < sequence; released += 1) await outbox.release(taken(released));
    assert.equal(outbox.pending(), []);
    await outbox.append(reading(sequence));
    await outbox.close();
  }),
);

test(
  "the default holds 35 days of quarter-hourly readings of 700 bytes",
  withPath(async (path) => {
    const readings = 35 * 96;
    const outbox = await openOutbox(path);
    assert.is((await stat(path)).size, 1_048_576);
    // Each entry holds ten readings, to save syncs. A record adds at most 48 bytes.
    for (let sequence = 1; sequence <= readings / 10; sequence += 1)
      await outbox.append({ sequence, bytes: new Uint8Array(10 * (700 + 48)).fill(1) });
    await outbox.close();
    const again = await openOutbox(path);
    await again.close();
    assert.is(again.pending().length, readings / 10);
  }),
);

test(
  "an altered reading fails the opening with the path, offset and remedy, and the file is unchanged",
  withPath(async (path) => {
    const outbox = await openOutbox(path, small);
    for (const sequence of [1, 2, 3]) await outbox.append(reading(sequence));
    await outbox.close();
    const bytes = await readFile(path);
    bytes[bytes.indexOf(reading(2).bytes) + 20]! ^= 1;
    await writeFile(path, bytes);
    const error = await failsWith(() => openOutbox(path, small), "JOURNAL_DAMAGED");
    assert.equal([error.detail.path, error.detail.reason], [path, "record"]);
    assert.type(error.detail.fix, "string");
    assert.ok(bytes.equals(await readFile(path)));
  }),
);

test(
  "intact but inconsistent records fail the opening",
  withPath(async (path) => {
    for (const payloads of [
      [encode(["boot", 1]), encode(["entry", 2, Uint8Array.of(1)])],
      [encode(["boot", 1]), Uint8Array.of(0xff)],
    ]) {
      await writeFile(path, journalBytes("outbox", CAPACITY_BYTES, payloads).file);
      const error = await failsWith(() => openOutbox(path, small), "JOURNAL_DAMAGED");
      assert.equal([error.detail.reason, error.detail.recordNumber], ["content", 2]);
    }
  }),
);

test(
  "a file that went missing shows as a first start",
  withPath(async (path) => {
    const outbox = await openOutbox(path, small);
    await outbox.append(reading(1));
    await outbox.close();
    await rm(path);
    const again = await openOutbox(path, small);
    await again.close();
    assert.is(again.boot, 1);
  }),
);

test(
  "the newest release is read without a start, and nothing is written",
  withPath(async (path) => {
    assert.is(await readLastRelease(path), null);
    const outbox = await openOutbox(path, small);
    assert.is(await readLastRelease(path), null);
    await outbox.append(reading(1));
    await outbox.release(taken(1));
    await outbox.close();
    const before = await readFile(path);
    assert.equal(await readLastRelease(path), taken(1));
    assert.equal(await readFile(path), before);
  }),
);

test(
  "a file of the wrong size is damaged, and is read no further than a normal file",
  withPath(async (path) => {
    await (await openOutbox(path, small)).close();
    await truncate(path, 3 * 2 ** 30);
    const error = await failsWith(() => readLastRelease(path), "JOURNAL_DAMAGED");
    assert.is(error.detail.reason, "size");
    await failsWith(() => openOutbox(path, small), "JOURNAL_DAMAGED");
    await failsWith(() => readLastRelease(dirname(path)), "JOURNAL_READ");
  }),
);

const range = (first: number, count: number) => Array.from({ length: count }, (_, at) => first + at);
const appendAll = (outbox: Outbox, first: number, count: number) =>
  range(first, count).map((sequence) => outbox.append(reading(sequence)));
const mayGroup = async () => true;
/** The format as the releases before groups know it. */
const WITHOUT_GROUPS = { ...OUTBOX_JOURNAL, kinds: ["boot", "entry", "release", "summary", "kept", "skip"] };

test(
  "the readings of an interval and the releases of the last one take one write, and survive a crash",
  withPath(async (path) => {
    const outbox = await openOutbox(path, { mayGroup });
    await Promise.all(appendAll(outbox, 1, 25));
    for (const sequence of range(1, 24)) await outbox.release({ ...taken(24), sequence });
    await Promise.all(appendAll(outbox, 26, 25));
    assert.is((await readJournal(path, OUTBOX_JOURNAL))?.records.length, 3);
    await copyFile(path, `${path}.crashed`);
    await outbox.release(taken(25));
    await outbox.close();
    assert.equal(await readLastRelease(path), taken(25));
    const restarted = await openOutbox(`${path}.crashed`);
    await restarted.close();
    assert.equal(
      restarted.pending(),
      range(25, 26).map((sequence) => reading(sequence)),
    );
    assert.equal([restarted.nextSequence(), restarted.lastRelease()], [51, taken(24)]);
    for (const closed of [path, `${path}.crashed`]) assert.ok(await readJournal(closed, WITHOUT_GROUPS));
  }),
);

test(
  "the releases of a catch-up take at most one write for each block, and a crash loses only those of the last",
  withPath(async (path) => {
    const outbox = await openOutbox(path, { mayGroup });
    for (const sequence of range(1, 120)) await outbox.append(reading(sequence));
    for (const block of range(1, 3))
      for (const sequence of range(40 * block - 39, 40)) await outbox.release({ ...taken(block), sequence });
    assert.is((await readJournal(path, OUTBOX_JOURNAL))?.records.length, 1 + 120 + 2);
    assert.is((await readLastRelease(path))?.height, 3);
    await outbox.close();
  }),
);

test(
  "closing stores the releases of one block that were held back",
  withPath(async (path) => {
    const outbox = await openOutbox(path, { mayGroup });
    for (const sequence of range(1, 3)) await outbox.append(reading(sequence));
    for (const sequence of range(1, 3)) await outbox.release({ ...taken(1), sequence });
    await outbox.close();
    assert.is((await readLastRelease(path))?.sequence, 3);
    assert.ok(await readJournal(path, WITHOUT_GROUPS));
  }),
);

test(
  "writes no group unless it may",
  withPath(async (path) => {
    const outbox = await openOutbox(path);
    await Promise.all(appendAll(outbox, 1, 3));
    for (const sequence of range(1, 3)) await outbox.release({ ...taken(1), sequence });
    await outbox.append(reading(4));
    assert.is((await readJournal(path, WITHOUT_GROUPS))?.records.length, 8);
    await outbox.close();
  }),
);

test(
  "groups pass through a small file, and one that is too long is stored as far as it fits",
  withPath(async (path) => {
    const outbox = await openOutbox(path, { ...small, maxPending: 10, mayGroup });
    for (let first = 1; first < 100; first += 10) {
      await Promise.all(appendAll(outbox, first, 10));
      for (const sequence of range(first, 10)) await outbox.release(taken(sequence));
    }
    const appended = appendAll(outbox, 101, 11);
    await failsWith(() => Promise.all(appended), "JOURNAL_FULL");
    await copyFile(path, `${path}.crashed`);
    const restarted = await openOutbox(`${path}.crashed`, small);
    await Promise.all([outbox.close(), restarted.close()]);
    assert.equal(sequences(restarted), range(101, 10));
  }),
);

for (const [limit, bytes] of [
  ["number", 200],
  ["size", 2_000],
] as const)
  test(
    `the count of free places is exact if the ${limit} of the readings is the limit`,
    withPath(async (path) => {
      const outbox = await openOutbox(path, { mayGroup: async () => true });
      await outbox.append(reading(1, bytes));
      const last = 1 + freePlaces(outbox.pending());
      for (let first = 2; first <= last; first += 25) {
        const batch = Array.from({ length: Math.min(25, last - first + 1) }, (_, at) => first + at);
        await Promise.all(batch.map((sequence) => outbox.append(reading(sequence, bytes))));
      }

      assert.is(freePlaces(outbox.pending()), 0);
      await failsWith(() => outbox.append(reading(last + 1, bytes)), "JOURNAL_FULL");
      await outbox.close();
    }),
  );

test.run();
