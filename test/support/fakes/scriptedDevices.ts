/** A battery and a generator whose drivers only record their calls, and a home whose meters show what a test sets. */

import type { DeviceAction } from "../../../agent/core/grid/deviceOffer.ts";
import { NO_GRID } from "../../../agent/core/grid/gridState.ts";
import { genesisState, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/stateParts.ts";
import { height, intervalIndex, watts } from "../../../agent/core/units.ts";
import type {
  Battery,
  BatteryCommand,
  BatteryState,
  OwnBattery,
  OwnGenerator,
  Starter,
} from "../../../agent/ports/dispatchable.ts";
import type { MeterSample } from "../../../agent/ports/meter.ts";
import type { LastSample, MeteredMeter } from "../../../agent/services/metering/meterReader.ts";
import { FIRST_INTERVAL, testEnrolment, testGenesis, verify } from "../ledger/chainBuilder.ts";
import { dispatchOf } from "../market/paperMarket.ts";
import { inWh, perKwh } from "../market/plainFigures.ts";
import { eventLog } from "./eventLog.ts";
import { FakeClock } from "./fakeClock.ts";

/** At this pace the agent checks a busy device every 30 s. */
export const QUARTER_HOURS = { intervalMs: 900_000, timeLapse: 1 } as const;
/** The indexes of the home's meters. */
export const METERS = { battery: 0, secondBattery: 1, generator: 2, grid: 3 } as const;

const ENROLLED = (["battery", "battery", "diesel", null] as const).map(
  (fuel, place) => ({ serial: `${place}`, role: fuel === null ? "grid" : "generation", fuel }) as const,
);
const CONTEXT = ledgerContext(
  testGenesis([testEnrolment("dep1", [], { meters: ENROLLED })], { mode: "grid-tied" }),
  verify,
);

/** Implements both a battery's and a generator's driver. */
export class ScriptedDriver implements Battery, Starter {
  readonly calls: string[] = [];
  /** The errors that calls throw, by the name of the call. */
  readonly failures = new Map<string, unknown>();
  shown: BatteryState = {
    chargePercent: 81,
    reservePercent: 10,
    mostW: { discharge: 5_000, charge: 3_000 },
    stopsItself: true,
  };
  held = false;
  on = false;
  resting = false;

  isHeld = () => this.held;
  isResting = () => this.resting;
  read = async () => this.#unlessFailing("read", this.shown);
  isOn = async () => this.#unlessFailing("read", this.on);
  testWrite = () => this.#write("testWrite", {});
  endRest = () => this.#write("endRest", { resting: false });
  start = () => this.#write("start", { held: true, on: true });
  drive = ({ action, powerW, holdS }: BatteryCommand) =>
    this.#write("drive", { held: true }, `${action} ${powerW} W ${holdS} s`);
  release = () => this.#write("release", { held: false, on: false });

  /** Returns the calls that were made since this method was last called. */
  taken(): string {
    return this.calls.splice(0).join(", ");
  }

  async #write(name: string, after: Partial<ScriptedDriver>, call = name): Promise<void> {
    this.calls.push(call);
    Object.assign(this, this.#unlessFailing(name, after));
  }

  #unlessFailing<T>(name: string, answer: T): T {
    if (this.failures.has(name)) throw this.failures.get(name);
    return answer;
  }
}

/** Returns a battery of 10 kWh and 4 kW with a reserve of 30 %. It can deliver 4,500 Wh and take 1,800 Wh. */
export function scriptedBattery(changes: Partial<Omit<OwnBattery, "driver">> = {}) {
  const prices = { discharge: perKwh(150), charge: perKwh(100) };
  return {
    kind: "battery",
    unitId: 3,
    fuel: "battery",
    ratedW: 4_000,
    capacityWh: 10_000,
    reservePercent: 30,
    prices,
    ...changes,
    driver: new ScriptedDriver(),
  } as const;
}

/** Returns a generator of 6 kW. Its minimum run of five minutes generates 500 Wh. */
export function scriptedGenerator(changes: Partial<Omit<OwnGenerator, "driver">> = {}) {
  return {
    kind: "generator",
    unitId: 5,
    fuel: "diesel",
    ratedW: 6_000,
    leastRunSeconds: 300,
    prices: { run: perKwh(150) },
    ...changes,
    driver: new ScriptedDriver(),
  } as const;
}

/** The home begins at the start of interval 1,000, with all registers at 1,000 Wh. */
export class ScriptedHome {
  readonly clock = new FakeClock(FIRST_INTERVAL * QUARTER_HOURS.intervalMs);
  readonly logger = eventLog();
  readonly self = CONTEXT.roster.members[0]!.id;
  readonly listeners = new Set<(block: never) => void>();
  readonly ledger = {
    next: CONTEXT,
    state: genesisState(CONTEXT),
    onCommit: (listener: (block: never) => void) => {
      this.listeners.add(listener);
      return () => void this.listeners.delete(listener);
    },
  };
  /** What each meter shows now, and what it showed at the last boundary. */
  readonly samples = ENROLLED.map(() => this.sampleOf({}));
  readonly boundary: LastSample[] = this.samples.map((sample) => ({ kind: "measured", sample }));
  readonly meters = ENROLLED.map(
    ({ role }, place) =>
      ({ role, meter: { sample: async () => this.samples[place] } }) as unknown as MeteredMeter,
  );
  readonly lastSamples = () => this.boundary;

  /** The names of the events that were logged. */
  get logged(): readonly string[] {
    return this.logger.events.map(({ event }) => event);
  }

  sampleOf(changes: Partial<MeterSample>): MeterSample {
    const registers = { activeEnergyImport: inWh(1_000), activeEnergyExport: inWh(1_000) };
    return {
      takenAtMs: this.clock.nowMs(),
      ...registers,
      activePower: watts(0),
      resolutionMilliWh: 1_000,
      frames: [],
      ...changes,
    };
  }

  change(changes: Partial<LedgerState>): void {
    this.ledger.state = { ...this.ledger.state, ...changes };
  }

  /** Plans one dispatch, `ahead` intervals after the first. */
  ask(action: DeviceAction, amount: number, ahead = 0): void {
    const plan = { interval: intervalIndex(FIRST_INTERVAL + ahead), givenAt: height(0), promised: null };
    this.change({
      grid: { ...NO_GRID, plans: [{ ...plan, dispatches: [dispatchOf(this.self, action, amount)] }] },
    });
  }
}
