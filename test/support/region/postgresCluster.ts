/** A PostgreSQL server from Debian's package, with its own files. It listens only on a socket in its directory. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { said } from "../devices/ttyPair.ts";
import { hasPrograms } from "../runner/hasPrograms.ts";

const VERSIONS = "/usr/lib/postgresql";
/** PostgreSQL refuses to run as root. */
const OWNER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;

/** Returns the path of a program of the newest installed version. */
export function postgresProgram(name: string): string {
  const versions = existsSync(VERSIONS) ? readdirSync(VERSIONS).map(Number) : [];
  return join(VERSIONS, `${Math.max(0, ...versions)}`, "bin", name);
}

/** Returns false, and reports the tests `what` as left out, if PostgreSQL is not installed. */
export function hasPostgres(what: string): boolean {
  return hasPrograms(what, postgresProgram("postgres"));
}

export class PostgresCluster {
  readonly directory: string;
  /** The URL of the database `postgres`, for its superuser. */
  readonly url: string;
  readonly #settings: readonly string[];
  #server: ChildProcess | null = null;

  /**
   * Creates the files. By default the server does not flush them, which loses nothing when only its processes die.
   * @param parent The directory in which the cluster's own is made. Every user must be able to enter it.
   */
  constructor(settings: Readonly<Record<string, string>> = {}, parent = tmpdir()) {
    this.directory = mkdtempSync(join(parent, "edso-pg-"));
    if (OWNER !== null) chownSync(this.directory, OWNER.uid, OWNER.gid);
    this.url = `postgresql://edso@/postgres?host=${this.directory}`;
    const all = { listen_addresses: "", unix_socket_directories: this.directory, fsync: "off", ...settings };
    this.#settings = Object.entries(all).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
    const options = ["--username=edso", "--auth=trust", "--no-sync", "--encoding=UTF8", "--locale=C"];
    execFileSync(postgresProgram("initdb"), [...options, "data"], {
      cwd: this.directory,
      stdio: "pipe",
      ...OWNER,
    });
  }

  /** The id of the server's main process, or 0 while it is stopped. */
  get pid(): number {
    return this.#server?.pid ?? 0;
  }

  /** Starts the server, and waits until it accepts connections. */
  async start(): Promise<this> {
    const options = { cwd: this.directory, ...OWNER };
    this.#server = spawn(postgresProgram("postgres"), ["-D", "data", ...this.#settings], options);
    await said(this.#server, "ready to accept connections");
    return this;
  }

  /** Ends all of the server's processes at once, as a crash does. */
  async kill(): Promise<void> {
    const server = this.#take();
    if (server?.pid === undefined) return;
    // Each child has its own process group. The server is stopped first, so that it starts no new one.
    server.kill("SIGSTOP");
    const children = readFileSync(`/proc/${server.pid}/task/${server.pid}/children`, "utf8")
      .split(" ")
      .filter(Boolean);
    for (const child of children) process.kill(Number(child), "SIGKILL");
    server.kill("SIGKILL");
    await once(server, "close");
  }

  /** Shuts the server down without waiting for its clients. */
  async stop(): Promise<void> {
    const server = this.#take();
    if (server?.kill("SIGINT")) await once(server, "close");
  }

  /** Stops the server and deletes its files. */
  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }

  #take(): ChildProcess | null {
    const server = this.#server;
    this.#server = null;
    return server;
  }
}
