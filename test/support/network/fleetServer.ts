/** An installer's Prometheus behind nginx, set up with the commands and settings of the maintenance guide. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { freePorts } from "../base/freePorts.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { until } from "../base/until.ts";
import { said } from "../devices/ttyPair.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const GUIDE = readFileSync(join(ROOT, "docs/guides/maintenance.md"), "utf8");
const blockWith = (text: string) =>
  [...GUIDE.matchAll(/```\w+\n(.*?)```/gs)].find(([, block]) => block.includes(text))[1];

export const NGINX = "/usr/sbin/nginx";
export const ALERTS = join(ROOT, "deploy/monitoring/alerts.yml");

/** `inside` is the prefix that enters the server's network namespace. */
type Place = { directory: string; host: string; port: number; ownPort: number; inside?: readonly string[] };

export class FleetServer {
  /** The file with the server's certificate. */
  readonly certificate: string;
  readonly writeUrl: string;
  readonly readUrl: string;
  readonly #place: Place;
  readonly #children: ChildProcess[] = [];

  constructor(place: Place) {
    const { directory, host, port } = place;
    const shell = (script: string) =>
      execFileSync("sh", ["-ec", script], { cwd: directory, encoding: "utf8", stdio: "pipe" });
    this.#place = place;

    // nginx reads the logins as an unprivileged user.
    chmodSync(directory, 0o755);
    shell(`openssl req -x509 -newkey rsa:2048 -nodes -keyout privkey.pem -out fullchain.pem \
      -subj /CN=fleet -addext subjectAltName=IP:${host}`);
    const [gateways, engineer] = shell(this.#adapted("openssl passwd").replace("sudo ", "")).split("\n");
    this.certificate = join(directory, "fullchain.pem");
    this.writeUrl = `https://${gateways}@${host}:${port}/api/v1/write`;
    this.readUrl = `https://${engineer}@${host}:${port}`;
  }

  /** Prometheus keeps its samples in the folder `data`. */
  async start(): Promise<void> {
    const { directory } = this.#place;
    const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
      (one) => `${one}_temp_path ${one};`,
    );
    const log = 'log_format resumed "$ssl_session_reused"; access_log resumed.log resumed;';
    writeFileSync(
      join(directory, "nginx.conf"),
      `daemon off; pid nginx.pid; events {} http { ${temporary.join(" ")} ${log} ${this.#adapted("edso-engineer")} }`,
    );
    writeFileSync(join(directory, "prometheus.yml"), `rule_files: [${ALERTS}]\n`);

    const flags = /"(.*)"/.exec(this.#adapted("ARGS="))[1].split(" ");
    const prometheus = this.#spawn(
      "prometheus",
      ...flags,
      "--config.file=prometheus.yml",
      "--storage.tsdb.path=data",
    );
    await said(prometheus, "ready to receive web requests");

    // nginx writes this file once it listens.
    this.#spawn(NGINX, "-p", directory, "-c", "nginx.conf", "-e", "nginx.log");
    await until("nginx listens", () => existsSync(join(directory, "nginx.pid")));
  }

  /** Returns for each request whether it resumed a TLS session. */
  resumed(): readonly boolean[] {
    const lines = readFileSync(join(this.#place.directory, "resumed.log"), "utf8").trim().split("\n");
    return lines.map((line) => line === "r");
  }

  async stop(): Promise<void> {
    const running = this.#children.filter((child) => child.exitCode === null && child.kill());
    await Promise.all(running.map((child) => once(child, "exit")));
  }

  #adapted(text: string): string {
    const { directory, host, port, ownPort } = this.#place;
    return blockWith(text)
      .replaceAll(/\/etc\/(nginx|ssl\/fleet)/g, directory)
      .replace("listen 443", `listen ${host}:${port}`)
      .replaceAll(":9090", `:${ownPort}`);
  }

  #spawn(...words: readonly string[]): ChildProcess {
    const [command, ...args] = [...(this.#place.inside ?? []), ...words];
    const child = spawn(command, args, { cwd: this.#place.directory, stdio: ["ignore", "ignore", "pipe"] });
    this.#children.push(child);
    return child;
  }
}

/** Runs the server on loopback, and makes this process trust its certificate. */
export function withFleetServer(use) {
  return withTemporaryDirectory(async (directory) => {
    const [port, ownPort] = await freePorts(2);
    const server = new FleetServer({ directory, host: "127.0.0.1", port, ownPort });
    setDefaultCACertificates([readFileSync(server.certificate, "utf8")]);
    try {
      await server.start();
      await use(server);
    } finally {
      await server.stop();
    }
  });
}
