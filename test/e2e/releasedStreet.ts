/**
 * Tests that a street that an earlier release stored opens intact, gives the same answers as before, and continues to
 * agree on blocks. The gateways' clock starts soon after the newest stored block, however old that is. A stored genesis
 * fixes intervals of a few seconds, so that clock stops while a gateway computes.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { askSocket } from "../released/askSocket.ts";
import { notHeldByLedger } from "../released/heldAnswer.ts";
import { type Run, withProgram } from "../released/programProcess.ts";
import { type StoredGateway, startGateways, stopGateways, withClockOf } from "../released/storedGateway.ts";
import { QUESTIONS, type StoredStreet, unpackStreet } from "../released/storedStreet.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";

type MemberOfInterval = { readonly name: string; readonly missing: boolean };

/** A restarted street needs about four blocks, and a meter that misses its real timeout costs two more. */
const MAX_BLOCKS = 20;

/** The oldest and the newest stored street. */
export const OUTER_VERSIONS: readonly string[] = ["a8c1630", "0.6.0"];

/** Runs the tests on the streets of these releases. */
export function testStoredStreets(versions: readonly string[]): void {
  const released = suite("the street that a release left");
  released.before(buildProgram);
  for (const version of versions) {
    released(`answers as it did: ${version}`, () =>
      withTemporaryDirectory(async (directory) => {
        const street = await unpackStreet(version, directory);
        await withProgram((run) => answerAsBefore(street, run), PROGRAM);
      }),
    );

    released(`keeps agreeing, and new blocks hold readings of all its members: ${version}`, () =>
      withTemporaryDirectory(async (directory) => {
        const street = await unpackStreet(version, directory);
        console.log(`${version}: ${street.height} blocks before, ${await goOn(street)} after`);
      }),
    );
  }
  released.run();
}

/** Runs the street, and returns the height at which new blocks hold a measured reading of every member. */
async function goOn(street: StoredStreet): Promise<number> {
  const before = await withProgram((run) => storedBlocks(street, run), PROGRAM);
  const reached = await withClockOf(street, async (clock) => {
    const gateways = await startGateways(street, street.members, PROGRAM, { clock });
    try {
      const height = await heightWithAll(gateways, street.height + 1);
      const hashes = await Promise.all(gateways.map((gateway) => hashAt(gateway, height)));
      assert.is(new Set(hashes).size, 1, `one block at height ${height}: ${hashes.join(" ")}`);
      return height;
    } finally {
      await stopGateways(gateways);
    }
  });
  await withProgram(async (run) => {
    assert.equal(await storedBlocks(street, run), before, "the stored blocks are the same bytes");
    await areSound(street, reached, run);
  }, PROGRAM);
  return reached;
}

async function areSound({ members, directoryOf }: StoredStreet, reached: number, run: Run): Promise<void> {
  for (const member of members) {
    const { stdout, stderr } = await run(["ledger", "verify", "--data", directoryOf(member), "--json"]);
    const { ok, height, stateEqual } = JSON.parse(stdout || stderr);
    assert.ok(ok === true && stateEqual === true && height >= reached, stdout + stderr);
  }
}

async function answerAsBefore(street: StoredStreet, run: Run): Promise<void> {
  for (const member of street.members) {
    for (const [question, command] of Object.entries(QUESTIONS)) {
      const before = await street.expected(member, question);
      const answer = await run([...command, "--data", street.directoryOf(member), "--json"]);
      assert.is(answer.exit, 0, answer.stderr);
      assert.equal(
        notHeldByLedger(JSON.parse(before), JSON.parse(answer.stdout)),
        [],
        `${question} of ${member}`,
      );
    }
  }
}

/** Returns each member's blocks exactly as the release stored them. */
async function storedBlocks(street: StoredStreet, run: Run): Promise<readonly string[]> {
  const range = ["--from", "1", "--to", String(street.height), "--format", "cbor"];
  const found: string[] = [];
  for (const member of street.members) {
    const { exit, bytes, stderr } = await run([
      ...["ledger", "export", "--data", street.directoryOf(member)],
      ...range,
    ]);
    assert.is(exit, 0, stderr);
    assert.ok(bytes.length > 0);
    found.push(bytes);
  }
  return found;
}

/** Waits until new blocks hold a measured reading of each member. */
async function heightWithAll(gateways: readonly StoredGateway[], from: number): Promise<number> {
  const [witness] = gateways;
  const awaited = new Set(gateways.map(({ name }) => name));
  for (let height = from; ;) {
    for (const { name, process } of gateways) assert.ok(process.isRunning, `${name} runs`);
    const { status, body } = await askSocket(witness!.socket, `/api/v1/intervals/${height}`);
    if (status !== 200) {
      await sleep(200);
      continue;
    }
    const intervals: readonly { readonly members: readonly MemberOfInterval[] }[] = JSON.parse(body);
    for (const { name, missing } of intervals.flatMap(({ members }) => members))
      if (!missing) awaited.delete(name);
    if (awaited.size === 0) return height;
    console.log(`block ${height} is committed, and the test still waits for ${[...awaited].join(", ")}`);
    height += 1;
    assert.ok(height < from + MAX_BLOCKS, "a member has no measured reading");
  }
}

/** Waits until a gateway has the block of a height. */
async function hashAt({ socket }: StoredGateway, height: number): Promise<string> {
  for (;;) {
    const { status, body } = await askSocket(socket, `/api/v1/blocks/${height}`);
    if (status === 200) return JSON.parse(body).blockHash;
    await sleep(200);
  }
}
