/** Keeps the router's port open while the agent runs, when the owner has said yes. */
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { OpenedPort, Router } from "../../ports/router.ts";

/** How long a router keeps it without being asked again, so that a gateway that is gone leaves no hole. */
const LEASE_SECONDS = 3_600;
/** A router that restarts forgets the port, and one with a new address tells only when asked. None of it leaves the home. */
const RENEW_MS = 60_000;

/** What it is made of. */
export type OpenPortModules = {
  /** Absent where the owner has not said yes. */
  readonly router?: Router | undefined;
  readonly port: number | null;
  readonly clock: Pick<Clock, "after">;
  readonly logger: Logger;
};

/** One gateway's port on its router. */
export class OpenPort {
  readonly #modules: OpenPortModules;
  #opened: OpenedPort | null = null;
  #isStopped = false;
  #cancel: Cancel = () => {};

  constructor(modules: OpenPortModules) {
    this.#modules = modules;
  }

  /** What the router says it has opened; null for nothing. */
  get opened(): OpenedPort | null {
    return this.#opened;
  }

  start(): void {
    const { router, port } = this.#modules;
    if (router !== undefined && port !== null) void this.#keep(router, port);
  }

  /** Closes it, too. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    const { router, port } = this.#modules;
    if (this.#opened !== null && port !== null) await router?.close(port, this.#opened);
    this.#opened = null;
  }

  async #keep(router: Router, port: number): Promise<void> {
    const before = this.#opened;
    const opened = await router.open(port, LEASE_SECONDS);
    if (this.#isStopped) return opened === null ? undefined : router.close(port, opened);
    this.#opened = opened;
    if (opened?.externalPort !== before?.externalPort)
      this.#modules.logger.info("router.port", {
        externalPort: opened?.externalPort ?? null,
        by: opened?.by ?? null,
      });
    this.#cancel = this.#modules.clock.after(RENEW_MS, () => void this.#keep(router, port));
  }
}
