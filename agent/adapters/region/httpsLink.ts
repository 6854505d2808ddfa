/**
 * Posts uploads to a regional service. It uses Node's HTTP client, because `fetch` would keep a second HTTP
 * implementation in memory.
 */
import type { IncomingMessage } from "node:http";
import { UPLOAD_MEDIA_TYPE, UPLOAD_PATH } from "../../core/region/upload.ts";
import { MAX_ANSWER_BYTES, readUploadAnswer } from "../../core/region/uploadAnswer.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import type { LinkFailure, PostResult, RegionLink } from "../../ports/region.ts";

/** The time limit of a request is this, plus the time that its body takes at the slowest rate. */
const TIMEOUT_MS = 60_000;
/** 64 kbit/s, to which mobile providers reduce a connection that has used its monthly volume. */
const SLOWEST_BYTES_PER_MS = 8;
/** A bundle of all public certificate authorities takes a quarter of this. */
const MAX_CA_FILE_BYTES = 1_048_576;
/** The codes with which Node reports that it could not verify a certificate. */
const CERTIFICATE_ERROR = /CERT|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$|^PATH_LENGTH_EXCEEDED$/;
/** A proxy answers with these while the service behind it is down, and a service while it is overloaded. */
const TEMPORARY_STATUS = /^(408|429|5\d\d)$/;

/** Where and how the uploads are sent. */
export type HttpsLinkOptions = {
  readonly url: string;
  /** The file with the only certificate authorities to trust. It is read for each request. */
  readonly caFile?: string | undefined;
  readonly timeoutMs?: number;
};

type Request = { readonly body: Uint8Array; readonly ca: string | undefined; readonly signal: AbortSignal };

/** Returns a link that contacts only the given URL, follows no redirect and keeps no connection open. */
export function httpsLink({ url, caFile, timeoutMs = TIMEOUT_MS }: HttpsLinkOptions): RegionLink {
  const post: RegionLink["post"] = async (body, stopped) => {
    const ca = caFile === undefined ? undefined : certificatesIn(caFile);
    if (ca === null)
      return failed("SENDER_CA_FILE", "The file region.caFile cannot be read, or has no PEM certificate.");
    const ended = new AbortController();
    const end = () => ended.abort();
    const timer = setTimeout(end, timeoutMs + body.length / SLOWEST_BYTES_PER_MS);
    stopped.addEventListener("abort", end);
    try {
      stopped.throwIfAborted();
      const response = await send(url, { body, ca, signal: ended.signal });
      return { ...(await resultOf(response)), ...retryAfterOf(response) };
    } catch (error) {
      return ended.signal.aborted
        ? failed("SENDER_UNREACHABLE", "The regional service did not answer in time.")
        : connectionFailure(error, new URL(url).hostname);
    } finally {
      clearTimeout(timer);
      stopped.removeEventListener("abort", end);
    }
  };
  return { url, post };
}

/** Names the cause for which Node could not complete a request. */
export function connectionFailure(error: unknown, host: string): PostResult {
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
    return failed("SENDER_BAD_ANSWER", `The server at region.url speaks another protocol (${code}).`);
  return failed("SENDER_UNREACHABLE", `The regional service cannot be reached (${code}).`);
}

async function send(url: string, { body, ca, signal }: Request): Promise<IncomingMessage> {
  const { request } = url.startsWith("https:") ? await import("node:https") : await import("node:http");
  const headers = { "content-type": UPLOAD_MEDIA_TYPE, accept: UPLOAD_MEDIA_TYPE, "user-agent": "edso" };
  const options = { method: "POST", headers, signal, agent: false, ...(ca !== undefined && { ca }) };
  return new Promise((resolve, reject) => {
    request(`${url.replace(/\/+$/, "")}${UPLOAD_PATH}`, options, resolve)
      .on("error", reject)
      .end(body);
  });
}

async function resultOf(response: IncomingMessage): Promise<PostResult> {
  const pieces: Buffer[] = [];
  let size = 0;
  for await (const piece of response as AsyncIterable<Buffer>) {
    size += piece.length;
    if (size > MAX_ANSWER_BYTES) return withoutAnswer(response);
    pieces.push(piece);
  }
  const read = readUploadAnswer(Uint8Array.from(Buffer.concat(pieces)));
  return read.kind === "accept" ? { kind: "answered", answer: read.value } : withoutAnswer(response);
}

function withoutAnswer({ statusCode: status = 0 }: IncomingMessage): PostResult {
  if (TEMPORARY_STATUS.test(`${status}`))
    return failed("SENDER_UNREACHABLE", `The regional service is not available (HTTP status ${status}).`);
  const isRedirect = status >= 300 && status < 400;
  const what = isRedirect ? "a redirect, which is not followed" : "a response that is not a region's answer";
  return failed("SENDER_BAD_ANSWER", `The server at region.url sent ${what} (HTTP status ${status}).`);
}

/**
 * A date is compared with the response's own, because the gateway's clock may be wrong.
 *
 * @source RFC 9110, section 10.2.3
 */
function retryAfterOf({ headers }: IncomingMessage): Pick<PostResult, "retryAfterMs"> {
  const value = headers["retry-after"] ?? "";
  const retryAfterMs = /^\d{1,15}$/.test(value)
    ? Number(value) * 1_000
    : Date.parse(value) - Date.parse(headers.date ?? "");
  return retryAfterMs > 0 ? { retryAfterMs } : {};
}

function certificatesIn(path: string): string | null {
  const text = decodeText(readSmallFile(path, MAX_CA_FILE_BYTES) ?? new Uint8Array());
  return text.includes("-----BEGIN CERTIFICATE-----") ? text : null;
}

function failed(code: LinkFailure, says: string): PostResult {
  return { kind: "failed", code, says };
}
