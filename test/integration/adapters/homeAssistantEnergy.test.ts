/**
 * A gateway's real metering and MQTT client publish to Mosquitto through a seeded mix of mishaps. A subscriber sums
 * the sensors as Home Assistant does for the state class `total` without `last_reset`: a sensor's first value is its
 * zero point, and every later difference is energy. The cost starts from zero with each new `since`.
 *
 * @source https://developers.home-assistant.io/blog/2021/09/20/state_class_total
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { EnergySensors } from "../../../agent/adapters/homeAssistant/energySensors.ts";
import { meterIdOf } from "../../../agent/adapters/homeAssistant/entities.ts";
import { HomeAssistant } from "../../../agent/adapters/homeAssistant/homeAssistant.ts";
import { MoneyCounter } from "../../../agent/adapters/homeAssistant/moneyCounter.ts";
import { LOST_SERIES } from "../../../agent/config/stored/seriesFiles.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { sampleOf } from "../../support/base/sampleOf.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeAgentView, statusAt, TARIFF } from "../../support/fakes/fakeAgentView.ts";
import { FIRST_INTERVAL } from "../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { type Heard, LOGIN, MOSQUITTO, Mosquitto } from "../../support/network/mosquitto.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { MeteredStreet } from "../../support/streets/meteredStreet.ts";

const INTERVAL_WH = 500;
const EUROS_PER_WH = 0.32 / 1_000;
const LOST = new TextEncoder().encode(LOST_SERIES);

/** A home with one meter, its broker, and the sums that Home Assistant would have. */
class Home {
  street;
  broker;
  login;
  file: Uint8Array | null = null;
  image: { file: Uint8Array | null; series: Uint8Array | undefined; totals: string } | null = null;
  totalsFile;
  counter: MoneyCounter | null = null;
  /** Set while the ledger is that of an old image. */
  oldHeight: number | null = null;
  /** The last cost for each `since`. */
  costs = new Map<string, number>();
  client: HomeAssistant | null = null;
  heard: Heard[] = [];
  view = new FakeAgentView(0);
  round = 0;
  flowedWh = 0;
  bookedWh = 0;
  /** Each sensor's last value, and the energy that had flowed by then. */
  last = new Map<string, { wh: number; flowedWh: number }>();

  constructor(directory: string, port: number, role: "grid" | "generation") {
    const where = { microgridId: testPolicy(FIRST_INTERVAL).microgridId, earliest: FIRST_INTERVAL };
    const policies = [signPolicy(euroPolicy({ supplierPaidBy: "homes" }, where))];
    this.street = new MeteredStreet({ a: [role] }, { policies });
    this.totalsFile = join(directory, "totals");
    this.view.money.tariff = async () => ({ ...TARIFF, currency: "EUR" });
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
    const block = async (at: number) => ({ block: encodeBlock(this.street.blocks[at - 1]!) });
    this.counter = new MoneyCounter(this.totalsFile, this.street.home("a").member.id, {
      block,
      complete: async (one: unknown) => one,
    } as never);
    const modules = { view: this.view, counter: this.counter, sensors, logger: eventLog() };
    this.client = new HomeAssistant(options, modules);
    await this.client.start();
  }

  /** Switches the gateway off, lets something happen, and switches it on again. */
  async whileOff(act: () => unknown) {
    this.client?.stop();
    await this.counter?.stop();
    this.street.switchOff("a");
    await act();
    this.street.switchOn("a");
    await this.connect();
  }

  restore() {
    this.file = LOST;
    rmSync(this.totalsFile, { force: true });
    this.street.home("a").seriesFile = LOST;
  }

  async sample(changes = {}) {
    const status = statusAt(this.oldHeight ?? this.street.blocks.length);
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

    const heard = this.heard.splice(0);
    for (const { payload } of heard.filter(({ topic }) => topic === "edso/a/cost")) {
      const { total, since } = JSON.parse(payload);
      assert.ok(total >= (this.costs.get(since) ?? 0), `the cost falls to ${total}`);
      this.costs.set(since, total);
    }
    assert.ok(this.bookedEuros() <= this.flowedWh * EUROS_PER_WH + 1e-9, `${this.bookedEuros()} EUR`);

    const energy = heard.filter(({ topic }) => /\/(grid|generation)_.*_(im|ex)port$/.test(topic));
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

  bookedEuros() {
    return [...this.costs.values()].reduce((sum, total) => sum + total, 0);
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
  "first image of the card": async (home) => {
    await home.whileOff(() => {
      home.oldHeight = 2;
      writeFileSync(home.totalsFile, home.image!.totals);
      home.file = home.image!.file;
      home.street.home("a").seriesFile = home.image!.series!;
    });
    await home.publish();
    home.oldHeight = null;
  },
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
      await home.whileOff(() => {
        const totals = readFileSync(home.totalsFile, "utf8");
        home.image = { file: home.file, series: home.street.home("a").seriesFile, totals };
      });
      await home.publish();
      await use(home);
    } finally {
      home.client?.stop();
      await home.counter?.stop();
      await home.broker.stop();
    }
  });
}

if (hasPrograms("Home Assistant's energy", MOSQUITTO, "mosquitto_sub", "openssl")) {
  const test = suite("Home Assistant's energy");

  test("no mix of restarts, restores, resets and new meters books energy that did not flow", () =>
    withHome("grid", async (home) => {
      const seed = propertySeed("homeAssistantEnergy");
      const mishaps = sampleOf(fc.constantFrom(...Object.keys(MISHAPS)), {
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
      assert.ok(home.bookedEuros() > (home.flowedWh * EUROS_PER_WH) / 3, `${home.bookedEuros()} EUR`);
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

  test("the cost continues from the broker's copy, and starts again on an old image", () =>
    withHome("grid", async (home) => {
      const countsAfter = async (name: string) => {
        await MISHAPS[name]!(home);
        await home.pass(3);
        return home.costs.size;
      };
      assert.equal([await countsAfter("restore"), await countsAfter("first image of the card")], [1, 2]);
    }));

  for (const [mishap, sensors, note] of [
    ["restore", 2, null],
    ["restore after an unseen reset", 4, "MQTT_NEW_SENSORS"],
  ] as const)
    test(`a ${mishap} from 0.4.0, which retained only the discovery message, leaves ${sensors} sensors`, () =>
      withHome("grid", async (home) => {
        home.client?.stop();
        home.broker.forget(`edso/a/sensors/${meterIdOf(await home.street.shown("a"))}`);
        await MISHAPS[mishap]!(home);
        await home.pass(4);
        assert.equal([home.last.size, home.client?.fault()], [sensors, note]);
      }));

  test("a silent inverter keeps its total", () =>
    withHome("generation", async (home) => {
      await home.publish({ state: "missing", importWh: undefined, exportWh: undefined });
      const atNight = await home.publish({ state: "missing", importWh: undefined, exportWh: undefined });
      assert.is(atNight.at(-1)?.payload, "1001000");
    }));

  test.run();
}
