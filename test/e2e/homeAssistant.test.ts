/** A gateway and Debian's mosquitto, with a subscriber in the place of Home Assistant. */

import { once } from "node:events";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { EnergySensors } from "../../agent/adapters/homeAssistant/energySensors.ts";
import { HomeAssistant } from "../../agent/adapters/homeAssistant/homeAssistant.ts";
import { probeBroker } from "../../agent/adapters/homeAssistant/probeBroker.ts";
import { openLogger } from "../../agent/adapters/log/pinoLogger.ts";
import { isIdle } from "../../agent/base/ticks.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { FakeAgentView } from "../support/fakes/fakeAgentView.ts";
import { withIdleProcess } from "../support/fakes/idleProcess.ts";
import { type Heard, LOGIN, MOSQUITTO, Mosquitto } from "../support/network/mosquitto.ts";
import { type MeteredSolo, withMeteredSolo } from "../support/processes/meteredSolo.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const DISCOVERY = "homeassistant/device/edso_lab_solo/config";
const AVAILABILITY = "edso/lab_solo/availability";
const ENERGY = "edso/lab_solo/consumption_20239801_import";
const HEIGHT = "edso/lab_solo/height";

if (hasPrograms("Home Assistant", MOSQUITTO, "mosquitto_sub", "openssl")) {
  const mqtt = suite("Home Assistant");

  mqtt(
    "discovery is retained, old values expire, a birth message and a new broker are answered, and the last will is sent",
    () =>
      withMeteredSolo((solo) =>
        withBroker(solo.directory, async (broker, url) => {
          await writeFile(join(solo.data, "password"), `\ufeff${LOGIN.password}\r\n`);
          const settings = {
            url,
            username: LOGIN.user,
            passwordFile: "password",
            caFile: "../ca.pem",
            everySeconds: 1,
          };
          await appendFile(
            join(solo.data, "edso.yaml"),
            `profile: { everySeconds: 1 }\nmqtt: ${JSON.stringify(settings)}\n`,
          );
          const agent = solo.start();
          const heard = broker.subscribe();
          await isRetained(broker, heard);
          await expires(solo, heard);
          assert.is(heard.filter(({ topic }) => topic === DISCOVERY).length, 1);
          broker.publish("homeassistant/status", "online");
          await next(heard, DISCOVERY);

          await broker.stop();
          await agent.logged("mqtt.failed");
          await solo.nextBlock();
          assert.is(await solo.nextBlock(), 1);
          await broker.start();
          const resubscribed = broker.subscribe();
          await Promise.all([next(resubscribed, DISCOVERY), next(resubscribed, AVAILABILITY)]);
          assert.equal(
            agent.named("mqtt.failed").map(({ code }) => code),
            ["MQTT_UNREACHABLE"],
          );

          await Promise.all([next(resubscribed, AVAILABILITY), agent.stop("SIGKILL")]);
          const { payload, retain } = await next(broker.subscribe(), AVAILABILITY);
          assert.equal([payload, retain], ["offline", 1]);
        }),
      ),
  );

  mqtt("a wrong login, an unknown certificate and an invalid file each have their error code", () =>
    withTemporaryDirectory((directory) =>
      withBroker(directory, async (_, url) => {
        assert.match(await firstLine({ url, caFile: join(directory, "ca.pem") }), "MQTT_REFUSED");
        assert.match(await firstLine({ url }), /MQTT_UNREACHABLE.*self-signed/);
        assert.match(await firstLine({ url, passwordFile: directory }), "MQTT_FILE");
      }),
    ),
  );

  mqtt("a broker that stays unreachable becomes a fault, which ends the idle time", () =>
    withIdleProcess(async (clock) => {
      const [port] = await freePorts(1);
      await firstLine({ url: `mqtt://127.0.0.1:${port}` }, async (client) => {
        // The first failure is logged, which is a change of its own.
        await clock.advance(30_000);
        await until("the failure is a fault", () => client.fault() === "MQTT_UNREACHABLE");
      });
      assert.not.ok(isIdle());
    }),
  );

  for (const [how, refusal] of Object.entries({ refuses: [0x20, 2, 0, 1], "hangs up on": [] }))
    mqtt(`MQTT 3.1.1 is used with a broker that ${how} version 5`, () =>
      withTemporaryDirectory((directory) =>
        withBroker(directory, async (broker) => {
          const older = await onlyOlderVersion(join(directory, "plain.sock"), Uint8Array.from(refusal));
          const heard = broker.subscribe();
          const passwordFile = join(directory, "password");
          await writeFile(passwordFile, LOGIN.password);
          const login = { url: older.url, username: LOGIN.user, passwordFile };
          const line = await firstLine(login, () => next(heard, "edso/one/height"));
          assert.match(line, /mqtt\.connected.*"protocol":"3\.1\.1"/);
          if (refusal.length > 0) assert.match(await firstLine({ url: older.url }), "MQTT_REFUSED");
          older.close();
        }),
      ),
    );

  mqtt(
    "an access list that forbids a topic fails the test and is a fault of the agent, and a sufficient one does not",
    async () => {
      const discovery = "ha/device/edso_one/config";
      // Each list has the topic that is refused, and the one that MQTT 3.1.1 cannot confirm.
      const lists: Record<string, readonly (string | null)[]> = {
        "topic readwrite edso/#": [discovery, discovery],
        "topic readwrite ha/#": ["edso/one/test", "edso/one/test"],
        "topic readwrite edso/#\ntopic write ha/device/+/config": [null, discovery],
        [`topic readwrite edso/one/#\ntopic readwrite ${discovery}`]: [null, null],
      };
      for (const [accessList, [topic, unconfirmed]] of Object.entries(lists))
        await withTemporaryDirectory((directory) =>
          withBroker(
            directory,
            async (_, url) => {
              const older = await onlyOlderVersion(
                join(directory, "plain.sock"),
                Uint8Array.from([0x20, 2, 0, 1]),
              );
              const caFile = join(directory, "ca.pem");
              const login = {
                username: LOGIN.user,
                password: LOGIN.password,
                ca: await readFile(caFile, "utf8"),
              };
              for (const [one, failure] of [
                [url, topic && { kind: "topic-refused", topic }],
                [older.url, unconfirmed && { kind: "topic-unconfirmed", topic: unconfirmed }],
              ] as const) {
                const outcome = await probeBroker(
                  { ...login, url: one, id: "one", discoveryPrefix: "ha" },
                  new AbortController().signal,
                );
                assert.equal(outcome, failure ?? { kind: "published" });
              }
              older.close();

              const passwordFile = join(directory, "password");
              await writeFile(passwordFile, LOGIN.password);
              if (topic)
                await firstLine({ url, username: LOGIN.user, passwordFile, caFile }, (client) =>
                  until("the fault is reported", () => client.fault() === "MQTT_DISCARDED"),
                );
            },
            accessList,
          ),
        );
    },
  );

  mqtt.run();
}

