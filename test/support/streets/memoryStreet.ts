/**
 * A street of real agents in one process, with the real services, core and signatures. Gossip and disks are in memory.
 * The test moves the clock and sets the meters' counters.
 */

import type { AgentView } from "../../../agent/api/agentView.ts";
import { hashBytes, hashOf } from "../../../agent/core/hash.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import {
  type Enrolment,
  type EnrolmentBody,
  enrolmentSignBytes,
} from "../../../agent/core/membership/enrolment.ts";
import { type Genesis, type GenesisBody, genesisSignBytes } from "../../../agent/core/membership/genesis.ts";
import type { SignedPolicy } from "../../../agent/core/membership/policy.ts";
import { intervalAt, laterInterval } from "../../../agent/core/metering/interval.ts";
import { type IntervalIndex, unixMs } from "../../../agent/core/units.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import type { Signer } from "../../../agent/ports/signer.ts";
import type { Transport } from "../../../agent/ports/transport.ts";
import type { VoteJournal } from "../../../agent/ports/voteJournal.ts";
import type { AgentModules } from "../../../agent/services/agentModules.ts";
import { peerTime } from "../../../agent/services/metering/peerTime.ts";
import { BLOCKS_BEFORE_SNAPSHOT } from "../../../agent/services/network/sync.ts";
import { memberOfKey } from "../../../agent/services/ownMember.ts";
import { type Outboxes, outboxesInEpoch } from "../../../agent/services/pools/outboxInEpoch.ts";
import { type StartedAgent, startAgent } from "../../../agent/services/startAgent.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { type CounterMeter, counterMeter } from "../fakes/counterMeter.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { FakeClock } from "../fakes/fakeClock.ts";
import { type MemoryFrames, memoryFrames } from "../fakes/memoryFrames.ts";
import { emptyOutboxDisk, memoryOutbox } from "../fakes/memoryOutbox.ts";
import { emptyStoreDisk, memoryStore } from "../fakes/memoryStore.ts";
import { MemoryHub } from "../fakes/memoryTransport.ts";
import { emptyVoteJournalDisk, memoryVoteJournal } from "../fakes/memoryVoteJournal.ts";
import { type Power, powered } from "../fakes/poweredModules.ts";
import { publicKeyOf, signMessage, verifyOnce } from "../ledger/fixtureSignatures.ts";

/** The length of an interval in the tests. It is 5 s, as in the demo. */
export const INTERVAL_MS = 5_000;

/** One gateway of the street. */
export type StreetGateway = {
  readonly name: string;
  readonly secretKey: Uint8Array;
  readonly generation: CounterMeter;
  readonly consumption: CounterMeter;
  /** What the local API of the current run would serve. Each start replaces it. */
  agent: AgentView;
  /** Ends the current run, and does nothing if there is none. */
  stop: StartedAgent["stop"];
  power: Power;
  readonly log: ReturnType<typeof eventLog>;
  readonly outboxDisk: ReturnType<typeof emptyOutboxDisk>;
  readonly transactionDisk: ReturnType<typeof emptyOutboxDisk>;
  readonly storeDisk: ReturnType<typeof emptyStoreDisk>;
  readonly frames: MemoryFrames;
  readonly voteDisk: ReturnType<typeof emptyVoteJournalDisk>;
  readonly space: { freeBytes: number; isWritable: boolean };
  /** The number of runs that asked to be restarted. */
  renewals: number;
  readonly faults: unknown[];
  /** The number of starts so far, from which the next nonce is derived. */
  runs: number;
};

/** What a gateway keeps when its power is cut: its meters and its disks. */
type Lasting = Omit<StreetGateway, "agent" | "stop" | "power">;

/**
 * The settings of a street. With `wrapTransport` a test puts a malicious transport between an agent and the hub. With
 * `wrapJournal` it observes an agent's vote journal or makes it fail. Both are called again at every restart.
 */
