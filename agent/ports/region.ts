/** What a gateway's uploads need from outside: a connection to the regional service, and the genesis file. */
import type { UploadAnswer } from "../core/region/uploadAnswer.ts";

/** The causes for which a request gets no answer. */
export type LinkFailure =
  | "SENDER_CA_FILE"
  | "SENDER_DNS"
  | "SENDER_UNREACHABLE"
  | "SENDER_CERTIFICATE"
  | "SENDER_CLOCK"
  | "SENDER_BAD_ANSWER";

/** The result of posting one upload. */
export type PostResult = (
  | { readonly kind: "answered"; readonly answer: UploadAnswer }
  /** `says` is a sentence that repeats no text from the response. */
  | { readonly kind: "failed"; readonly code: LinkFailure; readonly says: string }
) & {
  /** How long the service has asked to be left alone. */
  readonly retryAfterMs?: number;
};

/** The connection to one regional service. */
export interface RegionLink {
  readonly url: string;
  /** Sends one request. It resolves within a time limit or when `stopped` aborts, and never rejects. */
  post(upload: Uint8Array, stopped: AbortSignal): Promise<PostResult>;
}

/** The outside world of a gateway's uploads. */
export type RegionAccess = {
  /** Absent unless a service is configured. Uploads can then only be written to files. */
  readonly link?: RegionLink;
  /** Reads the genesis file, and returns the part of it that may leave the street. */
  readonly publicGenesis: () => Promise<Uint8Array>;
};
