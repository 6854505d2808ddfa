/** A treasurer decides doubtful bills in Chromium, in English and in German. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { hourAt, memberIdOfKey } from "../support/accounts/billedStreet.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { PASSWORD, setPassword, startStreet, withMonth } from "../support/browser/month/gateways.ts";
import { DESK, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { guideReader } from "../support/guides/guideReader.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { keepMismatches } from "../support/storage/keptMismatches.ts";

const does = guideReader("guides/month.md");
const WRONG = {
  meter: 1,
  role: "consumption",
  from: hourAt("2026-03-10 08:00"),
  to: hourAt("2026-03-13"),
} as const;

test("restored accounts issue the other bills while two wait, and each doubt is decided on the screen", async () => {
  await buildProgram();
  const browser = await Chromium.start();
  await withMonth(startStreet, async (street) => {
    const data = join(street.directory, "data");
    await writeFile(join(data, "bill.yaml"), "issuer: Elm Street\n");
    await writeFile(join(data, "restored"), "0");
    await keepMismatches(data, [
      [memberIdOfKey("dep2"), { ...WRONG, factorPpm: 10_000_000 }],
      [memberIdOfKey("dep4"), { ...WRONG, factorPpm: 0 }],
    ]);
    const bills = `${street.url}/#/accounts/bills`;
    const tab = await browser.open(bills, DESK);
    await setPassword(tab, street);
    await tab.sees("Check your meter readings");
    await tab.go(bills);

    await shows(tab, "counted about 10 times the true energy. Proposal: credit");
    await does(tab, "Issue 4 bills");
    await tab.sees("may lack the newest bills");
    await tab.does(["Number of the last bill", "nine"], "Check the number");
    await tab.sees("Enter the number as it is printed on the bill");
    assert.equal(await pageFlaws(tab), []);
    await tab.does(["Number of the last bill", "90"], "Check the number");
    await tab.sees("The next bill gets the number 91.");
    await tab.does(["Number of the last bill", "8"], "Check the number", "Save");
    await tab.sees("The number is saved.");
    await tab.does(["Number of the last bill", "9"], "Check the number", "Save");
    await tab.sees("The number is saved.");
    await tab.press("Issue 4 bills");
    await tab.sees("You have issued 4 bills.");
    await tab.press("Balances");
    await tab.sees("2 accounts have no bill for March 2026 yet.");
    await tab.press("Preview the bills");

    const storageState = await tab.page.context().storageState();
    const german = await browser.open(bills, DESK, { locale: "de-DE", storageState });
    await german.sees("2 Rechnungen warten auf Ihre Entscheidung");
    await does(tab, "Decide in the same way whenever this happens again", "Save the decision");
    await tab.sees("Issue 1 bill");

    // The German tab still offers the doubt that is now decided.
    await german.press("Entscheidung speichern");
    await german.sees("Es wurde nichts gespeichert");
    await german.sees("Eine Rechnung wartet auf Ihre Entscheidung");
    await german.does(["Ihre Entscheidung", { option: "Eigenen Betrag nachfordern" }]);
    await shows(german, "Ein Zähler hat einen Teil der Energie nicht gezählt");
    await german.does(
      ["Betrag einschließlich Steuer", "4,20"],
      ["Ihr Passwort", PASSWORD],
      "Entscheidung speichern",
    );
    await german.sees("2 Rechnungen ausstellen");
    await german.does("Salden", "Änderungen");
    await german.sees("4,20\u00a0€ auf der Rechnung von Konto 0004 (");
  }).finally(() => browser.close());
});

if (hasPrograms("doubtful bills in the browser", "chromium")) test.run();

async function shows(tab: Tab, text: string): Promise<void> {
  await tab.sees(text);
  for (const look of [{ ...PHONE, scheme: "dark" } as const, DESK]) {
    await tab.look(look);
    assert.equal(await pageFlaws(tab), [], text);
  }
  console.log(`checked: ${text}`);
}
