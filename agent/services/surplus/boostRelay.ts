/**
 * Runs a water heater or a heat pump on spare power through a relay.
 *
 * @source docs/reference/surplus-outputs.md, "Relay"
 */
import type { BoostRelayView } from "../../api/boostRelay.ts";
import type { SurplusApi, SurplusView } from "../../api/surplus.ts";
import { onTick } from "../../base/ticks.ts";
import { isAgentError } from "../../core/errors.ts";
import { availableW } from "../../core/surplus/availablePower.ts";
import { type DeviceDraw, type LoadSample, nextDeviceDraw } from "../../core/surplus/deviceDraw.ts";
import {
  nextRelayState,
  openedRelay,
  type RelayState,
  type RelayTimes,
  relayWait,
  START_DELAY_MS,
} from "../../core/surplus/relayRule.ts";
import type { BoostContact } from "../../ports/actuator.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";

/**
 * The board opens the contact this long after the last renewal. It is no multiple of the renewal period, so a
 * board that ignores renewals is found open at the next check.
 */
const BOARD_TIMER_MS = 65_000;
const RENEW_EVERY_MS = 10_000;
/** An open contact is checked too, so that a dead board is reported and claims nothing. */
const CHECK_OPEN_EVERY_MS = 60_000;
const STEP_MS = 1_000;
const RENEW_CLAIM_EVERY_MS = 30_000;
/** A board that fails in these ways still answers, so only a successful run shows that the fault is over. */
const REFUSALS: readonly (string | null)[] = ["DRIVER_EXCEPTION", "DRIVER_NOT_TAKEN"];

/** A configured relay. */
export type BoostRelayDevice = {
  readonly name: string;
  readonly contact: BoostContact;
  readonly ratedW: number;
  readonly times: RelayTimes;
};

/** The dependencies of {@link BoostRelay}. */
export type BoostRelayModules = {
  readonly surplus: Pick<SurplusApi, "advice" | "claim" | "withdraw">;
  /** Returns the newest sample of the home's power, or null while its meters are not read. */
  readonly load: () => LoadSample | null;
  /** Simulated seconds per real second. */
  readonly timeLapse: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onFault: (error: unknown) => void;
};

/** Switches one relay, and claims power for the device behind it. */
export class BoostRelay {
  readonly #device: BoostRelayDevice;
  readonly #modules: BoostRelayModules;
  #state: RelayState;
  #draw: DeviceDraw | null = null;
  #failure: string | null = null;
  #checkAtMs = 0;
  /** When the board last confirmed the contact's position, and when the contact last closed. */
  #confirmedAtMs = 0;
  #closedAtMs = 0;
  #claimed: { readonly powerW: number; readonly atMs: number } | null = null;
  #step: Promise<void> = Promise.resolve();
  #isStopped = false;
  #cancel: Cancel = () => {};

  constructor(device: BoostRelayDevice, modules: BoostRelayModules) {
    this.#device = device;
    this.#modules = modules;
    // The device may have run until a moment ago, so every start begins with a rest.
    this.#state = openedRelay(this.#ruleMs());
  }

  start(): void {
    this.#step = this.#advance().then(() => {
      if (!this.#isStopped) this.#cancel = onTick(this.#modules.clock, STEP_MS, () => this.start());
    }, this.#modules.onFault);
  }

