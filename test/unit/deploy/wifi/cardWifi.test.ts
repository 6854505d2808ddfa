/** Wi-Fi settings on the boot partition of a prepared card. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readCardReport } from "../../../../deploy/bootPartition/cardReport.ts";
import { type FakeWifi, withFakeWifi } from "../../../support/deploy/fakeWifi.ts";

const TOML = "boot/firmware/edso.toml";
const CONFIG = "boot/firmware/network-config";
/** The key for the network IEEE and the passphrase "password". @source IEEE 802.11-2020, J.4.2 */
const KEY = "f42c6fc52df0ebef9ebb4b90b38a5f902e83fe1b135a70e23aed762e9710a12e";

const imagerText = (name: string, settings: string) =>
  `network:\n  version: 2\n  wifis:\n    wlan0:\n      dhcp4: true\n      access-points:\n        "${name}":\n          ${settings}\n`;
const refusalsOf = ({ system }: FakeWifi) =>
  readCardReport(system.root)
    .refusals.map(({ what, why }) => `${what}: ${why}`)
    .join("\n");

const test = suite("Wi-Fi settings on the card");

test("the form is filled in, stored, emptied and used, at every start", () =>
  withFakeWifi(async (gateway) => {
    gateway.isRadioOn = false;
    await gateway.run();
    const form = gateway.text(TOML);

    for (const name of ["First", "Second"]) {
      gateway.routers.set(name, { password: "a made-up phrase" });
      const filled = form
        .replace('ssid = ""', `ssid = "${name}"`)
        .replace('password = ""', 'password = "a made-up phrase"');
      // Notepad can save a file in UTF-16.
      gateway.put(TOML, Buffer.from(`\ufeff${filled}`, "utf16le"));
      gateway.restart();
      await gateway.run();
      assert.equal([gateway.network, gateway.text(TOML), refusalsOf(gateway)], [name, form, ""]);
    }
  }));

test("a mistyped password leaves the old network in use, and status.txt names the cause", () =>
  withFakeWifi(async (gateway) => {
    gateway.routers
      .set("Home", { password: "the old password" })
      .set("New", { password: "the new password" });
    gateway.know("Home", "the old password");
    gateway.put(TOML, '[wifi]\nssid = "New"\npassword = "a typing error"');
    await gateway.run();
    assert.is(gateway.network, "Home");
    assert.match(gateway.problems, /Wi-Fi "New"\n.*password is wrong/);
    assert.not.match(gateway.text(TOML), "typing");
  }));

test("a network whose router is off is kept, and joined later", () =>
  withFakeWifi(async (gateway) => {
    gateway.put(TOML, 'ssid = "Home"\npassword = "none"\ncountry = "AT"');
    await gateway.run();
    gateway.routers.set("Home", { password: null });
    await gateway.run();
    assert.is(gateway.network, "Home");
    assert.match(gateway.text("etc/modprobe.d/wifi-country.conf"), "ieee80211_regdom=AT");
  }));

const REPORTED = [
  [TOML, 'ssid = "Home"\npassword = "short"', "8 to 63 characters"],
  [TOML, 'ssid = "Home"', "the password is missing"],
  [TOML, 'timezone = "Europe/Vienna"', "timezone was not applied: this gateway reads only [wifi]"],
  [CONFIG, "network: [", "not valid YAML"],
  [
    CONFIG,
    imagerText("Office", "auth: { key-management: eap, password: a made-up phrase }"),
    '"Office" has no password',
  ],
];
for (const [file, text, expected] of REPORTED)
  test(`a file stays as it is if status.txt says: ${expected}`, () =>
    withFakeWifi(async (gateway) => {
      gateway.put(file, text);
      await gateway.run();
      assert.match(refusalsOf(gateway), expected);
      assert.equal([gateway.text(file), gateway.stored], [text, []]);
    }));

