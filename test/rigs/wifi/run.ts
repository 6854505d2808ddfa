/**
 * `npm run rig -- wifi` repairs a gateway's Wi-Fi with a phone, while the gateway meters. The package's units, Debian
 * 13's NetworkManager, wpa_supplicant and hostapd run on the simulated radios of mac80211_hwsim.
 */
import * as assert from "uvu/assert";
import { HOTSPOT_ADDRESS, hotspotLine } from "../../../agent/core/installation/wifi.ts";
import { newHotspot } from "../../../deploy/wifi/newHotspot.ts";
import { eventually } from "../../support/base/until.ts";
import { gapsOf, type Held, heldIn, lostSince } from "../emulated/ledgerReadings.ts";
import { householdMeter, leadToGuest, startMeters } from "../emulated/meterLine.ts";
import type { Notes } from "../emulated/notes.ts";
import { packageRig, type Workbench } from "../emulated/packageRig.ts";
import { runRig } from "../rig.ts";
import { buildGuest } from "./guest.ts";
import { WIFI_SYSTEM } from "./guestParts.ts";
import { addressAt, Home, type Router } from "./home.ts";

const METER = householdMeter(1);
const HOTSPOT = newHotspot("oak-1");
const FIRST: Router = { number: 1, name: "Oak Road", password: "the first router" };
const SECOND: Router = { number: 1, name: "Café; 2", password: " a\\b #second", isWpa3: true };
const OTHER: Router = { number: 2, name: "Garden", password: "the other router" };
const FILES = {
  "var/lib/edso-wifi/hotspot": `${hotspotLine(HOTSPOT)}\n`,
  "etc/NetworkManager/system-connections/imager.nmconnection": `[connection]\nid=imager\ntype=wifi\n[wifi]\nssid=${FIRST.name}\n[wifi-security]\nkey-mgmt=wpa-psk\npsk=a typing error\n`,
};
const AS_EDSO = "EDSO_CLOCK_TRUST=assume runuser -u edso -- edso";
const DATA = "--data /var/lib/edso";
/** A real street has 900. */
const INTERVAL_SECONDS = 30;
/** @source NetworkManager 1.52, nm-dbus-interface.h, NM_DEVICE_STATE_ACTIVATED */
const ACTIVATED = 100;
const POLLING = { limitMs: 240_000, everyMs: 5_000 };

/** The setup code on the handover sheet. */
let code = "";

process.exitCode = await runRig(
  packageRig({ name: "wifi", architecture: "amd64", part: WIFI_SYSTEM, check }),
);

async function check(workbench: Workbench, notes: Notes): Promise<void> {
  const switchOn = await buildGuest(workbench, FILES);
  const line = await leadToGuest(await startMeters([METER]));
  let home = new Home(switchOn(line.port));
  let before: Held;

  const steps: Readonly<Record<string, () => Promise<unknown>>> = {
    "the gateway meters without a network": () => startMetering(home),
    "a wrong password is named in status.txt, and corrected in the gateway's own network": () =>
      wrongPassword(home),
    "a change with a wrong password returns to the old network, and names its cause": () =>
      failedChange(home),
    "a new router with another name and only WPA3 is chosen in the gateway's own network": () =>
      newRouter(home),
    "every interval has a reading": async () => {
      before = await withoutGaps(home, notes);
    },
    "after a power cut during a change, the gateway is in its old network, with all readings": async () => {
      await beginSlowChange(home);
      await home.guest.cut();
      home = new Home(switchOn(line.port));
      await afterPowerCut(home, before);
    },
    "a network without DHCP is named as the cause": () => withoutAddress(home),
    "a router that was off is joined again, although the gateway's own network had opened": () =>
      routerOff(home),
    "a network in edso.toml is joined, and erased from the card": () => fromCard(home),
  };

  try {
    for (const [name, step] of Object.entries(steps))
      if ((await notes.test(name, async () => (await step()) ?? true)) === null)
        return notes.say(await home.guest.run("journalctl -n 60 --no-hostname -u NetworkManager -u 'edso*'"));
  } finally {
    await home.guest.cut();
    await line.stop();
  }
}

async function startMetering({ guest }: Home): Promise<void> {
  const { role, definition, unitId, serial } = METER;
  const terms = `--street oak-road --alone --mode grid-tied --interval-seconds ${INTERVAL_SECONDS}`;
  await guest.run(`udevadm settle; cd /var/lib/edso
${AS_EDSO} init --name oak-1 ${DATA} --line /dev/ttyS1 --meter ${role}:${definition}:${unitId}:${serial}
echo seven quiet lanterns over water | ${AS_EDSO} street create ${terms} --admin-key /tmp/admin.sealed ${DATA}
systemctl start edso.service`);
  code = await guest.run("cat /var/lib/edso/claim-code");
}

