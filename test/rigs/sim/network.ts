/** The simulated network, which loses, delays, duplicates and blocks messages according to the scenario. */
import type { Draw } from "./draw.ts";
import type { Scenario } from "./scenario.ts";

/** The longest delay of a slow message. */
const SLOWEST_MS = 4_000;

/** Decides whether and when each message arrives. */
export class SimNetwork {
  readonly #scenario: Scenario;
  readonly #draw: Draw;
  #isHealed = false;

  constructor(scenario: Scenario, draw: Draw) {
    this.#scenario = scenario;
    this.#draw = draw;
  }

  /** Ends all partitions, losses and slow deliveries. */
  heal(): void {
    this.#isHealed = true;
  }

  /** Returns true if a partition separates two members at `atMs` after the start. */
  isCut(from: number, to: number, atMs: number): boolean {
    return this.#scenario.cuts.some(
      (cut) =>
        atMs >= cut.fromMs && atMs < cut.toMs && cut.from.has(from) && cut.to.has(to) && !this.#isOver(atMs),
    );
  }

  /** Returns the delay in ms of each delivered copy, or none if the message is lost. */
  delays(from: number, to: number, atMs: number): readonly number[] {
    const { delayMs, slowShare, dropShare, duplicateShare, isSteady } = this.#scenario.network;
    if (this.isCut(from, to, atMs)) return [];
    const isRough = !this.#isOver(atMs);
    if (isRough && this.#draw.chance(dropShare)) return [];
    const copies = this.#draw.chance(duplicateShare) ? 2 : 1;
    if (isSteady) return Array.from({ length: copies }, () => this.#draw.within(0.9, 1.1) * delayMs);
    return Array.from({ length: copies }, () => {
      const isSlow = isRough && this.#draw.chance(slowShare);
      return isSlow ? this.#draw.within(delayMs, SLOWEST_MS) : this.#draw.within(1, 2 * delayMs);
    });
  }

  #isOver(atMs: number): boolean {
    const hasEnd = this.#scenario.mode !== "safety";
    return this.#isHealed || (hasEnd && atMs >= this.#scenario.faultsEndMs);
  }
}
