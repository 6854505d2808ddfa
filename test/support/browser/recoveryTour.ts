/**
 * Takes a real gateway on simulated meters through the screens for recovery in Chromium: the end of the wizard, a
 * password reset, a backup, the loss of the SD card, the restore with another adapter, the accounts and the spare key.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, rm, symlink, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import * as assert from "uvu/assert";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { validBackupCode } from "../../../agent/app/access/ownBackupCode.ts";
import { sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { de as deSpare, en as enSpare } from "../../../agent/ui/adminKey/spareTexts.ts";
import { de } from "../../../agent/ui/backup/texts/de.ts";
import { deAdvice } from "../../../agent/ui/backup/texts/deAdvice.ts";
import { en } from "../../../agent/ui/backup/texts/en.ts";
import { enAdvice } from "../../../agent/ui/backup/texts/enAdvice.ts";
import { de as deHome } from "../../../agent/ui/home/texts/de.ts";
import { en as enHome } from "../../../agent/ui/home/texts/en.ts";
import { de as deWizard } from "../../../agent/ui/texts/de.ts";
import { deGateway } from "../../../agent/ui/texts/deGateway.ts";
import { en as enWizard } from "../../../agent/ui/texts/en.ts";
import { enGateway } from "../../../agent/ui/texts/enGateway.ts";
import { CHEAP_SCRYPT } from "../fakes/cheapScrypt.ts";
import { type SteppedStreet, withSteppedStreet } from "../processes/steppedStreet.ts";
import { PASSWORD } from "../web/accessWorld.ts";
import { OWN_CODE } from "../web/pageWorld.ts";
import { withGatewayPage } from "../web/recoveryWorld.ts";
import type { Chromium, Tab } from "./chromium.ts";
import { giveAdminKey } from "./giveAdminKey.ts";
import { PHONE } from "./pageFlaws.ts";
import { signIn } from "./signIn.ts";
import { keepSpareWords, replaceAdminKey } from "./spareKey.ts";

const HOME = "oak-1";
const ADMIN_PASSPHRASE = "copper lantern meadow river";
const AGENT = { height: 1, isClockSet: true, meters: [], connected: 0, others: 0 };
const TEXTS = {
  "en-GB": {
    t: en,
    spare: enSpare,
    w: { ...enWizard, sheet: enGateway.sheet },
    advice: enAdvice,
    door: enHome.door,
  },
  "de-DE": {
    t: de,
    spare: deSpare,
    w: { ...deWizard, sheet: deGateway.sheet },
    advice: deAdvice,
    door: deHome.door,
  },
};

export type TourLocale = keyof typeof TEXTS;
/** Is called with each screen. */
export type OnScreen = (tab: Tab, name: string) => Promise<void>;

type Visit = (typeof TEXTS)[TourLocale] & {
  readonly tab: Tab;
  readonly street: SteppedStreet;
  take(name: string): Promise<void>;
  /** Loads a page anew, so that the tab forgets the admin key. */
  go(fragment: string): Promise<void>;
};
type Kept = Readonly<Record<"adminKey" | "words" | "code", string>>;

export function recoveryTour(browser: Chromium, locale: TourLocale, onScreen: OnScreen): Promise<void> {
  return withSteppedStreet(async (street) => {
    const visit = (ports: readonly string[], use: (visit: Visit) => Promise<void>) =>
      withGatewayPage(
        street.path(HOME),
        { ports, nowMs: street.clock.nowMs, agentState: async () => AGENT },
        async ({ url }) => {
          const tab = await browser.open(`${url}/#${OWN_CODE}`, PHONE, { locale });
          const go = (fragment: string) => tab.go("about:blank").then(() => tab.go(`${url}/${fragment}`));
          await use({ ...TEXTS[locale], tab, street, go, take: (name) => onScreen(tab, name) });
          // Chromium logs each refused request.
          assert.equal(
            tab.faults.filter((fault) => !/status of 40[19]/.test(fault)),
            [],
          );
          await tab.close();
        },
      );
    const port = await startFounder(street);
    let kept = {} as Kept;
    let backup = "";
    await visit([], async (first) => {
      kept = await endSetup(first);
      kept = { ...kept, code: await resetPassword(first, kept) };
      backup = await backUpLater(first, kept);
    });
    await street.end(HOME, "SIGKILL");
    for (const name of [HOME, "old-adapter"]) await rm(street.path(name), { recursive: true });
    await visit([port], async (second) => {
      await restore(second, backup, kept, port);
      await takeOver(second, kept);
    });
  });
}

