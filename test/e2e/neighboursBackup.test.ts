/**
 * A home's card fails after its first blocks were pruned, so only its statement archives have those days. Of its three
 * holders, one has an old backup, and one a damaged backup.
 */
import { cp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listAudit } from "../../agent/app/access/audit.ts";
import { storedBackupCode } from "../../agent/app/backup/backupCodeFile.ts";
import { BLOCK_NAME } from "../../agent/core/records/backupCopy.ts";
import { DAY_MS } from "../../agent/core/units.ts";
import { en } from "../../agent/ui/backup/texts/en.ts";
import { headersOf } from "../integration/page/roles/signIn.ts";
import { startPage } from "../support/browser/adminTour.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { findNeighbourBackup, saveNeighbourBackup } from "../support/browser/neighbourBackup.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { signIn } from "../support/browser/signIn.ts";
import type { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { agentAt, untilConnected } from "../support/processes/nextBlock.ts";
import { type SteppedStreet, withSteppedStreet } from "../support/processes/steppedStreet.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { PASSWORD } from "../support/web/accessWorld.ts";

/** The first two voters keep their blocks for longer than the retention, so the third is the one that fails. */
const HOMES = ["oak-1", "oak-2", "oak-3", "oak-4"] as const;
const [HELPER, OUTDATED, LOST] = HOMES;
const KEEP_DAYS = 60;
const t = en.neighbour;

if (hasPrograms("a neighbour's backup", "chromium"))
  test("a neighbour downloads the newest sound backup, and its restore brings the archived statements back", () =>
    withSteppedStreet(async (street) => {
      const [firstDay, nextDay] = [0, DAY_MS].map((ms) =>
        new Date(street.clock.nowMs() + ms).toISOString().slice(0, 10),
      );
      const statement = () =>
        street.run(`statement --from ${firstDay} --to ${nextDay} --csv --data ~/${LOST}`);
      const id = await runUntilHeld(street);
      const heldBy = (name: string) => street.path(name, "copies", id);
      await cp(heldBy(OUTDATED), street.path("old-copy"), { recursive: true });

      const madeAtMs = await pruneAndCopy(street);
      const before = await statement();
      assert.match(before, firstDay);
      const archives = await filesIn(street.path(LOST, "statements"));
      await writeFile(street.path("code"), storedBackupCode(street.path(LOST))!);
      await street.end(LOST, "SIGKILL");
      await rm(street.path(LOST), { recursive: true });

      await rm(heldBy(OUTDATED), { recursive: true });
      await cp(street.path("old-copy"), heldBy(OUTDATED), { recursive: true });
      await damageBlock(heldBy(HELPER));
      const file = await downloadInBrowser(street, id, madeAtMs);

      await street.run(`backup --of ${LOST} --out ~/by-command.backup --data ~/${OUTDATED}`);
      assert.ok((await readFile(file)).equals(await readFile(street.path("by-command.backup"))));
      assert.is((await stat(street.path("by-command.backup"))).mode & 0o077, 0);
      for (const name of [HELPER, OUTDATED]) assert.equal(await downloadsOf(street.path(name)), [LOST]);

      await street.run(`restore ${file} --passphrase-file ~/code --data ~/${LOST}`);
      assert.equal(await filesIn(street.path(LOST, "statements")), archives);
      await street.restart(LOST);
      await street.until(LOST, async (agent) => (await agent.status()).ledger.height > 0);
      assert.is(await statement(), before);
    }));

test.run();

/** Runs the street until the home has used energy and all holders have its backup. Returns the home's id. */
async function runUntilHeld(street: SteppedStreet): Promise<string> {
  for (const name of HOMES) await street.enrol(name);
  await street.found(HOMES, { keepDays: KEEP_DAYS });
  await Promise.all(HOMES.map((name) => street.start(name)));
  await street.stepUntil(LOST, async (agent) =>
    (await agent.accounts()).accounts.some(({ name, balance }) => name === LOST && Number(balance) < 0),
  );
  // The newest block is never pruned.
  await street.nextBlock();
  await untilAllHold(street);
  return (await agentAt(street.path(LOST)).treasurer()).self;
}

/** Lets the retention pass. Returns the time of the backup that has the archives. */
async function pruneAndCopy(street: SteppedStreet): Promise<number> {
  for (const name of HOMES) await street.end(name);
  await street.clock.stepTo(street.clock.nowMs() + (KEEP_DAYS + 1) * DAY_MS);
  await street.restart(LOST);
  await street.run(`clock confirm --time ${new Date(street.clock.nowMs()).toISOString()} --data ~/${LOST}`);
  await street.until(LOST, async (agent) => (await agent.status()).room?.statementsBytes > 0);

  // The others do not confirm the time, so the street stands still, and its blocks stay the same.
  await Promise.all(HOMES.filter((name) => name !== LOST).map((name) => street.restart(name)));
  await untilConnected(street.running);
  return untilAllHold(street);
}

function untilAllHold(street: SteppedStreet): Promise<number> {
  return street.until(LOST, async (agent) => {
    const { holders, copy } = await agent.copyNow();
    return holders.filter(({ isCurrent }) => isCurrent).length === HOMES.length - 1 && copy!.madeAtMs;
  });
}

async function downloadInBrowser(street: SteppedStreet, id: string, madeAtMs: number): Promise<string> {
  const directory = street.path(HELPER);
  const pages: EdsoProcess[] = [];
  const browser = await Chromium.start();
  try {
    const url = `http://127.0.0.1:${await startPage(directory, pages)}`;
    const headers = await headersOf("change", url, directory);
    for (const path of ["/api/v1/copies", `/api/v1/copies/homes/${id}`])
      assert.is((await fetch(url + path, { headers })).status, 404, "the widest API key fetches no backup");

    const tab = await browser.open(`${url}/#/backup`, PHONE, { timezoneId: "UTC" });
    await signIn(tab, "password", PASSWORD);
    await findNeighbourBackup(tab, LOST, "a wrong password");
    await tab.sees("Incorrect password");
    assert.equal(await downloadsOf(directory), []);

    await findNeighbourBackup(tab, LOST, PASSWORD);
    const day = new Date(madeAtMs).toLocaleDateString("en-GB", { dateStyle: "long", timeZone: "UTC" });
    for (const text of [`It was made on ${day}`, t.outdated(OUTDATED), t.invalid(HELPER)])
      await tab.sees(text);
    assert.equal(await pageFlaws(tab), []);
    return await saveNeighbourBackup(tab, street.path());
  } finally {
    await browser.close();
    await Promise.all(pages.map((page) => page.stop()));
  }
}

async function damageBlock(folder: string): Promise<void> {
  const path = join(folder, (await readdir(folder)).find((name) => BLOCK_NAME.test(name))!);
  const bytes = await readFile(path);
  bytes[0]! ^= 1;
  await writeFile(path, bytes);
}

async function downloadsOf(directory: string) {
  const entries = await listAudit(directory);
  return entries.filter(({ action }) => action === "copy-downloaded").map(({ subject }) => subject);
}

async function filesIn(folder: string) {
  const names = (await readdir(folder)).sort();
  return Promise.all(names.map(async (name) => [name, await readFile(join(folder, name), "hex")]));
}
