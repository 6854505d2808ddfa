/** A household whose gateway runs the bundled program as a process on the host, on the same bridge as the guests. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { EXIT_WITH_PARENT } from "../../../agent/cli/shared/terminal/parentWatch.ts";
import { edso } from "../../support/processes/demoProcess.ts";
import { EdsoProcess, TRUSTED_CLOCK } from "../../support/processes/edsoProcess.ts";
import { householdMeter, type Meters, startMeters } from "./meterLine.ts";
import { HOST_ADDRESS } from "./network.ts";
import { endsWithUs } from "./ownProcesses.ts";

const FIRST_GOSSIP_PORT = 4_101;
const FIRST_PAGE_PORT = 8_101;
const LOOK_EVERY_MS = 1_000;
const STOP_LIMIT_MS = 60_000;

/**
 * Owns a data directory, a bus and one process at a time: the setup wizard until there is a genesis, and then the
 * agent.
 */
export class HostHome {
  readonly name: string;
  readonly #data: string;
  readonly #pagePort: number;
  readonly #line: Meters;
  #process: EdsoProcess | null = null;

  private constructor(name: string, data: string, pagePort: number, line: Meters) {
    this.name = name;
    this.#data = data;
    this.#pagePort = pagePort;
    this.#line = line;
  }

  /** Sets up a household that waits for a street. `number` is its index among the households on the host. */
  static async setUp(name: string, number: number, directory: string): Promise<HostHome> {
    const meter = householdMeter(100 + number);
    const line = await startMeters([meter]);
    const data = join(directory, name);
    const address = `/ip4/${HOST_ADDRESS}/tcp/${FIRST_GOSSIP_PORT + number}`;
    const home = new HostHome(name, data, FIRST_PAGE_PORT + number, line);
    const place = ["--line", line.path, "--listen", address, "--address", address];
    const measured = ["--meter", `${meter.role}:${meter.definition}:${meter.unitId}:${meter.serial}`];
    await home.edso("init", "--name", name, ...place, ...measured);
    home.#start("page", "--port", String(home.#pagePort), "--address", HOST_ADDRESS);
    return home;
  }

  /** Runs an `edso` command and returns its output. @throws Error with its error output */
  async edso(...words: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await edso(...words, "--data", this.#data);
    if (code !== 0) throw new Error(`${this.name}: edso ${words[0]} ended with ${code}: ${stderr.trim()}`);
    return stdout;
  }

  /** Waits up to `limitMs` for the genesis, and then replaces the setup wizard with the agent. */
  async joins(limitMs: number): Promise<void> {
    const deadlineMs = performance.now() + limitMs;
    while (!existsSync(join(this.#data, "genesis.cbor"))) {
      if (performance.now() > deadlineMs) throw new Error(`no genesis has reached ${this.name}`);
      await pause(LOOK_EVERY_MS);
    }
    await this.stop();
    this.run();
  }

  /** Starts the agent. */
  run(): void {
    this.#start("start");
  }

  /** Stops the running process. */
  async stop(): Promise<void> {
    await this.#process?.stop("SIGTERM", STOP_LIMIT_MS);
  }

  /** Stops the process and the bus. */
  async end(): Promise<void> {
    await this.stop();
    await this.#line.stop();
  }

  #start(...words: readonly string[]): void {
    // A web UI that watches its parent waits for that parent to hand it a port.
    const settings = words[0] === "page" ? { ...TRUSTED_CLOCK, [EXIT_WITH_PARENT]: "0" } : TRUSTED_CLOCK;
    const launch = { settings, logFile: `${this.#data}.log` };
    this.#process = new EdsoProcess([...words, "--data", this.#data], launch);
    endsWithUs(this.#process.child);
  }
}
