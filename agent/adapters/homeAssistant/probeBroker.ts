/** Signs in to an MQTT broker and publishes to topics like the gateway's own, to test its settings. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { IClientOptions, MqttClient } from "mqtt";
import type { BrokerOutcome, ConnectionProbes } from "../../ports/connectionProbes.ts";
import { connectToBroker, isPublishRefused } from "./brokerConnection.ts";

/** The pause before the attempt with the older protocol version. */
const RETRY_MS = 100;
/** How long a broker with MQTT 3.1.1 gets to pass a message back. */
const ECHO_MS = 3_000;

export const probeBroker: ConnectionProbes["mqtt"] = ({ url, id, discoveryPrefix, ...login }, signal) =>
  new Promise((resolve, reject) => {
    // The agent's own client id would make the broker disconnect the agent.
    const options = {
      ...login,
      clientId: `edso_test_${randomBytes(4).toString("hex")}`,
      reconnectPeriod: RETRY_MS,
    };
    const end = (settle: () => void) => {
      settle();
      client.end(true);
    };
    const client = connectToBroker(url, options as IClientOptions, (isLoginRefused, cause) =>
      end(() =>
        isLoginRefused
          ? resolve({ kind: "login-refused" })
          : reject(cause ?? new Error("the server closed the connection")),
      ),
    );

    client.once("connect", () =>
      publishAll(client, id, discoveryPrefix).then(
        (outcome) => end(() => resolve(outcome)),
        (error: unknown) => end(() => reject(error)),
      ),
    );
    signal.addEventListener("abort", () => end(() => reject(signal.reason)));
  });

/**
 * The test leaves the device as it is, because Home Assistant only logs a discovery message that is not JSON. Other
 * subscribers may be less tolerant, so the real topic is used only if an access list allows no other device's.
 *
 * @source Home Assistant, `_parse_device_payload` in homeassistant/components/mqtt/discovery.py
 */
async function publishAll(client: MqttClient, id: string, discoveryPrefix: string): Promise<BrokerOutcome> {
  const hasReasonCodes = client.options.protocolVersion === 5;
  const isTaken = (topic: string) => (hasReasonCodes ? isAcknowledged : isEchoed)(client, topic);
  const kind = hasReasonCodes ? "topic-refused" : "topic-unconfirmed";

  const discovery = `${discoveryPrefix}/device/edso_${id}/config`;
  const mayAnnounce =
    (await isTaken(`${discoveryPrefix}/device/edso_${id}_test/config`)) || (await isTaken(discovery));
  if (!mayAnnounce) return { kind, topic: discovery };

  const state = `edso/${id}/test`;
  return (await isTaken(state)) ? { kind: "published" } : { kind, topic: state };
}

async function isAcknowledged(client: MqttClient, topic: string): Promise<boolean> {
  try {
    await client.publishAsync(topic, "test", { qos: 1 });
    return true;
  } catch (error) {
    if (isPublishRefused(error)) return false;
    throw error;
  }
}

/**
 * With MQTT 3.1.1, a broker acknowledges a message even if it discards it. Only its return proves anything, and
 * a user who may write but not read gets none.
 *
 * @source MQTT 3.1.1, 3.3.5
 */
async function isEchoed(client: MqttClient, topic: string): Promise<boolean> {
  const echo = new Promise<boolean>((resolve) =>
    client.on("message", (heard) => heard === topic && resolve(true)),
  );
  await client.subscribeAsync(topic).catch(() => {});
  await client.publishAsync(topic, "test", { qos: 1 });
  return Promise.race([echo, sleep(ECHO_MS, false, { ref: false })]);
}
