/**
 * Builds a street of real agents in one process, with a fake clock and network. One gateway, called `patient`, stores
 * its data in real files as the product does. That gateway is finally stopped with a vote outstanding. The others are
 * then too few to make a block, but can still serve the chain.
 */

import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import { DAY_MS, height as heightOf } from "../../../agent/core/units.ts";
import { type GatewayPlace, gatewayConfig, layOutStreet } from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET } from "../../../agent/demo/street/street.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import type { AgentModules } from "../../../agent/services/agentModules.ts";
import { memberOfKey } from "../../../agent/services/ownMember.ts";
import { type StartedAgent, startAgent } from "../../../agent/services/startAgent.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { counterMeter } from "../../support/fakes/counterMeter.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { memoryFrames } from "../../support/fakes/memoryFrames.ts";
import { emptyOutboxDisk, memoryOutbox } from "../../support/fakes/memoryOutbox.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { MemoryHub } from "../../support/fakes/memoryTransport.ts";
import { memoryVoteJournal } from "../../support/fakes/memoryVoteJournal.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { rememberedVerify } from "../../support/ledger/rememberedVerify.ts";
import { openGatewayDisk } from "../../support/storage/gatewayDisk.ts";
import { DEPENDENCIES } from "../chaos/simulatedMeters.ts";
import { contextOf } from "../powercut/powercutStreet.ts";
import { keepTotals } from "./dailyTotals.ts";

/** Five of the seven members run, so they have a quorum only with the gateway under test. */
const MEMBERS = 7;
const RUNNING = 5;
const INTERVAL_SECONDS = 5;
/**
 * The number of intervals before and after the gateway under test restarts, so that its ledger has tables and a log.
 */
const INTERVALS = 20;
/** The fake clock advances by `STEP_MS` at a time, and then waits `LOOK_MS` of real time for the disk. */
const STEP_MS = 100;
const LOOK_MS = 1;

type Run = { readonly agent: StartedAgent; readonly closers: (() => Promise<void>)[] };

/** The street begins a minute before midnight UTC, so that the gateway under test has the totals of one day. */
function untilStreetBeginsMs(): number {
  return 2 * DAY_MS - (Date.now() % DAY_MS) - 60_000;
}

/** A street with a finished chain. */
export class BuiltStreet {
  readonly clock: FakeClock;
  readonly hub: MemoryHub;
  readonly context: LedgerContext;
  /** The data directory of the gateway under test, as it was when the gateway stopped. */
  readonly directory: string;
  readonly patient: RosterMember;
  /** The agreed blocks in order of height, starting at 1. */
  chain: readonly StoredBlock[] = [];
  readonly #places: readonly GatewayPlace[];
  readonly #runs = new Map<string, Run>();
  #isSealed = false;

  private constructor(context: LedgerContext, places: readonly GatewayPlace[], startMs: number) {
    this.context = context;
    this.#places = places;
    this.clock = new FakeClock(startMs);
    this.hub = new MemoryHub(this.clock);
    const [first] = places;
    const patient = context.roster.members.find(({ name }) => name === first?.household.name);
    if (first === undefined || patient === undefined) throw new Error("nobody was laid out");
    this.directory = first.directory;
    this.patient = patient;
  }

  /**
   * Builds the street in an empty directory, and stops the gateway under test. `seed` determines the plan and genesis.
   */
  static async build(dataDir: string, seed: string): Promise<BuiltStreet> {
    const wanted = {
      gateways: MEMBERS,
      intervalSeconds: INTERVAL_SECONDS,
      seed,
      mode: "islanded",
      plan: DEFAULT_STREET,
      dataDir,
    } as const;
    const { places, firstIntervalAtMs } = await layOutStreet(wanted, DEPENDENCIES, untilStreetBeginsMs());
    for (const place of places)
      await writeFile(
        join(place.directory, CONFIG_FILE_NAME),
        renderConfig(gatewayConfig(place, "/dev/null")),
      );
    const [first] = places;
    if (first === undefined) throw new Error("nobody was laid out");
    const context = await contextOf(first, rememberedVerify(nodeVerifier().verify));
    const street = new BuiltStreet(context, places, firstIntervalAtMs - 1_000);
    await street.#grow();
    return street;
  }

