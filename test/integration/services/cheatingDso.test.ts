/** The demo's cheating DSO in a street of unchanged agents, on a fake clock. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { CheatingDso } from "../../../agent/demo/play/cheatingDso.ts";
import { publicKeyOf, signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { MemoryStreet, secretKeyOf } from "../../support/streets/memoryStreet.ts";

const ENERGIES = { dep1: [700, 200], dep2: [300, 400], dep3: [0, 350], dep4: [100, 100] } as const;
const test = suite("the demo's cheating DSO");

async function runningStreet() {
  const cheat = new CheatingDso(new MemoryStreet({ gateways: 4 }).context.roster.members.map(({ id }) => id));
  const street = new MemoryStreet({
    gateways: 4,
    wrapTransport: (name, transport, built) => {
      const key = secretKeyOf(name);
      const signer = { publicKey: publicKeyOf(key), sign: async (bytes) => signMessage(key, bytes) };
      return cheat.wrap(transport, { context: built.context, signer });
    },
  });
  await street.start();
  await street.pass(3, ENERGIES);
  return { street, cheat, status: (name = "dep1") => street.gateway(name).agent.status() };
}

test("every other gateway refuses the invented sale and recalls the DSO, and no ledger has that sale", async () => {
  const { street, cheat, status } = await runningStreet();

  // The second cheat is that of the DSO that the first recall has elected.
  for (const attempt of [1, 2]) {
    const cheater = (await status()).office!.dsoName;
    cheat.arm();
    await street.pass(2, ENERGIES);
    const forgery = cheat.take()!;
    assert.equal([street.context.roster.byId.get(forgery.from)?.name, forgery.wh], [cheater, 5_000n]);

    const { office, ledger } = await status();
    assert.is.not(office!.dsoName, cheater);
    assert.is(office!.mandate.kind, "recall");
    for (const { name, log, storeDisk } of street.gateways) {
      assert.is((await status(name)).ledger.head, ledger.head, name);
      const trades = storeDisk.blocks.flatMap(({ block }) =>
        readBlock(block).value.body.intervals.flatMap(({ outcome }) => outcome.trades),
      );
      assert.ok(trades.length > 0 && trades.every(({ wh }) => wh <= 350n), name);
      if (name === cheater) continue;

      const { fields } = log.events.findLast(({ event }) => event === "dso.recalled")!;
      assert.equal(
        [fields.height, fields.reason],
        [office!.sinceHeight, "invalid-proposal"],
        `${attempt} ${name}`,
      );
      assert.match(fields.detail, /^RECOMPUTED_OTHERWISE \(interval \d+: trades\)$/);
      assert.ok(
        log.events.some(
          ({ event, fields }) => event === "input.refused" && fields.code === "RECOMPUTED_OTHERWISE",
        ),
      );
    }
  }

  // A cheater is not accused of a double vote, and goes on voting.
  for (const { name, log } of street.gateways) {
    assert.not(
      log.events.some(({ event }) => event === "vote.equivocation"),
      name,
    );
    assert.is((await status(name)).participation, "voter", name);
  }
  await street.stop();
});

test("the status names every gateway that has confirmed the newest block, and no other", async () => {
  const { street, status } = await runningStreet();
  const confirmed = async () => [...(await status()).confirmedBy!].sort();
  assert.equal(
    await confirmed(),
    ["dep1", "dep2", "dep3", "dep4"],
    "more than the quorum of the certificate",
  );

  street.cutPower("dep4");
  await street.pass(3, ENERGIES);
  assert.equal(await confirmed(), ["dep1", "dep2", "dep3"]);

  street.cutPower("dep1");
  await street.restart("dep1");
  assert.equal(await confirmed(), ["dep1", "dep2", "dep3"], "the certificate is known after a restart");
  await street.stop();
});

test.run();
