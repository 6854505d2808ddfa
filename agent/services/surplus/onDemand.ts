/**
 * Holds the household's consent to the surplus signal, and loads and runs the signal only while that consent
 * stands. The neighbours' notes are forwarded either way, because this gateway may be their only link.
 */
import type { ClaimRequest, ConsentRequest, SurplusApi, SurplusView } from "../../api/surplus.ts";
import { Turns } from "../../base/turns.ts";
import { EVCC_DEVICE } from "../../core/surplus/deviceNames.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { SurplusChoices, SurplusConsentStore } from "../../ports/surplusConsent.ts";
import type { Closers } from "../base/closers.ts";
import type { NoteGate, NoteGateModules } from "./noteGate.ts";
import type { SignalModules, SignalView, SurplusSignal } from "./signal.ts";

/** The dependencies of {@link startSurplus}. Without a store, the signal stays off. */
export type SurplusModules = SignalModules &
  NoteGateModules & { readonly surplusConsent?: SurplusConsentStore };

/** The running service. */
export type Surplus = SurplusApi & {
  /** Returns the monotonic time at which evcc last fetched its advice, or null if it has not since the start. */
  evccFetchedAtMs(): number | null;
};

const CHOICES = ["claims", "sharesPower"] as const;
const NO_CONSENT = { claims: false, sharesPower: false };
const ALWAYS_OFF: SurplusConsentStore = { fixed: NO_CONSENT, read: () => NO_CONSENT, keep: async () => {} };
const OFF: SignalView = {
  streetSpareW: null,
  ownSpareW: null,
  grantW: 0,
  importW: 0,
  reason: "off",
  devices: [],
  neighbours: { heard: 0, claiming: 0 },
};

/** Starts forwarding notes, and starts the signal if the household has turned it on. */
export async function startSurplus(modules: SurplusModules, closers: Closers): Promise<Surplus> {
  const surplus = new SurplusOnDemand(modules);
  closers.push(() => surplus.stop());
  await surplus.start();
  return surplus;
}

/** The surplus signal of one gateway, whether it is on or off. */
class SurplusOnDemand implements Surplus {
  readonly #modules: SurplusModules;
  readonly #store: SurplusConsentStore;
  readonly #listeners = new Set<(advice: SurplusView) => void>();
  readonly #changes = new Turns();
  #stored: SurplusChoices;
  #gate: Promise<NoteGate> | null = null;
  #signal: SurplusSignal | null = null;
  #evccFetchedAtMs: number | null = null;
  #isStopped = false;

  constructor(modules: SurplusModules) {
    this.#modules = modules;
    this.#store = modules.surplusConsent ?? ALWAYS_OFF;
    this.#stored = this.#store.read();
  }

  start(): Promise<void> {
    this.#modules.transport.surplusTopic?.serve((bytes) => this.#receive(bytes));
    return this.#changes.take(() => this.#follow());
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    this.#modules.transport.surplusTopic?.serve(null);
    return this.#changes.take(() => this.#follow());
  }

  evccFetchedAtMs(): number | null {
    return this.#evccFetchedAtMs;
  }

  advice(reader?: string): SurplusView {
    if (reader === EVCC_DEVICE) this.#evccFetchedAtMs = this.#modules.clock.monotonicMs();
    const fixed = CHOICES.filter((name) => this.#store.fixed[name] !== undefined);
    return { schema: "edso.surplus/1", consent: this.#consent(), fixed, ...(this.#signal?.view() ?? OFF) };
  }

  consent(request: ConsentRequest): Promise<Verdict<SurplusView>> {
    return this.#changes.take(async () => {
      const { fixed } = this.#store;
      const refused = CHOICES.find((name) => fixed[name] !== undefined && request[name] === !fixed[name]);
      if (refused !== undefined)
        return reject(
          "SURPLUS_CONSENT_FIXED",
          `the configuration sets surplus.${refused} to ${fixed[refused]}`,
        );
      const { claims = this.#stored.claims, sharesPower = this.#stored.sharesPower } = request;
      await this.#store.keep({ claims, sharesPower });
      this.#stored = { claims, sharesPower };
      this.#modules.logger.info("surplus.consent", this.#consent());
      await this.#follow();
      return accept(this.advice());
    });
  }

  claim(request: ClaimRequest): Verdict<SurplusView> {
    if (this.#signal === null || !this.#consent().claims)
      return reject("SURPLUS_CLAIMS_OFF", "the household has not allowed claims");
    return this.#signal.claim(request) ?? accept(this.advice());
  }

  withdraw(device: string): SurplusView {
    this.#signal?.withdraw(device);
    return this.advice();
  }

  onAdvice(listener: (advice: SurplusView) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #consent(): SurplusChoices {
    const { claims = this.#stored.claims, sharesPower = this.#stored.sharesPower } = this.#store.fixed;
    return { claims, sharesPower };
  }

  /** Starts or stops the signal, so that it runs exactly while the household consents. */
  async #follow(): Promise<void> {
    const { claims, sharesPower } = this.#consent();
    const isWanted = !this.#isStopped && (claims || sharesPower);
    const running = this.#signal;
    if (!claims) running?.withdraw();
    if (isWanted && running === null) {
      const { SurplusSignal } = await import("./signal.ts");
      const options = { consent: () => this.#consent(), onAdvice: () => this.#report() };
      this.#signal = new SurplusSignal(options, this.#modules);
      this.#signal.start();
    }
    if (!isWanted && running !== null) {
      this.#signal = null;
      const stopped = running.stop();
      this.#report();
      await stopped;
    }
  }

  #report(): void {
    const advice = this.advice();
    for (const listener of this.#listeners) listener(advice);
  }

  async #receive(bytes: Uint8Array): Promise<Verdict<unknown>> {
    this.#gate ??= import("./noteGate.ts").then(({ noteGate }) => noteGate(this.#modules));
    const verdict = (await this.#gate)(bytes);
    if (verdict.kind === "accept") this.#signal?.hear(verdict.value);
    return verdict;
  }
}
