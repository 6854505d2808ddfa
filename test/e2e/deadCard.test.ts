/**
 * Two homes found a street in Chromium with every default, and nobody downloads a backup. After 90 days and a run of
 * bills, the treasurer's SD card and the admin key's file are destroyed together.
 */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listAudit } from "../../agent/app/access/audit.ts";
import { readIssuedBills } from "../../agent/config/stored/issuedBillsFiles.ts";
import { DAY_MS } from "../../agent/core/units.ts";
import { en as backup } from "../../agent/ui/backup/texts/en.ts";
import { VIENNA } from "../support/accounts/billedStreet.ts";
import { eventually } from "../support/base/until.ts";
import type { Tab } from "../support/browser/chromium.ts";
import { giveAdminKey } from "../support/browser/giveAdminKey.ts";
import { OWN_IBAN } from "../support/browser/month/bankFile.ts";
import { PASSPHRASE, PASSWORD } from "../support/browser/month/gateways.ts";
import { findNeighbourBackup, saveNeighbourBackup } from "../support/browser/neighbourBackup.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { signIn } from "../support/browser/signIn.ts";
import { replaceAdminKey } from "../support/browser/spareKey.ts";
import {
  foundStreet,
  openWizard,
  settle,
  type WizardHome,
  type WizardStreet,
  withWizardStreet,
} from "../support/browser/wizardStreet.ts";
import { openPrivateNetwork } from "../support/devices/announcedMeters.ts";
import { agentAt, applyChangesDuring, passBoundary, untilAnswering } from "../support/processes/nextBlock.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const WHAT = "the loss of a treasurer's card";
/** The loss happens in the last hours of April, so that the next month's bills are due soon afterwards. */
const LOSS_MS = VIENNA.instantOf("2026-04-30 22:01");
const START_MS = LOSS_MS - 90 * DAY_MS - 3_600_000;
const MAY_MS = VIENNA.instantOf("2026-05-01 00:00");
const KEY_CHANGE_BLOCKS = 4;
const PLANS = [
  { name: "oak-1", serial: 101, importWh: 1_000_000, pagePort: 8001, agentPort: 4001 },
  { name: "oak-2", serial: 102, importWh: 2_000_000, pagePort: 8002, agentPort: 4002 },
] as const;

if (!openPrivateNetwork()) leaveOut(WHAT, "no network namespace: run it as root, with iproute2 installed");
else if (hasPrograms(WHAT, "chromium"))
  test("the sheet, the words and a neighbour bring back every figure, the prices and the next bill", () =>
    withWizardStreet(PLANS, START_MS, async (street) => {
      const [treasurer, neighbour] = street.homes;
      const { tab, other, keyFile, words } = await foundStreet(street, "Oak Road");
      const code = await setPassword(tab, treasurer);
      await setPassword(other, neighbour);
      await Promise.all([tab.go("about:blank"), other.go("about:blank")]);
      await liveFor90Days(street);
      await enterIssuer(tab, treasurer);
      await issueBills(tab, treasurer, "January 2026");
      const { mtimeMs } = await stat(join(treasurer.directory, "accounts", "bills"));
      const billedAtMs = mtimeMs + street.clock.nowMs() - Date.now();
      await settle(street);
      const before = await figuresOf(treasurer);
      assert.is(before.issued.length, 2);
      await eventually("the neighbour holds the bills", async () => {
        const { state, copy } = await agentAt(treasurer.directory).ownCopy();
        return state === "held" && copy!.madeAtMs >= billedAtMs;
      });

      await tab.close();
      await treasurer.stop("SIGKILL");
      await rm(treasurer.directory, { recursive: true });
      await rm(keyFile);

      const file = await fetchAsNeighbour(other, street);
      const restored = await restore(street, file, code);
      assert.equal(await figuresOf(treasurer), before);

      // The next block needs both votes.
      await settle(street);
      await setPassword(restored, treasurer);
      await changePrice(restored, street, words);
      await restored.go("about:blank");
      while (street.clock.nowMs() < MAY_MS) await settle(street);
      await issueBills(restored, treasurer, "April 2026", "2");

      // At €0.32 a kWh, January's open bills and April's energy come to 1.75 kWh and 3.5 kWh.
      for (const text of ["No. 3", "€0.56", "No. 4", "€1.12"]) await restored.sees(text);
      const issued = await readIssuedBills(treasurer.directory, null);
      assert.equal(issued.slice(0, 2), before.issued);
      assert.equal(
        issued.map(({ number }) => number),
        [1, 2, 3, 4],
      );
    }));

test.run();

/** Sets the household's password with the owner code on its sheet, and returns the backup code on its new sheet. */
async function setPassword(tab: Tab, home: WizardHome): Promise<string> {
  await tab.go("about:blank");
  await tab.go(`${home.url}/#/gateway`);
  const ownerCode = await tab.page.locator(".sheet .code").first().textContent();
  await tab.go(`${home.url}/#/start/${ownerCode}`);
  await tab.does(["Password", PASSWORD], ["Confirm password", PASSWORD], "Set password");
  const code = await tab.page.textContent(".sheet .backup-code");
  await tab.press("I have kept the code");
  await tab.page.locator(".recovery").waitFor({ state: "detached" });
  return code!;
}

