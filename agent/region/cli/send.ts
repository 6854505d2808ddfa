/** Sends one HTTP request for a command. It follows no redirect, so a token never reaches another server. */
import { once } from "node:events";
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request as tlsRequest } from "node:https";
import { RegionError } from "../regionError.ts";

/** The longest that a command waits for an answer. */
const TIMEOUT_MS = 300_000;
/** A table of 100,000 streets has about 50 MB. */
const MAX_RESPONSE_BYTES = 256 * 2 ** 20;
/** Matches the codes with which Node and OpenSSL refuse a certificate. */
const UNTRUSTED = /CERT|UNABLE_TO_VERIFY|INVALID_CA$|INVALID_PURPOSE/;

export type Outgoing = {
  readonly method: string;
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array | null;
  /** The only certificate authorities to trust, as PEM. By default, Node's are trusted. */
  readonly ca?: Buffer | undefined;
};

export type Incoming = {
  readonly status: number;
  readonly type: string;
  readonly bytes: Uint8Array;
  /** The header `Retry-After`, if the response has it. */
  readonly retryAfter?: string | undefined;
};

/**
 * Sends a request, and returns the response whatever its status is.
 *
 * @throws RegionError `REGION_UNREACHABLE`, `REGION_CERTIFICATE_UNTRUSTED`, `REGION_ANSWER_INVALID`
 */
export type Send = (outgoing: Outgoing) => Promise<Incoming>;

export const send: Send = async ({ url, body, ...options }) => {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  try {
    const open = url.protocol === "https:" ? tlsRequest : plainRequest;
    const request = open(url, { ...options, signal, agent: false });
    // A server may answer and close before it has read the whole body. The answer counts then.
    request.on("error", () => {}).end(body);
    const [response] = (await once(request, "response")) as [IncomingMessage];
    const { "content-type": type = "", "retry-after": retryAfter } = response.headers;
    return { status: response.statusCode ?? 0, type, retryAfter, bytes: await bytesOf(response) };
  } catch (cause) {
    if (cause instanceof RegionError) throw cause;
    const { code = "", message } = cause as NodeJS.ErrnoException;
    const reason = signal.aborted ? `no answer within ${TIMEOUT_MS / 1_000} s` : message.trim() || code;
    const detail = { why: `${url.origin}: ${reason}` };
    if (UNTRUSTED.test(code)) throw new RegionError("REGION_CERTIFICATE_UNTRUSTED", detail);
    throw new RegionError("REGION_UNREACHABLE", detail);
  }
};

async function bytesOf(response: IncomingMessage): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of response) {
    length += chunk.length;
    if (length > MAX_RESPONSE_BYTES)
      throw new RegionError("REGION_ANSWER_INVALID", { why: "the answer is larger than 256 MiB" });
    chunks.push(chunk);
  }
  return new Uint8Array(Buffer.concat(chunks));
}
