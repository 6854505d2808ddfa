/** Every screen that the navigation offers in the playable demo, at both sizes and in both languages. */
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { DESK, PHONE } from "../../support/browser/pageFlaws.ts";
import { withPlayableDemo } from "../../support/processes/playableDemo.ts";
import type { Screenshots } from "./screenshots.ts";

/** A text that stands for missing content ends with an ellipsis. */
const IS_LOADED = `document.querySelector("h1") && !document.querySelector("[aria-busy=true]") &&
  ![...document.querySelectorAll("main p.quiet")].some((line) => line.innerText.endsWith("…"))`;

export function mainScreens(browser: Chromium, shots: Screenshots): Promise<void> {
  const tour = async (link: string) => {
    for (const locale of ["en-GB", "de-DE"]) {
      const tab = await browser.open(link, DESK, { locale, reducedMotion: "reduce" });
      await tab.page.locator(".best svg").waitFor();
      await tab.page.locator(".demo").evaluate((panel) => panel.style.setProperty("display", "none"));
      for await (const _ of follow(tab, ".areas > a"))
        for await (const name of follow(tab, ".tabs a"))
          for (const [size, look] of Object.entries({ phone: PHONE, desk: DESK })) {
            await tab.look(look);
            await shots.take(tab, `main-${name}-${size}-${locale}`);
          }
      await tab.close();
    }
  };
  return withTemporaryDirectory(async (directory) => {
    await withPlayableDemo(`${directory}/street`, tour);
  });
}

/** Opens each link in turn, and yields a name for its screen. */
async function* follow(tab: Tab, selector: string): AsyncGenerator<string> {
  for (const link of await tab.page.locator(selector).all()) {
    const href = (await link.getAttribute("href"))!;
    await link.click();
    await link.and(tab.page.locator("[aria-current]")).waitFor();
    await tab.waitsFor(IS_LOADED);
    yield href.slice(2).replace("/", "-");
  }
}
