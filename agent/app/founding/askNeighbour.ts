/**
 * The HTTP client for requests to neighbours. It limits the size of the response and does not follow
 * redirects.
 */
import { readResponse, sendRequest } from "../../base/httpRequest.ts";
import { CODES } from "../../codes/codes.ts";
import { FoundingError } from "./foundingError.ts";
import {
  CONTENT_TYPE,
  MAX_STREET_ANSWER_BYTES,
  REFUSED_STATUS,
  readRefusal,
  STREET_PATH,
  type StreetRefusal,
} from "./wire.ts";

/** The address of a neighbour's web server. */
export type NeighbourAddress = { readonly host: string; readonly port: number };

/** A neighbour's response body, or its reason for refusing the request. */
export type Answer =
  | { readonly kind: "answered"; readonly body: Uint8Array }
  | { readonly kind: "refused"; readonly refusal: StreetRefusal; readonly seconds: number };

/**
 * Long enough for the neighbour to check a setup code, which takes less than a second, and to write to a slow
 * SD card.
 */
const TIMEOUT_MS = 15_000;

/**
 * Sends one request to a neighbour and returns its response.
 *
 * @param name the last segment of the request path
 * @throws FoundingError `FOUNDING_UNREACHABLE`, `FOUNDING_MALFORMED`
 */
export async function askNeighbour(
  address: NeighbourAddress,
  name: string,
  body: Uint8Array,
): Promise<Answer> {
  const { status, answer } = await post(address, `${STREET_PATH}${name}`, body);
  if (status === 200) return { kind: "answered", body: answer };
  const decoded = status === REFUSED_STATUS ? readRefusal(answer) : null;
  if (decoded === null) throw malformed(address, `it responded with HTTP status ${status}`);
  return { kind: "refused", ...decoded };
}

/**
 * Creates the error for an invalid response from a neighbour.
 *
 * @param why what is wrong with the response
 */
export function malformed({ host, port }: NeighbourAddress, why: string): FoundingError {
  return new FoundingError(
    "FOUNDING_MALFORMED",
    `${host}:${port} does not respond like an edso gateway: ${why}`,
    CODES.FOUNDING_MALFORMED.next,
  );
}

async function post(
  { host, port }: NeighbourAddress,
  path: string,
  body: Uint8Array,
): Promise<{ readonly status: number; readonly answer: Uint8Array }> {
  const headers = { "content-type": CONTENT_TYPE };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  try {
    // A URL cannot hold the interface of a link-local address.
    const response = await sendRequest(`http://neighbour${path}`, {
      hostname: host,
      port,
      headers,
      body,
      signal,
    });
    const answer = await readResponse(response, MAX_STREET_ANSWER_BYTES);
    if (answer === null) throw new Error(`its response is larger than ${MAX_STREET_ANSWER_BYTES} bytes`);
    return { status: response.statusCode ?? 0, answer: Uint8Array.from(answer) };
  } catch (cause) {
    throw unreachable({ host, port }, cause);
  }
}

function unreachable({ host, port }: NeighbourAddress, cause: unknown): FoundingError {
  return new FoundingError(
    "FOUNDING_UNREACHABLE",
    `no response from ${host}:${port}`,
    CODES.FOUNDING_UNREACHABLE.next,
    cause,
  );
}