  /** Lets fake time pass while the real disk keeps up. */
  async pass(durationMs: number, isDone: () => boolean = () => false): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs && !isDone(); passedMs += STEP_MS) {
      await this.clock.advance(STEP_MS);
      await pause(LOOK_MS);
    }
  }

  /** Stops all running agents. */
  async close(): Promise<void> {
    for (const name of [...this.#runs.keys()]) await this.#stop(name);
  }

  async #grow(): Promise<void> {
    const running = this.#places.slice(0, RUNNING);
    for (const place of running) await this.#start(place);
    await this.pass(INTERVALS * INTERVAL_SECONDS * 1_000);
    await this.#stop(this.patient.name);
    await this.#start(running[0] as GatewayPlace);
    await this.pass(INTERVALS * INTERVAL_SECONDS * 1_000);
    // From here on, the votes of the gateway under test cannot complete a quorum.
    await this.#stop(running.at(-1)?.household.name ?? "");
    await this.pass(2 * INTERVAL_SECONDS * 1_000);
    await this.#stop(this.patient.name);
    this.#isSealed = true;
    this.hub.dropWhere(({ from, channel }) => from === this.patient.peerId && channel === "votes");
    this.chain = await this.#chain();
  }

  async #chain(): Promise<readonly StoredBlock[]> {
    const [witness] = this.#runs.values();
    const chain: StoredBlock[] = [];
    for (let at = 1; witness !== undefined; at += 1) {
      const stored = await witness.agent.view.block(heightOf(at));
      if (stored === null) break;
      chain.push(stored);
    }
    if (chain.length < INTERVALS) throw new Error(`only ${chain.length} blocks were built`);
    return chain;
  }

  async #stop(name: string): Promise<void> {
    const run = this.#runs.get(name);
    this.#runs.delete(name);
    await run?.agent.stop();
    await pause(LOOK_MS);
    for (const close of [...(run?.closers ?? [])].reverse()) await close();
  }

  async #start(place: GatewayPlace): Promise<void> {
    const { name } = place.household;
    const closers: (() => Promise<void>)[] = [];
    const keys = await loadKeys(join(place.directory, "keys"));
    const disk =
      name === this.patient.name
        ? await openGatewayDisk(place.directory, closers)
        : {
            store: memoryStore(),
            voteJournal: memoryVoteJournal(),
            outbox: memoryOutbox(emptyOutboxDisk()),
            transactionOutbox: memoryOutbox(emptyOutboxDisk()),
            ledgersMovedAside: 0,
            frames: memoryFrames(),
            disk: {
              status: async () => ({ freeBytes: 2 ** 40, isWritable: true }),
              freeUpSpace: async () => 0,
            },
          };
    const agent = await startAgent({
      version: "0.0.0",
      context: this.context,
      self: memberOfKey(this.context, openSigner(keys.ledger).publicKey),
      meters: this.#meters(place),
      clock: this.clock,
      signer: openSigner(keys.ledger),
      ...disk,
      failedRuns: 0,
      onRenew: () => {
        throw new Error("nothing refuses a write here");
      },
      transport: this.#transport(name),
      random: seededRandom(this.#places.indexOf(place)),
      actuators: [],
      drawNonce: () => Uint8Array.from(randomBytes(32)),
      logger: eventLog(),
      onFault: (error) => {
        throw error;
      },
    });
    if (name === this.patient.name) {
      const modules = {
        ...disk,
        context: this.context,
        self: this.patient,
        clock: this.clock,
        logger: eventLog(),
      };
      closers.push(keepTotals(place.directory, agent, modules).stop);
      // The audit's first step would come after two hours.
      disk.store.noteAudited(agent.ledger.state.height);
    }
    this.#runs.set(name, { agent, closers });
  }

  /**
   * Once the street is built, the others drop all votes of the gateway under test, so each of its runs starts from the
   * same history.
   */
  #transport(name: string): AgentModules["transport"] {
    const peerIdOf = new Map(this.context.roster.members.map((member) => [member.name, member.peerId]));
    const peerId = peerIdOf.get(name) ?? "";
    const roster = [...peerIdOf.values()].filter((other) => other !== peerId);
    const transport = this.hub.join({ peerId, roster, onFault: (error) => Promise.reject(error) });
    return wrappedTransport(transport, {
      peers: () => transport.peers().filter((peer) => !this.#isSealed || peer.peerId !== this.patient.peerId),
    });
  }

  #meters({ household }: GatewayPlace): AgentModules["meters"] {
    return household.meters.map(({ role, definition, unitId }) => {
      const meter = counterMeter(this.clock, role as "generation" | "consumption");
      meter.add(100 * unitId);
      return { role, definition, unitId, meter };
    });
  }
}
