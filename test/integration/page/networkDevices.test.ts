/** Scanning typed addresses of HTTP devices, with the real driver and mocks on loopback. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import type { DeviceLogin } from "../../../agent/ports/commissioning.ts";
import { MeterScanner, type ScannerTools } from "../../../agent/web/meterScanner.ts";
import { identifyHttpDevice } from "../../../drivers/http/identify.ts";
import { failsWith } from "../../support/base/failure.ts";
import { eventually, until } from "../../support/base/until.ts";
import { startHttpMeter } from "../../support/devices/httpMeters.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { EMPTY_NETWORK, fakeBench } from "../../support/fakes/fakeBench.ts";
import { withPage } from "../../support/web/pageWorld.ts";

const test = suite("devices on the network in the wizard");
const TOKEN = "eyJhbGciOiJFUzI1NiJ9.e30.c2lnbmF0dXJl";

function benchOf(stored?: DeviceLogin): ScannerTools {
  const identify = (address: string, login?: DeviceLogin) => identifyHttpDevice(address, { login });
  return { ...fakeBench([]), network: { ...EMPTY_NETWORK, identify, storedLogin: () => stored } };
}

/** Waits for the end of the scan, and returns the states of the listed devices. */
async function statesOf(scanner: MeterScanner): Promise<readonly string[]> {
  await until("the scan has ended", () => scanner.scan.kind !== "running");
  return scanner.devices().map(({ state }) => state);
}

test("a token is asked for, and a stored one is not sent to another certificate", async () => {
  const mock = await startHttpMeter("enphase", { secret: TOKEN });
  const scanner = new MeterScanner(
    benchOf({ user: null, secret: TOKEN, certificate: "0".repeat(64) }),
    eventLog(),
  );
  try {
    scanner.searchAt(`${mock.port}/`, "short");
    assert.equal(await statesOf(scanner), ["needs-token"]);
    assert.not(mock.requests.some(({ authorization }) => authorization !== undefined));
    await failsWith(() => scanner.logIn(mock.port, "one\ncertificate: two"), "PAGE_METER_KEY");
    await failsWith(() => scanner.logIn("https://127.0.0.1:1", TOKEN), "PAGE_METERS_CHANGED");
    scanner.logIn(mock.port, "expired");
    assert.equal(await statesOf(scanner), ["wrong-token"]);
    scanner.logIn(mock.port, TOKEN);
    assert.equal(await statesOf(scanner), []);
    assert.equal(scanner.acceptedKey(mock.port), {
      user: null,
      secret: TOKEN,
      certificate: mock.certificate,
    });
  } finally {
    await Promise.all([scanner.stop(), mock.close()]);
  }
});

test("a typed address gets the reason why it has no meter", async () => {
  const mock = await startHttpMeter("homewizard-p1");
  const scanner = new MeterScanner(benchOf(), eventLog());
  const scanned = () => {
    scanner.searchAt(mock.port, "short");
    return statesOf(scanner);
  };
  mock.fault = "api-disabled";
  const states = [await scanned()];
  mock.fault = "html";
  states.push(await scanned());
  await mock.close();
  assert.equal([...states, await scanned()], [["api-disabled"], ["unknown"], ["unreachable"]]);
});

test("a host without Modbus is tried over HTTP, and two channels may have the same role", async () => {
  const mock = await startHttpMeter("shelly-gen1-em", { serial: "C45BBE000001" });
  const world = { bench: benchOf(), definitions: { definitions: ["http-shelly-gen1-em"] } };
  await withPage(world, async ({ ask, signIn, directory }) => {
    await signIn();
    await ask("/page/v1/scan", { sweep: "short", port: `127.0.0.1:${mock.tcpPort}` });
    const state = async () => (await ask("/page/v1/state")).body;
    await eventually("the scan has ended", async () => (await state()).scan.kind === "done");
    const chosen = { kind: "http-shelly-gen1-em", role: "consumption", fuel: null, invert: false };
    const meters = (await state()).meters.map(({ id, serial }: Record<string, string>) => ({
      ...chosen,
      id,
      serial,
    }));
    assert.is((await ask("/page/v1/household", { name: "oak-1", meters })).status, 200);
    const [line] = loadConfig(`${directory}/edso.yaml`, {}).lines;
    assert.equal(
      [line?.port, line?.meters.map(({ serial }) => serial)],
      [mock.port, ["C45BBE000001", "C45BBE000001#2"]],
    );
  }).finally(mock.close);
});

test.run();
