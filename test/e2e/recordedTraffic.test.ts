/**
 * Records every packet while two real gateways are founded, used, billed, backed up and restored in Chromium, and
 * searches the recording for what a listener on the homes' network must not learn.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { encode } from "cborg";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { loadKeys } from "../../agent/adapters/signer/keyFiles.ts";
import { storedBackupCode } from "../../agent/app/backup/backupCodeFile.ts";
import { storedClaimCode } from "../../agent/config/stored/claimCodeFile.ts";
import { OwnerFiles } from "../../agent/config/stored/ownerFiles.ts";
import { showShortCode } from "../../agent/core/membership/shortCode.ts";
import { en as backup } from "../../agent/ui/backup/texts/en.ts";
import { VIENNA } from "../support/accounts/billedStreet.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { OWN_IBAN } from "../support/browser/month/bankFile.ts";
import { MONTH, PASSPHRASE, PASSWORD, setPassword } from "../support/browser/month/gateways.ts";
import { DESK } from "../support/browser/pageFlaws.ts";
import { saveAdminKey } from "../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../support/browser/spareKey.ts";
import { openPrivateNetwork } from "../support/devices/announcedMeters.ts";
import { SteppedMeters, waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { kindsIn, PYTHON, recordTraffic } from "../support/network/recordTraffic.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import {
  EdsoProcess,
  type GatewayProcess,
  startGateway,
  TRUSTED_CLOCK,
} from "../support/processes/edsoProcess.ts";
import { agentAt, nextBlock } from "../support/processes/nextBlock.ts";
import { type SteppedClock, withSteppedClock } from "../support/processes/steppedClock.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { initGateway } from "../support/web/foundingStreet.ts";

const WHAT = "a recording of a street's traffic";
const ADDRESS = "10.99.0.1";
/** The street's first interval is the month's last. */
const START_MS = VIENNA.instantOf(`${MONTH.to} 00:00`) - 29 * 60_000;
const STREET = "Quittenallee";
const MEMBER = { name: "Wilhelmine Zwiebelberger", iban: "NL91ABNA0417164300" };
const ISSUER = "Ottokar Pfefferkorn";
const PLANS = [
  { name: "pfefferkorn", serial: 48_151_623, importWh: 7_654_125, pagePort: 8001, agentPort: 4001 },
  { name: "zwiebelberger", serial: 31_415_926, importWh: 9_182_375, pagePort: 8002, agentPort: 4002 },
] as const;
const USED_WH = 1_250;
const MDNS = "17 5353 5353";

type Home = Awaited<ReturnType<typeof newHome>>;
type World = {
  readonly root: string;
  readonly clock: SteppedClock;
  readonly browser: Chromium;
  readonly homes: readonly [founder: Home, neighbour: Home];
  /** The secrets that arise during the journey join these values. */
  readonly planted: ReturnType<typeof plantedValues>;
};

if (!openPrivateNetwork()) leaveOut(WHAT, "no network namespace: run it as root, with iproute2 installed");
else if (hasPrograms(WHAT, "chromium", PYTHON))
  test("a listener learns no name, IBAN, reading, session or key", () =>
    withWorld(async (world) => {
      const { planted } = world;
      const recording = await recordTraffic(async () => {
        const tab = await found(world);
        await use(world, tab);
        await bill(world, tab);
        await restore(world, await backUp(world, tab));
      });

      // Each kind of traffic is in the recording.
      const all = [...recording.values()];
      assert.ok(all.some((flow) => flow.includes("POST /street/v1/genesis")));
      assert.ok(recording.get(MDNS)?.includes("_edso"));
      for (const port of [8001, 8002, "400[12]"])
        assert.ok(
          [...recording.keys()].some((flow) => new RegExp(`^tcp ${port} `).test(flow)),
          `port ${port}`,
        );

      assert.equal(kindsIn(all, planted), []);
      console.log(`searched ${Buffer.concat(all).length} bytes in ${all.length} flows`);

      // The same search finds them on localhost, where the web UI uses plain HTTP. It encrypts only passwords and codes there.
      const plain = await recordTraffic(() => useOnLocalhost(world));
      const kinds = ["gateway name", "name", "IBAN", "meter", "reading", "session", "key"];
      assert.equal(
        kindsIn([...plain.values()], planted).filter((kind) => kind !== "code"),
        kinds,
      );
    }));

test.run();