  /** Opens the contact, without waiting for the minimum run time. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#step;
    await this.#drive(openedRelay(this.#ruleMs()));
  }

  view(): BoostRelayView {
    const { name: device, ratedW, times } = this.#device;
    const waitsFor = this.#isResting() ? "min-rest" : relayWait(this.#state, this.#ruleMs(), times);
    const { isClosed } = this.#state;
    return { device, isClosed, isDrawing: this.#isDrawing(), ratedW, waitsFor, failure: this.#failure };
  }

  async #advance(): Promise<void> {
    const { surplus, clock } = this.#modules;
    this.#noteLoad();
    const next = this.#wanted(surplus.advice());
    if (next.isClosed !== this.#state.isClosed || clock.monotonicMs() >= this.#checkAtMs)
      await this.#drive(next);
    else this.#state = next;
    this.#claim();
  }

  #noteLoad(): void {
    const { load, timeLapse } = this.#modules;
    const sample = load();
    if (sample === null || sample.atMs * timeLapse === this.#draw?.atMs) return;
    const relay = { isClosed: this.#state.isClosed, ratedW: this.#device.ratedW };
    this.#draw = nextDeviceDraw(this.#draw, { ...sample, atMs: sample.atMs * timeLapse }, relay);
  }

  /** The household's choice and a curtailment order take precedence over the minimum run time. */
  #wanted(advice: SurplusView): RelayState {
    const { name, ratedW, times } = this.#device;
    const isCurtailed = advice.devices.some(({ reason }) => reason === "curtailed");
    if (this.#state.isClosed && (!advice.consent.claims || isCurtailed)) return openedRelay(this.#ruleMs());
    return nextRelayState(this.#state, availableW(advice, name) >= ratedW, this.#ruleMs(), times);
  }

  async #drive(next: RelayState): Promise<void> {
    const { clock, logger } = this.#modules;
    const wasClosed = this.#state.isClosed;
    try {
      await (next.isClosed ? this.#close(next) : this.#open(next));
    } catch (error) {
      if (!isAgentError(error)) throw error;
      if (this.#failure !== error.code) logger.error("boost-relay.failed", error);
      this.#failure = error.code;
      const isStillHeld = wasClosed && clock.monotonicMs() < this.#confirmedAtMs + BOARD_TIMER_MS;
      this.#state = next.isClosed && isStillHeld ? next : openedRelay(this.#ruleMs());
    }
    const isSettled = !this.#state.isClosed && this.#failure === null;
    this.#checkAtMs = clock.monotonicMs() + (isSettled ? CHECK_OPEN_EVERY_MS : RENEW_EVERY_MS);
    if (this.#state.isClosed !== wasClosed)
      logger.info(wasClosed ? "boost-relay.opened" : "boost-relay.closed");
  }

  async #close(next: RelayState): Promise<void> {
    const { contact } = this.#device;
    const { clock } = this.#modules;
    if (!this.#state.isClosed) this.#closedAtMs = clock.monotonicMs();
    else if (!(await contact.isClosed())) {
      // Closing it again at once would restart a compressor without its rest.
      this.#failure = "DRIVER_NOT_TAKEN";
      this.#state = openedRelay(this.#ruleMs());
      return;
    }
    await contact.close(BOARD_TIMER_MS);
    this.#state = next;
    this.#confirmedAtMs = clock.monotonicMs();
    const hasRun = this.#confirmedAtMs > this.#closedAtMs + BOARD_TIMER_MS + RENEW_EVERY_MS;
    if (hasRun || !REFUSALS.includes(this.#failure)) this.#failure = null;
  }

  async #open(next: RelayState): Promise<void> {
    const { contact } = this.#device;
    // A board that fails to answer the read may still accept the write.
    const mayBeClosed = this.#state.isClosed || (await contact.isClosed().catch(() => true));
    if (mayBeClosed) await contact.open();
    this.#state = mayBeClosed ? openedRelay(this.#ruleMs()) : next;
    if (!REFUSALS.includes(this.#failure)) this.#failure = null;
  }

  #claim(): void {
    const { surplus, clock } = this.#modules;
    const { name, ratedW } = this.#device;
    const atMs = clock.monotonicMs();
    if (this.#isResting() || !surplus.advice().consent.claims) {
      if (this.#claimed !== null) surplus.withdraw(name);
      this.#claimed = null;
      return;
    }
    const powerW = this.#isDrawing() ? ratedW : 0;
    if (this.#claimed?.powerW === powerW && atMs < this.#claimed.atMs + RENEW_CLAIM_EVERY_MS) return;
    surplus.claim({ device: name, minW: ratedW, maxW: ratedW, powerW });
    this.#claimed = { powerW, atMs };
  }

  /** A resting device cannot use a grant, so it claims only once its start delay would outlast the rest. */
  #isResting(): boolean {
    const { isClosed, switchedAtMs } = this.#state;
    const isUnreachable = this.#failure !== null && !REFUSALS.includes(this.#failure);
    const restsUntilMs = switchedAtMs + this.#device.times.minRestMs - START_DELAY_MS;
    return !isClosed && (isUnreachable || this.#ruleMs() < restsUntilMs);
  }

  #isDrawing(): boolean {
    return this.#state.isClosed && this.#draw?.isDrawing === true;
  }

  /** Returns the time of the switching rule, which runs faster in a demo. */
  #ruleMs(): number {
    return this.#modules.clock.monotonicMs() * this.#modules.timeLapse;
  }
}
