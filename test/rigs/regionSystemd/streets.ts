/** Founds the two streets in the setup wizard, by docs/guides/create-a-street.md. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { eastronSdm630 } from "../../../drivers/definitions/eastronSdm630.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { eventually } from "../../support/base/until.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { saveAdminKey } from "../../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../../support/browser/spareKey.ts";
import { startLineOverTcp } from "../../support/devices/lineOverTcp.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { guideReader } from "../../support/guides/guideReader.ts";
import { PASSWORD } from "../../support/web/accessWorld.ts";
import { shortenIntervals } from "../shortenIntervals.ts";
import type { Container } from "../systemd/container.ts";
import { KEY_PASSPHRASE } from "../systemd/gateway.ts";
import { FILES, HOMES, type Network, RIG_ADDRESS } from "./network.ts";

/** The gateway that founded a street, with its administrator's phone. The key file is only in `downloads`. */
export type Street = {
  readonly name: string;
  readonly gateway: Container;
  readonly phone: Tab;
  readonly downloads: string;
  readonly keyFile: string;
};

/** What the streets need from the rig. `stops` collects the functions that stop the simulated meters. */
export type Setting = {
  readonly network: Network;
  readonly browser: Chromium;
  readonly intervalSeconds: number;
  readonly stops: (() => Promise<void>)[];
};

type Installed = { readonly name: string; readonly gateway: Container };
type Home = { readonly gateway: Container; readonly phone: Tab; readonly code: string };

export const AS_EDSO = "cd / && runuser -u edso -- edso";
export const WAIT = { limitMs: 600_000, everyMs: 5_000 };
/** Each home of oak-road feeds in 3 kW, and each of the seven households of elm-close draws 2 kW. */
const WATTS = { solar: -4_000, oak: 1_000, elm: 2_000 };
const FLATS = [2, 3, 4, 5, 6, 7];
const does = guideReader("guides/create-a-street.md");
let lastSerial = 21_050_000;

/** A street of five gateways on one network. */
export async function foundOakRoad(setting: Setting): Promise<Street> {
  const names = HOMES.filter((name) => name.startsWith("oak"));
  // An installation blocks this process, and with it the simulated meters, so all end before the first scan.
  const installed = await Promise.all(names.map((name) => install(setting, name)));
  const [founder, ...others] = await Promise.all(
    installed.map((one) => setUpHome(setting, one, [WATTS.solar, WATTS.oak])),
  );
  assert.ok(founder);
  for (const { phone } of others) {
    await does(phone, "Join a street on this network");
    await phone.sees("This home’s setup code");
    await phone.close();
  }
  const { phone } = founder;
  await does(phone, "Create a street", "Yes, grid-connected", ["Name of the street", "Oak Road"], "Continue");
  for (const [at, { code }] of others.entries()) {
    await phone.fill(`Setup code of ${names[at + 1]}`, code);
    await phone.type("Enter");
    await phone.sees(`Continue with ${at + 2} homes`);
  }
  await does(phone, "Continue with 5 homes");
  return create(setting, "oak-road", founder);
}

/** A street of one gateway, which also reads the meters of six flats. */
export async function foundElmClose(setting: Setting): Promise<Street> {
  const home = await setUpHome(setting, await install(setting, "elm-1"), [WATTS.elm]);
  const { gateway, phone } = home;
  await does(
    phone,
    "Create a street",
    "Yes, grid-connected",
    ["Name of the street", "Elm Close"],
    "Continue",
  );
  await does(phone, "Continue and invite later");
  await phone.press("One joint connection");
  const street = await create(setting, "elm-close", home);
  // A short interval leaves only 2 seconds to read a bus, so each flat has its own.
  const ports = await Promise.all(FLATS.map(() => startMeters(setting, [WATTS.elm])));
  const lines = FLATS.map((flat, at) => `\\n  - { name: bus-${flat}, port: "${ports[at]}", meters: [] }`);
  const rows = FLATS.map((flat) => `Flat ${flat};SDM630;bus-${flat};1`);
  writeFileSync(gateway.path("var/lib/edso/flats.csv"), ["name;meter;line;unit", ...rows].join("\n"));
  writeFileSync(gateway.path("var/lib/edso/admin.key"), readFileSync(street.keyFile));
  await gateway.sh(`systemctl stop edso
    sed -i 's|^lines:$|&${lines.join("")}|' /var/lib/edso/edso.yaml
    echo ${KEY_PASSPHRASE} | (${AS_EDSO} site import /var/lib/edso/flats.csv --admin-key /var/lib/edso/admin.key --yes)
    systemctl start edso`);
  return street;
}

