/**
 * Sends HTTP requests with Node's client, because `fetch` would keep a second HTTP implementation in memory.
 */

import type { IncomingMessage } from "node:http";
import type { RequestOptions } from "node:https";

/** The default method is POST for a request with a body, and GET otherwise. `hostname` and `port` replace the URL's. */
export type HttpRequest = Pick<
  RequestOptions,
  "agent" | "ca" | "hostname" | "method" | "port" | "rejectUnauthorized" | "signal"
> & {
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | undefined;
};

/** `isLate` is true if the time limit ended the request, and false if `error` or a stop did. */
export type HttpFailure = { readonly isLate: boolean; readonly error: NodeJS.ErrnoException };

/** Resolves once the headers of the response have arrived. It follows no redirect and keeps no connection open. */
export async function sendRequest(
  url: string,
  { headers, body, ...options }: HttpRequest,
): Promise<IncomingMessage> {
  const { request } = url.startsWith("https:") ? await import("node:https") : await import("node:http");
  const method = body === undefined ? "GET" : "POST";
  return new Promise((resolve, reject) => {
    request(url, { method, agent: false, ...options, headers: { ...headers, "user-agent": "edso" } }, resolve)
      .on("error", reject)
      .end(body);
  });
}

/** Reads the body of a response. Returns null, and ends the response, as soon as it is longer than `maxBytes`. */
export async function readResponse(
  response: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<Buffer | null> {
  const pieces: Uint8Array[] = [];
  let length = 0;
  for await (const piece of response) {
    length += piece.length;
    if (length > maxBytes) return null;
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}

/** Runs a request and the reading of its response with a signal that aborts them at the time limit or at a stop. */
export async function withTimeLimit<Result>(
  { timeoutMs, stopped }: { readonly timeoutMs: number; readonly stopped?: AbortSignal | undefined },
  exchange: (signal: AbortSignal) => Promise<Result>,
  onFailure: (failure: HttpFailure) => Result,
): Promise<Result> {
  // `AbortSignal.any` would leave a reference in `stopped` for every request.
  const ended = new AbortController();
  const end = () => ended.abort();
  const timer = setTimeout(end, timeoutMs);
  stopped?.addEventListener("abort", end);
  try {
    stopped?.throwIfAborted();
    return await exchange(ended.signal);
  } catch (error) {
    return onFailure({
      isLate: ended.signal.aborted && !stopped?.aborted,
      error: error as NodeJS.ErrnoException,
    });
  } finally {
    clearTimeout(timer);
    stopped?.removeEventListener("abort", end);
  }
}

/** Completes a sentence that begins with the server. It never contains the URL, whose path may be a secret. */
export function failureText({ isLate, error }: HttpFailure): string {
  return isLate ? "did not answer in time" : `cannot be reached (${error.code ?? "no error code"})`;
}

/** Appends a path to a URL that may end in slashes. */
export function urlBelow(url: string, path: string): string {
  return `${url.replace(/\/+$/, "")}${path}`;
}
