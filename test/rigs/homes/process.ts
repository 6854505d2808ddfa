/** Starts and stops one program inside a home, and writes its output to a file. */
import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync, readFileSync } from "node:fs";
import { EXIT_WITH_PARENT } from "../../../agent/cli/shared/terminal/parentWatch.ts";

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
  #child: ChildProcess | null = null;
  #ended: Promise<void> = Promise.resolve();

  constructor(plan: HomeProgram) {
    this.#plan = plan;
  }

  /** The process id, or undefined while the process is down. */
  get pid(): number | undefined {
    return this.#child?.pid;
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
    if (this.#child !== null) return;
    const { inside, program, args, logFile } = this.#plan;
    const [command = "", ...before] = [...inside, process.execPath, program, ...args];
    const log = openSync(logFile, "a");
    const env = { ...process.env, [EXIT_WITH_PARENT]: "1" };
    const child = spawn(command, before, { stdio: ["ignore", log, log, "ipc"], env, detached: true });
    closeSync(log);
    this.#child = child;
    this.#ended = new Promise((resolve) => {
      const end = () => {
        this.#child = null;
        resolve();
      };
      child.once("exit", end);
      child.once("error", end);
    });
  }

  /** Stops the process and waits for it to exit. */
  async stop(): Promise<void> {
    const child = this.#child;
    if (child === null) return;
    const killer = setTimeout(() => child.kill("SIGKILL"), STOP_LIMIT_MS);
    child.kill("SIGTERM");
    await this.#ended;
    clearTimeout(killer);
  }
}
