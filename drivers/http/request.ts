/** Sends one GET request on a connection of its own. It follows no redirect, and bounds time and size. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { DriverError } from "../driverError.ts";
import { failure, otherDevice } from "./failure.ts";

/** The longest known response, that of an Enphase gateway with eight transformers, has about 20 kB. */
const MAX_RESPONSE_BYTES = 128 * 1024;
const TOO_MANY_REQUESTS = 429;
/**
 * A Shelly whose table of nonces is full refuses requests for two seconds.
 *
 * @source https://github.com/evcc-io/evcc/issues/32836
 */
const THROTTLE_MS = 2_100;
const CHECK_NETWORK = "check the device's power, its Wi-Fi signal and its address";

/** Where a request goes. */
export type Endpoint = {
  readonly url: URL;
  /** The IP address of the URL's host. */
  readonly address: string;
  /** The SHA-256 fingerprint that the certificate must have, or null to accept any. */
  readonly pinned: string | null;
  readonly signal: AbortSignal;
};

/** A complete response. */
export type HttpResponse = {
  readonly status: number;
  /** The header `WWW-Authenticate`, or empty text. */
  readonly challenge: string;
  readonly body: string;
  /** The fingerprint of the device's certificate, or null without TLS. */
  readonly certificate: string | null;
};

/**
 * Requests a path. If the device throttles the request, it is repeated once after a pause.
 *
 * @throws DriverError `DRIVER_TIMEOUT`, `DRIVER_BAD_ANSWER`, `DRIVER_CERTIFICATE`
 */
export async function request(
  endpoint: Endpoint,
  path: string,
  authorization?: string,
): Promise<HttpResponse> {
  const first = await requestOnce(endpoint, path, authorization);
  if (first.status !== TOO_MANY_REQUESTS) return first;
  await throttleEnded(endpoint.signal);
  return endpoint.signal.aborted ? first : requestOnce(endpoint, path, authorization);
}

/** Waits until a device accepts requests again, or the signal is aborted. */
function throttleEnded(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, THROTTLE_MS);
    signal.addEventListener("abort", end);
  });
}

async function requestOnce(endpoint: Endpoint, path: string, authorization?: string): Promise<HttpResponse> {
  const { url, address: host, signal } = endpoint;
  const isSecure = url.protocol === "https:";
  const port = Number(url.port || (isSecure ? 443 : 80));
  // These devices sign their own certificates, so the fingerprint is compared in place of a chain.
  const secure = isSecure ? connectTls({ host, port, rejectUnauthorized: false }) : null;
  const socket = secure ?? connect({ host, port });
  socket.on("error", () => {});
  let isConnected = false;
  try {
    await once(socket, isSecure ? "secureConnect" : "connect", { signal });
    isConnected = true;
    const certificate =
      secure?.getPeerCertificate().fingerprint256?.replaceAll(":", "").toLowerCase() ?? null;
    if (isSecure && endpoint.pinned !== null && certificate !== endpoint.pinned)
      throw otherCertificate(certificate);
    const headers = { host: url.host, connection: "close", ...(authorization && { authorization }) };
    return { ...(await roundTrip(socket, path, headers, signal)), certificate };
  } catch (error) {
    throw error instanceof DriverError ? error : explained(error, signal.aborted, isConnected);
  } finally {
    socket.destroy();
  }
}

async function roundTrip(socket: Socket, path: string, headers: Record<string, string>, signal: AbortSignal) {
  const sent = get({ createConnection: () => socket, path, headers, signal });
  sent.on("error", () => {});
  const [response] = (await once(sent, "response", { signal })) as [IncomingMessage];
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_RESPONSE_BYTES) throw otherDevice("the response is longer than any meter's");
    chunks.push(chunk);
  }
  // A response without a length ends with its connection, which the timeout also closes.
  signal.throwIfAborted();
  return {
    status: response.statusCode ?? 0,
    challenge: response.headers["www-authenticate"] ?? "",
    body: Buffer.concat(chunks).toString("utf8"),
  };
}

function otherCertificate(certificate: string | null): DriverError {
  return failure(
    "DRIVER_CERTIFICATE",
    `the device shows another certificate than the stored one: if no other device has taken its address, set the certificate in its key file to ${certificate}`,
  );
}

function explained(error: unknown, isLate: boolean, isConnected: boolean): DriverError {
  const code = String((error as NodeJS.ErrnoException).code);
  if (isLate && isConnected)
    return failure(
      "DRIVER_TIMEOUT",
      "the device responds too slowly: check its Wi-Fi signal, poll it less from other programs, or increase timeoutMs",
    );
  if (/^(HPE_|ERR_SSL_|EPROTO$)/.test(code))
    return failure(
      "DRIVER_BAD_ANSWER",
      "the device uses another protocol on this port: check the port number, and the choice of http:// or https://",
      "other-device",
    );
  if (isConnected)
    return failure(
      "DRIVER_TIMEOUT",
      "the device closed the connection before it had responded: check its Wi-Fi signal, and that its HTTP API is enabled",
    );
  const cause =
    code === "ECONNREFUSED" ? "the address refuses connections" : "nothing responds at the address";
  return failure("DRIVER_TIMEOUT", `${cause}: ${CHECK_NETWORK}`, "unreachable");
}
