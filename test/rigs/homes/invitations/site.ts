/** The lab's homes as an installer sees them, with meters on a bus and the edso commands. */
import { execFile } from "node:child_process";
import { appendFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../../agent/adapters/http/client.ts";
import type { StatusView } from "../../../../agent/api/status.ts";
import { unixMs } from "../../../../agent/core/units.ts";
import { planStreet } from "../../../../agent/demo/street/street.ts";
import type { SimulatedLine } from "../../../../drivers/simulator/simulatedLine.ts";
import { PROGRAM } from "../../chaos/program.ts";
import { startHouseholdLine } from "../../chaos/simulatedMeters.ts";
import type { Lab } from "../lab.ts";
import { HomeProcess } from "../process.ts";

/** A run gives up after this time. It is not a performance limit. */
const GIVE_UP_MS = 240_000;
const LOOK_MS = 250;
const HOUSEHOLDS = planStreet(5, "invitations");

/** How a command ended, and the JSON that it printed. */
export type Ended = { readonly exit: number; readonly told: Readonly<Record<string, string>> };

/** Owns the meters and the processes. */
export class Site {
  readonly #lab: Lab;
  readonly #directory: string;
  readonly #signal: AbortSignal;
  readonly #lines: SimulatedLine[] = [];
  readonly #processes = new Map<number | "internet", HomeProcess>();

  constructor(lab: Lab, directory: string, signal: AbortSignal) {
    this.#lab = lab;
    this.#directory = directory;
    this.#signal = signal;
    // The lab has no time server.
    process.env.EDSO_CLOCK_TRUST = "assume";
  }

  path(...names: readonly (string | number)[]): string {
    return join(this.#directory, ...names.map(String));
  }

  /** Runs one command in a home, on its data directory. */
  edso(home: number, ...args: readonly string[]): Promise<Ended> {
    return this.run(home, ...args, "--data", this.path(home), "--json");
  }

  /** Runs one command in a home without adding arguments. */
  run(home: number, ...args: readonly string[]): Promise<Ended> {
    const [command = "", ...rest] = [...this.#lab.inside(home), process.execPath, PROGRAM, ...args];
    return new Promise((resolve) =>
      execFile(command, rest, { timeout: GIVE_UP_MS }, (error, out, said) => {
        const json = `${out}\n${said}`.split("\n").find((line) => line.startsWith('{"schema"'));
        resolve({
          exit: error === null ? 0 : Number(error.code ?? -1),
          told: json ? JSON.parse(json) : { said },
        });
      }),
    );
  }

  /** Connects a home's meters and runs `edso init`. */
  async setUp(home: number, ...flags: readonly string[]): Promise<Ended> {
    const household = HOUSEHOLDS[home - 1];
    if (household === undefined) throw new RangeError(`there is no home ${home}`);
    const line = await startHouseholdLine(household, unixMs(Date.now()), 1);
    this.#lines.push(line);
    const meters = household.meters.map(
      ({ role, definition, unitId, serial, fuel }) =>
        `--meter=${role}:${definition}:${unitId}:${serial}${fuel === null ? "" : `:${fuel}`}`,
    );
    return this.edso(home, "init", "--name", `home${home}`, "--line", line.path, ...meters, ...flags);
  }

  /** Returns the agent process of a home, or the relay process. */
  process(place: number | "internet"): HomeProcess {
    const command = place === "internet" ? ["relay", this.path(1, "genesis.cbor")] : ["start"];
    const args = [...command, "--data", this.path(place)];
    const plan = {
      inside: this.#lab.inside(place),
      program: PROGRAM,
      args,
      logFile: this.path(`${place}.log`),
    };
    const known = this.#processes.get(place) ?? new HomeProcess(plan);
    this.#processes.set(place, known);
    return known;
  }

  /** Starts the relay, and configures it in the first home only. */
  async addRelay(): Promise<void> {
    this.process("internet").start();
    const printed = async () => /\/p2p\/\w+/.exec(await this.log("internet"))?.[0];
    await this.until(async () => (await printed()) !== undefined);
    await appendFile(this.path(1, "edso.yaml"), `relays: [${this.#lab.relayAddress}${await printed()}]\n`);
  }

  log(place: number | "internet"): Promise<string> {
    return readFile(this.path(`${place}.log`), "utf8");
  }

  status(home: number): Promise<StatusView | null> {
    return agentClient(this.path(home, "agent.sock"))
      .status()
      .catch(() => null);
  }

  /** Waits until `holds` is true. Throws if the run times out or is aborted. */
  async until(holds: () => Promise<boolean>): Promise<void> {
    const untilMs = performance.now() + GIVE_UP_MS;
    while (!(await holds())) {
      if (performance.now() > untilMs) throw new Error(`not so after ${GIVE_UP_MS} ms`);
      await sleep(LOOK_MS, undefined, { signal: this.#signal });
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((running) => running.stop()));
    await Promise.allSettled(this.#lines.map((line) => line.stop()));
  }
}
