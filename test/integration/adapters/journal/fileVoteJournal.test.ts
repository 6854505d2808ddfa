/** Tests a vote journal whose file is full, torn, damaged or missing. */
import { open, readFile, rm, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openVoteJournal } from "../../../../agent/adapters/journal/fileVoteJournal.ts";
import {
  encodeHeader,
  encodeRecord,
  HEADER_BYTES,
} from "../../../../agent/adapters/journal/journalFormat.ts";
import { encode } from "../../../../agent/core/codec.ts";
import { encodeOwnVote } from "../../../../agent/core/consensus/ownVoteCodec.ts";
import type { VoteJournal } from "../../../../agent/ports/voteJournal.ts";
import { failsWith } from "../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import {
  ELECTORS,
  JOURNAL_VOTERS,
  ownCommit,
  ownPrepare,
  ownProposal,
  ownRoundChange,
} from "../../../support/storage/journalVotes.ts";

const CAPACITY_BYTES = 32_768;
const test = suite("vote journal file");

const opened = (path: string): Promise<VoteJournal> =>
  openVoteJournal(path, { capacityBytes: CAPACITY_BYTES });

/** Opens the journal, runs `work` and closes the journal. */
async function use<T>(path: string, work: (journal: VoteJournal) => T | Promise<T>): Promise<T> {
  const journal = await opened(path);
  try {
    return await work(journal);
  } finally {
    await journal.close();
  }
}

const withJournalPath = (work: (path: string) => Promise<void>) => () =>
  withTemporaryDirectory((directory) => work(join(directory, "votes.journal")));

/** Writes a PREPARE and a COMMIT for height 1, and returns the file with the offset of its last record. */
async function written(path: string): Promise<{ bytes: Buffer; lastOffset: number; endOffset: number }> {
  await use(path, async (journal) => {
    await journal.append(ownPrepare(1, 0), JOURNAL_VOTERS);
    await journal.append(ownCommit(1, 0), JOURNAL_VOTERS);
  });
  const bytes = await readFile(path);
  let endOffset = bytes.length;
  while (bytes[endOffset - 1] === 0) endOffset -= 1;
  return { bytes, lastOffset: bytes.lastIndexOf(Buffer.from("ed50a1c3", "hex")), endOffset };
}

test(
  "is rewritten when full, and keeps only the last height's votes, the starts and the reasons to abstain",
  withJournalPath(async (path) => {
    const sizes = new Set<number>();
    await use(path, async (journal) => {
      for (let height = 1; height <= 200; height += 1) {
        await journal.append(ownProposal(height), JOURNAL_VOTERS);
        await journal.append(ownPrepare(height, 0), JOURNAL_VOTERS);
        await journal.append(ownCommit(height, 0, "a", 1_000), JOURNAL_VOTERS);
        sizes.add((await stat(path)).size);
      }
      await journal.abstain({ code: "KEY_CLONED", reason: "key cloned" });
    });
    assert.equal([...sizes], [CAPACITY_BYTES]);
    await use(path, (journal) => {
      assert.is(journal.damage, null);
      assert.is(journal.starts, 2);
      assert.is(journal.abstention()?.code, "KEY_CLONED");
      assert.equal(journal.votes(), [ownProposal(200), ownPrepare(200, 0), ownCommit(200, 0, "a", 1_000)]);
    });
  }),
);

test(
  "holds a height with a thousand rounds, and what was prepared in the first round",
  withJournalPath(async (path) => {
    await use(path, async (journal) => {
      await journal.append(ownCommit(1, 0, "a", 4_000), JOURNAL_VOTERS);
      for (let round = 1; round <= 1_000; round += 1)
        await journal.append(ownRoundChange(1, round), JOURNAL_VOTERS);
    });
    await use(path, (journal) => {
      assert.equal(journal.votes()[0], ownCommit(1, 0, "a", 4_000));
      assert.is(journal.votes().at(-1)?.message.round, 1_000);
      assert.is(journal.votes().length, 9);
    });
  }),
);

test(
  "refuses a record that does not fit, and keeps its content",
  withJournalPath(async (path) => {
    await use(path, async (journal) => {
      await journal.append(ownPrepare(1, 0), JOURNAL_VOTERS);
      await failsWith(
        () => journal.append(ownCommit(1, 0, "a", CAPACITY_BYTES), JOURNAL_VOTERS),
        "JOURNAL_FULL",
      );
      assert.equal(journal.votes(), [ownPrepare(1, 0)]);
    });
    await use(path, (journal) => assert.equal(journal.votes(), [ownPrepare(1, 0)]));
  }),
);

test(
  "drops a torn last record and stays intact, because that vote was never acknowledged or sent",
  withJournalPath(async (path) => {
    const { bytes, lastOffset, endOffset } = await written(path);
    // An interrupted `fdatasync` can leave any prefix of the record, followed by the previous zeros.
    for (let cut = lastOffset; cut < endOffset; cut += 1) {
      const torn = Buffer.from(bytes);
      torn.fill(0, cut);
      await writeFile(path, torn);
      await use(path, (journal) => {
        assert.is(journal.damage, null, `cut at ${cut}`);
        assert.equal(journal.votes(), [ownPrepare(1, 0)]);
      });
    }
  }),
);