export type StreetOptions = {
  readonly gateways: number;
  readonly mode?: "islanded" | "grid-tied";
  readonly termMax?: number;
  /** The protocol version of the genesis. The default is the newest. */
  readonly rules?: number;
  /** Returns how a gateway's release differs from the current one. It is called again at every restart. */
  readonly release?: (name: string) => Pick<AgentModules, "newestProtocolVersion" | "isUpdateProved">;
  /** Returns the policies of the genesis, given its first interval. By default there are none. */
  readonly policiesFrom?: (firstInterval: IntervalIndex) => readonly SignedPolicy[];
  readonly amendGenesis?: (body: GenesisBody) => Partial<GenesisBody>;
  /** This is called again at every restart. */
  readonly moreModules?: (
    name: string,
  ) => Pick<
    AgentModules,
    | "profile"
    | "admission"
    | "baselineStore"
    | "undatedSampleStore"
    | "meterRecordStore"
    | "mismatchReportStore"
    | "openRecords"
    | "agePerBlock"
    | "clockNotes"
    | "priceQueue"
    | "priceSource"
    | "secondPriceSource"
    | "surplusConsent"
    | "region"
    | "uploadNoticeStore"
    | "changeStore"
    | "treasury"
    | "openCopies"
    | "recoveryHost"
    | "unknownCallers"
    | "neighboursNote"
  >;
  /** Replaces {@link enrolmentOf}. The hub knows a gateway by the PeerId in its enrolment. */
  readonly enrolment?: (name: string) => Enrolment;
  /** Gateways that are not in the genesis. */
  readonly newcomers?: readonly string[];
  /** The length of an interval. If it is set, the meters run at the pace of real ones. */
  readonly intervalMs?: number;
  /** Gateways that were started on their data directory before. */
  readonly startedBefore?: readonly string[];
  /** Gateways without a time server, which take the time from the others. */
  readonly withoutNtp?: readonly string[];
  /** How far each wall clock is ahead of the street's. A test may change the values while it runs. */
  readonly clockAheadMs?: Readonly<Record<string, number>>;
  readonly wrapTransport?: (name: string, transport: Transport, street: MemoryStreet) => Transport;
  readonly wrapJournal?: (name: string, journal: VoteJournal, street: MemoryStreet) => VoteJournal;
  /** Replaces or wraps an agent's store. */
  readonly wrapStore?: (name: string, store: LedgerStore, street: MemoryStreet) => LedgerStore;
  /** Returns a meter to read in place of a gateway's consumption meter. */
  readonly consumptionMeter?: (name: string, clock: FakeClock) => Partial<AgentModules["meters"][number]>;
  readonly ledgersSetAside?: (name: string) => number;
  /** Returns the actuators that curtail a gateway. By default it has none. */
  readonly actuators?: (name: string, clock: FakeClock) => AgentModules["actuators"];
  /** With null, a gateway with an empty ledger takes a snapshot sooner than others, as in the product. */
  readonly blocksBeforeSnapshot?: number | null;
  /** Receives each error that ends an agent. The error is also added to its gateway's `faults`. */
  readonly onFault?: (name: string, error: unknown) => void;
};

/** A running street. */
export class MemoryStreet {
  readonly clock = new FakeClock();
  readonly hub = new MemoryHub(this.clock);
  readonly genesis: Genesis;
  /** The context of the genesis with which gateways start. A test that recovers the street replaces it. */
  context: LedgerContext;
  readonly gateways: readonly StreetGateway[];
  readonly #options: StreetOptions;

