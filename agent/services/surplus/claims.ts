/**
 * The standing claims of a home's devices. A claim ends unless its controller renews it, and is suspended
 * while its device does not follow the advice.
 *
 * @source docs/reference/protocol/surplus.md, "Claims"
 */
import type { ControllerClaim } from "../../api/surplus.ts";
import { MAX_METERING_POINTS } from "../../core/membership/meteringPoints.ts";
import { MARGIN_W } from "../../core/surplus/grants.ts";
import type { SurplusTiming } from "../../core/surplus/timing.ts";

/** Enough for one device in each flat of the largest site. */
export const MAX_DEVICES = MAX_METERING_POINTS;
const DEFAULT_VALID_SECONDS = 120;
/** A device counts as running from this fraction of its minimum, so that standby power does not count. */
const RUNNING_SHARE = 1 / 2;
/** A kettle can restart a countdown. A grant waits for this many, so that one that never ends cannot hold it. */
const MAX_COUNTDOWNS = 3;

/** One device's claim. Times are on the monotonic clock. */
export type DeviceClaim = {
  request: ControllerClaim;
  isRunning: boolean;
  expiresAtMs: number;
  /** When the device last ran or had no grant. */
  usedAtMs: number;
  /** When its controller last counted down to a start, or `usedAtMs` if that is later. */
  awaitedAtMs: number;
  /** When the device last drew no more than it may. */
  obeyedAtMs: number;
};

/** The claims of one gateway. */
export class Claims {
  readonly #timing: SurplusTiming;
  #standing: readonly DeviceClaim[] = [];
  /** When each unused claim may be granted again. Withdrawing the claim does not shorten that time. */
  readonly #restsUntilMs = new Map<string, number>();

  constructor(timing: SurplusTiming) {
    this.#timing = timing;
  }

  /** Places or renews a claim. Returns false if too many devices have one. */
  place(request: ControllerClaim, nowMs: number): boolean {
    const expiresAtMs = nowMs + (request.validSeconds ?? DEFAULT_VALID_SECONDS) * 1_000;
    const leastDrawnW = Math.max(1, request.minW - (request.keptBackW ?? 0));
    const isRunning = request.powerW >= leastDrawnW * RUNNING_SHARE;
    const standing = this.standing(nowMs);
    const known = standing.find((claim) => claim.request.device === request.device);
    if (known === undefined && standing.length >= MAX_DEVICES) return false;

    // A car that has just been connected is not the device that left the last grant unused.
    const hasNewPart = request.parts?.some((part) => !known?.request.parts?.includes(part)) === true;
    const used = { usedAtMs: nowMs, awaitedAtMs: nowMs };
    const renewed = { request, isRunning, expiresAtMs };
    if (known === undefined) this.#standing = [...standing, { ...renewed, ...used, obeyedAtMs: nowMs }];
    else Object.assign(known, renewed, hasNewPart ? used : {});
    if (isRunning || hasNewPart) this.#restsUntilMs.delete(request.device);
    return true;
  }

  /** Ends the claim of one device, or of all if none is named. */
  withdraw(device?: string): void {
    this.#standing = this.#standing.filter(({ request }) => request.device !== (device ?? request.device));
  }

  /** Returns the claims that have not expired, oldest first. */
  standing(nowMs: number): readonly DeviceClaim[] {
    if (this.#standing.some(({ expiresAtMs }) => expiresAtMs <= nowMs))
      this.#standing = this.#standing.filter(({ expiresAtMs }) => expiresAtMs > nowMs);
    return this.#standing;
  }

  /** Returns the standing claims that are not suspended. */
  counted(nowMs: number): readonly DeviceClaim[] {
    return this.standing(nowMs).filter((claim) => this.suspension(claim, nowMs) === null);
  }

  /** Returns why a claim is suspended, or null if it counts. */
  suspension({ request, obeyedAtMs }: DeviceClaim, nowMs: number): "unused" | "overdrawn" | null {
    if (nowMs < (this.#restsUntilMs.get(request.device) ?? nowMs)) return "unused";
    return nowMs - obeyedAtMs > this.#timing.overdrawnMs ? "overdrawn" : null;
  }

  /** Compares what a device draws with its grant and with the home's own surplus. */
  observe(claim: DeviceClaim, grantW: number, ownSpareW: number, nowMs: number): void {
    const { device, powerW, startDelaySeconds = 0 } = claim.request;
    if (powerW <= Math.max(grantW, ownSpareW, 0) + MARGIN_W) claim.obeyedAtMs = nowMs;
    if (grantW === 0 || claim.isRunning) claim.usedAtMs = nowMs;
    if (nowMs - claim.usedAtMs <= MAX_COUNTDOWNS * startDelaySeconds * 1_000) claim.awaitedAtMs = nowMs;
    if (nowMs - claim.awaitedAtMs < this.#timing.unusedMs) return;

    for (const [name, untilMs] of this.#restsUntilMs) if (untilMs <= nowMs) this.#restsUntilMs.delete(name);
    this.#restsUntilMs.set(device, nowMs + this.#timing.unusedRestMs);
  }
}
