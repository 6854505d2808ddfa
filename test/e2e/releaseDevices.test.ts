/** A crash has left every kind of device held. The next start releases them although it fails, here for lack of keys. */
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { claimGateway } from "../../agent/adapters/http/gatewayClaim.ts";
import { openActuatorHolds } from "../../agent/adapters/journal/actuatorHolds.ts";
import { parseConfig } from "../../agent/config/settings/load.ts";
import type { Config, LineConfig } from "../../agent/config/settings/schema.ts";
import { unixMs } from "../../agent/core/units.ts";
import { type Closers, closeAll } from "../../agent/services/base/closers.ts";
import { configuredActuators } from "../../drivers/configuredActuators.ts";
import { dispatchablesOn } from "../../drivers/configuredDispatchables.ts";
import { openLine } from "../../drivers/line.ts";
import { simulatedBattery } from "../../drivers/simulator/battery.ts";
import { MODEL } from "../../drivers/simulator/limiter.ts";
import { WritableSpace } from "../../drivers/simulator/writableSpace.ts";
import { startModbusTcpDevice } from "../integration/drivers/modbusTcpDevice.ts";
import { INVERTER_REGISTERS, inverterSpace } from "../support/devices/inverterSpace.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";

const test = suite("releaseDevices");
test.before(buildProgram);
/** The devices' time stands still, so no revert time ends a hold. */
const nowMs = () => unixMs(0);
const ALL = ["generator", "load", "flat", "heater", "inverter", "battery"];
/** Offset of StorCtl_Mod in smdx_00124.xml, and two for the model's head. */
const BATTERY_MODE = MODEL + 5;

type Crashed = {
  readonly config: Config;
  readonly holdsFile: string;
  readonly held: () => readonly string[];
};

async function configOf(directory: string, [board, inverter, battery]: readonly string[]): Promise<Config> {
  const meter = (role: string, serial: number) =>
    `{ role: ${role}, definition: eastron-sdm120, unitId: 1, serial: "${serial}" }`;
  const text = `name: dep1
dataDirectory: ${directory}
log: { level: error }
lines:
  - port: ${board}
    meters:
      - ${meter("generation", 1)}
      - { point: flat-1, role: consumption, definition: eastron-sdm120, unitId: 2, serial: "9" }
    generators: [{ unitId: 5, coil: 0, fuel: diesel, ratedW: 6000, sellAt: 0.35 }]
    actuators: [{ definition: relay-coil, unitId: 5, coil: 1, limits: consumption, ratedW: 3000 }]
    switches: [{ point: flat-1, unitId: 5, coil: 2 }]
    boostRelays: [{ board: no-timer, unitId: 5, coil: 3, ratedW: 2000 }]
  - port: ${inverter}
    meters: [${meter("generation", 2)}]
    actuators: [{ definition: sunspec-model-123, unitId: 1, limits: generation, ratedW: 5000 }]
  - port: ${battery}
    meters: [${meter("grid", 3)}]
    batteries: [{ definition: sunspec-model-124, unitId: 3, capacityWh: 10000, ratedW: 3000, reservePercent: 30, sellAt: 0.15 }]
`;
  await writeFile(join(directory, "edso.yaml"), text);
  return parseConfig(text, join(directory, "edso.yaml"), { definitions: ["eastron-sdm120"] });
}

async function holdEverything({ lines, dataDirectory }: Config): Promise<void> {
  const holds = await openActuatorHolds(join(dataDirectory, "actuators.json"));
  const command = { action: "discharge", powerW: 1_000, reservePercent: 30, holdS: 90 } as const;
  const holdLine = async (config: LineConfig) => {
    const line = await openLine({ ...config, path: config.port, dataBits: 8, nowMs, onEvent: () => {} });
    for (const one of dispatchablesOn(line, config, holds.of))
      await (one.kind === "battery" ? one.driver.drive(command) : one.driver.start());
    for (const { actuator } of configuredActuators(line, config, holds.of))
      await actuator.limit({ limitPermille: 0, holdS: 900 });
    for (const { unitId, coil } of [...(config.switches ?? []), ...(config.boostRelays ?? [])])
      await line.access(unitId).writeCoil(coil, true);
    await line.close();
  };
  await Promise.all(lines.map(holdLine));
}

