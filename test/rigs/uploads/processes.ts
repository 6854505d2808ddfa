/** Runs the built program as a long-lived process, and a regional service over HTTPS on PostgreSQL. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { edso, PROGRAM } from "../../support/demoProcess.ts";
import { PostgresCluster } from "../../support/region/postgresCluster.ts";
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
export type RegionalService = {
  readonly databaseUrl: string;
  /** The settings with which a gateway uploads to it, as environment variables. */
  readonly settings: { readonly EDSO_REGION_URL: string; readonly EDSO_REGION_CA_FILE: string };
  /** Returns the options with which a command calls it in a role. */
  as(role: "grid-admin" | "regulator"): readonly string[];
};

/** Creates a region in `directory`, and serves it while `use` runs. */
export async function withRegionalService<Result>(
  directory: string,
  use: (service: RegionalService) => Promise<Result>,
): Promise<Result> {
  const at = (name: string) => join(directory, name);
  const cluster = await new PostgresCluster().start();
  let serving: LoggingProcess | undefined;
  try {
    await writeFile(at("url.txt"), cluster.url);
    const data = ["--data", at("region")];
    const region = "region init --name Valley --time-zone UTC --currency EUR".split(" ");
    await command(...region, ...data, "--database-url-file", at("url.txt"));
    for (const role of ["grid-admin", "regulator"]) {
      const token = await command("region", "login", "add", role, "--role", role, "--all-areas", ...data);
      await writeFile(at(`${role}.token`), token, { mode: 0o600 });
    }
    createCertificate(at("cert.pem"), at("key.pem"));
    const tls = ["--tls-cert", at("cert.pem"), "--tls-key", at("key.pem")];
    serving = new LoggingProcess(["region", "serve", ...data, "--listen", "127.0.0.1:0", ...tls]);
    const url = String((await serving.logged("region.listening")).url);
    await serving.logged("region.ready");
    return await use({
      databaseUrl: cluster.url,
      settings: { EDSO_REGION_URL: url, EDSO_REGION_CA_FILE: at("cert.pem") },
      as: (role) => ["--url", url, "--ca-file", at("cert.pem"), "--token-file", at(`${role}.token`)],
    });
  } finally {
    await serving?.stop();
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

/** Creates a self-signed certificate for 127.0.0.1. */
export function createCertificate(certificate: string, key: string): void {
  const keys = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", key];
  const name = ["-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1"];
  execFileSync("openssl", ["req", "-x509", ...keys, ...name, "-out", certificate], { stdio: "pipe" });
}
