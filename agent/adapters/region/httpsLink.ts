/** Posts uploads to a regional service. */
import { UPLOAD_MEDIA_TYPE, UPLOAD_PATH } from "../../core/region/upload.ts";
import { MAX_ANSWER_BYTES, readUploadAnswer } from "../../core/region/uploadAnswer.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import type { PostResult, RegionLink } from "../../ports/region.ts";
import { askService, failed, type ServiceResponse, withoutAnswer } from "./askService.ts";

/** The time limit of a request is this, plus the time that its body takes at the slowest rate. */
const TIMEOUT_MS = 60_000;
/** 64 kbit/s, to which mobile providers reduce a connection that has used its monthly volume. */
const SLOWEST_BYTES_PER_MS = 8;
/** A bundle of all public certificate authorities takes a quarter of this. */
const MAX_CA_FILE_BYTES = 1_048_576;

/** Where and how the uploads are sent. */
export type HttpsLinkOptions = {
  readonly url: string;
  /** The file with the only certificate authorities to trust. It is read for each request. */
  readonly caFile?: string | undefined;
  /** The same certificates as text, if there is no file. */
  readonly caPem?: string | null;
  readonly timeoutMs?: number;
};

/** Returns a link that contacts only the given URL. */
export function httpsLink({
  url,
  caFile,
  caPem = null,
  timeoutMs = TIMEOUT_MS,
}: HttpsLinkOptions): RegionLink {
  const post: RegionLink["post"] = async (body, stopped) => {
    const trusted = caFile === undefined ? caPem : certificatesIn(caFile);
    if (caFile !== undefined && trusted === null)
      return failed("SENDER_CA_FILE", "The file region.caFile cannot be read, or has no PEM certificate.");
    const response = await askService({
      url,
      path: UPLOAD_PATH,
      caPem: trusted,
      mediaType: UPLOAD_MEDIA_TYPE,
      body,
      stopped,
      maxAnswerBytes: MAX_ANSWER_BYTES,
      timeoutMs: timeoutMs + body.length / SLOWEST_BYTES_PER_MS,
    });
    return response.kind === "failed" ? response : { ...resultOf(response), ...retryAfterOf(response) };
  };
  return { url, post };
}

function resultOf(response: ServiceResponse): PostResult {
  const read = response.body && readUploadAnswer(response.body);
  return read?.kind === "accept" ? { kind: "answered", answer: read.value } : withoutAnswer(response);
}

/**
 * A date is compared with the response's own, because the gateway's clock may be wrong.
 *
 * @source RFC 9110, section 10.2.3
 */
function retryAfterOf({ headers }: ServiceResponse): Pick<PostResult, "retryAfterMs"> {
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
