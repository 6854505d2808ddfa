/** Erases a former household, and deletes a former treasurer's accounts, in Chromium at phone size. */

import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { enErasure as t } from "../../agent/ui/accounts/texts/enErasure.ts";
import { withWebUi } from "../rigs/administration/webUi.ts";
import { PASSWORD } from "../support/accounts/accountsManager.ts";
import { filesWith } from "../support/accounts/filesWith.ts";
import { withTreasurers } from "../support/accounts/treasurers.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { agentClient } from "../support/commands/agentClient.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { keptBackupCode } from "../support/web/keptBackupCode.ts";

test.before(buildProgram);

test("a treasurer erases a household that has left, and deletes the accounts after a handover", () =>
  withTreasurers({ move: "2026-03-30 12:00" }, async (deskOf, street) => {
    const first = await deskOf("dep1");
    const successor = await deskOf("dep3");
    await first.ok("street recipient 0006 --name Quarrington");
    await first.ok("street recipient 0002 --name Stayer");
    await first.bill(30);
    const owed = (await first.ok("books items 0006 --json")).json().accounts[0].balanceCents;
    const paid = `--paid-${owed > 0 ? "in" : "out"} ${(Math.abs(owed) / 100).toFixed(2)}`;
    await first.ok(`admin payment --account 0006 ${paid} --reason cash as grid-admin`);
    await street.nextBlock();

    const gateway = { api: agentClient(join(first.data, "agent.sock")), directory: first.data };
    const browser = await Chromium.start();
    await withWebUi(street.street, gateway, async ({ page }) => {
      await keptBackupCode(first.data);
      const tab = await browser.open(`${page.url}/#/accounts/people/0006`, PHONE, { locale: "en-GB" });
      await tab.does(["Password", PASSWORD], "Sign in", t.erase);
      await tab.sees("the law requires you to keep them");
      assert.equal(await pageFlaws(tab), []);
      await tab.press(t.confirm);
      await tab.sees(t.done);
      assert.ok(filesWith(first.data, /Quarrington/).every((path) => path.startsWith("accounts/bills/")));

      await street.nextBlock();
      await successor.ok("street treasurer take-over --keep-own as grid-admin");
      for (const _ of [1, 2, 3]) await street.nextBlock();
      await tab.go("about:blank");
      await tab.go(`${page.url}/#/accounts`);
      await tab.does(t.accounts.review, ["Your password", PASSWORD], t.accounts.confirm);
      await tab.sees("Confirm first that the treasurer has everything.");
      assert.equal(await pageFlaws(tab), []);
      await tab.press(t.accounts.acceptLoss);
      await tab.waitsFor(`!document.querySelector("[role=alert]") && document.querySelector(":checked")`);
      await tab.press(t.accounts.confirm);
      await tab.sees(t.accounts.done);
      assert.equal(filesWith(first.data, /Stayer|Quarrington/), []);
    }).finally(() => browser.close());
  }));

if (hasPrograms("erasure in the browser", "chromium")) test.run();
