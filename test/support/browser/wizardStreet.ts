/** Two real gateways in a private network, whose street is founded in Chromium with the wizard's defaults. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { storedClaimCode } from "../../../agent/config/stored/claimCodeFile.ts";
import { VIENNA } from "../accounts/billedStreet.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { eventually } from "../base/until.ts";
import { SteppedMeters, waitLongerForMeters } from "../devices/steppedMeters.ts";
import { buildProgram, PROGRAM, runBuild } from "../processes/demoProcess.ts";
import { EdsoProcess, type GatewayProcess, startGateway, TRUSTED_CLOCK } from "../processes/edsoProcess.ts";
import { nextBlock } from "../processes/nextBlock.ts";
import { type SteppedClock, withSteppedClock } from "../processes/steppedClock.ts";
import { initGateway } from "../web/foundingStreet.ts";
import { Chromium, type Tab } from "./chromium.ts";
import { PASSPHRASE } from "./month/gateways.ts";
import { DESK } from "./pageFlaws.ts";
import { saveAdminKey } from "./saveAdminKey.ts";
import { keepSpareWords } from "./spareKey.ts";

const ADDRESS = "10.99.0.1";

type Plan = Readonly<{ name: string } & Record<"serial" | "importWh" | "pagePort" | "agentPort", number>>;
export type WizardHome = Awaited<ReturnType<typeof newHome>>;
export type WizardStreet = {
  readonly root: string;
  readonly clock: SteppedClock;
  readonly browser: Chromium;
  readonly homes: readonly [founder: WizardHome, neighbour: WizardHome];
};

export async function withWizardStreet(
  plans: readonly [Plan, Plan],
  startMs: number,
  act: (street: WizardStreet) => Promise<void>,
): Promise<void> {
  await buildProgram();
  const inDirectory = (clock: SteppedClock) =>
    withTemporaryDirectory(async (root) => {
      const homes = [await newHome(root, plans[0]), await newHome(root, plans[1])] as const;
      const browser = await Chromium.start("en-GB", { [ADDRESS]: ADDRESS });
      try {
        await act({ root, clock, browser, homes });
      } finally {
        await browser.close();
        for (const home of homes) await home.stop().then(() => home.meters.line.stop());
      }
    });
  await withSteppedClock(inDirectory, startMs);
}

/** Starts a web UI, and scans the QR code on its label. */
export async function openWizard({ browser }: WizardStreet, home: WizardHome): Promise<Tab> {
  await home.startPage();
  const tab = await browser.open("about:blank", DESK, { timezoneId: VIENNA.zone });
  await tab.page.goto(`${home.url.replace("https", "http")}/#${await storedClaimCode(home.directory)}`);
  await tab.press("Continue with HTTPS");
  return tab;
}

/** Creates the street and starts its agents. `tab` is the founder's, and `other` the neighbour's. */
export async function foundStreet(street: WizardStreet, name: string) {
  const [founder, neighbour] = street.homes;
  const other = await openWizard(street, neighbour);
  await other.press("Join a street on this network");
  await other.sees("This home’s setup code");

  const tab = await openWizard(street, founder);
  const code = (await storedClaimCode(neighbour.directory))!;
  await tab.does("Create a street", "Yes, grid-connected", ["Name of the street", name], "Continue");
  await tab.does(["Setup code of", code], "Add", "Continue with 2 homes");
  await tab.does(
    ["Supplier’s price", "0.32"],
    ["Feed-in tariff", "0.08"],
    "One joint connection",
    "Continue",
  );
  await tab.does(["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE], "Create the street");
  const words = await keepSpareWords(tab);
  const keyFile = await saveAdminKey(tab, street.root);

  for (const home of street.homes) {
    await eventually("the home has the genesis", async () =>
      existsSync(join(home.directory, "genesis.cbor")),
    );
    home.startAgent();
  }
  return { tab, other, keyFile, words };
}

export function settle({ clock, homes }: WizardStreet): Promise<number> {
  return nextBlock(
    clock,
    homes.map((home) => home.agent()),
  );
}

async function newHome(root: string, { name, serial, importWh, pagePort, agentPort }: Plan) {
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
    name,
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
    stop: (signal?: NodeJS.Signals) => Promise.all(running.splice(0).map((one) => one.stop(signal))),
    /** Runs a command that must succeed, and returns its output. */
    async run(...words: readonly string[]) {
      const { code, stdout, stderr } = await runBuild(PROGRAM, [...words, "--data", directory]);
      assert.is(code, 0, stderr);
      return stdout;
    },
  };
}
