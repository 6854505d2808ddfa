/** Starts and stops one program inside a home, and writes its output to a file. */

import { readFileSync } from "node:fs";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";

/** The time allowed for a clean stop. */
const STOP_LIMIT_MS = 10_000;

/** A program and the place where it runs. */
export type HomeProgram = {
  /** The command prefix that enters the namespace. */
  readonly inside: readonly string[];
  readonly program: string;
  readonly args: readonly string[];
  readonly logFile: string;
};

/** Owns at most one child process at a time. */
export class HomeProcess {
  readonly #plan: HomeProgram;
  #process: EdsoProcess | null = null;

  constructor(plan: HomeProgram) {
    this.#plan = plan;
  }

  /** The process id, or undefined while the process is down. */
  get pid(): number | undefined {
    return this.#process?.isRunning ? this.#process.pid : undefined;
  }

  /** The peak resident memory, or null while the process is down. */
  get peakMib(): number | null {
    if (this.pid === undefined) return null;
    return Math.round(
      Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${this.pid}/status`, "utf8"))?.[1]) / 1024,
    );
  }

  /** Starts the process unless it is already running. */
  start(): void {
    if (this.#process?.isRunning) return;
    const { inside, program, args, logFile } = this.#plan;
    this.#process = new EdsoProcess(args, { command: [...inside, process.execPath, program], logFile });
  }

  /** Stops the process and waits for it to exit. */
  async stop(): Promise<void> {
    await this.#process?.stop("SIGTERM", STOP_LIMIT_MS);
  }
}
