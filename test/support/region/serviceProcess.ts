/** A real `edso region serve` process with a certificate of its own, on a PostgreSQL server that the caller controls. */

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { type RequestOptions, request } from "node:https";
import { join } from "node:path";
import { UPLOAD_MEDIA_TYPE, UPLOAD_PATH } from "../../../agent/core/region/upload.ts";
import { readUploadAnswer, type UploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import { type RegionSettings, ROLES, type Role } from "../../../agent/region/region.ts";
import { edso } from "../processes/demoProcess.ts";
import { EdsoProcess } from "../processes/edsoProcess.ts";
import { TEST_SETTINGS } from "./testRegion.ts";

export class ServiceProcess {
  /** The bytes of all uploads that were answered. */
  sentBytes = 0;
  readonly #directory: string;
  #process: EdsoProcess | null = null;
  #url: string | null = null;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** What the process has printed since its start. */
  get log(): string {
    return this.#process?.output ?? "";
  }

  /** False if the process has ended by itself. */
  get isRunning(): boolean {
    return this.#process?.isRunning ?? false;
  }

  get pid(): number {
    return this.#process?.pid ?? 0;
  }

  /** The settings with which a gateway uploads to it, as environment variables. */
  get settings(): Readonly<Record<"EDSO_REGION_URL" | "EDSO_REGION_CA_FILE", string>> {
    return { EDSO_REGION_URL: this.#origin(), EDSO_REGION_CA_FILE: this.#path("cert.pem") };
  }

  /** Returns the options with which a command calls it in a role. */
  as(role: Role): readonly string[] {
    const ca = this.#path("cert.pem");
    const token = this.#path(`${role}.token`);
    return ["--url", this.#origin(), "--ca-file", ca, "--token-file", token];
  }

  /** Creates the region, a login for each role, and the certificate. */
  async create(databaseUrl: string, { name, timeZone, currency }: RegionSettings = TEST_SETTINGS) {
    const data = ["--data", this.#path("region")];
    writeFileSync(this.#path("url"), databaseUrl, { mode: 0o600 });
    const settings = ["--name", name, "--time-zone", timeZone, "--currency", currency];
    await region("init", ...data, ...settings, "--database-url-file", this.#path("url"));
    for (const role of ROLES) {
      const token = await region("login", "add", role, ...data, "--role", role, "--all-areas");
      writeFileSync(this.#path(`${role}.token`), token, { mode: 0o600 });
    }
    createCertificate(this.#path("cert.pem"), this.#path("key.pem"));
  }

  async start(): Promise<void> {
    const tls = ["--tls-cert", this.#path("cert.pem"), "--tls-key", this.#path("key.pem")];
    const words = ["region", "serve", "--data", this.#path("region"), "--listen", "127.0.0.1:0", ...tls];
    this.#process = new EdsoProcess(words);
    for (const event of ["region.listening", "region.ready"]) await this.#process.logged(event);
    this.#url = /https:\/\/127\.0\.0\.1:\d+/.exec(this.log)?.[0] ?? null;
  }

  async stop(): Promise<void> {
    await this.#process?.stop();
    this.#url = null;
  }

  async addStreets(genesisFiles: readonly Uint8Array[]): Promise<void> {
    const paths = genesisFiles.map((bytes, place) => {
      writeFileSync(this.#path(`${place}.cbor`), bytes);
      return this.#path(`${place}.cbor`);
    });
    await region("street", "add", "--area", "north", ...this.as("grid-admin"), ...paths);
  }

  /** Posts an upload. Throws if the answer is not one that a gateway can read. */
  async post(bytes: Uint8Array): Promise<UploadAnswer> {
    const options = { method: "POST", headers: { "content-type": UPLOAD_MEDIA_TYPE } };
    const { status, body } = await this.#send(UPLOAD_PATH, options, bytes);
    this.sentBytes += bytes.length;
    const answer = readUploadAnswer(new Uint8Array(body));
    if (answer.kind !== "accept") throw new Error(`status ${status}: ${body}`);
    return answer.value;
  }

  /** Reads a route below `/api/v1` in a role. */
  async get<Body>(role: Role, path: string): Promise<Body> {
    const authorization = `Bearer ${readFileSync(this.#path(`${role}.token`), "utf8").trim()}`;
    const { status, body } = await this.#send(`/api/v1${path}`, { headers: { authorization } });
    if (status !== 200) throw new Error(`status ${status}: ${body}`);
    return JSON.parse(`${body}`);
  }

  /** Each request has a connection of its own, as that of a gateway does. */
  async #send(path: string, options: RequestOptions, bytes?: Uint8Array) {
    const all = { ...options, agent: false, ca: readFileSync(this.#path("cert.pem")) };
    const [response] = await once(request(`${this.#origin()}${path}`, all).end(bytes), "response");
    return { status: response.statusCode, body: Buffer.concat(await response.toArray()) };
  }

  #origin(): string {
    if (this.#url === null) throw new Error("the service is not running");
    return this.#url;
  }

  #path(name: string): string {
    return join(this.#directory, name);
  }
}

/** Creates a self-signed certificate for 127.0.0.1. */
export function createCertificate(certificate: string, key: string): void {
  const keys = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", key];
  const name = ["-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1"];
  execFileSync("openssl", ["req", "-x509", ...keys, ...name, "-out", certificate], { stdio: "pipe" });
}

async function region(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await edso("region", ...words);
  if (code !== 0) throw new Error(`edso region ${words[0]} ended with ${code}: ${stderr}`);
  return stdout;
}
