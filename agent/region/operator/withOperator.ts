/** Gives a command on the server access to the region, whether or not the service is running. */
import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import type { Logger } from "../../ports/logger.ts";
import { type ApiClient, clientOf, refusalOf } from "../cli/apiClient.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import type { Incoming, Outgoing } from "../cli/send.ts";
import { pendingMigrations } from "../database/migrate.ts";
import { RegionError } from "../regionError.ts";
import { storedSettings } from "../service/storedSettings.ts";
import { dataDirectoryOf, directoryBusy, existingStorage, type Storage, using } from "./dataDirectory.ts";
import { lockDirectory } from "./directoryLock.ts";
import { operatorApp } from "./operatorApp.ts";

const BASE = "http://localhost";
/** The status with which a command that holds the lock answers. @source RFC 4918 §11.3 */
const LOCKED = 423;
/** How long the service may be silent, such as during a long statement of the embedded database. */
const SILENCE_MS = 300_000;
const SILENT: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** A client of the routes of `operatorApp`. */
export type Operator = ApiClient & { stream(path: string): Promise<AsyncIterable<Uint8Array>> };

type Call = (outgoing: Outgoing) => Promise<Response>;

/** Runs `work`. It never migrates, so that a backup before an update holds the old schema. */
export async function withOperator<Result>(
  flags: { readonly data?: string },
  { env, now }: Pick<RegionDependencies, "env" | "now">,
  work: (operator: Operator) => Promise<Result>,
): Promise<Result> {
  const storage = await existingStorage(dataDirectoryOf(flags, env), env);
  if (!storage.isEmbedded) return directly(storage, now, work);
  const lock = await lockDirectory(storage.directory, () => new Response(null, { status: LOCKED }));
  try {
    const { holder } = lock;
    if (holder === null) return await directly(storage, now, work);
    return await work(operatorOf((outgoing) => callHolder(holder, storage.directory, outgoing)));
  } finally {
    await lock.release();
  }
}

async function directly<Result>(
  { open }: Storage,
  now: () => number,
  work: (operator: Operator) => Promise<Result>,
): Promise<Result> {
  return using(await open(), async (database) => {
    const settings = await storedSettings(database);
    // This refuses the schema of a newer release.
    await pendingMigrations(database);
    const app = operatorApp(() => ({ settings, database, now, log: SILENT }));
    const call: Call = async ({ url, method, headers, body }) =>
      app.request(url, { method, headers, body: body && Buffer.from(body) });
    return work(operatorOf(call));
  });
}

async function callHolder(socketPath: string, directory: string, outgoing: Outgoing): Promise<Response> {
  const { url, method, headers, body } = outgoing;
  const request = httpRequest(url, { method, headers, socketPath, agent: false, timeout: SILENCE_MS });
  request.on("timeout", () => request.destroy(new Error("the service does not answer")));
  request.on("error", () => {}).end(body);
  const [response] = (await once(request, "response").catch((cause) => {
    throw new RegionError("REGION_DATA_BUSY", {}, cause);
  })) as [IncomingMessage];
  if (response.statusCode !== LOCKED)
    return new Response(Readable.toWeb(response) as ReadableStream, { status: response.statusCode ?? 500 });
  request.destroy();
  throw directoryBusy(directory);
}

function operatorOf(call: Call): Operator {
  const stream = async (path: string): Promise<AsyncIterable<Uint8Array>> => {
    const response = await call({ method: "GET", url: new URL(path, BASE), headers: {}, body: null });
    if (response.ok && response.body !== null) return response.body;
    throw refusalOf(await incomingOf(response));
  };
  return { ...clientOf(BASE, async (outgoing) => incomingOf(await call(outgoing))), stream };
}

async function incomingOf(response: Response): Promise<Incoming> {
  const type = response.headers.get("content-type") ?? "";
  return { status: response.status, type, bytes: new Uint8Array(await response.arrayBuffer()) };
}
