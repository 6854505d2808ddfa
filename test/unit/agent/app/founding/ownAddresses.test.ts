/** Under which addresses a gateway enrols. */
import type { NetworkInterfaceInfo } from "node:os";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ownAddresses } from "../../../../../agent/app/founding/ownAddresses.ts";

const test = suite("own addresses");
const at = (address: string, family = "IPv4", internal = false) => [
  { address, family, internal } as NetworkInterfaceInfo,
];
const interfaces = {
  lo: at("127.0.0.1", "IPv4", true),
  eth0: [...at("192.168.1.20"), ...at("fe80::1", "IPv6")],
  wlan0: at("10.0.0.7"),
  wwan0: at("203.0.113.5"),
  docker0: at("172.17.0.1"),
};

test("are those of its networks and its host name, with the port that it listens on", () => {
  const listen = ["/ip4/0.0.0.0/tcp/4001"];
  assert.equal(ownAddresses({ listen, interfaces, hostname: "Haus1" }), [
    "/ip4/192.168.1.20/tcp/4001",
    "/ip4/10.0.0.7/tcp/4001",
    "/dns4/haus1.local/tcp/4001",
  ]);
});

test("configured addresses stay unchanged", () => {
  const listen = ["/ip4/192.168.1.20/tcp/4002"];
  assert.equal(ownAddresses({ listen, interfaces, hostname: "haus1" }), listen);
});

test("a host without a name of its own has none", () => {
  const listen = ["/ip4/0.0.0.0/tcp/4001"];
  for (const hostname of ["localhost", "haus1.example.org", "", "haus_1"])
    assert.equal(ownAddresses({ listen, interfaces: {}, hostname }), []);
});

test("are never more than an enrolment can hold", () => {
  const many = Object.fromEntries(
    Array.from({ length: 20 }, (_, index) => [`eth${index}`, at(`10.0.0.${index}`)]),
  );
  const network = { listen: ["/ip4/0.0.0.0/tcp/4001"], interfaces: many, hostname: "haus1" };
  assert.is(ownAddresses(network).length, 8);
  assert.is(ownAddresses(network).at(-1), "/dns4/haus1.local/tcp/4001");
});

test.run();
