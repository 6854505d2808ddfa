import { type FileHandle, mkdir, open, readFile, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { JournalFile, openJournal } from "../../../../agent/adapters/journal/journalFile.ts";
import {
  decodeJournal,
  encodeHeader,
  HEADER_BYTES,
  SECTOR_BYTES,
} from "../../../../agent/adapters/journal/journalFormat.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { journalBytes } from "../../../support/storage/journalBytes.ts";

const OPTIONS = { format: "test", capacityBytes: 4_096 };
const text = (value: string) => new TextEncoder().encode(value);
const shown = (records: readonly { readonly number: number; readonly payload: Uint8Array }[]) =>
  records.map(({ number, payload }) => `${number} ${Buffer.from(payload).toString()}`);

const test = suite("journalFile");

const withPath = (use: (path: string) => Promise<void>) => () =>
  withTemporaryDirectory((directory) => use(join(directory, "deeper", "votes.journal")));

async function holds(path: string): Promise<readonly string[]> {
  const { journal, records, damage } = await openJournal(path, OPTIONS);
  await journal.close();
  assert.is(damage, null);
  return shown(records);
}

test(
  "a new journal is distinguished from an existing one",
  withPath(async (path) => {
    const first = await openJournal(path, OPTIONS);
    await first.journal.close();
    const second = await openJournal(path, OPTIONS);
    await second.journal.close();
    assert.equal([first.isNew, second.isNew], [true, false]);
    assert.equal([first.damage, second.damage], [null, null]);
  }),
);

test(
  "has its full size from the start, and only its owner can read it",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    const before = await stat(path);
    await journal.append(text("one"));
    const after = await stat(path);
    await journal.close();
    assert.equal([before.size, after.size, after.mode & 0o777], [4_096, 4_096, 0o600]);
    assert.is(before.blocks, after.blocks);
  }),
);

test(
  "acknowledged records survive a reopening, and their numbering continues",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    assert.is(await journal.append(text("one")), 1);
    await journal.close();
    const again = await openJournal(path, OPTIONS);
    assert.is(await again.journal.append(text("two")), 2);
    await again.journal.close();
    assert.equal(await holds(path), ["1 one", "2 two"]);
  }),
);

test(
  "an unfinished last record is gone and the next takes its place",
  withPath(async (path) => {
    const { file, offsets } = journalBytes("test", 4_096, [text("one"), text("a much longer second record")]);
    file.fill(0, offsets[1]! + 30);
    await mkdir(join(path, ".."));
    await writeFile(path, file);
    assert.equal(await holds(path), ["1 one"]);
    const { journal } = await openJournal(path, OPTIONS);
    await journal.append(text("2"));
    await journal.close();
    assert.equal(await holds(path), ["1 one", "2 2"]);
  }),
);

test(
  "the remains of an unfinished record are never mistaken for a lost record",
  withPath(async (path) => {
    const { file, offsets } = journalBytes("test", 4_096, [text("one"), new Uint8Array(1_400).fill(7)]);
    file.fill(0, offsets[1], 512);
    await mkdir(join(path, ".."));
    await writeFile(path, file);
    const { journal } = await openJournal(path, OPTIONS);
    await journal.append(new Uint8Array(500).fill(8));
    await journal.close();
    assert.is((await holds(path)).length, 2);
  }),
);

test(
  "fills to the last byte, then is full, and stays readable",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    await journal.append(new Uint8Array(4_096 - HEADER_BYTES - 24 - 25).fill(1));
    assert.equal([journal.fits(1), journal.fits(2)], [true, false]);
    await failsWith(() => journal.append(text("xx")), "JOURNAL_FULL");
    await journal.append(text("x"));
    await failsWith(() => journal.append(text("")), "JOURNAL_FULL");
    await journal.close();
    assert.is((await holds(path)).length, 2);
  }),
);

test(
  "a rewrite keeps the given records, and the numbering continues",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    for (const payload of ["one", "two", "three"]) await journal.append(text(payload));
    await journal.rewrite([text("three")]);
    await journal.append(text("four"));
    await journal.close();
    assert.equal(await holds(path), ["4 three", "5 four"]);
    assert.is((await stat(path)).size, 4_096);
  }),
);

test(
  "a rewrite that does not fit changes nothing",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    await journal.append(text("one"));
    await failsWith(() => journal.rewrite([new Uint8Array(4_096)]), "JOURNAL_FULL");
    await journal.append(text("two"));
    await journal.close();
    assert.equal(await holds(path), ["1 one", "2 two"]);
  }),
);

test(
  "what a rewrite left half done is overwritten by the next",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    await journal.append(text("one"));
    await writeFile(`${path}.new`, Buffer.alloc(10_000, 7));
    await journal.rewrite([text("kept")]);
    await journal.close();
    assert.equal(await holds(path), ["2 kept"]);
  }),
);

test(
  "keeps the size it was made with until it is rewritten",
  withPath(async (path) => {
    await (await openJournal(path, OPTIONS)).journal.close();
    const larger = { format: "test", capacityBytes: 16_384 };
    const { journal, damage } = await openJournal(path, larger);
    assert.is(damage, null);
    assert.is(journal.fits(5_000), false);
    await journal.rewrite([]);
    assert.is(journal.fits(5_000), true);
    await journal.close();
    assert.is((await stat(path)).size, 16_384);
  }),
);

