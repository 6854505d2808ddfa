/** Starts, kills and restarts one gateway's process. All its output goes to one file. */

import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import type { GatewayPlace } from "../../../agent/demo/street/setup.ts";
import { type EdsoProcess, startConfigured } from "../../support/processes/edsoProcess.ts";
import { PROGRAM } from "./program.ts";

/** The name of the log file in a gateway's directory. */
export const LOG_FILE = "log.jsonl";
/** The number of log lines shown for an unexpected exit. */
const TAIL_LINES = 12;

/** How a process ended. */
export type ProcessEnd = { readonly exitCode: number | null; readonly signal: NodeJS.Signals | null };

/** An unexpected exit. */
export type UnaskedEnd = ProcessEnd & {
  readonly name: string;
  readonly livedMs: number;
  readonly tail: readonly string[];
};

/** Owns at most one child process at a time. */
export class GatewayProcess {
  readonly name: string;
  readonly place: GatewayPlace;
  readonly #onUnaskedEnd: (end: UnaskedEnd) => void;
  readonly #command: readonly [string, ...string[]];
  #child: EdsoProcess | null = null;
  #ended: Promise<ProcessEnd> = Promise.resolve({ exitCode: null, signal: null });
  #startedAtMs = 0;
  #logFromByte = 0;
  #isEndAsked = false;
  #starts = 0;

  /** `command` is the command line that runs `edso`. */
  constructor(
    place: GatewayPlace,
    onUnaskedEnd: (end: UnaskedEnd) => void,
    command: readonly [string, ...string[]] = [process.execPath, PROGRAM],
  ) {
    this.#command = command;
    this.name = place.household.name;
    this.place = place;
    this.#onUnaskedEnd = onUnaskedEnd;
  }

  /** The process id, or null while the gateway is down. */
  get pid(): number | null {
    return this.#child?.pid ?? null;
  }

  get starts(): number {
    return this.#starts;
  }

  /** The Unix time of the latest start. */
  get startedAtMs(): number {
    return this.#startedAtMs;
  }

  /** Starts the process unless it is already running. */
  start(): void {
    if (this.#child !== null) return;
    const { directory } = this.place;
    const logFile = join(directory, LOG_FILE);
    this.#logFromByte = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0;
    const started = startConfigured(join(directory, CONFIG_FILE_NAME), { command: this.#command, logFile });
    this.#child = started;
    this.#isEndAsked = false;
    this.#starts += 1;
    this.#startedAtMs = Date.now();
    this.#ended = started.ended.then((exitCode) => {
      const end = { exitCode, signal: started.child.signalCode };
      this.#noteEnd(end);
      return end;
    });
  }

  /** Sends SIGKILL and waits for the process to exit. */
  async kill(): Promise<void> {
    await this.#endBy("SIGKILL");
  }

  /** Stops the process, and kills it after `limitMs`. Returns how it ended, or null if it was not running. */
  async stop(limitMs: number): Promise<ProcessEnd | null> {
    return this.#child && this.#endBy("SIGTERM", limitMs);
  }

  async #endBy(signal: NodeJS.Signals, limitMs?: number): Promise<ProcessEnd> {
    this.#isEndAsked = true;
    await this.#child?.stop(signal, limitMs);
    return this.#ended;
  }

  #noteEnd(end: ProcessEnd): void {
    this.#child = null;
    if (this.#isEndAsked) return;
    const livedMs = Date.now() - this.#startedAtMs;
    this.#onUnaskedEnd({ ...end, name: this.name, livedMs, tail: this.#tail() });
  }

  #tail(): readonly string[] {
    const written = readFileSync(join(this.place.directory, LOG_FILE)).subarray(this.#logFromByte);
    return written.toString("utf8").trimEnd().split("\n").slice(-TAIL_LINES);
  }
}
