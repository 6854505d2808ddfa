/** The Wi-Fi screen in Chromium, with a stand-in for NetworkManager. The rig `wifi` uses the real one. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Chromium } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { withServedWifi } from "../support/deploy/servedWifi.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { householdIn, OWN_CODE, withPage } from "../support/web/pageWorld.ts";

const NAME = "<b>Oak & Elm";

if (hasPrograms("the Wi-Fi screen", "chromium"))
  test("a new gateway with a mistyped password is repaired from the address on its label", () =>
    withServedWifi(async ({ gateway, wifi }) => {
      gateway.routers.set(NAME, { password: "the right password" });
      gateway.know(NAME, "a typing error");
      await gateway.run(4);

      const browser = await Chromium.start();
      await withPage({ wifi }, async ({ url }) => {
        const phone = await browser.open(`${url}/wifi`, PHONE);
        await phone.does(["Setup code", OWN_CODE], "Sign in");
        await phone.sees(`The gateway could not join ${NAME}`);
        await phone.sees("its own Wi-Fi network edso-oak-1");
        assert.equal(await pageFlaws(phone), []);

        await phone.choose("Network", NAME);
        await phone.does(["Wi-Fi password", "short"]);
        await phone.press("Connect", "button");
        await phone.sees("A Wi-Fi password has 8 to 63 characters.");

        await phone.choose("Network", "Another network");
        await phone.does(["Name of the network", "Oak"], ["Wi-Fi password", "the right password"]);
        await phone.press("Connect", "button");
        await phone.sees("The network was not found.");

        await phone.choose("Network", NAME);
        await phone.press("Connect", "button");
        await phone.sees(`The gateway has joined ${NAME}, and has stored it.`);
        assert.equal([gateway.network, await pageFlaws(phone)], [NAME, []]);
      }).finally(() => browser.close());
    }));

if (hasPrograms("the Wi-Fi on the handover sheet", "chromium"))
  test("the handover sheet has the password of the gateway's own network, and is no longer for it", () =>
    withServedWifi(async ({ gateway, wifi }) => {
      const { root: directory } = gateway.system;
      const household = householdIn(directory, { isInStreet: () => true });
      const { password } = await wifi.hotspot();

      const browser = await Chromium.start("de-DE");
      await withPage({ wifi, directory, household }, async ({ url, founding }) => {
        founding.place = { kind: "member", name: "oak-1", microgridId: "oak", code: "3RWD-8HTN" };
        const tab = await browser.open(`${url}/#/gateway`, { width: 718, height: 1_047 });
        await tab.page.locator("#code").fill(OWN_CODE);
        await tab.type("Enter");
        await tab.sees(password);

        await tab.page.emulateMedia({ media: "print" });
        const height = () => tab.evaluate("document.querySelector('.sheet').offsetHeight");
        const withAdvice = await height();
        await tab.evaluate("document.querySelector('.hotspot-password').closest('li').remove()");
        assert.ok(
          withAdvice <= (await height()),
          `${withAdvice} px, and ${await height()} px without the advice`,
        );
      }).finally(() => browser.close());
    }));

test.run();
