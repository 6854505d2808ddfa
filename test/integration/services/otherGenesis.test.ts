/**
 * A gateway refuses another genesis before it touches its ledger, and has lost nothing once its own genesis is back.
 */
import { rename } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { genesisSignBytes } from "../../../agent/core/membership/genesis.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { LevelStreet } from "../../support/streets/levelGateway.ts";
import { INTERVAL_MS, secretKeyOf } from "../../support/streets/memoryStreet.ts";

const test = suite("a genesis that is not this gateway's");

/** Returns the genesis that a GridAdmin would sign for the same households after changing the mode. */
function secondGenesis({ street }: LevelStreet) {
  const body = { ...street.genesis.body, mode: "grid-tied" as const };
  const signature = signMessage(secretKeyOf("grid-admin"), genesisSignBytes(body));
  return ledgerContext({ body, signature }, nodeVerifier().verify);
}

const statusOf = async ({ gateway }: LevelStreet) => gateway.agent.status();

/** A street of one that has run for five intervals and is stopped. */
async function withStopped(use: (level: LevelStreet, height: number) => Promise<void>): Promise<void> {
  await withTemporaryDirectory(async (parent) => {
    const level = new LevelStreet(parent, { gateways: 1 });
    const runs = await level.begin();
    await level.pass(6 * INTERVAL_MS);
    const { height } = (await statusOf(level)).ledger;
    assert.ok(height >= 3);
    await runs.stop();
    await use(level, height);
  });
}

test("is refused, and its ledger stays where it is", () =>
  withStopped(async (level, height) => {
    const own = level.street.context;
    level.street.context = secondGenesis(level);
    await failsWith(() => level.begin(), "EPOCH_OTHER_GENESIS");
    assert.equal(await level.aside(), []);
    level.street.context = own;
    const runs = await level.begin();
    const { ledger, participation } = await statusOf(level);
    assert.is(ledger.height, height);
    assert.is(participation, "voter");
    await runs.stop();
  }));

test("empties no ledger permanently, because one that was moved aside for it is restored", () =>
  withStopped(async (level, height) => {
    await rename(level.directory, `${level.directory}.damaged-20261126T104820Z`);
    const runs = await level.begin();
    const { ledger, participation } = await statusOf(level);
    assert.is(ledger.height, height);
    assert.is(participation, "voter");
    assert.equal(await level.aside(), []);
    await level.pass(2 * INTERVAL_MS);
    assert.ok((await statusOf(level)).ledger.height > height, "the street goes on");
    await runs.stop();
  }));

test.run();