async function wrongPassword(home: Home): Promise<void> {
  await home.startRouter(FIRST);
  await home.waitMinutes();
  assert.match(await home.status(), /Wi-Fi "Oak Road"\s+.*password is wrong\s+.*edso-oak-1/);

  await home.visit(HOTSPOT, HOTSPOT_ADDRESS, code);
  // A phone tests for internet access with a name and a request of this kind.
  assert.match(
    await home.onPhone(`busybox nslookup -type=a portal.test ${HOTSPOT_ADDRESS}`),
    /portal.test\s+Address: 10.42.0.1/,
  );
  const probe = `curl --silent --write-out '%{redirect_url}' -H 'host: portal.test' http://${HOTSPOT_ADDRESS}/`;
  assert.is(await home.onPhone(probe), "http://10.42.0.1/#/wifi");

  assert.not.match(await home.guest.run("journalctl -u edso -o cat"), /notice.ended.*NETWORK_DOWN/);

  // The next check must not close the network while the household types.
  await home.check();
  const { state } = await home.ask("wifi");
  assert.equal([state.isHotspotOpen, state.networks.map(({ name }) => name)], [true, [FIRST.name]]);

  await home.choose(FIRST);
  await isShownAt(home, FIRST, "joined");
  assert.not.match(await home.guest.run("cat /etc/NetworkManager/system-connections/*"), "typing error");
}

async function failedChange(home: Home): Promise<void> {
  await home.startRouter({ ...OTHER, lacksDhcp: true });
  await home.choose({ ...OTHER, password: "a typing error" });
  await isShownAt(home, FIRST, "refused");
}

async function newRouter(home: Home): Promise<void> {
  await loseRouter(home, () => home.startRouter(SECOND));
  assert.equal((await home.state()).failure, { name: FIRST.name, cause: "not-found" });

  await home.visit(HOTSPOT, HOTSPOT_ADDRESS, code);
  await home.choose(SECOND);
  await isShownAt(home, SECOND, "joined");
}

async function withoutAddress(home: Home): Promise<void> {
  await home.choose(OTHER);
  await isShownAt(home, SECOND, "no-address");
}

async function routerOff(home: Home): Promise<void> {
  await loseRouter(home, () => home.stop("router1"));
  await home.startRouter(SECOND);
  await home.check();
  assert.is((await home.state()).joined, SECOND.name);
}

async function withoutGaps(home: Home, notes: Notes): Promise<Held> {
  const held = await ledgerOf(home);
  const [, member = ""] = [...held.readings][0]?.split(" ") ?? [];
  const newest = Math.max(...[...held.readings].map((reading) => Number.parseInt(reading, 10)));
  notes.figure("readings", held.readings.size);

  assert.equal(gapsOf(held, member), []);
  assert.ok(newest >= Date.now() / 1_000 / INTERVAL_SECONDS - 4, `the last reading is of interval ${newest}`);
  assert.is(await home.guest.run("systemctl show --value --property=NRestarts edso.service"), "0");
  return held;
}

/** The other router admits the gateway, but gives it no address. */
async function beginSlowChange(home: Home): Promise<void> {
  await home.choose(OTHER);
  const isTrying = async () => (await home.guest.run("iw dev wlan0 link")).includes(OTHER.name);
  await eventually("the trial", isTrying, { ...POLLING, everyMs: 1_000 });
  await home.guest.run("sync");
}

async function afterPowerCut(home: Home, before: Held): Promise<void> {
  await home.startRouter({ ...OTHER, lacksDhcp: true });
  await home.startRouter(SECOND);
  await home.check();
  await home.visit(SECOND, addressAt(SECOND), code);
  assert.is((await home.ask("wifi")).state.joined, SECOND.name);
  assert.equal(lostSince(before, await ledgerOf(home)), []);
}

/** Removing the report stands for a start. */
async function fromCard(home: Home): Promise<void> {
  await home.startRouter(OTHER);
  await home.guest.run(`sed -i -e 's/ssid = ""/ssid = "${OTHER.name}"/' -e 's/password = ""/password = "${OTHER.password}"/' /boot/firmware/edso.toml
rm -f /run/edso-wifi/card.json /run/edso-wifi/idle`);
  await home.check();
  await isShownAt(home, OTHER, "joined");
  assert.match(await home.status(), /Address +192.168.2.50.*Applied.*Wi-Fi "Garden"/s);
  assert.not.match(await home.guest.run("cat /boot/firmware/*"), OTHER.password);
}

/** Takes the router away, and waits until the gateway's own network has opened. */
async function loseRouter(home: Home, takeAway: () => Promise<void>): Promise<void> {
  await takeAway();

  // The check asks NetworkManager, which can drop the address some seconds before it ends the connection.
  const deviceState = () => home.guest.run("nmcli --get-values GENERAL.STATE device show wlan0");
  const isLost = async () => Number.parseInt(await deviceState(), 10) < ACTIVATED;
  await eventually("the loss of the network", isLost, { ...POLLING, everyMs: 2_000 });

  await home.waitMinutes();
  assert.ok((await home.state()).isHotspotOpen, "the hotspot has not opened");
}

/** Checks that a phone in a router's network reaches the gateway, and sees the outcome of the change. */
async function isShownAt(home: Home, router: Router, outcome: string): Promise<void> {
  assert.is(await home.outcome(), outcome);
  await home.visit(router, addressAt(router), code);
  const { state } = await home.ask("wifi");
  assert.equal([state.joined, state.change.outcome], [router.name, outcome]);
}

async function ledgerOf({ guest }: Home): Promise<Held> {
  return heldIn(
    await guest.run(`systemctl start edso.service; cd /; ${AS_EDSO} ledger export ${DATA} 2>/dev/null`),
  );
}
