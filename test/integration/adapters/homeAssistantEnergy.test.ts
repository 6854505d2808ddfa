/**
 * A gateway's real metering and MQTT client publish to Mosquitto through a seeded mix of mishaps. A subscriber sums
 * the sensors as Home Assistant does for the state class `total` without `last_reset`: a sensor's first value is its
 * zero point, and every later difference is energy.
 *
 * @source https://developers.home-assistant.io/blog/2021/09/20/state_class_total
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { EnergySensors } from "../../../agent/adapters/homeAssistant/energySensors.ts";
import { HomeAssistant } from "../../../agent/adapters/homeAssistant/homeAssistant.ts";
import { LOST_SERIES } from "../../../agent/config/stored/seriesFiles.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeAgentView, statusAt } from "../../support/fakes/fakeAgentView.ts";
import { type Heard, LOGIN, MOSQUITTO, Mosquitto } from "../../support/network/mosquitto.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { MeteredStreet } from "../../support/streets/meteredStreet.ts";

const INTERVAL_WH = 500;
const LOST = new TextEncoder().encode(LOST_SERIES);

/** A home with one meter, its broker, and the sums that Home Assistant would have. */
class Home {
  street;
  broker;
  login;
  file: Uint8Array | null = null;
  image: { file: Uint8Array | null; series: Uint8Array | undefined } | null = null;
  client: HomeAssistant | null = null;
  heard: Heard[] = [];
  view = new FakeAgentView(0);
  round = 0;
  flowedWh = 0;
  bookedWh = 0;
  /** Each sensor's last value, and the energy that had flowed by then. */
  last = new Map<string, { wh: number; flowedWh: number }>();

  constructor(directory: string, port: number, role: "grid" | "generation") {
    this.street = new MeteredStreet({ a: [role] });
    this.broker = new Mosquitto(directory, port);
    const passwordFile = join(directory, "password");
    const caFile = join(directory, "ca.pem");
    writeFileSync(passwordFile, LOGIN.password);
    this.login = { url: `mqtts://127.0.0.1:${port}`, username: LOGIN.user, passwordFile, caFile };
  }

  async startBroker() {
    await this.broker.stop();
    await this.broker.start();
    this.heard = this.broker.subscribe();
  }

  async connect() {
    const store = { load: async () => this.file, keep: async (file) => void Object.assign(this, { file }) };
    const sensors = new EnergySensors(store, 44_000);
    await sensors.start();
    const options = { ...this.login, id: "a", discoveryPrefix: "ha", everySeconds: 1, maxAgeSeconds: 30 };
    await this.sample();
    const modules = { view: this.view, counter: { update: async () => null }, sensors, logger: eventLog() };
    this.client = new HomeAssistant(options, modules);
    await this.client.start();
  }

  /** Switches the gateway off, lets something happen, and switches it on again. */
  async whileOff(act: () => unknown) {
    this.client?.stop();
    this.street.switchOff("a");
    await act();
    this.street.switchOn("a");
    await this.connect();
  }

  restore() {
    this.file = LOST;
    this.street.home("a").seriesFile = LOST;
  }

  async sample(changes = {}) {
    const status = statusAt(0);
    const meters = [{ ...(await this.street.shown("a")), ...changes }];
    const now = new Date(this.street.gatewayClock().nowMs()).toISOString();
    this.round += 1;
    const voters = { ...status.voters, connected: this.round };
    this.view.status = async () => ({ ...status, meters, now, voters });
  }

  /** Publishes a sample, books it, and returns the energy sensors that it had. */
  async publish(changes = {}) {
    await this.sample(changes);
    // The number of voters is published after the registers, and marks the round.
    await until("the round has arrived", () => {
      this.client?.refresh();
      return this.heard.some(
        ({ topic, payload }) => topic === "edso/a/voters" && payload === `${this.round}`,
      );
    });

    const energy = this.heard.splice(0).filter(({ topic }) => /_(im|ex)port$/.test(topic));
    for (const { topic, payload } of energy) {
      const before = this.last.get(topic) ?? { wh: Number(payload), flowedWh: this.flowedWh };
      const stepWh = Number(payload) - before.wh;
      assert.ok(stepWh >= 0 && stepWh <= this.flowedWh - before.flowedWh, `${topic} steps by ${stepWh} Wh`);
      this.bookedWh += stepWh;
      if (stepWh > 0 || !this.last.has(topic))
        this.last.set(topic, { wh: Number(payload), flowedWh: this.flowedWh });
    }
    return energy;
  }

