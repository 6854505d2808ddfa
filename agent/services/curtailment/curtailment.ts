/**
 * Carries out curtailment orders in one household. The service acknowledges an order on the ledger if it has
 * a working actuator. It limits the actuators from shortly before the interval until its end, checks the
 * meters in between, and then restores the previous settings.
 *
 * The meter readings determine whether the household complied. No other service waits for this one.
 *
 * @source docs/reference/protocol/curtailment.md, "How a gateway obeys an order"
 */

import type { ActuatorView } from "../../api/actuators.ts";
import type { CurtailmentView } from "../../api/status.ts";
import { isAgentError } from "../../core/errors.ts";
import { maxOf, type OrderKind, type StandingOrder } from "../../core/market/curtail.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import {
  boundaryToleranceMs,
  intervalAt,
  intervalEndMs,
  intervalStartMs,
} from "../../core/metering/interval.ts";
import type { UnixMs } from "../../core/units.ts";
import type { Actuator } from "../../ports/actuator.ts";
import type { Cancel } from "../../ports/clock.ts";
import type { LastSample, MeteredMeter } from "../metering/meterReader.ts";
import {
  type Acknowledgements,
  type AcknowledgementsModules,
  acknowledgements,
  ownOrders,
} from "./acknowledgements.ts";
import { ActuatorHealth } from "./actuatorHealth.ts";
import { limitPermille, otherSideW, type SampledMeter, usedWh } from "./curtailmentBudget.ts";

/** An actuator and the kind of order that it serves. */
export type LimitedDevice = {
  readonly definition: string;
  readonly unitId: number;
  readonly limits: OrderKind;
  /** The rated power of the equipment that it limits. */
  readonly ratedW: number;
  readonly actuator: Actuator;
};

/** The dependencies of the curtailment service. */
export type CurtailmentModules = Omit<AcknowledgementsModules, "blocker"> & {
  readonly actuators: readonly LimitedDevice[];
  readonly meters: readonly MeteredMeter[];
  /** Returns the latest sample of each meter. */
  readonly lastSamples: () => readonly LastSample[];
};

/**
 * How often meters and actuators are checked: the minimum and maximum per interval, and the preferred
 * spacing.
 */
const CHECKS = { fewest: 4, most: 30, everyMs: 30_000 } as const;
/**
 * How long a device keeps a limit after the interval ends, so that it does not lift the limit slightly too
 * early.
 */
const HOLD_MARGIN_S = 2;
/** The longest hold time that an actuator accepts. For a longer order, the limit is sent again. */
const MAX_HOLD_S = 28_800;

