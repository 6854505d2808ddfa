/** HTTP devices that translate, throttle, use other names or warn. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DAY_MS } from "../../../agent/core/units.ts";
import type { Meter } from "../../../agent/ports/meter.ts";
import { meterFaults } from "../../../agent/services/health/meterFaults.ts";
import { NetworkDevices, type NetworkTools } from "../../../agent/web/networkDevices.ts";
import { identifyHttpDevice } from "../../../drivers/http/identify.ts";
import { failsWith } from "../../support/base/failure.ts";
import { httpMeterAt } from "../../support/devices/httpMeterAt.ts";
import {
  type HttpMeterMock,
  type MockModel,
  type MockOptions,
  startHttpMeter,
} from "../../support/devices/httpMeters.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const NOW_MS = new FakeClock().nowMs();
const login = { user: null, secret: "word", certificate: null };
/** Identification has a limit in real time, which these tests must not reach. */
const UNHURRIED = { login, timeoutMs: 600_000 };

const test = suite("quirks of HTTP meters");
simulateTimers(test);
const started: HttpMeterMock[] = [];
test.after.each(async () => {
  await Promise.all(started.splice(0).map((mock) => mock.close()));
});

async function start(model: MockModel, options: MockOptions) {
  const mock = await startHttpMeter(model, options);
  started.push(mock);
  return mock;
}

function tokenUntil(atMs: number) {
  return `e30.${Buffer.from(JSON.stringify({ exp: atMs / 1_000 })).toString("base64url")}.c2ln`;
}

async function faultsOf(port: string, meters: readonly Meter[]) {
  const shown = meters.map(async (meter) => ({
    meter: { role: "grid" as const, definition: "x", unitId: 1, port, meter },
    live: { kind: "measured" as const, sample: await meter.sample() },
    hasWorked: true,
  }));
  return meterFaults(await Promise.all(shown), { nowMs: NOW_MS, runningMs: 0 });
}

test("logs in to Tasmota in any language", async () => {
  // The first text is from trucki-eu/Trucki2Shelly-Gateway, issue 26. The others are made up.
  for (const WARNING of [
    "Benötige user=<Benutzername>&password=<Passwort>",
    "Mot de passe requis",
    "需要密码",
  ]) {
    const { port } = await start("tasmota-sml", { secret: "word", refusal: JSON.stringify({ WARNING }) });
    assert.is((await httpMeterAt(port, "http-tasmota-sml", { login }).meter.sample()).activePower, 1200);
    assert.is((await identifyHttpDevice(port, { ...UNHURRIED, login: null })).kind, "needs-login");
  }
});

test("Tasmota's password is not sent after another device's refusal", async () => {
  for (const refusal of ["", "<h1>WARNING</h1>", '{"error":"WARNING"}']) {
    const { port, requests } = await start("tasmota-sml", { secret: "word", refusal });
    await failsWith(
      () => httpMeterAt(port, "http-tasmota-sml", { login }).meter.sample(),
      "DRIVER_BAD_ANSWER",
    );
    assert.ok(requests.every(({ authorization }) => authorization === undefined));
  }
});

for (const throttleMs of [2_000, 1_200, 300])
  test(`a boundary, the load profile and a scan wait for a Shelly's throttle of ${throttleMs} ms`, async () => {
    const throttled = () => start("shelly-pro-em", { secret: "word", throttleMs });
    for (const purpose of ["settlement", "profile"] as const) {
      const { port, requests } = await throttled();
      const { meter } = httpMeterAt(port, "http-shelly-em", { login, timeoutMs: 3_000 });
      assert.equal([(await meter.sample(purpose)).activePower, requests.length], [1200, 4]);
    }
    assert.is((await identifyHttpDevice((await throttled()).port, UNHURRIED)).kind, "found");
  });

test("the wait for a throttle ends with the timeout, and the cause is named", async () => {
  const { port, requests } = await start("shelly-pro-em", { secret: "word", throttleMs: 2_000 });
  const { meter } = httpMeterAt(port, "http-shelly-em", { login });
  const error = await meter.sample("profile", 500).catch((thrown) => thrown);
  assert.equal([/status 429/.test(error.detail.hint), requests.length], [true, 2]);
});

