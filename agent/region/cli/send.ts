/** Sends one HTTP request for a command. It follows no redirect, so a token never reaches another server. */
import { readResponse, sendRequest } from "../../base/httpRequest.ts";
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
    const response = await sendRequest(url.href, { ...options, body: body ?? undefined, signal });
    const bytes = await readResponse(response, MAX_RESPONSE_BYTES);
    if (bytes === null)
      throw new RegionError("REGION_ANSWER_INVALID", { why: "the answer is larger than 256 MiB" });
    const { "content-type": type = "", "retry-after": retryAfter } = response.headers;
    return { status: response.statusCode ?? 0, type, retryAfter, bytes: new Uint8Array(bytes) };
  } catch (cause) {
    if (cause instanceof RegionError) throw cause;
    const { code = "", message } = cause as NodeJS.ErrnoException;
    const reason = signal.aborted ? `no answer within ${TIMEOUT_MS / 1_000} s` : message.trim() || code;
    const detail = { why: `${url.origin}: ${reason}` };
    if (UNTRUSTED.test(code)) throw new RegionError("REGION_CERTIFICATE_UNTRUSTED", detail);
    throw new RegionError("REGION_UNREACHABLE", detail);
  }
};
