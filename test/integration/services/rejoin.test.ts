/**
 * A gateway that may have forgotten its votes follows the chain and asks to vote again. It then votes above the block
 * that holds its request.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("rejoining after amnesia");

/** Starts a street, lets one gateway lose its vote journal in a power cut, and starts it again. */
async function afterLoss(names: readonly string[], gateways = 4): Promise<MemoryStreet> {
  const street = new MemoryStreet({ gateways, termMax: 100 });
  await street.start();
  await street.pass(3, {});
  for (const name of names) {
    street.cutPower(name);
    Object.assign(street.gateway(name).voteDisk, {
      starts: 0,
      votes: [],
      abstention: null,
      returnedAt: null,
    });
  }
  await street.pass(1, {});
  for (const name of names) await street.restart(name);
  return street;
}

const participation = async (street: MemoryStreet, name: string) =>
  (await street.gateway(name).agent.status()).participation;

test("it observes until a block holds its request, and votes from the height above on", async () => {
  const street = await afterLoss(["dep2"]);
  const { voteDisk, agent } = street.gateway("dep2");
  assert.is((await agent.status()).observesCode, "AMNESIA");
  const writtenBefore = voteDisk.written.length;
  await street.pass(4, {});
  assert.is(await participation(street, "dep2"), "voter");
  const returnedAt = voteDisk.returnedAt ?? assert.unreachable("never returned");
  const since = voteDisk.written.slice(writtenBefore).map(({ message }) => message.height);
  assert.ok(since.length > 0, "votes again");
  assert.ok(
    since.every((height) => height > Number(returnedAt)),
    `${since} above ${returnedAt}`,
  );
  await street.stop();
});

test("it still votes after the next restart", async () => {
  const street = await afterLoss(["dep2"]);
  await street.pass(4, {});
  street.cutPower("dep2");
  await street.pass(1, {});
  await street.restart("dep2");
  assert.is(await participation(street, "dep2"), "voter");
  await street.pass(2, {});
  assert.is(await participation(street, "dep2"), "voter");
  await street.stop();
});

test("a request from an earlier run does not restore its vote, because only this run's nonce counts", async () => {
  const street = await afterLoss(["dep2"]);
  const { voteDisk } = street.gateway("dep2");
  // The gateway has sent its request, but loses power before a block holds it. The request stays in the others' pools.
  await street.clock.advance(400);
  street.cutPower("dep2");
  await street.pass(2, {});
  await street.restart("dep2");
  assert.is(await participation(street, "dep2"), "observer");
  await street.pass(4, {});
  assert.is(await participation(street, "dep2"), "voter");
  assert.ok(voteDisk.returnedAt !== null);
  await street.stop();
});

test("two of four that lost their votes cannot rejoin automatically, and keep metering", async () => {
  const street = await afterLoss(["dep2", "dep3"]);
  await street.pass(6, {});
  for (const name of ["dep2", "dep3"]) assert.is(await participation(street, name), "observer");
  assert.ok(street.gateway("dep2").outboxDisk.pending.size >= 5);
  await street.stop();
});

test("one of three regains its vote only from both others", async () => {
  const street = await afterLoss([], 3);
  for (const name of ["dep2", "dep3"]) street.cutPower(name);
  street.gateway("dep2").voteDisk.abstention = { code: "AMNESIA", reason: "restored" };
  await street.pass(1, {});
  await street.restart("dep2");
  await street.pass(4, {});
  assert.is(await participation(street, "dep2"), "observer");
  await street.restart("dep3");
  await street.pass(4, {});
  assert.is(await participation(street, "dep2"), "voter");
  await street.stop();
});

test("a gateway whose key is used elsewhere does not rejoin", async () => {
  const street = await afterLoss([]);
  street.cutPower("dep2");
  street.gateway("dep2").voteDisk.abstention = { code: "KEY_CLONED", reason: "seen" };
  await street.restart("dep2");
  await street.pass(4, {});
  assert.is(await participation(street, "dep2"), "observer");
  await street.stop();
});

test("only a gateway without neighbours regains its vote by the user's confirmation", async () => {
  for (const [gateways, role] of [
    [1, "voter"],
    [2, "observer"],
  ] as const) {
    const street = await afterLoss(["dep1", "dep2"].slice(0, gateways), gateways);
    await street.pass(1, {});
    assert.is(await participation(street, "dep1"), "observer");
    await street.gateway("dep1").agent.continueAlone();
    await street.restart("dep1");
    assert.is(await participation(street, "dep1"), role);
    await street.stop();
  }
});

test.run();
