/**
 * One gateway that is alone in its street. It is set up as an installer would do it, and runs as a separate process.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import * as assert from "uvu/assert";
import { edso, PROGRAM } from "./demoProcess.ts";
import { freePorts } from "./freePorts.ts";
import { until } from "./until.ts";

/** One line of the gateway's log. */
export type LogEvent = { readonly event: string; readonly level: string } & Readonly<Record<string, unknown>>;

/** The options of the setup. */
export type SoloOptions = {
  readonly directory: string;
  readonly line: string;
  /** The meter, written as on the command line. */
  readonly meter: string;
  /** Further arguments of `edso init`. */
  readonly more?: readonly string[];
  readonly intervalSeconds: number;
};

/** Sets a gateway up, and returns its data directory. The program must already be bundled. */
export async function setUpSolo({
  directory,
  line,
  meter,
  more = [],
  intervalSeconds,
}: SoloOptions): Promise<string> {
  const data = join(directory, "solo");
  const [port] = await freePorts(1);
  const address = `/ip4/127.0.0.1/tcp/${port}`;
  const place = ["--listen", address, "--address", address, "--line", line, "--meter", meter, ...more];
  const made = await edso("init", "--name", "solo", "--microgrid", "lab", "--data", data, ...place);
  assert.is(made.code, 0, made.stderr);
  const rules = ["--microgrid", "lab", "--interval-seconds", String(intervalSeconds), "--mode", "grid-tied"];
  const files = ["--out", join(data, "genesis.cbor"), "--admin-keys", join(directory, "admin")];
  const signed = await edso("admin", "genesis", ...files, ...rules, join(data, "enrolment.cbor"));
  assert.is(signed.code, 0, signed.stderr);
  return data;
}

/** A running gateway. */
export class SoloProcess {
  readonly events: LogEvent[] = [];
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown[]>;

  /** Starts the gateway that was set up in the data directory. `settings` are further environment variables. */
  constructor(data: string, settings: Readonly<Record<string, string>> = {}) {
    this.#child = spawn(process.execPath, [PROGRAM, "start", "--data", data], {
      env: { ...process.env, EDSO_CLOCK_TRUST: "assume", ...settings },
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#ended = once(this.#child, "close");
    if (this.#child.stdout === null) throw new Error("the agent has no stdout");
    createInterface({ input: this.#child.stdout }).on("line", (line) => this.events.push(JSON.parse(line)));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** True until the process has ended. */
  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Returns the events of that name that were logged so far. */
  named(event: string): readonly LogEvent[] {
    return this.events.filter((logged) => logged.event === event);
  }

  /** Waits until the event has been logged `count` times in all. `limitMs` is for use outside the test runner. */
  async logged(event: string, count: number, limitMs?: number): Promise<void> {
    await until(`${count} × ${event}`, () => this.named(event).length >= count || !this.isRunning, limitMs);
    assert.ok(this.isRunning, "the agent has ended");
  }

  /** Stops the gateway, by default cleanly, and returns its exit status. */
  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<number | null> {
    this.#child.kill(signal);
    const [code] = await this.#ended;
    return code as number | null;
  }
}
