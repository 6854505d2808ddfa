/**
 * Runs one battery or generator. It reads the device and its meter, passes on the dispatch for the current
 * interval, and releases the device after a failure.
 *
 * @source docs/reference/batteries.md, "During a dispatch"
 */

import type { DispatchableView } from "../../api/dispatchables.ts";
import type { Code } from "../../codes/codes.ts";
import { isStopped } from "../../core/council/council.ts";
import { isAgentError } from "../../core/errors.ts";
import { DEVICE_ACTIONS, type DeviceAction, type Dispatch } from "../../core/grid/deviceOffer.ts";
import { dispatchesFor } from "../../core/grid/gridState.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { boundaryToleranceMs, intervalAt, laterInterval } from "../../core/metering/interval.ts";
import type { BatteryState, Dispatchable } from "../../ports/dispatchable.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { CurtailmentModules } from "../curtailment/curtailment.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { spareWh } from "./batteryBudget.ts";
import { BatteryControl } from "./batteryControl.ts";
import { type Demand, type DeviceControl, meteredHours } from "./deviceControl.ts";
import type { Ability } from "./dueOffer.ts";
import { GeneratorControl } from "./generatorControl.ts";
import { WriteHealth } from "./writeHealth.ts";

/** The dependencies of {@link DeviceRun}. */
export type DeviceModules = Pick<
  CurtailmentModules,
  "self" | "meters" | "lastSamples" | "clock" | "logger"
> & {
  readonly ledger: Pick<LedgerService, "state" | "next" | "onCommit">;
};

/**
 * A fraction of the battery's capacity. A smaller error in the offer on the ledger is not worth a
 * transaction.
 */
const SLACK_SHARE = 0.05;
/**
 * After another controller has changed a device, edso leaves it alone for as many intervals as the street
 * plans ahead.
 */
const OVERRIDE_INTERVALS = 2;

/** Polls and commands one device. */
export class DeviceRun {
  readonly #device: Dispatchable;
  readonly #modules: DeviceModules;
  readonly #writes: WriteHealth;
  readonly #control: DeviceControl;
  #shown: BatteryState | null = null;
  #samples: readonly MeterSample[] | null = null;
  /** The error code of the last poll, if it failed. */
  #failure: string | null = null;
  #doing: DeviceAction | null = null;
  /** The next three times are on the monotonic clock. */
  #polledAtMs: number | null = null;
  #readAtMs = -Infinity;
  #overriddenUntilMs = -Infinity;

