/** Runs the built program as a long-lived process, and a regional service over HTTPS on PostgreSQL. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { edso, PROGRAM } from "../../support/demoProcess.ts";
import { PostgresCluster } from "../../support/region/postgresCluster.ts";
import { ServiceProcess } from "../../support/region/serviceProcess.ts";
import { UNTIMED_LIMIT_MS } from "../rig.ts";

const POLL_MS = 250;

export type LogLine = { readonly event: string } & Readonly<Record<string, unknown>>;

/** A process of the program, with the events that it has logged. */
export class LoggingProcess {
  readonly log: LogLine[] = [];
  readonly #child: ChildProcess;

  constructor(words: readonly string[], env: Readonly<Record<string, string>> = {}) {
    const child = spawn(process.execPath, [PROGRAM, ...words], {
      env: { ...process.env, ...env },
      stdio: ["ignore", "pipe", "inherit"],
    });
    createInterface({ input: child.stdout }).on("line", (line) => this.log.push(JSON.parse(line)));
    this.#child = child;
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  logged(event: string): Promise<LogLine> {
    return eventually(`the event ${event}`, () => {
      if (this.#child.exitCode !== null)
        throw new Error(`it exited after ${JSON.stringify(this.log.at(-1))}`);
      return this.log.find((line) => line.event === event);
    });
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode === null && this.#child.kill()) await once(this.#child, "close");
  }
}

/** A running `edso region serve`. */
export type RegionalService = Pick<ServiceProcess, "settings" | "as"> & { readonly databaseUrl: string };

/** Creates a region in `directory`, and serves it while `use` runs. */
export async function withRegionalService<Result>(
  directory: string,
  use: (service: RegionalService) => Promise<Result>,
): Promise<Result> {
  const cluster = await new PostgresCluster().start();
  const service = new ServiceProcess(directory);
  try {
    await service.create(cluster.url, { name: "Valley", timeZone: "UTC", currency: "EUR" });
    await service.start();
    return await use({
      databaseUrl: cluster.url,
      settings: service.settings,
      as: (role) => service.as(role),
    });
  } finally {
    await service.stop();
    await cluster.remove();
  }
}

/** Runs a command that must succeed, and returns its output. */
export async function command(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await edso(...words);
  if (code !== 0) throw new Error(`edso ${words.join(" ")} ended with ${code}:\n${stdout}${stderr}`);
  return stdout;
}

/** Asks repeatedly, and returns the first result. */
export async function eventually<Found>(
  what: string,
  ask: () => Promise<Found | false | undefined> | Found | false | undefined,
  limitMs = UNTIMED_LIMIT_MS,
): Promise<Found> {
  for (const endMs = Date.now() + limitMs; Date.now() < endMs; await sleep(POLL_MS)) {
    const found = await ask();
    if (found) return found;
  }
  throw new Error(`waited in vain for ${what}`);
}
