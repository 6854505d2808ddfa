/** Which addresses belong to the local network. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isLocalAddress } from "../../../../../agent/app/founding/localAddress.ts";

const test = suite("local addresses");

for (const address of [
  "10.0.0.1",
  "172.16.0.1",
  "172.31.255.254",
  "192.168.1.20",
  "169.254.7.7",
  "::ffff:192.168.1.20",
]) {
  test(`${address} is on the local network`, () => {
    assert.is(isLocalAddress(address), true);
  });
}

for (const address of [
  "172.15.0.1",
  "172.32.0.1",
  "192.0.2.1",
  "8.8.8.8",
  "127.0.0.1",
  "0.0.0.0",
  "169.254.169.254",
  "::ffff:169.254.169.254",
  "10.0.0.1.example.org",
  "10.1",
  "fe80::1",
  "",
]) {
  test(`${JSON.stringify(address)} is not on the local network`, () => {
    assert.is(isLocalAddress(address), false);
  });
}

test.run();
