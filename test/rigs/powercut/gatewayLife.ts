/** One process of a gateway whose data directory is on the recorded disk. Its log is stored elsewhere. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { type EdsoProcess, startConfigured } from "../../support/processes/edsoProcess.ts";

const TAIL_CHARACTERS = 1_500;

/** Owns one process. */
export class GatewayLife {
  readonly name: string;
  readonly #process: EdsoProcess;
  readonly #logPath: string;

  /** Starts the gateway with `command` on the data directory `directory`, and appends its output to `logPath`. */
  constructor(name: string, command: readonly string[], directory: string, logPath: string) {
    this.name = name;
    this.#logPath = logPath;
    this.#process = startConfigured(join(directory, CONFIG_FILE_NAME), { command, logFile: logPath });
  }

  /** Describes an unexpected exit. It is null while the process runs. */
  get end(): string | null {
    const { exitCode, signalCode } = this.#process.child;
    if (exitCode === null && signalCode === null) return null;
    return `${this.name} ended by itself (${exitCode ?? signalCode}): ${this.lastWords}`;
  }

  /** The end of its log. */
  get lastWords(): string {
    return readFileSync(this.#logPath, "utf8").slice(-TAIL_CHARACTERS);
  }

  /** Sends SIGKILL and waits for the process to exit. */
  async kill(): Promise<void> {
    await this.#process.stop("SIGKILL");
  }
}
