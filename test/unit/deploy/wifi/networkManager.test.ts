/** Reads NetworkManager's objects. @source NetworkManager 1.52, src/libnm-core-public/nm-dbus-interface.h */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { devicesIn } from "../../../../deploy/wifi/networkManager.ts";

/** Returns an object as `busctl --json` prints it, from the ends of its interfaces' names. */
function object(interfaces: Record<string, Record<string, unknown>>) {
  const typed = (values) =>
    Object.fromEntries(Object.entries(values).map(([name, data]) => [name, { data }]));
  return Object.fromEntries(
    Object.entries(interfaces).map(([kind, values]) => [
      `org.freedesktop.NetworkManager.${kind}`,
      typed(values),
    ]),
  );
}

function networksOf(points: readonly (readonly [string | Buffer, number, number, number])[], wireless = {}) {
  const objects = points.map(([name, Strength, Flags, RsnFlags], index) => [
    `/ap/${index}`,
    object({
      AccessPoint: { Ssid: [...Buffer.from(name)], Strength, Flags, WpaFlags: 0, RsnFlags, Mode: 2 },
    }),
  ]);
  const adapter = object({
    Device: { DeviceType: 2, State: 100, Interface: "wlan0" },
    "Device.Wireless": {
      AccessPoints: objects.map(([path]) => path),
      ActiveAccessPoint: "/ap/0",
      Mode: 2,
      ...wireless,
    },
  });
  const { networks } = devicesIn({ ...Object.fromEntries(objects), "/device/1": adapter }).adapter;
  return networks.map(({ name, signalPercent, security }) => `${name} ${signalPercent} ${security}`);
}

const test = suite("NetworkManager's objects");

test("each network is listed once, strongest first, with its security", () => {
  const points = [
    ["Mixed", 40, 1, 0x588],
    ["Mixed", 80, 1, 0x588],
    ["Café", 70, 1, 0x488],
    ["Office", 60, 1, 0x288],
    ["Open", 50, 0, 0],
    ["", 90, 1, 0x188],
  ];
  assert.equal(networksOf(points), [
    "Mixed 80 wpa2",
    "Café 70 wpa3",
    "Office 60 unsupported",
    "Open 50 open",
  ]);
});

test("a weak network and one whose name is not UTF-8 are found, because the gateway may know them", () => {
  const flats = Array.from({ length: 45 }, (_, flat) => [`Flat ${flat}`, 60, 1, 0x188]);
  const found = networksOf([...flats, ["Home", 30, 1, 0x188], [Buffer.from([0xe9]), 20, 1, 0x188]]);
  assert.equal(found.slice(45), ["Home 30 wpa2", "\ufffd 20 wpa2"]);
});

test("the network that the adapter serves is not offered as one to join", () => {
  assert.equal(networksOf([["edso-oak-1", 0, 1, 0x188]], { Mode: 3 }), []);
});

test("a cable leads to a router only if it has a gateway", () => {
  const cableWith = (Gateway: string) => {
    const device = object({ Device: { DeviceType: 1, State: 100, Ip4Config: "/ip/1", Ip6Config: "/" } });
    const { hasCable, hasOtherRouter } = devicesIn({
      "/device/1": device,
      "/ip/1": object({ IP4Config: { Gateway } }),
    });
    return { hasCable, hasOtherRouter };
  };
  assert.equal(cableWith(""), { hasCable: true, hasOtherRouter: false });
  assert.equal(cableWith("192.0.2.1"), { hasCable: true, hasOtherRouter: true });
});

test.run();
