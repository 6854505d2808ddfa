/** Keeps a port open on the router while the agent runs, if the owner has agreed to it. */
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { OpenedPort, Router } from "../../ports/router.ts";

/**
 * How long the router keeps the mapping without a renewal, so that a gateway that is gone leaves no port
 * open.
 */
const LEASE_SECONDS = 3_600;
/**
 * The mapping is renewed often, because a router forgets it when it restarts and reports a new address only
 * when asked. This traffic stays on the LAN.
 */
const RENEW_MS = 60_000;

/** The dependencies of {@link OpenPort}. */
export type OpenPortModules = {
  /** Absent unless the owner has agreed to open a port. */
  readonly router?: Router | undefined;
  readonly port: number | null;
  readonly clock: Pick<Clock, "after">;
  readonly logger: Logger;
};

/** Maintains this gateway's port mapping on the router. */
export class OpenPort {
  readonly #modules: OpenPortModules;
  #opened: OpenedPort | null = null;
  #isStopped = false;
  #cancel: Cancel = () => {};

  constructor(modules: OpenPortModules) {
    this.#modules = modules;
  }

  /** The mapping that the router reports, or null if there is none. */
  get opened(): OpenedPort | null {
    return this.#opened;
  }

  start(): void {
    const { router, port } = this.#modules;
    if (router !== undefined && port !== null) void this.#keep(router, port);
  }

  /** Stops renewing the mapping and removes it. */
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
