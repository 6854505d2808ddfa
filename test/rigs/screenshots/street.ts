/** The first screen in streets of 2, 4 and 60 homes, at both sizes, in both languages and in both themes. */
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { withFakeHome } from "../../support/browser/fakeHome.ts";
import { DESK, PHONE } from "../../support/browser/pageFlaws.ts";
import { fakeStreet } from "../../support/fakes/fakeStreet.ts";
import type { Screenshots } from "./screenshots.ts";

const OFFLINE_BY_HOMES = new Map([
  [2, 0],
  [4, 1],
  [60, 3],
]);

export async function street(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const [homes, offline] of OFFLINE_BY_HOMES)
    for (const [language, scheme] of [
      ["en-GB", "light"],
      ["de-DE", "dark"],
    ] as const) {
      const act = async (tab: Tab) => {
        await tab.waitsFor("document.querySelector('.arrows') && document.querySelector('.best svg')");
        for (const [size, look] of Object.entries({ phone: PHONE, desk: DESK })) {
          await tab.look({ ...look, scheme });
          await shots.take(tab, `street-${homes}-${size}-${language}`);
        }
      };
      await (
        await withFakeHome(browser, { look: PHONE, language, ...fakeStreet(homes, offline), act })
      ).close();
    }
}
