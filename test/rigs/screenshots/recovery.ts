/** The screens for backups, restores and the spare admin key, in both languages. */
import type { Chromium } from "../../support/browser/chromium.ts";
import { recoveryTour } from "../../support/browser/recoveryTour.ts";
import { type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

export async function recovery(browser: Chromium, shots: Screenshots): Promise<void> {
  for (const locale of ["en-GB", "de-DE"] as const)
    await recoveryTour(browser, locale, (tab, name) =>
      shots.take(tab, `recovery-${name}-${locale}`, WHOLE_PAGE),
    );
}
