/** The screenshots of the three parties' views in `edso region demo`. */
import type { DemoView } from "../../../agent/region/demo/demoCommand.ts";
import { ROLES, type Role } from "../../../agent/region/region.ts";
import type { Chromium } from "../../support/browser/chromium.ts";
import { withRegionDemo } from "../../support/region/runningDemo.ts";
import type { Screenshots } from "./screenshots.ts";

/** On an evening late in a month, the charts of the day and of the month are nearly full. */
const FULL_MONTH = ["--at", "2027-04-28 21:00"];
/** The element with which each picture ends. */
const LAST_SHOWN: Readonly<Record<Role, string>> = {
  "grid-admin": "#attention",
  regulator: "#co2",
  supplier: "#forecast-error",
};

export async function region(
  browser: Chromium,
  shots: Screenshots,
  roles: readonly Role[] = ROLES,
  flags: readonly string[] = [],
): Promise<void> {
  await withRegionDemo([...FULL_MONTH, ...flags, "--json"], Date.now, async (printed) => {
    const { url, tokens } = (JSON.parse(printed) as DemoView).access!;
    for (const role of roles) {
      const tab = await browser.open(url, { width: 1280, height: 900 });
      await tab.fill("Token", tokens[role]);
      await tab.type("Enter");
      const downTo = LAST_SHOWN[role];
      await tab.waitsFor(
        `document.querySelector("${downTo}") && !document.querySelector('[aria-busy="true"]')`,
      );
      await shots.take(tab, `region-${role}`, { downTo, colours: 64 });
      await tab.close();
    }
  });
}