async function afterCrash(use: (crashed: Crashed, stopLine: (at: number) => Promise<void>) => Promise<void>) {
  const board = new WritableSpace({ coils: new Map([0, 1, 2, 3].map((coil) => [coil, false])) });
  const inverter = inverterSpace();
  const plan = { kind: "battery", capacityWh: 10_000, ratedW: 5_000, chargePercent: 50 } as const;
  const battery = simulatedBattery(plan, { startedAtMs: nowMs(), startMinute: 0, timeLapse: 1 }).space;
  const devices = await Promise.all(
    [board, inverter, battery].map((space) => startModbusTcpDevice(space, nowMs)),
  );
  const directory = await mkdtemp(join(tmpdir(), "edso-release-"));
  const isSet = (space: WritableSpace, table: "coil" | "holding", address: number) => {
    const answer = space.read({ table, address, count: 1 }, nowMs());
    return answer?.kind === "registers" && answer.words[0] !== 0;
  };
  const states = () => [
    ...[0, 1, 2, 3].map((coil) => isSet(board, "coil", coil)),
    isSet(inverter, "holding", INVERTER_REGISTERS.ENABLE),
    isSet(battery, "holding", BATTERY_MODE),
  ];
  try {
    const config = await configOf(
      directory,
      devices.map(({ path }) => path),
    );
    const held = () => ALL.filter((_, at) => states()[at]);
    await holdEverything(config);
    assert.equal(held(), ALL);
    await use({ config, held, holdsFile: join(directory, "actuators.json") }, async (at) =>
      devices.splice(at, 1)[0]?.stop(),
    );
  } finally {
    await Promise.all(devices.map((device) => device.stop()));
    await rm(directory, { recursive: true });
  }
}

async function failedStart({ dataDirectory }: Config): Promise<void> {
  assert.match((await edso("start", "--no-page", "--data", dataDirectory)).stderr, "KEY_FILE_MISSING");
}

test("a second agent releases nothing, and an agent that starts alone releases everything", () =>
  afterCrash(async ({ config, held }) => {
    const first = await claimGateway(config.dataDirectory, config.api.socket);
    await failedStart(config);
    assert.equal(held(), ALL);
    first.end();
    const olderAgent = createServer((socket) => socket.destroy()).listen(config.api.socket);
    await once(olderAgent, "listening");
    await failedStart(config);
    assert.equal(held(), ALL);
    await once(olderAgent.close(), "close");
    await failedStart(config);
    assert.equal(held(), []);
  }));

test("neither a bus that is down nor a disk that refuses writes keeps another device held", () =>
  afterCrash(async ({ config, held, holdsFile }, stopLine) => {
    await stopLine(1);
    // A directory in the place of the temporary file makes every write fail, even for root.
    await mkdir(`${holdsFile}.new`);
    await failedStart(config);
    assert.equal(held(), ["inverter"]);
  }));

for (const [state, spoil] of Object.entries({
  damaged: (path: string) => writeFile(path, "[[\0"),
  missing: (path: string) => rm(path),
  unreadable: (path: string) => rm(path).then(() => mkdir(path)),
}))
  test(`if the record of holds is ${state}, the generator stops and the flat is on, and no register is guessed`, () =>
    afterCrash(async ({ config, held, holdsFile }) => {
      await spoil(holdsFile);
      await failedStart(config);
      assert.equal(held(), ["load", "inverter", "battery"]);
    }));

test("a service that fails to stop does not keep the others from stopping", async () => {
  const stopped: string[] = [];
  const closers: Closers = [async () => stopped.push("devices"), () => Promise.reject(new Error("disk"))];
  assert.equal([await closeAll(closers).catch(({ message }) => message), stopped], ["disk", ["devices"]]);
});

test.run();
