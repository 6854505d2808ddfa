/** Which addresses may be announced to neighbours. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isPublicAddress, isPublicHost } from "../../../../../agent/core/membership/publicAddress.ts";

const test = suite("public addresses");

test("an address means the same computer for everybody, or may not be announced", () => {
  for (const host of [
    "9.255.255.255",
    "11.0.0.0",
    "44.128.1.2",
    "100.63.255.255",
    "100.128.0.0",
    "172.32.0.1",
  ])
    assert.ok(isPublicHost(host), host);
  for (const host of [
    "0.0.0.1",
    "10.1.2.3",
    "100.64.0.1",
    "127.0.0.1",
    "169.254.169.254",
    "172.31.255.255",
    "192.168.1.10",
    "198.19.0.1",
    "224.0.0.1",
    "255.255.255.255",
    "256.1.1.1",
    "01.2.3.4",
    "example.org",
    "::1",
    "::ffff:10.0.0.1",
    "fe80::1",
    "fd00::1",
    "ff02::1",
    "2001:::1",
    "2001::1::1",
    "2001:1",
    "2001::12345",
    "2001:1:2:3:4:5:6:7:8",
  ])
    assert.not(isPublicHost(host), host);
  assert.ok(isPublicHost("2001:4860::1"));
});

test("is a TCP port on such a host, and nothing else", () => {
  assert.ok(isPublicAddress("/ip4/44.128.1.2/tcp/4001"));
  assert.ok(isPublicAddress("/ip6/2001:4860::1/tcp/65535"));
  for (const text of [
    "/ip4/192.168.1.10/tcp/4001",
    "/ip6/44.128.1.2/tcp/4001",
    "/ip4/2001:4860::1/tcp/4001",
    "/ip4/44.128.1.2/tcp/0",
    "/ip4/44.128.1.2/tcp/65536",
    "/ip4/44.128.1.2/udp/4001",
    "/ip4/44.128.1.2/tcp/4001/p2p-circuit",
    "/dns4/example.org/tcp/4001",
  ])
    assert.not(isPublicAddress(text), text);
});

test.run();
