/** The screenshots of the demo's dashboard, at phone and desktop sizes and in both colour schemes. */
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import {
  buyerOf,
  householdTour,
  openFirstDay,
  type Tour,
  withDemoPage,
} from "../../support/browser/householdTour.ts";
import { DESK, PHONE } from "../../support/browser/pageFlaws.ts";
import type { Screenshots } from "./screenshots.ts";

const INTERVAL_SECONDS = 5;
/** The scripts that bring the interesting part of a screen into view. */
const SCROLLS: Readonly<Record<string, string>> = {
  why: "scrollTo(0, 1e5)",
  prices: "scrollTo(0, 1e5)",
  heater: "document.querySelector('.best').scrollIntoView({ block: 'center' })",
  data: "document.querySelector('#claims').closest('section').scrollIntoView({ block: 'center' })",
};

export function dashboard(browser: Chromium, shots: Screenshots): Promise<void> {
  const take = async (tab: Tab, screen: string, text = "") => {
    await tab.sees(text);
    for (const [size, look] of Object.entries({ desk: DESK, phone: PHONE }))
      for (const scheme of ["dark", "light"] as const) {
        await tab.look({ ...look, scheme });
        await shots.take(tab, `home-${screen}-${size}-${scheme}`, { scroll: SCROLLS[screen] });
      }
  };
  const at: Tour["at"] = async (screen, tab, { demo }) => {
    if (screen === "now") {
      const buyer = await browser.open(buyerOf(demo).url, PHONE);
      // The water heater starts around the simulated noon.
      buyer.page.setDefaultTimeout(32 * INTERVAL_SECONDS * 1_000);
      await take(buyer, "heater", "It uses power that your neighbours have to spare.");
      await buyer.close();
    }
    await take(tab, screen);
    if (screen !== "money") return;
    const buyer = await browser.open(buyerOf(demo).url, PHONE);
    await take(buyer, "prices", "Tomorrow");
    await openFirstDay(buyer, demo, "money");
    await take(buyer, "buyer", "Saved by sharing");
    await buyer.press("Year");
    await take(buyer, "year", "Monthly totals");
    await buyer.close();
  };
  return withDemoPage((street) => householdTour(street, { intervals: 32, at }), INTERVAL_SECONDS, [
    "--showcase",
  ]);
}
