/** Runs a site of real agents in one process, with a fake clock. A signature is a hash of the key and the message. */

import { createHash } from "node:crypto";
import { equalBytes } from "../../../agent/core/bytes.ts";
import { planRecovery } from "../../../agent/core/ledger/chain/recover.ts";
import { chainContext } from "../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type Transaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import { enrolledMember, enrolmentSignBytes } from "../../../agent/core/membership/enrolment.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import type { GenesisFile } from "../../../agent/core/membership/genesisFile.ts";
import type { MeteringPointKind } from "../../../agent/core/membership/meteringPoints.ts";
import { type Policy, policySignBytes, type SignedPolicy } from "../../../agent/core/membership/policy.ts";
import { publicKeyOf, type Verify } from "../../../agent/core/signature.ts";
import type { MeteringPointSwitch } from "../../../agent/ports/actuator.ts";
import type { Meter } from "../../../agent/ports/meter.ts";
import type { MeteringPointMeter } from "../../../agent/services/metering/meteringPoints.ts";
import { memberOfKey } from "../../../agent/services/ownMember.ts";
import { outboxesInEpoch } from "../../../agent/services/pools/outboxInEpoch.ts";
import { type StartedAgent, startAgent } from "../../../agent/services/startAgent.ts";
import { DriverError } from "../../../drivers/driverError.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { counterMeter } from "../../support/fakes/counterMeter.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { memoryClockNotes } from "../../support/fakes/memoryClockNotes.ts";
import { memoryFrames } from "../../support/fakes/memoryFrames.ts";
import { emptyOutboxDisk, memoryOutbox } from "../../support/fakes/memoryOutbox.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { MemoryHub } from "../../support/fakes/memoryTransport.ts";
import { emptyVoteJournalDisk, memoryVoteJournal } from "../../support/fakes/memoryVoteJournal.ts";
import type { Power } from "../../support/fakes/poweredModules.ts";
import { powered } from "../../support/fakes/poweredModules.ts";
import { FIRST_INTERVAL, testEnrolment, testGenesis } from "../../support/ledger/chainBuilder.ts";
import { energyWh } from "../../support/ledger/testPolicy.ts";
import { secretKeyOf } from "../../support/streets/memoryStreet.ts";

export const QUARTER_MS = 900_000;

const GATEWAYS = ["gateway", "witness", "successor"] as const;
export type GatewayName = (typeof GATEWAYS)[number];

const METERS_A_LINE = 24;

/** The physical state of a metering point with its one meter. */
export type Place = {
  readonly name: string;
  readonly kind: MeteringPointKind;
  serial: string;
  importWh: number;
  exportWh: number;
  isSilent: boolean;
  /** The step of the registers, by default 1 Wh. */
  readonly stepWh?: number;
  readonly ownSupplier?: boolean;
};

const mark = (key: Uint8Array, message: Uint8Array) =>
  Uint8Array.from(createHash("sha512").update(key).update(message).digest());
const verify: Verify = (key, message, signature) => equalBytes(mark(key, message), signature);

export const roleOf = ({ kind }: Place) => (kind === "main" || kind === "plant" ? "grid" : "consumption");

export function signedByRegulator(policy: Policy): SignedPolicy {
  return { policy, signature: mark(publicKeyOf(secretKeyOf("regulator")), policySignBytes(policy)) };
}

function gatewayOf(name: GatewayName) {
  const { body } = testEnrolment(name, [], { peerId: name, addresses: [`/memory/${name}`] });
  return {
    id: enrolledMember(body),
    enrolment: { body, signature: mark(body.publicKey, enrolmentSignBytes(body)) },
    disks: {
      outbox: emptyOutboxDisk(),
      transactions: emptyOutboxDisk(),
      store: emptyStoreDisk(),
      votes: emptyVoteJournalDisk(),
      clockNotes: memoryClockNotes(),
    },
    run: null as (StartedAgent & Power) | null,
  };
}

export class MemorySite {
  readonly clock: FakeClock;
  readonly gateways = {
    gateway: gatewayOf("gateway"),
    witness: gatewayOf("witness"),
    successor: gatewayOf("successor"),
  };
  readonly places: readonly Place[];
  readonly faults: unknown[] = [];
  /** The gateway that is connected to the meters. */
  reader: GatewayName = "gateway";
  switches: readonly MeteringPointSwitch[] = [];
  readonly #hub: MemoryHub;
  #file: GenesisFile;

