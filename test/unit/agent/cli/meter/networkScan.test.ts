/** `edso meter scan` on the network: which announcements it lists, and under which address. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isOnLoopback } from "../../../../../agent/app/meters/networkDevices.ts";
import type { AnnouncedService } from "../../../../../agent/ports/announcements.ts";
import type { HttpIdentity } from "../../../../../agent/ports/commissioning.ts";
import { HTTP_DEFINITIONS } from "../../../../../drivers/registry.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";

const test = suite("edso meter scan on the network");
const RULES = HTTP_DEFINITIONS.flatMap(({ maker, announcements }) =>
  announcements.map((one) => ({ ...one, maker })),
);
const SHELLY: AnnouncedService = {
  service: "_shelly._tcp",
  instance: "shellyproem50-08f9e0",
  hostName: "ShellyProEM50-08F9E0.local",
  address: "192.168.1.20",
  port: 80,
  facts: { gen: "2", app: "ProEM" },
};

function scan(heard: readonly AnnouncedService[], resolved: readonly string[], ...flags: string[]) {
  const announcements = { browse: async () => heard, addressesOf: async () => resolved };
  return edso(["meter", "scan", "--network", ...flags], {
    networkSearch: async () => ({ rules: RULES, announcements }),
  });
}

async function portsOf(
  heard: readonly AnnouncedService[],
  resolved: readonly string[] = [],
): Promise<string[]> {
  const { devices } = JSON.parse((await scan(heard, resolved, "--json")).out);
  return devices.map(({ port }: { port: string }) => port).sort();
}

test("lists each maker's meters once, and no other device", async () => {
  const at = (host: number, part: Partial<AnnouncedService>) => ({
    ...SHELLY,
    address: `10.0.0.${host}`,
    ...part,
  });
  const heard = [
    at(1, {}),
    at(1, { instance: "Cellar" }),
    at(2, { service: "_http._tcp", instance: "shellyem3-C45BBE", port: 8080 }),
    at(3, { service: "_hwenergy._tcp", facts: { product_type: "HWE-P1" } }),
    at(4, { service: "_enphase-envoy._tcp", instance: "envoy" }),
    at(5, { service: "_hwenergy._tcp", facts: { product_type: "HWE-WTR" } }),
    at(6, { service: "_http._tcp", instance: "printer" }),
  ];
  const ports = ["http://10.0.0.1", "http://10.0.0.2:8080", "http://10.0.0.3", "https://10.0.0.4"];
  assert.equal(await portsOf(heard), ports);
});

test("lists no address outside the local network, and at most 64 devices", async () => {
  assert.equal(await portsOf(["203.0.113.7", "127.0.0.1"].map((address) => ({ ...SHELLY, address }))), []);
  const many = Array.from({ length: 200 }, (_, at) => ({ ...SHELLY, address: `10.0.0.${at}` }));
  assert.is((await portsOf(many)).length, 64);
});

test("prefers a name under .local only if it resolves to the device", async () => {
  assert.equal(await portsOf([SHELLY], [SHELLY.address]), ["http://shellyproem50-08f9e0.local"]);
  for (const resolved of [[], ["192.168.1.21"], [SHELLY.address, "203.0.113.7"]])
    assert.equal(await portsOf([SHELLY], resolved), ["http://192.168.1.20"]);
  for (const hostName of ["meter.example", "a/b@c.local", "a.b.local"])
    assert.equal(await portsOf([{ ...SHELLY, hostName }], [SHELLY.address]), ["http://192.168.1.20"]);
});

test("a web UI or a gateway that listens only on loopback does not search", () => {
  const own = "/ip4/127.0.0.1/tcp/4001";
  const all = "/ip4/0.0.0.0/tcp/4001";
  assert.ok(isOnLoopback("127.0.0.1", [all]) && isOnLoopback(null, [own]));
  assert.not(isOnLoopback(null, []) || isOnLoopback("192.168.1.2", [own, all]));
});

test("prints a name as text, and says where to switch a local API on", async () => {
  const facts = { product_type: "HWE-P1", api_enabled: "0" };
  const { out, error } = await scan(
    [{ ...SHELLY, service: "_hwenergy._tcp", instance: "p1\u001b[2J", facts }],
    [],
  );
  assert.match(out, "p1\\u{1b}[2J");
  assert.not.match(out + error, "\u001b");
  assert.match(error.replace(/\s+/g, " "), /open Settings, Meters .* reserve that address/);
});

test("lists the channels of a device, or says why it has none", async () => {
  const port = "http://192.168.1.20";
  const certificate = null;
  const run = (identity: HttpIdentity, ...flags: string[]) =>
    edso(["meter", "scan", "--port", port, ...flags], { identifyDevice: async () => identity });
  const meters = [1, 2].map((unitId) => ({ definition: "http-shelly-em", unitId, meterSerial: "08F9E0" }));
  const found = { kind: "found", port, certificate, model: "Shelly Pro EM", meters } as const;
  assert.match((await run(found)).out, /2 +Shelly Pro EM +http-shelly-em +08F9E0/);
  assert.equal(JSON.parse((await run(found, "--json")).out).meters, meters);
  const silent = await run({ kind: "unreachable", port, certificate, hint: "check the address" });
  assert.equal([silent.out, silent.error], ["no meter found\n", "check the address\n"]);
  assert.is((await run(found, "--units", "1-3")).exit, 64);
  assert.is((await run(found, "--network")).exit, 64);
});

test.run();
