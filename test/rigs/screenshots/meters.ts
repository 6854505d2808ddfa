/** The screens that change a home's meters and replace its gateway, in English and in German. */
import { Chromium } from "../../support/browser/chromium.ts";
import { gatewayTour, metersTour } from "../../support/browser/metersTour.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

export async function meters(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const tour of [metersTour, gatewayTour]) {
    await tour(browser, "en", (tab, name) => shots.take(tab, `page-${name}`, WHOLE_PAGE));
    const german = await Chromium.start("de-DE");
    await tour(german, "de", (tab, name) => shots.take(tab, `page-${name}-de`, WHOLE_PAGE)).finally(() =>
      german.close(),
    );
  }
}
