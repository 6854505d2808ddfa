/** One member of a street: its physical home, its meters, and the gateway that comes and goes. */
import type { LedgerState } from "../../../../agent/core/ledger/state/state.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import { type Enrolment, enrolledMember } from "../../../../agent/core/membership/enrolment.ts";
import type { ActuatorHold } from "../../../../agent/ports/actuator.ts";
import type { Logger } from "../../../../agent/ports/logger.ts";
import type { CommittedBlock } from "../../../../agent/services/ledger/ledger.ts";
import { emptyOutboxDisk } from "../../../support/fakes/memoryOutbox.ts";
import { dispatchablesOf, limiterOf } from "../homes/devicePorts.ts";
import { PhysicalHome } from "../homes/physicalHome.ts";
import { SimulatedMeter } from "../homes/simulatedMeter.ts";
import { ARRANGEMENTS } from "../plan/arrangements.ts";
import type { HomePlan } from "../plan/streetPlan.ts";
import { type ClockError, gatewayClock } from "./gatewayClock.ts";
import { type GatewayDisk, type GatewayRun, startGateway } from "./gatewayRun.ts";
import type { Street } from "./street.ts";
import { enrolmentOf } from "./streetGenesis.ts";
import { TruthRecorder } from "./truthRecorder.ts";

/** These events report an exception that a service did not expect. */
const FAILURE_EVENTS = new Set(["dispatch.failed", "curtailment.failed"]);

const CATCH_UP_MS = 20;

export class Household {
  readonly name: string;
  readonly plan: HomePlan;
  readonly home: PhysicalHome;
  readonly meters: SimulatedMeter[];
  readonly truth: TruthRecorder;
  readonly clockError: ClockError = { offsetMs: 0, trust: "synchronised" };
  /** Every key that the household has had, the newest last. */
  readonly keys: MemberId[] = [];
  enrolment: Enrolment;
  isOnline = true;
  run: GatewayRun | null = null;
  readonly #street: Pick<Street, "plan" | "clock" | "fail" | "log">;
  readonly #holds = new Map<string, ActuatorHold | null>();
  readonly #missed: CommittedBlock[] = [];
  #disk: GatewayDisk | null = null;
  #runs = 0;

  constructor(street: Pick<Street, "plan" | "clock" | "fail" | "log">, plan: HomePlan, index: number) {
    const equipment = ARRANGEMENTS[plan.arrangement];
    const nowMs = () => street.clock.nowMs();
    this.#street = street;
    this.name = `home${index}`;
    this.plan = plan;
    this.home = new PhysicalHome(equipment, street.plan.seed, index, plan.loadScale ?? 1, nowMs);
    this.meters = equipment.meters.map(
      (meter, at) => new SimulatedMeter(this.home, meter, `${this.name}-${at}`),
    );
    this.truth = new TruthRecorder(this.home, this.meters);
    this.enrolment = this.newKey();
  }

  get id(): MemberId {
    return this.keys.at(-1)!;
  }

  /** Enrols the present meters under a new key. The next start begins with empty outboxes. */
  newKey(): Enrolment {
    this.enrolment = enrolmentOf(`${this.name}-key${this.keys.length}`, this.meters);
    this.keys.push(enrolledMember(this.enrolment.body));
    this.#disk = null;
    return this.enrolment;
  }

  async start({ context, state }: Street["ledger"]): Promise<void> {
    const { clock: world, plan } = this.#street;
    const { home, meters } = this;
    const run = ++this.#runs;
    const clock = gatewayClock(world, this.clockError, () => this.#runs === run);
    const wiring = { home, clock, trueNowMs: () => world.nowMs(), holds: this.#holds };
    const isExtended = meters.some(({ installed }) => installed.place === "secondRoof");
    this.run = await startGateway({
      context,
      disk: this.#disk ?? this.#newDisk(state),
      clock,
      logger: this.#logger(),
      meters: meters.map((meter, unitId) => meter.configured(clock, unitId)),
      actuators: [
        ...(home.equipment.hasRoof && plan.feedInLimitWh !== null
          ? [limiterOf(wiring, "roof", isExtended)]
          : []),
        ...(home.equipment.hasHeatPump && plan.mode === "islanded"
          ? [limiterOf(wiring, "heatPump", false)]
          : []),
      ],
      dispatchables: dispatchablesOf(wiring),
      isBehind: () => this.isOnline && this.#missed.length > 0,
      onFault: (error) => this.#street.fail(this.name, error),
    });
    await this.catchUp();
  }

  /** Ends the gateway without letting it release anything. */
  crash(): void {
    this.#runs += 1;
    this.run = null;
  }

  async stop(): Promise<void> {
    await this.run?.stop();
    this.crash();
  }

  /** Hands over a new block. A gateway that is off, offline or behind gets it when it catches up. */
  async deliver(block: CommittedBlock): Promise<void> {
    if (this.run !== null && this.isOnline && this.#missed.length === 0) await this.run.commit(block);
    else this.#missed.push(block);
  }

  /** Each block takes a moment, so the services see every state on the way. */
  async catchUp(): Promise<void> {
    while (this.run !== null && this.isOnline && this.#missed.length > 0) {
      await this.run.commit(this.#missed.shift()!);
      await new Promise<void>((resolve) => this.#street.clock.after(CATCH_UP_MS, resolve));
    }
  }

  #newDisk(state: LedgerState): GatewayDisk {
    this.#missed.length = 0;
    this.#disk = {
      enrolment: this.enrolment,
      readings: emptyOutboxDisk(),
      transactions: emptyOutboxDisk(),
      state,
    };
    return this.#disk;
  }

  #logger(): Logger {
    const { log, fail } = this.#street;
    const note = (event: string, fields?: object) => log?.(`${this.name} ${event} ${JSON.stringify(fields)}`);
    return {
      debug: () => {},
      info: note,
      warn: note,
      error: (event, error, fields) =>
        FAILURE_EVENTS.has(event) ? fail(this.name, error) : note(event, fields),
    };
  }
}
