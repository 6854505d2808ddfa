/** The paths, size limits and refusals of the HTTP protocol that gateways use to create a street. */
import { count, decode, encode, oneOf, tuple } from "../../core/codec.ts";
import { MAX_ENROLMENT_BYTES } from "../../core/membership/enrolment.ts";
import { MAX_HELLO_BYTES } from "../../core/membership/pairing.ts";

/** The path prefix of the requests that the web server passes to the founding handler. */
export const STREET_PATH = "/street/v1/";
/** The content type of every request and response body. */
export const CONTENT_TYPE = "application/cbor";

/** The reasons for which a gateway can refuse a request. */
export const REFUSALS = [
  "MALFORMED",
  /** The client is not on the same LAN. */
  "STRANGER",
  "NO_HOUSEHOLD",
  "IN_STREET",
  /** The gateway has confirmed neighbours of its own. */
  "FOUNDS_ITSELF",
  "CODE_WRONG",
  "DOOR_CLOSED",
  /** The gateway was confirmed by a different founder, or by none. */
  "NOT_YOURS",
  "GENESIS_REFUSED",
  "BUSY",
] as const;
export type StreetRefusal = (typeof REFUSALS)[number];

/**
 * The largest genesis that is sent to a neighbour. The genesis of a street that has been recovered many times
 * must be copied as a file instead.
 */
export const MAX_CARRIED_GENESIS_BYTES = 4_194_304;
/** The largest request, which is a genesis with its proof. */
export const MAX_STREET_REQUEST_BYTES = MAX_CARRIED_GENESIS_BYTES + MAX_HELLO_BYTES;
/** The largest response, which is an enrolment with its proof. */
export const MAX_STREET_ANSWER_BYTES = MAX_ENROLMENT_BYTES + MAX_HELLO_BYTES;

/** The HTTP status of every refusal. */
export const REFUSED_STATUS = 409;

/**
 * Encodes the response body for a refusal.
 *
 * @param seconds how long the client should wait before retrying, or 0 if there is no such time
 */
export function encodeRefusal(refusal: StreetRefusal, seconds: number): Uint8Array {
  return encode([refusal, seconds]);
}

/** Decodes a refusal from a response body. Returns null if the body is not a refusal. */
export function readRefusal(
  body: Uint8Array,
): { readonly refusal: StreetRefusal; readonly seconds: number } | null {
  const read = decode(body, tuple(oneOf(REFUSALS), count(3600)), 64);
  return read.kind === "accept" ? { refusal: read.value[0], seconds: read.value[1] } : null;
}