  constructor(device: Dispatchable, modules: DeviceModules) {
    this.#device = device;
    this.#modules = modules;
    const parts = { clock: modules.clock, pace: this.#genesis };
    this.#writes = new WriteHealth(parts);
    this.#control =
      device.kind === "battery"
        ? new BatteryControl(device, { ...parts, writes: this.#writes })
        : new GeneratorControl(device, { ...parts, writes: this.#writes, mode: this.#genesis.mode });
  }

  /**
   * True while the device is under edso's control, resting or overridden, or is dispatched in this interval
   * or the next.
   */
  get isBusy(): boolean {
    const isAsked = this.#asked(0) !== undefined || this.#asked(1) !== undefined;
    return isAsked || this.#control.isBusy || this.#isOverridden;
  }

  async poll(): Promise<void> {
    try {
      if (await this.#read()) {
        this.#note(await this.#control.act(this.#demand()));
        await this.#testWrites();
        this.#failure = null;
      }
    } catch (error) {
      await this.#fail(error);
    }
    this.#polledAtMs = this.#modules.clock.monotonicMs();
  }

  /** Returns what the device can offer to the street, as of the last poll. */
  abilities(): readonly Ability[] {
    const device = this.#device;
    const shown = this.#shown;
    const hours = meteredHours(this.#genesis, this.#genesis.intervalMs);
    const works = this.#failure === null && this.#writes.failure === null;
    return DEVICE_ACTIONS.filter((action) => action in device.prices).map((action) => {
      const price = works && this.#allows(action) ? (device.prices[action] ?? null) : null;
      const able = { action, fuel: device.fuel, price };
      const leastWh =
        device.kind === "generator" ? Math.ceil((device.ratedW * device.leastRunSeconds) / 3_600) : 0;
      if (device.kind === "generator" || action === "run" || shown === null)
        return { ...able, intervalWh: Math.floor(device.ratedW * hours), leastWh, store: null };
      const running = this.#asked(0);
      const store = {
        spareWh: spareWh(device, shown, action),
        runningWh: running?.action === action ? Number(running.wh) : 0,
        slackWh: device.capacityWh * SLACK_SHARE,
      };
      return { ...able, intervalWh: Math.floor(Math.min(device.ratedW, shown.mostW[action]) * hours), store };
    });
  }

  view(): DispatchableView {
    const device = this.#device;
    const { kind, fuel, unitId, ratedW } = device;
    const priced = DEVICE_ACTIONS.filter((action) => (device.prices[action] ?? null) !== null);
    const drawnW = sumOf(this.#samples, "activePower");
    return {
      kind,
      fuel,
      unitId,
      ratedW,
      allowed: priced,
      chargePercent: this.#shown?.chargePercent ?? null,
      reservePercent: device.kind === "battery" ? device.reservePercent : null,
      powerW: drawnW === null ? null : 0 - Math.round(drawnW),
      ageSeconds:
        this.#polledAtMs === null
          ? null
          : Math.floor((this.#modules.clock.monotonicMs() - this.#polledAtMs) / 1_000),
      doing: this.#doing,
      askedWh: Number(this.#asked(0)?.wh ?? 0n),
      reason:
        this.#failure ??
        this.#writes.failure ??
        priced.flatMap((action) => this.#blocker(action) ?? [])[0] ??
        null,
    };
  }

  get #genesis(): GenesisBody {
    return this.#modules.ledger.next.genesis;
  }

  get #isOverridden(): boolean {
    return this.#modules.clock.monotonicMs() < this.#overriddenUntilMs;
  }

  /** The indexes of the enrolled meters that have this device's fuel. */
  get #meterIndexes(): readonly number[] {
    const { ledger, self } = this.#modules;
    const meters = ledger.next.roster.byId.get(self)?.meters ?? [];
    return meters.flatMap(({ fuel }, place) => (fuel === this.#device.fuel ? place : []));
  }

  /**
   * Reads the device and its meters. Only metered energy is paid for, so a meter that does not respond counts
   * as a failure of the device.
   *
   * @returns false if a read failed but a generator keeps running
   */
  async #read(): Promise<boolean> {
    const { meters, clock } = this.#modules;
    try {
      const samples = await Promise.all(
        this.#meterIndexes.flatMap((place) => meters[place]?.meter.sample("profile") ?? []),
      );
      this.#shown = await this.#control.read();
      [this.#samples, this.#readAtMs] = [samples, clock.monotonicMs()];
      return true;
    } catch (error) {
      const unreadMs = clock.monotonicMs() - this.#readAtMs;
      if (isAgentError(error) && this.#control.ridesThrough(this.#demand(unreadMs), unreadMs)) return false;
      throw error;
    }
  }

  /**
   * Tests a device whose writes have failed. Such a device is not offered and gets no commands, so only a
   * test can show that it works again.
   */
  async #testWrites(): Promise<void> {
    const action = DEVICE_ACTIONS.find((one) => this.#allows(one));
    if (action !== undefined && this.#writes.isTestDue && !this.#device.driver.isHeld())
      await this.#control.testWrites(action);
  }

  async #fail(error: unknown): Promise<void> {
    const { logger, clock } = this.#modules;
    const { fuel, unitId, driver } = this.#device;
    await this.#control
      .abort()
      .catch((cause: unknown) => logger.error("dispatch.not-released", cause, { fuel, unitId }));
    const code = isAgentError(error) ? error.code : "DRIVER_UNEXPECTED";
    if (!isAgentError(error)) logger.error("dispatch.failed", error);
    else if (this.#failure !== code) logger.error("dispatch.device-failed", error, { fuel, unitId });
    if (code === "DRIVER_OVERRIDDEN")
      this.#overriddenUntilMs = clock.monotonicMs() + OVERRIDE_INTERVALS * this.#genesis.intervalMs;
    [this.#failure, this.#shown, this.#samples] = [code, null, null];
    if (!driver.isHeld()) this.#note(null);
  }

  /**
   * Returns the device's dispatch for the interval that is `ahead` intervals after the current one, if it may
   * be followed.
   */
  #asked(ahead: number): Dispatch | undefined {
    const { ledger, self, clock } = this.#modules;
    const { state } = ledger;
    if (clock.trust() === "unsynchronised" || isStopped(state, self)) return undefined;
    const at = laterInterval(intervalAt(clock.nowMs(), this.#genesis.intervalMs), ahead);
    const isCurtailed = state.orders.some(
      ({ member, interval, kind }) => member === self && interval === at && kind === "consumption",
    );
    return dispatchesFor(state, self, at).find(
      ({ action, fuel }) =>
        fuel === this.#device.fuel && this.#allows(action) && !(action === "charge" && isCurtailed),
    );
  }

  #allows(action: DeviceAction): boolean {
    return (this.#device.prices[action] ?? null) !== null && this.#blocker(action) === null;
  }

  #blocker(action: DeviceAction): Code | null {
    if (this.#meterIndexes.length === 0) return "OFFER_NO_METER";
    if (this.#isOverridden) return "DRIVER_OVERRIDDEN";
    if (action === "discharge" && this.#shown?.stopsItself === false) return "BATTERY_NO_FAILSAFE";
    const isSeen = this.#modules.meters.some(({ role }) => role === "grid");
    return action !== "run" && !isSeen ? "BATTERY_CHARGE_UNMETERED" : null;
  }

  /**
   * Calculates what remains to be delivered.
   *
   * @param unreadMs the age of the samples; a generator is assumed to have run at its rated power since then
   */
  #demand(unreadMs = 0): Demand {
    const { intervalMs } = this.#genesis;
    const nowMs = this.#modules.clock.nowMs();
    const passedMs = nowMs % intervalMs;
    const ahead = { leftMs: intervalMs - passedMs, nextWh: Number(this.#asked(1)?.wh ?? 0n) };
    const dispatch = this.#asked(0);
    if (dispatch === undefined) return { ...ahead, action: null, leftWh: 0 };
    const { action } = dispatch;
    const ratedWh = (durationMs: number) => this.#device.ratedW * meteredHours(this.#genesis, durationMs);
    // Without a sample from the start of the interval, assume that the device has been on schedule so far.
    const assumedWh = action === "run" ? ratedWh(passedMs) : (Number(dispatch.wh) * passedMs) / intervalMs;
    const meteredWh = this.#meteredSince(nowMs - passedMs, action);
    const doneWh = meteredWh === null ? assumedWh : meteredWh + ratedWh(Math.min(unreadMs, passedMs));
    return { ...ahead, action, leftWh: Number(dispatch.wh) - doneWh };
  }

  #meteredSince(boundaryMs: number, action: DeviceAction): number | null {
    const last = this.#modules.lastSamples();
    const toleranceMs = boundaryToleranceMs(this.#genesis.intervalMs);
    const atBoundary = this.#meterIndexes.flatMap((place) => {
      const one = last[place];
      return one?.kind === "measured" && Math.abs(one.sample.takenAtMs - boundaryMs) <= toleranceMs
        ? one.sample
        : [];
    });
    const register = action === "charge" ? "activeEnergyImport" : "activeEnergyExport";
    const start = sumOf(atBoundary, register);
    const now = sumOf(this.#samples, register);
    return start === null || now === null || now < start || atBoundary.length < this.#meterIndexes.length
      ? null
      : now - start;
  }

  #note(doing: DeviceAction | null): void {
    if (doing === this.#doing) return;
    this.#modules.logger.info(doing === null ? "dispatch.released" : "dispatch.acts", {
      fuel: this.#device.fuel,
      action: doing ?? this.#doing,
    });
    this.#doing = doing;
  }
}

function sumOf(
  samples: readonly MeterSample[] | null,
  quantity: "activePower" | "activeEnergyImport" | "activeEnergyExport",
): number | null {
  if (samples === null || samples.length === 0 || samples.some((sample) => sample[quantity] === null))
    return null;
  return samples.reduce((sum, sample) => sum + Number(sample[quantity]), 0);
}
