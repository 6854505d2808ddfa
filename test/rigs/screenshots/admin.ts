/** The screenshots of the administration area, in English and German. */
import { adminTour } from "../../support/browser/adminTour.ts";
import type { Chromium } from "../../support/browser/chromium.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

export async function admin(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const [locale, suffix] of [
    ["en-GB", ""],
    ["de-AT", "-german"],
  ] as const)
    await adminTour(browser, locale, (tab, name) => shots.take(tab, `admin-${name}${suffix}`, WHOLE_PAGE));
}
