/**
 * `npm run rig -- pi-os` follows docs/guides/install.md in an emulated arm64 guest that resembles Raspberry Pi
 * OS Lite. docs/contributing/rigs.md lists the checks. The exit code is 0 only if every check passed.
 */
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { buildDeb } from "../../../deploy/deb/buildDeb.ts";
import { Chromium } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { startHouseholdLine } from "../../support/devices/householdLine.ts";
import type { BootFiles } from "../emulated/bootFiles.ts";
import { Card } from "../emulated/card.ts";
import { Home } from "../emulated/home.ts";
import { HostHome } from "../emulated/hostHome.ts";
import { whyNot } from "../emulated/machine.ts";
import { enterNamespace, isInNamespace, Network, portOf } from "../emulated/network.ts";
import { Notes } from "../emulated/notes.ts";
import { endOnSignal } from "../emulated/ownProcesses.ts";
import { createSshKey } from "../emulated/shell.ts";
import { leftOut, parseFlags, runRig, type Totals } from "../rig.ts";
import { rollsBack, updates } from "./browserUpdates.ts";
import * as start from "./firstStart.ts";
import { guestDisk } from "./guestDisk.ts";
import { HOST_NAME, SUDO_WITH_PASSWORD } from "./guestSystem.ts";
import * as laptop from "./laptop.ts";
import { takesPhonesTime } from "./phonesTime.ts";
import { answersByName, joinStreet, type Scene, STEP_LIMIT_MS, settles } from "./route.ts";
import * as system from "./systemChecks.ts";

type Options = {
  readonly cut: boolean;
  readonly upgrade: boolean;
  readonly keep?: string;
  readonly cache: string;
  readonly mirror: string;
};

const USAGE = `npm run rig -- pi-os
  --cut          cuts the power twice during the first start, and leaves out the updates
  --upgrade      also upgrades from a signed APT repository, and purges the package
  --keep DIR     a new folder for the SD card, the console and the neighbour's log
  --cache DIR    of the guest's disk; default ~/.cache/edso/image
  --mirror URL   of Debian, if the base system is not in the cache`;
const FLAGS = {
  cut: { type: "boolean", default: false },
  upgrade: { type: "boolean", default: false },
  keep: { type: "string" },
  cache: { type: "string", default: join(homedir(), ".cache/edso/image") },
  mirror: { type: "string", default: "http://deb.debian.org" },
} as const;
/** The roof produces more than the home uses, so that the neighbour buys energy. */
const POWER = { solarW: 3_000, homeW: 430 };

const read = (args: readonly string[]): Options => parseFlags({ args: [...args], options: FLAGS }).values;
process.exitCode = await runRig({ name: "pi-os", usage: USAGE, read, run });

async function run(options: Options): Promise<Totals | number> {
  const lack = whyNot();
  if (lack !== null) return leftOut("the package in an arm64 guest", lack);
  if (!isInNamespace()) return prepare(options);
  endOnSignal();
  const network = await Network.start(1);
  const notes = new Notes((line) => console.log(line));
  notes.begin("pi-os");
  const browser = await Chromium.start("en-GB", { [`${HOST_NAME}.local`]: portOf(0).address });
  const scene = await sceneIn(process.env.EDSO_RIG_DIRECTORY ?? "", notes, browser);
  try {
    if (await followGuide(scene, options)) await checkSystem(scene, options);
  } finally {
    await browser.close();
    await scene.home.end();
    await scene.neighbour.end();
    await network.stop();
  }
  return notes.totals;
}

