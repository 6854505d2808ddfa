/**
 * Provides socket activation for gateways that do not use the systemd socket. It listens on the web UI's port
 * and hands the port to a separate process when the first client connects. The web UI therefore uses no
 * resources until it is needed, and never uses the agent's event loop or memory.
 */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import type { Logger } from "../ports/logger.ts";
import { isLanAddress } from "./hosts.ts";
import { codeOf } from "./pageError.ts";

/** The message that the web server's process sends when it is ready to take over the port. */
export const READY_FOR_PORT = "page-ready";
/** More than the number of gateways that one computer would run. */
const PORTS_TRIED = 64;
/** The maximum number of connections that may wait for the web server to start. */
const MAX_WAITING = 256;
/** The delay before a web server that has failed can be started again. */
const AFTER_FAILURE_MS = 5_000;
const STOP_LIMIT_MS = 3_000;

export type PageOnDemandModules = {
  /** Starts the web server's process with an IPC channel. */
  launch(port: number): ChildProcess;
  readonly logger: Logger;
};

/** Holds the port while the web server is not running, and manages the web server's process. */
export class PageOnDemand {
  readonly #address: string;
  readonly #modules: PageOnDemandModules;
  readonly #waiting: Socket[] = [];
  #server: Server | null = null;
  #child: ChildProcess | null = null;
  #again: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(address: string, modules: PageOnDemandModules) {
    this.#address = address;
    this.#modules = modules;
  }

  /**
   * Listens on the wanted port or the next free one, and returns it. If that fails, it logs a warning and
   * returns null, so that the agent keeps running.
   */
  async start(wanted: number): Promise<number | null> {
    for (let port = wanted; ; port++) {
      const failure = await this.#hold(port).then(() => null, codeOf);
      if (failure === null) return port;
      if (failure === "EADDRINUSE" && port < wanted + PORTS_TRIED) continue;
      const code = failure === "EACCES" ? "PAGE_PORT_FORBIDDEN" : "PAGE_PORT_TAKEN";
      this.#modules.logger.warn("page.not-served", { port: wanted, code });
      return null;
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#again);
    this.#release();
    const child = this.#child;
    if (child?.kill() !== true) return;
    const limit = setTimeout(() => child.kill("SIGKILL"), STOP_LIMIT_MS);
    await new Promise((ended) => child.once("exit", ended));
    clearTimeout(limit);
  }

  async #hold(port: number): Promise<void> {
    const server = createServer({ pauseOnConnect: true }, (socket) => {
      socket.on("error", () => {});
      if (this.#waiting.length >= MAX_WAITING || !isLanAddress(socket.remoteAddress ?? ""))
        return socket.destroy();
      this.#waiting.push(socket);
      this.#child ??= this.#launch(server, port);
      return socket;
    });
    await once(server.listen(port, this.#address), "listening");
    this.#server = server.on("error", (error) => this.#modules.logger.error("page.failed", error));
    if (this.#isStopped) this.#release();
  }

  #launch(server: Server, port: number): ChildProcess {
    const { launch, logger } = this.#modules;
    const child = launch(port);
    child.on("error", (error) => logger.error("page.failed", error));
    child.once("message", () => {
      if (this.#isStopped) return;
      child.send("port", server, () => {
        server.close();
        for (const socket of this.#waiting.splice(0)) child.send("visitor", socket, () => {});
      });
    });
    child.once("close", (exitCode) => {
      this.#child = null;
      this.#release();
      if (this.#isStopped) return;
      if (exitCode !== 0) logger.warn("page.ended", { exitCode });
      this.#again = setTimeout(() => void this.start(port), exitCode === 0 ? 0 : AFTER_FAILURE_MS);
    });
    return child;
  }

  #release(): void {
    this.#server?.close();
    for (const socket of this.#waiting.splice(0)) socket.destroy();
  }
}
