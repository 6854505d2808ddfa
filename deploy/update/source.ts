/**
 * Reads a bundle from a file or a URL. The server does not have to be trusted, because the bundle is signed.
 */

import { createReadStream } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { backOff } from "../../agent/base/backOff.ts";
import { CODES } from "../../agent/codes/codes.ts";
import { UpdateError } from "./updateError.ts";

/** The limits for a download. */
export type TransferBounds = {
  /** The longest time without data from the server. */
  readonly silenceMs: number;
  /** The time limit for the whole download, long enough for a very slow rural connection. */
  readonly totalMs: number;
  /** The maximum number of consecutive connections that deliver no new data. */
  readonly attempts: number;
  /** The pause before the second attempt. It doubles for each later attempt. */
  readonly pauseMs: number;
};

const BOUNDS: TransferBounds = { silenceMs: 60_000, totalMs: 3_600_000, attempts: 5, pauseMs: 1_000 };
const MAX_REDIRECTS = 5;
const WEB = /^https?:\/\//i;
const PARTIAL = 206;
const OK = 200;
/** Matches the HTTP statuses for which retrying is pointless. */
const FINAL_STATUS = /^4(?!08|25|29)/;

/** Returns true if `source` is an http or https URL, and false if it is a file path. */
export function isAddress(source: string): boolean {
  return WEB.test(source);
}

/**
 * Streams a bundle from a path or URL, and resumes the download if the connection breaks. The caller can stop
 * reading at any time.
 *
 * @throws UpdateError `UPDATE_NO_FILE`, `UPDATE_FETCH`
 */
export function bytesOf(source: string, bounds: TransferBounds = BOUNDS): AsyncGenerator<Buffer> {
  return isAddress(source) ? fetched(source, bounds) : read(source);
}

async function* read(path: string): AsyncGenerator<Buffer> {
  try {
    yield* createReadStream(path);
  } catch (error) {
    const why = (error as Error).message;
    throw new UpdateError(
      "UPDATE_NO_FILE",
      { what: `the file ${path} cannot be read`, why, next: "check the path" },
      error,
    );
  }
}

async function* fetched(address: string, bounds: TransferBounds): AsyncGenerator<Buffer> {
  const total = AbortSignal.timeout(bounds.totalMs);
  let have = 0;
  for (let attempt = 1; ; attempt++) {
    const before = have;
    try {
      for await (const chunk of connection(address, have, bounds.silenceMs, total)) {
        have += chunk.length;
        yield chunk;
      }
      return;
    } catch (error) {
      if (error instanceof UpdateError) throw error;
      if (have > before) attempt = 1;
      if (attempt >= bounds.attempts || total.aborted) throw failed(address, error);
      await sleep(backOff(attempt - 1, bounds.pauseMs));
    }
  }
}

/** Streams the bytes from one connection, skipping those that an earlier connection delivered. */
async function* connection(
  address: string,
  from: number,
  silenceMs: number,
  total: AbortSignal,
): AsyncGenerator<Buffer> {
  const silence = new AbortController();
  const timer = setTimeout(
    () => silence.abort(new Error(`no data received for ${silenceMs / 1000} s`)),
    silenceMs,
  );
  try {
    const response = await open(address, from, AbortSignal.any([silence.signal, total]));
    const begins = `bytes ${from}-`;
    const isRest = response.status === PARTIAL && response.headers.get("content-range")?.startsWith(begins);
    let toSkip = isRest ? 0 : from;
    for await (const part of response.body ?? []) {
      timer.refresh();
      const chunk = Buffer.from(part).subarray(toSkip);
      toSkip = Math.max(0, toSkip - part.length);
      if (chunk.length > 0) yield chunk;
    }
  } finally {
    clearTimeout(timer);
    silence.abort();
  }
}

async function open(address: string, from: number, signal: AbortSignal): Promise<Response> {
  const headers = { "accept-encoding": "identity", ...(from === 0 ? {} : { range: `bytes=${from}-` }) };
  let at = address;
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    const response = await fetch(at, { headers, signal, redirect: "manual" });
    const { status } = response;
    if (status === OK || status === PARTIAL) return response;
    await response.body?.cancel();
    const target = response.headers.get("location");
    if (status < 300 || status > 399 || target === null) throw refusedWith(address, status);
    at = new URL(target, at).href;
    if (!isAddress(at))
      throw failed(address, new Error("it redirects to something that is not an http or https URL"));
  }
  throw failed(address, new Error(`it redirects more than ${MAX_REDIRECTS} times`));
}

function refusedWith(address: string, status: number): Error {
  const answer = new Error(`the server responded with status ${status}`);
  return FINAL_STATUS.test(String(status)) ? failed(address, answer) : answer;
}

function failed(address: string, error: unknown): UpdateError {
  const { message, cause } = error as Error;
  const why = cause instanceof Error ? `${message}: ${cause.message}` : message;
  const next = CODES.UPDATE_FETCH.next;
  return new UpdateError(
    "UPDATE_FETCH",
    { what: `the update could not be downloaded from ${address}`, why, next },
    error,
  );
}