  async pass(intervals: number) {
    for (let count = 0; count < intervals; count += 1) {
      this.flowedWh += INTERVAL_WH;
      await this.street.pass(1, { a: [INTERVAL_WH] });
      await this.publish();
    }
  }
}

const MISHAPS: Record<string, (home: Home) => Promise<unknown>> = {
  restart: (home) => home.whileOff(() => {}),
  restore: (home) => home.whileOff(() => home.restore()),
  "restore with a new broker": (home) => home.whileOff(() => home.startBroker().then(() => home.restore())),
  "restore after an unseen reset": (home) =>
    home.whileOff(() => {
      home.street.meter("a").registers = [0, 0];
      home.restore();
    }),
  "restore after an unseen leap": (home) =>
    home.whileOff(() => MISHAPS["reset to a high value"]!(home).then(() => home.restore())),
  "first image of the card": (home) =>
    home.whileOff(() => {
      home.file = home.image!.file;
      home.street.home("a").seriesFile = home.image!.series!;
    }),
  reset: async (home) => Object.assign(home.street.meter("a"), { registers: [0, 0] }),
  "reset to a high value": async (home) => {
    const meter = home.street.meter("a");
    meter.registers = [meter.registers[0] + 90_000_000, meter.registers[1]];
  },
  "new meter": (home) => home.street.swap("a", 0, `new${home.round}`),
};

function withHome(role: "grid" | "generation", use: (home: Home) => Promise<void>) {
  return withTemporaryDirectory(async (directory) => {
    const [port = 0] = await freePorts(1);
    const home = new Home(directory, port, role);
    try {
      await home.startBroker();
      await home.street.start();
      await home.connect();
      await home.pass(2);
      home.image = { file: home.file, series: home.street.home("a").seriesFile };
      await use(home);
    } finally {
      home.client?.stop();
      await home.broker.stop();
    }
  });
}

if (hasPrograms("Home Assistant's energy", MOSQUITTO, "mosquitto_sub", "openssl")) {
  const test = suite("Home Assistant's energy");

  test("no mix of restarts, restores, resets and new meters books energy that did not flow", () =>
    withHome("grid", async (home) => {
      const seed = propertySeed("homeAssistantEnergy");
      const mishaps = fc.sample(fc.constantFrom(...Object.keys(MISHAPS)), {
        seed,
        numRuns: 30,
        unbiased: true,
      });
      for (const name of mishaps) {
        await MISHAPS[name]!(home);
        await home.pass(6);
      }

      // A reset is doubted for two intervals, and a new sensor's first value is its zero point.
      assert.ok(home.bookedWh <= home.flowedWh);
      assert.ok(
        home.bookedWh >= home.flowedWh - (4 * mishaps.length + 2) * INTERVAL_WH,
        `${home.bookedWh} Wh`,
      );
    }));

  test("a restore continues the sensors that the broker remembers, and otherwise starts new ones", () =>
    withHome("grid", async (home) => {
      const sensorsAfter = async (name: string) => {
        await MISHAPS[name]!(home);
        await home.pass(4);
        return [...home.last.keys()]
          .filter((topic) => topic.endsWith("import"))
          .map((topic) => topic.split("_")[2]);
      };
      assert.equal(await sensorsAfter("restore"), ["import"]);
      assert.is(home.bookedWh, home.flowedWh - INTERVAL_WH);
      assert.is((await sensorsAfter("restore with a new broker")).length, 2);
      assert.is((await sensorsAfter("reset")).length, 3);
      assert.is((await sensorsAfter("restore")).length, 3);
      assert.is((await sensorsAfter("restore after an unseen reset")).length, 4);
      assert.is((await sensorsAfter("restore after an unseen leap")).length, 5);
    }));

  test("a silent inverter keeps its total", () =>
    withHome("generation", async (home) => {
      await home.publish({ state: "missing", importWh: undefined, exportWh: undefined });
      const atNight = await home.publish({ state: "missing", importWh: undefined, exportWh: undefined });
      assert.is(atNight.at(-1)?.payload, "1001000");
    }));

  test.run();
}