test(
  "reports damage if any byte of an earlier record is altered, refuses votes, and stays unchanged",
  withJournalPath(async (path) => {
    const { bytes, lastOffset } = await written(path);
    for (let at = HEADER_BYTES; at < lastOffset; at += 1) {
      const altered = Buffer.from(bytes);
      altered[at] = (altered[at] ?? 0) ^ 0x10;
      await writeFile(path, altered);
      await use(path, async (journal) => {
        assert.is(journal.damage, "record damaged", `byte ${at}`);
        assert.is(journal.starts, 0);
        assert.equal(journal.votes(), []);
      });
    }
    await use(path, async (journal) => {
      await failsWith(() => journal.append(ownPrepare(9, 0), JOURNAL_VOTERS), "JOURNAL_DAMAGED");
      await failsWith(() => journal.abstain({ code: "AMNESIA", reason: "" }), "JOURNAL_DAMAGED");
    });
    const after = await readFile(path);
    assert.is(after.filter((byte, at) => byte !== bytes[at]).length, 1);
  }),
);

test(
  "is damaged if it is truncated, empty or of another format",
  withJournalPath(async (path) => {
    const { bytes } = await written(path);
    await truncate(path, CAPACITY_BYTES / 2);
    assert.is(await use(path, (journal) => journal.damage), "size damaged");
    await truncate(path, 0);
    assert.is(await use(path, (journal) => journal.damage), "header damaged");
    const renamed = Buffer.from(bytes);
    encodeHeader("outbox", CAPACITY_BYTES, 1).copy(renamed);
    await writeFile(path, renamed);
    assert.is(await use(path, (journal) => journal.damage), "header damaged");
  }),
);

test(
  "is damaged if its intact records do not follow from each other",
  withJournalPath(async (path) => {
    const vote = (one: ReturnType<typeof ownPrepare>) =>
      encode(["vote", encodeOwnVote(one, ELECTORS), [...JOURNAL_VOTERS]]);
    const stories: readonly (readonly Uint8Array[])[] = [
      [encode(["start", 2])],
      [encode(["start", 1]), vote(ownPrepare(2, 0)), vote(ownPrepare(1, 0))],
      [encode(["start", 1]), vote(ownPrepare(1, 0)), vote(ownPrepare(1, 0, "b"))],
      [encode(["start", 1]), vote({ ...ownCommit(1, 0), basis: null })],
      [encode(["start", 1]), encode(["summary", 1, null, []])],
      [encode(["start", 1]), encode(["vote", Uint8Array.of(1), null])],
    ];
    for (const payloads of stories) {
      const file = Buffer.alloc(CAPACITY_BYTES);
      const records = payloads.map((payload, index) => encodeRecord({ number: index + 1, payload }));
      Buffer.concat([encodeHeader("votes", CAPACITY_BYTES, 1), ...records]).copy(file);
      await writeFile(path, file);
      assert.is(await use(path, (journal) => journal.damage), "content damaged");
    }
  }),
);

test(
  "counts a first start after its file is removed, which only the outbox and ledger can contradict",
  withJournalPath(async (path) => {
    await written(path);
    await rm(path);
    assert.is(await use(path, (journal) => journal.starts), 1);
  }),
);

test(
  "is readable by its owner alone",
  withJournalPath(async (path) => {
    await written(path);
    const file = await open(path);
    assert.is((await file.stat()).mode & 0o777, 0o600);
    await file.close();
  }),
);

test("erases the blocks of pruned heights, but keeps the last votes and the block of an undecided height", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "votes.journal");
    const names = ["the seventh block", "the eighth block"];
    const inFile = async () => {
      const bytes = await readFile(path);
      return names.map((name) => bytes.includes(name));
    };
    const last = ownCommit(8, 0, names[1]);
    await use(path, async (journal) => {
      for (const vote of [ownCommit(7, 0, names[0]), ownProposal(8, names[1]), last])
        await journal.append(vote, JOURNAL_VOTERS);
      await journal.forgetBlocksBelow(7);
    });
    assert.equal(await inFile(), [true, true]);

    await use(path, (journal) => journal.forgetBlocksBelow(8));
    assert.equal(await inFile(), [false, true]);

    await use(path, (journal) => journal.forgetBlocksBelow(9));
    assert.equal(await inFile(), [false, false]);
    await use(path, async (journal) => {
      const { ino } = await stat(path);
      await journal.forgetBlocksBelow(10);
      assert.equal([journal.votes().at(-1), (await stat(path)).ino], [{ ...last, basis: null }, ino]);
      await failsWith(() => journal.append(ownCommit(8, 0, "another"), JOURNAL_VOTERS), "JOURNAL_SEQUENCE");
    });
  }));

test.run();
