/** The MQTT topics and the Home Assistant entities, as a broker receives them from a gateway. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { EnergySensors } from "../../agent/adapters/homeAssistant/energySensors.ts";
import { HomeAssistant } from "../../agent/adapters/homeAssistant/homeAssistant.ts";
import type { IntervalView } from "../../agent/api/interval.ts";
import type { MeterView } from "../../agent/api/status.ts";
import { FakeAgentView, intervalAtHeight, statusAt } from "../support/fakes/fakeAgentView.ts";
import type { Phrase, Surface } from "./surface.ts";

/**
 * The packet types that the minimal broker handles.
 * @source MQTT 5.0, sections 2.1.2, 3.2, 3.3 and 3.8 to 3.11
 */
const PACKET = { connect: 1, publish: 3, subscribe: 8, unsubscribe: 10 } as const;
const CONNECTION_ACCEPTED = Uint8Array.of(0x20, 3, 0, 0, 0);
const RETAIN_FLAG = 1;
const QOS_FLAGS = 6;
/** These fields of the discovery message contain display text or the version, and may change. */
const NOT_PROMISED = ["name", "sw_version"];

type Packet = { readonly type: number; readonly flags: number; readonly body: Buffer };

/** Connects the real adapter to a minimal broker and returns the phrases of its first round of messages. */
export async function mqttPhrases(): Promise<Surface> {
  const broker = createServer().listen(0, "127.0.0.1");
  await once(broker, "listening");
  const adapter = adapterFor(`mqtt://127.0.0.1:${(broker.address() as AddressInfo).port}`);
  try {
    const [[socket]] = await Promise.all([once(broker, "connection"), adapter.start()]);
    return Object.fromEntries(await firstRound(socket));
  } finally {
    adapter.stop();
    broker.close();
  }
}

/** The gateway has a meter of each role and a price, so that every entity has a state. */
function adapterFor(url: string): HomeAssistant {
  const status = statusAt(1);
  const meters = (["generation", "consumption", "grid"] as const).map(
    (role) => ({ ...status.meters[0], role, serial: "A-1", importWh: 1, exportWh: 1 }) as MeterView,
  );
  const interval = { ...intervalAtHeight(1), settlement: { price: "1" } } as IntervalView;
  const view = {
    status: async () => ({ ...status, meters }),
    intervals: async () => [interval],
    money: new FakeAgentView(1).money,
  };
  const logger = { debug: () => {}, info: () => {}, warn: () => {}, error: console.error };
  const options = { url, discoveryPrefix: "PREFIX", id: "ID", everySeconds: 0.25, maxAgeSeconds: 60 };
  const sensors = new EnergySensors({ load: async () => null, keep: async () => {} }, 44_000);
  return new HomeAssistant(options, {
    view,
    counter: { update: async () => null, recall: () => {} },
    sensors,
    logger,
  });
}

/** The round is over when a topic comes for the second time. */
async function firstRound(socket: Socket): Promise<readonly Phrase[]> {
  const phrases: Phrase[] = [];
  const topics = new Set<string>();
  for await (const { type, flags, body } of packetsOf(socket)) {
    if (type === PACKET.connect) socket.write(CONNECTION_ACCEPTED);
    // The packet identifier and the empty properties take three bytes.
    if (type === PACKET.subscribe) phrases.push([`mqtt subscription ${textAt(body, 3)}`, ""]);
    // The acknowledgement has the next type, the packet identifier, no properties and the code for success.
    if (type === PACKET.subscribe || type === PACKET.unsubscribe)
      socket.write(Uint8Array.of((type + 1) << 4, 4, ...body.subarray(0, 2), 0, 0));
    if (type !== PACKET.publish) continue;
    const topic = textAt(body, 0);
    if (topics.has(topic)) break;
    topics.add(topic);
    phrases.push([`mqtt topic ${topic}`, flags & RETAIN_FLAG ? "retained" : "not retained"]);
    // The length of the topic and the empty properties take three bytes, and a packet identifier two more.
    const payload = body.subarray(topic.length + (flags & QOS_FLAGS ? 5 : 3)).toString();
    if (topic.endsWith("/config")) phrases.push(...discoveryPhrases(JSON.parse(payload), []));
  }
  return phrases;
}

function discoveryPhrases(value: unknown, path: readonly string[]): readonly Phrase[] {
  if (typeof value !== "object" || value === null)
    return [[`mqtt discovery field ${path.join(".")}`, typeof value === "string" ? value : ""]];
  return Object.entries(value)
    .filter(([key]) => !NOT_PROMISED.includes(key))
    .flatMap(([key, inner]) => discoveryPhrases(inner, [...path, key]));
}

async function* packetsOf(socket: Socket): AsyncGenerator<Packet> {
  let pending = Buffer.alloc(0);
  for await (const chunk of socket) {
    pending = Buffer.concat([pending, chunk]);
    for (;;) {
      // The length follows the first byte, seven bits a byte, and its last byte has the high bit clear.
      const start = pending.findIndex((byte, index) => index > 0 && byte < 0x80) + 1;
      const length = pending.subarray(1, start).reduceRight((sum, byte) => sum * 0x80 + (byte & 0x7f), 0);
      if (start === 0 || pending.length < start + length) break;
      const first = pending.readUInt8(0);
      yield { type: first >> 4, flags: first & 0x0f, body: pending.subarray(start, start + length) };
      pending = pending.subarray(start + length);
    }
  }
}

function textAt(body: Buffer, offset: number): string {
  return body.toString("utf8", offset + 2, offset + 2 + body.readUInt16BE(offset));
}
