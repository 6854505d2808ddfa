/**
 * Claims the street's surplus for evcc, which cannot send a claim itself.
 *
 * @source docs/reference/surplus-outputs.md, "evcc"
 */
import type { SurplusApi } from "../../api/surplus.ts";
import { onTick } from "../../base/ticks.ts";
import { EVCC_DEVICE } from "../../core/surplus/deviceNames.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Evcc, EvccAnswer } from "../../ports/evcc.ts";

const POLL_EVERY_MS = 10_000;
/** The claim survives two failed requests, and ends without any action if evcc stays silent. */
const CLAIM_SECONDS = 45;
/** A restart of evcc takes less time than this many requests, and is not reported. */
const REPORTED_FAILURES = 6;

/** The dependencies of {@link EvccClaims}. */
export type EvccClaimsModules = {
  readonly evcc: Evcc;
  readonly surplus: Pick<SurplusApi, "advice" | "claim" | "withdraw">;
  readonly clock: Clock;
  readonly onFault: (error: unknown) => void;
};

/** Polls evcc while the household allows claims. */
export class EvccClaims {
  readonly #modules: EvccClaimsModules;
  #failures = 0;
  #lastFailure: (EvccAnswer & { readonly kind: "failed" }) | null = null;
  #isStopped = false;
  #cancel: Cancel = () => {};

  constructor(modules: EvccClaimsModules) {
    this.#modules = modules;
  }

  start(): void {
    this.#poll().then(() => {
      if (!this.#isStopped) this.#cancel = onTick(this.#modules.clock, POLL_EVERY_MS, () => this.start());
    }, this.#modules.onFault);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Returns the notice about a lasting failure, if there is one. */
  notices() {
    if (this.#lastFailure === null || this.#failures < REPORTED_FAILURES) return [];
    const { code, why } = this.#lastFailure;
    return [{ code, says: `evcc ${why}, so it gets no power from the street.` }];
  }

  async #poll(): Promise<void> {
    const { evcc, surplus } = this.#modules;
    const answer = surplus.advice().consent.claims ? await evcc.read() : null;
    if (this.#isStopped) return;
    this.#lastFailure = answer?.kind === "failed" ? answer : null;
    this.#failures = this.#lastFailure === null ? 0 : this.#failures + 1;
    if (answer?.kind !== "read") return;
    if (answer.demand === null) surplus.withdraw(EVCC_DEVICE);
    else surplus.claim({ device: EVCC_DEVICE, ...answer.demand, validSeconds: CLAIM_SECONDS });
  }
}
