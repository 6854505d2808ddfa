/** A gateway of a street of two loses its disk, and regains its vote from the other without a new epoch. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { emptyOutboxDisk } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk } from "../../support/fakes/memoryStore.ts";
import { HubWitness } from "../../support/streets/hubWitness.ts";
import { INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("a restore in a street of two");
const NAMES = ["dep1", "dep2"];

async function runningStreet() {
  const street = new MemoryStreet({ gateways: 2, termMax: 100 });
  const witness = new HubWitness(street);
  await street.start();
  await street.pass(3, {});
  return { street, witness };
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

async function assertContinues(street: MemoryStreet, witness: HubWitness, before: readonly unknown[]) {
  await street.pass(4, {});
  for (const { name, agent, faults } of street.gateways) {
    const { participation, observesCode } = await agent.status();
    assert.equal([participation, faults], ["voter", []], `${name} ${observesCode}`);
    assert.equal(chainOf(street, name).slice(0, before.length), before);
    assert.ok(chainOf(street, name).length >= before.length + 3, `${name} settles again`);
  }
  assert.equal(witness.contradictions, []);
  await street.stop();
}

// A block takes five votes. After the last, either gateway may have decided it alone.
for (const name of NAMES)
  for (const votes of [0, 1, 2, 3, 4, 5])
    test(`${name} fails after ${votes} votes for a block, and the street continues its chain`, async () => {
      const { street, witness } = await runningStreet();
      const awaited = votesCast(street) + votes;
      await street.clock.advance(INTERVAL_MS, () => votesCast(street) >= awaited);
      const before = replaceDisk(street, name);
      await street.pass(2, {});
      await street.restart(name);
      await assertContinues(street, witness, before);
    });

for (const name of NAMES)
  test(`a block that only the failed ${name} had decided is decided again`, async () => {
    const { street, witness } = await runningStreet();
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
    await assertContinues(street, witness, before);
  });

test("a power cut directly after the return makes it contradict no forgotten vote", async () => {
  const { street, witness } = await runningStreet();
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
  await assertContinues(street, witness, before);
});

test("two restored gateways do not start each other, and report that", async () => {
  const { street } = await runningStreet();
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
  const { street, witness } = await runningStreet();
  street.cutPower("dep2");
  const before = replaceDisk(street, "dep1");
  await street.pass(1, {});
  await street.restart("dep1");
  await street.clock.advance(80_000);
  const { health, observesCode } = await street.gateway("dep1").agent.status();
  assert.is(observesCode, "AMNESIA");
  assert.not.ok(health?.faults.some(({ code }) => code === "QUORUM_LOST"));
  await street.restart("dep2");
  await assertContinues(street, witness, before);
});

test.run();
