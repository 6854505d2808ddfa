/** Connects to an MQTT broker with version 5 of the protocol, or with 3.1.1 if the broker knows no other. */
import { connect, type IClientOptions, type MqttClient } from "mqtt";

/** The protocol levels of MQTT 5 and MQTT 3.1.1. */
const LEVEL = { newest: 5, fallback: 4 } as const;
/**
 * "Unacceptable protocol version" and "Unsupported Protocol Version".
 *
 * @source MQTT 3.1.1, 3.2.2.3; MQTT 5.0, 3.2.2.2
 */
const VERSION_REFUSED_CODES: readonly unknown[] = [1, 132];
/**
 * The codes for a bad user name or password and for "not authorized", in both versions.
 *
 * @source MQTT 3.1.1, 3.2.2.3; MQTT 5.0, 3.2.2.2
 */
const LOGIN_REFUSED_CODES: readonly unknown[] = [4, 5, 134, 135];
/** In MQTT 5, this reason code and all higher ones are failures. */
const FIRST_FAILURE_CODE = 128;
/** Size limit for packets from the broker. The largest expected one is the gateway's own discovery message. */
const MAX_PACKET_BYTES = 65_536;
/** MQTT 3.1.1 cannot announce that limit, so a packet is cut off here. One read returns at most half of this. */
const MAX_UNPARSED_BYTES = 131_072;

/** Receives each failed attempt and each lost connection. `cause` is absent if the broker just closed it. */
export type OnBrokerFailure = (isLoginRefused: boolean, cause?: Error) => void;

/**
 * Starts connecting. The client reconnects by itself. If the broker refuses the protocol version, or closes the
 * connection without an answer as some older brokers do, the next attempt uses the other version.
 */
export function connectToBroker(
  url: string,
  options: IClientOptions,
  onFailure: OnBrokerFailure,
): MqttClient {
  const client = connect({
    ...options,
    ...brokerAt(url),
    protocolVersion: LEVEL.newest,
    properties: { maximumPacketSize: MAX_PACKET_BYTES },
    reconnectOnConnackError: true,
    // The cache holds a Buffer for each 16-bit number, which takes 6 MiB.
    writeCache: false,
  });
  let attempt: { isAnswered: boolean; error?: Error } = { isAnswered: false };
  client.on("connect", () => {
    attempt.isAnswered = true;
    limitPackets(client);
  });
  client.on("error", (error) => {
    attempt.error ??= error;
  });
  client.on("close", () => {
    const { isAnswered, error } = attempt;
    attempt = { isAnswered: false };
    const code = error !== undefined && "code" in error ? error.code : undefined;
    const isOtherVersion = !isAnswered && (error === undefined || VERSION_REFUSED_CODES.includes(code));
    const isFallingBack = isOtherVersion && client.options.protocolVersion === LEVEL.newest;
    if (isOtherVersion) client.options.protocolVersion = isFallingBack ? LEVEL.fallback : LEVEL.newest;
    if (!isFallingBack) onFailure(LOGIN_REFUSED_CODES.includes(code), error);
  });
  return client;
}

/**
 * Returns true if the broker has acknowledged a message with a failure, such as "not authorized".
 *
 * @source MQTT 5.0, 3.4.2.1
 */
export function isPublishRefused(error: unknown): boolean {
  return (
    error instanceof Error &&
    "code" in error &&
    typeof error.code === "number" &&
    error.code >= FIRST_FAILURE_CODE
  );
}

/** Splits the URL. The library would use `url.parse`, for which Node writes a deprecation warning to the log. */
function brokerAt(url: string): IClientOptions {
  const { protocol, hostname, port } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, "").toLowerCase();
  return {
    protocol: protocol === "mqtts:" ? "mqtts" : "mqtt",
    host,
    ...(port !== "" && { port: Number(port) }),
  };
}

/** Closes the current connection if the broker sends a packet that would fill the memory. */
function limitPackets(client: MqttClient): void {
  const { stream } = client;
  let unparsedBytes = 0;
  const onPacket = () => {
    unparsedBytes = 0;
  };
  client.on("packetreceive", onPacket);
  stream.once("close", () => client.off("packetreceive", onPacket));
  stream.on("data", ({ length }: Uint8Array) => {
    unparsedBytes += length;
    if (unparsedBytes > MAX_UNPARSED_BYTES) stream.destroy();
  });
}
