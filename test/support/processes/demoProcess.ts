/** Runs the bundled program as it ships: `edso demo` as a process, and other `edso` commands beside it. */

import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { statSync, utimesSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import type { IntervalView } from "../../../agent/api/interval.ts";
import { until } from "../base/until.ts";

const run = promisify(execFile);
const ROOT = resolve(import.meta.dirname, "../../..");
/** The path of the bundled program. */
export const PROGRAM = resolve(ROOT, "dist/edso.js");

/** One line of `edso demo --json`. */
export type DemoLine = IntervalView & { readonly heads: Readonly<Record<string, string>> };

/** How a command ended. */
export type CommandResult = { readonly code: number; readonly stdout: string; readonly stderr: string };

/** Bundles the program as `npm start` does. This happens once in a test run. */
export async function buildProgram(): Promise<void> {
  const metafile = `${ROOT}/dist/metafile.json`;
  const built = statSync(metafile, { throwIfNoEntry: false });
  if (built !== undefined && built.mtimeMs > Number(process.env.TESTS_BEGAN_MS)) return;
  await run(process.execPath, ["build.js"], { cwd: ROOT });
  // The build leaves an unchanged file untouched.
  utimesSync(metafile, new Date(), new Date());
}

/** Runs `edso` and returns its result, whatever its exit status. */
export function edso(...args: readonly string[]): Promise<CommandResult> {
  return runBuild(PROGRAM, args);
}

/** Does the same with any built program. */
export async function runBuild(program: string, args: readonly string[]): Promise<CommandResult> {
  try {
    const { stdout, stderr } = await run(process.execPath, [program, ...args]);
    return { code: 0, stdout, stderr };
  } catch (error) {
    const { code, stdout, stderr } = error as { code?: number; stdout: string; stderr: string };
    return { code: code ?? -1, stdout, stderr };
  }
}

/** A running demo. */
export class DemoProcess {
  readonly lines: DemoLine[] = [];
  readonly #child: ChildProcess;
  readonly #dataDir: string;
  readonly #ended: Promise<number | null>;
  #stderr = "";

  /** Starts `edso demo --json` with its own data directory and the further arguments. */
  constructor(dataDir: string, ...args: readonly string[]) {
    this.#dataDir = dataDir;
    const program = [PROGRAM, "demo", "--json", "--data", dataDir, ...args];
    this.#child = spawn(process.execPath, program, { stdio: ["ignore", "pipe", "pipe"] });
    this.#ended = once(this.#child, "close").then(([code]) => code as number | null);
    this.#child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr += text;
    });
    if (this.#child.stdout === null) throw new Error("the demo has no stdout");
    createInterface({ input: this.#child.stdout }).on("line", (line) => this.lines.push(JSON.parse(line)));
  }

  get stderr(): string {
    return this.#stderr;
  }

  /** Waits until the demo has printed the line of a height, and returns it. */
  async lineAt(height: number): Promise<DemoLine> {
    const found = () => this.lines.find((line) => line.height === height);
    await until(`the demo prints height ${height}`, () => found() !== undefined);
    return found()!;
  }

  /** Sends a signal to the demo's own process. */
  kill(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Returns the exit status once all output has been read. */
  ended(): Promise<number | null> {
    return this.#ended;
  }

  /** Returns the gateways' process ids by name. It finds them in the process table by their configuration paths. */
  async gateways(command: "start" | "page" = "start"): Promise<ReadonlyMap<string, number>> {
    const found = new Map<string, number>();
    for (const entry of await readdir("/proc")) {
      if (!/^\d+$/.test(entry)) continue;
      const line = await readFile(`/proc/${entry}/cmdline`, "utf8").catch(() => "");
      const args = line.split("\0");
      const config = args.find((arg) => arg.startsWith(`${this.#dataDir}/`) && arg.endsWith("/edso.yaml"));
      if (config === undefined || !args.includes(command)) continue;
      found.set(config.slice(this.#dataDir.length + 1, -"/edso.yaml".length), Number(entry));
    }
    return found;
  }
}