function plantedValues() {
  const readings = [PLANS[0].importWh, PLANS[1].importWh, PLANS[1].importWh + USED_WH];
  return {
    "gateway name": PLANS.map(({ name }) => name),
    name: [STREET, STREET.toLowerCase(), MEMBER.name, ISSUER],
    IBAN: [MEMBER.iban, OWN_IBAN],
    meter: PLANS.map(({ serial }) => `${serial}`),
    reading: readings.flatMap((wh) => [`${wh}`, `${wh / 1_000}`, encode(wh)]),
    session: [] as string[],
    key: [] as (string | Uint8Array)[],
    code: [PASSWORD, PASSPHRASE],
  };
}

async function withWorld(act: (world: World) => Promise<void>): Promise<void> {
  await buildProgram();
  const inDirectory = (clock: SteppedClock) =>
    withTemporaryDirectory(async (root) => {
      const homes = [await newHome(root, PLANS[0]), await newHome(root, PLANS[1])] as const;
      const browser = await Chromium.start("en-GB", { [ADDRESS]: ADDRESS });
      try {
        await act({ root, clock, browser, homes, planted: plantedValues() });
      } finally {
        await browser.close();
        for (const home of homes) await home.stop().then(() => home.meters.line.stop());
      }
    });
  await withSteppedClock(inDirectory, START_MS);
}

async function newHome(
  root: string,
  { name, serial, importWh, pagePort, agentPort }: (typeof PLANS)[number],
) {
  const meters = await SteppedMeters.start([{ unitId: 1, serial, importWh }]);
  const line = meters.line.path;
  const directory = await initGateway(root, name, {
    port: agentPort,
    line,
    meters: [`consumption:eastron-sdm120:1:${serial}`],
  });
  await waitLongerForMeters(directory);

  const running: EdsoProcess[] = [];
  return {
    meters,
    directory,
    url: `https://${ADDRESS}:${pagePort}`,
    async startPage() {
      const words = ["page", "--port", `${pagePort}`, "--line", line, "--data", directory];
      running.push(new EdsoProcess(words, { settings: TRUSTED_CLOCK }));
      await running.at(-1)!.logged("page.listening");
    },
    startAgent: () => void running.push(startGateway(directory, { EDSO_PAGE_PORT: "0" })),
    agent: () => running.at(-1) as GatewayProcess,
    stop: () => Promise.all(running.splice(0).map((one) => one.stop())),
  };
}

/** Starts a web UI, and scans the QR code on its label. */
async function openWizard(world: World, home: Home): Promise<Tab> {
  await home.startPage();
  const tab = await world.browser.open("about:blank", DESK, { timezoneId: VIENNA.zone });
  await tab.page.goto(`${home.url.replace("https", "http")}/#${await setupCodeOf(world, home)}`);
  await tab.press("Continue with HTTPS");
  return tab;
}

async function setupCodeOf({ planted }: World, { directory }: Home): Promise<string> {
  const code = (await storedClaimCode(directory))!;
  planted.code.push(code, showShortCode(code));
  return code;
}

async function noteSessions({ planted }: World, tab: Tab): Promise<void> {
  const cookies = await tab.page.context().cookies();
  assert.ok(cookies.length > 0);
  planted.session.push(...cookies.map(({ value }) => value));
}

function settle({ clock, homes }: World): Promise<number> {
  return nextBlock(
    clock,
    homes.map((home) => home.agent()),
  );
}

