/** A gateway without an address has a problem, and status.txt names its cause. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  type NetworkFacts,
  networkFacts,
  type WifiFacts,
} from "../../../../deploy/firstBoot/networkFacts.ts";
import { networkProblems } from "../../../../deploy/firstBoot/networkProblems.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const OFFLINE: NetworkFacts = { addresses: [], hasCable: false, wifi: null };
const WPA2 = "[WPA2-PSK-CCMP][ESS]";

/** In the form of wpa_supplicant's `SCAN_RESULTS`, which escapes quotes and every byte outside ASCII. */
function scanning(state: string, ...networks: readonly (readonly [string, string])[]): WifiFacts {
  const rows = networks.map(([flags, name]) => `02:00:00:00:01:00\t2412\t-30\t${flags}\t${name}\n`);
  const scanResults = `bssid / frequency / signal level / flags / ssid\n${rows.join("")}`;
  const supplicant = { status: `wpa_state=${state}\naddress=02:00:00:00:00:00\n`, scanResults };
  return { ssid: 'Café "1"', hasAdapter: true, hasAddress: false, supplicant };
}
const OWN = String.raw`Caf\xc3\xa9 \"1\"`;

const CAUSES: readonly (readonly [string, Partial<NetworkFacts>])[] = [
  ["no network cable is connected", {}],
  ["no router has assigned an address", { hasCable: true }],
  ["no Wi-Fi adapter was found", { wifi: { ...scanning("SCANNING"), hasAdapter: false, supplicant: null } }],
  ["the Wi-Fi service does not respond", { wifi: { ...scanning("SCANNING"), supplicant: null } }],
  ["the network was not found", { wifi: scanning("SCANNING", [WPA2, "Next door"], [WPA2, `${OWN} guests`]) }],
  ["refused the gateway's key", { wifi: scanning("SCANNING", ["[WPA2-PSK+SAE-CCMP][ESS]", OWN]) }],
  ["does not accept WPA2", { wifi: scanning("SCANNING", ["[WPA2-SAE-CCMP][ESS]", OWN], [WPA2, "Other"]) }],
  ["in range and open", { wifi: scanning("SCANNING", ["[ESS]", OWN]) }],
  ["has joined the network, but was not assigned", { wifi: scanning("COMPLETED", [WPA2, OWN]) }],
];

const test = suite("problems of the network");

for (const [cause, facts] of CAUSES)
  test(`reports: ${cause}`, () => {
    const problems = networkProblems({ ...OFFLINE, ...facts }, false);
    assert.is(problems.length, 1);
    assert.match(problems[0]?.why ?? "", cause);
  });

test("with a working cable, failed Wi-Fi is a problem only while edso.toml asks for Wi-Fi", () => {
  const wired = { addresses: ["192.0.2.7"], hasCable: true, wifi: scanning("SCANNING") };
  assert.equal([networkProblems(wired, true).length, networkProblems(wired, false).length], [1, 0]);
  assert.equal(networkProblems({ ...wired, wifi: { ...wired.wifi, hasAddress: true } }, true), []);
});

test("reads the cable, the adapter and the stored network's name from the system", () =>
  withTemporaryDirectory(async (root) => {
    const write = (path: string, text: string) => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    };
    write("sys/class/net/end0/operstate", "down\n");
    write("sys/class/net/wlan0/operstate", "up\n");
    assert.equal(networkFacts(root), OFFLINE);
    write("sys/class/net/end0/operstate", "up\n");
    write("etc/wpa_supplicant/wpa_supplicant-wlan0.conf", "network={\n\tssid=486f6d65\n}\n");
    const wifi = { ssid: "Home", hasAdapter: true, hasAddress: false, supplicant: null };
    assert.equal(networkFacts(root), { addresses: [], hasCable: true, wifi });
  }));

test.run();