test("a country that cmdline.txt overrides is reported", () =>
  withFakeWifi(async (gateway) => {
    gateway.put("boot/firmware/cmdline.txt", "rootwait cfg80211.ieee80211_regdom=DE");
    gateway.put(TOML, 'ssid = "Home"\npassword = "none"\ncountry = "AT"');
    await gateway.run();
    assert.match(refusalsOf(gateway), "the country was not set");
    assert.is(readCardReport(gateway.system.root).refusals[0]?.code, "CARD_NOT_APPLIED");
  }));

test("Imager's key is erased without a second profile, but not before the installation has finished", () =>
  withFakeWifi(async (gateway) => {
    gateway.know("IEEE", "password");
    gateway.put(CONFIG, imagerText("IEEE", `password: "${KEY}"`));
    rmSync(join(gateway.system.root, "var/lib/edso-card/installed"));
    await gateway.run();
    assert.match(gateway.text(CONFIG), KEY);

    gateway.put("var/lib/edso-card/installed", "");
    await gateway.run();
    assert.match(gateway.text(CONFIG), /^#[^\n]*\n$/);
    assert.equal(gateway.stored, ["IEEE: password"]);
  }));

for (const [kind, routers] of [
  ["corrected", "in the file"],
  ["outdated", "in the profile"],
])
  test(`a network-config that is ${kind} leaves the gateway connected`, () =>
    withFakeWifi(async (gateway) => {
      gateway.routers.set("Home", { password: routers });
      gateway.know("Home", "in the profile");
      gateway.put(CONFIG, imagerText("Home", "password: in the file"));
      await gateway.run();
      assert.equal([gateway.network, gateway.text(CONFIG).includes("in the file")], ["Home", false]);
    }));

// Imager 2.0.10 and later write each byte of a name that is not ASCII as an escape, which YAML takes for a character.
for (const [written, name] of [
  ["Stra\\xc3\\x9fe 7", "Straße 7"],
  ["Jo\\xe2\\x80\\x99s", "Jo’s"],
  ["Café ☕", "Café ☕"],
  ["Café", "Café"],
])
  test(`the network that network-config calls ${written} is joined`, () =>
    withFakeWifi(async (gateway) => {
      gateway.routers.set(name, { password: KEY });
      gateway.put(CONFIG, imagerText(written, `password: "${KEY}"`));
      await gateway.run();
      assert.equal([gateway.network, gateway.text(CONFIG).includes(KEY)], [name, false]);
    }));

test("a network that is added to network-config turns on the radio of a card that had none", () =>
  withFakeWifi(async (gateway) => {
    gateway.isRadioOn = false;
    gateway.routers.set("Home", { password: "a made-up phrase" });
    gateway.put(CONFIG, imagerText("Home", "password: a made-up phrase"));
    await gateway.run(10);
    assert.is(gateway.network, "Home");
  }));

test("a mistyped password for the present network leaves the old one in use, and status.txt says so", () =>
  withFakeWifi(async (gateway) => {
    gateway.routers.set("Home", { password: "the old password" });
    gateway.know("Home", "the old password");
    gateway.put(TOML, '[wifi]\nssid = "Home"\npassword = "a typing error"');
    await gateway.run();
    assert.is(gateway.network, "Home");
    assert.match(gateway.problems, /new settings for Wi-Fi "Home" do not work.*\n.*password is wrong/);

    // The password may have been meant for a router that is changed afterwards.
    gateway.routers.set("Home", { password: "a typing error" });
    await gateway.run();
    assert.equal([gateway.network, gateway.problems], ["Home", ""]);

    // A change in the web UI stores nothing if it fails, so it leaves no problem.
    assert.is(await gateway.join("Home", "another error"), "refused");
    assert.equal([gateway.network, gateway.problems], ["Home", ""]);
  }));

test("a password of digits stays text", () =>
  withFakeWifi(async (gateway) => {
    gateway.put(CONFIG, imagerText("2024", "password: 00123456789012345678"));
    await gateway.run();
    assert.equal(gateway.stored, ["2024: 00123456789012345678"]);
  }));

test.run();
