/** A gateway of a street of two loses its disk, and regains its vote from the other without a new epoch. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { digestOf } from "../../../agent/core/consensus/message.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { readWire } from "../../../agent/core/wire/envelope.ts";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk } from "../../support/fakes/memoryStore.ts";
import type { Hop } from "../../support/fakes/memoryTransport.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { enrolmentOf, INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("a restore in a street of two");
const NAMES = ["dep1", "dep2"];

async function runningStreet() {
  const street = new MemoryStreet({ gateways: 2, termMax: 100 });
  await street.start();
  await street.pass(3, {});
  return street;
}

/** Leaves a gateway with what a small backup restores, and returns the blocks that its old disk had. */
function replaceDisk(street: MemoryStreet, name: string) {
  const { outboxDisk, transactionDisk, storeDisk, voteDisk } = street.gateway(name);
  const blocks = chainOf(street, name);
  street.cutPower(name);
  for (const disk of [outboxDisk, transactionDisk]) Object.assign(disk, emptyOutboxDisk());
  Object.assign(storeDisk, emptyStoreDisk());
  const abstention = { code: "AMNESIA", reason: "restored" };
  Object.assign(voteDisk, { starts: 0, votes: [], held: null, abstention, returnedAt: null });
  return blocks;
}

const chainOf = (street: MemoryStreet, name: string) =>
  street.gateway(name).storeDisk.blocks.map(({ blockHash }) => blockHash);

const votesCast = (street: MemoryStreet) =>
  street.gateways.reduce((sum, { voteDisk }) => sum + voteDisk.written.length, 0);

/** Lists the places at which a gateway has signed two different votes, on its old disk or its new one. */
function contradictions(street: MemoryStreet) {
  return street.gateways.flatMap(({ name, voteDisk }) => {
    const digests = new Map<string, string>();
    return voteDisk.written.flatMap(({ message }) => {
      const place = `${name} ${message.kind} ${message.height} ${message.round}`;
      const first = digests.get(place) ?? digestOf(message);
      digests.set(place, first);
      return first === digestOf(message) ? [] : place;
    });
  });
}

function isCommitAt({ context }: MemoryStreet, { channel, bytes }: Hop, height: number): boolean {
  if (channel !== "votes") return false;
  const read = readWire(channel, bytes, context.roster.chainId, () => context.voters.voters);
  if (read.kind !== "accept" || read.value.kind !== "vote") return false;
  return read.value.message.kind === "commit" && read.value.message.height === height;
}

const hasSigned = (street: MemoryStreet, name: string, height: number, kind?: string) =>
  street
    .gateway(name)
    .voteDisk.written.some(
      ({ message }) => message.height === height && message.kind === (kind ?? message.kind),
    );

async function assertContinues(street: MemoryStreet, before: readonly unknown[]) {
  await street.pass(4, {});
  for (const { name, agent, faults } of street.gateways) {
    const { participation, observesCode } = await agent.status();
    assert.equal([participation, faults], ["voter", []], `${name} ${observesCode}`);
    assert.equal(chainOf(street, name).slice(0, before.length), before);
    assert.ok(chainOf(street, name).length >= before.length + 3, `${name} settles again`);
  }
  assert.equal(contradictions(street), []);
  await street.stop();
}

// A block takes five votes. After the last, either gateway may have decided it alone.
for (const name of NAMES)
  for (const votes of [0, 1, 2, 3, 4, 5])
    test(`${name} fails after ${votes} votes for a block, and the street continues its chain`, async () => {
      const street = await runningStreet();
      const awaited = votesCast(street) + votes;
      await street.clock.advance(INTERVAL_MS, () => votesCast(street) >= awaited);
      const before = replaceDisk(street, name);
      await street.pass(2, {});
      await street.restart(name);
      await assertContinues(street, before);
    });

for (const name of NAMES)
  test(`a block that only the failed ${name} had decided is decided again`, async () => {
    const street = await runningStreet();
    const { storeDisk, voteDisk } = street.gateway(name);
    const height = storeDisk.blocks.length + 1;
    const hasCommitted = () =>
      voteDisk.written.some(({ message }) => message.kind === "commit" && message.height === height);
    let isLost = true;
    street.hub.dropWhere(({ from }) => isLost && from === name && hasCommitted());
    await street.clock.advance(INTERVAL_MS, () => storeDisk.blocks.length === height);
    const before = replaceDisk(street, name);
    await street.pass(2, {});
    assert.equal(
      [before.length, Math.max(...NAMES.map((one) => chainOf(street, one).length))],
      [height, height - 1],
    );
    isLost = false;
    await street.restart(name);
    await assertContinues(street, before);
  });

