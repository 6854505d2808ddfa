/** A broken gateway is restored from its backup, with its key but without its votes. It casts no vote twice. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { voteJournalAtStart } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import type { CliDependencies } from "../../../agent/cli/shared/dependencies.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { hashBytes, hashOf } from "../../../agent/core/hash.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { edso, SOUND_CONFIG, writeConfig } from "../../support/commands/cliWorld.ts";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk } from "../../support/fakes/memoryStore.ts";
import { publicKeyOf } from "../../support/ledger/fixtureSignatures.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";
import { HubWitness } from "../../support/streets/hubWitness.ts";
import { MemoryStreet, secretKeyOf } from "../../support/streets/memoryStreet.ts";

const PASSPHRASE = "correct horse battery staple";
const test = suite("a gateway restored from its backup");

/** Writes the gateway's data directory from the street's keys and genesis. */
async function writeGateway(street: MemoryStreet, name: string, directory: string): Promise<void> {
  await writeConfig(directory, SOUND_CONFIG.replace("dep1", name));
  await writeFile(join(directory, "genesis.cbor"), encodeGenesis(street.genesis));
  await mkdir(join(directory, "keys"), { mode: 0o700 });
  const other = (use: string) => hashBytes(hashOf(new TextEncoder().encode(`${use} of ${name}`)));
  const secrets = { ledger: secretKeyOf(name), transport: other("transport"), records: other("records") };
  for (const [use, secret] of Object.entries(secrets))
    await writeFile(join(directory, "keys", `${use}.key`), `${toHex(secret)}\n`, { mode: 0o600 });
}

/** Starts a gateway on a new disk that has nothing but what was restored. */
async function startRestored(street: MemoryStreet, name: string, directory: string): Promise<void> {
  const { publicKey } = await REAL_DISK.loadIdentity(join(directory, "keys"));
  assert.equal(publicKey, publicKeyOf(secretKeyOf(name)));
  const journal = await voteJournalAtStart(join(directory, "votes.journal"));
  const { outboxDisk, transactionDisk, storeDisk, voteDisk } = street.gateway(name);
  for (const disk of [outboxDisk, transactionDisk]) Object.assign(disk, emptyOutboxDisk());
  Object.assign(storeDisk, emptyStoreDisk());
  // Opening it once more counts the start that the real one has counted.
  const starts = journal.starts - 1;
  Object.assign(voteDisk, {
    starts,
    votes: journal.votes(),
    abstention: journal.abstention(),
    returnedAt: null,
  });
  await journal.close();
  await street.restart(name);
}

/** Backs dep2 up, lets its device break while the street goes on, and starts it again from the backup. */
async function streetAfterRestore(createVoteJournal: CliDependencies["createVoteJournal"]) {
  const street = new MemoryStreet({ gateways: 4, termMax: 100 });
  const witness = new HubWitness(street);
  await street.start();
  await street.pass(3, {});
  await withTemporaryDirectory(async (root) => {
    const data = join(root, "dep2");
    const file = join(root, "dep2.backup");
    const restored = join(root, "new");
    await writeGateway(street, "dep2", data);
    const given = { ...REAL_DISK, createVoteJournal, answers: PASSPHRASE };
    const made = await edso(["backup", "--data", data, "--out", file], given);
    assert.is(made.exit, 0, made.error);
    await street.pass(2, {});
    street.cutPower("dep2");
    await street.pass(1, {});
    const back = await edso(["restore", file, "--data", restored], given);
    assert.is(back.exit, 0, back.error);
    await startRestored(street, "dep2", restored);
  });
  return { street, witness, dep2: street.gateway("dep2") };
}

test("observes, regains its vote automatically, and has cast no vote twice", async () => {
  const { street, witness, dep2 } = await streetAfterRestore(REAL_DISK.createVoteJournal);
  const before = dep2.voteDisk.written.length;
  assert.is((await dep2.agent.status()).observesCode, "AMNESIA");
  await street.pass(5, {});
  assert.is((await dep2.agent.status()).participation, "voter");
  const returnedAt = Number(dep2.voteDisk.returnedAt ?? assert.unreachable("never returned"));
  const heights = dep2.voteDisk.written.slice(before).map(({ message }) => Number(message.height));
  assert.ok(heights.length > 0, "votes again");
  assert.ok(Math.min(...heights) > returnedAt, `${heights} above ${returnedAt}`);
  assert.equal(witness.contradictions, []);
  for (const { name, faults } of street.gateways) assert.equal(faults, [], name);
  await street.stop();
});

test("planted: with the journal of a new key it would vote at once", async () => {
  const asNew = (directory: string) => REAL_DISK.createVoteJournal(directory, "new");
  const { street, dep2 } = await streetAfterRestore(asNew);
  const { observesCode } = await dep2.agent.status();
  assert.is.not(observesCode, "AMNESIA");
  await street.stop();
});

test.run();