  constructor(options: StreetOptions) {
    this.#options = options;
    const names = Array.from({ length: options.gateways }, (_, index) => `dep${index + 1}`);
    this.genesis = streetGenesis(
      names,
      options,
      laterInterval(intervalAt(this.clock.nowMs(), options.intervalMs ?? INTERVAL_MS), 1),
    );
    this.context = ledgerContext(this.genesis, verifyOnce);
    this.gateways = names.map((name) => {
      const lasting = this.#lasting(name);
      return Object.assign(lasting, { ...notRunning(name), power: this.#power(lasting, names) });
    });
  }

  /** Starts every gateway but those that a test starts later. */
  async start(later: readonly string[] = []): Promise<void> {
    for (const { name } of this.gateways) if (!later.includes(name)) await this.startGateway(name);
  }

  /** Starts a gateway for the first time. */
  async startGateway(name: string): Promise<StartedAgent> {
    const gateway = this.gateway(name);
    const started = await startAgent(gateway.power.modules);
    Object.assign(gateway, { agent: started.view, stop: started.stop });
    return started;
  }

  async stop(): Promise<void> {
    for (const gateway of this.gateways) await gateway.stop();
  }

  /** Cuts a gateway's power. Its disks stay, and its work in progress is abandoned. */
  cutPower(name: string): void {
    this.gateway(name).power.cut();
  }

  /** Restarts a gateway on its disks after a power cut. */
  async restart(name: string): Promise<StartedAgent> {
    const gateway = this.gateway(name);
    const names = this.gateways.map((one) => one.name);
    const signing = { signer: signerOf(name), verify: verifyOnce, roster: this.context.roster };
    const outboxes = await outboxesInEpoch(
      {
        outbox: memoryOutbox(gateway.outboxDisk),
        transactionOutbox: memoryOutbox(gateway.transactionDisk),
      },
      signing,
    );
    Object.assign(gateway, { ...notRunning(name), power: this.#power(gateway, names, outboxes) });
    return this.startGateway(name);
  }

  /** Lets whole intervals pass; each gateway generates and consumes what the table says in each of them. */
  async pass(
    intervals: number,
    energiesWh: Readonly<Record<string, readonly [generated: number, consumed: number]>>,
  ): Promise<void> {
    for (let count = 0; count < intervals; count += 1) {
      await this.clock.advance(this.genesis.body.intervalMs / 2);
      for (const { name, generation, consumption } of this.gateways) {
        const [generated, consumed] = energiesWh[name] ?? [0, 0];
        generation.add(generated);
        consumption.add(consumed);
      }
      await this.clock.advance(this.genesis.body.intervalMs / 2);
    }
  }

  gateway(name: string): StreetGateway {
    const found = this.gateways.find((gateway) => gateway.name === name);
    if (found === undefined) throw new Error(`no gateway ${name}`);
    return found;
  }

  /** Returns how often a gateway refused something with that code. */
  async refused(name: string, code: string): Promise<number> {
    const { refusals } = await this.gateway(name).agent.status();
    return refusals.find((refusal) => refusal.code === code)?.count ?? 0;
  }

  #lasting(name: string): Lasting {
    const outboxDisk = emptyOutboxDisk();
    if (this.#options.startedBefore?.includes(name) === true) outboxDisk.boot = 1;
    return {
      name,
      secretKey: secretKeyOf(name),
      generation: counterMeter(this.clock, "generation"),
      consumption: counterMeter(this.clock, "consumption"),
      log: eventLog(),
      outboxDisk,
      transactionDisk: emptyOutboxDisk(),
      storeDisk: emptyStoreDisk(),
      frames: memoryFrames(),
      voteDisk: emptyVoteJournalDisk(),
      space: { freeBytes: 1_000_000_000, isWritable: true },
      renewals: 0,
      faults: [],
      runs: 0,
    };
  }

  #clockOf(name: string, log: ReturnType<typeof eventLog>): Clock {
    const clock = aheadBy(this.clock, () => this.#options.clockAheadMs?.[name] ?? 0);
    if (this.#options.withoutNtp?.includes(name) !== true) return clock;
    return peerTime({ ...clock, trust: () => "unsynchronised" }, log);
  }

  #power(
    lasting: Lasting,
    names: readonly string[],
    outboxes: Outboxes = {
      outbox: memoryOutbox(lasting.outboxDisk),
      transactionOutbox: memoryOutbox(lasting.transactionDisk),
    },
  ): Power {
    const { name, secretKey, generation, consumption, faults } = lasting;
    const { wrapTransport, wrapJournal, wrapStore, enrolment = enrolmentOf } = this.#options;
    const onFault = (error: unknown) => {
      faults.push(error);
      this.#options.onFault?.(name, error);
    };
    const peerIdOf = (one: string) => this.#options.enrolment?.(one).body.peerId ?? one;
    const roster = names.filter((other) => other !== name).map(peerIdOf);
    const transport = this.hub.join({ peerId: peerIdOf(name), roster, onFault });
    const voteJournal = memoryVoteJournal(lasting.voteDisk);
    const store = memoryStore(lasting.storeDisk);
    return powered({
      version: "0.0.0",
      ...this.#options.release?.(name),
      ...this.#options.moreModules?.(name),
      context: this.context,
      self: memberOfKey(this.context, publicKeyOf(secretKey), enrolment(name)),
      meters:
        this.#options.enrolment?.(name).body.meters.length === 0
          ? []
          : [
              { role: "generation", definition: "counter", unitId: 1, meter: generation },
              {
                role: "consumption",
                definition: "counter",
                unitId: 2,
                meter: consumption,
                ...this.#options.consumptionMeter?.(name, this.clock),
              },
            ],
      actuators: this.#options.actuators?.(name, this.clock) ?? [],
      clock: this.#clockOf(name, lasting.log),
      signer: signerOf(name),
      voteJournal: wrapJournal?.(name, voteJournal, this) ?? voteJournal,
      ...outboxes,
      store: wrapStore?.(name, store, this) ?? store,
      ...(lasting.storeDisk.statements && { statements: lasting.storeDisk.statements }),
      frames: lasting.frames,
      ledgersMovedAside: this.#options.ledgersSetAside?.(name) ?? 0,
      disk: { status: async () => ({ ...lasting.space }), freeUpSpace: async () => 0 },
      failedRuns: 0,
      ...(this.#options.blocksBeforeSnapshot !== null && {
        blocksBeforeSnapshot: this.#options.blocksBeforeSnapshot ?? BLOCKS_BEFORE_SNAPSHOT,
      }),
      transport: wrapTransport?.(name, transport, this) ?? transport,
      random: seededRandom(names.indexOf(lasting.name)),
      drawNonce: () => hashBytes(hashOf(new TextEncoder().encode(`nonce ${name} ${lasting.runs++}`))),
      logger: lasting.log,
      onFault,
      onRenew: () => {
        lasting.renewals += 1;
      },
    });
  }
}

function notRunning(name: string): Pick<StreetGateway, "agent" | "stop"> {
  const get = () => {
    throw new Error(`${name} does not run`);
  };
  return { agent: new Proxy({} as AgentView, { get }), stop: async () => {} };
}

/** Returns a gateway's ledger key, which is not secret and is the same in every run. */
export function secretKeyOf(name: string): Uint8Array {
  return hashBytes(hashOf(new TextEncoder().encode(`test key of ${name}`)));
}

/** Returns a signer with the gateway's key. */
export function signerOf(name: string): Signer {
  const secretKey = secretKeyOf(name);
  return { publicKey: publicKeyOf(secretKey), sign: async (message) => signMessage(secretKey, message) };
}

function aheadBy(clock: FakeClock, aheadMs: () => number): Clock {
  return {
    nowMs: () => unixMs(clock.nowMs() + aheadMs()),
    monotonicMs: () => clock.monotonicMs(),
    trust: () => clock.trust(),
    after: (delayMs, callback) => clock.after(delayMs, callback),
  };
}

function streetGenesis(
  names: readonly string[],
  options: StreetOptions,
  firstInterval: IntervalIndex,
): Genesis {
  const adminKey = secretKeyOf("grid-admin");
  const body: GenesisBody = {
    microgridId: "test-street",
    gridAdminKey: publicKeyOf(adminKey),
    regulatorKey: publicKeyOf(secretKeyOf("regulator")),
    seed: hashBytes(hashOf(new TextEncoder().encode("seed"))),
    intervalMs: options.intervalMs ?? INTERVAL_MS,
    timeLapse: options.intervalMs === undefined ? 180 : 1,
    firstInterval,
    mode: options.mode ?? "islanded",
    termMax: options.termMax ?? 96,
    members: names
      .filter((name) => options.newcomers?.includes(name) !== true)
      .map(options.enrolment ?? enrolmentOf),
    contracts: contractsOf(options.rules ?? NEWEST_PROTOCOL_VERSION),
    policies: options.policiesFrom?.(firstInterval) ?? [],
  };
  Object.assign(body, options.amendGenesis?.(body));
  return { body, signature: signMessage(adminKey, genesisSignBytes(body)) };
}

/** Returns the gateway's enrolment. */
export function enrolmentOf(name: string): Enrolment {
  const body: EnrolmentBody = {
    microgridId: "test-street",
    name,
    publicKey: publicKeyOf(secretKeyOf(name)),
    peerId: name,
    recordsKey: secretKeyOf(`records of ${name}`),
    addresses: [`/memory/${name}`],
    meters: [
      { serial: `${name}-1`, role: "generation", fuel: "solar" },
      { serial: `${name}-2`, role: "consumption", fuel: null },
    ],
    connectionRatingW: 11_000,
    area: "street",
  };
  return { body, signature: signMessage(secretKeyOf(name), enrolmentSignBytes(body)) };
}
