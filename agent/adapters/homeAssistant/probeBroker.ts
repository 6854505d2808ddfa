/** Signs in to an MQTT broker and publishes once beside each of the gateway's topics, to test its settings. */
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

    // Home Assistant reads neither topic, so the test leaves the device as it is.
    const topics = [`${discoveryPrefix}/device/edso_${id}/test`, `edso/${id}/test`];
    client.once("connect", () =>
      publishAll(client, topics).then(
        (outcome) => end(() => resolve(outcome)),
        (error: unknown) => end(() => reject(error)),
      ),
    );
    signal.addEventListener("abort", () => end(() => reject(signal.reason)));
  });

async function publishAll(client: MqttClient, topics: readonly string[]): Promise<BrokerOutcome> {
  for (const topic of topics) {
    const isTaken = await (client.options.protocolVersion === 5 ? isAcknowledged : isEchoed)(client, topic);
    if (!isTaken) return { kind: "topic-refused", topic };
  }
  return { kind: "published" };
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
 * With MQTT 3.1.1, a broker acknowledges a message even if it discards it. Only its return proves anything.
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