/** Manages the curtailment orders, acknowledgements and actuators of one gateway. */
export class CurtailmentService {
  readonly #modules: CurtailmentModules;
  readonly #acknowledgements: Acknowledgements;
  readonly #health: ActuatorHealth;
  #cancel: Cancel = () => {};
  #stopListening: () => void = () => {};
  #isStopped = false;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(modules: CurtailmentModules) {
    this.#modules = modules;
    this.#health = new ActuatorHealth(modules);
    this.#acknowledgements = acknowledgements({ ...modules, blocker: (kind) => this.#blocker(kind) });
  }

  /** Starts reacting to committed blocks and schedules the periodic checks. */
  start(): void {
    this.#stopListening = this.#modules.ledger.onCommit(() =>
      this.#inTurn(() => this.#acknowledgements.check()),
    );
    this.#schedule();
  }

  /** Restores the previous settings, so that nothing stays limited while the gateway is not running. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopListening();
    this.#cancel();
    await this.#turn;
    for (const device of this.#modules.actuators)
      if (device.actuator.hold() !== null) await this.#health.try(device, () => device.actuator.restore());
  }

  /** Returns this member's curtailment orders for intervals that are not yet settled. */
  orders(): readonly CurtailmentView[] {
    return this.#own().map((order): CurtailmentView => {
      const { interval, kind, acknowledged } = order;
      const reason = this.#acknowledgements.blockerOf(order);
      return { interval, kind, maxWh: Number(maxOf(order)), acknowledged, reason };
    });
  }

  /** Returns the actuators and their state. */
  devices(): readonly ActuatorView[] {
    return this.#modules.actuators.map((device): ActuatorView => {
      const { definition, unitId, limits, ratedW, actuator } = device;
      const isLimited = actuator.hold() !== null;
      return { definition, unitId, limits, ratedW, isLimited, reason: this.#health.failureOf(device) };
    });
  }

  get #genesis(): GenesisBody {
    return this.#modules.context.genesis;
  }

  #own(): readonly StandingOrder[] {
    return ownOrders(this.#modules);
  }

  /**
   * Schedules the next check. Checks are spread evenly over an interval: the last one prepares the next
   * interval, and the first one ends the previous one.
   */
  #schedule(): void {
    const { clock, actuators } = this.#modules;
    if (this.#isStopped || actuators.length === 0) return;
    const { intervalMs } = this.#genesis;
    const stepMs = intervalMs / checksPerInterval(intervalMs);
    const nowMs = clock.nowMs();
    const nextMs = (Math.floor(nowMs / stepMs) + 1) * stepMs;
    this.#cancel = clock.after(Math.ceil(nextMs - nowMs), () => {
      this.#inTurn(() => this.#check(clock.nowMs()));
      this.#schedule();
    });
  }

  /** Runs tasks one at a time. Errors are logged and do not stop the service. */
  #inTurn(work: () => Promise<void>): void {
    const run = () => (this.#isStopped ? undefined : work());
    this.#turn = this.#turn
      .then(run)
      .catch((error: unknown) => this.#modules.logger.error("curtailment.failed", error));
  }

  /**
   * Returns why this gateway cannot obey an order, or null if an actuator responds and has not rejected its
   * last limit.
   */
  async #blocker(kind: OrderKind): Promise<string | null> {
    const devices = this.#modules.actuators.filter(({ limits }) => limits === kind);
    if (devices.length === 0) return "no actuator";
    for (const device of devices) await this.#health.try(device, () => device.actuator.read());
    const failures = devices.map((device) => this.#health.failureOf(device));
    return failures.includes(null) ? null : failures.join(", ");
  }

  async #check(nowMs: UnixMs): Promise<void> {
    await this.#acknowledgements.check();
    for (const device of this.#modules.actuators) {
      const { actuator } = device;
      const isDue = (actuator.hold()?.endsAtMs ?? Number.POSITIVE_INFINITY) <= nowMs;
      if (isDue) await this.#health.try(device, () => actuator.liftWhenDue(nowMs));
      await this.#act(device, nowMs);
    }
  }

  async #act(device: LimitedDevice, nowMs: UnixMs): Promise<void> {
    const { intervalMs } = this.#genesis;
    const { actuator, limits } = device;
    const present = intervalAt(nowMs, intervalMs);
    const place = (nowMs - intervalStartMs(present, intervalMs)) / intervalMs;
    const checks = checksPerInterval(intervalMs);
    const isFirst = place < 1 / checks;
    const isLast = place >= (checks - 1) / checks;
    const orderOf = (interval: number) =>
      this.#own().find((order) => order.kind === limits && order.interval === interval);
    const now = orderOf(present);
    const next = isLast ? orderOf(present + 1) : undefined;
    if (now === undefined && next === undefined) {
      if (actuator.hold() !== null) await this.#health.try(device, () => actuator.restore());
      return;
    }
    if (this.#health.isOverridden(device)) return;
    // The meters are busy with the boundary reading, and the limit that was set before the boundary still
    // applies.
    if (isFirst && actuator.hold() !== null) return;
    const sampled = await this.#sample();
    const permille = Math.min(
      now === undefined ? Number.POSITIVE_INFINITY : this.#permille(device, now, nowMs, sampled),
      next === undefined ? Number.POSITIVE_INFINITY : this.#permille(device, next, nowMs, sampled),
    );
    const endMs = intervalEndMs((next ?? now)?.interval ?? present, intervalMs);
    await this.#limit(device, permille, endMs);
  }

  async #limit(device: LimitedDevice, limitPermille: number, endMs: UnixMs): Promise<void> {
    const { clock, logger } = this.#modules;
    const { actuator, limits } = device;
    const isNew = actuator.hold() === null;
    const holdS = Math.min(
      MAX_HOLD_S,
      Math.max(1, Math.ceil((endMs - clock.nowMs()) / 1000) + HOLD_MARGIN_S),
    );
    const isDone = await this.#health.tryLimit(device, endMs, () => actuator.limit({ limitPermille, holdS }));
    if (isDone && isNew) logger.info("curtailment.acts", { order: limits, holdS });
    logger.debug("curtailment.limit", { order: limits, limitPermille, holdS });
  }

  #permille(
    { limits, ratedW }: LimitedDevice,
    order: StandingOrder,
    nowMs: UnixMs,
    sampled: readonly SampledMeter[] | null,
  ): number {
    const { intervalMs, timeLapse } = this.#genesis;
    const startMs = intervalStartMs(order.interval, intervalMs);
    const hasBegun = nowMs >= startMs;
    const start = hasBegun ? this.#boundary(startMs) : null;
    const used = start === null || sampled === null ? null : usedWh(limits, start, sampled);
    // Without meter samples, spread the allowed energy evenly over the interval.
    const isSpread = !hasBegun || used === null;
    return limitPermille({
      leftWh: Number(maxOf(order)) - (isSpread ? 0 : used),
      leftMs: isSpread ? intervalMs : Math.max(1, startMs + intervalMs - nowMs),
      timeLapse,
      otherSideW: sampled === null ? 0 : otherSideW(limits, sampled),
      ratedW,
    });
  }

  /** Returns the samples taken at an interval boundary, or null if any meter was not read there. */
  #boundary(atMs: UnixMs): readonly SampledMeter[] | null {
    const { meters, lastSamples } = this.#modules;
    const toleranceMs = boundaryToleranceMs(this.#genesis.intervalMs);
    const samples = lastSamples().flatMap((last, index) => {
      const role = meters[index]?.role;
      if (role === undefined || last.kind !== "measured") return [];
      return Math.abs(last.sample.takenAtMs - atMs) <= toleranceMs ? [{ role, sample: last.sample }] : [];
    });
    return samples.length === meters.length ? samples : null;
  }

  async #sample(): Promise<readonly SampledMeter[] | null> {
    try {
      return await Promise.all(
        this.#modules.meters.map(async ({ role, meter }) => ({
          role,
          sample: await meter.sample("profile"),
        })),
      );
    } catch (error) {
      if (!isAgentError(error)) throw error;
      return null;
    }
  }
}

/**
 * Restores the actuators that an earlier run left limited. Used when the gateway may not get as far as
 * running the service.
 */
export async function restoreLimits({
  actuators,
  logger,
}: Pick<CurtailmentModules, "actuators" | "logger">): Promise<void> {
  for (const { actuator, definition, unitId } of actuators)
    if (actuator.hold() !== null)
      await actuator
        .restore()
        .catch((error: unknown) =>
          logger.error("curtailment.actuator-failed", error, { definition, unitId }),
        );
}

/** Returns how many times meters and actuators are checked per interval. */
export function checksPerInterval(intervalMs: number): number {
  return Math.min(CHECKS.most, Math.max(CHECKS.fewest, Math.floor(intervalMs / CHECKS.everyMs)));
}
