/** The HTTP driver against mock devices on loopback. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isHttpMeter } from "../../../agent/core/membership/meterArrangement.ts";
import type { DeviceLogin } from "../../../agent/ports/commissioning.ts";
import { meterFaults } from "../../../agent/services/health/meterFaults.ts";
import { liveSample, watchMeter } from "../../../agent/services/metering/meterWatch.ts";
import { testLine } from "../../../drivers/commissioning/lineTest.ts";
import { DriverError } from "../../../drivers/driverError.ts";
import { identifyHttpDevice } from "../../../drivers/http/identify.ts";
import { HTTP_DEFINITIONS, httpDefinition, METER_KINDS } from "../../../drivers/registry.ts";
import { httpMeterAt } from "../../support/devices/httpMeterAt.ts";
import {
  type HttpMeterMock,
  MOCK_MODELS,
  type MockModel,
  type MockOptions,
  startHttpMeter,
} from "../../support/devices/httpMeters.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const test = suite("HTTP meters");
simulateTimers(test);
const started: HttpMeterMock[] = [];
test.after.each(async () => {
  await Promise.all(started.splice(0).map((mock) => mock.close()));
});

const CHANNELS = () => [
  { importWh: 1001, exportWh: 2002, powerW: -300 },
  { importWh: 4004, exportWh: 5005, powerW: 600 },
];

async function start(model: MockModel, options: MockOptions = {}): Promise<HttpMeterMock> {
  const mock = await startHttpMeter(model, options);
  started.push(mock);
  return mock;
}

function loginOf(secret: string | null, certificate: string | null = null): DeviceLogin {
  return { user: null, secret, certificate };
}

async function failureOf(reading: Promise<unknown>): Promise<string> {
  const error = await reading.catch((thrown: unknown) => thrown);
  assert.ok(error instanceof DriverError, "the read must fail");
  return `${error.code} ${error.detail.hint}`;
}

test("exactly the definitions that begin with http- are read over HTTP", () => {
  const ids = METER_KINDS.map(({ id }) => id).filter(isHttpMeter);
  assert.equal(ids, HTTP_DEFINITIONS.map(({ id }) => id).sort());
});

test("identifies every model, and lists each of its meters", async () => {
  const found: Record<string, string> = {};
  for (const model of MOCK_MODELS) {
    const mock = await start(model);
    const identity = await identifyHttpDevice(`127.0.0.1:${mock.tcpPort}`);
    assert.ok(identity.kind === "found", `${model}: ${JSON.stringify(identity)}`);
    assert.equal([identity.port, identity.certificate], [mock.port, mock.certificate]);
    assert.ok(identity.meters.every(({ meterSerial }) => meterSerial === mock.serial));
    found[model] = identity.meters.map((one) => `${one.definition.slice(5)}/${one.unitId}`).join(" ");
  }
  assert.equal(found, {
    "shelly-gen1-em": "shelly-gen1-em/1 shelly-gen1-em/2",
    "shelly-gen1-3em": "shelly-gen1-3em/1 shelly-gen1-em/1 shelly-gen1-em/2 shelly-gen1-em/3",
    "shelly-pro-em": "shelly-em/1 shelly-em/2",
    "shelly-pro-3em": "shelly-3em/1",
    "shelly-pm": "shelly-pm/1",
    "homewizard-p1": "homewizard-p1/1",
    "homewizard-kwh": "homewizard-kwh/1",
    enphase: "enphase-grid/1 enphase-production/1",
    tasmota: "tasmota-energy/1",
    "tasmota-sml": "tasmota-sml/1",
  });
});

test("says why a device cannot be identified", async () => {
  const mock = await start("homewizard-p1");
  const kinds: string[] = [];
  for (const fault of ["api-disabled", "html", "redirect", "null", "endless", "slow"] as const) {
    mock.fault = fault;
    kinds.push((await identifyHttpDevice(mock.port, { timeoutMs: fault === "slow" ? 100 : 20_000 })).kind);
  }
  assert.equal(kinds, ["unusable", "unknown", "unknown", "unknown", "unknown", "unreachable"]);
});

test("reads a channel, swaps the directions on request, and stores nothing about the network", async () => {
  const mock = await start("shelly-pro-em", { channels: CHANNELS });
  const sample = await httpMeterAt(mock.port, "http-shelly-em", { unitId: 2, invert: true }).meter.sample();
  assert.equal(
    [sample.activeEnergyImport, sample.activeEnergyExport, sample.activePower],
    [5005n, 4004n, -600],
  );
  const stored = sample.frames.map(({ response }) => Buffer.from(response).toString()).join("");
  assert.match(stored, /08F9E0E1A2B3.*4004/);
  assert.not.match(stored, "Home network");
  const absent = httpMeterAt(mock.port, "http-shelly-em", { unitId: 3 }).meter.sample();
  assert.match(await failureOf(absent), /^DRIVER_BAD_VALUE the response has no valid counter at em1data 2/);
});

test("infers the step of a Tasmota script from its values", async () => {
  const mock = await start("tasmota-sml");
  const { meter } = httpMeterAt(mock.port, "http-tasmota-sml");
  const steps: number[] = [];
  for (const importWh of [2_173_500, 2_173_510, 2_174_000]) {
    mock.channels = () => [{ importWh, exportWh: 349_300, powerW: 0 }];
    steps.push((await meter.sample()).resolutionMilliWh);
  }
  assert.equal(steps, [100_000, 10_000, 10_000]);
});

test("the meters of one device share a read", async () => {
  const mock = await start("shelly-pro-em");
  const { line, meter } = httpMeterAt(mock.port, "http-shelly-em");
  const definition = httpDefinition("http-shelly-em");
  assert.ok(definition);
  await Promise.all([meter.sample(), line.read(definition, 20_000)]);
  assert.is(mock.requests.length, 2);
});

for (const [fault, timeoutMs, expected] of [
  ["slow", 200, /^DRIVER_TIMEOUT the device responds too slowly/],
  ["dripping", 200, /^DRIVER_TIMEOUT the device responds too slowly/],
  ["endless", 20_000, /^DRIVER_BAD_ANSWER the response is longer than any meter's/],
  ["html", 20_000, /^DRIVER_BAD_ANSWER the device responds with a web page/],
  ["null", 20_000, /^DRIVER_BAD_ANSWER the device responds with null/],
  ["redirect", 20_000, /^DRIVER_BAD_ANSWER the device responds with a redirect/],
  ["api-disabled", 20_000, /^DRIVER_LOGIN the device's local API is off/],
] as const)
  test(`a device with the fault "${fault}" gives no sample, and the cause is named`, async () => {
    const mock = await start("homewizard-kwh");
    mock.fault = fault;
    assert.match(
      await failureOf(httpMeterAt(mock.port, "http-homewizard-kwh", { timeoutMs }).meter.sample()),
      expected,
    );
    assert.not.ok(mock.requests.some(({ path }) => path === "/elsewhere"));
  });

test("a counter that is null, text, negative or huge gives no sample", async () => {
  for (const counter of [null, "12.5", -1, 1e300, [1], {}]) {
    const data = { total_power_import_kwh: counter, total_power_export_kwh: 1, active_power_w: 5 };
    const documents = { "/api": { product_type: "HWE-KWH1", serial: "a1" }, "/api/v1/data": data };
    const { port } = await start("homewizard-kwh", { documents });
    assert.match(
      await failureOf(httpMeterAt(port, "http-homewizard-kwh").meter.sample()),
      /^DRIVER_BAD_VALUE/,
    );
  }
});

test("another device is read while one does not respond, and closing ends the wait", async () => {
  const slow = await start("shelly-pro-em");
  const well = await start("shelly-pro-em");
  slow.fault = "slow";
  const waiting = httpMeterAt(slow.port, "http-shelly-em", { timeoutMs: 600_000 });
  const failure = failureOf(waiting.meter.sample());
  assert.is((await httpMeterAt(well.port, "http-shelly-em").meter.sample()).activePower, 1200);
  await waiting.line.close();
  assert.match(await failure, /^DRIVER_CLOSED/);
});

test("follows a name to its new address, even if another device has taken the old one", async () => {
  const old = await start("shelly-pro-em", { serial: "AA01", channels: CHANNELS });
  const at = (host: string, importWh: number) =>
    start("shelly-pro-em", {
      host,
      tcpPort: old.tcpPort,
      serial: "AA01",
      channels: () => [{ importWh, exportWh: 0, powerW: 0 }],
    });
  let address = "127.0.0.1";
  let lookups = 0;
  const { meter } = httpMeterAt(`http://meter.local:${old.tcpPort}`, "http-shelly-em", {
    isExpected: (serial) => serial === "AA01",
    resolve: async () => {
      lookups += 1;
      return address;
    },
  });
  await meter.sample();
  await meter.sample();
  assert.is(lookups, 1);
  const second = await at("127.0.0.2", 1002);
  [old.serial, address] = ["BB02", "127.0.0.2"];
  assert.is((await meter.sample()).activeEnergyImport, 1002n);
  await at("127.0.0.3", 1003);
  await second.close();
  address = "127.0.0.3";
  assert.is((await meter.sample()).activeEnergyImport, 1003n);
});

test("resolves a name with the system's resolver", async () => {
  const { tcpPort } = await start("shelly-pro-em");
  assert.is(
    (await httpMeterAt(`http://localhost:${tcpPort}`, "http-shelly-em").meter.sample()).activePower,
    1200,
  );
});

test("the status names the cause of a failure, and the remedy", async () => {
  const mock = await start("shelly-pro-em");
  for (const [fault, timeoutMs, expected] of [
    ["slow", 50, /^No response from .*: the device responds too slowly\. check its Wi-Fi/],
    ["html", 20_000, /: the device responds with a web page in place of its data\. check the definition/],
  ] as const) {
    mock.fault = fault;
    const clock = new FakeClock();
    const { meter: device } = httpMeterAt(mock.port, "http-shelly-em", { timeoutMs });
    const meter = watchMeter(
      { role: "grid" as const, definition: "x", unitId: 1, port: mock.port, meter: device },
      clock,
    );
    await meter.meter.sample().catch(() => {});
    await clock.advance(30_000);
    const shown = { meter, live: liveSample(meter, undefined), hasWorked: true };
    const [found] = meterFaults([shown], { nowMs: clock.nowMs(), runningMs: 0 });
    assert.match(`${found?.says} ${found?.next}`, expected);
  }
});

test("the test of a meter names the definitions that fit", async () => {
  const mock = await start("shelly-pro-em");
  const run = (definition: string | null) =>
    testLine({
      port: mock.port,
      rs485: "adapter",
      settings: { baudRate: 9600, parity: "none", stopBits: 1 },
      unitId: 1,
      definition,
      answerTimeoutMs: 20_000,
      signal: new AbortController().signal,
      onStep: () => {},
    });
  for (const [definition, kind] of [
    [null, "works"],
    ["http-shelly-3em", "garbled"],
    ["http-homewizard-p1", "garbled"],
    ["eastron-sdm120", "garbled"],
  ] as const) {
    const { verdict, advice } = await run(definition);
    assert.is(verdict.kind, kind);
    assert.match(
      String(advice),
      "Shelly ProEM with the serial number 08F9E0E1A2B3: use http-shelly-em with unit 1",
    );
  }
  await mock.close();
  assert.is((await run("http-shelly-em")).verdict.kind, "silent");
});

test("a name that is not found, or whose lookup never ends, is named as the cause", async () => {
  for (const resolve of [() => Promise.reject(new Error("ENOTFOUND")), () => new Promise<string>(() => {})]) {
    const { meter } = httpMeterAt("http://meter.local", "http-shelly-em", { resolve, timeoutMs: 50 });
    assert.match(await failureOf(meter.sample()), /^DRIVER_TIMEOUT the name meter.local is not found/);
  }
});

test("another device's values stay out of the load profile", async () => {
  const mock = await start("shelly-pro-em", { serial: "BB02" });
  const { meter } = httpMeterAt(mock.port, "http-shelly-em", { isExpected: (serial) => serial === "AA01" });
  assert.match(await failureOf(meter.sample("profile")), /^DRIVER_WRONG_UNIT .* serial number BB02/);
});

for (const [model, id] of [
  ["shelly-gen1-em", "http-shelly-gen1-em"],
  ["shelly-pro-em", "http-shelly-em"],
  ["tasmota", "http-tasmota-energy"],
  ["enphase", "http-enphase-grid"],
] as const)
  test(`logs in to ${model}, and never repeats the secret`, async () => {
    const mock = await start(model, { secret: "s3cret: word" });
    const read = (secret: string | null) =>
      httpMeterAt(mock.port, id, { login: loginOf(secret, mock.certificate) }).meter.sample();
    assert.is((await read("s3cret: word")).activePower, 1200);
    assert.match(await failureOf(read(null)), /^DRIVER_LOGIN the device asks for a (password|token)/);
    const refusal = await failureOf(read("wr0ng"));
    assert.match(refusal, /^DRIVER_LOGIN the device refuses the/);
    assert.not.match(refusal, "wr0ng");
    const locked = await identifyHttpDevice(`127.0.0.1:${mock.tcpPort}`);
    assert.equal([locked.kind, locked.port], ["needs-login", mock.port]);
    const login = loginOf("s3cret: word", locked.certificate);
    assert.is((await identifyHttpDevice(locked.port, { login })).kind, "found");
  });

test("uses a digest's nonce again, and takes a new one when the device refuses it", async () => {
  const mock = await start("shelly-pro-em", { secret: "word" });
  const { meter } = httpMeterAt(mock.port, "http-shelly-em", { login: loginOf("word") });
  await meter.sample();
  await meter.sample();
  assert.is(mock.requests.filter(({ path }) => path !== "/shelly").length, 3);
  await identifyHttpDevice(mock.port);
  assert.is((await meter.sample()).activePower, 1200);
});

test("a password is not sent to another kind of device", async () => {
  const mock = await start("shelly-pro-em", { secret: "other" });
  for (const id of ["http-shelly-gen1-em", "http-tasmota-energy"])
    assert.match(
      await failureOf(httpMeterAt(mock.port, id, { login: loginOf("word") }).meter.sample()),
      /BAD_ANSWER/,
    );
  assert.ok(mock.requests.every(({ authorization }) => authorization === undefined));
});

test("a token is sent only to the stored certificate", async () => {
  const mock = await start("enphase", { secret: "token" });
  for (const certificate of [null, "0".repeat(64)]) {
    const { meter } = httpMeterAt(mock.port, "http-enphase-grid", { login: loginOf("token", certificate) });
    assert.match(await failureOf(meter.sample()), new RegExp(`^DRIVER_CERTIFICATE .*${mock.certificate}`));
  }
  assert.ok(mock.requests.every(({ authorization }) => authorization === undefined));
});

test("names the day on which a token expires", async () => {
  const token = `e30.${Buffer.from('{"exp":1700000000}').toString("base64url")}.c2ln`;
  const mock = await start("enphase", { secret: token });
  const { meter } = httpMeterAt(mock.port, "http-enphase-grid", { login: loginOf(token, mock.certificate) });
  assert.match(String((await meter.readOut()).notes), "expires on 2023-11-14");
  mock.secret = "newer";
  assert.match(await failureOf(meter.sample()), /^DRIVER_LOGIN the token expired on 2023-11-14/);
});

test.run();