test(
  "damage is reported with the intact records, and nothing is appended until a rewrite",
  withPath(async (path) => {
    const { file, offsets } = journalBytes("test", 4_096, ["one", "two", "three"].map(text));
    file[offsets[1]! + 22]! ^= 4;
    await mkdir(join(path, ".."));
    await writeFile(path, file);
    const { journal, records, damage } = await openJournal(path, OPTIONS);
    assert.equal(damage, { reason: "record", offset: offsets[1], afterRecord: 1 });
    assert.equal(shown(records), ["1 one", "3 three"]);
    await failsWith(() => journal.append(text("four")), "JOURNAL_DAMAGED");
    assert.ok(file.equals(await readFile(path)));
    await journal.rewrite([text("anew")]);
    await journal.append(text("on"));
    await journal.close();
    assert.equal(await holds(path), ["4 anew", "5 on"]);
  }),
);

test(
  "a truncated file is damaged",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    await journal.append(text("one"));
    await journal.close();
    await truncate(path, 3_000);
    const { journal: short, damage } = await openJournal(path, OPTIONS);
    await short.close();
    assert.is(damage?.reason, "size");
  }),
);

test(
  "a disk that refuses is a write error, and nothing is appended after it",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    await mkdir(`${path}.new`);
    await failsWith(() => journal.rewrite([]), "JOURNAL_WRITE");
    await failsWith(() => journal.append(text("one")), "JOURNAL_WRITE");
    await journal.close();
    await failsWith(() => openJournal(join(path, "below-a-file"), OPTIONS), "JOURNAL_WRITE");
  }),
);

/** Runs `use` with fdatasync replaced; the real one is handed to the replacement. */
async function withDatasync(
  replacement: (real: () => Promise<void>) => Promise<void>,
  use: () => Promise<void>,
): Promise<void> {
  const handle = await open("/dev/null");
  const prototype: { datasync(): Promise<void> } = Object.getPrototypeOf(handle);
  await handle.close();
  const { datasync } = prototype;
  prototype.datasync = function (this: unknown) {
    return replacement(() => datasync.call(this));
  };
  try {
    await use();
  } finally {
    prototype.datasync = datasync;
  }
}

test(
  "an append returns only when its bytes are written and synced",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    const steps: string[] = [];
    const sync = async (real: () => Promise<void>) => {
      steps.push((await readFile(path)).includes("payload") ? "synced with payload" : "synced without");
      await real();
      steps.push("durable");
    };
    await withDatasync(sync, async () => {
      await journal.append(text("payload"));
      steps.push("returned");
    });
    await journal.close();
    assert.equal(steps, ["synced with payload", "durable", "returned"]);
  }),
);

test(
  "opening syncs the records before it returns them",
  withPath(async (path) => {
    await (await openJournal(path, OPTIONS)).journal.close();
    let syncs = 0;
    const sync = (real: () => Promise<void>) => {
      syncs += 1;
      return real();
    };
    await withDatasync(sync, async () => {
      await (await openJournal(path, OPTIONS)).journal.close();
    });
    assert.is(syncs, 1);
  }),
);

test(
  "a sync that failed once is never trusted again",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    const refuse = async () => {
      throw Object.assign(new Error("EIO: i/o error, fdatasync"), { code: "EIO" });
    };
    await withDatasync(refuse, async () => {
      const error = await failsWith(() => journal.append(text("one")), "JOURNAL_WRITE");
      assert.is(error.detail.errno, "EIO");
    });
    await failsWith(() => journal.append(text("two")), "JOURNAL_WRITE");
    await failsWith(() => journal.rewrite([]), "JOURNAL_WRITE");
    await journal.close();
  }),
);

test(
  "refuses writes after it is closed, and can be closed twice",
  withPath(async (path) => {
    const { journal } = await openJournal(path, OPTIONS);
    await journal.close();
    await journal.close();
    await failsWith(() => journal.append(text("one")), "JOURNAL_CLOSED");
    await failsWith(() => journal.rewrite([]), "JOURNAL_CLOSED");
  }),
);

test("two records that share a sync never count as damage, wherever they lie and whichever sector is lost", async () => {
  let shared = 0;
  for (let fill = 0; fill < SECTOR_BYTES; fill += 1) {
    const written = Buffer.concat([encodeHeader("test", 4_096, 1)], 4_096);
    let durable = Buffer.from(written);
    let syncs = 0;
    const file = {
      write: async (bytes: Buffer, _: number, __: number, at: number) => ({
        bytesWritten: bytes.copy(written, at),
      }),
      datasync: async () => {
        for (let lost = 0; lost < 3 * SECTOR_BYTES; lost += SECTOR_BYTES) {
          const cut = Buffer.from(written);
          durable.copy(cut, lost, lost, lost + SECTOR_BYTES);
          assert.is(decodeJournal(cut, "test").damage, null);
        }
        [durable, syncs] = [Buffer.from(written), syncs + 1];
      },
    } as unknown as FileHandle;
    const journal = new JournalFile("", OPTIONS, {
      ...OPTIONS,
      file,
      endOffset: HEADER_BYTES,
      nextNumber: 1,
      damage: null,
    });
    await journal.append(text("f".repeat(fill)));
    assert.is(await journal.append(text("r".repeat(200)), text("e".repeat(50))), 3);
    if (syncs === 2) shared += 1;
  }
  assert.is(shared, SECTOR_BYTES - (50 + 24));
});

test.run();
