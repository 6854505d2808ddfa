/**
 * Claims the street's surplus for evcc, which cannot send a claim itself.
 *
 * @source docs/reference/surplus-outputs.md, "evcc"
 */
import { noteChange, onTick } from "../../base/ticks.ts";
import { EVCC_DEVICE } from "../../core/surplus/deviceNames.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Evcc, EvccAnswer } from "../../ports/evcc.ts";
import type { Surplus } from "./onDemand.ts";

const POLL_EVERY_MS = 10_000;
/** The claim survives two failed requests, and ends without any action if evcc stays silent. */
const CLAIM_SECONDS = 45;
/** A restart of evcc takes less time than this many requests, and is not reported. */
const REPORTED_FAILURES = 6;
/** evcc reads its meters every 30 seconds by default, so it has missed several turns after this time. */
const FETCH_OVERDUE_MS = 300_000;

/** The dependencies of {@link EvccClaims}. */
export type EvccClaimsModules = {
  readonly evcc: Evcc;
  readonly surplus: Pick<Surplus, "advice" | "claim" | "withdraw" | "evccFetchedAtMs">;
  readonly clock: Clock;
  readonly onFault: (error: unknown) => void;
};

/** Polls evcc while the household allows claims. */
export class EvccClaims {
  readonly #modules: EvccClaimsModules;
  #failures = 0;
  #lastFailure: (EvccAnswer & { readonly kind: "failed" }) | null = null;
  /** Since when evcc has answered every request, or null if it did not answer the last one. */
  #answersSinceMs: number | null = null;
  /** The code of the notice after the last request. */
  #noticed: string | undefined;
  #isStopped = false;
  #cancel: Cancel = () => {};

  constructor(modules: EvccClaimsModules) {
    this.#modules = modules;
  }

  start(): void {
    this.#poll().then(() => {
      const code = this.notices()[0]?.code;
      if (code !== this.#noticed) noteChange();
      this.#noticed = code;

      if (!this.#isStopped) this.#cancel = onTick(this.#modules.clock, POLL_EVERY_MS, () => this.start());
    }, this.#modules.onFault);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Returns true if evcc has recently fetched its advice with its key. */
  isFetching(): boolean {
    const { surplus, clock } = this.#modules;
    return clock.monotonicMs() - (surplus.evccFetchedAtMs() ?? Number.NEGATIVE_INFINITY) < FETCH_OVERDUE_MS;
  }

  /** Returns the notice about a lasting failure, if there is one. */
  notices() {
    const nowMs = this.#modules.clock.monotonicMs();
    if (nowMs - (this.#answersSinceMs ?? nowMs) >= FETCH_OVERDUE_MS && !this.isFetching()) {
      const says =
        "evcc is running, but does not fetch its grant from this gateway, so it uses no power from the street.";
      return [{ code: "EVCC_NOT_FETCHING" as const, says }];
    }

    if (this.#lastFailure === null || this.#failures < REPORTED_FAILURES) return [];
    const { code, why } = this.#lastFailure;
    return [{ code, says: `evcc ${why}, so it gets no power from the street.` }];
  }

  async #poll(): Promise<void> {
    const { evcc, surplus, clock } = this.#modules;
    const answer = surplus.advice().consent.claims ? await evcc.read() : null;
    if (this.#isStopped) return;
    this.#lastFailure = answer?.kind === "failed" ? answer : null;
    this.#failures = this.#lastFailure === null ? 0 : this.#failures + 1;
    this.#answersSinceMs = answer?.kind === "read" ? (this.#answersSinceMs ?? clock.monotonicMs()) : null;
    if (answer?.kind !== "read") return;
    if (answer.demand === null) surplus.withdraw(EVCC_DEVICE);
    else surplus.claim({ device: EVCC_DEVICE, ...answer.demand, validSeconds: CLAIM_SECONDS });
  }
}
