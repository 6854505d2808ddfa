/** The screens for the delivery of bills, in English and German. */

import type { Chromium } from "../../support/browser/chromium.ts";
import { deliveryTour } from "../../support/browser/month/deliveryTour.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

export function bills(browser: Chromium, shots: Screenshots): Promise<void> {
  return deliveryTour(browser, async (tab, name, german) => {
    await shots.take(tab, name, WHOLE_PAGE);
    const storageState = await tab.page.context().storageState();
    const other = await browser.open(tab.page.url(), PHONE, { locale: "de-DE", storageState });
    await other.sees(german);
    await shots.take(other, `${name}-de`, WHOLE_PAGE);
    await other.close();
  });
}
