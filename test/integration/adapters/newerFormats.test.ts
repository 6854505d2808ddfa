/** A release that finds data from a newer release reports that it needs an update, and changes no file. */
import { spawnSync } from "node:child_process";
import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { crc32 } from "node:zlib";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openOutbox } from "../../../agent/adapters/journal/fileOutbox.ts";
import { openJournal } from "../../../agent/adapters/journal/journalFile.ts";
import { voteJournalAtStart } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { NEWEST_FORMAT, writeFormatFile } from "../../../agent/adapters/store/ledgerFormat.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { encode } from "../../../agent/core/codec.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { closeAll } from "../../../agent/services/base/closers.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { SOUND_CONFIG, writeConfig } from "../../support/commands/cliWorld.ts";
import { openGatewayDisk } from "../../support/storage/gatewayDisk.ts";
import { stateAfter, storedBlock } from "../../support/storage/storedBlocks.ts";

const MAIN = fileURLToPath(new URL("../../../agent/main.ts", import.meta.url));

/** Runs a test on the data directory of a gateway that has committed a block. */
const withData = (use: (data: string) => Promise<void>) => () =>
  withTemporaryDirectory(async (data) => {
    await writeConfig(data, SOUND_CONFIG.replaceAll("sdm", "eastron-sdm"));
    const closers: (() => Promise<void>)[] = [];
    const { store } = await openGatewayDisk(data, closers);
    await store.commit(storedBlock(1), stateAfter(1));
    await closeAll(closers);
    await use(data);
  });

async function filesOf(data: string): Promise<readonly string[]> {
  const describe = async (name: string) => {
    const found = await stat(join(data, name));
    return `${name} ${found.mtimeMs} ${found.isFile() ? crc32(await readFile(join(data, name))) : ""}`;
  };
  return Promise.all([".", ...(await readdir(data, { recursive: true }))].sort().map(describe));
}

async function refusesUntouched(data: string, code: string, open: () => Promise<unknown>): Promise<void> {
  const before = await filesOf(data);
  await failsWith(open, code);
  assert.equal(await filesOf(data), before);
}

async function addUnknownRecord(path: string, format: string): Promise<void> {
  const { journal } = await openJournal(path, { format, capacityBytes: 0 });
  await journal.append(encode(["note-of-0.2", 1]));
  await journal.close();
}

async function requireNewerRules(ledger: string): Promise<void> {
  const store = await openStore(ledger);
  await store.requireProtocolVersion(NEWEST_PROTOCOL_VERSION + 1);
  await store.close();
}

const test = suite("newer formats");

test(
  "a vote journal with a record of an unknown kind is not treated as damaged",
  withData(async (data) => {
    const path = join(data, "votes.journal");
    await addUnknownRecord(path, "votes");
    await refusesUntouched(data, "JOURNAL_FORMAT", () => voteJournalAtStart(path));
  }),
);

test(
  "a later revision in a journal's header is refused; with a wrong checksum it is damage",
  withData(async (data) => {
    const path = join(data, "outbox.journal");
    const file = await readFile(path);
    file.writeUInt32BE(1, 40);
    await writeFile(path, file);
    await failsWith(() => openOutbox(path), "JOURNAL_DAMAGED");
    file.writeUInt32BE(crc32(file.subarray(0, 60)), 60);
    await writeFile(path, file);
    await refusesUntouched(data, "JOURNAL_FORMAT", () => openOutbox(path));
  }),
);

test(
  "a ledger with a newer protocol version or format is not opened",
  withData(async (data) => {
    const ledger = join(data, "ledger");
    await requireNewerRules(ledger);
    await refusesUntouched(data, "STORE_FORMAT", () => openStore(ledger));
    await writeFormatFile(ledger, { version: NEWEST_FORMAT + 1, rules: 0 });
    await refusesUntouched(data, "STORE_FORMAT", () => openStore(ledger));
  }),
);

test(
  "if the format marker is damaged, the format is read from the database",
  withData(async (data) => {
    const ledger = join(data, "ledger");
    await writeFile(join(ledger, "FORMAT"), "\x09".repeat(13));
    await requireNewerRules(ledger);
    await writeFile(join(ledger, "FORMAT"), "");
    await failsWith(() => openStore(ledger), "STORE_FORMAT");
  }),
);

test(
  "edso start looks at the journal that it opens last before it opens anything",
  withData(async (data) => {
    await addUnknownRecord(join(data, "transactions.journal"), "outbox");
    const before = await filesOf(data);
    const run = spawnSync(process.execPath, ["--import", "tsx", MAIN, "start", "--data", data], {
      encoding: "utf8",
    });
    assert.is(run.status, 65, run.stderr);
    assert.match(run.stderr, "this gateway needs an update");
    assert.equal(await filesOf(data), before);
  }),
);

test.run();