/** Starts a gateway as the wizard leaves it after it has created a street, and returns its serial port. */
async function startFounder(street: SteppedStreet): Promise<string> {
  await street.enrol(HOME);
  await street.found([HOME]);
  const { path: port } = street.lines.get(HOME)!;
  const config = street.path(HOME, "edso.yaml");
  await symlink(port, street.path("old-adapter"));
  await writeFile(config, (await readFile(config, "utf8")).replace(port, street.path("old-adapter")));
  const sealed = await sealAdminKey(await loadKeys(street.path("admin")), ADMIN_PASSPHRASE, CHEAP_SCRYPT);
  await writeFile(street.path(HOME, "grid-admin.sealed"), sealed);
  await street.start(HOME);
  await street.nextBlock();
  await street.nextBlock();
  return port;
}

async function endSetup(visit: Visit): Promise<Kept> {
  const { tab, w, street, take, go } = visit;
  const isNext = ({ text }: { readonly text: string }) => tab.sees(text);
  const download = (text: string) => tab.press(text).then(() => tab.saveDownload(street.path("phone")));
  const adminKey = await download(w.key.save);
  await tab.does([w.key.saved, { file: adminKey }], w.key.savedDone);
  await isNext(w.settled.tasks.invite);
  assert.is(await tab.page.locator(".main:visible").count(), 1);
  assert.ok(
    await tab.evaluate("document.querySelector('summary').getBoundingClientRect().bottom < innerHeight"),
  );
  await take("setup-end");
  const code = (await tab.page.textContent(".backup-code[aria-busy=false]")) ?? "";
  const words = await createSpareKey(visit, adminKey);
  await go("");
  await tab.press(w.settled.tasks.sheet.name);
  for (const text of [code, w.sheet.keyFiles.admin, w.sheet.keyFiles.spare]) await tab.sees(text);
  await take("handover");
  await printsTwoPages(tab);
  return { adminKey, words, code };
}

/** This street was created without the wizard, so it has no spare key yet. */
async function createSpareKey({ tab, t, spare, street, take, go }: Visit, adminKey: string): Promise<string> {
  await go("#/backup/keys");
  await tab.press(t.keys.create);
  await tab.sees(spare.keep);
  await take("spare-key");
  assert.is((await tab.page.pdf()).toString("latin1").match(/\/Type \/Page\b/g)?.length, 1);
  await tab.does(spare.kept, t.keys.name);
  await tab.sees(spare.differs);
  await take("spare-key-check");
  await tab.press(spare.again);

  const words = await keepSpareWords(tab, () =>
    giveAdminKey(tab, { file: adminKey, passphrase: ADMIN_PASSPHRASE }),
  );
  await street.applyChangesDuring(tab.sees(t.keys.replaceText));
  return words;
}

/** The handover sheet fills at most one page, and the backup code has its own. */
async function printsTwoPages({ page }: Tab): Promise<void> {
  for (const format of ["A4", "Letter"])
    assert.is((await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g)?.length, 2, format);
}

/** Sets the password with an owner code or a recovery code, and returns the codes on the new sheet. */
async function setPassword({ tab, w, door, take, go }: Visit, code: string): Promise<string[]> {
  await go(`#/start/${code}`);
  await tab.sees(door.again);
  for (const id of ["#password", "#again"]) await tab.page.fill(id, PASSWORD);
  await tab.press(door.choose);
  await tab.sees(w.sheet.fingerprint("").trim());
  await take("sheet");
  await printsTwoPages(tab);
  const codes = await tab.page.locator(".sheet .code").allInnerTexts();
  await tab.press(door.newCode.done);
  await tab.page.locator(".recovery").waitFor({ state: "detached" });
  return codes;
}

/** Returns the household's backup code. */
async function resetPassword(visit: Visit, kept: Kept): Promise<string> {
  const { tab, w, street, go } = visit;
  const first = await setPassword(visit, await new OwnerFiles(street.path(HOME), randomBytes).newCode());
  const [recoveryCode, setupCode, backupCode] = await setPassword(visit, first[0]!);
  assert.ok(recoveryCode !== first[0] && setupCode !== first[1]);
  assert.is(setupCode, (await readFile(street.path(HOME, "claim-code"), "utf8")).trim());
  assert.ok(backupCode === first[2] && backupCode !== kept.code);
  await go("#/gateway");
  await tab.sees(w.sheet.incomplete);
  assert.is(await tab.page.locator(".sheet").count(), 1);
  return signInAfterUpdate(visit, backupCode!);
}