async function isRetained(broker: Mosquitto, heard: readonly Heard[]): Promise<void> {
  assert.match((await next(heard, ENERGY)).payload, /^[1-9]\d*$/);
  const late = broker.subscribe();
  await next(late, ENERGY);
  const kept = new Map(late.flatMap(({ retain, topic, payload }) => (retain ? [[topic, payload]] : [])));
  assert.equal([...kept.keys()].sort(), [
    AVAILABILITY,
    "edso/lab_solo/sensors/consumption_20239801",
    DISCOVERY,
  ]);
  const { components, availability_topic } = JSON.parse(kept.get(DISCOVERY) ?? "");
  assert.is(kept.get(availability_topic), "online");
  assert.equal(components.consumption_20239801_import, {
    platform: "sensor",
    name: "Consumption energy imported",
    device_class: "energy",
    state_class: "total",
    unit_of_measurement: "Wh",
    expire_after: 3,
    unique_id: "edso_lab_solo_consumption_20239801_import",
    state_topic: ENERGY,
  });
}

/** Four rounds of states without the meter's are longer than `expire_after`. */
async function expires({ line }: MeteredSolo, heard: readonly Heard[]): Promise<void> {
  line.setFault(1, { kind: "silent" });
  const topics = () => heard.map(({ topic }) => topic);
  const roundsWithout = () =>
    topics()
      .slice(topics().lastIndexOf(ENERGY))
      .filter((topic) => topic === HEIGHT).length - 1;
  await until("the energy is sent no more", () => roundsWithout() >= 4);
  line.setFault(1, { kind: "none" });
  await next(heard, ENERGY);
}

async function next(heard: readonly Heard[], wanted: string): Promise<Heard> {
  const before = heard.length;
  const find = () => heard.slice(before).find(({ topic }) => topic === wanted);
  await until(`${wanted} comes`, () => find() !== undefined);
  return find() as Heard;
}

async function withBroker(
  directory: string,
  use: (broker: Mosquitto, url: string) => Promise<void>,
  accessList?: string,
): Promise<void> {
  const [port = 0] = await freePorts(1);
  const broker = new Mosquitto(directory, port, accessList);
  await broker.start();
  await use(broker, `mqtts://127.0.0.1:${port}`).finally(() => broker.stop());
}

/** Passes connections with MQTT 3.1.1 on to the broker's Unix socket, and ends the others with `refusal`. */
async function onlyOlderVersion(plainSocket: string, refusal: Uint8Array) {
  const server = createServer((client: Socket) => {
    client.on("error", () => {});
    client.once("data", (hello: Buffer) => {
      if (hello[hello.indexOf("MQTT") + 4] !== 4) return void client.end(refusal);
      const broker = connect(plainSocket).on("error", () => {});
      broker.write(hello);
      client
        .on("close", () => broker.destroy())
        .pipe(broker)
        .pipe(client);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return { url: `mqtt://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}

async function firstLine(
  login: { url: string; username?: string; caFile?: string; passwordFile?: string },
  meanwhile: (client: HomeAssistant) => Promise<unknown> = async () => {},
): Promise<string> {
  const lines: string[] = [];
  const logger = openLogger({ level: "info", format: { kind: "json" }, write: (line) => lines.push(line) });
  const options = {
    ...login,
    id: "one",
    discoveryPrefix: "ha",
    everySeconds: 1,

    maxAgeSeconds: 1,
  };
  const homeAssistant = new HomeAssistant(options, {
    view: new FakeAgentView(0),
    counter: { update: async () => null, recall: () => {} },
    sensors: new EnergySensors({ load: async () => null, keep: async () => {} }, 44_000),
    logger,
  });
  await homeAssistant.start();
  await until("something is logged", () => lines.length > 0);
  await meanwhile(homeAssistant);
  homeAssistant.stop();
  return lines[0] ?? "";
}
