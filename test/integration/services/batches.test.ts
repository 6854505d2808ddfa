/** A running street takes a month's payments, or ten new homes, in one block. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { GRID_ADMIN, type TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { height } from "../../../agent/core/units.ts";
import { accepted } from "../../released/formats/vector.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { paymentsOf, signBatch } from "../../support/ledger/batchCases.ts";
import { enrolmentOf, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("batches in a running street");

async function submit(
  street: MemoryStreet,
  name: string,
  contents: readonly TransactionContent[],
  first = 1,
) {
  for (const signed of signBatch(street.context, contents, first))
    accepted(await street.gateway(name).agent.governance.take(signed));
}

/** Lists the blocks in which transactions of the GridAdmin took effect. */
async function batchesOf(street: MemoryStreet) {
  const { agent, power } = street.gateway("dep1");
  const { ledger } = await agent.status();
  const batches = [];
  for (let at = 1; at <= ledger.height; at += 1) {
    const { body } = accepted(readBlock((await power.modules.store.block(height(at)))!.block));
    const { length } = body.transactions.filter(
      ({ signed, refusal }) => signed.transaction.signer === GRID_ADMIN && refusal === null,
    );
    if (length > 0) batches.push({ at, length });
  }
  return batches;
}

test("after the upgrade from version 5, one block takes 200 payments that the DSO gets only by sync", async () => {
  let isGossipLost = false;
  const street = new MemoryStreet({
    gateways: 4,
    rules: 5,
    intervalMs: 300_000,
    wrapTransport: (_name, transport) =>
      wrappedTransport(transport, {
        publish: async (channel, bytes) =>
          isGossipLost && channel === "transactions" ? 0 : transport.publish(channel, bytes),
      }),
  });
  await street.start();
  await street.pass(3, {});
  await submit(street, "dep1", [{ kind: "rules", edition: 6, from: height(1) }]);
  await street.pass(2, {});
  await street.clock.advance(60_000);
  const { office, ledger } = await street.gateway("dep1").agent.status();
  isGossipLost = true;
  await submit(street, office?.dsoName === "dep1" ? "dep2" : "dep1", paymentsOf(street.context, 200), 2);
  await street.pass(2, {});
  assert.equal((await batchesOf(street)).slice(1), [{ at: ledger.height + 1, length: 200 }]);
  assert.is((await street.gateway("dep1").agent.status()).office?.dsoName, office?.dsoName);
  await street.stop();
});

test("ten homes are admitted by one block and trade two heights later, and only those online get a vote", async () => {
  const newcomers = Array.from({ length: 10 }, (_, index) => `dep${index + 3}`);
  const online = newcomers.slice(0, 3);
  const offline = newcomers.slice(3);
  const energies = { dep1: [900, 0], dep3: [0, 50], dep4: [0, 50], dep5: [0, 50] } as const;
  const street = new MemoryStreet({ gateways: 12, newcomers });
  await street.start(offline);
  await street.pass(3, energies);
  await submit(
    street,
    "dep1",
    newcomers.map((name) => ({
      kind: "roster",
      change: { kind: "admit", enrolment: enrolmentOf(name), isVoter: true },
    })),
  );
  await street.pass(3, energies);
  assert.match((await street.gateway("dep3").agent.status()).observesBecause ?? "", "waiting for its vote");
  await street.pass(10, energies);
  const { agent } = street.gateway("dep1");
  const [batch] = await batchesOf(street);
  assert.is(batch?.length, 10);
  const { members } = (await agent.intervals(height(batch!.at + 2)))![0]!;
  assert.is(members.length, 12);
  assert.equal(members.flatMap(({ name, boughtWh }) => (boughtWh === 50 ? name : [])).sort(), online);
  assert.is((await agent.status()).voters.total, 5);
  const { withoutVote } = await agent.governance.dso();
  assert.equal(
    withoutVote.map(({ name, because }) => `${name} ${because}`).sort(),
    offline.map((name) => `${name} waiting`).sort(),
  );
  await street.stop();
});

test.run();
