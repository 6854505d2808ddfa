/** A meter of one kind at one place of a physical home. */
import { type W, wh } from "../../../../agent/core/units.ts";
import type { Clock } from "../../../../agent/ports/clock.ts";
import type { Meter, MeterSample } from "../../../../agent/ports/meter.ts";
import type { MeteredMeter } from "../../../../agent/services/metering/meterReader.ts";
import { DriverError } from "../../../../drivers/driverError.ts";
import type { InstalledMeter } from "../plan/arrangements.ts";
import type { PhysicalHome } from "./physicalHome.ts";

/** One error serves all timeouts, because capturing a stack for each would dominate the nights. */
const TIMEOUT = new DriverError("DRIVER_TIMEOUT", { unitId: 1 });
const SAMPLE_MS = 50;
const KWH = 1_000;
/** A lossy meter loses one answer in this many. */
const LOSS_PERIOD = 3;

export class SimulatedMeter {
  readonly installed: InstalledMeter;
  serial: string;
  trouble: "silent" | "lossy" | "coarse" | "zero" | null = null;
  /** False from a swap until the gateway is told of it. */
  isExpected = true;
  readonly #home: PhysicalHome;
  /** What the registers show in addition to the true counters. */
  #offset = { inWh: 5_000_400, outWh: 703_210 };
  #requests = 0;
  #timeouts = 0;
  #answeredOutWh: number | null = null;
  #answeredStepWh = 1;

  constructor(home: PhysicalHome, installed: InstalledMeter, serial: string) {
    this.#home = home;
    this.installed = installed;
    this.serial = serial;
  }

  /** The step of the registers in Wh. */
  get stepWh(): number {
    return this.installed.kind === "whole-kwh" || this.trouble === "coarse" ? KWH : 1;
  }

  /** The step of the registers at the last boundary, or now if that is coarser. */
  get boundaryStepWh(): number {
    return Math.max(this.#answeredStepWh, this.stepWh);
  }

  /** Returns the true output at its latest usable answer for a boundary, or null if it gave none since the last call. */
  takeAnswer(): number | null {
    const outWh = this.#answeredOutWh;
    this.#answeredOutWh = null;
    return outWh;
  }

  /** The registers that the meter's role is settled on, as the display shows them. */
  display(): number[] {
    this.#home.update();
    const inWh = this.#shown("inWh");
    const outWh = this.installed.kind === "import-only" ? 0 : this.#shown("outWh");
    return { grid: [inWh, outWh], consumption: [inWh], generation: [outWh] }[this.installed.role];
  }

  /** Installs a new meter that has counted only a little on the test bench. */
  replace(serial: string): void {
    this.#home.update();
    this.serial = serial;
    this.isExpected = false;
    this.#offset = { inWh: 2_000 - this.#counter.inWh, outWh: 1_000 - this.#counter.outWh };
  }

  /** Returns the meter as the gateway sees it. Samples carry the time of the gateway's clock. */
  configured(clock: Clock, unitId: number): MeteredMeter {
    const { role, kind } = this.installed;
    return { role, definition: kind, unitId, meter: this.#port(clock) };
  }

  #port(clock: Clock): Meter {
    return {
      sampleDurationMs: SAMPLE_MS,
      sample: async (purpose = "settlement") => this.#sample(clock, purpose === "settlement"),
      readOut: () => Promise.reject(TIMEOUT),
      meterSerial: async () => (this.installed.kind === "anonymous" ? null : this.serial),
      counters: () => ({
        ok: 0,
        timeout: this.#timeouts,
        crc: 0,
        wrongUnit: 0,
        exception: 0,
        late: 0,
        echo: 0,
      }),
    };
  }

  get #counter() {
    return this.#home.counters[this.installed.place];
  }

  #sample(clock: Clock, isForSettlement: boolean): MeterSample {
    this.#home.update();
    const { kind } = this.installed;
    this.#requests += 1;
    const isLost = this.trouble === "lossy" && this.#requests % LOSS_PERIOD === 0;
    if (isLost || this.trouble === "silent" || (kind === "inverter" && !this.#home.isSunUp)) {
      this.#timeouts += 1;
      throw TIMEOUT;
    }
    if (isForSettlement && this.isExpected && this.trouble !== "zero" && clock.trust() !== "unsynchronised")
      [this.#answeredOutWh, this.#answeredStepWh] = [this.#counter.outWh, this.stepWh];
    return {
      takenAtMs: clock.nowMs(),
      activeEnergyImport: kind === "inverter" ? null : wh(BigInt(this.#shown("inWh"))),
      activeEnergyExport: kind === "import-only" ? null : wh(BigInt(this.#shown("outWh"))),
      activePower: this.stepWh === KWH ? null : (Math.round(this.#counter.powerW) as W),
      resolutionMilliWh: this.stepWh * 1_000,
      frames: [],
    };
  }

  #shown(register: "inWh" | "outWh"): number {
    if (this.trouble === "zero") return 0;
    return Math.floor((this.#counter[register] + this.#offset[register]) / this.stepWh) * this.stepWh;
  }
}