async function install(setting: Setting, name: string): Promise<Installed> {
  const gateway = await setting.network.add(name, FILES.smallSystem, [FILES.gateway]);
  await gateway.sh(`dpkg --unpack /root/${FILES.gateway}`);
  shortenIntervals(gateway.path("usr/lib/edso/edso.js"), setting.intervalSeconds);
  await gateway.sh("dpkg --configure edso");
  return { name, gateway };
}

async function setUpHome(
  setting: Setting,
  { name, gateway }: Installed,
  watts: readonly number[],
): Promise<Home> {
  const { code } = JSON.parse(await gateway.sh(`${AS_EDSO} street code --json`));
  const phone = await setting.browser.open(`http://${name}.local/`, PHONE, { timezoneId: "Europe/Berlin" });
  phone.page.setDefaultTimeout(WAIT.limitMs / 2);
  await does(phone, ["Setup code", code], "Continue");
  await phone.fill("Network meter address", await startMeters(setting, watts));
  await does(phone, "Scan this address");
  for (const [at, power] of watts.entries())
    await phone.choose("What does this meter measure?", power < 0 ? "Generation" : "Home consumption", at);
  await does(
    phone,
    ["Name of this home", name],
    ["Main fuse rating", { option: "3 × 25 A" }],
    "Save and continue",
  );
  await phone.sees("Join or create a street");
  return { gateway, phone, code };
}

/** Sets the first prices, saves the admin key, and opens the dashboard with a new password. */
async function create({ network }: Setting, name: string, { gateway, phone }: Home): Promise<Street> {
  await does(
    phone,
    ["Supplier’s price", "0.32"],
    ["Feed-in tariff", "0.08"],
    "Not registered yet",
    "Continue",
  );
  await does(
    phone,
    ["Passphrase", KEY_PASSPHRASE],
    ["Confirm passphrase", KEY_PASSPHRASE],
    "Create the street",
  );
  await keepSpareWords(phone);
  await phone.sees("Save the admin key now");
  await eventually("the agent runs", async () => (await gateway.sh("systemctl is-active edso")) !== "", WAIT);
  const downloads = join(network.work, `${name}-phone`);
  mkdirSync(downloads, { recursive: true });
  const keyFile = await saveAdminKey(phone, downloads);
  await does(phone, "Open dashboard");
  await phone.does(
    ["Password", PASSWORD],
    ["Confirm password", PASSWORD],
    "Set password",
    "I have kept the code",
  );
  return { name, gateway, phone, downloads, keyFile };
}

/** Starts a bus with one meter for each power, from unit id 1, and returns its network address. */
async function startMeters({ stops }: Setting, watts: readonly number[]): Promise<string> {
  const line = await startSimulatedLine({
    settings: SETTINGS,
    thinkTimeMs: 0,
    hasWireTime: false,
    nowMs: systemNowMs,
    startedAtMs: systemNowMs(),
    startMinute: 0,
    timeLapse: 1,
    meters: watts.map((power, at) => ({
      definition: eastronSdm630,
      unitId: at + 1,
      serial: ++lastSerial,
      curve: constantCurve(power),
      initial: power < 0 ? { importWh: 0n, exportWh: 5_000_000n } : { importWh: 7_000_000n, exportWh: 0n },
    })),
  });
  const server = await startLineOverTcp(line.path, RIG_ADDRESS);
  stops.push(() => server.stop().then(() => line.stop()));
  return server.path;
}