/** The homes use energy on the first and the last day. In between, both gateways are off, so a day takes one block. */
async function liveFor90Days(street: WizardStreet): Promise<void> {
  const { homes, clock } = street;
  const use = (wh: number) => homes.map(({ meters }, at) => meters.add(1, { importWh: (at + 1) * wh }));
  await settle(street);
  use(1_250);
  const height = await settle(street);

  await Promise.all(homes.map((home) => home.agent().stop()));
  await clock.stepTo(LOSS_MS);
  for (const home of homes) home.startAgent();
  await untilAnswering(homes.map((home) => home.agent()));
  for (const home of homes)
    await home.run("clock", "confirm", "--time", new Date(clock.nowMs()).toISOString());

  // The street waits some seconds for each day's readings, and ten minutes in all. One step uses that time up.
  for (const { directory } of homes)
    await eventually("the street waits for readings", async () => {
      const { ledger, settlement } = await agentAt(directory).status();
      return ledger.height > height && settlement.waitsFor !== undefined && settlement.waitsFor !== null;
    });
  await passBoundary(
    clock,
    homes.map((home) => home.agent()),
  );

  await settle(street);
  use(500);
  await settle(street);
}

/** The sessions have expired during the 90 days. */
async function enterIssuer(tab: Tab, { url }: WizardHome): Promise<void> {
  await tab.go(`${url}/#/accounts`);
  await signIn(tab, "password", PASSWORD);
  await tab.does("Details", ["Issuer", "Oak Road\n1 Example Street"], ["IBAN", OWN_IBAN], "Save");
  await tab.sees("The details are saved.");
}

async function issueBills(tab: Tab, { url }: WizardHome, month: string, lastBill?: string): Promise<void> {
  await tab.go(`${url}/#/accounts`);
  await tab.does("Bills", ["Period", { option: month }], "Issue ");
  // The runner ends a file that stays silent, and each reading of the 90 days takes long on a busy machine.
  console.log(`the bills of ${month} are reviewed`);
  if (lastBill !== undefined) {
    await tab.does(["Number of the last bill", lastBill], "Check the number", "Save");
    await tab.sees("The number is saved.");
    await tab.press("Issue ");
  }
  await tab.sees("You have issued");
}

/** Reads both homes' statements and balances, and the stored bills, on the treasurer's gateway. */
async function figuresOf(home: WizardHome) {
  const statements: string[] = [];
  for (const { name } of PLANS)
    statements.push(await home.run("statement", "--member", name, "--from", "2026-01-01", "--csv"));
  const { accounts } = await agentAt(home.directory).accounts();
  assert.ok(
    statements.every((text) => /2026-01-30.*2026-04-30/s.test(text)),
    statements.join("\n"),
  );

  const folder = join(home.directory, "accounts", "bills");
  const bills = await Promise.all(
    (await readdir(folder)).sort().map((name) => readFile(join(folder, name), "utf8")),
  );
  return {
    statements,
    balances: accounts.map(({ name, balance }) => [name, balance]),
    bills,
    issued: await readIssuedBills(home.directory, null),
  };
}

/** The street has no quorum now. */
async function fetchAsNeighbour(tab: Tab, { root, homes: [lost, neighbour] }: WizardStreet): Promise<string> {
  await tab.go(`${neighbour.url}/#/backup`);
  await signIn(tab, "password", PASSWORD);
  await findNeighbourBackup(tab, lost.name, PASSWORD);
  await tab.sees("30 April 2026");
  assert.equal(await pageFlaws(tab), []);
  const file = await saveNeighbourBackup(tab, root);
  await tab.close();

  const [newest] = await listAudit(neighbour.directory);
  assert.equal([newest?.action, newest?.subject], ["copy-downloaded", lost.name]);
  return file;
}

async function restore(street: WizardStreet, file: string, code: string): Promise<Tab> {
  const [home, neighbour] = street.homes;
  const { start, restore: t } = backup;
  await mkdir(home.directory, { mode: 0o700 });
  const tab = await openWizard(street, home);
  await tab.page.getByText(start.replace).or(tab.page.getByText("Continue without it")).first().waitFor();
  // If no time server has set this machine's clock, the test leaves it as it is.
  if (await tab.page.getByText("Continue without it").isVisible()) await tab.press("Continue without it");
  await tab.does(start.restore, [t.file, { file }], [t.code, code], t.open, t.isOff, t.start);
  await tab.sees(t.doneText);
  assert.not(existsSync(join(home.directory, "ledger")));

  home.startAgent();
  await untilAnswering([home.agent()]);
  const { ledger } = await agentAt(neighbour.directory).status();
  await eventually(
    "the gateway has the ledger",
    async () => (await agentAt(home.directory).status()).ledger.head === ledger.head,
  );
  return tab;
}

async function changePrice(tab: Tab, street: WizardStreet, words: string): Promise<void> {
  const [{ url }, neighbour] = street.homes;
  await tab.go(`${url}/#/backup/keys`);
  const { file } = await replaceAdminKey(tab, { words, passphrase: PASSPHRASE, directory: street.root });
  for (let block = 0; block < KEY_CHANGE_BLOCKS; block++) await settle(street);

  await tab.go("about:blank");
  await tab.go(`${url}/#/prices`);
  await tab.does(["Price between neighbours", "0.18"], "Review new prices");
  await giveAdminKey(tab, { file, passphrase: PASSPHRASE });
  await tab.press("Sign and submit");
  const agents = street.homes.map((home) => home.agent());
  await applyChangesDuring(tab.sees("The street has confirmed them."), street.clock, agents);
  assert.match(await neighbour.run("tariff", "show"), "0.18");
}