const tasmota = (StatusSNS: object) => ({
  "/cm?cmnd=Status%200": { StatusFWR: { Version: "14" }, StatusSNS },
});

for (const [name, documents, cause] of [
  ["a script with other names", tasmota({ SML: { ImportActive: 4321.5 } }), "name 1.8.0 Total_in"],
  ["a reading head without a telegram", tasmota({ SML: { Total_in: 0 } }), "has received no telegram"],
  [
    "a Pro EM without a transformer's type",
    { "/shelly": { gen: 2 }, "/rpc/Shelly.GetStatus": { "em1:0": { errors: ["ct_type_not_set"] } } },
    "reports a fault of its measurement",
  ],
] as const)
  test(`a scan gives the cause that applies to ${name}`, async () => {
    const identity = await identifyHttpDevice((await start("tasmota", { documents })).port, UNHURRIED);
    assert.match(identity.kind === "unusable" ? identity.hint : identity.kind, cause);
  });

test("a token is reported once for its device, from 30 days before it expires", async () => {
  const reported = [];
  for (const days of [2, 30, 31]) {
    const secret = tokenUntil(NOW_MS + days * DAY_MS);
    const { port, certificate } = await start("enphase", { secret });
    const meters = ["http-enphase-grid", "http-enphase-production"].map(
      (id) => httpMeterAt(port, id, { login: { ...login, secret, certificate }, nowMs: () => NOW_MS }).meter,
    );
    reported.push((await faultsOf(port, meters)).map(({ code }) => code));
  }
  assert.equal(reported, [["METER_TOKEN_EXPIRING"], ["METER_TOKEN_EXPIRING"], []]);
});

test("the web UI asks for a new token while the stored one still works", async () => {
  const mock = await start("enphase", { secret: tokenUntil(Date.now() + 2 * DAY_MS) });
  const stored = { ...login, secret: mock.secret!, certificate: mock.certificate };
  const tools: NetworkTools = {
    search: () => Promise.reject(new Error("a typed address needs no search")),
    identify: (address, given) => identifyHttpDevice(address, { ...UNHURRIED, login: given }),
    storedLogin: () => stored,
  };
  const devices = new NetworkDevices(tools, eventLog());
  assert.is((await devices.identify(mock.port)).kind, "needs-login");
  assert.is((await devices.identify(devices.logIn(mock.port, stored.secret))).kind, "found");
  assert.is((await devices.identify(mock.port)).kind, "needs-login");
  mock.secret = tokenUntil(Date.now() + 3 * DAY_MS);
  assert.is((await devices.identify(devices.logIn(mock.port, mock.secret))).kind, "found");
  assert.is(devices.loginOf(mock.port)?.secret, mock.secret);
});

for (const [meteringStatus, codes, text] of [
  ["check-wiring", ["METER_WARNING"], /doubts the wiring of its transformer for production/],
  ["not-metering", ["METER_WARNING"], /is not measuring/],
  ["normal", [], /^$/],
] as const)
  test(`the status and a read-out pass on an Enphase transformer's state ${meteringStatus}`, async () => {
    const documents = {
      "/info": "<device><sn>122200000001</sn><pn>800-00654-r08</pn></device>",
      "/ivp/meters": [{ eid: 1, state: "enabled", measurementType: "production", meteringStatus }],
      "/ivp/meters/readings": [{ eid: 1, actEnergyDlvd: 5010.5, actEnergyRcvd: 686.9, activePower: -2600 }],
    };
    const { port } = await start("enphase", { documents });
    const { meter } = httpMeterAt(port, "http-enphase-production");
    const faults = await faultsOf(port, [meter]);
    assert.equal(
      faults.map(({ code }) => code),
      codes,
    );
    assert.match(faults[0]?.says ?? "", text);
    assert.match(String((await meter.readOut()).notes), text);
  });

test.run();