  constructor(places: readonly Place[], changes: Partial<GenesisBody>) {
    this.clock = new FakeClock((changes.firstInterval ?? FIRST_INTERVAL) * QUARTER_MS - QUARTER_MS / 2);
    this.#hub = new MemoryHub(this.clock);
    this.places = places;
    this.#file = {
      genesis: testGenesis([this.gateways.gateway.enrolment], changes),
      recoveries: [],
      adopted: null,
    };
  }

  /** The agent of the gateway that reads the meters, or null while it is off. */
  get agent(): StartedAgent | null {
    return this.gateways[this.reader].run;
  }

  async start(name: GatewayName): Promise<void> {
    const gateway = this.gateways[name];
    const { enrolment, disks } = gateway;
    const { publicKey } = enrolment.body;
    const context = chainContext(this.#file, verify);
    const signer = { publicKey, sign: async (message: Uint8Array) => mark(publicKey, message) };
    const onFault = (error: unknown) => void this.faults.push(error);
    const outboxes = {
      outbox: memoryOutbox(disks.outbox),
      transactionOutbox: memoryOutbox(disks.transactions),
    };
    const power = powered({
      ...(await outboxesInEpoch(outboxes, { signer, verify, roster: context.roster })),
      version: "0.0.0",
      context,
      signer,
      clock: this.clock,
      ledgersMovedAside: 0,
      failedRuns: 0,
      onFault,
      self: memberOfKey(context, publicKey, enrolment),
      meters: [],
      pointMeters: name === this.reader ? this.places.map((place, at) => this.#meterOf(place, at)) : [],
      actuators: [],
      switches: name === this.reader ? this.switches : [],
      voteJournal: memoryVoteJournal(disks.votes),
      store: memoryStore(disks.store),
      ...(disks.store.statements && { statements: disks.store.statements }),
      clockNotes: disks.clockNotes,
      frames: memoryFrames(),
      disk: { status: async () => ({ freeBytes: 2 ** 32, isWritable: true }), freeUpSpace: async () => 0 },
      transport: this.#hub.join({
        peerId: name,
        roster: GATEWAYS.filter((other) => other !== name),
        onFault,
      }),
      random: seededRandom(1),
      drawNonce: () => new Uint8Array(32),
      logger: eventLog(),
      onRenew: () => onFault(new Error("a new run was asked for")),
    });
    gateway.run = { ...(await startAgent(power.modules)), ...power };
  }

  /**
   * Advances from the middle of one interval to the middle of the next, and skips the minutes in which the agents only
   * wait.
   */
  async pass(): Promise<void> {
    const boundaryMs = this.clock.nowMs() + QUARTER_MS / 2;
    await this.clock.advance(5_000);
    this.clock.leapTo(boundaryMs - 10_000);
    await this.clock.advance(45_000);
    this.clock.leapTo(boundaryMs + QUARTER_MS / 2);
  }

  cutPower(name: GatewayName): void {
    this.gateways[name].run?.cut();
    this.gateways[name].run = null;
  }

  /** Submits the GridAdmin's next transaction, at most one for each block. Returns `accept` or the refusal code. */
  async submit(content: TransactionContent): Promise<string> {
    const { ledger, view } = this.agent!;
    const { roster, genesis } = ledger.next;
    const transaction: Transaction = {
      signer: GRID_ADMIN,
      sequence: lastSequence(ledger.state, GRID_ADMIN) + 1,
      content,
    };
    const signature = mark(
      genesis.gridAdminKey,
      transactionSignBytes(transaction, roster.chainId, roster.epoch),
    );
    const taken = await view.governance.take({ transaction, signature });
    return taken.kind === "accept" ? taken.kind : taken.code;
  }

  /**
   * Replaces the first gateway permanently, with a recovery from the witness's blocks. The gateway and the witness are
   * off afterwards.
   */
  succeedBy(name: GatewayName): void {
    const { gateway, witness } = this.gateways;
    const { next: context, state } = witness.run!.ledger;
    const plan = planRecovery(
      { context, state, hashAt: () => null },
      [],
      [gateway.id],
      this.gateways[name].enrolment,
    );
    if (plan.kind !== "accept") throw new Error(`${plan.code} ${plan.detail}`);
    this.cutPower("gateway");
    this.cutPower("witness");
    this.#file = {
      ...this.#file,
      recoveries: [{ recovery: plan.value.recovery, signature: new Uint8Array() }],
    };
    this.reader = name;
    if (name === "witness") return;
    // This is the state that `edso site restore` leaves.
    const { disks } = this.gateways[name];
    memoryVoteJournal(disks.votes);
    memoryOutbox(disks.outbox);
    disks.store = structuredClone(witness.disks.store);
  }

  #meterOf(place: Place, at: number): MeteringPointMeter {
    const meter: Meter = {
      ...counterMeter(this.clock, "consumption"),
      meterSerial: async () => place.serial,
      sample: async () => {
        if (place.isSilent) throw new DriverError("DRIVER_TIMEOUT", { unitId: at });
        const activeEnergyImport = energyWh(place.importWh);
        const activeEnergyExport = energyWh(place.exportWh);
        return {
          takenAtMs: this.clock.nowMs(),
          activeEnergyImport,
          activeEnergyExport,
          activePower: null,
          resolutionMilliWh: 1_000 * (place.stepWh ?? 1),
          frames: [],
        };
      },
    };
    return {
      point: place.name,
      port: `${Math.floor(at / METERS_A_LINE)}`,
      role: roleOf(place),
      definition: "counter",
      serial: place.serial.replace(/n+$/, ""),
      unitId: at,
      ownSupplier: place.ownSupplier,
      meter,
    };
  }
}
