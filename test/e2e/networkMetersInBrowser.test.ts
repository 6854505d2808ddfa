/** A Shelly and a HomeWizard announce themselves by mDNS, are set up in Chromium, and are settled in blocks. */
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { loadConfig } from "../../agent/config/settings/load.ts";
import { de } from "../../agent/ui/texts/de.ts";
import { Screenshots, WHOLE_PAGE } from "../rigs/screenshots/screenshots.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { PHONE } from "../support/browser/pageFlaws.ts";
import { announceMeter, openPrivateNetwork } from "../support/devices/announcedMeters.ts";
import { startHttpMeter } from "../support/devices/httpMeters.ts";
import { waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { buildProgram, edso, PROGRAM } from "../support/processes/demoProcess.ts";
import { EdsoProcess, TRUSTED_CLOCK } from "../support/processes/edsoProcess.ts";
import { nextBlock } from "../support/processes/nextBlock.ts";
import { type SteppedClock, withSteppedDirectory } from "../support/processes/steppedClock.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const WHAT = "network meters in the browser";
const URL = "http://127.0.0.1:8080/";
const PASSWORD = "cellar door 7";
const SHELLY = { name: "shellyproem50-08f9e0", type: "shelly", txt: { gen: "2", app: "ProEM" } };
const NEIGHBOUR = { ...SHELLY, name: "<b>next door" };
const p1 = (isOn: boolean) => ({
  name: "p1meter-334455",
  type: "hwenergy",
  txt: { api_enabled: isOn ? "1" : "0", path: "/api/v1", product_type: "HWE-P1" },
});
const STREET = ["--street", "street", "--mode", "grid-tied"];
/** A file of hosts takes the place of libnss-mdns. It has only the Shelly's name. */
const WITH_HOSTS = 'mount --bind "$0" /etc/hosts && exec "$@"';

type Home = Awaited<ReturnType<typeof openHome>>;

if (!openPrivateNetwork()) leaveOut(WHAT, "no network namespace: run it as root, with iproute2 installed");
else if (hasPrograms(WHAT, "chromium"))
  test("the wizard finds a Shelly and a HomeWizard, and the blocks settle what they count", async () => {
    await buildProgram();
    await withSteppedDirectory(async (clock, root) => {
      const ends: (() => Promise<unknown>)[] = [];
      try {
        const home = await openHome(root, ends);
        const tab = await signIn(home, "en-GB", "Setup code", "Continue");
        await setUp(home, tab);
        await checkStored(home, tab);
        await settle(home, clock);
        await offerSecondChannel(home, tab);
        assert.equal([home.neighbour.requests.length, home.shots.flaws], [0, []]);
      } finally {
        for (const end of ends.toReversed()) await end();
      }
    });
  });

async function openHome(root: string, ends: (() => Promise<unknown>)[]) {
  const data = join(root, "data");
  const hosts = join(root, "hosts");
  const solar = { importWh: 12, exportWh: 3_400_000, powerW: -1_300 };
  const grid = { importWh: 5_000_000, exportWh: 2_000_000, powerW: 430 };
  const unused = { importWh: 0, exportWh: 0, powerW: 0 };
  const shelly = await startHttpMeter("shelly-pro-em", { secret: PASSWORD, channels: () => [solar, unused] });
  const homeWizard = await startHttpMeter("homewizard-p1", {
    serial: "E0044007382246019",
    channels: () => [grid],
  });
  const neighbour = await startHttpMeter("shelly-pro-em", { serial: "AABBCCDDEEFF" });
  const announced = new Map<object, () => Promise<void>>();
  ends.push(shelly.close, homeWizard.close, neighbour.close);
  ends.push(() => Promise.all([...announced.values()].map((end) => end())));
  const place: (...given: Parameters<typeof announceMeter>) => Promise<void> = async (
    mock,
    address,
    service,
  ) => {
    await announced.get(mock)?.();
    announced.set(mock, await announceMeter(mock, address, service));
    if (mock === shelly) await writeFile(hosts, `127.0.0.1 localhost\n${address} ${SHELLY.name}.local\n`);
  };
  homeWizard.fault = "api-disabled";
  await place(shelly, "10.99.0.21", SHELLY);
  await place(homeWizard, "10.99.0.22", p1(false));
  await place(neighbour, "10.99.0.23", NEIGHBOUR);
  await mkdir(data);
  const start = (...words: readonly string[]) => {
    const command = ["unshare", "--mount", "sh", "-c", WITH_HOSTS, hosts, process.execPath, PROGRAM];
    const running = new EdsoProcess([...words, "--data", data], { command, settings: TRUSTED_CLOCK });
    ends.push(() => running.stop());
    return running;
  };
  const page = start("page", "--port", "8080");
  const browser = await Chromium.start();
  ends.push(() => browser.close());
  await page.logged("page.listening");
  const pictures = process.env.EDSO_TEST_PICTURES;
  const shots = new Screenshots(pictures ?? root, () => pictures !== undefined);
  return { data, solar, grid, shelly, homeWizard, neighbour, place, start, page, browser, shots };
}

async function signIn({ browser, data }: Home, locale: string, label: string, next: string): Promise<Tab> {
  const tab = await browser.open(URL, PHONE, { locale });
  await tab.does(
    [label, JSON.parse((await edso("street", "code", "--data", data, "--json")).stdout).code],
    next,
  );
  await tab.waitsFor("/meters|clock|Zähler|Uhr/.test(document.querySelector('h1')?.innerText ?? '')");
  // If no time server has set this machine's clock, the test leaves it as it is.
  if (/clock|Uhr/.test(await tab.evaluate("document.querySelector('h1').innerText")))
    await tab.press(locale === "de-DE" ? de.clock.later : "Continue without it");
  return tab;
}

async function setUp(home: Home, tab: Tab): Promise<void> {
  const { shots, homeWizard, place } = home;
  const german = await signIn(home, "de-DE", de.code.label, de.next);
  const press = (label: string) => tab.page.getByRole("button", { name: label }).click();
  await tab.sees("<b>next door · 10.99.0.23");
  await tab.sees("Switch on Local API");
  await press(`Read this device: ${SHELLY.name}`);
  await tab.does(["Device password", "guess"], "Sign in to the device");
  await tab.sees("The device has refused this password.");
  await german.sees(de.meters.devices.states["wrong-password"]);
  await shots.take(tab, "devices-en", WHOLE_PAGE);
  await shots.take(german, "devices-de", WHOLE_PAGE);
  await tab.does(["Device password", PASSWORD], "Sign in to the device");
  await tab.sees("2 meters found");
  homeWizard.fault = null;
  await place(homeWizard, "10.99.0.22", p1(true));
  await press("p1meter-334455");
  for (const text of ["Direction OK: the meter shows generation.", "Channel 2", "430"]) await tab.sees(text);
  await german.sees("430");
  await shots.take(tab, "meters-en", WHOLE_PAGE);
  await shots.take(german, "meters-de", WHOLE_PAGE);
  await german.close();
  // The suggested roles are saved as they are.
  await tab.does(["Name of this home", "oak-1"], ["Main fuse", { option: "3 × 25 A" }], "Save and continue");
  await tab.sees("Join or create a street");
}

async function checkStored({ data, page }: Home, tab: Tab): Promise<void> {
  const { lines } = loadConfig(join(data, "edso.yaml"), {});
  assert.equal(
    lines.map(({ port, meters }) => [
      port,
      ...meters.map((one) => `${one.role} ${one.definition} ${one.unitId}`),
    ]),
    [
      ["http://10.99.0.22", "grid http-homewizard-p1 1"],
      [`http://${SHELLY.name}.local`, "generation http-shelly-em 1"],
    ],
  );
  assert.is((await stat(lines[1]?.keyFile ?? "")).mode & 0o777, 0o600);
  const shown = await tab.evaluate("document.documentElement.outerHTML + JSON.stringify(sessionStorage)");
  assert.not.match(shown + page.output + (await readFile(join(data, "edso.yaml"), "utf8")), PASSWORD);
}

async function settle({ data, solar, grid, shelly, place, start }: Home, clock: SteppedClock): Promise<void> {
  const files = ["--out", join(data, "genesis.cbor"), "--admin-keys", `${data}-admin`];
  const signed = await edso("admin", "genesis", join(data, "enrolment.cbor"), ...files, ...STREET);
  assert.is(signed.code, 0, signed.stderr);
  solar.powerW = grid.powerW = 0;
  await waitLongerForMeters(data);
  const gateways = [Object.assign(start("start", "--no-page"), { directory: data })];
  await nextBlock(clock, gateways);
  const before = { solar: { ...solar }, grid: { ...grid } };
  for (const [generatedWh, importWh, exportWh] of [
    [310, 0, 120],
    [45, 260, 0],
    [523, 17, 401],
  ] as const) {
    solar.exportWh += generatedWh;
    grid.importWh += importWh;
    grid.exportWh += exportWh;
    // The router gives the Shelly another address.
    if (importWh === 260) await place(shelly, "10.99.0.24", SHELLY);
    await nextBlock(clock, gateways);
  }
  const generatedWh = solar.exportWh - before.solar.exportWh;
  const netWh = grid.importWh - before.grid.importWh - (grid.exportWh - before.grid.exportWh);
  // If the gateway missed an interval at the change of address, this block settles that energy late.
  await nextBlock(clock, gateways);
  const { generated, lateGenerated, consumed, lateConsumed } = JSON.parse(
    (await edso("statement", "--data", data, "--json")).stdout,
  ).energyWh;
  const settled = [generated + lateGenerated, consumed + lateConsumed];
  assert.equal(settled, [generatedWh, generatedWh + netWh]);
}

/** The running gateway has the Shelly's password, so the page for a further meter does not ask for it. */
async function offerSecondChannel({ shots }: Home, tab: Tab): Promise<void> {
  await tab.go(`${URL}#/meters`);
  await tab.sees(`${SHELLY.name}.local`);
  await tab.press("Add a meter");
  await tab.sees("Devices on the network (3)");
  await tab.press("Scan for meters");
  await tab.sees(`Channel 2 · ${SHELLY.name}.local`);
  await tab.sees("Devices on the network (1)");
  assert.not.match(await tab.evaluate("document.body.innerText"), /Channel 1|Device password/);
  await shots.take(tab, "add-en", WHOLE_PAGE);
}

test.run();