/** Builds the guest and the packages while they can still be fetched, and then runs the rest in a private network. */
async function prepare({ cut, upgrade, keep, cache, mirror }: Options): Promise<number> {
  const directory = keep === undefined ? await mkdtemp(join(tmpdir(), "edso-pi-os-")) : resolve(keep);
  await mkdir(directory, { recursive: true });
  try {
    const common = { architecture: "arm64", epochSeconds: Math.floor(Date.now() / 1000) } as const;
    await writeFile(
      join(directory, "boot.json"),
      JSON.stringify(await guestDisk({ ...common, cache, mirror })),
    );
    await laptop.buildPackage(directory);
    if (!cut) await laptop.signUpdates(directory);
    const later = { out: join(directory, system.REPOSITORY), version: system.LATER_VERSION };
    if (upgrade) await buildDeb({ ...common, ...later, compression: "gzip" });
    return await enterNamespace({ EDSO_RIG_DIRECTORY: directory });
  } finally {
    if (keep === undefined) await rm(directory, { recursive: true, force: true });
  }
}

async function sceneIn(directory: string, notes: Notes, browser: Chromium): Promise<Scene> {
  const boot: BootFiles = JSON.parse(await readFile(join(directory, "boot.json"), "utf8"));
  const key = await createSshKey(directory);
  const card = await Card.flash(boot.disk, directory, HOST_NAME);
  const label = await laptop.prepare(directory, card, key);
  const line = await startHouseholdLine(POWER, 1);
  const monitorSocket = join(directory, "monitor");
  const home = new Home({
    name: HOST_NAME,
    number: 0,
    card,
    boot,
    key,
    meters: async () => line,
    monitorSocket,
    shellPrelude: SUDO_WITH_PASSWORD,
  });
  const neighbour = await HostHome.setUp("oak-2", 0, directory);
  const phone = await browser.open("about:blank", PHONE);
  // An update's trial may last 25 minutes.
  phone.page.setDefaultTimeout(3 * STEP_LIMIT_MS);
  return { home, line, neighbour, notes, directory, label, phone };
}

/** Follows the route on which nobody logs in. Returns true if the street has settled. */
async function followGuide(scene: Scene, { cut }: Options): Promise<boolean> {
  const { notes } = scene;
  const startedMs = performance.now();
  const step = async (name: string, act: (scene: Scene) => Promise<unknown>) => {
    const result = await notes.test(name, () => act(scene));
    notes.say(`${Math.round((performance.now() - startedMs) / 1000)} s after power-on`);
    return result !== null;
  };
  await start.powerOn(scene);
  if (cut) {
    await step("the power fails while cloud-init runs", start.cutsCloudInit);
    await step("the power fails while edso is being installed", start.cutsInstallation);
  }
  if (!(await step("the gateway installs edso, and shows the wizard", start.installs))) return false;
  await step("Avahi announces the name and the web UI", answersByName);
  if (!(await step("the label opens the wizard, which joins the street", joinStreet))) return false;
  if (!(await step("the agent has started by itself, and the street settles", settles))) return false;
  await step("status.txt names the missing internet connection", start.namesMissingInternet);
  if (cut) return true;
  await step("a signed update is installed from the browser", updates);
  await step("an update whose web UI crashes is rolled back", rollsBack);
  return true;
}

async function checkSystem(scene: Scene, { cut, upgrade }: Options): Promise<void> {
  const test = (name: string, check: (scene: Scene) => Promise<void>) =>
    scene.notes.test(name, () => check(scene));
  await test("Imager's settings apply, and the updates are on", system.keepsSettings);
  if (cut) return;
  await test("the time comes from the router, and edso recognises it", system.usesRoutersTime);
  await test("the watchdog and the restart after a panic are configured", system.restartsWhenHung);
  await test("a HAT is enabled and disabled on the FAT partition", system.togglesHat);
  if (upgrade)
    await test("apt upgrades edso from a signed repository, and the street settles again", system.upgrades);
  // This disturbs the agent's clock, so it follows everything that needs the street.
  await test("a phone sets the clock, unless a time server has set it", takesPhonesTime);
  if (upgrade) await test("a purge leaves nothing behind", system.purges);
  await test("the agent's log survives a power cut", system.keepsJournal);
}
