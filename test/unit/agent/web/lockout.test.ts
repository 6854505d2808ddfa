/** Who may sign in to the web UI, for how long, and under which host names. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ShortCode } from "../../../../agent/core/membership/shortCode.ts";
import { isOwnHost } from "../../../../agent/web/hosts.ts";
import { LOCKOUT_MS, Lockout, MAX_REMOTE_FAILURES, MAX_WRONG_CODES } from "../../../../agent/web/lockout.ts";
import { searchDomains } from "../../../../agent/web/searchDomains.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const OWN = "K7QM2X9F" as ShortCode;

const test = suite("the web UI's login");

test("a code is accepted in any case, with or without a hyphen, and with O for 0", () => {
  const door = new Lockout(() => 0);
  for (const typed of ["K7QM2X9F", "k7qm-2x9f", " K7QM 2X9F "])
    assert.is(door.checkCode(typed, OWN, null).kind, "open");
  assert.is(door.checkCode("O1O1-O1O1", "01010101" as ShortCode, null).kind, "open");
});

test("five wrong codes lock out every code for a minute", () => {
  let nowMs = 0;
  const door = new Lockout(() => nowMs);
  for (let left = MAX_WRONG_CODES - 1; left > 0; left--)
    assert.equal(door.checkCode("AAAAAAAA", OWN, null), { kind: "wrong", triesLeft: left });
  assert.equal(door.checkCode("", OWN, null), { kind: "closed", seconds: 60 });
  nowMs = LOCKOUT_MS - 1;
  assert.equal(door.checkCode(OWN, OWN, null), { kind: "closed", seconds: 1 });
  nowMs = LOCKOUT_MS;
  assert.is(door.checkCode(OWN, OWN, null).kind, "open");
});

test("the right code resets the count of wrong ones", () => {
  const door = new Lockout(() => 0);
  for (let round = 0; round < 3; round++) {
    for (let wrong = 1; wrong < MAX_WRONG_CODES; wrong++)
      assert.is(door.checkCode("x", OWN, null).kind, "wrong");
    assert.is(door.checkCode(OWN, OWN, null).kind, "open");
  }
});

test("the web UI answers to IP addresses and local network names", () => {
  const own = [
    "192.168.1.7",
    "192.168.1.7:8080",
    "[fd00::7]",
    "[fe80::1]:80",
    "localhost:80",
    "edso",
    "edso.local",
  ];
  const foreign = [
    "",
    "evil.example",
    "edso.evil.example",
    "local",
    "edso.local.evil.example",
    "192.168.1.7.evil.example",
  ];
  const malformed = ["[evil]", "edso.local:x", "a b", "edso.local/", "[::1", "edso@evil.example"];
  for (const host of [...own, "EDSO.LOCAL", "edso-2.local", "edso.lan"])
    assert.ok(isOwnHost(host, "edso"), host);
  for (const host of [...foreign, ...malformed]) assert.not(isOwnHost(host, "edso"), host);
});

test("the web UI answers to its own name under the router's domain, but not to any other name there", () => {
  const domains = () => ["speedport.ip", "customers.example"];
  for (const host of ["edso.fritz.box", "edso.fritz.box.:80", "pi.home", "edso.local.", "edso.speedport.ip"])
    assert.ok(isOwnHost(host, "Edso", domains), host);
  for (const host of [
    "evil.fritz.box",
    "evil.customers.example",
    "edso.evil.customers.example",
    "edso.box",
    ".",
  ])
    assert.not(isOwnHost(host, "edso", domains), host);
});

test("the search domains come from resolv.conf", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "resolv.conf");
    assert.equal(searchDomains(path), []);
    await writeFile(
      path,
      "# search no.example\nnameserver 10.0.0.1\nsearch Fritz.Box. . b.example\r\ndomain c\n",
    );
    assert.equal(searchDomains(path), ["fritz.box", "b.example", "c"]);
  }));

test("many remote clients together get few guesses, and never lock out the local network", () => {
  let nowMs = 0;
  const door = new Lockout(() => nowMs);
  for (let client = 0; client < MAX_REMOTE_FAILURES; client++)
    assert.is(door.checkCode("x", OWN, `192.0.2.${client}`).kind, "wrong");
  assert.is(door.checkCode(OWN, OWN, "198.51.100.1").kind, "closed");
  assert.is(door.checkCode(OWN, OWN, null).kind, "open");
  nowMs = LOCKOUT_MS;
  assert.is(door.checkCode(OWN, OWN, "198.51.100.1").kind, "open");
});

test.run();
