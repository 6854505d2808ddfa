/** Switches the gateways of a run off and on, and removes those that never return. */
import type { Counts } from "./counts.ts";
import type { Draw } from "./draw.ts";
import type { Gateway } from "./gateway.ts";
import type { Crash } from "./scenario.ts";

/** The dependencies of the power simulation. */
export type PowerModules = {
  readonly gateways: () => readonly Gateway[];
  readonly memberOf: (gateway: Gateway) => number;
  readonly draw: Draw;
  readonly counts: Counts;
  readonly after: (delayMs: number, run: () => void) => void;
  readonly word: (gateway: Gateway, word: string) => void;
};

/** Controls the power of one run. */
export class Power {
  readonly #modules: PowerModules;
  readonly #retired = new Set<Gateway>();
  #isHealed = false;

  constructor(modules: PowerModules) {
    this.#modules = modules;
  }

  /** Cuts the power of a member's gateways, with the disk fault and duration in `crash`. */
  cut(member: number, crash: Crash): void {
    const { gateways, memberOf, draw, after, word } = this.#modules;
    if (this.#isHealed) return;
    for (const gateway of gateways()) {
      if (memberOf(gateway) !== member || !gateway.isUp) continue;
      gateway.crash(crash.disk, draw);
      word(gateway, `power cut, disk ${crash.disk}`);
      after(crash.downMs, () => this.#restore(gateway));
    }
  }

  /** Removes a gateway that another one has replaced. */
  retire(gateway: Gateway): void {
    this.#retired.add(gateway);
    this.switchOff(gateway);
    this.#modules.word(gateway, "is taken off the wall");
  }

  /** Removes a gateway and its disk permanently. */
  lose(gateway: Gateway): void {
    this.#retired.add(gateway);
    if (gateway.isUp) gateway.crash("wipe", this.#modules.draw);
  }

  switchOff(gateway: Gateway): void {
    if (gateway.isUp) gateway.crash("cache-only", this.#modules.draw);
  }

  /** Cancels all planned power cuts, because a recovery may finish before the planned end of the faults. */
  heal(): void {
    this.#isHealed = true;
  }

  /** Returns true if the gateway never returns. */
  isGone(gateway: Gateway): boolean {
    return this.#retired.has(gateway);
  }

  #restore(gateway: Gateway): void {
    if (gateway.isUp || this.isGone(gateway)) return;
    this.#modules.counts.restarts += 1;
    gateway.boot();
    const observes = gateway.isObserver ? ", observing" : "";
    this.#modules.word(gateway, `is back at height ${gateway.life.ledger.state.height}${observes}`);
  }
}