/** Release 0.5.0 did not record who had seen the backup code, so the next sign-in replaces it. Returns the new one. */
async function signInAfterUpdate({ tab, door, street, take, go }: Visit, earlier: string): Promise<string> {
  await new OwnerFiles(street.path(HOME), randomBytes).choose({ keptBackupCodeHash: undefined });
  await tab.page.context().clearCookies();
  await go("#/backup");
  await signIn(tab, "password", PASSWORD);
  await tab.sees(door.backupCode.keep);
  const code = (await tab.page.textContent(".sheet .backup-code[aria-busy=false]")) ?? "";
  await take("backup-code");
  await tab.press(door.newCode.done);
  await tab.page.locator(".recovery").waitFor({ state: "detached" });

  assert.is.not(code, earlier);
  assert.is(await validBackupCode(new OwnerFiles(street.path(HOME), randomBytes)), code);
  return code;
}

/** The household has a password and the street has accounts, so this backup needs the one and contains the other. */
async function backUpLater({ tab, t, street, take, go }: Visit, kept: Kept): Promise<string> {
  await street.stepUntil(HOME, async (agent) => (await agent.charter()).regulator.successor);
  await street.run(`street recipient 0001 --name Recipient --data ~/${HOME}`);
  await go("#/backup");
  await tab.sees(t.backup.make);
  await take("backup");
  await tab.does([t.backup.password, PASSWORD], t.backup.make);
  await tab.sees(t.backup.full);
  await tab.press(t.backup.download);
  const file = await tab.saveDownload(street.path("laptop"));
  await tab.sees(kept.code);
  await take("backup-download");
  return file;
}

async function restore(visit: Visit, file: string, { code }: Kept, port: string): Promise<void> {
  const { tab, t, street, take } = visit;
  await tab.press(t.start.replace);
  await tab.sees(t.start.replaceTitle);
  await take("start");
  await tab.does(
    t.start.restore,
    [t.restore.file, { file }],
    [t.restore.code, "another code"],
    t.restore.open,
  );
  await tab.sees(t.refusals.BACKUP_PASSPHRASE_WRONG!);
  await take("restore");
  await tab.does([t.restore.code, code.toLowerCase()], t.restore.open, t.restore.start);
  for (const text of [HOME, basename(port), t.restore.isOffMissing]) await tab.sees(text);
  assert.not.ok(existsSync(street.path(HOME, "keys")));
  await tab.press(t.restore.isOff);
  await take("restore-review");
  await tab.press(t.restore.start);
  await tab.sees(t.restore.doneText);
  await take("restored");
  await street.start(HOME);
  const { ledger } = await street.until(HOME, (agent) => agent.status());
  await tab.does(t.alone.isAlone, t.alone.submit);
  await street.stepUntil(HOME, async (agent) => {
    const status = await agent.status();
    return status.ledger.height > ledger.height && status.meters[0]?.activePowerW !== null;
  });
  assert.match(await street.run(`street recipient 0001 --data ~/${HOME}`), "Recipient");
}

/** The accounts are lost as well, and then the admin key. */
async function takeOver({ tab, t, spare, advice, street, take, go }: Visit, kept: Kept): Promise<void> {
  await street.run(`street recipient 0001 --name Later --data ~/${HOME}`);
  await rm(street.path(HOME, "accounts"), { recursive: true });
  await go("#/backup");
  await tab.press(advice.fetch);
  await giveAdminKey(tab, { file: kept.adminKey, passphrase: ADMIN_PASSPHRASE });
  await tab.press(t.accounts.review);
  await tab.sees(t.accounts.has(true, 0, 0));
  await take("accounts");
  await tab.press(t.accounts.takeOver);
  await street.applyChangesDuring(tab.sees(t.accounts.current));
  assert.match(await street.run(`street recipient 0001 --data ~/${HOME}`), "Later");
  await go("#/backup/keys");
  await tab.does(t.keys.lost, [spare.words, kept.words.replace(/ \w+/, " wrod")], t.keys.createAdmin);
  await tab.sees(spare.unknown(2));
  await take("keys");
  await go("#/backup/keys");
  const replacing = {
    words: kept.words.toUpperCase(),
    passphrase: ADMIN_PASSPHRASE,
    directory: street.path("laptop"),
  };
  await replaceAdminKey(tab, replacing, t.keys, spare);
  await street.applyChangesDuring(tab.sees(t.keys.replaceText));
  await go("#/backup/accounts");
  await tab.sees(t.accounts.current);
}
