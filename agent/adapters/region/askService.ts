/** Sends one request to a regional service. */

import type { IncomingMessage } from "node:http";
import { readResponse, sendRequest, urlBelow, withTimeLimit } from "../../base/httpRequest.ts";
import type { LinkFailed, LinkFailure } from "../../ports/region.ts";

/** The codes with which Node reports that it could not verify a certificate. */
const CERTIFICATE_ERROR = /CERT|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$|^PATH_LENGTH_EXCEEDED$/;
/** A proxy answers with these while the service behind it is down, and a service while it is overloaded. */
const TEMPORARY_STATUS = /^(408|429|5\d\d)$/;

export type ServiceRequest = {
  /** The service's URL, to which `path` is appended. */
  readonly url: string;
  readonly path: string;
  /** The only certificate authorities to trust, or null for the public ones. */
  readonly caPem: string | null;
  /** The media type of the body and of the answer. */
  readonly mediaType: string;
  /** A request with a body is a POST. */
  readonly body?: Uint8Array;
  readonly maxAnswerBytes: number;
  readonly timeoutMs: number;
  readonly stopped?: AbortSignal;
};

/** `body` is null if the response is longer than an answer can be. */
export type ServiceResponse = Pick<IncomingMessage, "headers"> & {
  readonly kind: "responded";
  readonly status: number;
  readonly body: Uint8Array | null;
};

/** Contacts only the given URL, follows no redirect and keeps no connection open. It never rejects. */
export async function askService(request: ServiceRequest): Promise<ServiceResponse | LinkFailed> {
  return withTimeLimit<ServiceResponse | LinkFailed>(
    request,
    (signal) => exchange(request, signal),
    ({ isLate, error }) =>
      isLate
        ? failed("SENDER_UNREACHABLE", "The regional service did not answer in time.")
        : connectionFailure(error, new URL(request.url).hostname),
  );
}

/** Names the cause for which Node could not complete a request. */
export function connectionFailure(error: unknown, host: string): LinkFailed {
  const { code = "no error code", syscall } = error as NodeJS.ErrnoException;
  if (syscall === "getaddrinfo")
    return failed("SENDER_DNS", `The name ${host} of the regional service cannot be resolved (${code}).`);
  if (/^CERT_(NOT_YET_VALID|HAS_EXPIRED)$/.test(code)) {
    const state = /EXPIRED/.test(code) ? "has expired" : "is not valid yet";
    return failed("SENDER_CLOCK", `By this gateway's clock, the regional service's certificate ${state}.`);
  }
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID")
    return failed("SENDER_CERTIFICATE", `The regional service's certificate is not for ${host}.`);
  if (CERTIFICATE_ERROR.test(code))
    return failed("SENDER_CERTIFICATE", `The regional service's certificate is not trusted (${code}).`);
  if (code === "EPROTO" || /^(ERR_SSL|HPE)_/.test(code))
    return failed("SENDER_BAD_ANSWER", `The server at the region's URL speaks another protocol (${code}).`);
  return failed("SENDER_UNREACHABLE", `The regional service cannot be reached (${code}).`);
}

/** Names the cause of a response that does not hold the expected answer. */
export function withoutAnswer({ status }: ServiceResponse): LinkFailed {
  if (TEMPORARY_STATUS.test(`${status}`))
    return failed("SENDER_UNREACHABLE", `The regional service is not available (HTTP status ${status}).`);
  const isRedirect = status >= 300 && status < 400;
  const what = isRedirect ? "a redirect, which is not followed" : "a response that is not a region's answer";
  return failed("SENDER_BAD_ANSWER", `The server at the region's URL sent ${what} (HTTP status ${status}).`);
}

export function failed(code: LinkFailure, says: string): LinkFailed {
  return { kind: "failed", code, says };
}

async function exchange(
  { url, path, caPem, mediaType, body, maxAnswerBytes }: ServiceRequest,
  signal: AbortSignal,
): Promise<ServiceResponse> {
  const headers = { ...(body && { "content-type": mediaType }), accept: mediaType };
  const response = await sendRequest(urlBelow(url, path), {
    headers,
    body,
    signal,
    ...(caPem !== null && { ca: caPem }),
  });
  const answer = await readResponse(response, maxAnswerBytes);
  return {
    kind: "responded",
    status: response.statusCode ?? 0,
    headers: response.headers,
    body: answer && Uint8Array.from(answer),
  };
}
