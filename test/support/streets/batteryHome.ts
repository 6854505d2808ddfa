/** A household with a simulated battery and generator. The test controls the clock and the ledger's state. */

import { JournalError } from "../../../agent/adapters/journal/journalError.ts";
import type { LineConfig } from "../../../agent/config/settings/schema.ts";
import type { DeviceAction, DeviceOffer } from "../../../agent/core/grid/deviceOffer.ts";
import { gridOf } from "../../../agent/core/grid/gridState.ts";
import { genesisState, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { SignedTransaction, TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { applyTransactions } from "../../../agent/core/ledger/transactions/applyTransactions.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { MeterRole } from "../../../agent/core/membership/meterRoles.ts";
import { intervalAt, laterInterval } from "../../../agent/core/metering/interval.ts";
import { height, type UnixMs, unixMs, type W } from "../../../agent/core/units.ts";
import type { ActuatorHold } from "../../../agent/ports/actuator.ts";
import type { MeterSample } from "../../../agent/ports/meter.ts";
import { DispatchService } from "../../../agent/services/grid/dispatch.ts";
import type { LastSample, MeteredMeter } from "../../../agent/services/metering/meterReader.ts";
import { dispatchablesOn } from "../../../drivers/configuredDispatchables.ts";
import { DriverError } from "../../../drivers/driverError.ts";
import type { LineRead, LineWrite } from "../../../drivers/modbus/lineRequest.ts";
import type { RegisterAccess } from "../../../drivers/reading/registerAccess.ts";
import { simulatedBattery } from "../../../drivers/simulator/battery.ts";
import { createEnergyCounter } from "../../../drivers/simulator/energyCounter.ts";
import { MODEL } from "../../../drivers/simulator/limiter.ts";
import { WritableSpace } from "../../../drivers/simulator/writableSpace.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { FakeClock } from "../fakes/fakeClock.ts";
import {
  FIRST_INTERVAL,
  signTransaction,
  testEnrolment,
  testGenesis,
  verify,
} from "../ledger/chainBuilder.ts";
import { energyWh } from "../ledger/testPolicy.ts";

/** A half-full battery of 10 kWh and 5 kW. The street may use 4 kW of it, down to a charge of 30 %. */
export const BATTERY = {
  definition: "sunspec-model-124",
  unitId: 3,
  capacityWh: 10_000,
  ratedW: 4_000,
  reservePercent: 30,
  sellAt: 0.15,
} as const;
export const GENERATOR = {
  unitId: 5,
  coil: 0,
  fuel: "diesel",
  ratedW: 6_000,
  sellAt: 0.15,
  leastRunSeconds: 300,
} as const;
const INTERVAL_MS = 900_000;
const ROLES = ["generation", "generation", "grid"] as const;
const GENERATOR_PLACE = 1;

type Settings = Pick<LineConfig, "batteries" | "generators">;

/** Runs the product's drivers and dispatch service. Only the bus is left out. */
export class BatteryHome {
  readonly clock = new FakeClock(FIRST_INTERVAL * INTERVAL_MS);
  readonly logger = eventLog();
  readonly offers: DeviceOffer[] = [];
  readonly board: WritableSpace = new WritableSpace({
    coils: new Map([[0, false]]),
    onWrite: () => this.#noteSwitch(),
  });
  readonly battery: ReturnType<typeof simulatedBattery>;
  readonly holds = new Map<string, ActuatorHold | null>();
  /** Register values that the battery reports in place of its own, by offset in its model. */
  readonly shows = new Map<number, number>();
  readonly counter: ReturnType<typeof createEnergyCounter>;
  readonly ledger;
  roles: readonly MeterRole[] = ROLES;
  isSilent = false;
  /** The fraction of the cells' output that reaches the meter. */
  efficiency = 1;
  /** The generator's output while its relay is on. */
  generatorW: number = GENERATOR.ratedW;
  /** If true, the devices answer every write with exception 4. */
  refusesWrites = false;
  /** The number of coming writes that are carried out, but whose answers are lost. */
  lostAnswers = 0;
  /** If true, no hold can be stored. */
  isDiskFull = false;
  /** Every change of the generator's relay, on the monotonic clock. */
  readonly switched: { readonly atMs: number; readonly isOn: boolean }[] = [];
  /** The names that have had a hold. If one is missing from `holds`, its stored hold is lost. */
  readonly #recorded = new Set<string>();
  readonly #ownCounter: ReturnType<typeof createEnergyCounter>;
  #life = 0;
  #onCommit = () => {};

  constructor(chargePercent = 50, mode: "islanded" | "grid-tied" = "islanded") {
    const time = { startedAtMs: this.clock.nowMs(), startMinute: 0, timeLapse: 1 };
    this.battery = simulatedBattery(
      { kind: "battery", capacityWh: 10_000, ratedW: 5_000, chargePercent },
      time,
    );
    this.counter = createEnergyCounter({
      ...time,
      curve: this.battery.curve,
      initial: { importWh: 0n, exportWh: 0n },
    });
    this.#ownCounter = this.counter;
    const meters = ROLES.map((role, at) => ({
      role,
      serial: `${at}`,
      fuel: (["battery", "diesel", null] as const)[at] ?? null,
    }));
    const next = ledgerContext(testGenesis([testEnrolment("dep1", ROLES, { meters })], { mode }), verify);
    const onCommit = (listener: (block: never) => void) => {
      this.#onCommit = () => listener(null as never);
      return () => {};
    };
    this.ledger = { next, state: genesisState(next), onCommit };
  }

  get self(): MemberId {
    return this.ledger.next.roster.members[0]!.id;
  }

  get givenWh(): number {
    return Number(this.#sample(this.clock.nowMs()).activeEnergyExport);
  }

  /** The minutes since the test began at which the generator was alternately started and stopped. */
  get switchMinutes(): readonly number[] {
    return this.switched.map(({ atMs }) => atMs / 60_000);
  }

  get isRunning(): boolean {
    return this.#words(this.board, { table: "coil", address: 0, count: 1 })?.[0] === 1;
  }

  /** Returns the register at that offset of the battery's model. */
  at(offset: number): number {
    return this.#words(this.battery.space, { table: "holding", address: MODEL + offset, count: 1 })![0]!;
  }

  /** Starts a run of the gateway. The previous run ends without a clean stop. */
  async start(settings: Settings): Promise<DispatchService> {
    this.crash();
    const life = this.#life;
    const holdsOf = (name: string) => ({
      held: (assumed?: ActuatorHold) =>
        (this.#recorded.has(name) && !this.holds.has(name) ? assumed : this.holds.get(name)) ?? null,
      keep: async (hold: ActuatorHold | null) => {
        if (this.isDiskFull) throw new JournalError("JOURNAL_WRITE", {});
        this.#recorded.add(name);
        this.holds.set(name, hold);
      },
    });
    const meterAt = (place: number) => ({ sample: async () => this.#sampleNow(place) });
    const service = new DispatchService({
      self: this.self,
      ledger: this.ledger,
      clock: this.clock,
      logger: this.logger,
      isBehind: () => false,
      dispatchables: dispatchablesOn(
        { access: (unitId) => this.#access(unitId, life) },
        { port: "line", ...settings },
        holdsOf,
      ),
      meters: this.roles.map((role, place) => ({ role, meter: meterAt(place) }) as unknown as MeteredMeter),
      lastSamples: () => this.#boundarySamples(),
      own: { waiting: () => [], submit: async (content) => this.#take(content) },
    });
    service.start();
    await this.clock.advance(0);
    return service;
  }

  crash(): void {
    this.#life += 1;
  }

  /** Simulates a block that dispatches these amounts in Wh, one for each interval from the current one on. */
  async ask(action: DeviceAction, ...amounts: readonly number[]): Promise<void> {
    const { state } = this.ledger;
    const device = {
      member: this.self,
      action,
      fuel: action === "run" ? "diesel" : "battery",
      called: energyWh(0),
    } as const;
    const nextInterval = intervalAt(this.clock.nowMs(), INTERVAL_MS);
    const plans = amounts.map((amount, ahead) => ({
      interval: laterInterval(nextInterval, ahead),
      givenAt: state.height,
      promised: null,
      dispatches: [{ ...device, wh: energyWh(amount) }],
    }));
    this.ledger.state = {
      ...state,
      nextInterval,
      height: height(state.height + 1),
      grid: { ...gridOf(state), plans },
    };
    this.#onCommit();
    await this.clock.advance(0);
  }

  minutes(count: number): Promise<void> {
    return this.clock.advance(count * 60_000);
  }

  #take(content: TransactionContent): SignedTransaction {
    const signed = signTransaction(this.ledger.next, { signer: this.self, sequence: 1, content });
    if (content.kind === "grid" && content.request.kind === "offer") this.offers.push(content.request.offer);
    this.ledger.state = applyTransactions(this.ledger.next, this.ledger.state, [signed]).state;
    return signed;
  }

  #noteSwitch(): void {
    const isOn = this.isRunning;
    if (isOn !== (this.switched.at(-1)?.isOn ?? false))
      this.switched.push({ atMs: this.clock.monotonicMs(), isOn });
  }

  /** Samples a meter. A test can make every meter fail by replacing `counter`. */
  #sampleNow(place: number): MeterSample {
    const battery = this.#sample(this.clock.nowMs());
    return place === GENERATOR_PLACE ? this.#generatorSample(0) : battery;
  }

  /** Returns the samples that the metering took when the current interval began. */
  #boundarySamples(): readonly LastSample[] {
    const agoMs = this.clock.nowMs() % INTERVAL_MS;
    const takenAtMs = unixMs(this.clock.nowMs() - agoMs);
    return [this.#sample(takenAtMs, this.#ownCounter), this.#generatorSample(agoMs)].map((sample) => ({
      kind: "measured",
      sample,
    }));
  }

  #generatorSample(agoMs: number): MeterSample {
    const untilMs = this.clock.monotonicMs() - agoMs;
    const ranMs = this.switched.reduce(
      (sum, { atMs, isOn }) => sum + (isOn ? 1 : -1) * Math.max(0, untilMs - atMs),
      0,
    );
    return {
      takenAtMs: unixMs(this.clock.nowMs() - agoMs),
      activeEnergyImport: energyWh(0),
      activeEnergyExport: energyWh(Math.floor((this.generatorW * ranMs) / 3_600_000)),
      activePower: (this.isRunning ? -this.generatorW : 0) as W,
      resolutionMilliWh: 1_000,
      frames: [],
    };
  }

  #sample(takenAtMs: UnixMs, counter = this.counter): MeterSample {
    const { powerW, importMilliWh, exportMilliWh } = counter(takenAtMs);
    const activeEnergyExport = energyWh(Math.floor((Number(exportMilliWh) * this.efficiency) / 1_000));
    return {
      takenAtMs,
      activeEnergyImport: energyWh(importMilliWh / 1_000n),
      activeEnergyExport,
      activePower: powerW as W,
      resolutionMilliWh: 1_000,
      frames: [],
    };
  }

  #words(space: WritableSpace, read: LineRead): readonly number[] | null {
    const answer = space.read(read, this.clock.nowMs());
    return answer?.kind === "registers"
      ? answer.words.map((word, at) => this.shows.get(read.address + at - MODEL) ?? word)
      : null;
  }

  #access(unitId: number, life: number): RegisterAccess {
    const space = unitId === BATTERY.unitId ? this.battery.space : this.board;
    const wire = async <Answer>(answer: () => Answer): Promise<Answer> => {
      if (life !== this.#life) return new Promise(() => {});
      if (this.isSilent) throw new DriverError("DRIVER_TIMEOUT", { unitId });
      return answer();
    };
    const write = (wanted: LineWrite) =>
      wire(() => {
        if (this.refusesWrites) throw new DriverError("DRIVER_EXCEPTION", { unitId, exceptionCode: 4 });
        space.write(wanted, this.clock.nowMs());
        if (this.lostAnswers === 0) return;
        this.lostAnswers -= 1;
        throw new DriverError("DRIVER_TIMEOUT", { unitId });
      });
    return {
      read: (read) => wire(() => this.#words(space, read)),
      readCoil: () => wire(() => this.isRunning),
      writeRegisters: (address, words) => write({ kind: "registers", address, words }),
      writeCoil: (address, isOn) => write({ kind: "coil", address, isOn }),
    };
  }
}
