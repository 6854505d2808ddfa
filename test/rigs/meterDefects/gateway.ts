/** The product's metering, checks and faults for one planned home, on a fake clock. */
import type { CounterMismatch } from "../../../agent/core/metering/counterMismatch.ts";
import { type MismatchPeriod, periodsToReport } from "../../../agent/core/metering/mismatchPeriods.ts";
import {
  counterFaults,
  misplacedFault,
  unchangedNote,
} from "../../../agent/services/health/counterFaults.ts";
import type { FoundFault } from "../../../agent/services/health/fault.ts";
import { meterFaults } from "../../../agent/services/health/meterFaults.ts";
import { CounterChecks } from "../../../agent/services/metering/counterChecks.ts";
import { createMetering } from "../../../agent/services/metering/createMetering.ts";
import type { MeteredMeter } from "../../../agent/services/metering/meterReader.ts";
import { MeterRecords } from "../../../agent/services/metering/meterRecords.ts";
import { liveSample, watchMeter } from "../../../agent/services/metering/meterWatch.ts";
import { meterNotices } from "../../../agent/services/views/meterNotices.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { QUARTER_MS } from "../../support/base/quarterMs.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { nothingHeard } from "../../support/fakes/nothingHeard.ts";
import { FIRST_INTERVAL } from "../../support/ledger/chainBuilder.ts";
import { deviceOf } from "./device.ts";
import { HomeLedger } from "./ledger.ts";
import { FIRST_MINUTE, type Plan } from "./plan.ts";

/** A fault as the household sees it. */
export type Alarm = Pick<FoundFault, "code" | "says" | "energy" | "lastedMs"> & {
  readonly subject?: string | null | undefined;
};

type Run = {
  readonly alarms: () => readonly Alarm[];
  readonly mismatches: () => readonly CounterMismatch[];
  readonly misplaced: () => readonly CounterMismatch[];
  readonly stop: () => Promise<unknown>;
};

const START_MS = FIRST_INTERVAL * QUARTER_MS;

export class Gateway {
  readonly clock = new FakeClock(START_MS - 20_000);
  readonly ledger: HomeLedger;
  /** The periods of the gateway's newest mismatch report. */
  reported: readonly MismatchPeriod[] = [];
  readonly #plan: Plan;
  #files = new Map<string, Uint8Array>();
  #run: Run | null = null;

  constructor(plan: Plan) {
    this.#plan = plan;
    this.ledger = new HomeLedger(plan.meters.map(({ role }) => role));
  }

  /** The minute of the plan that begins nearest to now. */
  readonly minute = () => FIRST_MINUTE + Math.round((this.clock.nowMs() - START_MS) / 60_000);

  alarms(): readonly Alarm[] {
    return this.#run?.alarms() ?? [];
  }

  mismatches(): readonly CounterMismatch[] {
    return this.#run?.mismatches() ?? [];
  }

  report(): void {
    const time = { nowMs: this.clock.nowMs(), intervalMs: QUARTER_MS };
    if (this.#run)
      this.reported = periodsToReport([...this.#run.misplaced(), ...this.mismatches()], this.reported, time);
  }

  async switchOn(): Promise<void> {
    this.#run ??= await this.#start();
  }

  async switchOff(isPowerCut: boolean): Promise<void> {
    const written = new Map(this.#files);
    await this.#run?.stop();
    if (isPowerCut) this.#files = written;
    this.#run = null;
  }

  async #start(): Promise<Run> {
    const { clock, ledger } = this;
    const modules = this.#modules();
    const { meters } = modules;
    const meterRecords = new MeterRecords({ ...modules, meterRecordStore: this.#file("records") });
    await meterRecords.start();
    const metering = createMetering({ ...modules, meterRecords }, ledger.member);
    const checks = new CounterChecks({
      ...modules,
      meters: meters.map(onCrowdedBus),
      meterRecords,
      store: this.#file("checks"),
      meteringOf: () => metering,
    });
    await checks.start();
    metering.start();
    const startedAtMs = clock.nowMs();
    const mismatches = () => [...checks.mismatches(), ...meterRecords.mismatches()];
    const alarms = () => {
      const nowMs = clock.nowMs();
      const last = metering.lastSamples();
      const shown = meters.map((meter, at) => ({
        meter,
        live: liveSample(meter, last[at]),
        hasWorked: true,
      }));
      return [
        ...meterFaults(shown, { nowMs, runningMs: nowMs - startedAtMs }).filter(
          (one) => one.severity !== "info",
        ),
        ...counterFaults(mismatches(), nowMs),
        ...checks.misplaced().map(misplacedFault),
        ...meterRecords.unchanged().map((one) => unchangedNote(one, nowMs)),
        ...meterNotices({ enrolled: ledger.member, ledger, meters, metering }),
      ];
    };
    return {
      alarms,
      mismatches,
      misplaced: () => checks.misplaced(),
      stop: () => Promise.all([metering.stop(), checks.stop(), meterRecords.stop()]),
    };
  }

  #modules() {
    const { clock, ledger, minute } = this;
    const random = seededRandom(this.#plan.seed, minute());
    return {
      meters: this.#plan.meters.map((one, at) =>
        watchMeter(deviceOf(one, at, { clock, minute, random }), clock),
      ),
      clock,
      random,
      ledger,
      context: ledger.next,
      genesis: ledger.next.genesis,
      readings: ledger.readings,
      outbox: { pending: () => [] },
      heard: nothingHeard(),
      frames: { keep: async () => {}, find: async () => null },
      logger: eventLog(),
      onReading: () => {},
      onFault: (error: unknown) => {
        throw error;
      },
    };
  }

  #file(name: string) {
    return {
      load: async () => this.#files.get(name) ?? null,
      keep: async (bytes: Uint8Array) => void this.#files.set(name, bytes),
    };
  }
}

/** The check of counters and power then samples only every two minutes, which halves the time of a run. */
function onCrowdedBus(metered: MeteredMeter): MeteredMeter {
  return { ...metered, meter: { ...metered.meter, sampleDurationMs: 30_000 } };
}