for (const name of NAMES)
  test(`${name} contradicts no vote that it cast above a block which it had decided alone`, async () => {
    const street = await runningStreet();
    // One block settles only 96 intervals, so the next height begins at once.
    street.hub.cut("dep1", "dep2");
    await street.pass(100, {});
    const height = chainOf(street, name).length + 1;
    street.hub.dropWhere((hop) => hop.from === name && isCommitAt(street, hop, height));
    street.hub.heal();
    await street.clock.advance(120_000, () => hasSigned(street, name, height + 1));
    await street.clock.advance(5);
    const before = replaceDisk(street, name);
    street.hub.dropWhere(() => false);
    await street.pass(2, {});
    await street.restart(name);
    await street.pass(4, {});
    await assertContinues(street, before);
  });

test("it does not return at the last height of two voters, above which a third may have continued", async () => {
  const street = new MemoryStreet({ gateways: 3, newcomers: ["dep3"], termMax: 100 });
  await street.start();
  await street.pass(3, {});
  const change = { kind: "admit", enrolment: enrolmentOf("dep3"), isVoter: true } as const;
  const admission = { signer: GRID_ADMIN, sequence: 1, content: { kind: "roster", change } } as const;
  await street.gateway("dep1").agent.governance.take(signTransaction(street.context, admission), "taken");
  const lastOfTwo = 6;
  street.hub.dropWhere((hop) => hop.to === "dep2" && isCommitAt(street, hop, lastOfTwo));
  await street.clock.advance(20 * INTERVAL_MS, () => hasSigned(street, "dep2", lastOfTwo, "commit"));
  await street.clock.advance(3);
  street.cutPower("dep2");
  street.hub.dropWhere(() => false);
  await street.pass(4, {});
  assert.equal(
    [chainOf(street, "dep2").length, hasSigned(street, "dep3", lastOfTwo + 1)],
    [lastOfTwo - 1, true],
  );
  street.cutPower("dep3");
  const before = replaceDisk(street, "dep1");
  await street.pass(1, {});
  for (const name of NAMES) await street.restart(name);
  await street.pass(6, {});
  assert.is((await street.gateway("dep1").agent.status()).observesCode, "AMNESIA");
  await street.restart("dep3");
  await street.pass(4, {});
  await assertContinues(street, before);
});

test("it stores no vote while its disk is too full", async () => {
  const street = await runningStreet();
  replaceDisk(street, "dep1");
  street.gateway("dep1").space.freeBytes = 1_000;
  await street.pass(1, {});
  await street.restart("dep1");
  await street.pass(4, {});
  assert.equal(street.gateway("dep1").voteDisk.votes, []);
  await street.stop();
});

test("a power cut directly after the return makes it contradict no forgotten vote", async () => {
  const street = await runningStreet();
  const awaited = votesCast(street) + 3;
  await street.clock.advance(INTERVAL_MS, () => votesCast(street) >= awaited);
  const before = replaceDisk(street, "dep1");
  await street.pass(2, {});
  await street.restart("dep1");
  const { voteDisk } = street.gateway("dep1");
  await street.clock.advance(3 * INTERVAL_MS, () => voteDisk.returnedAt !== null);
  street.cutPower("dep1");
  await street.pass(1, {});
  await street.restart("dep1");
  await assertContinues(street, before);
});

test("two restored gateways do not start each other, and report that", async () => {
  const street = await runningStreet();
  for (const name of NAMES) replaceDisk(street, name);
  await street.pass(1, {});
  const before = votesCast(street);
  for (const name of NAMES) await street.restart(name);
  await street.clock.advance(80_000);
  assert.is(votesCast(street), before);
  const { health } = await street.gateway("dep1").agent.status();
  assert.ok(health?.faults.some(({ code }) => code === "QUORUM_LOST"));
  await street.stop();
});

test("it waits while the other gateway is off, without asking for a recovery", async () => {
  const street = await runningStreet();
  street.cutPower("dep2");
  const before = replaceDisk(street, "dep1");
  await street.pass(1, {});
  await street.restart("dep1");
  await street.clock.advance(80_000);
  const { health, observesCode } = await street.gateway("dep1").agent.status();
  assert.is(observesCode, "AMNESIA");
  assert.not.ok(health?.faults.some(({ code }) => code === "QUORUM_LOST"));
  await street.restart("dep2");
  await assertContinues(street, before);
});

test.run();
