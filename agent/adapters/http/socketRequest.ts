/**
 * Sends one HTTP request to a running agent over its Unix socket. The response is limited in size and time.
 */

import { type IncomingMessage, request } from "node:http";
import { readResponse } from "../../base/httpRequest.ts";
import { CODES } from "../../codes/codes.ts";
import { ApiError } from "./apiError.ts";

const DEFAULT_TIMEOUT_MS = 5_000;
/**
 * The timeout passes in steps, and a long computation in this process uses only one of them. With a single timer, such
 * a computation would make a healthy agent appear unreachable.
 */
const TIMEOUT_STEPS = 20;
const NO_SILENCE_LIMIT = 0;
/** Enough for the largest block and certificate in base64, and the JSON around them. */
const DEFAULT_MAX_RESPONSE_BYTES = 16 * 1_048_576;
/** Four of the server's heartbeat periods. */
const DEFAULT_SILENCE_MS = 60_000;
const BUSY_ADVICE =
  "the agent is running, but is busy: try again, and see what it is doing with `sudo edso logs`";

/** Time and size limits of the client. */
export type AgentClientOptions = {
  readonly timeoutMs?: number;
  readonly maxResponseBytes?: number;
  /** Maximum time without a message on a commit stream. */
  readonly silenceMs?: number;
};

/** A socket path with the limits that apply to its requests. */
export type SocketTarget = { readonly socketPath: string } & Required<AgentClientOptions>;

/** The body of a request. */
export type RequestBody = { readonly type: string; readonly bytes: Uint8Array };

export function socketTargetOf(socketPath: string, options: AgentClientOptions = {}): SocketTarget {
  return {
    socketPath,
    timeoutMs: options.timeoutMs ?? DEFAULT_TIMEOUT_MS,
    maxResponseBytes: options.maxResponseBytes ?? DEFAULT_MAX_RESPONSE_BYTES,
    silenceMs: options.silenceMs ?? DEFAULT_SILENCE_MS,
  };
}

/** Sends a GET request, or a POST request if there is a body, and returns the parsed JSON response. */
export async function ask(
  target: SocketTarget,
  path: string,
  sent: RequestBody | null = null,
): Promise<unknown> {
  const expiry = new AbortController();
  let stepsLeft = TIMEOUT_STEPS;
  const timer = setInterval(() => {
    stepsLeft -= 1;
    if (stepsLeft === 0) expiry.abort(new Error(`no complete response within ${target.timeoutMs} ms`));
  }, target.timeoutMs / TIMEOUT_STEPS);
  try {
    const response = await open(target, path, NO_SILENCE_LIMIT, expiry.signal, sent);
    const body = await readBody(target, response);
    if (response.statusCode !== (sent === null ? 200 : 202)) throw refusedBy(response, body);
    return parse(body);
  } finally {
    clearInterval(timer);
  }
}

/** Sends a request and resolves once the response headers have arrived. */
export function open(
  target: SocketTarget,
  path: string,
  silenceMs: number,
  signal: AbortSignal | undefined,
  sent: RequestBody | null = null,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const { socketPath } = target;
    const headers = sent && { "content-type": sent.type, "content-length": sent.bytes.length };
    const carried = headers === null ? {} : { method: "POST", headers };
    const aborted = signal === undefined ? {} : { signal };
    const options = { socketPath, path, agent: false, ...carried, ...aborted };
    const outgoing = request(options, resolve);
    outgoing.setTimeout(silenceMs, () => outgoing.destroy(new Error(`no data received for ${silenceMs} ms`)));
    outgoing.once("error", (error) => reject(unreachable(target, error)));
    outgoing.end(sent?.bytes);
  });
}

export async function readBody(target: SocketTarget, response: IncomingMessage): Promise<string> {
  const maxBytes = target.maxResponseBytes;
  const body = await readResponse(response, maxBytes).catch((error) =>
    Promise.reject(unreachable(target, error)),
  );
  if (body === null) throw new ApiError("API_MALFORMED", { reason: "response too long", maxBytes });
  return body.toString("utf8");
}

export function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new ApiError("API_MALFORMED", { reason: "response is not JSON" }, error);
  }
}

/** Converts an error response into an {@link ApiError}. */
export function refusedBy(response: IncomingMessage, body: string): ApiError {
  const answer = parse(body);
  const status = response.statusCode ?? 0;
  if (!isRecord(answer) || typeof answer.code !== "string" || typeof answer.message !== "string") {
    return new ApiError("API_MALFORMED", { reason: "unexpected format of an error response", status });
  }
  return new ApiError("API_REFUSED", { status, apiCode: answer.code, reason: answer.message });
}

export function unreachable({ socketPath }: Pick<SocketTarget, "socketPath">, cause: unknown): ApiError {
  // A stopped agent refuses the connection. A busy one leaves it waiting, or its queue is full.
  const { name, code } = cause as NodeJS.ErrnoException;
  const isBusy = name === "AbortError" || code === "EAGAIN";
  const fix = isBusy ? BUSY_ADVICE : CODES.API_UNREACHABLE.next;
  return new ApiError("API_UNREACHABLE", { socketPath, fix }, cause);
}

/** Returns true for the failure of a request to an agent that runs, but is too slow or has too many connections. */
export function isAgentBusy({ detail }: Pick<ApiError, "detail">): boolean {
  return detail.fix === BUSY_ADVICE || detail.apiCode === "API_BUSY";
}

/** Applies `reader` to a response, and throws `API_MALFORMED` if it returns undefined. */
export function read<T>(json: unknown, reader: (json: unknown) => T | undefined): T {
  const answer = reader(json);
  if (answer === undefined) throw new ApiError("API_MALFORMED", { reason: "unexpected response schema" });
  return answer;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
