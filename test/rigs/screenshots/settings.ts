/** The screens of the settings, in both languages, with a fake agent. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { socketUpdater } from "../../../agent/adapters/systemd/socketUpdater.ts";
import { RequestedUpdates } from "../../../agent/app/update/requestedUpdates.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { Chromium } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { statusAt, TARIFF } from "../../support/fakes/fakeAgentView.ts";
import { Browser, ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { withServer } from "../../support/web/apiWorld.ts";
import { keptBackupCode } from "../../support/web/keptBackupCode.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

const CONFIG = `name: oak-1
dataDirectory: .
mqtt: { url: mqtt://homeassistant.local, username: edso, passwordFile: password }
surplus: { evcc: { url: http://evcc.local:7070 } }
lines:
  - port: /dev/ttyUSB0
    meters: [{ role: consumption, definition: eastron-sdm630, unitId: 2, serial: "12" }]
`;
const UPDATES = new RequestedUpdates(
  {
    ...socketUpdater(),
    setup: async () => ({ keys: ["release.pub"], host: "updates.example.org", isAutomatic: false }),
    step: async () => null,
    last: async () => null,
  },
  "0.3.0",
);
const SCREENS = [
  "",
  "notifications",
  "home-assistant",
  "automatic",
  "address",
  "relay",
  "evcc",
  "heater",
  "devices",
  "report",
];

export function settings(browser: Chromium, shots: Screenshots): Promise<void> {
  return withTemporaryDirectory((directory) =>
    withPage(
      { directory, updates: UPDATES, household: householdIn(directory, { isInStreet: () => true }) },
      ({ url }) =>
        withServer(directory, { head: 3 }, async ({ view }) => {
          view.money.tariff = async () => ({ ...TARIFF, currency: "EUR" });
          // The screen for a neighbour's address has no form in a street with one home.
          view.status = async () => ({ ...statusAt(3), neighbours: [{ name: "oak-2", state: "away" }] });
          const code = await ownerCommand(directory, "code");
          await new Browser().send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
          await keptBackupCode(directory);
          await writeFile(join(directory, "edso.yaml"), CONFIG);
          await writeFile(join(directory, "password"), "stored\n");
          for (const [locale, suffix] of [
            ["en-GB", ""],
            ["de-DE", "-de"],
          ] as const) {
            const tab = await browser.open(`${url}/#/settings`, PHONE, { locale });
            await tab.page.locator("#password").fill(PASSWORD);
            await tab.type("Enter");
            await tab.page.locator(".way").first().waitFor();
            for (const screen of SCREENS) {
              await tab.go(`${url}/#/settings/${screen}`);
              await tab.page
                .locator(screen === "" ? ".way" : "form")
                .first()
                .waitFor();
              if (screen === "evcc") {
                await tab.page.locator("#gatewayUrl").fill("http://oak-1.local");
                await tab.type("Enter");
                await tab.page.locator("pre").first().waitFor();
              }
              await shots.take(tab, `page-settings${screen && `-${screen}`}${suffix}`, WHOLE_PAGE);
            }
            for (const page of ["updates", "access"]) {
              const storageState = await tab.page.context().storageState();
              const other = await browser.open(`${url}/#/${page}`, PHONE, { locale, storageState });
              await other.page.locator("form").first().waitFor();
              await shots.take(other, `page-${page}${suffix}`, WHOLE_PAGE);
              await other.close();
            }
            await tab.close();
          }
        }),
    ),
  );
}
