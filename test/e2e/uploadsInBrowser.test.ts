/** An exposed household sees its street's uploads on a phone, agrees and withdraws. The agents are real. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { Chromium } from "../support/browser/chromium.ts";
import { choosePassword } from "../support/browser/householdTour.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { HOST, withNoticedStreet } from "../support/region/noticedStreet.ts";
import { householdIn, withPage } from "../support/web/pageWorld.ts";

const test = suite("uploads in My data");

test("names the recipient and the cost, and takes a consent only from the owner", () =>
  withNoticedStreet(5, (world) =>
    world.withCommands("dep1", async (_, directory) => {
      const household = householdIn(directory, { street: async () => world.street.context });
      const consents = async () => (await world.uploads("dep1"))?.consents.map(({ recipient }) => recipient);
      const browser = await Chromium.start();
      await withPage({ directory, household }, async ({ url, ask, founding }) => {
        founding.join();
        const tab = await browser.open(url, PHONE);
        await choosePassword(tab, await household.files.newCode());
        await tab.evaluate('location.hash = "#/data"');
        for (const text of [
          HOST,
          "totals through",
          "would reveal your home’s figures",
          "take no part in the exchange",
        ])
          await tab.sees(text);
        assert.equal(await pageFlaws(tab), []);
        for (const expected of [[HOST], []]) {
          await tab.press("Share totals that reveal my home");
          await tab.waitsFor(`document.getElementById("consent-0").ariaChecked === "${expected.length > 0}"`);
          assert.equal(await consents(), expected);
        }
        await household.files.choose({ isOpen: true });
        assert.is((await ask("/api/v1/region/consent", { agrees: true, recipient: HOST })).status, 403);
        const german = await browser.open(`${url}/#/data`, PHONE, { locale: "de-AT" });
        await german.sees("Summen teilen, die meinen Haushalt verraten");
        assert.equal([await pageFlaws(german), tab.faults, german.faults], [[], [], []]);
      }).finally(() => browser.close());
    }),
  ));

test.run();
