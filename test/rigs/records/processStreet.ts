/**
 * Runs gateways as processes on loopback, set up with the edso commands. The first has a day of planted values in its
 * load profile.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, openSync } from "node:fs";
import { join } from "node:path";
import { profileRing } from "../../../agent/adapters/rings/profileRing.ts";
import { edso } from "../../support/processes/demoProcess.ts";
import { startGateway } from "../../support/processes/edsoProcess.ts";
import { DAY_MS, plantedDay } from "../../support/streets/plantedDay.ts";

export const OWNER = "haus1";

/** Owns the processes. */
export class ProcessStreet {
  readonly root: string;
  readonly names: readonly string[];
  readonly intervalSeconds: number;
  readonly #running = new Map<string, ChildProcess>();

  constructor(root: string, gateways: number, intervalSeconds: number) {
    this.names = Array.from({ length: gateways }, (_, at) => `haus${at + 1}`);
    this.intervalSeconds = intervalSeconds;
    this.root = root;
  }

  path(...parts: readonly string[]): string {
    return join(this.root, ...parts);
  }

  /**
   * Runs an edso command line, in which `~` is the root directory. Returns its stdout, or its error code if it fails.
   */
  async edso(line: string): Promise<string> {
    const { code, stdout, stderr } = await edso(
      ...line.split(" ").map((word) => word.replace("~", this.root)),
    );
    return code === 0 ? stdout : (/code: (\w+)/.exec(stderr)?.[1] ?? stderr);
  }

  async found(): Promise<void> {
    for (const [at, name] of this.names.entries()) {
      const address = `/ip4/127.0.0.1/tcp/${4001 + at}`;
      // No meter is needed, because blocks are also made without readings.
      await this.edso(
        `init --name ${name} --street street --data ~/${name} --line ~/no-line --meter grid:eastron-sdm630:1:${at} --listen ${address} --address ${address}`,
      );
    }
    const regulator = /\b0[23][0-9a-f]{64}/.exec(await this.edso("admin regulator-key --keys ~/regulator"));
    const enrolments = this.names.map((name) => `~/${name}/enrolment.cbor`).join(" ");
    const terms = `--street street --mode islanded --interval-seconds ${this.intervalSeconds} --records --regulator ${regulator} --inquiry-days 30`;
    const said = await this.edso(
      `admin genesis ${enrolments} --admin-keys ~/admin --out ~/genesis.cbor ${terms}`,
    );
    if (!existsSync(this.path("genesis.cbor"))) throw new Error(said);
    const yesterday = plantedDay((Math.floor(Date.now() / DAY_MS) - 1) * DAY_MS, 10);
    await profileRing(this.path(OWNER, "profile"), { keepDays: 35, maxMebibytes: 64 }).add(yesterday);
  }

  startGateway(name: string, settings: NodeJS.ProcessEnv = {}): void {
    const all = { EDSO_PAGE_PORT: "0", EDSO_GENESIS_FILE: this.path("genesis.cbor"), ...settings };
    this.#running.set(name, startGateway(this.path(name), all, { logFile: this.path(`${name}.log`) }).child);
  }

  start(name: string, [program = "", ...args]: readonly string[], env: NodeJS.ProcessEnv = {}): void {
    const log = openSync(this.path(`${name}.log`), "a");
    this.#running.set(
      name,
      spawn(program, args, { env: { ...process.env, ...env }, stdio: ["ignore", log, log] }),
    );
  }

  /** Kills the named processes, by default all. */
  async kill(names: readonly string[] = [...this.#running.keys()]): Promise<void> {
    for (const name of names) {
      const child = this.#running.get(name);
      this.#running.delete(name);
      if (child?.kill("SIGKILL")) await once(child, "close");
    }
  }

  get others(): readonly string[] {
    return this.names.filter((name) => name !== OWNER && this.#running.has(name));
  }

  holders(cid: string): readonly string[] {
    return this.others.filter((name) => existsSync(this.path(name, "records", `${cid}.slips`)));
  }
}
