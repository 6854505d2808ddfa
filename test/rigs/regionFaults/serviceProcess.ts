/** A real `edso region serve` process with a certificate of its own, on a PostgreSQL server that the rig controls. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { UPLOAD_MEDIA_TYPE, UPLOAD_PATH } from "../../../agent/core/region/upload.ts";
import { readUploadAnswer, type UploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import { edso, PROGRAM } from "../../support/demoProcess.ts";
import { TEST_SETTINGS } from "../../support/region/testRegion.ts";

export class ServiceProcess {
  /** The bytes of all uploads that were answered. */
  sentBytes = 0;
  readonly #directory: string;
  #child: ChildProcess | null = null;
  #url: string | null = null;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** False if the process has ended by itself. */
  get isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  /** Creates the region, a GridAdmin's login and the certificate. */
  async create(databaseUrl: string): Promise<void> {
    const { name, timeZone, currency } = TEST_SETTINGS;
    const data = ["--data", this.#path("data")];
    writeFileSync(this.#path("url"), databaseUrl, { mode: 0o600 });
    const settings = ["--name", name, "--time-zone", timeZone, "--currency", currency];
    await region("init", ...data, ...settings, "--database-url-file", this.#path("url"));
    const token = await region("login", "add", "admin", ...data, "--role", "grid-admin", "--all-areas");
    writeFileSync(this.#path("token"), token, { mode: 0o600 });
    const key = [
      "-newkey",
      "ec",
      "-pkeyopt",
      "ec_paramgen_curve:P-256",
      "-nodes",
      "-keyout",
      this.#path("key"),
    ];
    const subject = ["-subj", "/CN=127.0.0.1", "-addext", "subjectAltName=IP:127.0.0.1"];
    execFileSync("openssl", ["req", "-x509", ...key, ...subject, "-out", this.#path("cert")], {
      stdio: "ignore",
    });
  }

  async start(): Promise<void> {
    const tls = ["--tls-cert", this.#path("cert"), "--tls-key", this.#path("key")];
    const words = ["region", "serve", "--data", this.#path("data"), "--listen", "127.0.0.1:0", ...tls];
    const child = spawn(process.execPath, [PROGRAM, ...words]);
    this.#child = child;
    let log = "";
    await new Promise<void>((resolve, reject) => {
      child.once("exit", () => reject(new Error(`the service has ended: ${log}`)));
      for (const stream of [child.stdout, child.stderr])
        stream.on("data", (chunk) => {
          log += chunk;
          if (log.includes("region.ready") && log.includes("region.listening")) resolve();
        });
    });
    this.#url = /https:\/\/127\.0\.0\.1:\d+/.exec(log)?.[0] ?? null;
  }

  async stop(): Promise<void> {
    if (this.isRunning && this.#child?.kill("SIGTERM")) await once(this.#child, "close");
    this.#url = null;
  }

  async addStreets(genesisFiles: readonly Uint8Array[]): Promise<void> {
    const paths = genesisFiles.map((bytes, place) => {
      writeFileSync(this.#path(`${place}.cbor`), bytes);
      return this.#path(`${place}.cbor`);
    });
    const login = [
      "--url",
      this.#origin(),
      "--token-file",
      this.#path("token"),
      "--ca-file",
      this.#path("cert"),
    ];
    await region("street", "add", "--area", "north", ...login, ...paths);
  }

  /** Posts an upload. Throws if the answer is not one that a gateway can read. */
  async post(bytes: Uint8Array): Promise<UploadAnswer> {
    const options = {
      method: "POST",
      agent: false,
      ca: readFileSync(this.#path("cert")),
      headers: { "content-type": UPLOAD_MEDIA_TYPE },
    };
    const [response] = await once(request(`${this.#origin()}${UPLOAD_PATH}`, options).end(bytes), "response");
    const body = Buffer.concat(await response.toArray());
    this.sentBytes += bytes.length;
    const answer = readUploadAnswer(new Uint8Array(body));
    if (answer.kind !== "accept") throw new Error(`status ${response.statusCode}: ${body}`);
    return answer.value;
  }

  #origin(): string {
    if (this.#url === null) throw new Error("the service is not running");
    return this.#url;
  }

  #path(name: string): string {
    return join(this.#directory, name);
  }
}

async function region(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await edso("region", ...words);
  if (code !== 0) throw new Error(`edso region ${words[0]} ended with ${code}: ${stderr}`);
  return stdout;
}
