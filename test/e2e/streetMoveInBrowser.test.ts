/** Gives a street's move its day, in Chromium at phone size. */

import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withWebUi } from "../rigs/administration/webUi.ts";
import { PASSWORD } from "../support/accounts/accountsManager.ts";
import { withTreasurers } from "../support/accounts/treasurers.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { agentClient } from "../support/commands/agentClient.ts";
import { guideReader } from "../support/guides/guideReader.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { keptBackupCode } from "../support/web/keptBackupCode.ts";

const does = guideReader("guides/moves.md");

test.before(buildProgram);

test("a treasurer enters the day of a move from the checklist, and a German one is told why a day is refused", () =>
  withTreasurers({ move: "2026-03-30 12:00" }, async (deskOf, street) => {
    const treasurer = await deskOf("dep1");
    const gateway = { api: agentClient(join(treasurer.data, "agent.sock")), directory: treasurer.data };
    const browser = await Chromium.start();
    await withWebUi(street.street, gateway, async ({ page }) => {
      await keptBackupCode(treasurer.data);
      const tab = await browser.open(`${page.url}/#/admin/move/0006`, PHONE, { locale: "en-GB" });
      await tab.does(["Password", PASSWORD], "Sign in");
      await does(
        tab,
        "Enter the day of the move",
        ["First day of the new household", "2026-03-31"],
        "Review the move",
      );
      await tab.sees("pays for the home from");
      assert.equal(await pageFlaws(tab), []);
      await tab.press("Confirm and save");
      await tab.sees("Mandate reference");
      assert.match((await treasurer.ok("street households")).out, /0007 +dep6 +2026-03-31 to/);

      const german = await browser.open(`${page.url}/#/accounts/people/0007`, PHONE, { locale: "de-DE" });
      await german.does(["Passwort", PASSWORD], "Anmelden", "Tag des Umzugs");
      await german.does(["Erster Tag des neuen Haushalts", "2026-01-01"], "Umzug prüfen");
      await german.sees("Konto 0006 (dep6) ist erst am");
      assert.equal(await pageFlaws(german), []);
    }).finally(() => browser.close());
  }));

if (hasPrograms("a street's move in the browser", "chromium")) test.run();
