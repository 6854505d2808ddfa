/** At a start, the agent uses an intact vote journal. It replaces a missing or damaged one, and then abstains. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  createVoteJournal,
  voteJournalAtStart,
} from "../../../../agent/adapters/journal/voteJournalAtStart.ts";
import { height } from "../../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { JOURNAL_VOTERS, ownPrepare } from "../../../support/storage/journalVotes.ts";

const test = suite("vote journal at a start");

const withPath = (work: (path: string) => Promise<void>) => () =>
  withTemporaryDirectory((directory) => work(join(directory, "votes.journal")));

async function start(path: string) {
  const journal = await voteJournalAtStart(path);
  const found = {
    starts: journal.starts,
    abstention: journal.abstention()?.reason ?? null,
    votes: journal.votes().length,
    returnedAt: journal.returnedAt(),
  };
  await journal.close();
  return found;
}

test(
  "a journal that was created with the key counts a first start and allows voting",
  withPath(async (path) => {
    await createVoteJournal(path);
    assert.equal(await start(path), { starts: 1, abstention: null, votes: 0, returnedAt: null });
    assert.is((await start(path)).starts, 2);
  }),
);

test(
  "a journal that is missing beside a key makes the gateway abstain, also at later starts",
  withPath(async (path) => {
    const reason = "amnesia: there is a key, but no vote journal";
    assert.is((await start(path)).abstention, reason);
    assert.is((await start(path)).abstention, reason);
  }),
);

test(
  "the gateway still abstains if the creation of a new journal was interrupted",
  withPath(async (path) => {
    await createVoteJournal(`${path}.unfinished`);
    assert.is((await start(path)).abstention, "amnesia: there is a key, but no vote journal");
  }),
);

test(
  "a damaged journal is moved aside unchanged, and the new one abstains",
  withPath(async (path) => {
    await createVoteJournal(path);
    const journal = await voteJournalAtStart(path);
    await journal.append(ownPrepare(1, 0), JOURNAL_VOTERS);
    await journal.append(ownPrepare(2, 0), JOURNAL_VOTERS);
    await journal.close();
    const bytes = await readFile(path);
    const at = bytes.indexOf(Buffer.from("ed50a1c3", "hex"), 600) + 20;
    bytes[at] = (bytes[at] ?? 0) ^ 1;
    await writeFile(path, bytes);
    const found = await start(path);
    assert.match(found.abstention ?? "", /^amnesia: the vote journal is damaged/);
    assert.is(found.votes, 0);
    assert.equal(await readFile(`${path}.damaged`), bytes);
  }),
);

test(
  "after a return to a block it votes only above that block, and counts starts from the outbox",
  withPath(async (path) => {
    await start(path);
    const journal = await voteJournalAtStart(path);
    const refused = await journal.append(ownPrepare(8, 0), JOURNAL_VOTERS).catch((error: unknown) => error);
    assert.is((refused as { code: string }).code, "JOURNAL_SEQUENCE", "no vote while it abstains");
    await journal.resume(height(7), 9);
    const below = await journal.append(ownPrepare(7, 0), JOURNAL_VOTERS).catch((error: unknown) => error);
    assert.is((below as { code: string }).code, "JOURNAL_SEQUENCE");
    await journal.append(ownPrepare(8, 0), JOURNAL_VOTERS);
    await journal.close();
    assert.equal(await start(path), { starts: 10, abstention: null, votes: 1, returnedAt: 7 });
  }),
);

test.run();
