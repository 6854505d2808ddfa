/** One process of a gateway whose data directory is on the recorded disk. Its log is stored elsewhere. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { EXIT_WITH_PARENT } from "../../../agent/cli/shared/terminal/parentWatch.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";

/** These variables would override the gateway's configuration file or change its log format. */
const WITHHELD_VARIABLE = /^(EDSO_.*|JOURNAL_STREAM|NODE_OPTIONS)$/;
const TAIL_CHARACTERS = 1_500;

/** Owns one process. */
export class GatewayLife {
  readonly name: string;
  readonly #child: ChildProcess;
  readonly #logPath: string;

  /** Starts the gateway with `command` on the data directory `directory`, and appends its output to `logPath`. */
  constructor(name: string, command: readonly string[], directory: string, logPath: string) {
    this.name = name;
    this.#logPath = logPath;
    const log = openSync(logPath, "a");
    const passed = Object.entries(process.env).filter(([key]) => !WITHHELD_VARIABLE.test(key));
    const config = join(directory, CONFIG_FILE_NAME);
    const [executable = process.execPath, ...args] = command;
    this.#child = spawn(executable, [...args, "start", "--config", config], {
      stdio: ["ignore", log, log, "ipc"],
      detached: true,
      env: { ...Object.fromEntries(passed), [EXIT_WITH_PARENT]: "1" },
    });
    closeSync(log);
  }

  /** Describes an unexpected exit. It is null while the process runs. */
  get end(): string | null {
    const { exitCode, signalCode } = this.#child;
    if (exitCode === null && signalCode === null) return null;
    return `${this.name} ended by itself (${exitCode ?? signalCode}): ${this.lastWords}`;
  }

  /** The end of its log. */
  get lastWords(): string {
    return readFileSync(this.#logPath, "utf8").slice(-TAIL_CHARACTERS);
  }

  /** Sends SIGKILL and waits for the process to exit. */
  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const gone = once(this.#child, "exit");
    this.#child.kill("SIGKILL");
    await gone;
  }
}
