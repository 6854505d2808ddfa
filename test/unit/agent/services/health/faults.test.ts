/** Which faults follow from the requests to a meter and from the links with the neighbours. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { gatewaysOf } from "../../../../../agent/core/membership/roster.ts";
import type { UnixMs } from "../../../../../agent/core/units.ts";
import { isNightLong } from "../../../../../agent/services/health/inverterSleep.ts";
import { meterFaults } from "../../../../../agent/services/health/meterFaults.ts";
import { peerFaults } from "../../../../../agent/services/health/peerFaults.ts";
import { liveSample, watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { heardMembers } from "../../../../../agent/services/network/heardMembers.ts";
import { PeerPresence } from "../../../../../agent/services/network/peerPresence.ts";
import { DriverError } from "../../../../../drivers/driverError.ts";
import { isReadFromInverter } from "../../../../../drivers/inverters.ts";
import { telegramFailure } from "../../../../../drivers/telegram/telegramAdvice.ts";
import { counterMeter } from "../../../../support/fakes/counterMeter.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { memberNamed, testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("faults");

const context = testContext(3);
const id = (name: string) => memberNamed(context, name).id;

function meterScene(
  role: "generation" | "consumption",
  powerW: number,
  { isAlwaysOn = false, timeZone = undefined as string | undefined } = {},
) {
  const clock = new FakeClock();
  const device = counterMeter(clock, role);
  device.show(powerW);
  const meter = watchMeter(
    { role, definition: "x", unitId: 1, port: "/dev/x", meter: device, isAlwaysOn },
    clock,
  );
  const after = async (failure: Parameters<typeof device.fail>[0], samples: number) => {
    device.fail(failure);
    for (let left = samples; left > 0; left -= 1) {
      await meter.meter.sample("profile").catch(() => {});
      await clock.advance(10_000);
    }
    const shown = { meter, live: liveSample(meter, undefined), hasWorked: true };
    const faults = meterFaults([shown], { nowMs: clock.nowMs(), runningMs: 0, timeZone });
    return faults.map(({ severity, code }) => `${severity} ${code}`).join();
  };
  return { clock, after };
}

test("one failed sample is no fault, two are, and a response ends it", async () => {
  const { after } = meterScene("consumption", 500);
  await after(null, 1);
  const found = [await after("DRIVER_TIMEOUT", 1), await after("DRIVER_TIMEOUT", 1), await after(null, 1)];
  assert.equal(found, ["", "error METER_UNREADABLE", ""]);
});

test("a utility meter's fault states its own cause, and not the advice for a Modbus bus", async () => {
  const texts = [];
  for (const why of ["no-key", "wireless-mbus", "silent"] as const) {
    const clock = new FakeClock();
    const sample = () => Promise.reject(telegramFailure(why, "/dev/x", { expected: "p1", heard: null }));
    const device = { ...counterMeter(clock, "consumption"), sample };
    const meter = watchMeter({ role: "grid" as const, definition: "p1", unitId: 1, meter: device }, clock);
    await meter.meter.sample().catch(() => {});
    await clock.advance(30_000);
    const shown = { meter, live: liveSample(meter, undefined), hasWorked: true };
    const [found] = meterFaults([shown], { nowMs: clock.nowMs(), runningMs: 0 });
    texts.push(`${found?.says} ${found?.next}`);
  }
  assert.match(String(texts[0]), /are encrypted\. ask the utility for the key/);
  assert.match(String(texts[1]), /carries wireless M-Bus.* use the meter's wired or infrared port/);
  assert.match(String(texts[2]), /^No response.* check the P1 cable/);
});

for (const [port, error, advice] of [
  ["/dev/ttyUSB0", new DriverError("DRIVER_CRC"), /^compare the baud rate/],
  ["rtu+tcp://meter:8899", new DriverError("DRIVER_CRC"), /^set the converter/],
  ["tcp://meter", new DriverError("DRIVER_TIMEOUT"), /network connection/],
  [
    "tcp://meter",
    new DriverError("DRIVER_TIMEOUT", { exceptionCode: 10, unitId: 1 }),
    /^look up the unit id/,
  ],
] as const)
  test(`the fault for ${error.code} on ${port} has the advice ${advice}`, async () => {
    const clock = new FakeClock();
    const device = { ...counterMeter(clock, "consumption"), sample: () => Promise.reject(error) };
    const meter = watchMeter(
      { role: "grid" as const, definition: "x", unitId: 1, port, meter: device },
      clock,
    );
    await meter.meter.sample().catch(() => {});
    await clock.advance(30_000);
    const shown = { meter, live: liveSample(meter, undefined), hasWorked: true };
    assert.match(meterFaults([shown], { nowMs: clock.nowMs(), runningMs: 0 })[0]?.next ?? "", advice);
  });

test("an idle inverter may sleep for a day, but a producing one may not, and a missing adapter is a fault", async () => {
  const [idle, producing, unplugged] = [-20, -2_000, -20].map((powerW) => meterScene("generation", powerW));
  for (const scene of [idle, producing, unplugged]) await scene?.after(null, 1);
  assert.is(await idle?.after("DRIVER_TIMEOUT", 2), "info METER_ASLEEP");
  assert.is(await producing?.after("DRIVER_TIMEOUT", 2), "warning METER_UNREADABLE");
  assert.is(await unplugged?.after("DRIVER_PORT_GONE", 2), "warning DRIVER_PORT_GONE");
  await idle?.clock.advance(86_400_000);
  assert.is(await idle?.after("DRIVER_TIMEOUT", 1), "warning METER_UNREADABLE");
});

test("a generation meter on mains power is a fault at once, even if it measured nothing", async () => {
  const { after } = meterScene("generation", 0, { isAlwaysOn: true });
  await after(null, 1);
  assert.is(await after("DRIVER_TIMEOUT", 2), "warning METER_UNREADABLE");
});

test("an inverter that sleeps into the street's midday is a fault until it responds", async () => {
  const { clock, after } = meterScene("generation", -20, { timeZone: "Pacific/Auckland" });
  // It is 18:00 in Auckland.
  await clock.advance(Date.parse("2031-06-01T06:00:00Z") - clock.nowMs());
  await after(null, 1);
  const found = [];
  for (const hours of [0, 6, 10.9, 0.2, 8]) {
    await clock.advance(hours * 3_600_000);
    found.push(await after("DRIVER_TIMEOUT", 2));
  }
  assert.equal(found, [...Array(3).fill("info METER_ASLEEP"), ...Array(2).fill("warning METER_UNREADABLE")]);
  assert.is(await after(null, 1), "");
});

test("a short winter day and a street that is set to UTC cause no warning at night", () => {
  const isAsleep = (from: string, until: string, timeZone: string) =>
    isNightLong(Date.parse(until) - Date.parse(from), Date.parse(until) as UnixMs, timeZone);
  // On this day, the sun sets in Luleå at about 13:05.
  assert.ok(isAsleep("2030-12-21T13:05+01:00", "2030-12-22T10:30+01:00", "Europe/Stockholm"));
  assert.not.ok(isAsleep("2030-12-21T12:55+01:00", "2030-12-21T18:00+01:00", "Europe/Stockholm"));
  // Midday in UTC is night in Sydney.
  for (const timeZone of ["UTC", "Etc/UTC"]) {
    assert.ok(isAsleep("2031-06-01T17:00+10:00", "2031-06-01T22:00+10:00", timeZone));
    assert.not.ok(isAsleep("2031-06-01T17:00+10:00", "2031-06-02T17:00+10:00", timeZone));
  }
});

test("inverters and the meters behind them may sleep, and meters on mains power may not", () => {
  const sleepers = ["huawei-sun2000", "goodwe-meter", "deye-1p-inverter", "sma-inverter", "solis-meter"];
  assert.equal([...sleepers, "eastron-sdm120", "shelly-pro-3em", "p1"].filter(isReadFromInverter), sleepers);
});

/** The view of dep1, which is linked with dep2 and knows of dep3 only through it. */
async function streetScene() {
  const clock = new FakeClock();
  const hub = { isConnected: true, isResponding: true };
  const others = gatewaysOf(context.roster).filter(({ name }) => name !== "dep1");
  const hubId = memberNamed(context, "dep2").peerId;
  const presence = new PeerPresence({
    self: id("dep1"),
    ledger: { next: { ...context, genesis: { ...context.genesis, intervalMs: 900_000 } } },
    presence: heardMembers(clock, 900_000),
    clock,
    transport: {
      peers: () =>
        others.map(({ peerId }) => ({
          peerId,
          connected: peerId === hubId && hub.isConnected,
          addresses: [],
        })),
      isResponding: () => hub.isResponding,
    },
  });
  const report = (...names: string[]) => presence.noteLists(hubId, presence.ownList(), names.map(id));
  const faults = (hasNetwork = true) => {
    const peers = presence.peers();
    const voters = {
      total: 3,
      quorum: 2,
      connected: 1 + peers.filter(({ state }) => state !== "away").length,
    };
    return peerFaults({ peers, voters, hasNetwork, hasTakenPart: () => true, shown: String });
  };
  report("dep1", "dep3");
  await clock.advance(60_000);
  const codes = (hasNetwork = true) =>
    faults(hasNetwork).map(({ code, subject }) => `${code} ${subject ?? ""}`.trim());
  assert.equal([codes(), presence.listsDue()], [[], []]);
  return { clock, hub, report, faults, codes };
}

test("a gateway behind a neighbour is offline as soon as that neighbour says so, without advice about ports", async () => {
  const { report, faults, codes } = await streetScene();
  report("dep1");
  assert.equal(codes(), ["PEER_OFFLINE dep3"]);
  assert.not.match(faults()[0]?.next ?? "", "port");
});

test("a neighbour's restart raises no alarm, although it lists nobody at first", async () => {
  const { clock, hub, report, codes } = await streetScene();
  hub.isConnected = false;
  assert.equal(codes(), ["PEERS_CONNECTING"]);
  await clock.advance(15_000);
  hub.isConnected = true;
  report("dep1");
  assert.equal(codes(), []);
  await clock.advance(22_000);
  assert.equal(codes(), ["PEER_OFFLINE dep3"]);
});

test("a link that stops responding takes the gateways behind it offline, and a missing network comes first", async () => {
  const { hub, codes } = await streetScene();
  hub.isResponding = false;
  assert.equal(codes(false).toSorted(), [
    "NETWORK_DOWN",
    "PEERS_TOO_FEW",
    "PEER_OFFLINE dep2",
    "PEER_OFFLINE dep3",
  ]);
  assert.is(codes(false)[0], "NETWORK_DOWN");
});

test.run();
