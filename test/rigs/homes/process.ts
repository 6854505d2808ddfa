/** One program inside a home; started and stopped at will, its output in a file. */
import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync, readFileSync } from "node:fs";
import { EXIT_WITH_PARENT } from "../../../agent/cli/terminal/parentWatch.ts";

/** How long an orderly stop may take in ms. */
const STOP_LIMIT_MS = 10_000;

/** What runs where. */
export type HomeProgram = {
  /** What the command begins with, to run in a namespace. */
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

  /** Id of the process; undefined while it is down. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Most that it has had resident, in MiB; null while it is down. */
  get peakMib(): number | null {
    if (this.pid === undefined) return null;
    return Math.round(
      Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${this.pid}/status`, "utf8"))?.[1]) / 1024,
    );
  }

  /** Starts it; nothing happens when it runs. */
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

  /** @returns once it has ended */
  async stop(): Promise<void> {
    const child = this.#child;
    if (child === null) return;
    const killer = setTimeout(() => child.kill("SIGKILL"), STOP_LIMIT_MS);
    child.kill("SIGTERM");
    await this.#ended;
    clearTimeout(killer);
  }
}
