/** Backs up, restores and takes over in Chromium at phone size. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { en } from "../../agent/ui/backup/texts/en.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { giveAdminKey } from "../support/browser/giveAdminKey.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { recoveryTour } from "../support/browser/recoveryTour.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { FALSE_IBAN, withFalseTreasurer } from "../support/web/falseTreasurer.ts";
import { OWN_CODE } from "../support/web/pageWorld.ts";

/** The German texts are the longer ones, so they decide whether the handover sheet fits one page. */
test("what setup handed over brings back a gateway, its accounts and the admin key's role", async () => {
  await buildProgram();
  const browser = await Chromium.start();
  await recoveryTour(browser, "de-DE", async (tab, name) =>
    assert.equal(await pageFlaws(tab), [], name),
  ).finally(() => browser.close());
});

test("an unconfirmed treasurer's IBAN is taken over only after a tick", () =>
  withFalseTreasurer(async ({ street, admin, member, url, keyFile, passphrase }) => {
    const t = en.accounts;
    const settings = () => readFile(join(admin.data, "bill.yaml"), "utf8");
    await member.bill(30);
    await street.nextBlock();
    const browser = await Chromium.start();
    try {
      const tab = await browser.open(`${url}/#${OWN_CODE}`, PHONE, { locale: "en-GB" });
      await tab.sees(en.complete.admin);
      await tab.go("about:blank");
      await tab.go(`${url}/#/backup/accounts`);
      await giveAdminKey(tab, { file: keyFile, passphrase });
      await tab.press(t.review);
      await tab.press(t.takeOver);
      await tab.sees(t.isTrustedMissing);
      assert.not.match(await settings(), FALSE_IBAN);
      await tab.does(t.isChecked(FALSE_IBAN), t.takeOver);
      await tab.sees(t.waiting);
      assert.match(await settings(), FALSE_IBAN);
    } finally {
      await browser.close();
    }
  }));

if (hasPrograms("recovery in the browser", "chromium")) test.run();