/** Creates the street, and settles the rest of the month. Returns the founder's tab. */
async function found(world: World): Promise<Tab> {
  const { root, homes, planted } = world;
  const [founder, neighbour] = homes;
  const other = await openWizard(world, neighbour);
  await other.press("Join a street on this network");
  await other.sees("This home’s setup code");
  await noteSessions(world, other);

  const tab = await openWizard(world, founder);
  await tab.does("Create a street", "Yes, grid-connected", ["Name of the street", STREET], "Continue");
  await tab.does(["Setup code of", await setupCodeOf(world, neighbour)], "Add", "Continue with 2 homes");
  await tab.does(
    ["Supplier’s price", "0.32"],
    ["Feed-in tariff", "0.08"],
    "One joint connection",
    "Continue",
  );
  await tab.does(["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE], "Create the street");
  await keepSpareWords(tab);
  const keyFile = await readFile(await saveAdminKey(tab, root));
  planted.key.push(keyFile, keyFile.subarray(-64));
  await noteSessions(world, tab);

  for (const home of homes) {
    await eventually("the home has the genesis", async () =>
      existsSync(join(home.directory, "genesis.cbor")),
    );
    planted.key.push(...Object.values(await loadKeys(join(home.directory, "keys"))));
    await setupCodeOf(world, home);
    home.startAgent();
  }
  await settle(world);
  neighbour.meters.add(1, { importWh: USED_WH });
  await settle(world);
  await settle(world);
  await other.close();
  return tab;
}

/** The household sets its password, compares its readings, and lets a program read them. */
async function use(world: World, tab: Tab): Promise<void> {
  const { homes, planted } = world;
  const [{ url, directory }] = homes;
  const ownerCode = await new OwnerFiles(directory, randomBytes).newCode();
  planted.code.push(ownerCode);
  await tab.go(`${url}/#/start`);
  await setPassword(tab, { ownerCode });
  await tab.sees("7,654");
  await noteSessions(world, tab);
  await useKey(world, tab, url, "Recorded");
}

async function useKey({ planted }: World, tab: Tab, url: string, name: string): Promise<void> {
  await tab.go(`${url}/#/data`);
  await tab.does(["Application name", name], "Create API key");
  await tab.sees("Copy the key now.");
  const [key] = /edso_\w{48}/.exec(await tab.page.content())!;
  planted.key.push(key);

  const request = `fetch("/api/v1/household/now", { credentials: "omit", headers: { authorization: "Bearer ${key}" } })`;
  assert.is(await tab.evaluate(`${request}.then(({ status }) => status)`), 200);
}

async function bill({ root, homes }: World, tab: Tab): Promise<void> {
  await tab.go(`${homes[0].url}/#/accounts`);
  await tab.does("Details", ["Issuer", `${ISSUER}\n1 Example Street`], ["IBAN", OWN_IBAN], "Save");
  await tab.does(["Your password", PASSWORD], "Confirm and save");
  await tab.sees("The details are saved.");
  await tab.does(
    "Balances",
    "0002",
    ["Name", MEMBER.name],
    ["Address", "2 Example Street"],
    ["IBAN", MEMBER.iban],
    "Save",
  );
  await tab.sees("The details are saved.");

  await tab.does("Bills", "Issue ");
  await tab.sees("You have issued");
  await tab.press("Bookkeeping export");
  assert.match(await readFile(await tab.saveDownload(root), "utf8"), MEMBER.name);
}

async function backUp({ root, homes, planted }: World, tab: Tab): Promise<{ file: string; code: string }> {
  const [{ url, directory }] = homes;
  await tab.go(`${url}/#/backup`);
  await tab.does([backup.backup.password, PASSWORD], backup.backup.make, backup.backup.download);
  const file = await tab.saveDownload(root);
  const code = storedBackupCode(directory)!;
  planted.code.push(code);
  await tab.close();
  return { file, code };
}

/** The founder's SD card is replaced. Its gateway then fetches the ledger from its neighbour. */
async function restore(world: World, { file, code }: { file: string; code: string }): Promise<void> {
  const [founder] = world.homes;
  await founder.stop();
  await rm(founder.directory, { recursive: true });
  await mkdir(founder.directory, { mode: 0o700 });

  const tab = await openWizard(world, founder);
  const { start, restore: t } = backup;
  await tab.page.getByText(start.replace).or(tab.page.getByText("Continue without it")).first().waitFor();
  // If no time server has set this machine's clock, the test leaves it as it is.
  if (await tab.page.getByText("Continue without it").isVisible()) await tab.press("Continue without it");
  await tab.does(start.restore, [t.file, { file }], [t.code, code], t.open, t.isOff, t.start);
  await tab.sees(t.doneText);
  await noteSessions(world, tab);
  await setupCodeOf(world, founder);
  await tab.close();

  founder.startAgent();
  const status = () =>
    agentAt(founder.directory)
      .status()
      .catch(() => null);
  await eventually(
    "the gateway has the ledger again",
    async () => ((await status())?.ledger.height ?? 0) >= 2,
  );
}

async function useOnLocalhost(world: World): Promise<void> {
  const [{ directory }] = world.homes;
  const url = `http://127.0.0.1:${PLANS[0].pagePort}`;
  const tab = await world.browser.open(`${url}/#/start`, DESK);
  await setPassword(tab, { ownerCode: await new OwnerFiles(directory, randomBytes).newCode() });
  await tab.sees("7,654");
  await noteSessions(world, tab);
  await useKey(world, tab, url, "Plain");
  await tab.go(`${url}/#/accounts`);
  await tab.press("0002");
  await tab.page.getByLabel("IBAN").waitFor();
  await tab.close();
}
