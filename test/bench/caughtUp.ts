/** A gateway with an empty disk fetches a chain. It uses the real services, signatures and LevelDB in one process. */

import { openStore } from "../../agent/adapters/store/levelStore.ts";
import type { LedgerContext } from "../../agent/core/ledger/state/context.ts";
import { publicKeyOf, signMessage } from "../../agent/core/signature.ts";
import type { LedgerStore } from "../../agent/ports/ledgerStore.ts";
import { openChain } from "../../agent/services/ledger/ledgerOpening.ts";
import { memberOfKey } from "../../agent/services/ownMember.ts";
import { type StartedAgent, startAgent } from "../../agent/services/startAgent.ts";
import { liveClock } from "../support/base/liveClock.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { counterMeter } from "../support/fakes/counterMeter.ts";
import { eventLog } from "../support/fakes/eventLog.ts";
import { FakeClock } from "../support/fakes/fakeClock.ts";
import { memoryFrames } from "../support/fakes/memoryFrames.ts";
import { emptyOutboxDisk, memoryOutbox } from "../support/fakes/memoryOutbox.ts";
import { memoryStore, type StoreDisk } from "../support/fakes/memoryStore.ts";
import { MemoryHub } from "../support/fakes/memoryTransport.ts";
import { memoryVoteJournal } from "../support/fakes/memoryVoteJournal.ts";
import { secretKeyOf } from "../support/streets/memoryStreet.ts";
import { timeOf } from "./targets/computed/cpuTime.ts";
import { asGateway } from "./targets/computed/signedChain.ts";

export const MONTH_OF_QUARTERS = 31 * 96;
const LIMIT_MS = 1_800_000;

/** Returns the time of the catch-up, including the serving gateways' work, and the time to open the ledger again. */
export function caughtUp(context: LedgerContext, disk: StoreDisk, blocksBeforeSnapshot: number) {
  return withTemporaryDirectory(async (directory) => {
    const hub = new MemoryHub(liveClock);
    const [taker, ...others] = context.roster.members;
    const store = await openStore(directory);
    const running: StartedAgent[] = [];
    for (const { name } of others.slice(0, 3))
      running.push(await started(context, hub, name, memoryStore(disk), Infinity));
    const took = await timeOf(async () => {
      const agent = await started(asGateway(context), hub, taker!.name, store, blocksBeforeSnapshot);
      running.unshift(agent);
      await until("caught up", () => agent.ledger.state.height >= disk.blocks.length, LIMIT_MS);
    });
    for (const { stop } of running) await stop();
    await store.close();
    const again = await openStore(directory);
    const opening = await timeOf(() => openChain({ context, store: again }));
    await again.close();
    return { ...took, openingMs: opening.cpuMs };
  });
}

function started(
  context: LedgerContext,
  hub: MemoryHub,
  name: string,
  store: LedgerStore,
  blocksBeforeSnapshot: number,
) {
  const secretKey = secretKeyOf(name);
  const meter = counterMeter(new FakeClock(), "generation");
  const onFault = (error: unknown) => {
    throw error;
  };
  const self = memberOfKey(context, publicKeyOf(secretKey));
  const roster = context.roster.members.flatMap(({ id, peerId }) => (id === self.id ? [] : [peerId]));
  return startAgent({
    version: "0.0.0",
    context,
    self,
    meters: [{ role: "generation", definition: "counter", unitId: 1, meter }],
    clock: liveClock,
    signer: { publicKey: publicKeyOf(secretKey), sign: async (message) => signMessage(secretKey, message) },
    voteJournal: memoryVoteJournal(),
    // The gateway has run before and has lost its votes. It therefore does not vote, and only the catch-up is measured.
    outbox: memoryOutbox({ ...emptyOutboxDisk(), boot: 1 }),
    transactionOutbox: memoryOutbox(),
    store,
    ledgersMovedAside: 0,
    frames: memoryFrames(),
    disk: { status: async () => ({ freeBytes: 1e12, isWritable: true }), freeUpSpace: async () => 0 },
    failedRuns: 0,
    transport: hub.join({ peerId: self.peerId, roster, onFault }),
    random: Math.random,
    actuators: [],
    drawNonce: () => new Uint8Array(32),
    logger: eventLog(),
    blocksBeforeSnapshot,
    onFault,
    onRenew: () => {},
  });
}
