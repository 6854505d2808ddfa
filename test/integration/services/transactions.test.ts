/**
 * Transactions are stored durably, gossiped, pulled and settled exactly once, despite power cuts and network faults.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { height } from "../../../agent/core/units.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("transactions of a street");

async function settled(street: MemoryStreet, name: string): Promise<readonly string[]> {
  const { agent } = street.gateway(name);
  const { ledger } = await agent.status();
  const lines: string[] = [];
  for (let at = 1; at <= ledger.height; at += 1) {
    const stored = await agent.block(height(at));
    const read = readBlock(stored!.block);
    if (read.kind !== "accept") throw new Error(read.code);
    for (const { signed, refusal } of read.value.body.transactions) {
      const { signer, sequence, content } = signed.transaction;
      const own = street.context.roster.members.find((member) => member.id === signer)?.name ?? signer;
      lines.push(`${own} ${sequence} ${content.kind} ${refusal ?? "settled"}`);
    }
  }
  return lines;
}

test("a ballot is in one block everywhere, and leaves the outbox with it", async () => {
  const street = new MemoryStreet({ gateways: 4, termMax: 100 });
  await street.start();
  await street.pass(2, {});
  await street.gateway("dep2").agent.governance.castBallot("dep3");
  assert.is(street.gateway("dep2").transactionDisk.pending.size, 1);
  await street.pass(3, {});
  for (const { name } of street.gateways)
    assert.equal(await settled(street, name), ["dep2 1 ballot settled"], name);
  assert.is(street.gateway("dep2").transactionDisk.pending.size, 0);
  await street.stop();
});

test("a transaction that was durable before a power cut is offered again, and settled once", async () => {
  const street = new MemoryStreet({ gateways: 4, termMax: 100 });
  await street.start();
  await street.pass(2, {});
  for (const name of ["dep1", "dep3", "dep4"]) street.hub.cut("dep2", name);
  await street.gateway("dep2").agent.governance.castBallot("dep3");
  street.cutPower("dep2");
  await street.pass(2, {});
  assert.equal(await settled(street, "dep1"), []);
  street.hub.heal();
  await street.restart("dep2");
  await street.pass(4, {});
  assert.equal(await settled(street, "dep1"), ["dep2 1 ballot settled"]);
  assert.is(street.gateway("dep2").transactionDisk.pending.size, 0);
  await street.stop();
});

test("two concurrent submissions get two sequence numbers, and the number of waiting ones is limited", async () => {
  const street = new MemoryStreet({ gateways: 4, termMax: 100 });
  await street.start();
  await street.pass(1, {});
  const { agent } = street.gateway("dep1");
  const ballots = ["dep1", "dep2", "dep3", "dep4"].map((name) => agent.governance.castBallot(name));
  const sequences = (await Promise.all(ballots)).map((ballot) => ballot?.sequence);
  assert.equal(sequences, [1, 2, 3, 4]);
  const fifth = await agent.governance.castBallot(null).catch((error: unknown) => error);
  assert.is((fifth as { code: string }).code, "TRANSACTIONS_WAITING");
  await street.pass(3, {});
  assert.is((await settled(street, "dep4")).length, 4);
  await agent.governance.castBallot(null);
  await street.pass(2, {});
  assert.is((await settled(street, "dep4")).at(-1), "dep1 5 ballot settled");
  await street.stop();
});

test("every gateway casts one ballot in a term, and the owner's ballot replaces the automatic one", async () => {
  const street = new MemoryStreet({ gateways: 4, termMax: 8 });
  await street.start();
  await street.pass(3, {});
  await street.gateway("dep4").agent.governance.castBallot("dep4");
  await street.pass(5, {});
  const lines = await settled(street, "dep1");
  assert.equal([...lines].sort(), [
    "dep1 1 ballot settled",
    "dep2 1 ballot settled",
    "dep3 1 ballot settled",
    "dep4 1 ballot settled",
  ]);
  await street.stop();
});

test.run();
