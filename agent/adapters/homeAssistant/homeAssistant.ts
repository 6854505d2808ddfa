/**
 * Announces a gateway to Home Assistant through an MQTT broker and publishes its states. It accepts no
 * commands, and the agent keeps running whatever the broker does.
 */
import { readFile, stat } from "node:fs/promises";
import type { MqttClient } from "mqtt";
import type { AgentView } from "../../api/agentView.ts";
import type { IntervalView } from "../../api/interval.ts";
import type { StatusView } from "../../api/status.ts";
import type { SurplusView } from "../../api/surplus.ts";
import type { TariffView } from "../../api/tariff.ts";
import { noteChange } from "../../base/ticks.ts";
import { AgentError } from "../../core/errors.ts";
import { sensorEntityId } from "../../core/surplus/deviceNames.ts";
import { height } from "../../core/units.ts";
import type { Logger } from "../../ports/logger.ts";
import { connectToBroker, isPublishRefused } from "./brokerConnection.ts";
import type { EnergySensors } from "./energySensors.ts";
import { type Entity, entitiesOf, type Money, meterIdOf, type ShownMeter, shownMeters } from "./entities.ts";
import { type MoneyCounter, totalsText } from "./moneyCounter.ts";
import { SurplusSensors } from "./surplusSensors.ts";

/** Number of missed updates after which a sensor becomes unavailable. */
const MISSED_STATES = 3;
/** A long time between updates does not delay the next attempt to connect. */
const MAX_RECONNECT_SECONDS = 10;
/** A restart of the broker takes less time than this many attempts, and is not reported. */
const REPORTED_FAILURES = 12;
/** The longest password that MQTT allows. It is also enough for a few dozen certificates. */
const MAX_FILE_BYTES = 65_535;
/** The totals are retained beside the meters' records, whose names all contain `_`. */
const TOTALS_RECORD = "sensors/totals";

/** The broker to connect to and how often to publish. */
export type HomeAssistantOptions = {
  readonly url: string;
  readonly username?: string | undefined;
  readonly passwordFile?: string | undefined;
  readonly caFile?: string | undefined;
  readonly discoveryPrefix: string;
  readonly everySeconds: number;
  /** Meter values that are older than this are not published. */
  readonly maxAgeSeconds: number;
  /**
   * Distinguishes this gateway from others on the same broker. It consists of letters, digits, `-` and `_`.
   */
  readonly id: string;
};

/** The source of the published values, and the logger for failures. */
export type HomeAssistantModules = {
  readonly view: Pick<AgentView, "status" | "intervals" | "money">;
  readonly counter: Pick<MoneyCounter, "update" | "recall">;
  readonly sensors: EnergySensors;
  readonly logger: Logger;
};

class MqttError extends AgentError<"MQTT_UNREACHABLE" | "MQTT_REFUSED" | "MQTT_FILE" | "MQTT_DISCARDED"> {}

/** Owns the MQTT connection and the publishing timer. */
export class HomeAssistant {
  readonly #options: HomeAssistantOptions;
  readonly #modules: HomeAssistantModules;
  readonly #surplus = new SurplusSensors();
  /** The ids of the sensors in the last discovery message, and whether the gateway serves a site. */
  #known: { readonly ids: ReadonlySet<string>; readonly isSite: boolean } | null = null;
  #client: MqttClient | null = null;
  #timer: NodeJS.Timeout | undefined;
  /** The discovery message that Home Assistant has received, or null if it needs one. */
  #announced: string | null = null;
  #isPublishing = false;
  #isOutdated = false;
  #isCounterFailing = false;
  #areSensorsFailing = false;
  /** Nothing is published while the retained records are being read. */
  #recall: "due" | "running" | "done" = "due";
  /** The prices as of a block height. */
  #prices: { readonly at: number; readonly tariff: TariffView } | null = null;
  #newest: IntervalView | null = null;
  /** The code of the last logged failure, so that a lasting failure is logged only once. */
  #loggedFailure: MqttError["code"] | null = null;
  #failures = 0;
  #hasNewSensors = false;

