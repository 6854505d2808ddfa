/** The launcher with which tests, rigs and benchmarks start a gateway, a web UI or a regional service. */

import { type ChildProcess, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { createInterface } from "node:readline";
import { EXIT_WITH_PARENT } from "../../../agent/cli/shared/terminal/parentWatch.ts";
import { PROGRAM } from "./demoProcess.ts";
import { isRunning } from "./isRunning.ts";

/** These variables would override a gateway's configuration file or change its log format. */
const OVERRIDING_VARIABLE = /^(EDSO_.*|JOURNAL_STREAM|NODE_OPTIONS)$/;
/** A test machine may have no time service. */
export const TRUSTED_CLOCK = { EDSO_CLOCK_TRUST: "assume" } as const;

/** One line of the log. */
export type LogEvent = { readonly event: string; readonly level: string } & Readonly<Record<string, unknown>>;

export type Launch = {
  /** The command line that stands for `edso`. It can name another build, flags for Node or a wrapper. */
  readonly command?: readonly string[];
  /** The environment, which by default is that of this process. */
  readonly env?: NodeJS.ProcessEnv;
  /** Further environment variables. */
  readonly settings?: NodeJS.ProcessEnv;
  /**
   * For long runs: all output is appended to this file, and `events` stays empty. The process does not receive the
   * terminal's Ctrl-C, but it exits when this process does.
   */
  readonly logFile?: string;
  readonly onLine?: (line: string) => void;
};

/** One process of the built program. */
export class EdsoProcess {
  readonly events: LogEvent[] = [];
  readonly child: ChildProcess;
  /** Gives the exit status once all output has been read, or null if a signal ended the process. */
  readonly ended: Promise<number | null>;
  /** Everything that the process has printed. Its stderr is also passed on. */
  output = "";
  readonly #changes = new EventEmitter();
  #isClosed = false;

  constructor(words: readonly string[], launch: Launch = {}) {
    this.child = spawned(words, launch);
    this.ended = once(this.child, "close").then(([code]) => {
      this.#isClosed = true;
      this.#changes.emit("change");
      return code;
    });
    const { stdout, stderr } = this.child;
    stderr?.on("data", (bytes: Buffer) => {
      this.output += bytes;
      process.stderr.write(bytes);
    });
    if (stdout === null) return;
    createInterface({ input: stdout }).on("line", (line) => {
      this.output += `${line}\n`;
      this.events.push(JSON.parse(line));
      launch.onLine?.(line);
      this.#changes.emit("change");
    });
  }

  get pid(): number {
    return this.child.pid ?? Number.NaN;
  }

  get isRunning(): boolean {
    return isRunning(this.child);
  }

  /** Returns the events of that name that were logged so far. */
  named(event: string): readonly LogEvent[] {
    return this.events.filter((logged) => logged.event === event);
  }

  /**
   * Waits until the event has been logged `count` times in all, and returns that occurrence.
   * @param limitMs A limit for programs that run without the test runner.
   * @throws Error if the process has ended.
   */
  async logged(event: string, count = 1, limitMs?: number): Promise<LogEvent> {
    const signal = limitMs === undefined ? undefined : AbortSignal.timeout(Math.ceil(limitMs));
    while (!this.#isClosed && !signal?.aborted) {
      const found = this.named(event)[count - 1];
      if (found !== undefined) return found;
      await once(this.#changes, "change", { signal }).catch(() => {});
    }
    const cause = this.#isClosed ? "edso ended" : "the time ran out";
    throw new Error(`${cause} during the wait for ${count} × ${event}:\n${this.output.slice(-1_500)}`);
  }

  /** Sends the signal, and SIGKILL after `limitMs`. Returns the exit status. */
  stop(signal: NodeJS.Signals = "SIGTERM", limitMs?: number): Promise<number | null> {
    const killer = limitMs === undefined ? undefined : setTimeout(() => this.child.kill("SIGKILL"), limitMs);
    this.child.kill(signal);
    return this.ended.finally(() => clearTimeout(killer));
  }
}

/** The process of a gateway, with its data directory. */
export type GatewayProcess = EdsoProcess & { readonly directory: string };

/** Starts the gateway of a data directory, and lets it trust this machine's clock. */
export function startGateway(
  data: string,
  settings: NodeJS.ProcessEnv = {},
  launch: Omit<Launch, "settings"> = {},
): GatewayProcess {
  const started = new EdsoProcess(["start", "--data", data], {
    ...launch,
    settings: { ...TRUSTED_CLOCK, ...settings },
  });
  return Object.assign(started, { directory: data });
}

/** Starts a gateway that takes its settings only from a configuration file. */
export function startConfigured(configFile: string, launch: Omit<Launch, "env"> = {}): EdsoProcess {
  const passed = Object.entries(process.env).filter(([name]) => !OVERRIDING_VARIABLE.test(name));
  return new EdsoProcess(["start", "--config", configFile], { ...launch, env: Object.fromEntries(passed) });
}

function spawned(
  words: readonly string[],
  { command = [process.execPath, PROGRAM], logFile, ...launch }: Launch,
): ChildProcess {
  const [file = "", ...args] = [...command, ...words];
  const env = { ...(launch.env ?? process.env), ...launch.settings };
  if (logFile === undefined) return spawn(file, args, { env, stdio: ["ignore", "pipe", "pipe"] });
  const log = openSync(logFile, "a");
  const child = spawn(file, args, {
    env: { [EXIT_WITH_PARENT]: "1", ...env },
    stdio: ["ignore", log, log, "ipc"],
    detached: true,
  });
  closeSync(log);
  return child;
}
