/** Runs the checks of cuts in separate processes, so that they do not delay the listener on the street. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { isRunning } from "../../support/processes/isRunning.ts";
import type { CheckOrder, CheckReport } from "./checker.ts";

const CHECKER_MODULE = join(import.meta.dirname, "checker.ts");

/** The number of cuts that are checked in parallel. A check mostly waits for the disk and for its turn. */
const CHECKERS = 3;

/** Owns the processes. */
export class Checkers {
  readonly #all = Array.from({ length: CHECKERS }, () => new Checker());
  readonly #idle = [...this.#all];
  readonly #waiting: ((checker: Checker) => void)[] = [];

  /** Waits for a free checker. */
  async free(): Promise<Checker> {
    return this.#idle.pop() ?? new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Returns a checker to the pool after its work. */
  release(checker: Checker): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#idle.push(checker);
    else next(checker);
  }

  /** Stops all checkers. */
  async stop(): Promise<void> {
    await Promise.all(this.#all.map((checker) => checker.stop()));
  }
}

/** Owns one process. */
export class Checker {
  readonly #child: ChildProcess;

  constructor() {
    this.#child = spawn(process.execPath, ["--import", "tsx", CHECKER_MODULE], {
      stdio: ["ignore", "inherit", "inherit", "ipc"],
      detached: true,
    });
  }

  /** Checks an image against the announcements in `order`. */
  check(order: CheckOrder): Promise<CheckReport> {
    return new Promise((resolve, reject) => {
      const onExit = () => reject(new Error("the checker ended"));
      this.#child.once("exit", onExit);
      this.#child.once("message", (report: CheckReport) => {
        this.#child.off("exit", onExit);
        resolve(report);
      });
      this.#child.send(order);
    });
  }

  /** Stops the process. */
  async stop(): Promise<void> {
    if (!isRunning(this.#child)) return;
    const gone = once(this.#child, "exit");
    this.#child.disconnect();
    await gone;
  }
}