  constructor(options: HomeAssistantOptions, modules: HomeAssistantModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Starts connecting, without waiting for the broker. */
  async start(): Promise<void> {
    const { url, id, everySeconds } = this.#options;
    const login = await loginOf(this.#options).catch((cause) =>
      this.#logFailure(new MqttError("MQTT_FILE", {}, cause)),
    );
    if (login === undefined) return;
    const options = {
      ...login,
      clientId: `edso_${id}`,
      will: { topic: this.#topic("availability"), payload: "offline", qos: 1, retain: true },
      reconnectPeriod: Math.min(everySeconds, MAX_RECONNECT_SECONDS) * 1000,
      resubscribe: false,
      queueQoSZero: false,
    } as const;
    const client = connectToBroker(url, options, (isLoginRefused, cause) => {
      const code = isLoginRefused ? "MQTT_REFUSED" : "MQTT_UNREACHABLE";
      if (this.#client !== null) this.#logFailure(new MqttError(code, { url }, cause));
    });
    this.#client = client;
    this.#listen(client);
    this.#timer = setInterval(() => this.#send(client), everySeconds * 1000);
  }

  /**
   * Closes the connection without a DISCONNECT packet. The broker then publishes the last will, and an
   * unresponsive broker cannot delay the shutdown.
   */
  stop(): void {
    const client = this.#client;
    this.#client = null;
    clearInterval(this.#timer);
    client?.end(true);
  }

  /** Returns the code of a lasting failure, or else of the note about new sensors, or null. */
  fault(): MqttError["code"] | "MQTT_NEW_SENSORS" | null {
    const mayPass = this.#loggedFailure === "MQTT_UNREACHABLE" && this.#failures < REPORTED_FAILURES;
    return (mayPass ? null : this.#loggedFailure) ?? (this.#hasNewSensors ? "MQTT_NEW_SENSORS" : null);
  }

  /** Publishes the states without waiting for the timer. Calls during a publication result in one more. */
  refresh(): void {
    this.#isOutdated = this.#isPublishing;
    if (this.#client !== null) this.#send(this.#client);
  }

  /** Publishes the sensors of the surplus signal when they are due. Call it with every new advice. */
  noteAdvice(advice: SurplusView): void {
    const client = this.#client;
    const known = this.#known;
    if (!client?.connected || known === null || !this.#surplus.takeTurn(advice, performance.now())) return;
    const entities = this.#surplus.entities(advice, known.isSite);
    if (this.#announced !== null && entities.every(({ id }) => known.ids.has(id)))
      this.#publishStates(client, entities);
    else this.refresh();
  }

  #listen(client: MqttClient): void {
    const { url, discoveryPrefix } = this.#options;
    client.on("connect", () => {
      const protocol = client.options.protocolVersion === 5 ? "5" : "3.1.1";
      this.#modules.logger.info("mqtt.connected", { url, protocol });
      this.#loggedFailure = null;
      this.#failures = 0;
      this.#announced = null;
      client.subscribe(`${discoveryPrefix}/status`);
      if (this.#recall === "due") void this.#readRecords(client);
      else this.#send(client);
    });
    // The announcement is repeated with the next regular update, so a flood of birth messages causes no extra
    // work.
    client.on("message", (topic, payload) => {
      const { sensors, counter } = this.#modules;
      const records = this.#topic("sensors/");
      if (topic === this.#topic(TOTALS_RECORD)) counter.recall(`${payload}`);
      else if (topic.startsWith(records)) sensors.recall(topic.slice(records.length), `${payload}`);
      else if (topic === this.#discoveryTopic()) sensors.recallAnnounced(`${payload}`);
      else if (payload.toString() === "online") this.#announced = null;
    });
    client.on("close", () => {
      // Some brokers close the connection if a subscription is forbidden, so it is not tried again.
      if (this.#recall === "running") this.#recall = "done";
      // The next connection announces the device anew, so nothing has to be sent again.
      for (const messageId of Object.keys(client.outgoing)) client.removeOutgoingMessage(Number(messageId));
    });
  }

  /** Reads the retained records of the sensors, and then publishes. */
  async #readRecords(client: MqttClient): Promise<void> {
    this.#recall = "running";

    // MQTT does not mark the last retained message, but a broker sends them before it answers the next request.
    // If it refuses the subscription, the gateway's own file decides.
    const read = (topic: string) =>
      client
        .subscribeAsync(topic)
        .then(() => client.unsubscribeAsync(topic))
        .catch(() => {});
    await read(this.#topic("sensors/+"));
    if (client.connected && this.#modules.sensors.lacksRecords()) await read(this.#discoveryTopic());

    this.#recall = "done";
    this.#send(client);
  }

  #send(client: MqttClient): void {
    if (!client.connected || this.#recall !== "done" || this.#isPublishing) return;
    this.#isPublishing = true;
    this.#publish(client)
      .catch((error) => this.#modules.logger.error("mqtt.not-sent", error))
      .finally(() => {
        this.#isPublishing = false;
        if (this.#isOutdated) this.refresh();
      });
  }

  /**
   * Publishes the current states. They are not retained, because a stale state would be delivered again as if
   * it were new.
   */
  async #publish(client: MqttClient): Promise<void> {
    const { view } = this.#modules;
    const status = await view.status();
    const at = height(status.ledger.height);
    if (at > 0 && this.#newest?.height !== at) this.#newest = (await view.intervals(at))?.at(-1) ?? null;
    const money = await this.#money(status);
    const meters = await this.#meters(status);
    if (this.#client === null) return;
    const isSite = status.points !== undefined;
    const entities = [
      ...entitiesOf(status, this.#newest, meters, money),
      ...(status.surplus ? this.#surplus.entities(status.surplus, isSite) : []),
    ];
    this.#known = { ids: new Set(entities.map((one) => one.id)), isSite };
    const discovery = this.#discovery(status, entities);
    if (this.#announced !== discovery) void this.#announce(client, discovery);
    for (const [meterId, record] of this.#modules.sensors.retained())
      client.publish(this.#topic(`sensors/${meterId}`), record, { retain: true });
    if (money.totals !== null)
      client.publish(this.#topic(TOTALS_RECORD), totalsText(money.totals), { retain: true });
    this.#publishStates(client, entities);
  }

  /** Announces the device with QoS 1, because only the acknowledgement shows that an access list forbids a topic. */
  async #announce(client: MqttClient, discovery: string): Promise<void> {
    const { url } = this.#options;
    const confirmed = { retain: true, qos: 1 } as const;
    this.#announced = discovery;

    try {
      await Promise.all([
        client.publishAsync(this.#discoveryTopic(), discovery, confirmed),
        client.publishAsync(this.#topic("availability"), "online", confirmed),
      ]);
      this.#loggedFailure = null;
    } catch (error) {
      this.#announced = null;
      if (isPublishRefused(error)) this.#logFailure(new MqttError("MQTT_DISCARDED", { url }, error));
    }
  }

  #publishStates(client: MqttClient, entities: readonly Entity[]): void {
    for (const one of entities)
      if (one.state !== null) client.publish(this.#topic(one.id), String(one.state));
  }

  /** Returns the meters with their sensors. A sensor that a restart would forget gets no value. */
  async #meters(status: StatusView): Promise<readonly ShownMeter[]> {
    const { sensors, logger } = this.#modules;
    const shown = shownMeters(status).map((meter) => {
      const isFresh =
        meter.sampleAgeSeconds !== null && meter.sampleAgeSeconds <= this.#options.maxAgeSeconds;
      return { meter, isFresh, energy: sensors.follow(meterIdOf(meter), meter, isFresh, status) };
    });
    this.#hasNewSensors = sensors.hasReplaced(Date.parse(status.now));

    try {
      await sensors.keep();
      this.#areSensorsFailing = false;
      return shown;
    } catch (error) {
      if (!this.#areSensorsFailing) logger.error("mqtt.not-sent", error);
      this.#areSensorsFailing = true;
      return shown.map((one) => ({
        ...one,
        energy: one.energy && { ...one.energy, importWh: null, exportWh: null },
      }));
    }
  }

  /** Returns the prices and the totals. If the totals cannot be stored, only their sensors become unavailable. */
  async #money(status: StatusView): Promise<Money> {
    const { view, counter, logger } = this.#modules;
    const at = status.ledger.height;
    if (this.#prices?.at !== at) this.#prices = { at, tariff: await view.money.tariff() };
    const { tariff } = this.#prices;
    try {
      const totals = await counter.update(status, tariff);
      this.#isCounterFailing = false;
      return { tariff, totals };
    } catch (error) {
      if (!this.#isCounterFailing) logger.error("mqtt.not-sent", error);
      this.#isCounterFailing = true;
      return { tariff, totals: null };
    }
  }

  #discovery({ name, version }: StatusView, entities: readonly Entity[]): string {
    const device = `edso_${this.#options.id}`;
    const expiry = { expire_after: MISSED_STATES * this.#options.everySeconds };
    const components = entities.map(({ id, described, hasFixedId }) => [
      id,
      {
        ...expiry,
        ...described,
        ...(hasFixedId && { default_entity_id: sensorEntityId(name, id) }),
        unique_id: `${device}_${id}`,
        state_topic: this.#topic(id),
      },
    ]);
    return JSON.stringify({
      device: { identifiers: [device], name: `edso ${name}`, model: "Gateway", sw_version: version },
      origin: { name: "edso", sw_version: version },
      availability_topic: this.#topic("availability"),
      components: Object.fromEntries(components),
    });
  }

  #discoveryTopic(): string {
    return `${this.#options.discoveryPrefix}/device/edso_${this.#options.id}/config`;
  }

  #topic(last: string): string {
    return `edso/${this.#options.id}/${last}`;
  }

  #logFailure(error: MqttError): undefined {
    if (this.#loggedFailure !== error.code) this.#modules.logger.error("mqtt.failed", error);
    this.#loggedFailure = error.code;
    this.#failures += 1;
    if (this.#failures === REPORTED_FAILURES) noteChange();
  }
}

async function loginOf({ username, passwordFile, caFile }: HomeAssistantOptions) {
  return {
    ...(username === undefined ? {} : { username }),
    ...(passwordFile === undefined ? {} : { password: (await textOf(passwordFile)).replace(/\r?\n.*/s, "") }),
    ...(caFile === undefined ? {} : { ca: await textOf(caFile) }),
  };
}

async function textOf(path: string): Promise<string> {
  const found = await stat(path);
  if (!found.isFile() || found.size > MAX_FILE_BYTES)
    throw new RangeError(`${path} is not a regular file or is too large`);
  return new TextDecoder().decode(await readFile(path));
}
